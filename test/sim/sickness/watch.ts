/**
 * A node's watch. Its probes ask the truth instead of disks and sockets. The code that turns them into delays, that
 * gets the reports to the active controller, and that follows its orders, is the production code.
 */

import { hasNews, paceOf } from '../../../src/node/reports/report-pace.ts';
import { Reporter } from '../../../src/node/reports/reporter.ts';
import { DelayMeter, PROBE_GAP_MS, SLOW_PROBE_MS } from '../../../src/node/watch/delay-meter.ts';
import { isStillStalled } from '../../../src/node/watch/own-stall.ts';
import { RemovalOrders } from '../../../src/node/watch/removal-orders.ts';
import { RunningClock } from '../../../src/node/watch/running-clock.ts';
import type {
  BrokerSighting,
  DiskOperation,
  ReportNodeCommand,
  ReportNodeReply,
} from '../../../src/schema/commands/commands.ts';
import { TICK_MS } from '../../../src/server/runtime/loop/shared-tick.ts';
import { addressOf } from '../world/network.ts';
import type { SimProcess } from '../world/process.ts';
import { uniform } from '../world/random-streams.ts';
import { Link } from './link.ts';
import type { Port } from './load-balancers.ts';
import { throttlesWrites, votersOf } from './plan.ts';
import { simulatedMeans } from './removal-means.ts';
import type { SicknessWorld } from './sickness-world.ts';

const SLOW_MS = { APPEND: SLOW_PROBE_MS, FLUSH: 1_000, BROKER: SLOW_PROBE_MS } as const;
/** A probe notices the end of a fault within this time, because TCP pauses between its attempts. */
const RETRY_MS = 400;
/** The range of a probe's time on a slow disk or link. */
const SLOWED_PROBE_MS = [300, 1_000] as const;

/** The same behind the work of a busy broker or disk. */
const QUEUED_PROBE_MS = [0, 9_000] as const;
/** A probe learns that new connections fail when it has waited for this long. */
const UNREACHABLE_MS = 900;
const BUSY_MS = 2_000;

/** What a probe meets now. `unreachable`: not even a connection is accepted. */
type Condition = 'prompt' | 'slow' | 'queued' | 'blocked' | 'unreachable';

interface Probe {
  readonly meter: DelayMeter;
  readonly condition: () => Condition;
  /** What its last attempt has met. */
  met: Condition;
  /** Until then, the node has seen the device do other work. */
  busyUntilMs: number;
  startedMs: number;
  isWaiting: boolean;
  hasResponded: boolean;
}

/** The probes of one port, by broker. */
type PortProbes = ReadonlyMap<number, { readonly brokerEpoch: number; readonly probe: Probe }>;

/** A node's part in a rolling restart. */
export interface WatchedRun {
  report(): Pick<ReportNodeCommand, 'run' | 'listeners'>;
  follow(reply: ReportNodeReply, sentMs: number): void;
}

export class Watch {
  readonly #run: WatchedRun | null;
  readonly #world: SicknessWorld;
  readonly #process: SimProcess;
  readonly #clock: RunningClock;
  readonly #reporter: Reporter;
  readonly #removal: RemovalOrders;
  /** Empty until a controller has asked for probes. */
  #disks: readonly { readonly operation: DiskOperation; readonly probe: Probe }[] = [];
  #brokers: PortProbes = new Map();
  /** Only at a site do brokers have a port for clients of its own. */
  #clientPorts: PortProbes = new Map();
  /** The addresses at which some registration has responded. */
  readonly #known = new Set<string>();
  #sent: ReportNodeCommand | null = null;

  constructor(world: SicknessWorld, process: SimProcess) {
    this.#world = world;
    this.#process = process;
    this.#run = world.beginRun(process);
    this.#clock = new RunningClock(() => world.timeline.nowMs);
    const watch = { nowMs: () => this.#clock.nowMs(), reportNow: () => this.#reporter.reportNow() };
    this.#removal = new RemovalOrders(simulatedMeans(world, process, watch));
    const voters = votersOf(world.plan);
    const voterAt = (address: string): number => voters.find((id) => addressOf(id) === address) ?? 0;
    this.#reporter = new Reporter({
      controllers: {
        addresses: () => voters.map(addressOf),
        leader: () => world.controllers.get(process.nodeId)?.driver?.status().leader ?? null,
        openLink: (address) => new Link(world, process, voterAt(address)),
      },
      log: () => {},
      leave: (silent) => {
        if (!this.#removal.mayAct) return;
        for (const address of silent) world.brokers.get(process.nodeId)?.leave(voterAt(address));
      },
      nowMs: () => this.#clock.nowMs(),
      compose: () => {
        const report = this.#report();
        this.#sent = report;
        const sentMs = world.timeline.nowMs;
        const onReply = (reply: ReportNodeReply): void => {
          this.#follow(reply);
          this.#removal.follow(reply, report);
          this.#run?.follow(reply, sentMs);
        };
        return { report, onReply };
      },
    });
    world.repeat(process, TICK_MS, () => this.#tick());
  }

  get #hasBroker(): boolean {
    return this.#world.plan.nodes.includes(this.#process.nodeId);
  }

  #tick(): void {
    this.#clock.tick();
    const report = this.#report();
    this.#removal.step(report);
    this.#reporter.step(paceOf(report), this.#sent === null || hasNews(this.#sent, report));
    for (const { probe } of [...this.#disks, ...this.#brokers.values()]) this.#start(probe, PROBE_GAP_MS);
    for (const { probe } of this.#clientPorts.values()) this.#start(probe, PROBE_GAP_MS + TICK_MS);
  }

  #start(probe: Probe, gapMs: number): void {
    if (probe.met === 'queued') probe.busyUntilMs = this.#clock.nowMs() + BUSY_MS;
    if (probe.isWaiting || this.#clock.nowMs() < probe.startedMs + gapMs) return;
    probe.isWaiting = true;
    probe.startedMs = this.#clock.nowMs();
    probe.meter.noteStart(this.#clock.nowMs());
    const { timeline, streams } = this.#world;
    const later = (fromMs: number, toMs: number, run: () => void): void => {
      const delayMs = uniform(streams.stream('probes'), fromMs, toMs);
      timeline.after(delayMs, 'probe', this.#process.nodeId, () => this.#process.run(run));
    };
    const succeed = (): void => {
      // The time until the first response belongs to the broker's start.
      if (!probe.hasResponded) probe.meter.reset();
      probe.meter.noteSuccess(this.#clock.nowMs());
      probe.isWaiting = false;
      probe.hasResponded = true;
    };
    const attempt = (): void => {
      const condition = probe.condition();
      probe.met = condition;
      if (condition === 'prompt') succeed();
      else if (condition === 'slow') later(...SLOWED_PROBE_MS, succeed);
      else if (condition === 'queued') later(...QUEUED_PROBE_MS, succeed);
      else later(0, RETRY_MS, attempt);
    };
    attempt();
  }

  #sightings(probes: PortProbes, port: number, nowMs: number): readonly BrokerSighting[] {
    return [...probes].flatMap(([brokerId, { brokerEpoch, probe }]): BrokerSighting[] => {
      const { hasResponded, meter } = probe;
      const address = `node-${brokerId}:${port}`;
      if (hasResponded) this.#known.add(address);
      if (!this.#known.has(address)) return [];
      const delay = meter.delay(nowMs);
      const isUnreachable = probe.met === 'unreachable' && delay.waitingMs >= UNREACHABLE_MS;
      return [{ brokerId, brokerEpoch, address, hasResponded, isUnreachable, ...delay }];
    });
  }

  #report(): ReportNodeCommand {
    const nowMs = this.#clock.nowMs();
    return this.#removal.complete({
      kind: 'ReportNode',
      nodeId: this.#process.nodeId,
      hasBroker: this.#hasBroker,
      isOverloaded: this.#world.truth.isPresent('overload'),
      ...(this.#world.truth.has(this.#process.nodeId, 'busyDisk', 'writeback') && { hasBusyDisk: true }),
      disks: this.#disks.map(({ operation, probe }) => ({
        path: '/data',
        operation,
        isBusy: nowMs < probe.busyUntilMs,
        ...probe.meter.delay(nowMs),
      })),
      brokers: this.#sightings(this.#brokers, 9092, nowMs),
      ...(this.#clientPorts.size > 0 && { clientPorts: this.#sightings(this.#clientPorts, 443, nowMs) }),
      ...this.#run?.report(),
    });
  }

  #follow({ isEnabled, watched, end }: ReportNodeReply): void {
    const { nodeId } = this.#process;
    if (isEnabled && this.#hasBroker && this.#disks.length === 0)
      this.#disks = (['APPEND', 'FLUSH'] as const).map((operation) => {
        return { operation, probe: newProbe(operation, () => this.#diskCondition(operation)) };
      });
    const probesOf = (port: Port, before: PortProbes): PortProbes =>
      new Map(
        watched.map(({ brokerId, brokerEpoch }) => {
          const known = before.get(brokerId);
          if (known?.brokerEpoch === brokerEpoch) return [brokerId, known];
          return [brokerId, { brokerEpoch, probe: newProbe('BROKER', () => this.#brokerCondition(brokerId, port)) }];
        }),
      );
    this.#brokers = probesOf('replicas', this.#brokers);
    if (this.#world.plan.site !== undefined) this.#clientPorts = probesOf('clients', this.#clientPorts);
    if (end?.brokerEpoch === this.#world.brokers.get(nodeId)?.epoch && end !== null && isStillStalled(this.#report()))
      this.#world.machines.endBroker(nodeId);
  }

  #diskCondition(operation: DiskOperation): Condition {
    const { truth } = this.#world;
    const { nodeId } = this.#process;
    if (operation === 'APPEND' && truth.has(nodeId, 'hungXfs')) return this.#isThrottled(nodeId) ? 'slow' : 'prompt';
    if (truth.isDiskHung(nodeId)) return 'blocked';
    if (truth.has(nodeId, 'busyDisk') || (operation === 'FLUSH' && truth.has(nodeId, 'writeback'))) return 'queued';
    return truth.has(nodeId, 'slowDisk') ? 'slow' : 'prompt';
  }

  /** Some of the broker's threads then stay free. */
  #isThrottled(nodeId: number): boolean {
    return throttlesWrites(this.#world.plan) && this.#world.truth.has(nodeId, 'hungXfs');
  }

  /** A node cannot reach the load balancer of its own broker's port for clients. It needs none for the other port. */
  #reaches(brokerId: number, port: Port): boolean {
    const { truth, balancers } = this.#world;
    const { nodeId } = this.#process;
    if (brokerId === nodeId) return port === 'replicas' || !balancers.isInFrontOf(port);
    if (!balancers.forwards(brokerId, port)) return false;
    if (port === 'replicas') return truth.reachesPort(nodeId, brokerId);
    return truth.areLinked(nodeId, brokerId) && !truth.has(brokerId, 'blockedClientPort');
  }

  #brokerCondition(brokerId: number, port: Port): Condition {
    const { truth, brokers, plan } = this.#world;
    const { nodeId } = this.#process;
    if (brokerId !== nodeId && plan.firewalledNodes.includes(nodeId)) return 'unreachable';
    if (!this.#hasBroker && truth.isPresent('blockedProbes')) return 'unreachable';
    const listens = brokers.get(brokerId)?.hasOpened === true && !truth.has(brokerId, 'pausedMachine');
    if (!listens || !this.#reaches(brokerId, port)) return 'unreachable';
    if (brokers.get(brokerId)?.responds !== true || brokers.get(brokerId)?.isLockedOut === true) return 'blocked';
    if (truth.isPresent('longQueue') && brokerId === this.#world.loadedBroker) return 'queued';
    if (this.#isThrottled(brokerId)) return 'prompt';
    // A hung device blocks all of the broker's threads. In half of the runs, so does a hung disk.
    if (truth.isDeviceHung(brokerId) || (plan.seed % 2 === 0 && truth.isDiskHung(brokerId))) return 'blocked';
    return truth.isLinkSlow(nodeId, brokerId) ? 'slow' : 'prompt';
  }
}

function newProbe(kind: keyof typeof SLOW_MS, condition: () => Condition): Probe {
  return {
    meter: new DelayMeter(SLOW_MS[kind]),
    condition,
    met: 'prompt',
    busyUntilMs: 0,
    startedMs: Number.NEGATIVE_INFINITY,
    isWaiting: false,
    hasResponded: false,
  };
}
