/**
 * `quorate server` on a machine: a stand-in, its conversion, and then Quorate's controller. All parts are production
 * code. Only their wiring is repeated here from `start-stand-in.ts`, which needs sockets.
 */

import { randomUuid } from '../../../src/base/uuid.ts';
import { QUORATE } from '../../../src/config/config.ts';
import { Driver } from '../../../src/engine/driver/driver.ts';
import type { ControllerService, Scheduler } from '../../../src/engine/driver/ports.ts';
import type { Disk } from '../../../src/engine/storage/disk.ts';
import { PART_SUFFIX } from '../../../src/engine/storage/layout.ts';
import { subDisk } from '../../../src/engine/storage/sub-disk.ts';
import type { ReadonlyState } from '../../../src/metadata/readonly-state.ts';
import { type AdoptionContext, adoptNode } from '../../../src/migration/adoption/adopt-node.ts';
import { handBackNode } from '../../../src/migration/adoption/hand-back-node.ts';
import { guardState } from '../../../src/migration/adoption/kafka-guard.ts';
import {
  brokerKnowsOnlyOwnNode,
  hasStandInGuard,
  keptKafkaDisk,
  makeStandIn,
} from '../../../src/migration/adoption/stand-in-files.ts';
import { readForStandIn, whyNoStandIn } from '../../../src/migration/adoption/stand-in-start.ts';
import { KafkaFollower } from '../../../src/migration/follower/kafka-follower.ts';
import type { ReplayedLog } from '../../../src/migration/follower/kafka-replayer.ts';
import type { AdoptedNode } from '../../../src/migration/kafka-files/kafka-adoption.ts';
import { StandInRequests } from '../../../src/migration/listener/stand-in-requests.ts';
import { knownVoters } from '../../../src/migration/stand-in/configured-voters.ts';
import { standInObstacles } from '../../../src/migration/verdict.ts';
import type { PeerProgram } from '../../../src/net/kafka/peer-program.ts';
import { areAllRecorded } from '../../../src/raft/membership/voters.ts';
import type { Context } from '../../../src/server/kafka/serving.ts';
import { ServedConnection } from '../../server/kafka/served-connection.ts';
import { driverOptions } from '../world/driver-options.ts';
import { simEndpoint } from '../world/network.ts';
import { heavyTail, uniform } from '../world/random-streams.ts';
import { SimScheduler } from '../world/scheduler.ts';
import { CLUSTER_ID, LISTENER } from './kafka/node.ts';
import type { KafkaReplica } from './kafka/replica.ts';
import { startOwnBroker, turnsOf } from './kafka-process.ts';
import type { Running } from './machine.ts';

function endpointsOf(id: number): AdoptedNode['endpoints'] {
  return [
    { ...simEndpoint(id), name: QUORATE },
    { ...simEndpoint(id), name: LISTENER },
  ];
}

/** What Quorate reads from Kafka's configuration. Without static voters, the node is its only controller. */
function configOf({ world: { plan, controllers }, machine }: Running): AdoptedNode {
  const listed = (plan.isDynamic ? [machine] : controllers).map(({ id }) => ({ id, endpoints: endpointsOf(id) }));
  return {
    nodeId: machine.id,
    controllers: listed as unknown as AdoptedNode['controllers'],
    bootstrapServers: plan.isDynamic ? controllers.map(({ id }) => simEndpoint(id)) : [],
    endpoints: endpointsOf(machine.id),
    kafkaListenerName: LISTENER,
  };
}

export function adoptionContext(running: Running): AdoptionContext {
  const { random, clock } = running.machine;
  return { node: configOf(running), random, wallMs: clock.wallMs(), checkStopped: () => {} };
}

export class QuorateServer {
  readonly #running: Running;
  #follower: KafkaFollower | null = null;
  #driver: Driver | null = null;
  #broker: KafkaReplica | null = null;

  constructor(running: Running) {
    this.#running = running;
  }

  /** null: the node has not taken over. */
  get driver(): Driver | null {
    return this.#driver;
  }

  /** null: none has started. */
  get broker(): KafkaReplica | null {
    return this.#broker;
  }

  get state(): ReadonlyState | null {
    return this.#driver?.inspect().state ?? this.#follower?.committed()?.state ?? null;
  }

  /** The server refuses to start after an interrupted command, so the operator runs that again first. */
  start(): void {
    const running = this.#running;
    const { world, machine, layout } = running;
    const guard = guardState(layout);
    if (guard === 'handingBack') {
      handBackNode(layout, { nodeId: machine.id, kafkaListenerName: LISTENER, hasVoters: !world.plan.isDynamic });
      machine.crash({ power: null, downMs: 0 });
      return;
    }
    if (guard === 'adopting') adoptNode(layout, adoptionContext(running));
    const isStandIn = hasStandInGuard(layout);
    if (isStandIn) this.#standIn();
    else this.#startController();
    if (!world.plan.isCombined) return;
    turnsOf(running).after(uniform(machine.random, 0, 1_000), () => {
      const haveAllJoined = areAllRecorded(this.#driver?.inspect().raft.voters ?? []);
      this.#broker = startOwnBroker(running, brokerKnowsOnlyOwnNode(layout, haveAllJoined));
    });
  }

  /** Seals now, whatever the rule says. */
  seal(): void {
    this.#running.process.run(() => this.#follower?.seal());
  }

  describe(): string {
    const broker = this.#broker === null ? '' : `; broker: ${this.#broker.describe()}`;
    const { role, epoch, leader, logEndOffset } = this.#driver?.status() ?? {};
    if (role !== undefined)
      return `Quorate, ${role} in epoch ${epoch}, leader ${leader?.id ?? -1}, log to ${logEndOffset}${broker}`;
    const { voters, clusterId, ...status } = this.#follower?.status() ?? {};
    return `stand-in, ${JSON.stringify(status)}${broker}`;
  }

  #standIn(): void {
    const running = this.#running;
    const { world, machine, process, layout } = running;
    const config = configOf(running);
    makeStandIn(layout, () => {});
    const disk = keptKafkaDisk(layout);
    const reason = whyNoStandIn(disk, readForStandIn(disk, layout), config);
    if (reason !== null) {
      world.note(machine.id, `takes over, because ${reason}`);
      if (world.plan.voters > 1) world.counters.add('conversion.ofLeftOver');
      this.#takeOver(null);
      return;
    }
    const identity = { nodeId: machine.id, clusterId: CLUSTER_ID, listenerName: LISTENER };
    const follower: KafkaFollower = KafkaFollower.standIn({
      ...{ ...identity, directoryId: machine.directoryId, clock: machine.clock },
      disk: this.#counted(disk),
      segmentBytes: world.plan.kafka.segmentBytes,
      limits: { fetchBytes: world.plan.kafka.maxBytes },
      link: world.network.link(process, true),
      scheduler: this.#scheduler(),
      bootstrapServers: config.bootstrapServers,
      voters: knownVoters(config, null),
      observer: { changed: () => {}, failed: (error) => world.fail(machine.id, error) },
      maySeal: () => standInObstacles(follower).length === 0,
      sealed: () => {
        world.note(machine.id, 'seals');
        turnsOf(running).after(heavyTail(machine.random, 20, 2_000), () => this.#takeOver(follower.committed()));
      },
    });
    this.#follower = follower;
    const relay = world.plan.isCombined
      ? { address: simEndpoint(machine.id), open: world.network.opener(process) }
      : null;
    const requests = new StandInRequests({ ...identity, follower, turns: turnsOf(running), relay });
    this.#listen('standIn', requests.service, () => ({ interceptor: requests.interceptor(() => true) }));
    world.note(machine.id, this.describe());
    follower.start();
  }

  #counted(disk: Disk): Disk {
    const { counters } = this.#running.world;
    const run: Disk['run'] = (lane, ops, done) => {
      if (ops.some((op) => op.kind === 'rename' && op.from.endsWith(PART_SUFFIX)))
        counters.add('standIn.snapshotInstalled');
      else if (ops.some(({ kind }) => kind === 'truncate')) counters.add('standIn.truncation');
      disk.run(lane, ops, done);
    };
    return { ...disk, run };
  }

  #takeOver(committed: ReplayedLog | null): void {
    const { world, machine, layout } = this.#running;
    machine.isConverting = true;
    adoptNode(layout, { ...adoptionContext(this.#running), committed });
    machine.isConverting = false;
    world.counters.add('conversion');
    this.#startController();
  }

  #startController(): void {
    const { world, machine, process, layout } = this.#running;
    const { id, clock, random } = machine;
    const config = configOf(this.#running);
    const options = driverOptions(world.scenario, id);
    const driver: Driver = Driver.start(
      {
        ...{ clock, random, disk: subDisk(layout.files, layout.dir), scheduler: this.#scheduler() },
        transport: world.peers.open(process),
        observer: {
          log: (_level, event, detail) => {
            world.note(id, `${event} ${JSON.stringify(detail)}`);
            if (event === 'active-controller') turnsOf(this.#running).after(0, () => this.#noteActive(driver));
          },
          roleChanged: () => {
            if (process.alive && driver.status().role === 'leader') world.ledger.quorateElects();
          },
          fatal: (error) => process.alive && world.fail(id, error),
          shutdownComplete: () => {},
        },
      },
      { ...options, endpoints: config.endpoints, incarnationId: randomUuid(random) },
    );
    this.#driver = driver;
    this.#follower = null;
    world.peers.listen(process, driver.inbox);
    this.#listen('quorate', driver, () => ({ noteEpoch: (epoch) => driver.noteEpoch(epoch) }));
  }

  #noteActive(driver: Driver): void {
    const { active, epoch, nodeId } = driver.status();
    const topics = [...driver.inspect().state.topics.all()].map(({ name }) => name);
    if (active) this.#running.world.ledger.quorateLeads(nodeId, epoch, new Set(topics));
  }

  #listen(program: PeerProgram, service: ControllerService, ofConnection: () => Partial<Context>): void {
    const { world, process } = this.#running;
    const [turns, { release }] = [turnsOf(this.#running), world.plan.kafka];
    const accept = (): ServedConnection =>
      new ServedConnection(service, turns, release, undefined, undefined, {
        listenerName: LISTENER,
        ...ofConnection(),
      });
    if (process.alive) world.network.listen({ program, process, accept });
  }

  #scheduler(): Scheduler {
    const { world, machine, process } = this.#running;
    return new SimScheduler(world.timeline, process, machine.clock, machine.random, () => 0.2);
  }
}
