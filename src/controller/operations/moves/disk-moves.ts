/**
 * Decides for one round of a job what happens to its moves between the directories of a broker.
 *
 * The broker does the work: it copies the replica into a *future* log, and switches to that when it has caught up. The
 * metadata does not show such a copy. So each step follows from the broker's report, and an order that was lost in a
 * crash or a fail-over is simply given again.
 *
 * Invariants:
 * 1. The only orders are to begin a copy and to stop one. The broker keeps the old log until the new one is complete.
 * 2. A copy begins only if it fits above the reserve, beside the job's other copies on that broker.
 * 3. A copy is stopped if its rest would use more than half of the reserve, or if its target is cordoned.
 * 4. A move ends only when a report shows no copy of it. Otherwise its problem says that the copy may continue.
 * 5. A copy that another client sends to another directory is left alone.
 * 6. `copy-guard.ts` has a say in when a copy begins and when it is stopped: no copy fills a disk, or lasts for ever.
 * 7. A copy that has lost its replica with a disk is no running move. Its replica does not move while it is there.
 */
import { must } from '../../../base/assert.ts';
import type { ActiveMove, MoveJob, PlannedMove } from '../../../metadata/moves/move-records.ts';
import { type DiskMove, isDiskMove } from '../../../metadata/moves/move-tables.ts';
import type { Throttles } from '../../../metadata/moves/throttles.ts';
import { rowOf } from '../../../metadata/topics.ts';
import { BrokerSpace, type LogDirectory, type OrdersReport, shortageText } from '../../../planner/broker-space.ts';
import type { Copy } from '../../../planner/copy-pace.ts';
import { directoryObstacle } from '../../../planner/plan-disks.ts';
import { reserveOf } from '../../configs/disk-reserve.ts';
import type { Decision } from '../context.ts';
import { CopyGuard } from './copy-guard.ts';
import { MAX_REPORT_AGE_MS } from './copy-ledger.ts';

/** `blocked`: it waits for its broker. `skipped` with the reason null: the topic was deleted. */
export type DiskStep =
  | { readonly kind: 'moved' | 'cancelled' }
  | { readonly kind: 'active' | 'blocked' }
  | { readonly kind: 'stopping'; readonly reason: string }
  | { readonly kind: 'skipped'; readonly reason: string | null };

type Move = DiskMove<PlannedMove>;

/** What the broker reports about a move. */
interface Found {
  readonly kind: 'found';
  readonly report: OrdersReport;
  /** `topic-partition`. */
  readonly name: string;
  /** Where the replica is, and where it is being copied to. */
  readonly current: LogDirectory;
  readonly future: LogDirectory | undefined;
  /** Invariant 7. The broker has created the replica again in the directory of its dead copy. */
  readonly hasDeadCopy: boolean;
  /** What a copy into the move's directory still has to write. */
  readonly restBytes: number;
}

/** `isLasting`: it will not pass within the next seconds. */
interface Unknown {
  readonly kind: 'unknown';
  readonly reason: string;
  readonly isLasting: boolean;
}

type Skipped = Extract<DiskStep, { kind: 'skipped' }>;

/** The space for new copies, and that for running ones. */
interface Spaces {
  readonly forNew: BrokerSpace;
  readonly forRunning: BrokerSpace;
}

const BLOCKED = { kind: 'blocked' } as const;
const ACTIVE = { kind: 'active' } as const;
const SEE_LOG = "see the broker's log";
const REJECTION_ADVICE: Readonly<Partial<Record<string, string>>> = {
  CLUSTER_AUTHORIZATION_FAILED: 'allow Alter on the cluster to the principal that the controllers use at the brokers',
  INVALID_TOPIC_EXCEPTION: 'the name of the topic is too long for that, so move the replica to another broker',
};

export class DiskMoves {
  readonly #decision: Decision;
  readonly #job: MoveJob;
  readonly #jobSeenMs: number;
  readonly #isCancelling: boolean;
  readonly #sinceMs: number;
  readonly #reservePercent: number | null;
  /** All of these are by broker. */
  readonly #spaces = new Map<number, Spaces>();
  readonly #guards = new Map<number, CopyGuard>();
  readonly #activeCounts = new Map<number, number>();
  readonly #stoppingBrokers = new Set<number>();
  /** The directories that may stay cordoned, where a cordon is in the way. */
  readonly #shortCordons = new Map<number, readonly string[]>();

  /** `jobSeenMs`: older reports do not count, because they may have the rejections of an earlier job. */
  constructor(decision: Decision, job: MoveJob, jobSeenMs: number) {
    this.#decision = decision;
    this.#job = job;
    this.#jobSeenMs = jobSeenMs;
    this.#isCancelling = job.state === 'CANCELLING';
    this.#sinceMs = Math.max(jobSeenMs, decision.now.monotonicMs - MAX_REPORT_AGE_MS);
    this.#reservePercent = reserveOf(decision);
  }

  /** Whether a move stays or becomes active in this round. */
  get hasActive(): boolean {
    return this.#activeCounts.size > 0;
  }

  /** Continues an active move. `isOverdue`: it has been blocked for too long, and is given up if it still is. */
  advance(move: DiskMove<ActiveMove>, isOverdue: boolean): DiskStep {
    const { brokerId } = move.toDirectory;
    const isStopping = this.#isCancelling || move.stopReason !== undefined;
    const found = this.#find(move);
    let step: DiskStep;
    if (found.kind === 'skipped') step = found;
    else if (found.kind === 'unknown') step = waitFor(move, found, isOverdue || (isStopping && found.isLasting));
    else step = isStopping ? this.#stop(move, found, isOverdue) : this.#proceed(move, found, isOverdue);
    if (step.kind === 'active' || step.kind === 'blocked' || step.kind === 'stopping') {
      this.#count(brokerId);
      if (isStopping) this.#stoppingBrokers.add(brokerId);
    }
    return step;
  }

  /** Call this after {@link advance} for all active moves. The copy begins in a later round, after its throttle. */
  admit(move: Move, isOverdue: boolean): DiskStep | { readonly kind: 'queued' } {
    const { brokerId, path } = move.toDirectory;
    const active = this.#activeCounts.get(brokerId) ?? 0;
    if (active >= this.#decision.options.maxMovesPerBroker) return { kind: 'queued' };
    const found = this.#find(move);
    if (found.kind === 'skipped') return found;
    if (found.kind === 'unknown') return isOverdue ? skipped(found.reason) : BLOCKED;
    const settled = settledStep(move, found);
    if (settled !== null) return settled;
    const obstacle = directoryObstacle(found.report, path);
    if (obstacle !== null) return skipped(obstacle);
    const shortage = this.#shortage('forNew', move, found);
    // The space that the active copies need is certain only when they have ended.
    if (shortage !== null) return active > 0 ? { kind: 'queued' } : skipped(`it does not fit: ${shortage}`);
    const admission = this.#guardOf(found.report).admit(copyOf(move, found));
    if (admission.kind !== 'admitted') return admission;
    this.#book(move, found);
    this.#count(brokerId);
    return ACTIVE;
  }

  /** Call this after {@link advance} for all active moves. */
  adjustCordons(throttles: Throttles): void {
    for (const [brokerId, paths] of this.#shortCordons) throttles.shortenCordon(brokerId, paths);
    throttles.restoreCordons(this.#stoppingBrokers);
  }

  #proceed(move: Move, found: Found, isOverdue: boolean): DiskStep {
    const { report, future } = found;
    const settled = settledStep(move, found);
    if (settled !== null) return settled;
    // A running copy is not disturbed by the failure of a third directory.
    const obstacle = future?.isCordoned === false ? null : directoryObstacle(report, move.toDirectory.path);
    if (obstacle !== null) return { kind: 'stopping', reason: obstacle };
    const shortage = this.#shortage('forRunning', move, found);
    if (shortage !== null)
      return { kind: 'stopping', reason: `its copy was stopped before it filled the disk: ${shortage}` };
    const reason = future === undefined ? null : this.#guardOf(report).reasonToStop(copyOf(move, found));
    if (reason !== null) return { kind: 'stopping', reason };
    this.#book(move, found);
    if (future !== undefined) return ACTIVE;
    const problem = this.#order(move, found, move.toDirectory.path, isOverdue);
    return problem === null ? BLOCKED : skipped(problem);
  }

  /** A broker stops a copy when it is asked to move the replica to where it is. */
  #stop(move: DiskMove<ActiveMove>, found: Found, isOverdue: boolean): DiskStep {
    const { brokerId, path } = move.toDirectory;
    const { report, current, future } = found;
    if (future === undefined && current.path === path) return { kind: 'moved' };
    // If the copy has completed just before the order, the broker is now copying it back, and that must stop too.
    if (future === undefined || (future.path !== path && current.path !== path))
      return move.stopReason === undefined ? { kind: 'cancelled' } : skipped(move.stopReason);
    // Kafka rejects even this order for a cordoned directory.
    if (current.isCordoned && !isOverdue) {
      const cordoned = report.directories.flatMap((directory) => (directory.isCordoned ? directory.path : []));
      const others = (this.#shortCordons.get(brokerId) ?? cordoned).filter((other) => other !== current.path);
      this.#shortCordons.set(brokerId, others);
      return BLOCKED;
    }
    const problem = this.#order(move, found, current.path, isOverdue);
    return problem === null ? BLOCKED : leftRunning(move, problem);
  }

  /** Returns why the broker does not follow the order, or null if it still may. */
  #order({ topic, partition }: Move, { report, name }: Found, path: string, isOverdue: boolean): string | null {
    const { state, disks } = this.#decision;
    const { brokerId } = report;
    const error = report.rejections?.get(name);
    if (error !== undefined)
      return `broker ${brokerId} rejects ${path} for it (${error}); ${REJECTION_ADVICE[error] ?? SEE_LOG}`;
    if (isOverdue) return `broker ${brokerId} does not act on the request to have it in ${path}; ${SEE_LOG}`;
    const broker = state.brokers.get(brokerId);
    if (broker !== undefined) disks.order(broker, { topic, partition, path });
    return null;
  }

  #find(move: Move): Found | Unknown | Skipped {
    const { state, disks, now } = this.#decision;
    const { brokerId, path } = move.toDirectory;
    const unknown = (why: string, isLasting: boolean): Unknown => ({
      kind: 'unknown',
      reason: `broker ${brokerId} ${why}`,
      isLasting,
    });
    const topic = state.topics.byId(move.topicId);
    if (topic === undefined) return skipped(null);
    const row = rowOf(topic, move.partition);
    if (!state.partitions.isReplica(row, brokerId)) return skipped(`broker ${brokerId} has no replica of it any more`);
    const broker = state.brokers.get(brokerId);
    if (broker === undefined || broker.fenced) return unknown('is not available', true);
    const status = disks.request(broker, this.#sinceMs, now.monotonicMs);
    if (status.kind === 'pending') return unknown('does not report its disks', false);
    if (status.kind === 'failed') return unknown(`does not report its disks (${status.reason})`, status.isPermanent);
    const { report } = status;
    const name = `${move.topic}-${move.partition}`;
    const [replica, copy] = [report.replicas.get(name), report.futures?.get(name)];
    const current = report.directories[replica?.directory ?? -1];
    if (replica === undefined || current === undefined) {
      const isLost = report.hasFailedDirectory === true && !state.partitions.addingOf(row).includes(brokerId);
      return isLost ? skipped(`its log directory on broker ${brokerId} has failed`) : unknown('lacks its log', false);
    }
    const hasDeadCopy = copy?.directory === replica.directory;
    const future = hasDeadCopy ? undefined : report.directories[copy?.directory ?? -1];
    // A replica that is not in sync will still grow to the size of its leader's.
    const bytes = Math.max(replica.bytes, state.partitions.isrOf(row).includes(brokerId) ? 0 : move.bytes);
    const restBytes = Math.max(0, bytes - (future?.path === path ? (copy?.bytes ?? 0) : 0));
    return { kind: 'found', report, name, current, future, hasDeadCopy, restBytes };
  }

  /** The text names what is missing for the whole reserve, which a new start needs. */
  #shortage(use: keyof Spaces, { toDirectory: { path } }: Move, { report, restBytes }: Found): string | null {
    const spaces = this.#spacesOf(report);
    if (spaces === null || spaces[use].shortageIn(path, restBytes) === null) return null;
    const shortage = spaces.forNew.shortageIn(path, restBytes);
    return shortage && shortageText([shortage], this.#reservePercent ?? 0);
  }

  #book({ toDirectory: { path } }: Move, { report, restBytes }: Found): void {
    const spaces = this.#spacesOf(report);
    spaces?.forNew.bookIn(path, restBytes);
    spaces?.forRunning.bookIn(path, restBytes);
  }

  /** null: disk space is not checked. */
  #spacesOf(report: OrdersReport): Spaces | null {
    const percent = this.#reservePercent;
    if (percent === null) return null;
    const spaces = this.#spaces.get(report.brokerId) ?? {
      forNew: new BrokerSpace(report, percent),
      forRunning: new BrokerSpace(report, percent / 2),
    };
    this.#spaces.set(report.brokerId, spaces);
    return spaces;
  }

  #guardOf(report: OrdersReport): CopyGuard {
    return this.#guards.getOrInsertComputed(report.brokerId, (brokerId) => {
      const copies = this.#job.activeMoves.flatMap((move) => {
        if (!isDiskMove(move) || move.toDirectory.brokerId !== brokerId) return [];
        const found = this.#find(move);
        if (found.kind !== 'found' || settledStep(move, found) !== null) return [];
        return report.directories.some(({ path }) => path === move.toDirectory.path) ? copyOf(move, found) : [];
      });
      return new CopyGuard(this.#decision, { job: this.#job, jobSeenMs: this.#jobSeenMs, report, copies });
    });
  }

  #count(brokerId: number): void {
    this.#activeCounts.set(brokerId, (this.#activeCounts.get(brokerId) ?? 0) + 1);
  }
}

function copyOf({ toDirectory }: Move, { report, name, current, restBytes }: Found): Copy {
  const target = report.directories.find(({ path }) => path === toDirectory.path);
  return { name, source: current, target: must(target, 'a copy goes to a directory that is not reported'), restBytes };
}

/** null: the move has work to do. */
function settledStep({ toDirectory: { path } }: Move, { current, future, hasDeadCopy }: Found): DiskStep | null {
  if (future !== undefined && future.path !== path) return skipped(`another client is moving it to ${future.path}`);
  if (future === undefined && current.path === path) return { kind: 'moved' };
  // Kafka would revive that copy, on the disk that the replica is to leave.
  const why = `a dead copy of it lies in ${current.path}; to see how to remove that, run: quorate cluster health`;
  return hasDeadCopy ? skipped(why) : null;
}

function waitFor(move: DiskMove<ActiveMove>, { reason }: Unknown, isGivenUp: boolean): DiskStep {
  return isGivenUp ? leftRunning(move, reason) : BLOCKED;
}

/** Invariant 4. */
function leftRunning({ stopReason, toDirectory }: DiskMove<ActiveMove>, reason: string): Skipped {
  const left = `its copy to ${toDirectory.path} may continue without the job, because ${reason}`;
  return skipped(stopReason === undefined ? left : `${stopReason}; ${left}`);
}

function skipped(reason: string | null): Skipped {
  return { kind: 'skipped', reason };
}
