/** The cases of disks that forget which the simulator's profile `forgetting` rarely reaches. */
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../../src/base/ids.ts';
import { missingFilesMessages } from '../../../src/client/health/disks/forgotten.ts';
import { followedWithoutSecrets } from '../../../src/engine/driver/follow-without-secrets.ts';
import { FILE_CHECK_INTERVAL_MS } from '../../../src/engine/driver/forgetting/file-watch.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import { createMarkOps, readCommittedMark } from '../../../src/engine/storage/committed-mark.ts';
import { COMMITTED_MARK, LOST_RECORDS, segmentPath } from '../../../src/engine/storage/layout.ts';
import { readLostRecords } from '../../../src/engine/storage/lost-records-file.ts';
import { MemoryDisk } from '../storage/memory-disk.ts';
import { SmallCluster } from './small-cluster.ts';

function leading(voters: readonly number[] = [1], observers: readonly number[] = []): SmallCluster {
  const cluster = new SmallCluster(voters, observers);
  cluster.until('a leader', () => cluster.leader !== null);
  return cluster;
}

const at = (end: number, lastEpoch: number): OffsetAndEpoch => ({ offset: offset(end), epoch: epoch(lastEpoch) });

test('a leader is held back if the first Kafka broker already has records of its epoch', () => {
  const cluster = leading();
  const driver = cluster.driver(1);
  expect(driver.losses.admitKafkaFetch({ brokerId: 101, position: at(3, 1), knownEpoch: 1 })).toBe(false);
  cluster.advance(10);
  expect(driver.status()).toMatchObject({ active: false, lostRecords: { witness: 'kafka-broker', witnessId: 101 } });
});

test('a follower is held back if its broker has followed another leader of the same epoch', () => {
  const cluster = leading([1], [2]);
  const driver = cluster.driver(2);
  cluster.until('the follower to know the leader', () => driver.status().leader !== null);
  driver.losses.admitKafkaFetch({ brokerId: 2, position: at(3, 1), knownEpoch: 1, sentBy: 3 });
  cluster.advance(10);
  expect(driver.status().lostRecords).toMatchObject({ witness: 'kafka-broker', witnessId: 2, leaderId: 1 });
});

test('a broker may bring records that this leader has sent to another one', () => {
  const { losses } = leading().driver(1);
  expect(losses.admitKafkaFetch({ brokerId: 101, position: at(0, 0), knownEpoch: 1 })).toBe(true);
  expect(losses.admitKafkaFetch({ brokerId: 102, position: at(3, 1), knownEpoch: 1 })).toBe(true);
});

test('a client that may only read cannot hold a leader back, and does not wait for a lost position', () => {
  const cluster = leading();
  const driver = cluster.driver(1);
  const codes: string[] = [];
  const sink: FollowSink = {
    ...{ snapshotBegin: () => true, snapshotChunk: () => true, snapshotEnd: () => true, batches: () => true },
    failed: ({ code }) => void codes.push(code),
  };
  followedWithoutSecrets(driver).follow({ position: at(900, 1), followerName: '', brokerId: 101, client: null }, sink);
  driver.losses.admitKafkaFetch({ brokerId: null, position: at(900, 1), knownEpoch: 1 });
  cluster.advance(10);
  expect(codes).toEqual(['POSITION_OUT_OF_RANGE']);
  expect(driver.status().active).toBe(true);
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
  expect(() => readLostRecords(disk)).toThrow('this controller was held back');
});
