/**
 * Healing: starts move jobs that replace the replicas of brokers and log directories that are gone, that relieve nearly
 * full disks, and that give new brokers their share. It checks the cluster regularly, in steps. Its timers are soft
 * state, so each active controller starts them again.
 *
 * Invariants:
 * 1. It starts no job while it is paused, while many brokers are away, or while partitions are offline because of a
 *    broker that has not been gone for the delay yet. Its job is cancelled when it is paused or turned off.
 * 2. It never changes another's job, and plans no move for a partition that is being reassigned or has no leader.
 * 3. A replica is replaced only after this controller has seen it missing in every check for the whole delay.
 * 4. A move keeps the number of replicas.
 * 5. After a job that did not complete, it waits for the delay. Each further healing job that fails doubles that time.
 * 6. A relief or a new broker's share costs no partition a rack, and none its writes.
 * 7. It plans only copies that fit, by reports that it has requested for this plan. It says what does not fit.
 * 8. It gives no share to a broker that a client fills or has emptied. Only a relief never waits for such a client.
 */

import { sometimes } from '../../../base/coverage.ts';
import { isFailure } from '../../../base/error.ts';
import { timeText } from '../../../base/text/time-text.ts';
import { MOVE_JOBS, QUORATE_VERSION } from '../../../metadata/features.ts';
import type { MoveJob } from '../../../metadata/moves/move-records.ts';
import { jobsNewestFirst, runningJob } from '../../../metadata/moves/move-tables.ts';
import { offlineCount } from '../../../metadata/partitions/offline-partitions.ts';
import type { Steps } from '../../../planner/draft.ts';
import { HEALING_PAUSED } from '../../../schema/commands/move-jobs.ts';
import { reserveOf } from '../../configs/disk-reserve.ts';
import { blockersOf } from '../../features/feature-blockers.ts';
import { inBatches, type TickOutcome, unit } from '../../outcome.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { beginMoveJob } from '../moves/start-move-job.ts';
import { FullDisks } from './full-disks.ts';
import { HealingDisks } from './healing-disks.ts';
import { brokersText, describeGoal, HealingNeeds, listOf } from './healing-needs.ts';
import {
  isPaused,
  largeOutageOf,
  missingRackOf,
  offlinePartitionOf,
  otherMoverOf,
  outageOf,
  skipWaitingMoves,
  unknownMinimumOf,
} from './healing-obstacles.ts';
import { isHealingOn } from './healing-switch.ts';
import { type HealingGoal, type HealingPlan, planHealing } from './plan-healing.ts';
import { relieveDisks } from './relieve-disks.ts';
import { absenceOf, type Survey, takeSurvey, targetIds } from './survey.ts';

/** The time between two checks is a tenth of the delay, within these limits. */
const MIN_INTERVAL_MS = 50;
const MAX_INTERVAL_MS = 5000;
/** A step of a survey or a plan takes up to a millisecond. */
const STEPS_PER_TICK = 4;
const STEP_PAUSE_MS = 1;
const MAX_DOUBLINGS = 5;
/** The longest time between two checks while the brokers are asked for their disks. */
const REPORT_INTERVAL_MS = 500;
/** Space can become free at any time, so a plan that lacks it is made again after at most this long. */
const SPACE_RETRY_MS = 60_000;

/** Long work, and what to decide with its result. */
type Work = Steps<(decision: Decision) => TickOutcome | null>;

export class Healer {
  readonly #context: ControllerContext;
  readonly #needs: HealingNeeds;
  readonly #fullDisks = new FullDisks();
  #dueMs: number;
  #work: Work | null = null;
  /** Since when the next plan waits for reports of the disks; null: it does not. */
  #askedMs: number | null = null;
  /** The newest job that has ended, and until when healing waits because of it (invariant 5). */
  #lastJob = { jobId: 0, waitUntilMs: 0 };
  /** The last plan without a job. It is not made again until its inputs change or the delay has passed. */
  #futile = { inputs: '', untilMs: 0 };
  /** The text stays the same while the reason does. */
  #waitReason: string | null = null;
  #noticedReason: string | null = null;
  #acceptedOffline = 0;

  constructor(context: ControllerContext, nowMs: number) {
    const enabled = isHealingOn(context);
    const { delayMs } = context.options.healing;
    this.#context = context;
    this.#needs = new HealingNeeds(delayMs);
    // The previous active controller may have had healing on.
    this.#dueMs = enabled || runningJob(context.state)?.type === 'HEALING' ? nowMs : Number.POSITIVE_INFINITY;
  }

  /** Why healing does not do what it has found to do; null: it does, or has found nothing. */
  get waitReason(): string | null {
    return this.#waitReason;
  }

  /** How many partitions were offline at the last check, if that was no outage. With more, its job begins no move. */
  get acceptedOffline(): number {
    return this.#acceptedOffline;
  }

  get dueMs(): number {
    return this.#dueMs;
  }

  /** Returns each reason to wait once. */
  takeNotice(): string | null {
    const isNew = this.#waitReason !== this.#noticedReason;
    this.#noticedReason = this.#waitReason;
    return isNew ? this.#waitReason : null;
  }

  tick(decision: Decision): TickOutcome | null {
    const nowMs = decision.now.monotonicMs;
    if (!isHealingOn(decision)) return this.#cancelInheritedJob(decision);
    const work = this.#work ?? this.#surveying();
    let step = work.next();
    for (let taken = 1; taken < STEPS_PER_TICK && step.done !== true; taken++) step = work.next();
    this.#work = step.done === true ? null : work;
    const outcome = step.done === true ? step.value(decision) : null;
    const maxMs = this.#askedMs === null ? MAX_INTERVAL_MS : REPORT_INTERVAL_MS;
    const intervalMs = Math.min(Math.max(decision.options.healing.delayMs / 10, MIN_INTERVAL_MS), maxMs);
    this.#dueMs = nowMs + (this.#work === null ? Math.ceil(intervalMs) : STEP_PAUSE_MS);
    return outcome;
  }

  #cancelInheritedJob({ state, now }: Decision): TickOutcome | null {
    const job = runningJob(state);
    const isRunning = job?.type === 'HEALING' && job.state === 'RUNNING';
    this.#dueMs = isRunning ? now.monotonicMs + MAX_INTERVAL_MS : Number.POSITIVE_INFINITY;
    return isRunning ? cancellation(job) : null;
  }

  *#surveying(): Work {
    const survey = yield* takeSurvey(this.#context.state);
    return (decision) => this.#afterSurvey(decision, survey);
  }

  #afterSurvey(decision: Decision, survey: Survey): TickOutcome | null {
    const { state, now } = decision;
    this.#noteNeeds(decision, survey);
    this.#acceptedOffline = this.#outage(decision, survey) === null ? survey.offline.count : 0;
    this.#fullDisks.note(decision);
    const askedMs = this.#askedMs ?? now.monotonicMs;
    this.#askedMs = null;
    const job = runningJob(state);
    if (job?.type === 'HEALING') return this.#supervise(decision, job, survey);
    if (job === null) this.#noteEndedJob(decision);
    const goal = this.#goalOf(decision);
    const obstacle = goal === null ? this.#countdown(decision, survey) : this.#obstacleTo(decision, goal, survey);
    if (goal === null || obstacle !== null) this.#waitReason = obstacle;
    else if (this.#futile.inputs !== this.#inputsOf(goal) || now.monotonicMs >= this.#futile.untilMs)
      this.#beginPlan(decision, goal, survey, askedMs);
    return raiseLevelEarly(decision);
  }

  #noteNeeds(decision: Decision, survey: Survey): void {
    const { state, now, otherMovers } = decision;
    const mayBeNew = targetIds(decision).filter((brokerId) => !otherMovers.hasPlaced(brokerId));
    this.#needs.note(mayBeNew, survey, now.monotonicMs);
    this.#needs.noteDueTimes(now.wallMs);
    const gone = this.#needs.goneAt(now.monotonicMs);
    otherMovers.forgetBrokers((brokerId) => gone.includes(absenceOf(brokerId)));
    if (survey.isCopying && runningJob(state) === null) otherMovers.noteMoving(now.monotonicMs);
  }

  /** While a client moves replicas, a relief goes ahead without the shares (invariant 8). */
  #goalOf(decision: Decision): HealingGoal | null {
    const nowMs = decision.now.monotonicMs;
    const goal = this.#needs.goalAt(nowMs, this.#fullDisks.dueIds(decision));
    if (goal === null || goal.fullBrokerIds.length === 0) return goal;
    return decision.otherMovers.isMoving(nowMs) ? { ...goal, newBrokerIds: [] } : goal;
  }

  /** Plans if all brokers have reported their disks. Otherwise a later check does. */
  #beginPlan(decision: Decision, goal: HealingGoal, survey: Survey, askedMs: number): void {
    const reservePercent = reserveOf(decision);
    const disks = reservePercent === null ? null : HealingDisks.gather(decision, reservePercent, askedMs);
    if (reservePercent !== null && disks === null) this.#askedMs = askedMs;
    else this.#work = this.#planning(goal, survey, disks);
  }

  *#planning(goal: HealingGoal, survey: Survey, disks: HealingDisks | null): Work {
    const inputs = this.#inputsOf(goal);
    const [part, plan] = yield* this.#planPart(goal, disks);
    return (decision) => {
      const isCurrent = this.#inputsOf(goal) === inputs && this.#obstacleTo(decision, part, survey) === null;
      return isCurrent ? this.#startJob(decision, part, plan, inputs, survey) : null;
    };
  }

  /** Relief comes first. A new broker's share does not wait for one that is not possible. */
  *#planPart(goal: HealingGoal, disks: HealingDisks | null): Steps<readonly [HealingGoal, HealingPlan]> {
    if (goal.fullBrokerIds.length > 0 && disks !== null) {
      const relief = yield* relieveDisks(this.#context, goal.fullBrokerIds, disks);
      if (relief.moves.length > 0 || goal.newBrokerIds.length === 0) return [{ ...goal, newBrokerIds: [] }, relief];
    }
    return [{ ...goal, fullBrokerIds: [] }, yield* planHealing(this.#context, goal, disks)];
  }

  #startJob(
    decision: Decision,
    goal: HealingGoal,
    plan: HealingPlan,
    inputs: string,
    survey: Survey,
  ): TickOutcome | null {
    const { moves, isCut, lacksBrokers, spaceProblem } = plan;
    const { throttleBytesPerSecond, delayMs } = decision.options.healing;
    const reason = describeGoal(goal);
    const job = { type: 'HEALING', reason, brokerIds: [], throttleBytesPerSecond, moves } as const;
    const outcome = moves.length === 0 ? null : beginMoveJob(decision, job);
    // A topic was deleted while the plan was made. The next check makes another.
    if (outcome !== null && isFailure(outcome) && outcome.code === 'UNKNOWN_TOPIC_OR_PARTITION') return null;
    if (outcome !== null && isFailure(outcome)) {
      this.#waitReason = `cannot ${reason}: ${outcome.message}`;
    } else {
      if (!isCut && spaceProblem === null) this.#needs.noteSharePlanned(goal.newBrokerIds);
      const why = lacksBrokers
        ? 'there are too few brokers; add one'
        : (offlinePartitionOf(decision.state, survey) ??
          'their partitions are being reassigned, or wait for another broker');
      this.#waitReason = outcome === null && goal.gone.length > 0 ? `cannot ${reason}: ${why}` : null;
      if (spaceProblem !== null) this.#waitReason = `cannot ${reason}: ${spaceProblem}`;
      if (outcome !== null) {
        sometimes('controller: healing starts a job');
        return outcome;
      }
    }
    const retryMs =
      spaceProblem === null && goal.fullBrokerIds.length === 0 ? delayMs : Math.min(delayMs, SPACE_RETRY_MS);
    this.#futile = { inputs, untilMs: decision.now.monotonicMs + retryMs };
    return null;
  }

  /** Stops healing's own job if it must not continue. */
  #supervise(decision: Decision, job: MoveJob, survey: Survey): TickOutcome | null {
    const { state, options } = decision;
    if (job.state !== 'RUNNING') return null;
    if (isPaused(state)) return cancellation(job);
    const outage = this.#outage(decision, survey);
    if (outage === null || state.plannedMoves.size === 0) return null;
    return unit(`stop of move job ${job.jobId}`, inBatches(options, skipWaitingMoves(state, job, outage)), () => null);
  }

  #noteEndedJob({ state, now, options }: Decision): void {
    const jobs = jobsNewestFirst(state);
    const [last] = jobs;
    if (last === undefined) return;
    // An operator who resumes healing wants it to continue at once.
    if (last.state === 'COMPLETED' || isPaused(state)) this.#lastJob = { jobId: last.jobId, waitUntilMs: 0 };
    if (last.jobId === this.#lastJob.jobId) return;
    const other = jobs.findIndex(({ type, state: outcome }) => type !== 'HEALING' || outcome !== 'INCOMPLETE');
    const doublings = Math.min(Math.max(0, (other < 0 ? jobs.length : other) - 1), MAX_DOUBLINGS);
    this.#lastJob = { jobId: last.jobId, waitUntilMs: now.monotonicMs + options.healing.delayMs * 2 ** doublings };
  }

  #outage({ state, now }: Decision, survey: Survey): string | null {
    return outageOf(state, survey, this.#needs.goneAt(now.monotonicMs));
  }

  /** Names no time if an obstacle is known that will not pass by itself. */
  #countdown({ state }: Decision, survey: Survey): string | null {
    const { next, absences } = this.#needs;
    if (next !== null) {
      const obstacle = isPaused(state) ? `healing is paused by ${HEALING_PAUSED}` : largeOutageOf(state, survey);
      if (obstacle !== null) return `cannot replace the replicas of ${listOf(absences)}: ${obstacle}`;
      const when = timeText(next.timestampMs);
      return `the replicas of ${listOf(next.absences)} will be replaced at ${when}, where other brokers can take them`;
    }
    const { brokerIds } = this.#fullDisks;
    if (brokerIds.length === 0) return null;
    return `a disk is nearly full on ${brokersText(brokerIds)}, but retention or the last job may still free space`;
  }

  #obstacleTo(decision: Decision, goal: HealingGoal, survey: Survey): string | null {
    const { state, now } = decision;
    const because = (why: string): string => `cannot ${describeGoal(goal)}: ${why}`;
    if (isPaused(state)) return because(`healing is paused by ${HEALING_PAUSED}`);
    const outage = this.#outage(decision, survey);
    if (outage !== null) return because(outage);
    const job = runningJob(state);
    if (job !== null) return because(`job ${job.jobId} is running`);
    const isRepair = goal.gone.length > 0;
    if (!isRepair && offlineCount(state) > 0) return because('partitions are offline');
    const risk = isRepair ? null : (missingRackOf(state, targetIds(decision)) ?? unknownMinimumOf(decision));
    if (risk !== null) return because(risk);
    const mover = otherMoverOf(decision, goal);
    if (mover !== null) return because(mover);
    const { jobId, waitUntilMs } = this.#lastJob;
    return now.monotonicMs < waitUntilMs ? because(`job ${jobId} did not complete; healing tries again later`) : null;
  }

  /** What a plan depends on, besides the replicas. */
  #inputsOf(goal: HealingGoal): string {
    const { state } = this.#context;
    const active = state.brokers.active().map(({ brokerId, logDirs }) => [brokerId, logDirs]);
    const targets = targetIds(this.#context);
    const lastJobId = jobsNewestFirst(state)[0]?.jobId;
    return JSON.stringify([goal, active, targets, lastJobId, offlineCount(state), reserveOf(this.#context)]);
  }
}

function cancellation(job: MoveJob): TickOutcome {
  return { kind: 'records', records: [{ kind: 'MoveJob', ...job, state: 'CANCELLING' }], reply: null };
}

/**
 * A job needs a level of quorate.version. It is raised while all controllers answer, so that none has to be taken on
 * trust when a node is lost.
 */
function raiseLevelEarly(decision: Decision): TickOutcome | null {
  if (decision.state.features.levelOf(QUORATE_VERSION) >= MOVE_JOBS) return null;
  if (blockersOf(decision, new Map([[QUORATE_VERSION, MOVE_JOBS]])).length > 0) return null;
  return { kind: 'records', records: [{ kind: 'FeatureLevel', name: QUORATE_VERSION, level: MOVE_JOBS }], reply: null };
}
