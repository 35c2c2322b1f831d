/** The metadata log of a Kafka process: in memory, and in Kafka's files. Appends are not durable before `flush`. */
import { offset } from '../../../../src/base/ids.ts';
import { ZERO_UUID } from '../../../../src/base/uuid.ts';
import { replaceFileOps } from '../../../../src/engine/storage/atomic-file.ts';
import type { Disk, DiskOp } from '../../../../src/engine/storage/disk.ts';
import {
  FLUSH_LOG_DIRECTORY,
  LOG_DIRECTORY,
  QUORUM_STATE,
  segmentBaseOffset,
  segmentPath,
} from '../../../../src/engine/storage/layout.ts';
import { die } from '../../kafka/broker-death.ts';
import { type Batch, bytesOf, lastVoters, type Position, sizeOf, type Voters } from './batches.ts';
import { type Election, readStoredLog, type Segment, type Snapshot, snapshotFile } from './stored-log.ts';

export class MetadataLog {
  readonly #disk: Disk;
  readonly #segmentBytes: number;
  #snapshots: Snapshot[];
  #segments: Segment[];
  #voters: Voters | null = null;
  #isFlushed = true;

  /** Recovers the log. */
  constructor(disk: Disk, segmentBytes: number) {
    this.#disk = disk;
    this.#segmentBytes = segmentBytes;
    const { snapshots, segments } = readStoredLog(disk);
    this.#snapshots = [...snapshots];
    this.#segments = [...segments];
    disk.runSync([
      { kind: 'makeDirectory', path: LOG_DIRECTORY },
      { kind: 'flushDirectory', path: '' },
    ]);
    this.#matchFiles();
    // Its content is not modelled. It shows a stand-in that Kafka has run.
    disk.runSync(replaceFileOps(`${LOG_DIRECTORY}/leader-epoch-checkpoint`, ''));
  }

  get end(): Position {
    const last = this.#segments.findLast(({ batches }) => batches.length > 0)?.batches.at(-1);
    const { endOffset, epoch } = last ?? this.snapshot?.id ?? { endOffset: 0, epoch: 0 };
    return { endOffset, epoch };
  }

  get startOffset(): number {
    return this.#active(0).baseOffset;
  }

  /** The newest one. */
  get snapshot(): Snapshot | null {
    return this.#snapshots.at(-1) ?? null;
  }

  get snapshots(): readonly Snapshot[] {
    return this.#snapshots;
  }

  /** The newest voters, committed or not; null: the configuration has them. */
  get voters(): Voters | null {
    return this.#voters;
  }

  get isFlushed(): boolean {
    return this.#isFlushed;
  }

  batchesFrom(start: number): Batch[] {
    const found: Batch[] = [];
    for (const { batches } of this.#segments)
      for (const batch of batches) if (batch.endOffset > start) found.push(batch);
    return found;
  }

  /** The end of the newest epoch that is not above this one. */
  endOfEpoch(epoch: number): Position {
    if (epoch >= this.end.epoch) return this.end;
    const last = this.batchesFrom(0).findLast((batch) => batch.epoch <= epoch);
    if (last !== undefined) return { endOffset: last.endOffset, epoch: last.epoch };
    const endOffset = this.startOffset;
    return this.#snapshots.find(({ id }) => id.endOffset === endOffset)?.id ?? { endOffset, epoch };
  }

  append(batch: Batch): void {
    const { end } = this;
    if (batch.baseOffset !== end.endOffset) die(`records from ${batch.baseOffset} on, where ${end.endOffset} is next`);
    if (batch.epoch < end.epoch) die(`records of epoch ${batch.epoch} after those of ${end.epoch}`);
    if (sizeOf(this.#active().batches) >= this.#segmentBytes) {
      this.#segments.push({ baseOffset: end.endOffset, batches: [] });
      this.#matchFiles();
    }
    const active = this.#active();
    const position = sizeOf(active.batches);
    this.#disk.runSync([{ kind: 'write', path: pathOf(active), position, chunks: [batch.bytes] }]);
    active.batches.push(batch);
    this.#voters = lastVoters([batch]) ?? this.#voters;
    this.#isFlushed = false;
  }

  flush(): void {
    this.#disk.runSync([{ kind: 'flush', path: pathOf(this.#active()) }]);
    this.#isFlushed = true;
  }

  truncate(endOffset: number): void {
    this.#segments = this.#segments
      .filter(({ baseOffset }) => baseOffset <= endOffset)
      .map(({ baseOffset, batches }) => ({
        baseOffset,
        batches: batches.filter((each) => each.endOffset <= endOffset),
      }));
    this.#matchFiles();
  }

  /** `log`: what happens to the segments, which the snapshot may cover or replace. */
  addSnapshot(snapshot: Snapshot, log: 'keep' | 'trim' | 'replace'): void {
    this.#disk.runSync(replaceFileOps(snapshotFile(snapshot.id), bytesOf(snapshot.batches)));
    this.#snapshots.push(snapshot);
    if (log === 'keep') return;
    const first = this.#segments.findLastIndex(({ baseOffset }) => baseOffset <= snapshot.id.endOffset);
    const removed = this.#segments.splice(0, log === 'trim' ? first : this.#segments.length);
    for (const segment of removed) this.#disk.runSync([{ kind: 'remove', path: pathOf(segment) }, FLUSH_LOG_DIRECTORY]);
    this.#disk.runSync(
      this.#snapshots.splice(0, this.#snapshots.length - 1).map(({ id }) => removal(snapshotFile(id))),
    );
    this.#matchFiles();
  }

  saveElection(election: Election, staticVoters: readonly number[]): void {
    const currentVoters = staticVoters.map((voterId) => ({ voterId }));
    const votedDirectoryId = this.#voters?.find(({ voterId }) => voterId === election.votedId)?.voterDirectoryId;
    const fields =
      this.#voters === null
        ? { clusterId: '', ...election, appliedOffset: 0, currentVoters, data_version: 0 }
        : { ...election, votedDirectoryId: votedDirectoryId ?? ZERO_UUID, data_version: 1 };
    this.#disk.runSync(replaceFileOps(QUORUM_STATE, JSON.stringify(fields)));
  }

  #active(index = -1): Segment {
    return this.#segments.at(index) as Segment;
  }

  /** Makes the segments on the disk durably equal to those in memory. It removes from the end, so no gap arises. */
  #matchFiles(): void {
    const disk = this.#disk;
    if (this.#segments.length === 0) this.#segments.push({ baseOffset: this.end.endOffset, batches: [] });
    for (const name of disk.list(LOG_DIRECTORY).toReversed()) {
      const start = segmentBaseOffset(name);
      if (start !== null && !this.#segments.some(({ baseOffset }) => baseOffset === start))
        disk.runSync([removal(segmentPath(start)), FLUSH_LOG_DIRECTORY]);
    }
    for (const segment of this.#segments.slice(-2)) {
      const [path, size] = [pathOf(segment), sizeOf(segment.batches)];
      if (disk.size(path) === null) disk.runSync([{ kind: 'write', path, position: 0, chunks: [] }]);
      disk.runSync([
        { kind: 'truncate', path, size },
        { kind: 'flush', path },
      ]);
    }
    disk.runSync([FLUSH_LOG_DIRECTORY]);
    this.#isFlushed = true;
    this.#voters = lastVoters([
      ...(this.snapshot?.batches ?? []),
      ...this.batchesFrom(this.snapshot?.id.endOffset ?? 0),
    ]);
  }
}

function pathOf({ baseOffset }: Segment): string {
  return segmentPath(offset(baseOffset));
}

function removal(path: string): DiskOp {
  return { kind: 'remove', path };
}
