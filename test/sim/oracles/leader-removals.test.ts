import { expect, test } from 'vitest';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { BrokerHeartbeatCommand, Command } from '../../../src/schema/commands/commands.ts';
import {
  brokerEpochOf,
  heartbeat,
  named,
  registration,
  startBroker,
  startKafkaBroker,
  topic,
} from '../../controller/requests.ts';
import { activeWorld } from '../../controller/world.ts';
import { partitionChange } from '../../fixtures/records.ts';
import { Counters } from '../counters.ts';
import { change } from './committed-log.ts';
import { LeaderRemovals, WatchedController } from './leader-removals.ts';

const SESSION_MS = 9_000;

/** Broker 1 leads the partition t-0, and broker 2 is its other replica. The test writes the records. */
class Cluster {
  readonly world = activeWorld();
  readonly violations: string[] = [];
  readonly controller = new WatchedController(
    new LeaderRemovals(this.world, new Counters(), ({ message }) => this.violations.push(message)),
    SESSION_MS,
    () => true,
  );

  constructor({ isr = [1], isUnclean = false, start = startKafkaBroker } = {}) {
    for (const id of [1, 2]) start(this.world, id);
    const configs = [{ name: 'unclean.leader.election.enable', value: `${isUnclean}` }];
    const topics = [topic('t', { assignments: [{ partition: 0, replicas: [1, 2] }], configs })];
    this.world.run({ kind: 'CreateTopics', topics, validateOnly: false });
    this.write(partitionChange({ topicId: this.#topicId, isr }));
    this.controller.activate(this.world.state);
  }

  get #topicId(): ReturnType<typeof named> {
    return this.world.state.topics.byName('t')?.id ?? named('no topic');
  }

  beat(id: number, fields: Partial<BrokerHeartbeatCommand> = {}, errorCode: string | null = null): void {
    this.controller.receive(heartbeat(this.world, id, fields))(errorCode);
  }

  write(record: MetadataRecord): void {
    this.world.state.apply(record, this.world.endOffset++);
  }

  /** Returns the violations. */
  removeLeader(): readonly string[] {
    this.write(partitionChange({ topicId: this.#topicId, leader: -1 }));
    return this.violations;
  }
}

test.each([
  { silentMs: SESSION_MS - 1, expected: [expect.stringContaining('8999 ms into its session')] },
  { silentMs: SESSION_MS, expected: [] },
])(
  'the last replica in sync must lead for a whole session, and is silent for $silentMs ms',
  ({ silentMs, expected }) => {
    const cluster = new Cluster();
    cluster.world.nowMs = 5_000;
    cluster.beat(1);
    cluster.world.nowMs += silentMs;
    expect(cluster.removeLeader()).toEqual(expected);
  },
);

test('a heartbeat that is rejected does not prolong the session', () => {
  const cluster = new Cluster();
  cluster.world.nowMs = 5_000;
  cluster.beat(1, {}, 'STALE_BROKER_EPOCH');
  cluster.world.nowMs = SESSION_MS;
  expect(cluster.removeLeader()).toEqual([]);
});

test('a new active controller begins the session again', () => {
  const cluster = new Cluster();
  cluster.world.nowMs = SESSION_MS;
  cluster.controller.activate(cluster.world.state);
  expect(cluster.removeLeader()).toHaveLength(1);
});

test('a fencing alone does not let a Kafka broker lose its leadership', () => {
  const cluster = new Cluster();
  cluster.write(change(1, brokerEpochOf(cluster.world, 1), { fenced: true }));
  expect(cluster.removeLeader()).toHaveLength(1);
});

test.each([{ wantShutDown: true }, { wantFence: true }, { offlineLogDirs: [named('directory of 1')] }])(
  'a leader may go after a heartbeat with %j',
  (fields) => {
    const cluster = new Cluster();
    cluster.controller.receive(heartbeat(cluster.world, 1, fields));
    expect(cluster.removeLeader()).toEqual([]);
  },
);

test.each<Command>([registration(1, { incarnationId: named('next') }), { kind: 'UnregisterBroker', brokerId: 1 }])(
  'a leader may go for the command $kind, unless that was refused',
  (command) => {
    const [waiting, refused] = [new Cluster(), new Cluster()];
    waiting.controller.receive(command);
    refused.controller.receive(command)('INVALID_REQUEST');
    expect([waiting.removeLeader().length, refused.removeLeader().length]).toEqual([0, 1]);
  },
);

test.each([{ isr: [1, 2] }, { isUnclean: true }])('the same record must name the next leader with %j', (options) => {
  const cluster = new Cluster(options);
  cluster.beat(1, { wantShutDown: true });
  expect(cluster.removeLeader()).toEqual([expect.stringContaining('Kafka would elect 2')]);
});

test.each([true, false])('a native broker may lose its leadership only with a fencing (%s)', (isFenced) => {
  const cluster = new Cluster({ start: (world, id) => startBroker(world, id) });
  cluster.removeLeader();
  if (isFenced) cluster.write(change(1, brokerEpochOf(cluster.world, 1), { fenced: true }));
  cluster.beat(2);
  expect(cluster.violations).toHaveLength(isFenced ? 0 : 1);
});
