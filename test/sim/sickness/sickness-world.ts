/**
 * Nodes with a Kafka broker each, three of them with a controller. The controllers run the production driver on
 * simulated disks, clocks and network, with the default timers.
 */

import { failure } from '../../../src/base/error.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { SETTINGS } from '../../../src/config/settings.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import type { ReplicaLogs } from '../../../src/engine/driver/ports.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { Counters } from '../counters.ts';
import { LeaderRemovals } from '../oracles/leader-removals.ts';
import { LogMirror } from '../oracles/log-mirror.ts';
import { type Scenario, scenarioSchema } from '../scenario.ts';
import { SimClock } from '../world/clock.ts';
import { RAFT_CODEC, UNWATCHED } from '../world/connection.ts';
import { driverOptions } from '../world/driver-options.ts';
import { formatDisks } from '../world/format-disks.ts';
import { Links } from '../world/links.ts';
import { SimNetwork } from '../world/network.ts';
import { type NodeHost, SimNode } from '../world/node.ts';
import type { SimProcess } from '../world/process.ts';
import { RandomStreams, uniform } from '../world/random-streams.ts';
import { NO_CLIENTS, RpcLinks } from '../world/rpc.ts';
import { SimDisk } from '../world/sim-disk.ts';
import { Timeline } from '../world/timeline.ts';
import { Committed } from './committed.ts';
import { Invariants } from './invariants.ts';
import type { KafkaBroker } from './kafka-broker.ts';
import { LoadBalancers } from './load-balancers.ts';
import { Machines } from './machines.ts';
import { Messages } from './messages.ts';
import { type Plan, SESSION_MS, VOTERS } from './plan.ts';
import { simulatedReplicaLogs } from './replica-logs.ts';
import { Transactions } from './transactions.ts';
import { Truth } from './truth.ts';
import type { WatchedRun } from './watch.ts';

export class SicknessWorld implements NodeHost {
  readonly plan: Plan;
  readonly timeline = new Timeline();
  readonly counters = new Counters();
  readonly removals: LeaderRemovals = new LeaderRemovals(this.timeline, this.counters, (violation) => {
    this.invariants.violation ??= violation;
  });
  readonly streams: RandomStreams;
  readonly clusterId: string;
  readonly links: Links;
  readonly truth: Truth;
  readonly controllers: ReadonlyMap<number, SimNode>;
  /** The brokers whose process exists. */
  readonly brokers = new Map<number, KafkaBroker>();
  readonly machines: Machines = new Machines(this);
  readonly balancers: LoadBalancers = new LoadBalancers(this);
  readonly messages: Messages = new Messages(this);
  readonly transactions: Transactions = new Transactions(this);
  readonly invariants: Invariants = new Invariants(this);
  readonly committed: Committed;
  /** Gets a line for each fault, log event and change of the metadata. */
  readonly trace: (line: string) => void;
  /** Called at each start of a node; null: it takes no part in rolling restarts. */
  readonly beginRun: (process: SimProcess) => WatchedRun | null;

  constructor(plan: Plan, print: (line: string) => void, beginRun: SicknessWorld['beginRun'] = () => null) {
    const { timeline, counters } = this;
    this.plan = plan;
    this.beginRun = beginRun;
    this.trace = (line) => print(`${(timeline.nowMs / 1000).toFixed(3).padStart(8)} ${line}`);
    const streams = new RandomStreams(plan.seed);
    this.streams = streams;
    this.clusterId = randomUuid(streams.stream('cluster'));
    this.truth = new Truth(timeline, plan.faults);
    this.committed = new Committed(plan.topics, (before, after) => this.invariants.checkChange(before, after));
    // With one sick broker, the regular election must not hide that its leaderships fail to return.
    // A site has the default of five minutes too.
    const leaderImbalanceMs = plan.story === 'oneSick' || plan.site !== undefined ? 300_000 : 20_000;
    const timers = { noOpIntervalMs: 500, brokerSessionTimeoutMs: SESSION_MS, leaderImbalanceMs };
    const scenario = scenarioSchema.parse({ profile: 'lite', seed: plan.seed, config: { elr: plan.hasElr, timers } });
    const { config } = scenario;
    this.links = new Links(config.network, streams, counters);
    const network = new SimNetwork(timeline, this.links, RAFT_CODEC, UNWATCHED);
    const rpc = new RpcLinks(timeline, this.links, () => null, NO_CLIENTS);
    const newDisk = (id: number): SimDisk =>
      new SimDisk(timeline, config.disk, streams.stream(`disk ${id}`), streams.stream(`platter ${id}`), counters);
    const disks = new Map(VOTERS.map((id) => [id, newDisk(id)]));
    formatDisks({ timeline, disks, clusterId: this.clusterId, config, streams });
    const shared = {
      removals: this.removals,
      timeline,
      network,
      rpc,
      counters,
      seed: plan.seed,
      turnMs: 0,
      formerStarts: [],
      isLucky: null,
    };
    this.controllers = new Map(
      [...disks].map(([id, disk]) => {
        const own = { id, disk, mirror: new LogMirror(), clock: new SimClock(timeline, 1, 1000 * id, 0) };
        const options = (): ReturnType<typeof optionsOf> => optionsOf(plan, scenario, id);
        const replicaLogs = (process: SimProcess): ReplicaLogs => simulatedReplicaLogs(this, process);
        return [id, new SimNode({ ...shared, ...own, options, replicaLogs, host: this })];
      }),
    );
  }

  /** The active controller of the newest epoch, unless it is paused; null: there is none. */
  get active(): SimNode | null {
    let [found, newest] = [null as SimNode | null, -1];
    for (const node of this.controllers.values()) {
      const status = node.driver?.status();
      if (status?.active === true && status.epoch > newest && !node.isPaused) [found, newest] = [node, status.epoch];
    }
    return found;
  }

  /** The broker that has the heavy load, which follows the leader of the first partition. */
  get loadedBroker(): number {
    return this.committed.view.partitions.get(`${this.plan.topics[0]?.name}-0`)?.leader ?? -1;
  }

  /** A command arrives at a controller's address. */
  submit(to: number, command: Command, done: (result: CommandResult) => void): void {
    const { driver = null, process = null } = this.controllers.get(to) ?? {};
    if (driver === null || process === null) {
      done({ kind: 'failed', failure: failure('UNREACHABLE', 'connection refused'), leader: null });
      return;
    }
    process.run(() => {
      this.invariants.noteCommand(command);
      driver.submit(command, (result) => {
        if (!process.alive) return;
        if (result.kind === 'reply') this.invariants.noteReply(command, result.reply);
        done(result);
      });
    });
  }

  /** Calls `tick` again and again, while the process lives and is not paused. */
  repeat(process: SimProcess, intervalMs: number, tick: () => void): void {
    const next = (delayMs: number): void => {
      const run = (): void => {
        next(intervalMs);
        tick();
      };
      this.timeline.after(delayMs, 'tick', process.nodeId, () => process.run(run));
    };
    next(uniform(this.streams.stream('ticks'), 0, intervalMs));
  }

  // --- callbacks of the controllers ---

  mayStart(): boolean {
    return true;
  }

  started({ driver, process }: SimNode): void {
    driver?.noteBusyTopics(this.plan.busyTopics);
    process?.run(() => driver?.follow({ position: null, followerName: 'ledger' }, this.committed.sink));
  }

  died(): void {}

  powerLost(): void {}

  stopped(node: SimNode): void {
    if (node.isStopping) this.machines.finishStop(node.id);
    else this.failed(node, 'it has stopped');
  }

  fatal(node: SimNode, error: Error): void {
    this.failed(node, error);
  }

  failed(node: SimNode, error: unknown): void {
    this.invariants.fail('W9', `controller ${node.id} ended: ${error instanceof Error ? error.stack : String(error)}`);
  }

  log(node: SimNode, _level: string, event: string, detail: Readonly<Record<string, unknown>>): void {
    this.counters.add(`log.${event}`);
    this.trace(`controller ${node.id}: ${event} ${JSON.stringify(detail)}`);
  }
}

function optionsOf(
  { mode, endAfterMs, busyTopics }: Plan,
  scenario: Scenario,
  id: number,
): Omit<DriverOptions, 'incarnationId'> {
  const options = driverOptions(scenario, id);
  return {
    ...options,
    timers: { ...options.timers, brokerHeartbeatIntervalMs: 2_000, flushBoundMs: 2_000 },
    limits: { ...options.limits, ...(busyTopics.length > 0 && { maxChangesPerBroker: 2 }) },
    sickBrokers: {
      enabled: mode !== 'off',
      reportOnly: mode === 'reportOnly',
      stallMs: SETTINGS.sickBrokers.stallMs.default,
      endAfterMs,
    },
  };
}
