/** The cases of disks that forget which the simulator's profile `forgetting` rarely reaches. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import { missingFilesMessages, otherHistoryMessages } from '../../../src/client/health/disks/forgotten.ts';
import { followedWithoutSecrets } from '../../../src/engine/driver/follow-without-secrets.ts';
import { FILE_CHECK_INTERVAL_MS } from '../../../src/engine/driver/forgetting/file-watch.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import { createMarkOps, readCommittedMark } from '../../../src/engine/storage/committed-mark.ts';
import { COMMITTED_MARK, LOST_RECORDS, segmentPath } from '../../../src/engine/storage/layout.ts';
import { lostRecordsOps, readLostRecords } from '../../../src/engine/storage/lost-records-file.ts';
import { MemoryDisk } from '../storage/memory-disk.ts';
import { SmallCluster } from './small-cluster.ts';

function leading(voters: readonly number[] = [1], observers: readonly number[] = []): SmallCluster {
  const cluster = new SmallCluster(voters, observers);
  cluster.until('a leader', () => cluster.leader !== null);
  return cluster;
}

const at = (end: number, lastEpoch: number): OffsetAndEpoch => ({ offset: offset(end), epoch: epoch(lastEpoch) });

/** The codes with which a stream has failed. */
function failuresOf(follow: (sink: FollowSink) => void): string[] {
  const codes: string[] = [];
  follow({
    snapshotBegin: () => true,
    snapshotChunk: () => true,
    snapshotEnd: () => true,
    batches: () => true,
    failed: ({ code }) => void codes.push(code),
  });
  return codes;
}

test('a leader refuses the first Kafka broker if that already has records of its epoch, and goes on', () => {
  const cluster = leading();
  const driver = cluster.driver(1);
  expect(driver.losses.checkKafkaFetch({ brokerId: 101, position: at(3, 1), knownEpoch: 1 })).toBe('refused');
  cluster.advance(10);
  expect(driver.status().active).toBe(true);
  expect(driver.losses.otherHistories()).toMatchObject([{ brokerId: 101, brokerKind: 'kafka' }]);
});

test('a follower reports its broker if that has followed another leader of the same epoch', () => {
  const cluster = leading([1], [2]);
  const driver = cluster.driver(2);
  cluster.until('the follower to know the leader', () => driver.status().leader !== null);
  driver.losses.checkKafkaFetch({ brokerId: 2, position: at(3, 1), knownEpoch: 1, sentBy: 3 });
  cluster.advance(10);
  expect(driver.status().role).toBe('follower');
  expect(driver.losses.otherHistories()).toMatchObject([{ brokerId: 2 }]);
});

test('a broker may bring records that this leader has sent to another one', () => {
  const { losses } = leading().driver(1);
  expect(losses.checkKafkaFetch({ brokerId: 101, position: at(0, 0), knownEpoch: 1 })).toBe('admitted');
  expect(losses.checkKafkaFetch({ brokerId: 102, position: at(3, 1), knownEpoch: 1 })).toBe('admitted');
});

test('a native broker with another history gets an error after which it keeps its metadata', () => {
  const cluster = leading([1, 2, 3]);
  const driver = cluster.driver(must(cluster.leader, 'it leads'));
  const request = { position: at(900, 50), followerName: '', brokerId: 101, client: null };
  const codes = failuresOf((sink) => driver.follow(request, sink));
  cluster.until('the refusal', () => codes.length > 0);
  expect(codes).toEqual(['STORAGE_STATE']);
  expect(driver.status().active).toBe(true);
});

test('an unknown node with thousands of ids costs one problem in health, and a few lines in the log', () => {
  const cluster = leading();
  const { losses } = cluster.driver(1);
  for (let brokerId = 0; brokerId < 5_000; brokerId++)
    losses.checkKafkaFetch({ brokerId, position: at(900, 1), knownEpoch: 1 });
  cluster.advance(10);
  const messages = otherHistoryMessages([{ nodeId: 1, otherHistories: losses.otherHistories() }]);
  expect(messages).toEqual([expect.stringContaining('4001, 4002, 4003, 4004, 4005 and 994 more')]);
  expect(cluster.nodes.get(1)?.events.filter(({ event }) => event === 'broker-history-differs')).toHaveLength(5);
});

test.for([
  ['kafka-broker', false],
  ['native-broker', false],
  ['controller', true],
] as const)('a note of release 0.7.0 about a %s holds the controller back: %s', ([witness, isHeldBack]) => {
  const cluster = leading();
  const disk = cluster.kill(1);
  disk.runSync(lostRecordsOps({ witness, witnessId: 7, leaderId: 1, startOffset: 3, endOffset: 9, epoch: 1 }));
  cluster.start(1, disk);
  cluster.advance(1_000);
  expect(cluster.driver(1).status().active).toBe(!isHeldBack);
  expect(readLostRecords(disk) !== null).toBe(isHeldBack);
});

test('a client that may only read is not reported, and does not wait for a lost position', () => {
  const cluster = leading();
  const driver = cluster.driver(1);
  const request = { position: at(900, 1), followerName: '', brokerId: 101, client: null };
  const codes = failuresOf((sink) => followedWithoutSecrets(driver).follow(request, sink));
  driver.losses.checkKafkaFetch({ brokerId: null, position: at(900, 1), knownEpoch: 1 });
  cluster.advance(10);
  expect(codes).toEqual(['POSITION_OUT_OF_RANGE']);
  expect(driver.losses.otherHistories()).toEqual([]);
});

test('a controller notices by the checksums that its leader has written the same epoch twice', () => {
  const cluster = leading([1], [2]);
  const snapshot = must(cluster.nodes.get(1), 'it runs').disk.clone();
  const growAtLeader = (records: number): void => {
    cluster.until('a leader', () => cluster.leader === 1);
    cluster.grow(records);
  };
  cluster.restart(1);
  growAtLeader(3);
  const end = cluster.driver(1).status().logEndOffset;
  cluster.until('the copy', () => cluster.driver(2).inspect().raft.durableEndOffset >= end);
  const witness = cluster.kill(2);
  cluster.kill(1);
  cluster.start(1, snapshot);
  growAtLeader(50);
  cluster.start(2, witness);
  cluster.until('the alarm', () => cluster.driver(2).status().lostRecords !== undefined);
  expect(cluster.fatal).toBeNull();
});

test('health names removed files for as long as a full disk keeps them from being written again', () => {
  const cluster = leading();
  const { disk } = must(cluster.nodes.get(1), 'it runs');
  const problems = (): string[] => missingFilesMessages([cluster.driver(1).status()]);
  disk.put(segmentPath(offset(0)), new Uint8Array());
  disk.fault = (op) =>
    op.kind === 'write' && op.path.endsWith('.part') ? { code: 'NO_SPACE', message: 'full' } : null;
  cluster.advance(2 * FILE_CHECK_INTERVAL_MS);
  expect(problems()).toEqual([expect.stringContaining(segmentPath(offset(0)))]);
  disk.fault = () => null;
  cluster.advance(4 * FILE_CHECK_INTERVAL_MS);
  expect(problems()).toEqual([]);
  cluster.restart(1);
  cluster.until('a leader', () => cluster.leader === 1);
});

test('a damaged mark proves only that something was committed', () => {
  const disk = new SmallCluster([], []).format(1);
  disk.runSync(createMarkOps(700));
  expect(readCommittedMark(disk)).toBe(700);
  disk.put(COMMITTED_MARK, disk.raw(COMMITTED_MARK).with(10, '9'.charCodeAt(0)));
  expect(readCommittedMark(disk)).toBe(1);
});

test.for(['', '{}', 'null'])('does not take the note "%s" of lost records for none', (text) => {
  const disk = new MemoryDisk();
  disk.put(LOST_RECORDS, new TextEncoder().encode(text));
  expect(() => readLostRecords(disk)).toThrow('this controller had stopped voting');
});
