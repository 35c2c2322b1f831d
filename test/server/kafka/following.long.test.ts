/** Kafka brokers follow the log at real controllers. A response that would be fatal to a real broker fails the test. */

import { describe, expect, test } from 'vitest';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { ask, FollowingBroker, register, unfence } from './following-broker.ts';

/** More than 25 fetch timeouts, twice. */
const SNAPSHOT_GRACE_MS = 21_000;
const NOTHING_OFFLINE = { wantShutDown: false, offlineLogDirs: [] };

function createTopic(cluster: SmallCluster, name: string, partitions = 1): void {
  const common = { replicationFactor: 1, assignments: null };
  const configs = [{ name: 'retention.ms', value: '1000' }];
  const reply = cluster.run({
    kind: 'CreateTopics',
    topics: [{ name, partitions, ...common, configs }],
    validateOnly: false,
  });
  expect(reply.topics).toMatchObject([{ name, result: { partitions } }]);
}

function expectSame(broker: FollowingBroker): void {
  const [shown, held] = broker.images();
  expect(shown).toEqual(held);
}

describe('a Kafka broker that follows the log', () => {
  test("registers, is unfenced after reading its registration, and has the controller's metadata", () => {
    const cluster = new SmallCluster([1], []);
    const broker = new FollowingBroker(cluster);
    const brokerEpoch = register(cluster, 101);
    const beat = (currentMetadataOffset: number) =>
      ask(cluster, 'BrokerHeartbeat', 1, {
        brokerId: 101,
        brokerEpoch,
        currentMetadataOffset,
        wantFence: false,
        ...NOTHING_OFFLINE,
      });
    expect(beat(-1)).toMatchObject({ errorCode: 0, isCaughtUp: false, isFenced: true });
    broker.catchUp();
    expect(beat(broker.client.logEnd - 1)).toMatchObject({ errorCode: 0, isCaughtUp: true, isFenced: false });
    createTopic(cluster, 'a', 3);
    expectSame(broker);
    expect(broker.client.image.describe()).toMatchObject({
      brokers: [{ brokerId: 101, fenced: false }],
      topics: [{ name: 'a', partitions: [{ leader: 101 }, { leader: 101 }, { leader: 101 }] }],
    });
  });

  test('has its fetch held until there are new records', () => {
    const cluster = new SmallCluster([1], []);
    const broker = new FollowingBroker(cluster);
    unfence(cluster, 101);
    broker.catchUp();
    cluster.advance(2_000);
    const before = broker.responses;
    cluster.advance(3_000);
    expect(broker.responses - before).toBeLessThanOrEqual(7);
    const askedMs = cluster.nowMs;
    createTopic(cluster, 'a');
    broker.catchUp();
    expect(cluster.nowMs - askedMs).toBeLessThan(100);
    expectSame(broker);
  });

  test('continues at the new leader after the old one dies, and has the same metadata', () => {
    const cluster = new SmallCluster([1, 2, 3], []);
    const brokers = [new FollowingBroker(cluster), new FollowingBroker(cluster, { brokerId: 102, fetchVersion: 17 })];
    unfence(cluster, 101);
    createTopic(cluster, 'a');
    for (const broker of brokers) broker.catchUp();
    for (const name of ['b', 'c']) {
      const old = cluster.leader ?? 0;
      const disk = cluster.kill(old);
      cluster.until('another leader', () => cluster.leader !== null);
      createTopic(cluster, name);
      for (const broker of brokers) expectSame(broker);
      cluster.start(old, disk);
    }
    expect(brokers.map(({ client }) => client.errors)).toEqual([[], []]);
  });

  test('is not redirected back and forth during a leadership transfer', () => {
    const cluster = new SmallCluster([1, 2, 3], []);
    const broker = new FollowingBroker(cluster);
    unfence(cluster, 101);
    broker.catchUp();
    const before = broker.responses;
    const old = cluster.leader ?? 0;
    cluster.driver(old).transferLeadership(null, false, () => {});
    cluster.until('another leader', () => cluster.leader !== null && cluster.leader !== old);
    createTopic(cluster, 'a');
    expectSame(broker);
    expect(broker.responses - before).toBeLessThan(20);
  });
});

describe('transactions at a Kafka broker', () => {
  const MAX_BATCH_BYTES = 700;
  const PARTITIONS = 300;
  const SMALL_RESPONSES = { maxBytes: 1_000 };

  function small(): SmallCluster {
    const cluster = new SmallCluster([1], [], {}, { maxBatchBytes: MAX_BATCH_BYTES });
    unfence(cluster, 101);
    return cluster;
  }

  /** Its partitions are written before a config that is too large for any batch. */
  function abort(cluster: SmallCluster): void {
    const common = { replicationFactor: 1, assignments: null };
    const value = '0:101,'.repeat(MAX_BATCH_BYTES).slice(0, -1);
    const topics = [
      { name: 'many', partitions: PARTITIONS, ...common, configs: [] },
      { name: 'wide', partitions: 1, ...common, configs: [{ name: 'leader.replication.throttled.replicas', value }] },
    ];
    expect(() => cluster.run({ kind: 'CreateTopics', topics, validateOnly: false })).toThrow('RECORD_TOO_LARGE');
  }

  test('resumes inside a transaction after a disconnect, and applies nothing before its end', () => {
    const cluster = small();
    const broker = new FollowingBroker(cluster, SMALL_RESPONSES);
    broker.catchUp();
    broker.stop();
    createTopic(cluster, 'many', PARTITIONS);
    let within = 0;
    for (let responses = 1; broker.client.logEnd < (cluster.driver(1).status().highWatermark ?? 0); responses++) {
      broker.pauseAfter = broker.responses + 1;
      broker.reconnect();
      cluster.until('an answer', () => broker.responses >= broker.pauseAfter);
      if (broker.client.image.isInTransaction) within++;
      // Its process may die there as well.
      if (responses % 3 === 0) broker.client.restart();
    }
    expect(within).toBeGreaterThan(3);
    broker.pauseAfter = Number.POSITIVE_INFINITY;
    broker.reconnect();
    expectSame(broker);
  });

  test('no broker applies an aborted transaction, whether it stays, reconnects or joins later', () => {
    const cluster = small();
    const there = new FollowingBroker(cluster);
    const within = new FollowingBroker(cluster, { brokerId: 102, ...SMALL_RESPONSES });
    for (const broker of [there, within]) broker.catchUp();
    const begin = within.client.logEnd;
    within.stop();
    abort(cluster);
    const end = cluster.driver(1).status().highWatermark ?? 0;
    expect(end - begin).toBeGreaterThan(PARTITIONS / 2);
    createTopic(cluster, 'after', 2);
    for (let responses = 0; within.client.logEnd < end; responses++) {
      within.pauseAfter = within.responses + 1;
      within.reconnect();
      cluster.until('an answer', () => within.responses >= within.pauseAfter);
      expect(responses).toBeLessThan(1_000);
    }
    within.pauseAfter = Number.POSITIVE_INFINITY;
    within.reconnect();
    const later = new FollowingBroker(cluster, { brokerId: 103 });
    for (const broker of [there, within, later]) {
      expectSame(broker);
      expect(broker.client.image.describe().topics).toMatchObject([{ name: 'after' }]);
      broker.restart();
      expectSame(broker);
    }
  });
});

describe('snapshots for a Kafka broker', () => {
  const TRIMMED = { segmentBytes: 1_024, preallocateBytes: 1_024, snapshotIntervalRecords: 20, retentionBytes: 0 };

  /** A cluster whose log begins with a snapshot. */
  function trimmed(): SmallCluster {
    const cluster = new SmallCluster([1, 2, 3], [], TRIMMED);
    unfence(cluster, 101);
    createTopic(cluster, 'a', 50);
    for (let i = 0; i < 40; i++) createTopic(cluster, `b${i}`);
    return cluster;
  }

  test.each([
    ['in one piece', 1 << 20],
    ['in small chunks', 300],
  ])('a new broker fetches a snapshot %s if the log no longer starts at 0', (_how, maxBytes) => {
    const cluster = trimmed();
    const broker = new FollowingBroker(cluster, { maxBytes });
    expectSame(broker);
    expect(broker.client.counts.snapshots).toBe(1);
    createTopic(cluster, 'c');
    expectSame(broker);
  });

  test('gets at most 4 MiB of a large snapshot in one response', () => {
    const cluster = trimmed();
    const topics = Array.from({ length: 7 }, (_, at) => `large-${at}`);
    for (const name of topics) createTopic(cluster, name, 10_000);
    const broker = new FollowingBroker(cluster, { maxBytes: 8 * 2 ** 20 });
    broker.catchUp();
    expect(broker.client.counts.snapshots).toBe(1);
    expect(broker.largestResponseBytes / 2 ** 20).toBeCloseTo(4, 2);
  });

  test('resumes a snapshot on a new connection after a disconnect between two chunks', () => {
    const cluster = trimmed();
    const broker = new FollowingBroker(cluster, { maxBytes: 1_000 });
    broker.pauseAfter = 4;
    while (broker.client.counts.snapshots === 0) {
      cluster.until('an answer', () => broker.responses >= broker.pauseAfter);
      broker.pauseAfter = broker.responses + 2;
      broker.reconnect();
    }
    broker.pauseAfter = Number.POSITIVE_INFINITY;
    broker.reconnect();
    expectSame(broker);
    expect(broker.client.counts.snapshots).toBe(1);
  });

  test('a broker fetches a snapshot if the log was trimmed past its position while it was down', () => {
    const cluster = trimmed();
    const broker = new FollowingBroker(cluster);
    broker.catchUp();
    broker.stop();
    const { snapshots } = broker.client.counts;
    // A snapshot that was read recently is kept for a while, with the log after it.
    cluster.advance(SNAPSHOT_GRACE_MS);
    cluster.grow(60);
    cluster.settled();
    const { logStartOffset } = cluster.driver(cluster.leader ?? 0).inspect().raft;
    expect(logStartOffset).toBeGreaterThan(broker.client.logEnd);
    broker.reconnect();
    expectSame(broker);
    expect(broker.client.counts.snapshots).toBe(snapshots + 1);
  });

  test("a broker needs no snapshot if the new leader's log starts exactly at its position", () => {
    const cluster = new SmallCluster([1, 2, 3], [], TRIMMED);
    cluster.until('a leader', () => cluster.leader !== null);
    const leader = cluster.leader ?? 0;
    const [late = 0] = [1, 2, 3].filter((id) => id !== leader);
    const disk = cluster.kill(late);
    unfence(cluster, 101);
    for (let i = 0; i < 90; i++) createTopic(cluster, `b${i}`);
    cluster.start(late, disk);
    const startOf = (id: number): number => cluster.driver(id).inspect().raft.logStartOffset;
    cluster.until('it has taken a snapshot', () => startOf(late) > 0);
    const broker = new FollowingBroker(cluster);
    cluster.until('so has the broker', () => {
      broker.pauseAfter = broker.responses + 1;
      if (broker.client.counts.snapshots === 0) broker.reconnect();
      return broker.client.counts.snapshots === 1;
    });
    expect(broker.client.logEnd).toBe(startOf(late));
    cluster.driver(leader).transferLeadership(late, false, () => {});
    cluster.until('it leads', () => cluster.leader === late);
    expect(startOf(late)).toBe(broker.client.logEnd);
    broker.pauseAfter = Number.POSITIVE_INFINITY;
    broker.reconnect();
    expectSame(broker);
    expect(broker.client.counts.snapshots).toBe(1);
  });

  test('a broker with a foreign log gets a snapshot that ends beyond that log, once one exists', () => {
    const cluster = trimmed();
    const broker = new FollowingBroker(cluster);
    broker.catchUp();
    const other = new SmallCluster([1], [], { snapshotIntervalRecords: 20 });
    for (let epochs = 0; epochs < 3; epochs++) {
      other.until('a leader', () => other.leader !== null);
      other.restart(1);
    }
    unfence(other, 101);
    const end = (): number => other.driver(1).status().highWatermark ?? 0;
    for (let i = 0; end() <= broker.client.logEnd; i++) createTopic(other, `e${i}`);
    const { snapshots } = broker.client.counts;
    broker.moveTo(other);
    other.advance(1_000);
    for (let i = 0; i < 20; i++) createTopic(other, `f${i}`);
    other.until('a snapshot has come', () => broker.client.counts.snapshots > snapshots);
    expectSame(broker);
  });
});
