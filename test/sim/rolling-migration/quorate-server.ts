/**
 * `quorate server` on a machine: a stand-in, its conversion, and then Quorate's controller. This file gives the
 * production code simulated ports.
 */

import { caught, type Failure, failure, QuorateError } from '../../../src/base/error.ts';
import { ZERO_EPOCH, ZERO_OFFSET } from '../../../src/base/ids.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { QUORATE } from '../../../src/config/config.ts';
import type { Driver } from '../../../src/engine/driver/driver.ts';
import type { ControllerService, Scheduler } from '../../../src/engine/driver/ports.ts';
import type { Disk } from '../../../src/engine/storage/disk.ts';
import { PART_SUFFIX } from '../../../src/engine/storage/layout.ts';
import { subDisk } from '../../../src/engine/storage/sub-disk.ts';
import type { ReadonlyState } from '../../../src/metadata/readonly-state.ts';
import { type AdoptionContext, adoptNode } from '../../../src/migration/adoption/adopt-node.ts';
import { becomeStandIn, handBackNode } from '../../../src/migration/adoption/hand-back-node.ts';
import { guardState } from '../../../src/migration/adoption/kafka-guard.ts';
import {
  brokerKnowsOnlyOwnNode,
  hasStandInGuard,
  isStandIn,
  makeStandIn,
} from '../../../src/migration/adoption/stand-in-files.ts';
import type { KafkaFollower } from '../../../src/migration/follower/kafka-follower.ts';
import { standInProgress } from '../../../src/migration/hand-back/waiting-stand-in.ts';
import type { AdoptedNode } from '../../../src/migration/kafka-files/kafka-adoption.ts';
import { StandInRequests } from '../../../src/migration/listener/stand-in-requests.ts';
import {
  openStandIn,
  StandIn,
  type StandInConfig,
  type StandInPorts,
  type TakeOver,
} from '../../../src/migration/stand-in/stand-in.ts';
import type { PeerProgram } from '../../../src/net/kafka/peer-program.ts';
import { areAllRecorded } from '../../../src/raft/membership/voters.ts';
import type { HandBackProgress, HandBackRequest } from '../../../src/schema/hand-back.ts';
import type { Context } from '../../../src/server/kafka/serving.ts';
import { ServedConnection } from '../../server/kafka/served-connection.ts';
import { driverOptions } from '../world/driver-options.ts';
import { simEndpoint } from '../world/network.ts';
import { LOSS_EVENTS } from '../world/node.ts';
import { heavyTail, uniform } from '../world/random-streams.ts';
import { SimScheduler } from '../world/scheduler.ts';
import { CLUSTER_ID, LISTENER, REQUEST_TIMEOUT_MS } from './kafka/node.ts';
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
function configOf({ world: { plan, controllers }, machine }: Running): StandInConfig {
  const listed = (plan.isDynamic ? [machine] : controllers).map(({ id }) => ({ id, endpoints: endpointsOf(id) }));
  return {
    nodeId: machine.id,
    controllers: listed as unknown as AdoptedNode['controllers'],
    bootstrapServers: plan.isDynamic ? controllers.map(({ id }) => simEndpoint(id)) : [],
    endpoints: endpointsOf(machine.id),
    kafkaListenerName: LISTENER,
    clusterId: CLUSTER_ID,
    file: 'server.properties',
    timers: { fetchTimeoutMs: REQUEST_TIMEOUT_MS, kafkaResponseTimeoutMs: REQUEST_TIMEOUT_MS },
    sizes: { fetchBytes: plan.kafka.maxBytes, segmentBytes: plan.kafka.segmentBytes },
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
  #standIn: StandIn | null = null;
  #isTurning = false;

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
    if (guard === 'handingBackToStandIn') this.#convertToStandIn();
    if (guard === 'adopting') adoptNode(layout, adoptionContext(running));
    if (hasStandInGuard(layout) && !isStandIn(layout)) makeStandIn(layout, () => {});
    if (isStandIn(layout)) this.#startStandIn();
    else this.#startController();
    if (!world.plan.isCombined) return;
    turnsOf(running).after(uniform(machine.random, 0, 1_000), () => {
      const haveAllJoined = areAllRecorded(this.#driver?.inspect().raft.voters ?? []);
      this.#broker = startOwnBroker(
        running,
        world.plan.handsBack === true || brokerKnowsOnlyOwnNode(layout, haveAllJoined),
      );
    });
  }

  /** null: its ports are closed. */
  prepareHandBack(request: HandBackRequest): HandBackProgress | Failure | null {
    const [standIn, driver] = [this.#standIn, this.#driver];
    if (standIn !== null) {
      const progress = caught(() => standInProgress(standIn, this.#running.layout)(request));
      return progress instanceof QuorateError ? failure(progress.code, progress.message) : progress;
    }
    if (driver === null || this.#isTurning) return null;
    if (!request.dryRun) {
      this.#isTurning = true;
      driver.shutdown();
    }
    return { step: 'CONTROLLER', endOffset: ZERO_OFFSET, endEpoch: ZERO_EPOCH };
  }

  #convertToStandIn(): void {
    const { world, machine, layout } = this.#running;
    machine.isConverting = true;
    becomeStandIn(layout, { nodeId: machine.id, kafkaListenerName: LISTENER, hasVoters: !world.plan.isDynamic });
    machine.isConverting = false;
  }

  #turn(): void {
    const { world, machine, process } = this.#running;
    [this.#driver, this.#isTurning] = [null, false];
    world.network.unlisten(machine.id);
    world.peers.died(process, false);
    this.#convertToStandIn();
    this.#startStandIn();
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

  #startStandIn(): void {
    const running = this.#running;
    const { world, machine, process } = running;
    const standIn = openStandIn(configOf(running), this.#standInPorts());
    if (!(standIn instanceof StandIn)) {
      if (world.plan.voters > 1) world.counters.add('conversion.ofLeftOver');
      this.#takeOver(standIn);
      return;
    }
    const { follower, identity, firstKafkaEpoch } = standIn;
    this.#standIn = standIn;
    this.#follower = follower;
    const relay = world.plan.isCombined
      ? { address: simEndpoint(machine.id), open: world.network.opener(process) }
      : null;
    const node = { nodeId: machine.id, clusterId: identity.clusterId, listenerName: LISTENER };
    const requests = new StandInRequests({ ...node, follower, firstKafkaEpoch, turns: turnsOf(running), relay });
    this.#listen('standIn', requests.service, () => ({ interceptor: requests.interceptor(() => true) }));
    world.note(machine.id, this.describe());
    standIn.start();
  }

  #standInPorts(): StandInPorts {
    const { world, machine, process, layout } = this.#running;
    const { id, clock, random } = machine;
    const turns = turnsOf(this.#running);
    return {
      ...{ layout, clock, random, turns, link: world.network.link(process, true), scheduler: this.#scheduler() },
      log: (_level, event, detail) => world.note(id, `${event} ${JSON.stringify(detail)}`),
      openDisk: (dir) => this.#counted(subDisk(layout.files, dir)),
      checkStopped: () => {},
      isReady: () => (this.#follower?.status().leader ?? null) !== null,
      onReady: () => {},
      changed: () => {},
      failed: (error) => world.fail(id, error),
      sealed: (takeOver) => {
        world.note(id, 'seals');
        turns.after(heavyTail(random, 20, 2_000), () => this.#takeOver(takeOver));
      },
    };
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

  #takeOver({ reason, convert }: TakeOver): void {
    const { world, machine } = this.#running;
    world.note(machine.id, `takes over, because ${reason}`);
    machine.isConverting = true;
    convert();
    machine.isConverting = false;
    world.counters.add('conversion');
    this.#startController();
  }

  #startController(): void {
    const { world, machine, process, layout } = this.#running;
    const { id, clock, random } = machine;
    const config = configOf(this.#running);
    const options = driverOptions(world.scenario, id);
    const driver: Driver = world.outsiders.startDriver(process, {
      ports: {
        ...{ clock, random, disk: subDisk(layout.files, layout.dir), scheduler: this.#scheduler() },
        transport: world.peers.open(process),
        observer: {
          log: (_level, event, detail) => {
            world.note(id, `${event} ${JSON.stringify(detail)}`);
            if (LOSS_EVENTS.has(event)) world.fail(id, new Error(`false alarm: ${event}`));
            if (event !== 'active-controller') return;
            beginSessions();
            turnsOf(this.#running).after(0, () => this.#noteActive(driver));
          },
          roleChanged: () => {
            if (process.alive && driver.status().role === 'leader') world.ledger.quorateElects();
          },
          fatal: (error) => process.alive && world.fail(id, error),
          shutdownComplete: () => void turnsOf(this.#running).after(1, () => this.#turn()),
        },
      },
      options: { ...options, endpoints: config.endpoints, incarnationId: randomUuid(random) },
      hasDiskForgotten: () => false,
    });
    const beginSessions = world.removals.watch(driver, options.timers.brokerSessionTimeoutMs);
    this.#driver = driver;
    [this.#follower, this.#standIn] = [null, null];
    world.peers.listen(process, driver.inbox);
    this.#listen('quorate', driver, () => ({
      noteEpoch: (seen) => driver.noteEpoch(seen),
      checkPosition: (fetch) => driver.losses.checkKafkaFetch(fetch),
    }));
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
