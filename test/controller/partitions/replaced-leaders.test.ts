/** Partitions whose leader is fenced or silent: what operators see, and the elections that replace that leader. */

import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { knownDefaults } from '../../../src/controller/configs/known-minimums.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { takeSurvey } from '../../../src/controller/operations/healing/survey.ts';
import { obstacleOf } from '../../../src/controller/operations/moves/move-status.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import type { PlannedMove } from '../../../src/metadata/moves/move-records.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import type { ExplainReply, PartitionExplanation } from '../../../src/schema/commands/commands.ts';
import { countRows, noCounts } from '../../../src/server/metrics/row-counts.ts';
import { registrationChange } from '../../fixtures/records.ts';
import { logTo } from '../../fixtures/reported-logs.ts';
import { brokerEpochOf, heartbeat, kafkaFeatures, named, newIsr, registration, topic } from '../requests.ts';
import { activeWorld } from '../world.ts';

const SESSION_MS = 9_000;
const UNCLEAN = [{ name: 'unclean.leader.election.enable', value: 'true' }];
const T0 = { topic: 't', partition: 0 };

function kafkaRegistration(brokerId: number, start = 'first'): ReturnType<typeof registration> {
  const logDirs = [named(`a${brokerId}`), named(`b${brokerId}`)];
  const incarnationId = named(`${start} ${brokerId}`);
  const features = [...kafkaFeatures(), { name: ELR_FEATURE, minVersion: 0, maxVersion: 1 }];
  return registration(brokerId, { brokerKind: 'kafka', features, logDirs, incarnationId });
}

/** Broker 1 leads t-0, whose replicas are on brokers 1, 2 and 3. */
class Cluster {
  readonly world = activeWorld({ requestsLogEnds: true, brokerSessionTimeoutMs: SESSION_MS });
  readonly beating = new Set([1, 2, 3]);
  /** Where the logs of the followers end. */
  readonly ends = new Map([
    [2, 100],
    [3, 300],
  ]);
  requests = 0;

  constructor(elrLevel: number, isr: readonly number[], configs: typeof UNCLEAN = []) {
    const { world } = this;
    for (const brokerId of this.beating) {
      world.run(kafkaRegistration(brokerId));
      world.run(heartbeat(world, brokerId));
      world.crashes.note({ kind: 'connected', brokerId }, world.state.brokers, world.endOffset, 0);
    }
    world.write([{ kind: 'FeatureLevel', name: ELR_FEATURE, level: elrLevel }]);
    const assignments = [{ partition: 0, replicas: [1, 2, 3] }];
    world.run({ kind: 'CreateTopics', topics: [topic('t', { assignments, configs })], validateOnly: false });
    const directories = [{ directoryId: named('a1'), topics: [{ topicId: this.partition.topicId, partitions: [0] }] }];
    world.run({ kind: 'AssignReplicasToDirs', brokerId: 1, brokerEpoch: brokerEpochOf(world, 1), directories });
    world.run(newIsr(world, 1, 't', 0, { isr: isr.map((brokerId) => ({ brokerId, brokerEpoch: -1 })) }));
    this.pass(1_000);
  }

  get partition(): PartitionRecord {
    const found = must(this.world.state.topics.byName('t'), 'there is no topic t');
    return partitionAt(this.world.state, found, found.rowOf(0));
  }

  get explained(): ExplainReply {
    return this.world.run({ kind: 'Explain', brokerIds: [1], partitions: [T0] }).reply as ExplainReply;
  }

  /** Broker 1 crashes, and is fenced long before its session ends. */
  fenceEarly(): this {
    const { world } = this;
    const evidence = { kind: 'processEnded', brokerId: 1, directories: [named('a1')] } as const;
    world.crashes.note(evidence, world.state.brokers, world.endOffset, world.nowMs);
    this.beating.delete(1);
    this.pass(4_000);
    expect([world.state.brokers.get(1)?.fenced, this.partition.leader]).toEqual([true, 1]);
    return this;
  }

  pass(ms: number): void {
    const { world } = this;
    for (const endMs = world.nowMs + ms; world.nowMs < endMs; world.nowMs += 10) {
      if (world.nowMs % 500 === 0) for (const brokerId of this.beating) world.run(heartbeat(world, brokerId));
      while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
      for (const { request } of world.take('requestLogEnds')) {
        this.requests++;
        const offset = must(this.ends.get(request.broker.brokerId), 'the leader was asked');
        world.controller.noteLogEnds(request, [logTo(offset)], world.nowMs);
      }
    }
  }

  /** With one more leader epoch than at the start, there was no moment without a leader. */
  expectReplacedBy(leader: number): void {
    expect(this.partition).toMatchObject({ leader, leaderEpoch: 1, isr: [leader], leaderRecoveryState: 'RECOVERING' });
  }
}

describe.each([0, 1])('with eligible leader replicas at level %i', (level) => {
  describe('a topic that allows unclean elections', () => {
    test('passes from a silent leader to the most complete replica when the session ends', () => {
      const cluster = new Cluster(level, [1], UNCLEAN);
      cluster.beating.delete(1);
      cluster.pass(SESSION_MS - 1_000);
      expect(cluster.partition.leader).toBe(1);
      cluster.pass(1_000);
      cluster.expectReplacedBy(3);
    });

    test('keeps a fenced leader until the session ends, and counts what a follower has copied meanwhile', () => {
      const cluster = new Cluster(level, [1], UNCLEAN);
      cluster.ends.set(3, 50);
      cluster.fenceEarly().ends.set(3, 300);
      cluster.pass(SESSION_MS - 5_000);
      expect(cluster.partition.leader).toBe(1);
      cluster.pass(1_000);
      cluster.expectReplacedBy(3);
    });

    test('passes to the most complete replica when the next process of a crashed leader registers', () => {
      const cluster = new Cluster(level, [1], UNCLEAN).fenceEarly();
      cluster.world.run(kafkaRegistration(1, 'second'));
      cluster.expectReplacedBy(3);
    });

    test.each([
      ['shuts down', { wantShutDown: true }],
      ['loses the log directory', { offlineLogDirs: [named('a1')] }],
    ])('passes to the first available replica at once when its leader %s', (_, fields) => {
      const cluster = new Cluster(level, [1], UNCLEAN);
      cluster.world.run(heartbeat(cluster.world, 1, fields));
      cluster.expectReplacedBy(2);
    });

    test('has its log ends requested only while the leader is silent, and forgets them afterwards', () => {
      const cluster = new Cluster(level, [1], UNCLEAN);
      cluster.pass(SESSION_MS);
      expect(cluster.requests).toBe(0);
      cluster.beating.delete(1);
      cluster.pass(SESSION_MS - 2_000);
      cluster.beating.add(1);
      const { requests } = cluster;
      cluster.pass(SESSION_MS);
      expect([requests > 0, cluster.requests]).toEqual([true, requests]);
      cluster.world.run(heartbeat(cluster.world, 1, { wantShutDown: true }));
      cluster.expectReplacedBy(2);
    });
  });

  describe('a partition whose fenced leader is the only replica in sync', () => {
    const fenced = (): Cluster => new Cluster(level, [1]).fenceEarly();

    test('is offline for the health check, the metrics and descriptions of its topic', () => {
      const { world } = fenced();
      expect(world.run({ kind: 'CheckHealth' }).reply).toMatchObject({ offlinePartitions: 1 });
      const counts = noCounts();
      const defaults = knownDefaults({ state: world.state, options: world.options, fileMinimums: null });
      countRows(world.state, defaults, 0, world.state.partitions.rowEnd, counts);
      expect(counts.offline).toBe(1);
      const { reply } = world.run({ kind: 'DescribeTopics', topics: null });
      expect(reply).toMatchObject({ topics: [{ partitions: [{ leader: -1, isr: [1] }] }] });
    });

    test('is offline for healing and moves', () => {
      const { world, partition } = fenced();
      expect(takeSurvey(world.state).next().value).toMatchObject({ offline: { count: 1 } });
      const move = { from: [1, 2, 3], to: [3, 2, 1] } as unknown as PlannedMove;
      expect(obstacleOf(world.state, move, partition)).toBe('its leader, broker 1, is fenced');
    });

    test('is explained as offline, with the result of an unclean election', () => {
      const { partitions, brokers } = fenced().explained;
      expect(partitions[0]).toMatchObject({
        state: 'offline',
        summary: expect.stringContaining('its leader, broker 1, is fenced'),
        remedy: expect.stringContaining('quorate partitions elect --type unclean --topic t --partition 0'),
        uncleanElection: { leader: 3, mayLoseRecords: true },
      });
      const summary =
        'Broker 1 is fenced: clients are not sent to it, so the 1 partition that it still leads is offline.';
      expect(brokers[0]).toMatchObject({ summary });
    });

    test.each([
      ['UNCLEAN', null, 3],
      ['UNCLEAN', [T0], 3],
      ['DESIGNATED', [{ ...T0, leader: 2 }], 2],
    ] as const)('gets another leader at once by the %s election of %j', (electionType, partitions, leader) => {
      const cluster = fenced();
      cluster.world.run({ kind: 'ElectLeaders', electionType, partitions });
      cluster.expectReplacedBy(leader);
    });

    test('keeps that leader if an unclean election finds no other', () => {
      const { world } = fenced();
      for (const brokerId of [2, 3]) world.run(heartbeat(world, brokerId, { wantFence: true }));
      const { batches, reply } = world.run({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: [T0] });
      expect(batches).toEqual([]);
      expect(reply).toMatchObject({ partitions: [{ failure: { code: 'ELIGIBLE_LEADERS_NOT_AVAILABLE' } }] });
    });

    test('loses that leader if it returns without the log directory', () => {
      const cluster = fenced();
      cluster.world.run(heartbeat(cluster.world, 1, { offlineLogDirs: [named('a1')] }));
      cluster.world.run(heartbeat(cluster.world, 1, { offlineLogDirs: [named('a1')] }));
      expect([cluster.world.state.brokers.isActive(1), cluster.partition.leader]).toEqual([true, -1]);
    });
  });

  describe('a partition whose fenced leader has followers in sync', () => {
    /** As when they have all shown a symptom at the fencing. */
    function fenced(): Cluster {
      const cluster = new Cluster(level, [1, 2, 3]);
      const { world, beating } = cluster;
      beating.delete(1);
      world.write([registrationChange({ brokerId: 1, brokerEpoch: brokerEpochOf(world, 1), fenced: true })]);
      return cluster;
    }
    const MOVED = { leader: 2, leaderEpoch: 1, isr: [2, 3], leaderRecoveryState: 'RECOVERED' };

    test('moves when that broker is demoted, as its explanation says', () => {
      const cluster = fenced();
      expect((cluster.explained.partitions[0] as PartitionExplanation).remedy).toContain('quorate brokers demote 1');
      cluster.world.run({ kind: 'DemoteBrokers', brokerIds: [1], reason: '', force: false, validateOnly: false });
      cluster.pass(10);
      expect(cluster.partition).toMatchObject(MOVED);
    });

    test('cannot spare both followers, because the fenced leader does not count as running', () => {
      const stop = { brokerIds: [2, 3], silentBrokerIds: [], brokerMinInsyncReplicas: 0 };
      expect(fenced().world.run({ kind: 'DescribeStopImpact', ...stop }).reply).toMatchObject({ offlinePartitions: 1 });
    });

    test('gets a follower that is in sync by an unclean election', () => {
      const cluster = fenced();
      expect(cluster.explained.partitions[0]).toMatchObject({ uncleanElection: { leader: 2 } });
      cluster.world.run({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: [T0] });
      expect(cluster.partition).toMatchObject(MOVED);
    });
  });
});
