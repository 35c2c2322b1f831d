import { expect, test } from 'vitest';
import type { Uuid } from '../../../src/base/uuid.ts';
import { assignReplicasToDirs } from '../../../src/controller/brokers/assign-replicas-to-dirs.ts';
import { brokerHeartbeat } from '../../../src/controller/brokers/broker-heartbeat.ts';
import type { Outcome } from '../../../src/controller/outcome.ts';
import { DIRECTORY_LOST } from '../../../src/metadata/partitions/directory-table.ts';
import { heartbeat, named } from '../requests.ts';
import { BareTerm } from './bare-term.ts';

/** Broker 2 assigns these partitions of the topic t. */
function assign(term: BareTerm, directoryId: Uuid, partitions: readonly number[]): Outcome {
  const directories = [{ directoryId, topics: [{ topicId: named('t'), partitions }] }];
  return assignReplicasToDirs(term.decision, {
    kind: 'AssignReplicasToDirs',
    brokerId: 2,
    brokerEpoch: term.broker(2).brokerEpoch,
    directories,
  });
}

test('assigns more partitions than fit into one batch', () => {
  const term = new BareTerm([2], { maxBatchOffsets: 3 });
  term.create('t', new Array(4).fill({ replicas: [2] }));
  term.perform(assign(term, named('disk of 2'), [0, 1, 2, 3]));
  expect(term.partitionsOf('t')).toMatchObject(new Array(4).fill({ directories: [named('disk of 2')] }));
});

test('decides a long request in steps, even if it changes nothing', () => {
  expect(assign(new BareTerm([2]), DIRECTORY_LOST, new Array(20_000).fill(0)).kind).toBe('transaction');
});

test('renews the leader epoch for a lost follower only if enough replicas stay in sync', () => {
  const term = new BareTerm();
  term.configure('min.insync.replicas', '2');
  term.create('t', [{ isr: [1, 2, 3] }, { isr: [1, 2] }]);
  term.perform(assign(term, DIRECTORY_LOST, [0, 1]));
  expect(term.partitionsOf('t')).toMatchObject([
    { isr: [1, 3], leaderEpoch: 1 },
    { isr: [1], leaderEpoch: 0 },
  ]);
});

test('refuses a second process with the id and the epoch of a broker, because it names another directory', () => {
  const term = new BareTerm();
  term.create('t', [{ replicas: [2, 1], isr: [2, 1], leader: 2 }]);
  const before = term.partitionsOf('t');
  expect(term.perform(assign(term, named('disk of another machine'), [0]))).toMatchObject({ code: 'INVALID_REQUEST' });
  expect(term.partitionsOf('t')).toEqual(before);
});

test('accepts a directory that failed under an earlier controller, once a heartbeat has named it', () => {
  const term = new BareTerm();
  const failed = named('failed disk of 2');
  term.create('t', [{ replicas: [2, 1], isr: [2, 1], leader: 2 }]);
  expect(assign(term, failed, [0]).kind).toBe('failed');
  term.perform(brokerHeartbeat(term.decision, heartbeat(term, 2, { offlineLogDirs: [failed] })));
  term.perform(assign(term, failed, [0]));
  expect(term.partitionsOf('t')).toMatchObject([{ isr: [1], leader: 1 }]);
});

test('accepts the new disk of a restarted broker once it has registered', () => {
  const term = new BareTerm();
  const disk = named('new disk of 2');
  term.create('t', [{ replicas: [2] }]);
  expect(assign(term, disk, [0]).kind).toBe('failed');
  term.register(2, [disk]);
  term.perform(assign(term, disk, [0]));
  expect(term.partitionsOf('t')).toMatchObject([{ directories: [disk] }]);
});
