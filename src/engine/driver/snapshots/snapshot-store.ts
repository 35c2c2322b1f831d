/**
 * The complete snapshots on this node's disk: lists them, reads them for others, and removes old ones together with the
 * log before them.
 *
 * Invariants:
 * 1. The newest snapshot stays, and the log from its end on.
 * 2. While a snapshot is being sent, and for a while after, it stays, and the log from its end on: the receiver needs
 *    the log that follows.
 * 3. Only what is in a durable snapshot is removed from the log.
 * 4. What this node's own state has yet to read stays: the log from there on, and the snapshot that ends there, which
 *    may be being loaded. A snapshot from the leader may be far ahead of the state.
 */

import { sometimes } from '../../../base/coverage.ts';
import { type Failure, failure } from '../../../base/error.ts';
import { compareOffsetAndEpoch, type Offset, type OffsetAndEpoch, offset } from '../../../base/ids.ts';
import type { Raft } from '../../../raft/raft.ts';
import { snapshotPath } from '../../storage/layout.ts';
import { removeSnapshots, type SnapshotFile } from '../../storage/snapshot-files.ts';
import type { DriverContext } from '../context.ts';

export interface SnapshotStoreDependencies
  extends Pick<DriverContext, 'clock' | 'disk' | 'log' | 'options' | 'report'> {
  readonly raft: Pick<Raft, 'snapshotWritten'>;
}

interface Stored extends SnapshotFile {
  /** Number of its chunks that are being read. */
  reads: number;
  /** When a chunk was read last. */
  lastUsedMs: number;
}

/** How long after the last read of a chunk a snapshot still counts as being sent, in fetch timeouts. */
const GRACE_TIMEOUTS = 25;

const UNUSED = { reads: 0, lastUsedMs: Number.NEGATIVE_INFINITY } as const;

export class SnapshotStore {
  readonly #context: SnapshotStoreDependencies;
  /** Oldest first. */
  #files: Stored[];
  /** When to check again what can be removed. */
  #tidyMs = Number.POSITIVE_INFINITY;
  #latestIsBad = false;

  constructor(context: SnapshotStoreDependencies, files: readonly SnapshotFile[]) {
    this.#context = context;
    this.#files = files.map((file) => ({ ...file, ...UNUSED }));
    if (this.#files.length > 1) this.#tidyMs = Number.NEGATIVE_INFINITY;
  }

  get latest(): SnapshotFile | null {
    return this.#files.at(-1) ?? null;
  }

  get nextDeadlineMs(): number {
    return this.#tidyMs;
  }

  /** Reading the newest snapshot has failed. Until there is another one, no follower can start from it. */
  get latestIsBad(): boolean {
    return this.#latestIsBad;
  }

  /** Another program has removed these files, of snapshots or of the log. */
  noteGone(paths: readonly string[]): void {
    if (this.latest !== null && paths.includes(snapshotPath(this.latest.id))) this.#latestIsBad = true;
    this.#tidyMs = this.latest === null ? this.#tidyMs : this.#context.clock.monotonicMs();
  }

  /** Adds a snapshot that is durable under its name. */
  add(file: SnapshotFile): void {
    const others = this.#files.filter(({ id }) => compareOffsetAndEpoch(id, file.id) !== 0);
    this.#files = [...others, { ...file, ...UNUSED }];
    this.#files.sort((a, b) => compareOffsetAndEpoch(a.id, b.id));
    this.#latestIsBad = false;
    this.#tidyMs = this.#context.clock.monotonicMs();
  }

  /** Reads a chunk for a node that is being sent the snapshot. The chunk is short or empty only at the end. */
  read(
    id: OffsetAndEpoch,
    position: number,
    length: number,
    done: (result: { readonly sizeBytes: number; readonly bytes: Uint8Array } | Failure) => void,
  ): void {
    const file = this.#files.find((other) => compareOffsetAndEpoch(other.id, id) === 0);
    const name = `the snapshot ${id.offset}-${id.epoch}`;
    if (file === undefined) {
      done(failure('SNAPSHOT_NOT_FOUND', `${name} does not exist, or was deleted`));
      return;
    }
    const { sizeBytes } = file;
    if (position > sizeBytes) {
      done(
        failure(
          'POSITION_OUT_OF_RANGE',
          `${name} has only ${sizeBytes} bytes, so position ${position} is out of range`,
        ),
      );
      return;
    }
    file.reads++;
    this.#context.disk.read(snapshotPath(id), position, Math.min(length, sizeBytes - position), (result) => {
      file.reads--;
      // The disk may be slow, and the receiver gets its chunk only now.
      file.lastUsedMs = this.#context.clock.monotonicMs();
      if (result instanceof Uint8Array && (result.length > 0 || position === sizeBytes)) {
        done({ sizeBytes, bytes: result });
        return;
      }
      const why = result instanceof Uint8Array ? `ends before byte ${position}` : result.message;
      this.#context.report('warn', 'snapshot-unreadable', { ...id, reason: why });
      if (id.offset === this.latest?.id.offset) this.#latestIsBad = true;
      done(failure('SNAPSHOT_NOT_FOUND', `${name} cannot be read: ${why}`));
    });
  }

  /**
   * Removes what is no longer needed (invariants 1 to 4), if it is time to check. `neededFrom`: the offset of this
   * node's state.
   */
  tidy(neededFrom: Offset): void {
    const { latest } = this;
    const { clock, options } = this.#context;
    const graceMs = GRACE_TIMEOUTS * options.timers.fetchTimeoutMs;
    const nowMs = clock.monotonicMs();
    if (nowMs < this.#tidyMs || latest === null) return;
    const stays = (file: Stored): boolean =>
      file.id === latest.id || file.id.offset === neededFrom || file.reads > 0 || nowMs - file.lastUsedMs < graceMs;
    const old = this.#files.filter((file) => !stays(file));
    this.#files = this.#files.filter(stays);
    const isAllDone = this.#files.length === 1 && neededFrom >= latest.id.offset;
    this.#tidyMs = isAllDone ? Number.POSITIVE_INFINITY : nowMs + graceMs;
    this.#trimLog(latest.id, neededFrom);
    this.#remove(old.map(({ id }) => id));
  }

  #trimLog(latest: OffsetAndEpoch, neededFrom: Offset): void {
    const { log, raft, options, report } = this.#context;
    const before = log.startOffset;
    if (!this.#latestIsBad) log.dropGone(offset(Math.min(latest.offset, neededFrom)));
    // Invariant 2: the oldest snapshot that stays.
    const lowest = offset(Math.min(this.#files[0]?.id.offset ?? latest.offset, neededFrom));
    const logStartOffset = log.removeBefore(lowest, options.log.retentionBytes);
    // Followers that need earlier records get the snapshot.
    if (logStartOffset > 0) raft.snapshotWritten(latest, logStartOffset);
    if (logStartOffset === before) return;
    sometimes('driver: log trimmed');
    report('info', 'log-trimmed', { from: before, logStartOffset, snapshot: latest.offset });
  }

  #remove(ids: readonly OffsetAndEpoch[]): void {
    if (ids.length === 0) return;
    removeSnapshots(this.#context.disk, ids, (error) => {
      if (error !== null) this.#context.report('warn', 'snapshot-not-removed', { reason: error.message });
    });
  }
}
