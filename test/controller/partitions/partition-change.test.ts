import { expect, test } from 'vitest';
import {
  buildPartitionChange,
  type ElectionRules,
  goalOf,
  lastLeaderInDoubt,
  type PartitionGoal,
} from '../../../src/controller/partitions/partition-change.ts';
import { changedPartition } from '../../../src/metadata/partitions/changed-partition.ts';
import { partitionRecord } from '../../fixtures/records.ts';
import { CRASHED, type Fields, LEADERLESS, RESTORED } from './scene.ts';

const RULES: ElectionRules = {
  elrEnabled: false,
  minIsr: 2,
  isAcceptable: () => true,
  isDemoted: () => false,
  isFenced: () => false,
};
const ELR = { elrEnabled: true };
const RECOVERING = { leaderRecoveryState: 'RECOVERING' } as const;
const RECOVERED = { leaderRecoveryState: 'RECOVERED' } as const;
const accepting = (...ids: number[]) => ({ isAcceptable: (id: number) => ids.includes(id) });
const demoted = (...ids: number[]) => ({ isDemoted: (id: number) => ids.includes(id) });
const FIRST_FENCED = { ...accepting(2, 3), isFenced: (id: number) => id === 1 };

/** By default, the partition is in sync on brokers 1, 2 and 3, and broker 1 leads. */
type Case = [name: string, before: Fields, goal: Partial<PartitionGoal>, rules: Partial<ElectionRules>, after: Fields];

function check(...[, fields, goal, rules, after]: Case): void {
  const before = partitionRecord(fields);
  const change = buildPartitionChange(before, { ...goalOf(before, 'ONLINE'), ...goal }, { ...RULES, ...rules });
  expect(change === null ? before : changedPartition(before, change)).toMatchObject(after);
}

test.each<Case>([
  ['stays while it is fenced and in the ISR', {}, { isr: [1, 2] }, FIRST_FENCED, { leader: 1, isr: [1, 2] }],
  [
    'leaves the ISR if it is fenced and replaced',
    { replicas: [2, 1], leader: 1 },
    { election: 'PREFERRED' },
    FIRST_FENCED,
    { leader: 2, isr: [2] },
  ],
  [
    'stays in the ISR if it is well and replaced',
    { leader: 2 },
    { election: 'PREFERRED' },
    {},
    { leader: 1, isr: [1, 2, 3] },
  ],
  [
    'is replaced at once in a topic that defers elections',
    { replicas: [0, 1] },
    { isr: [1] },
    { isDeferred: true },
    { leader: 1 },
  ],
  ['hands over if it is demoted', {}, { election: 'HAND_OVER' }, demoted(1, 2), { leader: 3 }],
  ['does not hand over unless it is demoted', { leader: 2 }, { election: 'HAND_OVER' }, {}, { leader: 2 }],
  ['does not hand over to a demoted broker', { leader: 2 }, { election: 'HAND_OVER' }, demoted(1, 2, 3), { leader: 2 }],
])('a leader %s', check);

test.each<Case>([
  [
    'becomes the leader and the ISR',
    { ...CRASHED, replicas: [1, 0, 2], elr: [0, 2] },
    {},
    ELR,
    { leader: 0, isr: [0], elr: [2], lastKnownElr: [], ...RECOVERED },
  ],
  [
    'completes a move by its election',
    { ...CRASHED, elr: [1, 3], addingReplicas: [3], removingReplicas: [1] },
    {},
    { ...ELR, ...accepting(3) },
    { leader: 3, replicas: [2, 3], elr: [] },
  ],
  ['that Kafka has left is the last one to count', { ...CRASHED, elr: [2, 3] }, {}, {}, { leader: 2, elr: [] }],
  [
    'that Kafka has left does not count beside an ISR',
    { isr: [1], elr: [2] },
    { isr: [] },
    accepting(2),
    { leader: -1, isr: [1], elr: [] },
  ],
])('an eligible replica %s', check);

test.each<Case>([
  [
    'is noted when the whole ISR goes',
    { replicas: [0, 1] },
    { isr: [] },
    { ...ELR, ...accepting() },
    { lastKnownElr: [0] },
  ],
  [
    'is the last member of the ISR if nobody led',
    LEADERLESS,
    { isr: [] },
    { ...ELR, ...accepting() },
    { lastKnownElr: [1] },
  ],
  [
    'is not noted while the ISR has a member',
    { isr: [1] },
    {},
    { ...ELR, ...accepting() },
    { leader: -1, lastKnownElr: [] },
  ],
  [
    'is dropped beside an ISR of the minimum size',
    { leader: -1, lastKnownElr: [1] },
    {},
    { ...ELR, ...accepting() },
    { lastKnownElr: [] },
  ],
  ['is dropped and not elected without ELR', CRASHED, {}, {}, { leader: -1, lastKnownElr: [] }],
  ['is not elected if it is one of several', { ...CRASHED, lastKnownElr: [1, 2] }, {}, ELR, { leader: -1 }],
])('the last known leader %s', check);

test.each<Case>([
  [
    'is marked for the last member of an ISR',
    LEADERLESS,
    { isr: [], uncleanShutdown: [1] },
    { comparesLogs: true },
    RECOVERING,
  ],
  ['is not marked where logs are not compared', LEADERLESS, { isr: [], uncleanShutdown: [1] }, {}, RECOVERED],
  [
    'is not marked for the only replica',
    { replicas: [1] },
    { isr: [], uncleanShutdown: [1] },
    { comparesLogs: true },
    RECOVERED,
  ],
  ['is not marked while others are in sync', {}, { uncleanShutdown: [2] }, { comparesLogs: true }, RECOVERED],
])('an unclean stop %s', check);

test.each<[Fields, boolean, number | null]>([
  [CRASHED, true, 1],
  [CRASHED, false, null],
  [{ ...CRASHED, ...RECOVERING }, true, 1],
  [{ ...CRASHED, lastKnownElr: [1, 2] }, true, null],
  [{ ...CRASHED, isr: [2], elr: [3] }, true, null],
  [{ ...RESTORED, lastKnownElr: [1] }, true, null],
  [{ ...LEADERLESS, ...RECOVERING }, false, 1],
  [{ replicas: [0, 1], isr: [0], ...RECOVERING }, false, null],
])('for %j with ELR %s, the last leader in doubt is %s', (fields, elrEnabled, brokerId) => {
  expect(lastLeaderInDoubt(partitionRecord(fields), { elrEnabled, comparesLogs: true })).toBe(brokerId);
});
