/** Elections by log ends: after a restore, and in topics that allow unclean elections. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { offset } from '../../../src/base/ids.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import type { ControllerOptions } from '../../../src/controller/options.ts';
import { LOG_END_TIMEOUT_MS, MAX_DEFERRAL_MS } from '../../../src/controller/partitions/log-end-elections.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { MAX_REPLICAS } from '../../../src/metadata/partitions/isr-mask.ts';
import type { LogEndResult } from '../../../src/metadata/partitions/log-end.ts';
import { MIN_EPOCH_INCREASE, restoredState } from '../../../src/metadata/partitions/restored-partitions.ts';
import { TRANSACTIONS_TOPIC } from '../../../src/metadata/partitions/transaction-log.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import { snapshotContent } from '../../../src/metadata/snapshot-content.ts';
import { rowOf } from '../../../src/metadata/topics.ts';
import { refuseRestoredPartitions } from '../../../src/migration/kafka-files/unfinished-work.ts';
import type { ExplainReply, PartitionExplanation } from '../../../src/schema/commands/commands.ts';
import { registrationChange } from '../../fixtures/records.ts';
import { logTo } from '../../fixtures/reported-logs.ts';
import { brokerEpochOf, heartbeat, newIsr, startBroker, startKafkaBroker, topic } from '../requests.ts';
import { activeWorld, World } from '../world.ts';

const OPTIONS = { requestsLogEnds: true, brokerSessionTimeoutMs: 1_000_000 };
const UNCLEAN = [{ name: 'unclean.leader.election.enable', value: 'true' }];
const EMPTY = logTo(0);
const AWAY = { reason: 'connection refused', isPermanent: false };

function clusterWith(replicas: readonly number[], configs: typeof UNCLEAN = [], start = startKafkaBroker): World {
  const world = activeWorld(OPTIONS);
  for (const id of [1, 2, 3]) start(world, id);
  const assignments = [{ partition: 0, replicas }];
  world.run({ kind: 'CreateTopics', topics: [topic('t', { assignments, configs })], validateOnly: false });
  return world;
}

function restore(old: World, trustIsr = false, options: Partial<ControllerOptions> = OPTIONS): World {
  const world = new World(options);
  const restored = restoredState(old.state, { epochIncrease: MIN_EPOCH_INCREASE, trustIsr });
  world.endOffset = old.endOffset + 1_000;
  world.state.disableUndo();
  for (const slice of snapshotContent(restored.freeze()))
    for (const record of slice) world.state.applySnapshotRecord(record, offset(world.endOffset));
  world.state.advanceTo(offset(world.endOffset));
  world.state.enableUndo();
  for (const slice of snapshotContent(restored.freeze())) world.watch.afterBatch(slice, world.state);
  world.activate();
  return world;
}

/** Lets time pass, while brokers respond with these results. */
function pass(world: World, results: Readonly<Record<number, LogEndResult>>, ms = 1_000): void {
  for (const endMs = world.nowMs + ms; world.nowMs < endMs; world.nowMs += 10) {
    while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
    for (const { request } of world.take('requestLogEnds')) {
      const responses = request.partitions.map(() => results[request.broker.brokerId] ?? AWAY);
      world.controller.noteLogEnds(request, responses, world.nowMs);
    }
  }
}

function partitionOf({ state }: World, name = 't'): PartitionRecord {
  const found = state.topics.byName(name);
  if (found === undefined) throw new Error(`there is no topic ${name}`);
  return partitionAt(state, found, rowOf(found, 0));
}

function explanationOf(world: World, name = 't'): PartitionExplanation {
  const { reply } = world.run({ kind: 'Explain', brokerIds: [], partitions: [{ topic: name, partition: 0 }] });
  return (reply as ExplainReply).partitions[0] as PartitionExplanation;
}

function electUncleanly(world: World): void {
  world.run({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: null });
}

describe('after a restore', () => {
  test('a partition has no leader until all replicas have reported, also if its topic allows unclean elections', () => {
    const world = restore(clusterWith([2, 1], UNCLEAN));
    pass(world, { 2: logTo(100), 3: EMPTY }, 10 * LOG_END_TIMEOUT_MS);
    expect(partitionOf(world)).toMatchObject({ leader: -1, isr: [] });
    expect(explanationOf(world).reason).toContain('The election waits for broker 1.');
    expect(explanationOf(world).replicas[1]?.words).toContain('Its log end is not known: connection refused');
    pass(world, { 1: logTo(500, 1) }, 6_000);
    expect(partitionOf(world)).toMatchObject({ leader: 1, isr: [1], replicas: [2, 1], removingReplicas: [] });
  });

  test('elects the replica with the latest epoch, and breaks a tie by log length', async () => {
    const logEnd = fc.tuple(fc.integer({ min: 1, max: 4 }), fc.nat(2)).map(([end, epoch]) => logTo(end, epoch));
    await fc.assert(
      fc.property(fc.tuple(logEnd, logEnd, logEnd), (ends) => {
        const world = restore(clusterWith([1, 2, 3]));
        pass(world, { 1: ends[0], 2: ends[1], 3: ends[2] }, 100);
        const [best] = ends.toSorted((a, b) => b.epoch - a.epoch || b.offset - a.offset);
        expect(ends[partitionOf(world).leader - 1]).toEqual(best);
      }),
    );
  });

  test('a broker to which the partition was moved after the backup leads, until the old replica is in sync', () => {
    const world = restore(clusterWith([1]));
    pass(world, { 1: EMPTY, 2: EMPTY, 3: logTo(500, 2) });
    expect(partitionOf(world)).toMatchObject({ leader: 3, replicas: [1, 3], removingReplicas: [3] });
    world.run(newIsr(world, 3, 't', 0, { isr: [{ brokerId: 3, brokerEpoch: -1 }] }));
    world.run(newIsr(world, 3, 't', 0, { isr: [1, 3].map((brokerId) => ({ brokerId, brokerEpoch: -1 })) }));
    expect(partitionOf(world)).toMatchObject({ leader: 1, replicas: [1], removingReplicas: [] });
  });

  test('a broker that the backup does not know becomes a replica when it registers', () => {
    const world = restore(clusterWith([1]));
    startKafkaBroker(world, 4);
    pass(world, { 1: EMPTY, 2: EMPTY, 3: EMPTY, 4: logTo(500, 2) });
    expect(partitionOf(world)).toMatchObject({ leader: 4, replicas: [1, 4] });
  });

  test('waits for a broker that was only listed in case of a move, until it is unregistered', () => {
    const world = restore(clusterWith([1]));
    const ends = { 1: logTo(100), 2: EMPTY };
    pass(world, ends);
    expect(partitionOf(world).leader).toBe(-1);
    world.run({ kind: 'UnregisterBroker', brokerId: 3 });
    pass(world, ends, 6_000);
    expect(partitionOf(world).leader).toBe(1);
  });

  test('waits for a replica of the backup even if its broker is unregistered', () => {
    const world = restore(clusterWith([1, 2]));
    world.run({ kind: 'UnregisterBroker', brokerId: 2 });
    pass(world, { 1: logTo(100), 3: EMPTY });
    expect([brokerEpochOf(world, 2), partitionOf(world).leader]).toEqual([-1, -1]);
  });

  test('waits for the most complete replica if its broker is fenced after its report', () => {
    const world = restore(clusterWith([1, 2]));
    const ends = { 1: logTo(100), 2: logTo(500), 3: EMPTY };
    pass(world, { 2: ends[2] }, 100);
    world.run(heartbeat(world, 2, { wantFence: true }));
    pass(world, ends);
    expect(partitionOf(world).leader).toBe(-1);
    world.run(heartbeat(world, 2));
    pass(world, ends);
    expect(partitionOf(world).leader).toBe(2);
  });

  test('does not elect an empty replica if there are too many brokers to list them all', () => {
    const old = clusterWith([1]);
    const brokerIds = Array.from({ length: MAX_REPLICAS + 1 }, (_, index) => index + 1);
    for (const brokerId of brokerIds.slice(3)) startKafkaBroker(old, brokerId);
    const world = restore(old);
    pass(world, Object.fromEntries(brokerIds.map((brokerId) => [brokerId, EMPTY])));
    expect(explanationOf(world).replicas.every(({ logEnd }) => logEnd?.offset === 0)).toBe(true);
    expect(partitionOf(world).leader).toBe(-1);
  });

  test('eligible leader replicas give a partition neither a leader nor an ISR, also when they are turned off', () => {
    const old = clusterWith([1]);
    old.write([{ kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 }]);
    const world = restore(old);
    world.run(heartbeat(world, 1, { wantFence: true }));
    world.run(heartbeat(world, 1));
    const updates = [{ feature: ELR_FEATURE, maxVersionLevel: 0, upgradeType: 'SAFE_DOWNGRADE' }] as const;
    world.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
    expect(world.state.features.levelOf(ELR_FEATURE)).toBe(0);
    expect(partitionOf(world)).toMatchObject({ leader: -1, isr: [], lastKnownElr: [1] });
  });

  test('the eligible replicas of the backup are only remembered, as its ISR is', () => {
    const old = clusterWith([1, 2, 3], [{ name: 'min.insync.replicas', value: '2' }]);
    old.write([{ kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 }]);
    for (const brokerId of [3, 2, 1]) old.run(heartbeat(old, brokerId, { wantFence: true }));
    expect(partitionOf(old)).toMatchObject({ isr: [], elr: [1, 2] });
    expect(partitionOf(restore(old))).toMatchObject({ isr: [], elr: [], lastKnownElr: [1, 2] });
  });

  test('the operator sees what an election would lose, and elects the most complete replica that has reported', () => {
    const world = restore(clusterWith([1, 2, 3]));
    world.run(heartbeat(world, 3, { wantFence: true }));
    pass(world, { 1: logTo(100), 2: logTo(300) });
    expect(explanationOf(world).replicas.map(({ logEnd }) => logEnd?.offset)).toEqual([100, 300, undefined]);
    expect(explanationOf(world).uncleanElection).toEqual({
      leader: 2,
      mayLoseRecords: true,
      words:
        'Broker 2 would lead. Its log ends at offset 300 (epoch 0). Broker 3 has not reported; messages that only it has would be lost.',
    });
    electUncleanly(world);
    expect(partitionOf(world).leader).toBe(2);
  });

  test('an unclean election does not take a broker that was only listed in case of a move', () => {
    const world = restore(clusterWith([1]));
    world.run(heartbeat(world, 1, { wantFence: true }));
    pass(world, { 2: EMPTY, 3: EMPTY });
    electUncleanly(world);
    expect(partitionOf(world).leader).toBe(-1);
  });

  test('if brokers cannot be asked, the old leader returns only when no member of the old ISR has newer metadata', () => {
    const old = clusterWith([1, 2]);
    old.run(heartbeat(old, 1, { wantFence: true }));
    old.run(heartbeat(old, 1));
    old.run(newIsr(old, 2, 't', 0, { isr: [1, 2].map((brokerId) => ({ brokerId, brokerEpoch: -1 })) }));
    const world = restore(old);
    const noLogin = { reason: 'no login', isPermanent: true };
    const unchanged = { ...noLogin, knowsNothingNewer: true } as const;
    pass(world, { 1: noLogin, 2: unchanged, 3: unchanged });
    expect(partitionOf(world).leader).toBe(-1);
    pass(world, { 1: unchanged, 2: unchanged, 3: noLogin }, 6_000);
    expect(partitionOf(world)).toMatchObject({ leader: 2, replicas: [1, 2] });
  });

  test('with native brokers the operator decides, and a member of the old ISR leads', () => {
    const old = clusterWith([1, 2], UNCLEAN, (world, id) => startBroker(world, id));
    old.run(heartbeat(old, 1, { wantFence: true }));
    const world = restore(old);
    world.run(heartbeat(world, 1));
    pass(world, {});
    expect(partitionOf(world)).toMatchObject({ leader: -1, replicas: [1, 2] });
    expect(explanationOf(world).reason).toContain('These brokers cannot report their logs.');
    electUncleanly(world);
    expect(partitionOf(world).leader).toBe(2);
  });

  test('leader and partition epochs are raised, also if the ISRs are trusted', () => {
    const epochs = { leaderEpoch: MIN_EPOCH_INCREASE, partitionEpoch: MIN_EPOCH_INCREASE };
    expect(partitionOf(restore(clusterWith([1, 2])))).toMatchObject(epochs);
    expect(partitionOf(restore(clusterWith([1, 2]), true))).toMatchObject({ ...epochs, leader: 1, isr: [1, 2] });
  });

  test('a fenced leader of a trusted backup is replaced after a session', () => {
    const old = clusterWith([1, 2]);
    old.write([registrationChange({ brokerId: 1, brokerEpoch: brokerEpochOf(old, 1), fenced: true })]);
    const world = restore(old, true, { ...OPTIONS, brokerSessionTimeoutMs: 2_000 });
    for (let beats = 0; beats < 3; beats++) {
      for (const brokerId of [2, 3]) world.run(heartbeat(world, brokerId));
      pass(world, {});
    }
    expect(partitionOf(world)).toMatchObject({ leader: 2, isr: [2] });
  });

  test("does not hand the metadata to Kafka's controllers until all partitions have leaders", () => {
    const world = restore(clusterWith([1]));
    expect(() => refuseRestoredPartitions(world.state)).toThrow('partition t-0 has had no leader since a restore');
    pass(world, { 1: EMPTY, 2: EMPTY, 3: EMPTY });
    expect(() => refuseRestoredPartitions(world.state)).not.toThrow();
  });

  test('a partition cannot be reassigned before it has a leader', () => {
    const world = restore(clusterWith([1]));
    const topics = [{ name: 't', partitions: [{ partition: 0, replicas: null }] }];
    const { batches, reply } = world.run({
      kind: 'AlterPartitionReassignments',
      topics,
      allowReplicationFactorChange: true,
    });
    expect(batches).toEqual([]);
    expect(JSON.stringify(reply)).toContain('has had no leader since a restore');
  });
});

describe('an unclean election of a partition that has no leader', () => {
  function withoutIsr(configs: typeof UNCLEAN): World {
    const world = clusterWith([1, 2, 3], configs);
    for (const brokerId of [2, 3, 1]) world.run(heartbeat(world, brokerId, { wantFence: true }));
    for (const brokerId of [2, 3]) world.run(heartbeat(world, brokerId));
    return world;
  }
  const ENDS = { 2: logTo(100), 3: logTo(300) };

  test('takes the most complete replica if the topic allows it', () => {
    const world = withoutIsr(UNCLEAN);
    pass(world, ENDS, 100);
    expect(partitionOf(world)).toMatchObject({ leader: 3, isr: [3], leaderRecoveryState: 'RECOVERING' });
  });

  test('takes the most complete replica on request, and does not happen without one', () => {
    const world = withoutIsr([]);
    pass(world, ENDS, 2 * LOG_END_TIMEOUT_MS);
    expect(partitionOf(world).leader).toBe(-1);
    electUncleanly(world);
    expect(partitionOf(world).leader).toBe(3);
  });

  test('takes the first replica after a limited time if it does not report', () => {
    const world = withoutIsr(UNCLEAN);
    pass(world, { 3: ENDS[3] }, LOG_END_TIMEOUT_MS - 100);
    expect(partitionOf(world).leader).toBe(-1);
    pass(world, { 3: ENDS[3] }, 200);
    expect(partitionOf(world).leader).toBe(2);
  });

  test('takes the first available replica at once if the controller has no login for the brokers', () => {
    const world = withoutIsr(UNCLEAN);
    const noLogin = { reason: 'no login', isPermanent: true };
    pass(world, { 2: noLogin, 3: noLogin }, 100);
    expect(partitionOf(world).leader).toBe(2);
  });
});

describe.each([0, 1])('the log of transactions, with eligible leader replicas at level %i', (level) => {
  const leaderOf = (world: World): number => partitionOf(world, TRANSACTIONS_TOPIC).leader;
  const fence = (world: World, brokerId: number) => world.run(heartbeat(world, brokerId, { wantFence: true }));

  /** Topic t is on broker 1, and the log of transactions on brokers 2 and 3. */
  function cluster(): World {
    const world = clusterWith([1]);
    world.write([{ kind: 'FeatureLevel', name: ELR_FEATURE, level }]);
    const assignments = [{ partition: 0, replicas: [2, 3] }];
    world.run({ kind: 'CreateTopics', topics: [topic(TRANSACTIONS_TOPIC, { assignments })], validateOnly: false });
    return world;
  }

  /** All brokers were down. Broker 2, the last in sync for the log of transactions, is back, and so is broker 3. */
  function afterOutage(): World {
    const world = cluster();
    for (const brokerId of [1, 3, 2]) fence(world, brokerId);
    pass(world, {}, 2 * MAX_DEFERRAL_MS);
    for (const brokerId of [3, 2]) world.run(heartbeat(world, brokerId));
    return world;
  }

  test('gets its leader when the other topics have theirs', () => {
    const world = afterOutage();
    pass(world, {});
    expect(leaderOf(world)).toBe(-1);
    expect(explanationOf(world, TRANSACTIONS_TOPIC).reason).toContain('waits for 1 partition of other topics');
    world.run(heartbeat(world, 1));
    pass(world, {}, 20);
    expect(partitionOf(world, TRANSACTIONS_TOPIC)).toMatchObject({ leader: 2, leaderRecoveryState: 'RECOVERED' });
  });

  test('waits only for a limited time for a broker that stays away', () => {
    const world = afterOutage();
    pass(world, {}, MAX_DEFERRAL_MS - 100);
    expect(leaderOf(world)).toBe(-1);
    pass(world, {}, 200);
    expect(leaderOf(world)).toBe(2);
  });

  test('gets its leader from the next active controller', () => {
    const world = afterOutage();
    world.activate();
    pass(world, {}, MAX_DEFERRAL_MS + 100);
    expect(leaderOf(world)).toBe(2);
  });

  test.each(['UNCLEAN', 'PREFERRED'] as const)('gets its in-sync leader at once by a requested %s election', (type) => {
    const world = afterOutage();
    pass(world, { 2: logTo(1), 3: logTo(2) });
    world.run({ kind: 'ElectLeaders', electionType: type, partitions: [{ topic: TRANSACTIONS_TOPIC, partition: 0 }] });
    expect(partitionOf(world, TRANSACTIONS_TOPIC)).toMatchObject({ leader: 2, leaderRecoveryState: 'RECOVERED' });
  });

  test('passes from one leader to the next while another partition is offline', () => {
    const world = cluster();
    fence(world, 1);
    fence(world, 2);
    expect(leaderOf(world)).toBe(3);
  });

  test('waits after a restore until the replicas of the other topics have reported', () => {
    const world = restore(cluster());
    const end = logTo(5);
    for (const endMs = world.nowMs + 1_000; world.nowMs < endMs; world.nowMs += 10) {
      world.tick();
      for (const { request } of world.take('requestLogEnds')) {
        const results = request.partitions.map(({ topic: name }) => (name === 't' ? AWAY : end));
        world.controller.noteLogEnds(request, results, world.nowMs);
      }
    }
    expect(leaderOf(world)).toBe(-1);
    expect(explanationOf(world, TRANSACTIONS_TOPIC).reason).toContain('It could have a leader');
    pass(world, { 1: end, 2: end, 3: end }, 2_000);
    expect([partitionOf(world).leader, leaderOf(world)]).toEqual([1, 2]);
  });
});
