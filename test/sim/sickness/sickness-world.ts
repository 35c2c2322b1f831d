/**
 * Nodes with a Kafka broker each, and controllers on three of them or on nodes of their own. The controllers run the
 * production driver on simulated disks, clocks and network, with the default timers.
 */

import { failure } from '../../../src/base/error.ts';
import { SETTINGS } from '../../../src/config/settings.ts';
import type { DriverOptions } from '../../../src/engine/driver/options.ts';
import type { ReplicaLogs } from '../../../src/engine/driver/ports.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { type Scenario, scenarioSchema } from '../scenario.ts';
import { driverOptions } from '../world/driver-options.ts';
import type { SimNode } from '../world/node.ts';
import type { SimProcess } from '../world/process.ts';
import { uniform } from '../world/random-streams.ts';
import { SmallWorld } from '../world/small-world.ts';
import { BrokerConnections } from './broker-connections.ts';
import { Committed } from './committed.ts';
import { Invariants } from './invariants.ts';
import type { KafkaBroker } from './kafka-broker.ts';
import { LoadBalancers } from './load-balancers.ts';
import { Machines } from './machines.ts';
import { Messages } from './messages.ts';
import { type Plan, SESSION_MS, votersOf } from './plan.ts';
import { simulatedReplicaLogs } from './replica-logs.ts';
import { Transactions } from './transactions.ts';
import { Truth } from './truth.ts';
import type { WatchedRun } from './watch.ts';

export class SicknessWorld extends SmallWorld {
  readonly plan: Plan;
  readonly truth: Truth;
  readonly connections: BrokerConnections;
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
    super(scenarioOf(plan));
    const { timeline, scenario } = this;
    this.plan = plan;
    this.beginRun = beginRun;
    this.trace = (line) => print(`${(timeline.nowMs / 1000).toFixed(3).padStart(8)} ${line}`);
    this.truth = new Truth(timeline, plan.faults);
    this.connections = new BrokerConnections(this.truth);
    this.committed = new Committed(plan.topics, (before, after) => this.invariants.checkChange(before, after));
    const replicaLogs = (process: SimProcess): ReplicaLogs => simulatedReplicaLogs(this, process);
    this.controllers = new Map(
      votersOf(plan).map((id) => [
        id,
        this.newController(id, { options: () => optionsOf(plan, scenario, id), replicaLogs }),
      ]),
    );
    this.formatAll(this.controllers.values());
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

  started({ driver, process }: SimNode): void {
    driver?.noteBusyTopics(this.plan.busyTopics);
    process?.run(() => driver?.follow({ position: null, followerName: 'ledger' }, this.committed.sink));
  }

  stopped(node: SimNode): void {
    if (node.isStopping) this.machines.finishStop(node.id);
    else this.failed(node, 'it has stopped');
  }

  failed(node: SimNode, error: unknown): void {
    this.invariants.fail('W9', `controller ${node.id} ended: ${error instanceof Error ? error.stack : String(error)}`);
  }

  log(node: SimNode, _level: string, event: string, detail: Readonly<Record<string, unknown>>): void {
    this.counters.add(`log.${event}`);
    this.trace(`controller ${node.id}: ${event} ${JSON.stringify(detail)}`);
  }
}

function scenarioOf(plan: Plan): Scenario {
  const { story, site, seed, hasElr } = plan;
  // With one sick broker, the regular election must not hide that its leaderships fail to return.
  // A site has the default of five minutes too.
  const leaderImbalanceMs = story === 'oneSick' || site !== undefined ? 300_000 : 20_000;
  const timers = { noOpIntervalMs: 500, brokerSessionTimeoutMs: SESSION_MS, leaderImbalanceMs };
  return scenarioSchema.parse({
    profile: 'lite',
    seed,
    config: { voters: votersOf(plan).length, elr: hasElr, timers },
  });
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
