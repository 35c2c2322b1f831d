/** Injects the faults, and starts and ends processes as `quorate server` and its service manager do. */
import { assertNever, must } from '../../../src/base/assert.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { startJobCommand } from '../move-ops.ts';
import { SimProcess } from '../world/process.ts';
import { between } from '../world/random-streams.ts';
import { KafkaBroker } from './kafka-broker.ts';
import { type Fault, FIRST_FAULT_MS, hostsOf, votersOf, zoneOf } from './plan.ts';
import type { SicknessWorld } from './sickness-world.ts';
import { Watch } from './watch.ts';

/** The range of times from the end of a broker's process to the start of the next, and then to its recovered logs. */
const RESTART_MS = [1_000, 4_000] as const;
const RECOVERY_MS = [500, 6_000] as const;
const COLLECTION_MS = [2_000, 5_000] as const;
/** A message on a slow link takes from 0.1 to 1 s. */
const SLOW_LINK_FACTOR = 500;
/** A congested link becomes this much slower at each step. The controllers' timeouts can grow as fast. */
const CONGESTION = { growth: 1.4, stepMs: 400 };

export class Machines {
  readonly #world: SicknessWorld;
  /** The process that watches and supervises the broker. On a voter's node, it stands for the controller's too. */
  readonly #nodes = new Map<number, SimProcess>();
  /** The nodes that are stopping in order, and for how long each stays down. */
  readonly #downMs = new Map<number, number>();
  /** The epochs of the brokers that have stopped cleanly, until their next starts. */
  readonly #cleanEpochs = new Map<number, number | null>();

  constructor(world: SicknessWorld) {
    this.#world = world;
  }

  startNode(id: number): void {
    const world = this.#world;
    if (this.#nodes.has(id) || world.truth.has(id, 'lostMachine')) return;
    const process = new SimProcess(world.timeline, id, 0);
    this.#nodes.set(id, process);
    world.controllers.get(id)?.start();
    if (!world.plan.silentNodes.includes(id)) new Watch(world, process);
    if (world.plan.nodes.includes(id)) this.#startBrokerLater(id, process, 0);
  }

  isStopping(id: number): boolean {
    return this.#downMs.has(id);
  }

  /** Stops the node's broker in order, and then its controller. The node starts again `downMs` later. */
  restartNode(id: number, downMs: number): void {
    if (!this.#nodes.has(id) || this.isStopping(id)) return;
    this.#downMs.set(id, downMs);
    const broker = this.#world.brokers.get(id);
    if (broker?.hasOpened !== true) {
      this.#killBroker(id);
      this.#stopController(id);
      return;
    }
    broker.stop(() => {
      this.#cleanEpochs.set(id, broker.epoch);
      this.endBroker(id);
    });
  }

  /** The broker and the controller of a stopping node have ended. */
  finishStop(id: number): void {
    const downMs = must(this.#downMs.get(id), 'the node is stopping');
    this.#killNode(id, false);
    this.#world.timeline.after(downMs, 'start', id, () => this.startNode(id));
  }

  /** Ends the broker's process. Unless its node is stopping, that starts the next one when the disk works. */
  endBroker(id: number): void {
    const world = this.#world;
    const [node, broker] = [this.#nodes.get(id), this.#killBroker(id)];
    if (node === undefined || broker === undefined) return;
    const controller = world.controllers.get(id);
    const evidence = { kind: 'processEnded', brokerId: id, directories: broker.logDirs } as const;
    controller?.process?.run(() => controller.driver?.noteEvidence(evidence));
    if (this.isStopping(id)) this.#stopController(id);
    else
      this.#startBrokerLater(
        id,
        node,
        world.plan.site?.restartMs ?? between(world.streams.stream('restarts'), ...RESTART_MS),
      );
  }

  inject(fault: Fault): void {
    const { timeline, truth, counters } = this.#world;
    counters.add(`fault.${fault.kind}`);
    truth.begin(fault);
    const mend = this.#begin(fault);
    timeline.after(fault.durationMs, 'mend', fault.node, () => {
      truth.end(fault);
      mend?.();
    });
  }

  /** Does what the truth alone does not cover. Returns what ends that. */
  #begin({ kind, node, peer, sides, atMs, durationMs }: Fault): (() => void) | null {
    const world = this.#world;
    const others = hostsOf(world.plan).filter((id) => id !== node);
    const controller = world.controllers.get(node);
    const broker = world.brokers.get(node);
    switch (kind) {
      case 'hungDisk':
      case 'slowDisk':
      case 'blockedPort':
      case 'blockedClientPort':
      case 'blockedProbes':
      case 'lateFetch':
      case 'overload':
      case 'longQueue':
      case 'slowFollowers':
      case 'busyDisk':
        return null;
      case 'noNewConnections':
        return () => world.connections.noteRepair(node);
      case 'longCollections':
        this.#collectGarbage();
        return null;
      case 'congestion':
        this.#congest(world.active?.id ?? node, 1);
        return null;
      case 'writeback':
      case 'hungDisks':
      case 'hungExt4':
      case 'hungXfs':
        controller?.disk.hangUntil(atMs + durationMs);
        return null;
      case 'cutLink':
        return this.#cut(node, [peer]);
      case 'cutSides': {
        const [near, far] = must(sides, 'such a cut has sides');
        const mends = near.map((id) => this.#cut(id, far));
        return () => {
          for (const mend of mends) mend();
        };
      }
      case 'lateReports':
      case 'noNetwork':
        return this.#cut(node, others);
      case 'resetNetwork':
        broker?.resetConnections((id) => id !== node);
        return this.#cut(node, others);
      case 'slowLink':
        this.setSpeeds();
        return () => this.setSpeeds();
      case 'frozenBroker':
        broker?.process.pauseFor(durationMs);
        return null;
      case 'pausedMachine':
        for (const process of [broker?.process, controller?.process, this.#nodes.get(node)])
          process?.pauseFor(durationMs);
        return null;
      case 'lostMachine': {
        const heal = this.#cut(node, others);
        this.#killNode(node, true);
        world.messages.noteDeath(node);
        return () => {
          heal();
          this.startNode(node);
        };
      }
      case 'crashedNode':
        this.#killNode(node, false);
        world.messages.noteDeath(node);
        return () => this.startNode(node);
      case 'stoppedNode':
        this.restartNode(node, durationMs);
        return null;
      case 'crashedBroker':
        this.endBroker(node);
        return null;
      case 'handOver': {
        const { active } = world;
        active?.process?.run(() => active.driver?.transferLeadership(null, false, () => {}));
        return null;
      }
      case 'demotion':
        this.operate({ kind: 'DemoteBrokers', brokerIds: [node], reason: '', force: false, validateOnly: false });
        return () => this.operate({ kind: 'PromoteBrokers', brokerIds: [node], validateOnly: false });
      case 'promotion':
        this.operate({ kind: 'PromoteBrokers', brokerIds: [node], validateOnly: false });
        return null;
      case 'moveJob': {
        const type = world.plan.nodes.length > 3 ? 'DECOMMISSION' : 'REPLICATION_FACTOR';
        const op = { kind: 'startMoveJob', atMs, type, brokerId: node, factor: 3 } as const;
        this.operate(startJobCommand({ ...op, throttleBytesPerSecond: 0, isTried: false }, world.committed.state));
        return null;
      }
      default:
        return assertNever(kind);
    }
  }

  #congest(node: number, factor: number): void {
    const { truth, links, plan, timeline } = this.#world;
    const isOver = !truth.isPresent('congestion');
    truth.congestedNode = !isOver && factor === SLOW_LINK_FACTOR ? node : null;
    this.setSpeeds();
    if (isOver) return;
    for (const other of plan.nodes.filter((id) => id !== node)) {
      links.slow(node, other, factor);
      links.slow(other, node, factor);
    }
    const next = Math.min(factor * CONGESTION.growth, SLOW_LINK_FACTOR);
    timeline.after(CONGESTION.stepMs, 'congestion', node, () => this.#congest(node, next));
  }

  #collectGarbage(): void {
    const { truth, brokers, timeline, streams, loadedBroker } = this.#world;
    if (!truth.isPresent('longCollections')) return;
    const pauseMs = between(streams.stream('collections'), ...COLLECTION_MS);
    brokers.get(loadedBroker)?.process.pauseFor(pauseMs);
    timeline.after(2 * pauseMs, 'collection', loadedBroker, () => this.#collectGarbage());
  }

  /** An operator tries once. The command may fail, because no controller is active, or because of the other faults. */
  operate(command: Command): void {
    const { active, counters } = this.#world;
    if (active !== null) this.#world.submit(active.id, command, ({ kind }) => counters.add(`${command.kind}.${kind}`));
  }

  #cut(node: number, peers: readonly number[]): () => void {
    const { links } = this.#world;
    const wires = this.#wired(node, peers).flatMap((peer) => [[node, peer] as const, [peer, node] as const]);
    for (const wire of wires) links.cut(...wire);
    return () => {
      for (const wire of wires) links.heal(...wire);
    };
  }

  /** Only messages from or to a controller travel on wires. The truth alone decides what two brokers get. */
  #wired(node: number, peers: readonly number[]): readonly number[] {
    const voters = votersOf(this.#world.plan);
    return voters.includes(node) ? peers : peers.filter((peer) => voters.includes(peer));
  }

  setSpeeds(): void {
    const { links, plan, truth } = this.#world;
    const { site } = plan;
    const usualFactor = (from: number, to: number): number =>
      site === undefined || zoneOf(site, from) === zoneOf(site, to) ? 1 : site.distanceFactor;
    for (const from of hostsOf(plan))
      for (const to of this.#wired(from, hostsOf(plan)))
        links.slow(from, to, truth.isLinkSlow(from, to) ? SLOW_LINK_FACTOR : usualFactor(from, to));
  }

  #startBrokerLater(id: number, node: SimProcess, delayMs: number): void {
    const { timeline, truth, streams, brokers, plan } = this.#world;
    const start = (): void => {
      if (this.isStopping(id)) return;
      if (truth.isDiskHung(id)) this.#startBrokerLater(id, node, RESTART_MS[0]);
      else {
        const recoveryMs =
          timeline.nowMs < FIRST_FAULT_MS
            ? 0
            : (plan.site?.recoveryMs ?? between(streams.stream('restarts'), ...RECOVERY_MS));
        const cleanEpoch = this.#cleanEpochs.get(id) ?? null;
        this.#cleanEpochs.delete(id);
        brokers.set(id, new KafkaBroker(this.#world, new SimProcess(timeline, id, 0), recoveryMs, cleanEpoch));
      }
    };
    timeline.after(delayMs, 'start', id, () => node.run(start));
  }

  #stopController(id: number): void {
    const controller = this.#world.controllers.get(id);
    if (controller === undefined) this.finishStop(id);
    else controller.shutdown();
  }

  #killBroker(id: number): KafkaBroker | undefined {
    const broker = this.#world.brokers.get(id);
    broker?.kill();
    this.#world.brokers.delete(id);
    return broker;
  }

  #killNode(id: number, silently: boolean): void {
    this.#killBroker(id);
    this.#nodes.get(id)?.die();
    this.#nodes.delete(id);
    this.#downMs.delete(id);
    this.#world.controllers.get(id)?.kill(null, silently);
  }
}
