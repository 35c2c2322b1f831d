/**
 * Keeps a job's copies between the directories of one broker from filling a disk, and from lasting for ever. It is made
 * for one round. Retention is paused for a replica while it is copied (`planner/copy-pace.ts`). Up to Kafka 4.1 it
 * stays paused if the copy is stopped, so that is the last resort.
 *
 * Invariants:
 * 1. A copy begins only if it is expected to end well before its writes have used up a disk.
 * 2. A nearly full disk has no other copy of the job beside its own.
 * 3. If the throttle becomes too low for that, the rate is raised. Healing has no operator to ask for another throttle,
 *    so it also begins a copy at a raised rate.
 * 4. A copy is stopped for its source only if it is written to, and the measured gain is too low.
 * 5. A copy is stopped for standing still only if all copies of the broker do, because it may be waiting for its turn.
 *    No copy begins beside one that has waited for long, so that comes to an end.
 * 6. After a copy was stopped as too slow, the job begins none of a replica that is written to, which would fare alike.
 */
import { must } from '../../../base/assert.ts';
import { DELETION_MS, isNearlyFull } from '../../../base/disk-reserve.ts';
import { wholeNumberOf } from '../../../base/settings/config-values.ts';
import { bytesText, durationText } from '../../../base/text/amount-text.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import type { MoveJob } from '../../../metadata/moves/move-records.ts';
import { DISK_RATE } from '../../../metadata/moves/throttles.ts';
import type { DiskReport } from '../../../planner/broker-space.ts';
import {
  ACCEPTED_PART,
  ADVISED_PART,
  type Copy,
  DISK_BYTES_PER_SECOND,
  deadlineOf,
  endsInTime,
  growthOn,
  hasAmpleSpace,
  neededGain,
  restOf,
  tooSlowText,
} from '../../../planner/copy-pace.ts';
import { reserveOf } from '../../configs/disk-reserve.ts';
import type { Decision } from '../context.ts';
import type { DiskWatch } from './disk-watch.ts';
import { GROWTH_WINDOW_MS } from './log-growth.ts';

/** For how long the writes are measured before a copy begins. */
const MEASURE_MS = 5_000;
/** For how long a copy that is too slow waits for others to begin, which may make space for it. */
const TURN_MS = 15_000;
/** The rate is raised if the copies would take more than this part of the time until a disk is full. */
const URGENT_PART = ACCEPTED_PART + 0.1;
const MAX_RAISED_GAIN = 100 * DISK_BYTES_PER_SECOND;
/** A broker applies retention every five minutes, and deletes the files a minute later. */
const RETENTION_MS = 360_000;
/** A copy is stopped only if its source is full this soon. Until then, it may still become faster. */
const STOP_AHEAD_MS = RETENTION_MS + 240_000;
/** Kafka evens out a rate over this time. So even the lowest throttle lets a copy grow about this often. */
const QUOTA_WINDOW_MS = 11_000;
const MIN_STILL_MS = 4 * QUOTA_WINDOW_MS;
/** A burst of writes passes, so a copy that grows gets this much more time to gain on its replica. */
const BEHIND_FACTOR = 3;

export type Admission =
  { readonly kind: 'admitted' } | { readonly kind: 'queued' } | { readonly kind: 'skipped'; readonly reason: string };

export interface Guarded {
  readonly job: MoveJob;
  /** When this controller first saw the job. */
  readonly jobSeenMs: number;
  readonly report: DiskReport;
  /** Of the job's active moves on this broker. */
  readonly copies: readonly Copy[];
}

const QUEUED = { kind: 'queued' } as const;

export class CopyGuard {
  readonly #decision: Decision;
  readonly #guarded: Guarded;
  readonly #watch: DiskWatch;
  /** null: disk space is not checked. */
  readonly #reservePercent: number | null;
  readonly #maxStillMs: number;
  /** With those that this round admits. */
  readonly #copies: Copy[];

  /** Also keeps invariant 3 for the copies that run. */
  constructor(decision: Decision, guarded: Guarded) {
    const broker = decision.state.brokers.get(guarded.report.brokerId);
    this.#decision = decision;
    this.#guarded = guarded;
    this.#watch = must(broker && decision.disks.watchOf(broker), 'a broker has a report, but was never asked');
    this.#reservePercent = reserveOf(decision);
    this.#maxStillMs = Math.max(decision.options.moveWaitTimeoutMs, MIN_STILL_MS);
    this.#copies = [...guarded.copies];
    for (const name of this.#watch.raises.keys())
      if (this.#copies.every((copy) => copy.name !== name)) this.#watch.raises.delete(name);
    this.#raiseIfUrgent();
  }

  admit(copy: Copy): Admission {
    const admission = this.#admission(copy);
    if (admission.kind !== 'admitted') return admission;
    this.#copies.push(copy);
    this.#raiseIfUrgent();
    return admission;
  }

  /** For a copy that the report shows. null: it goes on. */
  reasonToStop(copy: Copy): string | null {
    const { stillMs } = this.#watch;
    const { brokerId } = this.#guarded.report;
    if (stillMs >= this.#maxStillMs)
      return `its copy was stopped, because it has not grown for ${durationText(stillMs)}; see the log of broker ${brokerId}. If the replica is damaged and the partition has another one, move it to another broker instead`;
    const reason = this.#whyTooSlow(copy);
    if (reason !== null) this.#watch.tooSlowJobId = this.#guarded.job.jobId;
    return reason;
  }

  #whyTooSlow(copy: Copy): string | null {
    const { behindMs } = this.#watch;
    const { brokerId } = this.#guarded.report;
    if (behindMs >= BEHIND_FACTOR * this.#maxStillMs)
      return `its copy was stopped, because it has not gained on the replica for ${durationText(behindMs)}; try again when less is written to it, or with a higher throttle`;
    const fullMs = this.#fullBeforeEnd(copy);
    if (fullMs === null) return null;
    return `its copy was stopped before it filled the disk: Kafka pauses retention for a replica while it is copied, so ${copy.source.path} of broker ${brokerId} would be full in ${durationText(fullMs)}, with ${bytesText(copy.restBytes)} still to copy; lower the retention of its topic, free some space, or move it to another broker`;
  }

  #admission(copy: Copy): Admission {
    const [watch, reservePercent, others] = [this.#watch, this.#reservePercent, this.#copies];
    const { job, report } = this.#guarded;
    if (watch.tooSlowJobId === job.jobId && watch.writes.rateOf(copy.name) > 0) {
      const reason = `it is written to, and broker ${report.brokerId} has copied another such replica too slowly; check its disks, and try again`;
      // A job keeps only its first problems, so the copy that is being stopped comes first.
      return others.length > 0 ? QUEUED : { kind: 'skipped', reason };
    }
    if (others.some(({ name }) => watch.behindMsOf(name) >= this.#maxStillMs)) return QUEUED;
    const all = [...others, copy];
    if (reservePercent === null) return { kind: 'admitted' };
    if (others.length > 0 && (watch.raises.size > 0 || all.some(({ source }) => isNearlyFull(source, reservePercent))))
      return QUEUED;
    if (hasAmpleSpace(all, reservePercent)) return { kind: 'admitted' };
    if (watch.measuredMs < MEASURE_MS) return QUEUED;
    const deadline = deadlineOf(all, watch.writes.rateOf, reservePercent);
    const mayRaise = job.type === 'HEALING' && job.throttleBytesPerSecond > 0 && others.length === 0;
    if (deadline === null || endsInTime(all, deadline, mayRaise ? 0 : this.#throttle(all))) return { kind: 'admitted' };
    if (others.length > 0 || this.#maySpaceBecomeFree()) return QUEUED;
    return { kind: 'skipped', reason: tooSlowText(report.brokerId, copy, deadline) };
  }

  /** The broker deletes an old log only some time after its move. */
  #maySpaceBecomeFree(): boolean {
    const { job, jobSeenMs } = this.#guarded;
    // An earlier active controller may have seen the last move.
    const firstMs = jobSeenMs + (job.completedMoves > 0 ? DELETION_MS : TURN_MS);
    return this.#decision.now.monotonicMs < Math.max(firstMs, this.#watch.lastCopyMs + DELETION_MS);
  }

  /** What the copies may gain in a second; 0: there is no limit. Without the job's throttle, a stored rate counts. */
  #throttle(copies: readonly Copy[]): number {
    const { job, report } = this.#guarded;
    if (job.throttleBytesPerSecond > 0) return job.throttleBytesPerSecond;
    const rateOf = (resource: string): string | null =>
      this.#decision.state.configs.valueOf('BROKER', resource, DISK_RATE);
    const rate = wholeNumberOf(rateOf(String(report.brokerId)) ?? rateOf(DEFAULT_BROKER_RESOURCE));
    const written = copies.reduce((sum, { name }) => sum + this.#watch.writes.rateOf(name), 0);
    return rate > 0 ? Math.max(1, rate - written) : 0;
  }

  #raiseIfUrgent(): void {
    const { raises } = this.#watch;
    const throttle = this.#guarded.job.throttleBytesPerSecond;
    if (throttle === 0 || this.#watch.measuredMs < MEASURE_MS) return;
    const leftMs = this.#timeLeftMs();
    const gainWithin = (part: number): number => Math.min(neededGain(this.#copies, part * leftMs), MAX_RAISED_GAIN);
    if (gainWithin(URGENT_PART) <= Math.max(throttle, ...raises.values().map((raise) => raise.bytesPerSecond))) return;
    const raise = { bytesPerSecond: gainWithin(ADVISED_PART), atMs: this.#decision.now.monotonicMs };
    for (const { name } of this.#copies) raises.set(name, raise);
  }

  /** This also counts the other replicas on each source, which grow until their retention is applied. */
  #timeLeftMs(): number {
    const { rateOf } = this.#watch.writes;
    const deadline = this.#reservePercent === null ? null : deadlineOf(this.#copies, rateOf, this.#reservePercent);
    if (deadline === null) return Number.POSITIVE_INFINITY;
    const atSources = this.#copies.map(({ source }) => {
      const growth = growthOn(source, this.#copies, rateOf);
      if (growth === 0) return Number.POSITIVE_INFINITY;
      const fall = Math.max(growth, this.#watch.fallOf(source.path));
      const earlyMs = (1_000 * source.freeBytes) / fall;
      return earlyMs <= RETENTION_MS ? earlyMs : RETENTION_MS + ((earlyMs - RETENTION_MS) * fall) / growth;
    });
    return Math.min(deadline.inMs, ...atSources);
  }

  /** Invariant 4. The time until the source is full; null: the copy ends before, or that is not certain yet. */
  #fullBeforeEnd(copy: Copy): number | null {
    const watch = this.#watch;
    if (this.#reservePercent === null || watch.writes.rateOf(copy.name) === 0 || copy.restBytes === 0) return null;
    const fullMs = (1_000 * copy.source.freeBytes) / growthOn(copy.source, this.#copies, watch.writes.rateOf);
    const sinceRaiseMs =
      this.#decision.now.monotonicMs - (watch.raises.get(copy.name)?.atMs ?? Number.NEGATIVE_INFINITY);
    if (fullMs > STOP_AHEAD_MS || sinceRaiseMs < Math.min(QUOTA_WINDOW_MS, fullMs / 4)) return null;
    const isTooSlow = (copies: readonly Copy[]): boolean => {
      const names = copies.map(({ name }) => name);
      const gain = watch.gainOf(names, Math.min(GROWTH_WINDOW_MS, fullMs));
      return gain !== null && (gain * fullMs) / 1_000 < restOf(copies);
    };
    // It ends in time if it is the broker's current copy, or if those before it are fast enough.
    return isTooSlow([copy]) && isTooSlow(this.#copies) ? fullMs : null;
  }
}
