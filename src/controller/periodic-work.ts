/**
 * The active controller's periodic work. It fences crashed and silent brokers, sidelines sick ones, takes leadership
 * from demoted brokers, returns it to preferred leaders, elects leaders uncleanly where topics allow it, carries out
 * move jobs, heals, removes expired delegation tokens, and writes no-op records. It does one unit at a time, so that
 * commands can run in between.
 *
 * Invariants:
 * 1. When `tick` returns null, the next deadline is in the future.
 * 2. A demoted leader hands over only to a broker from which this controller has had a heartbeat.
 * 3. A sweep over many partitions begins with a step for the busy topics alone.
 * 4. Leaderships return no faster than the brokers apply that.
 * 5. A restarted broker that still copies logs gets none before the regular balancing.
 */

import { sometimes } from '../base/coverage.ts';
import { isDemoted } from '../metadata/demotions.ts';
import type { ScanStep } from '../metadata/partitions/partition-rows.ts';
import { BatchBuilder } from './batch-builder.ts';
import { fenceCrashed, fenceSilent } from './brokers/broker-fencing.ts';
import { CopyingBrokers } from './brokers/copying-brokers.ts';
import { completeDeparture, resumeDepartures } from './brokers/departures.ts';
import { FailoverGrace } from './brokers/failover-grace.ts';
import { electsUncleanly } from './configs/replication-rules.ts';
import type { ControllerContext, Decision } from './context.ts';
import { Healer } from './healing/healer.ts';
import { isHealingOn } from './healing/healing-switch.ts';
import { MoveExecutor } from './moves/move-executor.ts';
import type { TickOutcome } from './outcome.ts';
import { AcceptableReplicas } from './partitions/acceptable-replicas.ts';
import { BACKLOG_POLL_MS, BrokerBacklog } from './partitions/broker-backlog.ts';
import { HEAD_START_MS } from './partitions/busy-topics.ts';
import type { Election } from './partitions/partition-change.ts';
import { RowElections } from './partitions/row-elections.ts';
import { LED_BY_OTHERS_COST } from './partitions/row-scan.ts';
import { StepBudget } from './partitions/step-budget.ts';
import { RestartExecutor } from './restart/restart-executor.ts';
import { sweepDelegationTokens } from './security/delegation-tokens.ts';
import { Sidelining } from './sickness/sidelining.ts';

/** The shortest pause between two units of a sweep over the partitions. */
const SWEEP_PAUSE_MS = 10;
/** How often a demoted broker that still leads looks for successors. */
const HAND_OVER_INTERVAL_MS = 1_000;

const NEVER = Number.POSITIVE_INFINITY;

/** A regular sweep over all rows, in units. */
interface Sweep {
  dueMs: number;
  nextRow: number;
  /** Whether the busy topics have had their step. */
  hasBegun: boolean;
  readonly intervalMs: number;
  readonly backlog: BrokerBacklog;
}

/** The timers of one active controller. */
export class PeriodicWork {
  readonly failover: FailoverGrace;
  readonly restart: RestartExecutor;
  readonly #context: ControllerContext;
  readonly #balance: Sweep;
  /** Runs only when brokers have returned, and only for their partitions. */
  readonly #handBack: Sweep = sweep(NEVER, 0);
  #copying = new CopyingBrokers();
  /** Runs only while a demoted broker leads. */
  readonly #handOver: Sweep = { ...sweep(HAND_OVER_INTERVAL_MS, 0), dueMs: 0 };
  readonly #unclean: Sweep;
  readonly #sidelining: Sidelining;
  readonly #moves: MoveExecutor;
  /** It is replaced when healing is turned on or off, so that its times start again. */
  #healer: Healer;
  #isHealingOn: boolean;
  #lastAppendMs: number;
  /** Immediately for a new controller, because the previous one may not have done it. */
  #tokensDueMs: number;

  constructor(context: ControllerContext, nowMs: number) {
    const { options } = context;
    this.#context = context;
    this.failover = new FailoverGrace(context, nowMs);
    this.restart = new RestartExecutor(context.state);
    resumeDepartures(context, nowMs);
    this.#balance = sweep(options.autoLeaderRebalance ? options.leaderImbalanceCheckIntervalMs : 0, nowMs);
    this.#unclean = sweep(options.uncleanElectionIntervalMs, nowMs);
    this.#sidelining = new Sidelining(context);
    this.#moves = new MoveExecutor(context, nowMs);
    this.#healer = new Healer(context, nowMs);
    this.#isHealingOn = isHealingOn(context);
    this.#lastAppendMs = nowMs;
    this.#tokensDueMs = nowMs;
    // The previous controller may have been waiting to hand partitions back to these.
    const { brokers, partitions } = context.state;
    for (const { brokerId } of brokers.active()) {
      if (partitions.leadsOf(brokerId) === 0 && partitions.inIsrOf(brokerId) > 0)
        context.returns.noteArrival(brokerId, nowMs);
    }
  }

  get healingWaitReason(): string | null {
    return this.#healer.waitReason;
  }

  takeHealingNotice(): string | null {
    return this.#healer.takeNotice();
  }

  noteAppend(nowMs: number): void {
    this.#lastAppendMs = nowMs;
  }

  /** A topic may now allow unclean elections, so its partitions should not wait for the next sweep. */
  electUncleanlySoon(nowMs: number): void {
    if (this.#unclean.intervalMs === 0) return;
    this.#unclean.dueMs = nowMs;
    this.#unclean.nextRow = 0;
  }

  /** Brokers may have been demoted, so their partitions should not wait for the next sweep. */
  handOverSoon(nowMs: number): void {
    this.#handOver.dueMs = nowMs;
    this.#handOver.nextRow = 0;
    this.#handOver.hasBegun = false;
  }

  nextDeadlineMs(): number {
    return Math.min(
      this.#context.crashes.dueMs,
      this.#context.departures.dueMs,
      this.failover.dueMs,
      this.#fencingDueMs(),
      this.#sidelining.dueMs,
      this.#handOverDueMs(),
      this.#balance.dueMs,
      this.#handBackDueMs(),
      this.#unclean.dueMs,
      this.#moves.dueMs,
      this.restart.dueMs,
      isHealingOn(this.#context) === this.#isHealingOn ? this.#healer.dueMs : 0,
      this.#sweepOfTokensDueMs(),
      this.#noOpDueMs(),
    );
  }

  /** Does one unit of the work that is due, or returns null. */
  tick(decision: Decision): TickOutcome | null {
    const nowMs = decision.now.monotonicMs;
    if (this.#context.crashes.dueMs <= nowMs) {
      const outcome = fenceCrashed(decision);
      if (outcome !== null) return outcome;
    }
    const departure = completeDeparture(decision);
    if (departure !== null) return departure;
    if (this.failover.dueMs <= nowMs) this.failover.checkNodes();
    while (this.#fencingDueMs() <= nowMs) {
      const outcome = this.#fenceSilent(decision);
      if (outcome !== null) return outcome;
    }
    if (this.#sidelining.dueMs <= nowMs) {
      const outcome = this.#sidelining.tick(decision);
      if (outcome !== null) return outcome;
    }
    if (this.#handOverDueMs() <= nowMs) {
      const outcome = this.#sweepOn(this.#handOver, decision, 'HAND_OVER');
      if (outcome !== null) return outcome;
    }
    if (this.#balance.dueMs <= nowMs) {
      const outcome = this.#sweepOn(this.#balance, decision, 'PREFERRED');
      if (outcome !== null) return outcome;
    }
    if (this.#handBackDueMs() <= nowMs) {
      const outcome = this.#handBackSome(decision);
      if (outcome !== null) return outcome;
    }
    if (this.#unclean.dueMs <= nowMs) {
      const outcome = this.#sweepOn(this.#unclean, decision, 'ONLINE');
      if (outcome !== null) return outcome;
    }
    if (this.#moves.dueMs <= nowMs) {
      const outcome = this.#moves.tick(decision, this.#healer.acceptedOffline);
      if (outcome !== null) return outcome;
    }
    if (this.restart.dueMs <= nowMs) {
      const outcome = this.restart.tick(decision);
      if (outcome !== null) return outcome;
    }
    if (isHealingOn(decision) !== this.#isHealingOn) {
      this.#isHealingOn = !this.#isHealingOn;
      this.#healer = new Healer(this.#context, nowMs);
    }
    if (this.#healer.dueMs <= nowMs) {
      const outcome = this.#healer.tick(decision);
      if (outcome !== null) return outcome;
    }
    if (this.#sweepOfTokensDueMs() <= nowMs) {
      this.#tokensDueMs = nowMs + decision.options.tokenExpiryCheckIntervalMs;
      const outcome = sweepDelegationTokens(decision);
      if (outcome !== null) return outcome;
    }
    if (this.#noOpDueMs() > nowMs) return null;
    this.#lastAppendMs = nowMs; // do not repeat this at once if the record is rejected
    return { kind: 'records', records: [{ kind: 'NoOp' }], reply: null };
  }

  #handOverDueMs(): number {
    const { demotedBrokers, partitions } = this.#context.state;
    if (demotedBrokers.size === 0) return NEVER;
    for (const { brokerId } of demotedBrokers.values())
      if (partitions.leadsOf(brokerId) > 0) return this.#handOver.dueMs;
    return NEVER;
  }

  #handBackDueMs(): number {
    return this.#handBack.dueMs === NEVER ? this.#context.returns.dueMs : this.#handBack.dueMs;
  }

  #sweepOfTokensDueMs(): number {
    return this.#context.state.delegationTokens.size === 0 ? NEVER : this.#tokensDueMs;
  }

  #noOpDueMs(): number {
    const { noOpIntervalMs } = this.#context.options;
    return noOpIntervalMs === 0 ? NEVER : this.#lastAppendMs + noOpIntervalMs;
  }

  // --- silent brokers ------------------------------------------------------------------------------------------------

  #fencingDueMs(): number {
    return this.#nextSilent()?.dueMs ?? NEVER;
  }

  #nextSilent(): { readonly brokerId: number; readonly dueMs: number } | null {
    const { brokers } = this.#context.state;
    return this.#context.sessions.nextSilent((brokerId) => brokers.get(brokerId)?.fenced === false);
  }

  /** Fences the broker whose session has expired first, or extends that session and returns null. */
  #fenceSilent(decision: Decision): TickOutcome | null {
    const { sessions, state } = this.#context;
    sessions.prune((brokerId) => state.brokers.get(brokerId) !== undefined);
    const silent = this.#nextSilent();
    const broker = silent === null ? undefined : state.brokers.get(silent.brokerId);
    if (silent === null || broker === undefined) return null;
    if (this.failover.tryExtend(broker.brokerId, decision.now.monotonicMs)) return null;
    sometimes('controller: silent broker fenced');
    return fenceSilent(decision, broker);
  }

  // --- sweeps over the partitions ------------------------------------------------------------------------------------

  #handBackSome(decision: Decision): TickOutcome | null {
    const nowMs = decision.now.monotonicMs;
    if (this.#handBack.dueMs === NEVER) {
      decision.returns.beginSearch(nowMs);
      this.#copying = new CopyingBrokers();
    }
    if (this.#copying.tryFinish(decision)) return this.#sweepOn(this.#handBack, decision, 'PREFERRED');
    this.#handBack.dueMs = nowMs + SWEEP_PAUSE_MS;
    return null;
  }

  /** Continues a sweep. Limits both the rows to scan and the elections to decide. */
  #sweepOn(sweep: Sweep, decision: Decision, election: Election): TickOutcome | null {
    const { partitions } = decision.state;
    const { maxElectionsPerTick, maxBatchOffsets, maxScanRowsPerStep } = decision.options;
    const nowMs = decision.now.monotonicMs;
    const builder = new BatchBuilder(decision.options);
    const max = Math.min(maxElectionsPerTick, maxBatchOffsets);
    const found = new Int32Array(max);
    const budget = new StepBudget(decision);
    const step =
      election === 'ONLINE'
        ? this.#scanUncleanlyElectable(sweep.nextRow, maxScanRowsPerStep, found)
        : this.#scanRows(sweep, found, budget, this.#needsElection(sweep, nowMs));
    if (step.found === 0) sweep.backlog.cancel();
    else if (election === 'PREFERRED' && !sweep.backlog.tryBeginStep(decision)) {
      sweep.dueMs = nowMs + BACKLOG_POLL_MS; // invariant 4
      return null;
    }
    const plan = { changed: null, leaving: -1, unclean: false, election };
    new RowElections(decision, plan, builder).decide(found, step.found);
    if (!builder.isEmpty) sometimes(`controller: sweep elects, ${election}`);
    const isOver = step.nextRow >= partitions.rowEnd;
    sweep.nextRow = isOver ? 0 : step.nextRow;
    sweep.hasBegun = !isOver;
    const pauseMs = step.nextRow === 0 ? HEAD_START_MS : Math.max(SWEEP_PAUSE_MS, budget.pauseMs);
    sweep.dueMs = nowMs + (isOver ? sweep.intervalMs : pauseMs);
    return builder.isEmpty ? null : { kind: 'records', records: builder.take(), reply: null };
  }

  /** Whether this sweep gives the broker the partitions that prefer it. */
  #mayLead(sweep: Sweep, brokerId: number, nowMs: number): boolean {
    const { returns, sessions } = this.#context;
    if (sweep !== this.#handBack) return !returns.isUnstable(brokerId, nowMs);
    if (this.#copying.has(brokerId) && !returns.isPromoted(brokerId)) return false; // invariant 5
    return returns.isReady(brokerId, nowMs) && sessions.get(brokerId)?.heard === true;
  }

  /** The test for rows whose leader this sweep replaces. */
  #needsElection(sweep: Sweep, nowMs: number): (row: number) => boolean {
    const { state, sessions, sickness } = this.#context;
    const { partitions } = state;
    const acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
    // Which leaderships a sidelined broker loses is decided in `sickness/move-risk.ts`.
    if (sweep === this.#handOver) {
      return (row) =>
        isDemoted(state, partitions.leaderOf(row)) &&
        sessions.get(acceptable.successorOf(row, acceptable.isDemoted))?.heard === true;
    }
    return (row) => {
      const preferred = partitions.replicaAt(row, 0);
      if (partitions.leaderOf(row) === preferred || sickness.isSidelined(partitions.leaderOf(row))) return false;
      return acceptable.acceptsPreferred(row) && this.#mayLead(sweep, preferred, nowMs);
    };
  }

  #scanRows(sweep: Sweep, out: Int32Array, budget: StepBudget, isWanted: (row: number) => boolean): ScanStep {
    const { partitions } = this.#context.state;
    const first = sweep.hasBegun ? [] : this.#context.busyTopics.firstToElect(isWanted).slice(0, out.length);
    out.set(first);
    if (first.length > 0) return { found: first.length, nextRow: 0 }; // invariant 3
    const maxRows = Math.ceil(this.#context.options.maxScanRowsPerStep / LED_BY_OTHERS_COST);
    const end = Math.min(partitions.rowEnd, sweep.nextRow + maxRows);
    let found = 0;
    let row = sweep.nextRow;
    for (; row < end && found < out.length && !budget.isSpent; row++) {
      if (!partitions.isLive(row) || !isWanted(row)) continue;
      out[found++] = row;
      budget.charge(sweep === this.#handOver ? partitions.leaderOf(row) : partitions.replicaAt(row, 0));
    }
    return { found, nextRow: row };
  }

  #scanUncleanlyElectable(fromRow: number, maxRows: number, out: Int32Array): ScanStep {
    const { partitions, topics } = this.#context.state;
    if (partitions.leaderless === 0) return { found: 0, nextRow: partitions.rowEnd };
    const step = partitions.scanLeaderless(fromRow, maxRows, out);
    let kept = 0;
    for (let i = 0; i < step.found; i++) {
      const row = out[i] as number;
      const topic = topics.byNumber(partitions.topicNumberOf(row));
      if (topic !== undefined && electsUncleanly(this.#context, topic.name)) out[kept++] = row;
    }
    return { found: kept, nextRow: step.nextRow };
  }
}

function sweep(intervalMs: number, nowMs: number): Sweep {
  const dueMs = intervalMs === 0 ? NEVER : nowMs + intervalMs;
  return { dueMs, nextRow: 0, hasBegun: false, intervalMs, backlog: new BrokerBacklog() };
}
