/**
 * Runs a node's probes, reports what they show, and carries out the replies.
 *
 * Invariants:
 * 1. Nothing is probed until an active controller has asked for it.
 * 2. Responses that wait in a socket are read before a delay is reported.
 * 3. An order ends only the process that ran with the order's registration both before the report and after the reply,
 *    and only while the node itself still sees the stall, and no heap dump is being written.
 * 4. The node does not report on its broker once that process has ended. A new active controller knows nothing of the
 *    crash, and would take the silence for a frozen broker.
 */

import type { SecureContext } from 'node:tls';
import { TICK_MS } from '../../base/brokers/watch-times.ts';
import type { Log } from '../../base/log.ts';
import type { Uuid } from '../../base/uuid.ts';
import { type Address, parseAddress } from '../../config/address.ts';
import type {
  BrokerSighting,
  ReportNodeCommand,
  ReportNodeReply,
  WatchedBroker,
} from '../../schema/commands/node-reports.ts';
import type { NodeSetup } from '../../schema/commands/reports/node-setup.ts';
import { onTick } from '../../server/runtime/loop/shared-tick.ts';
import { TopicKeeper } from '../broker-data/kept/topic-keeper.ts';
import { LogReader } from '../broker-data/logs/log-reader.ts';
import { OldTails } from '../broker-data/old-tails.ts';
import { StrayScan } from '../broker-data/stray-scan.ts';
import { HeapDumpWatch } from '../supervisor/broker/heap-dump-watch.ts';
import type { ReportedRun } from '../supervisor/restart/own-run.ts';
import type { BrokerProbeContext } from '../watch/broker-probe.ts';
import { BrokerProbes } from '../watch/broker-probes.ts';
import { BusyDisk } from '../watch/busy-disk.ts';
import { DelayLog } from '../watch/delay-log.ts';
import type { DelayMeter } from '../watch/delay-meter.ts';
import { DiskProbe } from '../watch/disk-probe.ts';
import type { LimitWatch } from '../watch/limits/limit-watch.ts';
import type { ListenerChecks } from '../watch/listeners/listener-checks.ts';
import { OverloadMeter } from '../watch/overload-meter.ts';
import { isInDoubt, isOwnProbeWaiting, isStillStalled, unreadyStall } from '../watch/own-stall.ts';
import { realNetwork } from '../watch/probe-network.ts';
import { ProcessorLoad } from '../watch/processor-load.ts';
import { type BrokerConnections, removalMeansOf } from '../watch/removal-means.ts';
import { RemovalOrders } from '../watch/removal-orders.ts';
import { RunningClock } from '../watch/running-clock.ts';
import { TopicTraffic } from '../watch/topic-traffic.ts';
import type { VoterChecks } from '../watch/voters/voter-checks.ts';
import { hasNews, isWorthReport, paceOf, sightingsOf } from './report-pace.ts';
import { type KnownControllers, Reporter } from './reporter.ts';

/** The Kafka broker that a node runs. */
export interface OwnBroker extends BrokerConnections {
  readonly dirs: readonly string[];
  /** Empty: they have not been read yet. */
  readonly directoryIds: readonly Uuid[];
  /** The one of them that has only the metadata; null: all have messages. */
  readonly metadataOnlyDir: string | null;
  /** Of the listeners that it binds. */
  readonly listenerNames: readonly string[];
  /** The id of its running process. */
  runningPid(): number | null;
  endHung(reason: string): void;
  /** Called when the stall has changed. `stall`: a clause; null: there is none. */
  noteStall(stall: string | null): void;
}

export interface NodeWatchOptions {
  readonly nodeId: number;
  /** undefined: it is not known. */
  clusterId(): string | undefined;
  /** null: the node has only a controller. */
  readonly broker: OwnBroker | null;
  /** `broker.rack` of a node with only a controller. */
  readonly rack?: string | undefined;
  /** Of a node with only a broker. */
  readonly setup?: Omit<NodeSetup, 'maxOpenFiles'> | undefined;
  /** The name of the listener that replicas use; null: it is not known. */
  readonly listenerName: string | null;
  /** The certificate to show to brokers; null: none. */
  secureContext(): SecureContext | null;
  readonly controllers: KnownControllers;
  /** False while Kafka's controllers run the cluster. */
  mayReport(): boolean;
  /** True only if it is known that they do. Left out: never. */
  isWithKafka?(): boolean;
  /** Gets the topics that have had messages lately, the busiest first. */
  onBusyTopics?(names: readonly string[]): void;
  /** Gets the addresses of controllers that do not respond, while another one is active. */
  onSilent?(addresses: readonly string[]): void;
  readonly limits: LimitWatch;
  /** Gets the watch's clock. Left out: the node checks no listeners. */
  openListenerChecks?(nowMs: () => number): ListenerChecks;
  /** Gets the watch's clock. Left out: the node tries no new connections to the voters. */
  openVoterChecks?(nowMs: () => number): VoterChecks;
  /** Left out: the node takes no part in rolling restarts. */
  readonly run?: ReportedRun | undefined;
  readonly log: Log;
}

export class NodeWatch {
  readonly #options: NodeWatchOptions;
  readonly #clock = new RunningClock(() => performance.now());
  readonly #load = new ProcessorLoad();
  readonly #overload = new OverloadMeter();
  readonly #heapDump = new HeapDumpWatch((pid) => this.#options.log('warn', 'kafka-broker-dumping', { pid }));
  readonly #context: BrokerProbeContext;
  readonly #brokers: BrokerProbes;
  readonly #clientPorts: BrokerProbes;
  readonly #listeners: ListenerChecks | null;
  readonly #voters: VoterChecks | null;
  readonly #traffic: TopicTraffic;
  /** null: the node has no broker. */
  readonly #removal: RemovalOrders | null;
  readonly #reporter: Reporter;
  readonly #delayLog: DelayLog;
  readonly #strays: StrayScan;
  readonly #logs: LogReader;
  readonly #oldTails: readonly OldTails[];
  /** null: the node has no broker. */
  readonly #keeper: TopicKeeper | null;
  /** null: the node has no broker. */
  readonly #busyDisk: BusyDisk | null;
  readonly #stopTicks: () => void;
  #disks: readonly DiskProbe[] = [];
  #watched: readonly WatchedBroker[] = [];
  #earlyStep: NodeJS.Timeout | undefined;
  #isEnabled = false;
  #showsLife = false;
  #sent: ReportNodeCommand | null = null;
  #stall: string | null = null;
  /** The registration of the last process that the node has seen running. */
  #lastEpoch: number | null = null;
  #isClosed = false;

  constructor(options: NodeWatchOptions) {
    const { nodeId, broker, listenerName, secureContext, controllers, log } = options;
    const clock = this.#clock;
    this.#options = options;
    this.#context = {
      clock,
      log,
      network: realNetwork(secureContext),
      noteSuccess: (meter) => this.#noteSuccess(meter),
    };
    const choice = { name: listenerName, ownBrokerId: broker && nodeId };
    this.#brokers = new BrokerProbes(choice, this.#context);
    this.#clientPorts = new BrokerProbes(choice, this.#context, this.#brokers);
    this.#listeners = options.openListenerChecks?.(() => clock.nowMs()) ?? null;
    this.#voters = options.openVoterChecks?.(() => clock.nowMs()) ?? null;
    this.#traffic = new TopicTraffic(broker?.dirs ?? [], log, (names) => options.onBusyTopics?.(names));
    this.#reporter = new Reporter({
      ...{ controllers, log, nowMs: () => clock.nowMs(), compose: () => this.#compose() },
      leave: (silent) => this.#leaveControllers(silent),
      noteFencing: (reply, asked) => this.#removal?.cutOff.noteFencing(reply, asked),
    });
    this.#delayLog = new DelayLog(log);
    this.#strays = new StrayScan(broker?.dirs ?? [], log, (topicId) => this.#keeper?.isDeleted(topicId) === true);
    this.#logs = new LogReader(broker?.dirs ?? [], log);
    this.#oldTails = (broker?.dirs ?? []).map((dir) => new OldTails(dir, log));
    const parts = { logs: this.#logs, choice, secureContext, watched: () => this.#watched };
    const reportNow = (): void => this.#afterReading(() => this.#reporter.reportNow());
    this.#removal =
      broker && new RemovalOrders(removalMeansOf({ ...parts, broker, log, reportNow, nowMs: () => clock.nowMs() }));
    this.#keeper = broker && new TopicKeeper({ dirs: broker.dirs, log, reportNow });
    this.#busyDisk = broker?.dirs[0] === undefined ? null : new BusyDisk(broker.dirs[0], log);
    this.#stopTicks = onTick(() => this.#afterReading(() => this.#tick()));
  }

  /** Stops at once. Resolves when the work on the broker's directories has ended too. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#stopTicks();
    this.#reporter.close();
    this.#stopProbes();
    this.#load.close();
    this.#logs.close();
    await this.#keeper?.close();
  }

  /** Invariant 2: the event loop reads its sockets between its timers and its immediates. */
  #afterReading(work: () => void): void {
    setImmediate(() => {
      if (!this.#isClosed) work();
    });
  }

  #tick(): void {
    const lateMs = this.#clock.tick();
    const nowMs = this.#clock.nowMs();
    if (this.#isEnabled) {
      const { runnablePerCore, throttledShare } = this.#load.sample();
      this.#overload.add({ runnablePerCore, throttledShare, lateMs });
    }
    this.#lastEpoch = this.#options.broker?.runningEpoch() ?? this.#lastEpoch;
    this.#listeners?.tick();
    this.#busyDisk?.tick(nowMs);
    const report = this.#report();
    if (this.#options.mayReport()) {
      this.#reporter.step(paceOf(report), this.#sent === null || hasNews(this.#sent, report));
    } else {
      this.#reporter.close();
      this.#stopProbes();
    }
    for (const disk of this.#disks) disk.tick(nowMs, isInDoubt(report, disk.sighting(nowMs)));
    this.#brokers.tick(nowMs);
    this.#voters?.tick();
    const pid = this.#options.broker?.runningPid() ?? null;
    void this.#options.limits.tick(nowMs, pid);
    void this.#heapDump.tick(nowMs, isOwnProbeWaiting(report) ? pid : null);
    void this.#strays.tick(nowMs, this.#options.broker?.runningEpoch() ?? null);
    for (const tails of this.#oldTails) void tails.tick();
    this.#keeper?.tick(nowMs, this.#options.isWithKafka?.() ?? false);
    this.#traffic.tick(nowMs);
    this.#clientPorts.tick(nowMs);
    this.#delayLog.update({ disks: report.disks, brokers: sightingsOf(report) }, nowMs);
    this.#publishStall(unreadyStall(report, this.#showsLife));
    this.#removal?.step(report);
  }

  /** While a broker is taken out or let in, each step would otherwise wait for a tick. */
  #stepEarly(intervalMs: number): void {
    const isHurried = intervalMs > 0 && intervalMs < TICK_MS;
    clearTimeout(this.#earlyStep);
    if (!isHurried && this.#removal?.lockOut.isRunning !== true) return;
    const step = (): void => {
      if (isHurried) this.#reporter.reportNow();
      this.#removal?.step(this.#report());
      this.#stepEarly(0);
    };
    this.#earlyStep = setTimeout(() => this.#afterReading(step), isHurried ? intervalMs : TICK_MS / 4).unref();
  }

  /** Controllers may share an address, as behind a proxy. The connections that may lead to another one stay. */
  #leaveControllers(silent: readonly string[]): void {
    const { broker, controllers } = this.#options;
    this.#options.onSilent?.(silent);
    if (this.#removal?.mayAct !== true) return;
    const others = controllers.addresses().filter((address) => !silent.includes(address));
    const parsed = (addresses: readonly string[]): Address[] => addresses.flatMap((text) => parseAddress(text) ?? []);
    broker?.disconnectFrom(parsed(silent), parsed(others));
  }

  #publishStall(stall: string | null): void {
    if (stall === this.#stall) return;
    this.#stall = stall;
    this.#options.broker?.noteStall(stall);
  }

  #noteSuccess(meter: DelayMeter): void {
    const nowMs = this.#clock.nowMs();
    const wasDelayed = isWorthReport(meter.delay(nowMs));
    meter.noteSuccess(nowMs);
    if (wasDelayed && !isWorthReport(meter.delay(nowMs))) this.#afterReading(() => this.#reporter.reportNow());
  }

  #report(): ReportNodeCommand {
    const seen = this.#observe();
    return this.#removal?.complete(seen) ?? { ...seen, canLockOut: false };
  }

  #observe(): ReportNodeCommand {
    const nowMs = this.#clock.nowMs();
    const { setup, limits } = this.#options;
    const brokerFiles = limits.measured.find(({ name }) => name === 'broker-files');
    return {
      kind: 'ReportNode',
      nodeId: this.#options.nodeId,
      clusterId: this.#options.clusterId(),
      hasBroker: this.#options.broker !== null,
      directoryIds: this.#options.broker?.directoryIds,
      rack: this.#options.rack,
      isOverloaded: this.#isEnabled && this.#overload.isOverloaded,
      ...(this.#busyDisk?.isBusy && this.#options.broker?.runningEpoch() !== null && { hasBusyDisk: true }),
      ...(this.#strays.found && { strayPartitions: this.#strays.found }),
      ...(this.#options.limits.near && { nearLimits: this.#options.limits.near }),
      brokerFiles,
      ...(setup && { setup: { ...setup, maxOpenFiles: brokerFiles?.limit ?? null } }),
      disks: this.#disks
        .map((disk) => disk.sighting(nowMs))
        .map((one) => (one.path === this.#options.broker?.metadataOnlyDir ? { ...one, hasOnlyMetadata: true } : one)),
      brokers: this.#brokers.sightings(nowMs).filter((sighting) => !this.#hasEnded(sighting)),
      clientPorts: this.#clientPorts.sightings(nowMs).filter((sighting) => !this.#hasEnded(sighting)),
      ...(this.#listeners && { listeners: this.#listeners.report }),
      ...(this.#voters && { voters: this.#voters.report }),
      ...(this.#options.run && { run: this.#options.run.report() }),
    };
  }

  /** Invariant 4. */
  #hasEnded({ brokerId, brokerEpoch }: BrokerSighting): boolean {
    const { nodeId, broker } = this.#options;
    return brokerId === nodeId && brokerEpoch === this.#lastEpoch && broker?.runningEpoch() === null;
  }

  #compose(): { readonly report: ReportNodeCommand; onReply(reply: ReportNodeReply): void } {
    const kept = this.#keeper?.compose();
    const report = kept === undefined ? this.#report() : { ...this.#report(), kept };
    const epochBefore = this.#options.broker?.runningEpoch() ?? null;
    this.#sent = report;
    const sentMs = performance.now();
    const onReply = (reply: ReportNodeReply): void => {
      this.#follow(reply, epochBefore);
      this.#removal?.follow(reply, report);
      if (kept !== undefined && reply.kept !== undefined) this.#keeper?.follow(kept, reply.kept);
      this.#stepEarly(reply.intervalMs);
      void this.#options.run?.follow(reply, sentMs);
    };
    return { report, onReply };
  }

  #follow(reply: ReportNodeReply, epochBefore: number | null): void {
    const { isEnabled, watched, end, showsLife = false } = reply;
    const { broker } = this.#options;
    if (!isEnabled) {
      this.#stopProbes();
      return;
    }
    if (!this.#isEnabled) {
      const operations = ['APPEND', 'FLUSH'] as const;
      this.#disks = (broker?.dirs ?? []).flatMap((dir) =>
        operations.map((each) => new DiskProbe(dir, each, this.#context)),
      );
    }
    this.#isEnabled = true;
    this.#showsLife = showsLife;
    this.#watched = watched;
    this.#brokers.update(watched);
    this.#clientPorts.update(watched);
    this.#listeners?.follow(reply.listeners ?? null);
    this.#voters?.follow(reply.voters ?? []);
    if (end === null || broker === null || end.brokerEpoch !== epochBefore) return;
    this.#afterReading(() => {
      if (this.#heapDump.isDumping(this.#clock.nowMs())) return;
      if (broker.runningEpoch() === end.brokerEpoch && isStillStalled(this.#report())) broker.endHung(end.reason);
    });
  }

  #stopProbes(): void {
    this.#isEnabled = false;
    this.#removal?.lockOut.end();
    for (const disk of this.#disks) disk.close();
    this.#disks = [];
    this.#brokers.update([]);
    this.#clientPorts.update([]);
    this.#listeners?.follow(null);
    this.#voters?.follow([]);
  }
}
