/**
 * Takes snapshots of this node's state when the log has grown or aged since the last one, and when a new follower needs
 * one to start from. Freezes the state at the end of a batch, writes it in slices between other work, and
 * names the file once that offset is stable.
 *
 * Invariants:
 * 1. A snapshot ends at the end of a batch, outside of a transaction, and holds the voters in force there.
 * 2. It gets its name only when its end is stable, and its bytes and this node's own log up to there are durable (a
 *    snapshot past the end of a recovered log would replace the log); if the state is rolled back, it is dropped.
 * 3. One snapshot is taken at a time.
 * 4. A new replica gets no snapshot that ends within a log that other controllers began: brokers may have partitions
 *    that are only in the rest of that log, and would delete them. The replica waits for a snapshot of an epoch that
 *    began here.
 * 5. A snapshot that is due because the log has grown waits for the end of a burst of changes, because it would slow
 *    them down. It waits only while the new part of the log is smaller than the last snapshot.
 */

import { sometimes } from '../../../base/coverage.ts';
import { type Offset, type OffsetAndEpoch, offset } from '../../../base/ids.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import { snapshotContent } from '../../../metadata/snapshot-content.ts';
import type { FrozenState } from '../../../metadata/state-view.ts';
import type { Raft } from '../../../raft/raft.ts';
import { readBatchHeader } from '../../../schema/bytes/batch.ts';
import type { DiskError } from '../../storage/disk.ts';
import { DISK_PAUSE_MS, MAX_WAITING_BYTES, type SnapshotFile, SnapshotWriter } from '../../storage/snapshot-files.ts';
import type { DriverContext } from '../context.ts';
import type { Machine } from '../machine.ts';
import { SNAPSHOT_LOG_OFFSETS } from '../options.ts';
import { LogBurst } from './log-burst.ts';
import type { SnapshotStore } from './snapshot-store.ts';

export interface SnapshotGeneratorDependencies
  extends Pick<DriverContext, 'adoptedEpoch' | 'clock' | 'disk' | 'log' | 'options' | 'report' | 'wake'> {
  readonly raft: Pick<Raft, 'status'>;
  readonly machine: () => Pick<Machine, 'state'>;
}

/** How long to wait after a failed snapshot, unless a new follower needs one. */
const RETRY_MS = 10_000;

interface Taking {
  readonly id: OffsetAndEpoch;
  readonly writer: SnapshotWriter;
  readonly frozen: FrozenState;
  readonly content: Generator<readonly MetadataRecord[], void, undefined>;
  readonly startedMs: number;
  phase: 'writing' | 'sealing' | 'sealed' | 'publishing';
}

type Done = (snapshot: SnapshotFile | null) => void;

export class SnapshotGenerator {
  readonly #context: SnapshotGeneratorDependencies;
  readonly #store: SnapshotStore;
  readonly #burst = new LogBurst();
  #taking: Taking | null = null;
  #waiting: Done[] = [];
  /** When to check whether the disk has caught up enough to write on. */
  #writeOnMs = Number.POSITIVE_INFINITY;
  /** When a new snapshot is due because of the age of the last one, or of this process if there is none. */
  #oldMs: number;
  #isOld = false;
  #notBeforeMs = Number.NEGATIVE_INFINITY;

  constructor(context: SnapshotGeneratorDependencies, store: SnapshotStore) {
    this.#context = context;
    this.#store = store;
    this.#oldMs = context.clock.monotonicMs() + context.options.log.snapshotIntervalMs;
  }

  /** Returns a snapshot that is new enough, now or once it has been taken; null: it is better to start from the log. */
  request(stableOffset: Offset, done: Done, minOffset = 0): void {
    const { log, options } = this.#context;
    const logOffsetsInstead = options.limits.snapshotLogOffsets ?? SNAPSHOT_LOG_OFFSETS;
    const from = this.#store.latest?.id.offset ?? log.startOffset;
    const isRecent = from >= minOffset && stableOffset - from <= logOffsetsInstead;
    if (!this.#isWithinAdopted() && isRecent) done(this.#store.latest);
    else {
      this.#waiting.push(done);
      this.#context.wake();
    }
  }

  /** Whether the newest snapshot ends within a log that other controllers began (invariant 4). */
  #isWithinAdopted(): boolean {
    const { adoptedEpoch } = this.#context;
    return adoptedEpoch > 0 && (this.#store.latest?.id.epoch ?? 0) <= adoptedEpoch;
  }

  /** When to check again if nothing else happens. */
  get nextDeadlineMs(): number {
    return Math.min(this.#writeOnMs, this.#oldMs, this.#burst.endMs);
  }

  /** Works until `untilMs`. Returns whether there is more to do at once. `atBatchEnd`: the state may be frozen now. */
  run(untilMs: number, stableOffset: Offset, atBatchEnd: boolean): boolean {
    const nowMs = this.#context.clock.monotonicMs();
    if (nowMs >= this.#oldMs) this.#grownOld(nowMs, true);
    const { log } = this.#context;
    const newBytes = log.bytesFrom(this.#store.latest?.id.offset ?? log.startOffset);
    this.#burst.note(newBytes, nowMs);
    if (this.#taking === null && atBatchEnd && (this.#waiting.length > 0 || this.#isDue(stableOffset, newBytes)))
      this.#begin();
    const taking = this.#taking;
    this.#writeOnMs = Number.POSITIVE_INFINITY;
    if (taking === null) return false;
    if (taking.phase === 'writing') return this.#write(taking, untilMs);
    const lasting = Math.min(stableOffset, log.durableEndOffset);
    if (taking.phase === 'sealed' && taking.id.offset <= lasting) this.#publish(taking);
    return false;
  }

  /** The state was rolled back to `endOffset`: a snapshot that ends above it is dropped. */
  rolledBack(endOffset: Offset): void {
    const taking = this.#taking;
    if (taking === null || taking.id.offset <= endOffset || taking.phase === 'publishing') return;
    sometimes('driver: snapshot dropped by a roll back');
    taking.frozen.release();
    this.#taking = null;
    taking.writer.abandon();
    this.#context.wake();
  }

  #grownOld(nowMs: number, isOld: boolean): void {
    this.#oldMs = nowMs + this.#context.options.log.snapshotIntervalMs;
    this.#isOld = isOld;
  }

  /** `newBytes`: the size of the log since the last snapshot. */
  #isDue(stableOffset: Offset, newBytes: number): boolean {
    const { log, clock, options } = this.#context;
    const from = this.#store.latest?.id.offset ?? log.startOffset;
    const nowMs = clock.monotonicMs();
    if (stableOffset < from || nowMs < this.#notBeforeMs) return false;
    if (stableOffset === from) return this.#store.latestIsBad;
    const { goneEndOffset } = log;
    if (goneEndOffset !== null && from < goneEndOffset && goneEndOffset <= stableOffset) return true;
    if (this.#isOld || this.#store.latestIsBad) return true;
    if (this.#burst.isUnderWay && newBytes < (this.#store.latest?.sizeBytes ?? 0)) return false; // invariant 5
    return stableOffset - from >= options.log.snapshotIntervalRecords || newBytes >= options.log.snapshotIntervalBytes;
  }

  #begin(): void {
    const { log, raft, disk, machine } = this.#context;
    const { state } = machine();
    const end = offset(state.appliedEndOffset);
    const { voters, removedVoters, votersOffset, kraftVersion, epoch: currentEpoch } = raft.status();
    // Invariant 1: the voters may be newer than the end of the snapshot. The state will soon be past them.
    if (end === 0 || (votersOffset ?? -1) >= end) return;
    const last = log.readCached(offset(end - 1), end, 1)?.[0];
    if (last === undefined) return;
    const { epoch, appendTimeMs } = readBatchHeader(last);
    if (this.#isWithinAdopted() && epoch < currentEpoch) return;
    const id = { offset: end, epoch };
    const frozen = state.freeze();
    const writer = new SnapshotWriter(disk, id, {
      lastContainedLogTimestampMs: appendTimeMs,
      metadataVersion: state.features.metadataVersion,
      kraftVersion: { kind: 'KRaftVersion', kraftVersion },
      voters: { kind: 'Voters', voters, removed: removedVoters },
    });
    const startedMs = this.#context.clock.monotonicMs();
    this.#taking = { id, writer, frozen, content: snapshotContent(frozen), startedMs, phase: 'writing' };
  }

  #write(taking: Taking, untilMs: number): boolean {
    while (taking.writer.waitingBytes < MAX_WAITING_BYTES) {
      const slice = taking.content.next();
      if (slice.done === true) {
        taking.frozen.release();
        taking.phase = 'sealing';
        taking.writer.seal((error) => this.#sealed(taking, error));
        return false;
      }
      if (slice.value.length > 0) taking.writer.add(slice.value);
      if (this.#context.clock.monotonicMs() >= untilMs) return true;
    }
    this.#writeOnMs = this.#context.clock.monotonicMs() + DISK_PAUSE_MS;
    return false;
  }

  #sealed(taking: Taking, error: DiskError | null): void {
    if (this.#taking !== taking) return;
    if (error !== null) this.#failed(taking, error);
    else taking.phase = 'sealed';
    this.#context.wake();
  }

  #publish(taking: Taking): void {
    sometimes('driver: snapshot published');
    taking.phase = 'publishing';
    const { id, writer } = taking;
    const sizeBytes = writer.size;
    writer.publish((error) => {
      if (error !== null) this.#failed(taking, error);
      else {
        if (this.#taking === taking) this.#taking = null;
        const nowMs = this.#context.clock.monotonicMs();
        this.#grownOld(nowMs, false);
        const snapshot = { id, sizeBytes };
        this.#store.add(snapshot);
        const tookMs = Math.round(nowMs - taking.startedMs);
        this.#context.report('info', 'snapshot-taken', { ...id, sizeBytes, tookMs });
        this.#respond(snapshot);
      }
      this.#context.wake();
    });
  }

  /** Drops a snapshot that failed. New followers start from an older one, or from the log. */
  #failed(taking: Taking, error: DiskError): void {
    sometimes('driver: snapshot failed');
    this.#context.report('warn', 'snapshot-failed', { ...taking.id, reason: error.message });
    if (this.#taking === taking) this.#taking = null;
    this.#notBeforeMs = this.#context.clock.monotonicMs() + RETRY_MS;
    taking.writer.abandon();
    this.#respond(this.#store.latest);
  }

  /** Drops the snapshot, because another state replaces this node's state. New followers get an older one. */
  abandon(): void {
    const taking = this.#taking;
    if (taking !== null && taking.phase !== 'publishing') {
      if (taking.phase === 'writing') taking.frozen.release();
      taking.writer.abandon();
    }
    this.#taking = null;
    this.#respond(this.#store.latest);
  }

  #respond(snapshot: SnapshotFile | null): void {
    if (this.#isWithinAdopted() && (snapshot?.id.epoch ?? 0) <= this.#context.adoptedEpoch) return;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const done of waiting) done(snapshot);
  }
}
