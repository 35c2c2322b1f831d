import { expect, test } from 'vitest';
import { NO_ENDS } from '../../../../src/controller/operations/kept/open-transactions.ts';
import { type HeldLog, planPartitions } from '../../../../src/controller/operations/kept/restore-plan.ts';
import { restoredRecords } from '../../../../src/controller/operations/kept/restored-records.ts';
import { DIRECTORY_UNASSIGNED } from '../../../../src/metadata/partitions/directory-table.ts';
import { keptLog } from '../../../fixtures/kept-node.ts';
import { named } from '../../requests.ts';
import { deletedTopic, KeptTerm, ON_ALL } from './kept-term.ts';

/** The records of `count` partitions that were on the brokers 1, 2 and 3. */
function restored(term: KeptTerm, logs: readonly Partial<HeldLog>[], count = 1) {
  const topic = deletedTopic('orders', { partitions: new Array(count).fill(ON_ALL) });
  const partitions = planPartitions(
    topic,
    logs.map((fields) => ({ brokerId: 1, ...keptLog(fields) })),
    NO_ENDS,
  );
  const task = { ...term.context.restores.newTask(), orders: new Map(), askedMs: 0 };
  const staging = {
    ...task,
    newTopicId: named('copy'),
    newName: 'copy',
    configs: [],
    partitions,
    expiring: [],
    offsets: [],
  };
  return [...restoredRecords(term.decision, staging)].filter((record) => record?.kind === 'Partition');
}

test('keeps a replica without files or with a shorter log, but out of the ISR', () => {
  const logs = [{ brokerId: 2, endOffset: 5 }, { brokerId: 3 }];
  expect(restored(new KeptTerm([0, 1, 2, 3]), logs)).toMatchObject([{ replicas: [1, 2, 3], isr: [3], leader: 3 }]);
});

test('spreads the replicas of a broker that has left over the free ones', () => {
  const partitions = restored(new KeptTerm([1, 3, 4, 5]), [], 4);
  expect(new Set(partitions.map(({ replicas }) => replicas.join()))).toEqual(new Set(['1,3,4', '1,3,5']));
});

test('gives a partition fewer replicas if no broker is free', () => {
  expect(restored(new KeptTerm([1, 3]), [{ brokerId: 1 }])).toMatchObject([{ replicas: [1, 3] }]);
});

test('gives a decommissioned broker only the replicas whose files it has', () => {
  const term = new KeptTerm([1, 2, 3, 4, 5]);
  for (const brokerId of [1, 2, 4]) term.write({ kind: 'BrokerDecommission', brokerId, decommissioned: true });
  expect(restored(term, [{ brokerId: 1 }])).toMatchObject([{ replicas: [1, 3, 5], isr: [1] }]);
});

test('leaves an empty partition on its old brokers if all brokers are decommissioned', () => {
  const term = new KeptTerm();
  for (const brokerId of [1, 2, 3]) term.write({ kind: 'BrokerDecommission', brokerId, decommissioned: true });
  expect(restored(term, [])).toMatchObject([{ replicas: [1, 2, 3], leader: 1 }]);
});

test('names the directory with the files, or the only one, and otherwise lets the broker choose', () => {
  const term = new KeptTerm([]);
  term.register(1, [named('a'), named('b')]);
  term.register(2, [named('c')]);
  term.register(3, [named('d'), named('e')]);
  const directories = [named('b'), named('c'), DIRECTORY_UNASSIGNED];
  expect(restored(term, [{ brokerId: 1, directoryId: named('b') }])).toMatchObject([{ directories }]);
});
