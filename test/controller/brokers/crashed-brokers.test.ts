import { describe, expect, test } from 'vitest';
import type { BrokerEvidence, ListenerEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import type { ControllerOptions } from '../../../src/controller/options.ts';
import {
  brokerEpochOf,
  createTopics,
  heartbeat,
  named,
  newIsr,
  registration,
  startBroker,
  topic,
} from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

/** Three connected brokers whose listeners are watched. Broker 1 leads the only partition. */
class Cluster {
  readonly world: World;
  readonly #beating = new Set([1, 2, 3]);
  #starts = 0;

  constructor(options: Partial<ControllerOptions> = {}, watched: readonly number[] = [1, 2, 3]) {
    this.world = activeWorld(options);
    for (const brokerId of this.#beating) {
      startBroker(this.world, brokerId, { logDirs: [named(`directory ${brokerId}`)] });
      this.connect(brokerId);
    }
    for (const brokerId of watched) this.listener(brokerId, 'listenerAccepted');
    const topics = [topic('t', { assignments: [{ partition: 0, replicas: [1, 2, 3] }] })];
    this.world.run({ kind: 'CreateTopics', topics, validateOnly: false });
    this.pass(1_000);
  }

  get fenced(): readonly number[] {
    return this.world.state.brokers.all().flatMap(({ brokerId, fenced }) => (fenced ? [brokerId] : []));
  }

  get leader(): number {
    return this.world.state.partitions.leaderOf(0);
  }

  note(evidence: BrokerEvidence): void {
    this.world.crashes.note(evidence, this.world.state.brokers, this.world.endOffset, this.world.nowMs);
  }

  listener(brokerId: number, ...kinds: readonly ListenerEvidence['kind'][]): void {
    const brokerEpoch = brokerEpochOf(this.world, brokerId);
    for (const kind of kinds) this.note({ kind, brokerId, brokerEpoch, address: `broker${brokerId}:9092` });
  }

  /** Evidence of a second listener of broker 1. */
  proxy(...kinds: readonly ListenerEvidence['kind'][]): void {
    const brokerEpoch = brokerEpochOf(this.world, 1);
    for (const kind of kinds) this.note({ kind, brokerId: 1, brokerEpoch, address: 'proxy:443' });
  }

  connect(brokerId: number): void {
    this.#beating.add(brokerId);
    this.note({ kind: 'connected', brokerId });
  }

  disconnect(brokerId: number): void {
    this.#beating.delete(brokerId);
    this.note({ kind: 'disconnected', brokerId });
  }

  kill(brokerId: number): void {
    this.disconnect(brokerId);
    this.listener(brokerId, 'listenerClosed', 'listenerRefused');
    this.pass(0);
  }

  /** Turns this controller into a standby, to which no broker is connected. */
  standBy(): void {
    this.world.controller.deactivate();
    for (const brokerId of [1, 2, 3]) this.disconnect(brokerId);
    this.world.nowMs += 60_000;
  }

  takeOver(): void {
    this.world.crashes.noteLeaderLost(this.world.nowMs);
    this.world.nowMs += 70;
    this.world.activate();
  }

  /** Registers another process of broker 1. */
  register(): unknown {
    const incarnationId = named(`start ${++this.#starts}`);
    return this.world.run(registration(1, { incarnationId, logDirs: [named('directory 1')] })).reply;
  }

  restart(): void {
    expect(this.register()).toMatchObject({ kind: 'RegisterBroker' });
    this.connect(1);
    this.world.run(heartbeat(this.world, 1));
    this.listener(1, 'listenerAccepted');
  }

  /** The leader takes broker 1 into the ISR again. */
  catchUp(): void {
    const { world, leader } = this;
    const { partitions, topics } = world.state;
    const newIsr = [1, 2, 3].map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
    const epochs = { leaderEpoch: partitions.leaderEpochOf(0), partitionEpoch: partitions.partitionEpochOf(0) };
    const change = { partition: 0, ...epochs, newIsr, leaderRecoveryState: 'RECOVERED' } as const;
    const changes = [{ topicId: topics.byName('t')?.id ?? named('none'), partitions: [change] }];
    world.run({ kind: 'AlterPartition', brokerId: leader, brokerEpoch: brokerEpochOf(world, leader), topics: changes });
  }

  pass(ms: number): void {
    const { world } = this;
    for (const endMs = world.nowMs + ms; ; world.nowMs += 10) {
      if (world.nowMs % 500 === 0) for (const brokerId of this.#beating) world.run(heartbeat(world, brokerId));
      while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
      if (world.nowMs >= endMs) return;
    }
  }
}

describe('a crashed broker', () => {
  test('is fenced at once when its connections close and its listener refuses', () => {
    const cluster = new Cluster();
    cluster.kill(1);
    expect([cluster.fenced, cluster.leader]).toEqual([[1], 2]);
    const explained = cluster.world.run({ kind: 'Explain', brokerIds: [1], partitions: [] } as never).reply;
    expect(JSON.stringify(explained)).toContain('broker1:9092 stopped accepting connections; it was fenced 0 ms later');
  });

  test('is fenced when a proxy drops three connections in a row', () => {
    const cluster = new Cluster();
    cluster.disconnect(1);
    cluster.listener(1, 'listenerClosed');
    for (const fenced of [[], [], [1]]) {
      cluster.listener(1, 'listenerAccepted', 'listenerClosed');
      cluster.pass(10);
      expect(cluster.fenced).toEqual(fenced);
    }
  });

  test('is fenced at once when one listener refuses, while a proxy holds the connection to another', () => {
    const cluster = new Cluster();
    cluster.proxy('listenerAccepted');
    cluster.pass(1_000);
    cluster.kill(1);
    expect(cluster.fenced).toEqual([1]);
  });

  test('is fenced after the disconnect timeout if its address was never reachable', () => {
    const cluster = new Cluster({}, [2, 3]);
    cluster.kill(1);
    cluster.pass(2_900);
    expect(cluster.fenced).toEqual([]);
    cluster.pass(200);
    expect(cluster.fenced).toEqual([1]);
  });

  test('is fenced by a new active controller as soon as the other brokers have found it', () => {
    const cluster = new Cluster();
    cluster.standBy();
    cluster.listener(1, 'listenerClosed', 'listenerRefused');
    cluster.takeOver();
    cluster.pass(100);
    expect(cluster.fenced).toEqual([]);
    cluster.connect(2);
    cluster.connect(3);
    cluster.pass(40);
    expect(cluster.fenced).toEqual([1]);
  });

  test('is fenced when the supervisor of its directories has seen it end', () => {
    const cluster = new Cluster();
    cluster.disconnect(1);
    for (const [directory, fenced] of [['another', []] as const, ['directory 1', [1]] as const]) {
      cluster.note({ kind: 'processEnded', brokerId: 1, directories: [named(directory)] });
      cluster.pass(0);
      expect(cluster.fenced).toEqual(fenced);
    }
  });

  test('waits for its session if fast fencing is off', () => {
    const cluster = new Cluster({ fastFencing: false });
    cluster.kill(1);
    cluster.pass(8_000);
    expect(cluster.fenced).toEqual([]);
    cluster.pass(1_000);
    expect(cluster.fenced).toEqual([1]);
  });

  test('may register again at once, while a second living process is rejected', () => {
    const cluster = new Cluster();
    cluster.kill(1);
    cluster.restart();
    expect(cluster.register()).toMatchObject({ code: 'DUPLICATE_BROKER_REGISTRATION' });
  });
});

describe('a living broker is not fenced', () => {
  const survives = (name: string, happen: (cluster: Cluster) => void, watched?: readonly number[]): void =>
    test(name, () => {
      const cluster = new Cluster({}, watched);
      const { endOffset } = cluster.world;
      happen(cluster);
      cluster.pass(10_000);
      expect(cluster.world.endOffset).toBe(endOffset);
    });

  survives('when its connections are reset during a pause of 5 s', (cluster) => {
    cluster.disconnect(1);
    cluster.listener(1, 'listenerClosed', 'listenerAccepted');
    cluster.pass(5_000);
    cluster.connect(1);
  });

  survives('when a firewall rejects the controller, and its connections are reset later', (cluster) => {
    cluster.listener(1, 'listenerClosed', 'listenerRefused');
    cluster.pass(1_000);
    cluster.disconnect(1);
    cluster.pass(1_000);
    cluster.connect(1);
  });

  survives('when one listener closes and another refuses that has never held a connection', (cluster) => {
    cluster.disconnect(1);
    cluster.listener(1, 'listenerClosed');
    cluster.proxy('listenerRefused');
    cluster.pass(1_000);
    cluster.connect(1);
  });

  survives('when its connections are reset during a pause of 5 s, and one of two listeners holds', (cluster) => {
    cluster.proxy('listenerAccepted');
    cluster.pass(1_000);
    cluster.disconnect(1);
    cluster.proxy('listenerClosed');
    cluster.pass(5_000);
    cluster.connect(1);
  });

  survives('when a firewall rejects a standby that takes over later', (cluster) => {
    cluster.standBy();
    cluster.listener(1, 'listenerClosed', 'listenerRefused');
    cluster.world.nowMs += 1_000;
    cluster.takeOver();
    cluster.connect(2);
    cluster.connect(3);
    cluster.pass(5_000);
    cluster.connect(1);
  });

  survives('when the controller loses all connections at once', (cluster) => {
    for (const brokerId of [1, 2, 3]) cluster.disconnect(brokerId);
    for (const brokerId of [1, 2, 3]) cluster.listener(brokerId, 'listenerClosed', 'listenerRefused');
    cluster.pass(1_000);
    for (const brokerId of [1, 2, 3]) cluster.connect(brokerId);
  });

  survives(
    'when the controller pauses while it waits for the broker to reconnect',
    (cluster) => {
      cluster.disconnect(1);
      cluster.world.nowMs += 5_000;
      cluster.pass(500);
      cluster.connect(1);
    },
    [],
  );
});

describe('a broker that returns', () => {
  function returned(options: Partial<ControllerOptions> = {}): Cluster {
    const cluster = new Cluster(options);
    cluster.kill(1);
    cluster.restart();
    return cluster;
  }

  test('leads again after it has stayed up for 5 s', () => {
    const cluster = returned();
    cluster.catchUp();
    cluster.pass(4_900);
    expect(cluster.leader).toBe(2);
    cluster.pass(100);
    expect(cluster.leader).toBe(1);
  });

  const COORDINATORS = ['__consumer_offsets', '__transaction_state'];
  const TOPICS = ['t', ...COORDINATORS];

  /** Broker 1 has crashed, and is back in the ISRs of all topics. `led` names those that it leads. */
  function returnedCoordinator(options: Partial<ControllerOptions> = {}): {
    cluster: Cluster;
    led: () => readonly string[];
  } {
    const cluster = new Cluster(options);
    const { world } = cluster;
    const assignments = [{ partition: 0, replicas: [1, 2, 3] }];
    createTopics(
      world,
      COORDINATORS.map((name) => topic(name, { assignments })),
    );
    cluster.kill(1);
    cluster.restart();
    const isr = [1, 2, 3].map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
    for (const name of TOPICS) world.run(newIsr(world, 2, name, 0, { isr }));
    return { cluster, led: () => TOPICS.filter((_, row) => world.state.partitions.leaderOf(row) === 1) };
  }

  function failOver(cluster: Cluster): void {
    cluster.standBy();
    cluster.takeOver();
    for (const brokerId of [1, 2, 3]) cluster.connect(brokerId);
  }

  test('gets the coordinators of transactions and of groups back one after the other, and last', () => {
    const { cluster, led } = returnedCoordinator();
    cluster.pass(7_900);
    expect(led()).toEqual(['t']);
    cluster.pass(3_000);
    expect(led()).toEqual(['t', '__transaction_state']);
    cluster.pass(500);
    expect(led()).toEqual(TOPICS);
  });

  test.each([
    [7_900, ['t']],
    [10_900, ['t', '__transaction_state']],
  ])('gets its coordinators back when the active controller changes after %i ms, between two rounds', (ms, before) => {
    const { cluster, led } = returnedCoordinator();
    cluster.pass(ms);
    failOver(cluster);
    cluster.pass(4_900);
    expect(led()).toEqual(before);
    cluster.pass(4_000);
    expect(led()).toEqual(TOPICS);
  });

  test('gets no coordinator from a new active controller if automatic balancing is off', () => {
    const { cluster, led } = returnedCoordinator({ autoLeaderRebalance: false });
    failOver(cluster);
    cluster.pass(20_000);
    expect(led()).toEqual([]);
  });

  test('gets all leaderships in one round if it is promoted while automatic balancing is off', () => {
    const { cluster, led } = returnedCoordinator({ autoLeaderRebalance: false });
    cluster.world.run({ kind: 'PromoteBrokers', brokerIds: [1], validateOnly: false });
    cluster.pass(500);
    expect(led()).toEqual(TOPICS);
  });

  test('gets no coordinator from a new active controller if an operator has demoted it', () => {
    const { cluster, led } = returnedCoordinator();
    cluster.pass(7_900);
    cluster.world.run({ kind: 'DemoteBrokers', brokerIds: [1], reason: '', force: false, validateOnly: false });
    failOver(cluster);
    cluster.pass(20_000);
    expect(led()).toEqual([]);
  });

  test('waits as long as the operator has set, so that clients learn its new address', () => {
    const cluster = returned({ leaderReturnDelayMs: 60_000 });
    cluster.catchUp();
    cluster.pass(59_900);
    expect(cluster.leader).toBe(2);
    cluster.pass(100);
    expect(cluster.leader).toBe(1);
  });

  test('leads again a second after it has caught up, if that takes longer', () => {
    const cluster = returned();
    cluster.pass(20_000);
    cluster.catchUp();
    cluster.pass(1_000);
    expect(cluster.leader).toBe(1);
  });

  test('does not lead again if automatic balancing is off', () => {
    const cluster = returned({ autoLeaderRebalance: false });
    cluster.catchUp();
    cluster.pass(20_000);
    expect(cluster.leader).toBe(2);
  });

  test('does not lead again while it crashes in a loop, not even at the regular balancing', () => {
    const cluster = returned({ leaderImbalanceCheckIntervalMs: 60_000 });
    cluster.pass(1_000);
    for (let crash = 0; crash < 4; crash++) {
      cluster.kill(1);
      cluster.restart();
      cluster.catchUp();
      cluster.pass(20_000);
      expect(cluster.leader).toBe(2);
    }
    cluster.pass(40_000);
    expect(cluster.leader).toBe(1);
  });
});
