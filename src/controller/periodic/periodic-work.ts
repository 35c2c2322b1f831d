/**
 * What the active controller does without a command. It does one unit at a time, so that commands can run in between.
 *
 * Invariants:
 * 1. When `tick` returns null, `dueMs` is in the future.
 * 2. A task gets its turn only if none before it in the list has anything to write.
 */

import type { WriteCommand } from '../../schema/commands/commands.ts';
import { fenceCrashed } from '../brokers/broker-fencing.ts';
import { completeDeparture, hasHeadStartEnded } from '../brokers/departures.ts';
import { FailoverGrace } from '../brokers/failover-grace.ts';
import { mayAllowUncleanElections } from '../configs/alter-configs.ts';
import type { ControllerContext, Decision } from '../operations/context.ts';
import { HealingTask } from '../operations/healing/healing-task.ts';
import { MoveExecutor } from '../operations/moves/move-executor.ts';
import { RestartExecutor } from '../operations/restart/restart-executor.ts';
import { Sidelining } from '../operations/sickness/sidelining.ts';
import type { TickOutcome } from '../outcome.ts';
import { LogEndElections } from '../partitions/log-end-elections.ts';
import { LeaderReturn } from './leader-return.ts';
import { NoOps } from './no-ops.ts';
import { PublishedMinimum } from './published-minimum.ts';
import { SessionExpiry } from './session-expiry.ts';
import { Sweep } from './sweep.ts';
import { handOverRule, leftoverPauseRule, preferredRule, uncleanRule } from './sweep-rules.ts';
import { NEVER, type Task, TimedTask } from './task.ts';
import { TokenExpiry } from './token-expiry.ts';

/** How often a demoted broker that still leads looks for successors. */
const HAND_OVER_INTERVAL_MS = 1_000;

export class PeriodicWork implements Task<Decision> {
  readonly failover: FailoverGrace;
  readonly restart: RestartExecutor;
  readonly healing: HealingTask;
  readonly logEndElections: LogEndElections;
  readonly #context: ControllerContext;
  readonly #handOver: Sweep;
  readonly #unclean: Sweep;
  readonly #noOps: NoOps;
  readonly #tasks: readonly Task<Decision>[];

  constructor(context: ControllerContext, nowMs: number) {
    const { options, returns } = context;
    const balanceMs = (options.autoLeaderRebalance && options.leaderImbalanceCheckIntervalMs) || NEVER;
    const uncleanMs = options.uncleanElectionIntervalMs || NEVER;
    const balanceRule = preferredRule(context, (brokerId, atMs) => !returns.isUnstable(brokerId, atMs));
    this.#context = context;
    this.failover = new FailoverGrace(context, nowMs);
    this.restart = new RestartExecutor(context.state);
    this.healing = new HealingTask(context, nowMs);
    this.logEndElections = new LogEndElections(context, nowMs);
    this.#handOver = new Sweep(handOverRule(context), HAND_OVER_INTERVAL_MS, 0);
    this.#unclean = new Sweep(uncleanRule(context), uncleanMs, nowMs + uncleanMs);
    this.#noOps = new NoOps(options.noOpIntervalMs || NEVER, nowMs);
    this.#tasks = [
      new TimedTask(context.crashes, fenceCrashed, ({ crashes, now }) => crashes.dueCrash(now.monotonicMs) !== null),
      new TimedTask(context.departures, completeDeparture, hasHeadStartEnded),
      new PublishedMinimum(context, nowMs),
      this.failover,
      new SessionExpiry(context, this.failover),
      new Sidelining(context),
      new Sweep(leftoverPauseRule(context), NEVER, nowMs),
      this.#handOver,
      new Sweep(balanceRule, balanceMs, nowMs + balanceMs),
      new LeaderReturn(context, nowMs),
      this.#unclean,
      new MoveExecutor(context, () => this.healing.healer.acceptedOffline, nowMs),
      this.restart,
      this.healing,
      new TimedTask<Decision>(context.restores, ({ restores, now }) => restores.tick(now)),
      new TimedTask<Decision>(context.sickness.outlook, (decision) => decision.sickness.outlook.tick(decision)),
      new TokenExpiry(context, nowMs),
      this.#noOps,
      this.logEndElections,
    ];
  }

  get dueMs(): number {
    let dueMs = NEVER;
    for (const task of this.#tasks) dueMs = Math.min(dueMs, task.dueMs);
    return dueMs;
  }

  tick(decision: Decision): TickOutcome | null {
    for (const task of this.#tasks) {
      const outcome = task.dueMs <= decision.now.monotonicMs ? task.tick(decision) : null;
      if (outcome !== null) return outcome;
    }
    return null;
  }

  isUrgent(decision: Decision): boolean {
    return this.#tasks.some((task) => task.dueMs <= decision.now.monotonicMs && task.isUrgent?.(decision) === true);
  }

  /** Notifies the tasks that a command concerns, whatever its result. */
  noteCommand(command: WriteCommand, nowMs: number): void {
    if (mayAllowUncleanElections(command)) this.#unclean.restart(nowMs);
    if (command.kind === 'AlterPartition') this.#context.returns.noteReplicaChange(nowMs);
    if (command.kind === 'DemoteBrokers' && !command.validateOnly) this.#handOver.restart(nowMs);
    if (command.kind === 'RegisterBroker') this.failover.noteRegistration(command);
    if (command.kind === 'ReportNode' && command.hasBusyDisk === true)
      this.failover.noteBusyDisk(command.nodeId, nowMs);
  }

  noteAppend(nowMs: number): void {
    this.#noOps.noteAppend(nowMs);
    this.logEndElections.noteChange(nowMs);
  }
}
