import { expect, test } from 'vitest';
import { areTransactionsRead } from '../../../../src/controller/operations/kept/coordinator-readers.ts';
import {
  absences,
  areAccepted,
  offsetGaps,
  partitionGaps,
} from '../../../../src/controller/operations/kept/restore-gaps.ts';
import type { PartitionPlan, Shortfall } from '../../../../src/controller/operations/kept/restore-plan.ts';
import { deletedTopic, KeptTerm, ON_ALL } from './kept-term.ts';

const FACTS = { offsets: [], producers: [], transactions: [] };

function planWith(shortfall: Shortfall, partition: number): PartitionPlan {
  const offsets = { endOffset: 20, latestStartOffset: 10 + partition };
  return { partition, replicas: [1, 2, 3], leaderEpoch: 2, logs: new Map(), ...offsets, shortfalls: [shortfall] };
}

test('a gap is accepted only with the codes of all its partitions', () => {
  const gaps = [{ codes: ['no-log:0', 'no-log:1'], text: 'both will be empty' }];
  expect(areAccepted(gaps, ['no-log:0'])).toBe(false);
  expect(areAccepted(gaps, ['no-log:1', 'no-log:0'])).toBe(true);
});

test('names the absent brokers for missing files, and the latest offsets for an unknown start', () => {
  const topic = deletedTopic('orders', { partitions: [ON_ALL, ON_ALL, ON_ALL] });
  const plans = (['unknown-start', 'no-log', 'unknown-start'] as const).map(planWith);
  expect(partitionGaps(topic, plans, (id) => (id === 2 ? 'is down' : null))).toEqual([
    { codes: ['no-log:1'], text: expect.stringMatching(/^partition 1 will be empty.* \(broker 2 is down\)$/) },
    {
      codes: ['unknown-start:0', 'unknown-start:2'],
      text: expect.stringMatching(/^partitions 0\D+2 [^(]+\(at the latest at offset 10\D+12\)/),
    },
  ]);
});

test('lists absent brokers in the order of their ids, and says nothing if there are none', () => {
  expect(absences([3, 1], () => 'is down')).toBe(' (broker 1 is down; broker 3 is down)');
  expect(absences([3, 1], () => null)).toBe('');
});

test("warns if a partition of the groups' offsets was read only on a replica that is out of sync", () => {
  const term = new KeptTerm();
  term.create('__consumer_offsets', [{}, { isr: [1], elr: [2] }]);
  expect(offsetGaps(term.state, new Map([[2, FACTS]]))).toEqual([]);
  expect(offsetGaps(term.state, new Map([[3, FACTS]]))).toEqual([
    { codes: ['unread-offsets'], text: expect.stringContaining('1 partition of __consumer_offsets') },
  ]);
});

test('warns if even one node doubts the offsets that it has read', () => {
  const facts = new Map([FACTS, { ...FACTS, areOffsetsInDoubt: true as const }].entries());
  expect(offsetGaps(new KeptTerm().state, facts)).toMatchObject([{ codes: ['unclear-offsets'] }]);
});

test('trusts the transaction log only if each partition was read on a replica in sync, and on all but one', () => {
  const term = new KeptTerm();
  term.create('__transaction_state', [{}, { isr: [1] }]);
  expect([[1, 2], [2, 3], [1]].map((ids) => areTransactionsRead(term.state, new Set(ids)))).toEqual([
    true,
    false,
    false,
  ]);
});
