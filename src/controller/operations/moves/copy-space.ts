/**
 * Decides for one round of a job which copies the brokers' disks have space for.
 *
 * Invariants:
 * 1. A copy starts only if a recent report shows that it fits above the reserve, beside all other copies to its broker.
 * 2. A running copy is stopped if the rest of it would use more than half of the reserve.
 * 3. A copy waits while its brokers do not report. If the controller has no way to ask them, an operator's job goes on
 *    unchecked. Healing never does.
 * 4. That a partial report lacks a partition says nothing about its size, unless the partition was asked for.
 * 5. A partial report does not show which directory gets a copy. So it decides only if the copy fits in any of them.
 */

import { DISK_RESERVE, NO_DISK_CHECKS } from '../../../base/disk-reserve.ts';
import type { MoveJob, PlannedMove } from '../../../metadata/moves/move-records.ts';
import { gainedBy } from '../../../metadata/moves/move-tables.ts';
import { servingLeader } from '../../../metadata/partitions/offline-partitions.ts';
import type { PartitionRecord } from '../../../metadata/records.ts';
import { rowOf } from '../../../metadata/topics.ts';
import { BrokerSpace, shortageText } from '../../../planner/broker-space.ts';
import { reserveOf } from '../../configs/disk-reserve.ts';
import type { Decision } from '../context.ts';
import { type Copy, type CopyLedger, MAX_REPORT_AGE_MS, type NotedCopy } from './copy-ledger.ts';
import type { DiskReports, DiskStatus } from './disk-reports.ts';

/** Why a move does not start. `queued`: it may soon. `blocked`: a broker does not report. `full`: it does not fit. */
export type SpaceObstacle =
  { readonly kind: 'queued' } | { readonly kind: 'blocked' | 'full'; readonly reason: string };

interface Account {
  readonly space: BrokerSpace;
  readonly isPartial: boolean;
  /** Whether the job has copies in it. The space that they need is certain only when they have ended. */
  hasJobCopies: boolean;
}

export function unknownSpaceText(brokerId: number, reason: string): string {
  return `broker ${brokerId} does not report its disks (${reason}); correct that, or copy without this check by setting ${DISK_RESERVE}=${NO_DISK_CHECKS}`;
}

export class CopySpace {
  readonly #decision: Decision;
  readonly #ledger: CopyLedger;
  readonly #reservePercent: number;
  readonly #isHealing: boolean;
  readonly #statuses = new Map<number, DiskStatus>();
  /** By broker: the space for new copies, and that for running ones. */
  readonly #forNew = new Map<number, Account>();
  readonly #forRunning = new Map<number, Account>();

  /** null: disk space is not checked. */
  static of(decision: Decision, job: MoveJob, ledger: CopyLedger): CopySpace | null {
    const reservePercent = reserveOf(decision);
    if (reservePercent === null) return null;
    const { state, disks, now } = decision;
    for (const move of job.activeMoves) {
      const topic = state.topics.byId(move.topicId);
      if (topic === undefined) continue;
      const leader = state.partitions.leaderOf(rowOf(topic, move.partition));
      for (const copy of copiesOf(move, leader)) {
        ledger.note(copy, now.monotonicMs);
        follow(disks, copy);
      }
    }
    if (ledger.refresh(state, now.monotonicMs)) for (const copy of ledger.all()) follow(disks, copy);
    return new CopySpace(decision, ledger, reservePercent, job.type === 'HEALING');
  }

  private constructor(decision: Decision, ledger: CopyLedger, reservePercent: number, isHealing: boolean) {
    this.#decision = decision;
    this.#ledger = ledger;
    this.#reservePercent = reservePercent;
    this.#isHealing = isHealing;
  }

  /** Books the rest of an active move's copies. Returns why the move must be stopped instead, or null. */
  bookRunning(move: PlannedMove, { leader, isr }: PartitionRecord): string | null {
    const copies = copiesOf(move, leader).filter(({ brokerId }) => !isr.includes(brokerId));
    const accountOf = ({ brokerId }: Copy): Account | null =>
      this.#account(this.#forRunning, brokerId, this.#reservePercent / 2, ({ isOfJob }) => !isOfJob);
    for (const copy of copies) {
      const account = accountOf(copy);
      if (account === null || this.#awaitsWholeReport(account, copy)) continue;
      const shortage = account.space.shortageFor(this.#sizeOf(copy), copy.name);
      // Without a leader nothing is copied, and nobody knows which logs will be needed.
      if (shortage === null || servingLeader(this.#decision.state.brokers, leader) < 0) continue;
      // The text names what is missing for the whole reserve, which a new start needs.
      const missing = this.#accountForNew(copy.brokerId)?.space.shortageFor(0, copy.name) ?? shortage;
      return `its copy was stopped before it filled the disk: ${shortageText([missing], this.#reservePercent)}`;
    }
    for (const copy of copies) accountOf(copy)?.space.book(this.#sizeOf(copy), copy.name);
    return null;
  }

  /** Has the next reports include a waiting move, so that it need not wait for another when its turn comes. */
  expect(move: PlannedMove, { leader }: PartitionRecord): void {
    for (const copy of copiesOf(move, leader)) follow(this.#decision.disks, copy);
  }

  /** Why a waiting move cannot start now, or null. Call {@link expect} before. */
  obstacleOf(move: PlannedMove, { leader }: PartitionRecord): SpaceObstacle | null {
    const copies = copiesOf(move, leader);
    if (copies.length === 0) return null;
    // All are asked at once.
    const unknown = [leader, ...gainedBy(move)].flatMap((brokerId) => this.#reportObstacle(brokerId) ?? []);
    if (unknown.length > 0) return unknown.find(({ kind }) => kind === 'blocked') ?? { kind: 'queued' };
    for (const copy of copies) {
      const others = this.#ledger.since(copy.brokerId, this.#decision.now.monotonicMs);
      if ([copy, ...others].some((one) => this.#isPending(one))) return { kind: 'queued' };
      const account = this.#accountForNew(copy.brokerId);
      if (account === null) continue;
      if (this.#awaitsWholeReport(account, copy)) return { kind: 'queued' };
      const shortage = account.space.shortageFor(this.#sizeOf(copy), copy.name);
      if (shortage === null) continue;
      if (account.hasJobCopies) return { kind: 'queued' };
      return { kind: 'full', reason: `it does not fit: ${shortageText([shortage], this.#reservePercent)}` };
    }
    return null;
  }

  /** Books the copies of a move that becomes active. */
  bookNew(move: PlannedMove, { leader }: PartitionRecord): void {
    for (const copy of copiesOf(move, leader)) {
      const account = this.#accountForNew(copy.brokerId);
      this.#ledger.note(copy, this.#decision.now.monotonicMs);
      account?.space.book(this.#sizeOf(copy), copy.name);
      if (account !== null) account.hasJobCopies = true;
    }
  }

  /** Invariant 4. */
  #isPending({ brokerId, source, name }: Copy): boolean {
    return [source, brokerId].some((id) => {
      const status = this.#statusOf(id);
      return status.kind === 'pending' || (status.kind === 'known' && status.names?.has(name) === false);
    });
  }

  /** Invariant 5. Has that report requested. */
  #awaitsWholeReport({ space, isPartial }: Account, copy: Copy): boolean {
    if (!isPartial || !space.dependsOnDirectory(this.#sizeOf(copy))) return false;
    this.#decision.disks.followAll(copy.brokerId);
    return true;
  }

  #reportObstacle(brokerId: number): SpaceObstacle | null {
    const status = this.#statusOf(brokerId);
    if (status.kind === 'pending') return { kind: 'queued' };
    if (status.kind === 'known' || (status.isPermanent && !this.#isHealing)) return null;
    return { kind: 'blocked', reason: unknownSpaceText(brokerId, status.reason) };
  }

  #accountForNew(brokerId: number): Account | null {
    return this.#account(this.#forNew, brokerId, this.#reservePercent, () => true);
  }

  /** null: the broker has no recent report. A new account begins with the noted copies that `counts` selects. */
  #account(
    accounts: Map<number, Account>,
    brokerId: number,
    reservePercent: number,
    counts: (copy: NotedCopy) => boolean,
  ): Account | null {
    const status = this.#statusOf(brokerId);
    if (status.kind !== 'known') return null;
    let account = accounts.get(brokerId);
    if (account === undefined) {
      const copies = this.#ledger.since(brokerId, status.requestedMs).filter(counts);
      const space = new BrokerSpace(status.report, reservePercent);
      for (const copy of copies) space.book(this.#sizeOf(copy), copy.name);
      account = { space, isPartial: status.names !== null, hasJobCopies: copies.some(({ isOfJob }) => isOfJob) };
      accounts.set(brokerId, account);
    }
    return account;
  }

  #sizeOf(copy: Copy): number {
    const status = this.#statusOf(copy.source);
    const replica = status.kind === 'known' ? status.report.replicas.get(copy.name) : undefined;
    return this.#ledger.updateSize(copy, replica?.bytes);
  }

  #statusOf(brokerId: number): DiskStatus {
    const { state, disks, now } = this.#decision;
    let status = this.#statuses.get(brokerId);
    if (status === undefined) {
      const broker = state.brokers.get(brokerId);
      status =
        broker === undefined || broker.fenced
          ? { kind: 'failed', reason: 'it is not active', isPermanent: false }
          : disks.request(broker, now.monotonicMs - MAX_REPORT_AGE_MS, now.monotonicMs, 'followed');
      this.#statuses.set(brokerId, status);
    }
    return status;
  }
}

function follow(disks: DiskReports, { source, brokerId, name }: Copy): void {
  disks.follow(source, name);
  disks.follow(brokerId, name);
}

function copiesOf(move: PlannedMove, leader: number): Copy[] {
  const gained = gainedBy(move);
  const name = `${move.topic}-${move.partition}`;
  const source = move.from.includes(leader) ? leader : (move.from[0] ?? leader);
  return gained.map((brokerId) => ({ brokerId, name, source, plannedBytes: Math.ceil(move.bytes / gained.length) }));
}
