import { expect, test } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import {
  type DiskFacts,
  diskObjections,
  type GoneDirectory,
  type HeldReplica,
} from '../../../src/client/disks/disk-objections.ts';

const [ID, NEXT_ID] = ['MZyW-VMQryJ4WzrstAZ6Dg' as Uuid, 'zF_8HUlJSUKpO2C1fWeO1g' as Uuid];
const UNCHANGED: DiskFacts = {
  ...{ brokerId: 1, logDirs: ['/a', '/c'], gone: [], hasChanged: false },
  ...{ cordon: null, retentionConfigs: [], accepted: [] },
};

function without(replica: Partial<HeldReplica>, directory: Partial<GoneDirectory> = {}): DiskFacts {
  const replicas = [{ name: 'my-orders-0', replicas: [1, 2], isr: [1], elr: [], lastKnownElr: [], ...replica }];
  return { ...UNCHANGED, hasChanged: true, gone: [{ path: '/b', id: ID, replicas, hasVoterLog: false, ...directory }] };
}

const refusals = (facts: DiskFacts): readonly string[] =>
  diskObjections(facts).flatMap(({ refuses, message }) => (refuses ? message : []));

test.each<[string, Partial<HeldReplica>]>([
  ['the only replica', { replicas: [1] }],
  ['the only replica after a restore', { replicas: [1], isr: [] }],
  ['the last in-sync replica', {}],
  ['the last eligible replica', { isr: [], elr: [1] }],
  ['the last known leader', { isr: [], lastKnownElr: [1] }],
])('refuses to drop %s', (_name, replica) => {
  expect(refusals(without(replica))).toEqual([
    expect.stringMatching(/of my-orders-0\. .*`quorate brokers empty-disk 1 \/b`.* quorate.accepted.losses=MZyW\S+$/),
  ]);
});

test.each<Partial<HeldReplica>>([
  { isr: [1, 2] },
  { isr: [2] },
  { isr: [], elr: [1, 2] },
  { isr: [], lastKnownElr: [2] },
  { isr: [] },
])('only warns if another replica may be complete: %j', (replica) => {
  expect(diskObjections(without(replica))).toMatchObject([{ kind: 'replicas', refuses: false }]);
});

test('advises an election only if there is a replica to elect', () => {
  expect(refusals(without({}))[0]).toContain('elect --type unclean --topic my-orders --partition 0');
  expect(refusals(without({ replicas: [1] }))[0]).not.toContain('elect');
});

test("refuses to drop a voter's log", () => {
  const facts = without({}, { replicas: [], hasVoterLog: true });
  expect(diskObjections(facts)).toMatchObject([{ kind: 'voter-log', refuses: true }]);
  expect(refusals({ ...facts, accepted: [ID] })).toEqual([]);
});

test('an accepted loss accepts neither that of the next disk at the same path, nor a cordon', () => {
  expect(refusals({ ...without({}), accepted: [ID] })).toEqual([]);
  expect(refusals({ ...without({}, { id: NEXT_ID }), accepted: [ID] })).toEqual([
    expect.stringContaining(`=${ID},${NEXT_ID}`),
  ]);
  expect(refusals({ ...without({}), cordon: '/b', accepted: [ID] })).toEqual([expect.stringContaining('cordon')]);
});

test('names the command that lifts only the cordon of the missing directory', () => {
  const changed = { ...UNCHANGED, hasChanged: true };
  expect(refusals({ ...changed, cordon: '/b' })[0]).toContain('alter --broker 1 --delete-config cordoned.log.dirs`');
  expect(refusals({ ...changed, cordon: '/b, /c' })[0]).toContain("--add-config 'cordoned.log.dirs=[/c]'");
  expect(refusals({ ...changed, cordon: '/b', accepted: ['cordon:1:/b'] })).toEqual([]);
  for (const cordon of ['*', '/c', '']) expect(diskObjections({ ...changed, cordon })).toEqual([]);
});

test('with unchanged directories, a wrong cordon refuses only if messages could be deleted', () => {
  expect(diskObjections({ ...UNCHANGED, cordon: '/typo' })).toMatchObject([{ kind: 'cordon', refuses: false }]);
  expect(refusals({ ...UNCHANGED, cordon: '/typo', retentionConfigs: ['log.retention.ms'] })).toHaveLength(1);
});
