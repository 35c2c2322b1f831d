/** Elections after all complete replicas have stopped uncleanly. */

import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { partitionAt } from '../../../src/controller/lookups.ts';
import { MAX_REPLICA_WAIT_MS, REPLICA_WAIT_MS } from '../../../src/controller/partitions/longest-log.ts';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import type { LogEndResult } from '../../../src/metadata/partitions/log-end.ts';
import { TRANSACTIONS_TOPIC } from '../../../src/metadata/partitions/transaction-log.ts';
import type { PartitionRecord } from '../../../src/metadata/records.ts';
import type { ExplainReply, PartitionExplanation } from '../../../src/schema/commands/commands.ts';
import { logFrom, logTo } from '../../fixtures/reported-logs.ts';
import {
  brokerEpochOf,
  changeSettings,
  createTopics,
  heartbeat,
  kafkaFeatures,
  named,
  newIsr,
  registration,
  topic,
} from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const SESSION_MS = 9_000;
const STEP_MS = 100;
const BROKERS = [1, 2, 3];
const ORDERS = BROKERS.flatMap((first) => {
  const others = BROKERS.filter((id) => id !== first);
  return [others, others.toReversed()].map((rest) => [first, ...rest]);
});
const FEATURES = [...kafkaFeatures(), { name: ELR_FEATURE, minVersion: 0, maxVersion: 1 }];
const REFUSED = { reason: 'connection refused', isPermanent: false };
const DENIED = { reason: 'the principal is not allowed to read this topic', isPermanent: true };
const TOPIC = { resourceType: 'TOPIC', resourceName: 't' } as const;

/** Broker 3 is the last leader, and has the shortest log. */
class Cluster {
  readonly world: World = activeWorld({ requestsLogEnds: true, brokerSessionTimeoutMs: SESSION_MS });
  readonly logEnds: Record<number, LogEndResult> = { 1: logTo(100), 2: logTo(80), 3: logTo(50) };
  readonly running = new Map<number, 'recovering' | 'serving'>();

  constructor(elrLevel: number) {
    this.world.write([{ kind: 'FeatureLevel', name: ELR_FEATURE, level: elrLevel }]);
    this.start(...BROKERS);
    this.create('t', BROKERS);
  }

  create(name: string, replicas: readonly number[], length = 1): this {
    const assignments = Array.from({ length }, (_, partition) => ({ partition, replicas }));
    createTopics(this.world, [topic(name, { assignments, configs: [{ name: 'min.insync.replicas', value: '2' }] })]);
    return this;
  }

  /** All sessions expire. */
  losePower(): this {
    this.running.clear();
    return this.pass(SESSION_MS + 2 * STEP_MS);
  }

  register(id: number, isClean = false, directory = `directory of ${id}`): this {
    const { world } = this;
    const command = registration(id, {
      brokerKind: 'kafka',
      features: FEATURES,
      incarnationId: named(`process ${world.endOffset}`),
      logDirs: [named(directory)],
      previousBrokerEpoch: isClean ? brokerEpochOf(world, id) : -1,
    });
    expect(world.run(command).reply).toMatchObject({ kind: 'RegisterBroker' });
    this.running.set(id, 'recovering');
    return this;
  }

  serve(id: number): this {
    this.running.set(id, 'serving');
    this.world.run(heartbeat(this.world, id));
    return this;
  }

  start(...ids: readonly number[]): this {
    for (const id of ids) this.register(id).serve(id);
    return this;
  }

  pass(ms = 3 * STEP_MS): this {
    const { world } = this;
    for (const endMs = world.nowMs + ms; world.nowMs < endMs; world.nowMs += STEP_MS) {
      for (const [id, stage] of this.running) world.run(heartbeat(world, id, { wantFence: stage === 'recovering' }));
      while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
      for (const { request } of world.take('requestLogEnds')) {
        const results = request.partitions.map(() => this.logEnds[request.broker.brokerId] ?? REFUSED);
        world.controller.noteLogEnds(request, results, world.nowMs);
      }
    }
    return this;
  }

  partition(name = 't'): PartitionRecord {
    const found = must(this.world.state.topics.byName(name), `there is no topic ${name}`);
    return partitionAt(this.world.state, found, found.rowOf(0));
  }

  leader(name = 't'): number {
    return this.partition(name).leader;
  }

  explain(): PartitionExplanation {
    const { reply } = this.world.run({ kind: 'Explain', brokerIds: [], partitions: [{ topic: 't', partition: 0 }] });
    return (reply as ExplainReply).partitions[0] as PartitionExplanation;
  }
}

describe.each([0, 1])('after a loss of power, with eligible leader replicas at level %i', (level) => {
  const afterLoss = (): Cluster => new Cluster(level).losePower();

  test.each(ORDERS)('the longest log leads if the brokers start in the order %i, %i, %i', (...order) => {
    const cluster = afterLoss();
    for (const id of order) cluster.start(id).pass();
    expect(cluster.partition()).toMatchObject({ leader: 1, isr: [1], leaderRecoveryState: 'RECOVERING' });
  });

  test.each(ORDERS)(
    'the longest log leads if brokers %i, %i and %i register while they still look alive',
    (...order) => {
      const cluster = new Cluster(level);
      cluster.world.nowMs += SESSION_MS;
      expect(cluster.start(...order).leader()).toBe(-1);
      expect(cluster.pass().leader()).toBe(1);
    },
  );

  test.each([
    ['keeps the partition if the logs are equal', { 1: logTo(50), 2: logTo(50) }, 3],
    ['beats longer logs of an earlier epoch', { 3: logTo(50, 1) }, 3],
    ['beats a shorter log of an epoch that it has never copied', { 1: logTo(40, 1), 2: logTo(40) }, 3],
    ['loses to the later epoch of two longer logs', { 2: logFrom(0, { 0: 60, 1: 80 }) }, 2],
    ['loses if its log is empty', { 3: logTo(0) }, 1],
    ['keeps the partition if it has deleted all its messages', { 3: logFrom(50) }, 3],
    ['keeps the partition if it has deleted messages that the others have', { 3: logFrom(10, { 0: 50 }) }, 3],
    ['beats longer logs that were emptied', { 1: logFrom(100), 2: logFrom(80), 3: logTo(50, 2) }, 3],
    ['beats a longer log that has replaced its messages', { 1: logFrom(0, { 0: 40, 1: 100 }), 2: logTo(40) }, 3],
    ['leads at once if the controller may not ask it', { 1: REFUSED, 3: DENIED }, 3],
    ['is compared at once with the replicas that the controller may ask', { 1: DENIED }, 2],
  ])('the last leader %s', (_, logEnds, leader) => {
    const cluster = afterLoss();
    Object.assign(cluster.logEnds, logEnds);
    cluster.start(...BROKERS);
    expect(cluster.pass().leader()).toBe(leader);
  });

  test('the last leader leads after the wait if its own log end stays unknown', () => {
    const cluster = afterLoss().start(...BROKERS);
    cluster.logEnds[3] = REFUSED;
    expect(cluster.pass(REPLICA_WAIT_MS).leader()).toBe(-1);
    expect(cluster.pass().leader()).toBe(3);
  });

  test('nobody leads before the last leader serves', () => {
    const cluster = afterLoss().start(1, 2).register(3);
    expect(cluster.pass(2 * MAX_REPLICA_WAIT_MS).leader()).toBe(-1);
    expect(cluster.explain().reason).toContain('No replica is known to have every committed record.');
  });

  test('the longest available log leads after a short wait for a broker that stays away', () => {
    const cluster = afterLoss().start(2, 3);
    expect(cluster.pass(REPLICA_WAIT_MS).leader()).toBe(-1);
    expect(cluster.pass().leader()).toBe(2);
  });

  test('the election waits for a broker that recovers its logs, but not without a limit', () => {
    const waiting = (): Cluster =>
      afterLoss()
        .start(2, 3)
        .register(1)
        .pass(MAX_REPLICA_WAIT_MS - 1_000);
    expect(waiting().serve(1).pass().leader()).toBe(1);
    expect(waiting().pass(1_000).pass().leader()).toBe(2);
  });

  test('the election waits for the longest log if its broker is fenced after its report', () => {
    const cluster = afterLoss().start(1, 3).register(2).pass();
    cluster.running.set(1, 'recovering');
    expect(cluster.serve(2).pass().leader()).toBe(-1);
    expect(cluster.serve(1).pass().leader()).toBe(1);
  });

  test('a broker that has died since an earlier report does not lead', () => {
    const cluster = afterLoss().start(1, 2).pass();
    cluster.running.delete(1);
    cluster.logEnds[1] = REFUSED;
    expect(cluster.start(3).pass(REPLICA_WAIT_MS).pass().leader()).toBe(2);
  });

  test('the election waits neither for an unregistered broker nor for a lost directory', () => {
    const cluster = afterLoss().register(2, false, 'another disk').start(3);
    cluster.world.run({ kind: 'UnregisterBroker', brokerId: 1 });
    expect(cluster.pass().leader()).toBe(3);
  });

  test('the next active controller waits again', () => {
    const cluster = afterLoss().start(2, 3).pass(REPLICA_WAIT_MS);
    cluster.world.activate();
    expect(cluster.pass(REPLICA_WAIT_MS).leader()).toBe(-1);
    expect(cluster.start(1).pass().leader()).toBe(1);
  });

  test('a last leader that has stopped cleanly leads at once', () => {
    const cluster = afterLoss().register(3, true).serve(3);
    expect(cluster.partition()).toMatchObject({ leader: 3, leaderRecoveryState: 'RECOVERED' });
  });

  test('a partition with one replica does not wait', () => {
    expect(new Cluster(level).create('single', [3]).losePower().start(3).leader('single')).toBe(3);
  });

  test('a topic that allows unclean elections does not wait', () => {
    const cluster = afterLoss().start(2, 3).pass();
    changeSettings(cluster.world, TOPIC, { 'unclean.leader.election.enable': 'true' });
    expect(cluster.pass().leader()).toBe(3);
  });

  test('the wait outlasts a preferred election, a new minimum and the end of eligible leader replicas', () => {
    const cluster = afterLoss().start(2, 3).pass();
    cluster.world.run({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: [{ topic: 't', partition: 0 }] });
    expect(changeSettings(cluster.world, TOPIC, { 'min.insync.replicas': '1' })).toBeNull();
    const updates = [{ feature: ELR_FEATURE, maxVersionLevel: 0, upgradeType: 'SAFE_DOWNGRADE' }] as const;
    cluster.world.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
    expect(cluster.world.state.features.levelOf(ELR_FEATURE)).toBe(0);
    expect(cluster.start(1).pass().leader()).toBe(1);
  });

  test('the operator sees the wait, and ends it with the election that was forecast', () => {
    const cluster = afterLoss().start(2, 3).pass();
    expect(cluster.explain()).toMatchObject({
      reason: expect.stringContaining('The election waits for broker 1.'),
      remedy: expect.stringContaining('quorate partitions elect --type unclean --topic t --partition 0'),
      uncleanElection: { leader: 2, mayLoseRecords: true },
    });
    cluster.world.run({ kind: 'ElectLeaders', electionType: 'UNCLEAN', partitions: null });
    expect(cluster.leader()).toBe(2);
  });

  test('the log of transactions waits as long as another partition waits for its longest log', () => {
    const cluster = new Cluster(level).create(TRANSACTIONS_TOPIC, [2, 3]).losePower().start(2, 3).register(1);
    expect(cluster.pass(MAX_REPLICA_WAIT_MS).leader(TRANSACTIONS_TOPIC)).toBe(-1);
    expect(cluster.pass().leader(TRANSACTIONS_TOPIC)).toBe(2);
  });

  test('thousands of partitions get their longest logs before the log of transactions gets a leader', () => {
    const cluster = new Cluster(level).create(TRANSACTIONS_TOPIC, BROKERS).create('large', BROKERS, 2_500);
    cluster.losePower().start(3, 2, 1);
    const endMs = cluster.world.nowMs + 3_000;
    while (cluster.leader(TRANSACTIONS_TOPIC) < 0 && cluster.world.nowMs < endMs) cluster.pass(STEP_MS);
    expect(cluster.world.state.partitions.leadsOf(1)).toBe(2_502);
  });
});

test('the wait begins only when the last eligible replica has returned from an unclean stop', () => {
  const cluster = new Cluster(1)
    .losePower()
    .start(3)
    .pass(2 * MAX_REPLICA_WAIT_MS);
  expect(cluster.start(2).pass().leader()).toBe(-1);
  expect(cluster.start(1).pass().leader()).toBe(1);
});

test('a reassignment that replaces another keeps a new replica that has led last', () => {
  const cluster = new Cluster(1).create('moved', [1]);
  const { world } = cluster;
  const reassign = (replicas: readonly number[]): void => {
    const topics = [{ name: 'moved', partitions: [{ partition: 0, replicas }] }];
    world.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
  };
  reassign([2, 3]);
  world.run(newIsr(world, 1, 'moved', 0, { isr: [1, 3].map((brokerId) => ({ brokerId, brokerEpoch: -1 })) }));
  cluster.losePower().start(1, 2).register(3);
  reassign([1, 2]);
  cluster.logEnds[3] = logTo(200);
  expect(cluster.serve(3).pass().leader('moved')).toBe(3);
});
