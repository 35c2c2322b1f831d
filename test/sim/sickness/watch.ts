/**
 * A node's watch. The production code probes the brokers over a simulated network, gets the reports to the active
 * controller, and follows its orders.
 */

import { TICK_MS } from '../../../src/base/brokers/watch-times.ts';
import { hasNews, isWorthReport, paceOf } from '../../../src/node/reports/report-pace.ts';
import { Reporter } from '../../../src/node/reports/reporter.ts';
import { BrokerProbes } from '../../../src/node/watch/broker-probes.ts';
import type { DelayMeter } from '../../../src/node/watch/delay-meter.ts';
import { isStillStalled } from '../../../src/node/watch/own-stall.ts';
import { RemovalOrders } from '../../../src/node/watch/removal-orders.ts';
import { RunningClock } from '../../../src/node/watch/running-clock.ts';
import type { ReportNodeCommand, ReportNodeReply, WatchedBroker } from '../../../src/schema/commands/commands.ts';
import { addressOf } from '../world/network.ts';
import type { SimProcess } from '../world/process.ts';
import { readFaultAt } from './clients.ts';
import { SimulatedDiskProbe } from './disk-probe.ts';
import { Link } from './link.ts';
import { votersOf } from './plan.ts';
import { CLIENT_PORT, simulatedNetwork } from './probe-network.ts';
import { simulatedMeans } from './removal-means.ts';
import type { SicknessWorld } from './sickness-world.ts';

/** A node of 0.9.0 skips these fields of a reply. */
const UNKNOWN_ORDERS = { readLogs: undefined, earlyCutOff: undefined };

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
  #disks: readonly SimulatedDiskProbe[] = [];
  readonly #brokers: BrokerProbes;
  readonly #clientPorts: BrokerProbes;
  #sent: ReportNodeCommand | null = null;

  constructor(world: SicknessWorld, process: SimProcess) {
    this.#world = world;
    this.#process = process;
    this.#run = world.beginRun(process);
    this.#clock = new RunningClock(() => world.timeline.nowMs);
    const watch = { nowMs: () => this.#clock.nowMs(), reportNow: () => this.#reporter.reportNow() };
    this.#removal = new RemovalOrders(simulatedMeans(world, process, watch));
    const choice = { name: 'PLAINTEXT', ownBrokerId: this.#hasBroker ? process.nodeId : null };
    const context = {
      clock: this.#clock,
      log: () => {},
      network: simulatedNetwork(world, process),
      noteSuccess: (meter: DelayMeter) => this.#noteSuccess(meter),
    };
    this.#brokers = new BrokerProbes(choice, context);
    this.#clientPorts = new BrokerProbes(choice, context, this.#brokers);
    const voters = votersOf(world.plan);
    const voterAt = (address: string): number => voters.find((id) => addressOf(id) === address) ?? 0;
    this.#reporter = new Reporter({
      controllers: {
        addresses: () => voters.map(addressOf),
        leader: () => world.controllers.get(process.nodeId)?.driver?.status().leader ?? null,
        openLink: (address) => new Link(world, process, voterAt(address)),
      },
      log: () => {},
      noteFencing: (reply, asked) => this.#removal.cutOff.noteFencing(reply, asked),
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
          this.#removal.follow(this.#hasFormerRelease ? { ...reply, ...UNKNOWN_ORDERS } : reply, report);
          this.#run?.follow(reply, sentMs);
        };
        return { report: this.#hasFormerRelease ? { ...report, canLockOut: undefined } : report, onReply };
      },
    });
    world.repeat(process, TICK_MS, () => this.#tick());
  }

  get #hasBroker(): boolean {
    return this.#world.plan.nodes.includes(this.#process.nodeId);
  }

  get #hasFormerRelease(): boolean {
    return readFaultAt(this.#world.plan, this.#process.nodeId) === 'formerRelease';
  }

  #tick(): void {
    this.#clock.tick();
    const report = this.#report();
    this.#removal.step(report);
    this.#reporter.step(paceOf(report), this.#sent === null || hasNews(this.#sent, report));
    for (const probe of [...this.#disks, this.#brokers, this.#clientPorts]) probe.tick(this.#clock.nowMs());
  }

  #noteSuccess(meter: DelayMeter): void {
    const nowMs = this.#clock.nowMs();
    const wasDelayed = isWorthReport(meter.delay(nowMs));
    meter.noteSuccess(nowMs);
    if (wasDelayed && !isWorthReport(meter.delay(nowMs))) this.#reporter.reportNow();
  }

  #report(): ReportNodeCommand {
    const nowMs = this.#clock.nowMs();
    return this.#removal.complete({
      kind: 'ReportNode',
      nodeId: this.#process.nodeId,
      clusterId: this.#world.clusterId,
      hasBroker: this.#hasBroker,
      isOverloaded: this.#world.truth.isPresent('overload'),
      ...(this.#world.truth.has(this.#process.nodeId, 'busyDisk', 'writeback') && { hasBusyDisk: true }),
      disks: this.#disks.map((probe) => probe.sighting(nowMs)),
      brokers: this.#brokers.sightings(nowMs),
      clientPorts: this.#clientPorts.sightings(nowMs),
      ...this.#run?.report(),
    });
  }

  #follow({ isEnabled, watched, end }: ReportNodeReply): void {
    const { nodeId } = this.#process;
    if (isEnabled && this.#hasBroker && this.#disks.length === 0)
      this.#disks = (['APPEND', 'FLUSH'] as const).map((operation) => {
        return new SimulatedDiskProbe(this.#world, this.#process, operation, () => this.#clock.nowMs());
      });
    this.#brokers.update(watched);
    if (this.#world.plan.site !== undefined) this.#clientPorts.update(watched.map(withClientPort));
    if (end?.brokerEpoch === this.#world.brokers.get(nodeId)?.epoch && end !== null && isStillStalled(this.#report()))
      this.#world.machines.endBroker(nodeId);
  }
}

function withClientPort(broker: WatchedBroker): WatchedBroker {
  const others = broker.listeners.map((listener) => ({ ...listener, name: 'CLIENTS', port: CLIENT_PORT }));
  return { ...broker, listeners: [...broker.listeners, ...others] };
}
