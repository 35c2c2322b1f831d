/**
 * Finds, checks, reads and writes snapshot files.
 *
 * Invariants:
 * 1. A file without `.part` was complete and durable before it got its name; if it is not valid, it is corrupt.
 * 2. The bootstrap snapshot (offset 0, epoch 0) is never sent to others.
 */
import { assert } from '../../base/assert.ts';
import { messageOf, QuorateError } from '../../base/error.ts';
import { compareOffsetAndEpoch, type Epoch, type OffsetAndEpoch } from '../../base/ids.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import type { PlacedControlRecord } from '../../raft/membership/voter-history.ts';
import {
  SnapshotDecoder,
  SnapshotEncoder,
  type SnapshotHead,
  type SnapshotHeadToWrite,
  type SnapshotPart,
} from '../../schema/bytes/snapshot.ts';
import type { Disk, DiskDone, DiskError, DiskOp, DiskReader } from './disk.ts';
import { refuseLaterRelease } from './later-release.ts';
import {
  FLUSH_LOG_DIRECTORY,
  LOG_DIRECTORY,
  PART_SUFFIX,
  snapshotIdOf,
  snapshotPath,
  TEMPORARY_SUFFIX,
} from './layout.ts';

/** A complete snapshot on disk. */
export interface SnapshotFile {
  readonly id: OffsetAndEpoch;
  readonly sizeBytes: number;
}

/** Number of bytes that are written or read at once. */
const PIECE_BYTES = 1024 * 1024;

/** Taking or receiving a snapshot pauses while this many bytes wait for the disk. */
export const MAX_WAITING_BYTES = 8 * 1024 * 1024;
/** How long it pauses in that case. */
export const DISK_PAUSE_MS = 5;

/** A valid snapshot file. */
export interface FoundSnapshot {
  readonly id: OffsetAndEpoch;
  readonly head: SnapshotHead;
}

/** An invalid snapshot file, with the reason. */
export interface BadSnapshot {
  readonly id: OffsetAndEpoch;
  readonly why: string;
}

/** The control records in a snapshot. They count as just before its end. */
export function controlRecordsOf({ id, head }: FoundSnapshot): PlacedControlRecord[] {
  const records = [head.kraftVersion, head.voters];
  return records.flatMap((record) => (record === null ? [] : [{ offset: id.offset - 1, record }]));
}

/** Ids of all snapshot files, oldest first, including the bootstrap snapshot. */
export function listSnapshots(disk: DiskReader): OffsetAndEpoch[] {
  const ids = disk.list(LOG_DIRECTORY).flatMap((name) => snapshotIdOf(name) ?? []);
  return ids.sort(compareOffsetAndEpoch);
}

/** The newest valid snapshot, and why newer ones are invalid. Throws STORAGE_STATE for one of a later release. */
export function findNewestSnapshot(
  disk: DiskReader,
  chunkBytes: number,
): { readonly newest: FoundSnapshot | null; readonly bad: readonly BadSnapshot[] } {
  const bad: BadSnapshot[] = [];
  for (const id of listSnapshots(disk).reverse()) {
    refuseLaterRelease(disk, snapshotPath(id));
    try {
      return { newest: { id, head: checkSnapshot(disk, id, chunkBytes) }, bad };
    } catch (thrown) {
      if (!(thrown instanceof QuorateError) || thrown.code !== 'CORRUPT') throw thrown;
      bad.push({ id, why: thrown.message });
    }
  }
  return { newest: null, bad };
}

/** Reads and checks a whole snapshot file; throws CORRUPT with its name. */
export function checkSnapshot(disk: DiskReader, id: OffsetAndEpoch, chunkBytes: number): SnapshotHead {
  const path = snapshotPath(id);
  const head = decodeFile(disk, path, new SnapshotDecoder(id.epoch, 'head'), chunkBytes, () => undefined);
  asCorrupt(path, () => checkEnd(id, head));
  return head;
}

/** Reads a snapshot file from start to end in chunks; throws CORRUPT with its name. For start-up. */
export function readSnapshot(
  disk: DiskReader,
  id: OffsetAndEpoch,
  chunkBytes: number,
  take: (records: readonly MetadataRecord[]) => void,
): SnapshotHead {
  return decodeFile(disk, snapshotPath(id), new SnapshotDecoder(id.epoch), chunkBytes, take);
}

/** Throws MALFORMED_MESSAGE if the content of a renamed file does not end at the offset in its name. */
export function checkEnd(id: OffsetAndEpoch, { endOffset }: SnapshotHead): void {
  if (endOffset !== 0 && endOffset !== id.offset)
    throw new QuorateError(
      'MALFORMED_MESSAGE',
      `its content ends at offset ${endOffset}, but its name says ${id.offset}`,
    );
}

/** Like {@link readSnapshot}, for any file: only the file itself says what it contains. */
export function readSnapshotAt(
  disk: DiskReader,
  path: string,
  chunkBytes: number,
  take: (records: readonly MetadataRecord[], head: SnapshotHead) => void,
): SnapshotHead & { readonly epoch: Epoch } {
  const decoder = new SnapshotDecoder(null);
  const head = decodeFile(disk, path, decoder, chunkBytes, take);
  return { ...head, epoch: decoder.epoch };
}

/** Throws CORRUPT with the name of the file. */
function decodeFile(
  disk: DiskReader,
  path: string,
  decoder: SnapshotDecoder,
  chunkBytes: number,
  take: (records: readonly MetadataRecord[], head: SnapshotHead) => void,
): SnapshotHead {
  let head: SnapshotHead | null = null;
  for (let position = 0; ;) {
    const bytes = disk.readSync(path, position, chunkBytes);
    position += bytes.length;
    const parts = partsOf(path, decoder, bytes);
    if (parts === null) break;
    for (const part of parts) {
      if (part.kind === 'head') head = part.head;
      else if (head !== null) take(part.records, head);
    }
  }
  assert(head !== null, 'the snapshot ended without a header');
  return head;
}

/**
 * The parts that the next bytes of a file complete; null: there are no more bytes, and the file is valid. Throws
 * CORRUPT.
 */
function partsOf(path: string, decoder: SnapshotDecoder, bytes: Uint8Array): SnapshotPart[] | null {
  if (bytes.length > 0) return asCorrupt(path, () => decoder.push(bytes));
  asCorrupt(path, () => decoder.end());
  return null;
}

/** All records of a file in snapshot format; throws CORRUPT with its name. For small files (bootstrap). */
export function readSnapshotFile(
  disk: DiskReader,
  path: string,
): { head: ReturnType<typeof readSnapshotAt>; records: MetadataRecord[] } {
  const records: MetadataRecord[] = [];
  const head = readSnapshotAt(disk, path, PIECE_BYTES, (more) => records.push(...more));
  return { head, records };
}

/** Removes incomplete snapshots that a crash has left. */
export function removeSnapshotLeftovers(disk: Disk): void {
  const leftovers = disk
    .list(LOG_DIRECTORY)
    .filter((name) => name.endsWith(PART_SUFFIX) || name.endsWith(`.checkpoint${TEMPORARY_SUFFIX}`));
  if (leftovers.length === 0) return;
  const removals = leftovers.map((name): DiskOp => ({ kind: 'remove', path: `${LOG_DIRECTORY}/${name}` }));
  disk.runSync([...removals, FLUSH_LOG_DIRECTORY]);
}

/** Removes snapshots; calls back when that is durable. */
export function removeSnapshots(disk: Disk, ids: readonly OffsetAndEpoch[], done: DiskDone): void {
  const removals = ids.map((id): DiskOp => ({ kind: 'remove', path: snapshotPath(id) }));
  disk.run('snapshot', [...removals, FLUSH_LOG_DIRECTORY], done);
}

/** Reads a snapshot in chunks, at the speed of its user. */
export class SnapshotReader {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #chunkBytes: number;
  readonly #decoder: SnapshotDecoder;
  #position = 0;
  #ended = false;

  constructor(disk: Disk, id: OffsetAndEpoch, chunkBytes: number = PIECE_BYTES) {
    this.#disk = disk;
    this.#path = snapshotPath(id);
    this.#chunkBytes = chunkBytes;
    this.#decoder = new SnapshotDecoder(id.epoch);
  }

  /**
   * Returns the parts of the next chunk (there may be none yet); null at the end, if the whole file is valid. An error
   * (CORRUPT, KAFKA_STORAGE_ERROR) ends the reading. Calls back once, later.
   */
  next(done: (parts: readonly SnapshotPart[] | null | QuorateError) => void): void {
    assert(!this.#ended, 'cannot read past the end of a snapshot');
    this.#disk.read(this.#path, this.#position, this.#chunkBytes, (result) => {
      const parts = this.#take(result);
      this.#ended = parts === null || parts instanceof QuorateError;
      done(parts);
    });
  }

  #take(result: Uint8Array | DiskError): readonly SnapshotPart[] | null | QuorateError {
    if (!(result instanceof Uint8Array)) return new QuorateError('KAFKA_STORAGE_ERROR', result.message);
    this.#position += result.length;
    try {
      return partsOf(this.#path, this.#decoder, result);
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      return thrown;
    }
  }
}

/** A snapshot that is being written: a `.part` file that gets its name once it is complete, durable and wanted. */
class PartFile {
  readonly id: OffsetAndEpoch;
  readonly #disk: Disk;
  readonly #path: string;
  #chunks: Uint8Array[] = [];
  #gathered = 0;
  #position = 0;
  #waitingBytes = 0;
  #error: DiskError | null = null;

  constructor(disk: Disk, id: OffsetAndEpoch) {
    assert(id.offset > 0, 'snapshot-files invariant 2: only formatting may write the bootstrap snapshot');
    this.#disk = disk;
    this.id = id;
    this.#path = `${snapshotPath(id)}${PART_SUFFIX}`;
    // Removes the file of an earlier attempt, which might be longer than the new one.
    this.#run([{ kind: 'remove', path: this.#path }], 0);
  }

  /** Number of bytes that have not reached the file yet: pause if there are too many. */
  get waitingBytes(): number {
    return this.#waitingBytes + this.#gathered;
  }

  /** Size of the file so far: the position of the next bytes. */
  get size(): number {
    return this.#position + this.#gathered;
  }

  protected write(bytes: Uint8Array): void {
    this.#chunks.push(bytes);
    this.#gathered += bytes.length;
    if (this.#gathered >= PIECE_BYTES) this.#flushChunks();
  }

  /** Makes everything durable under the temporary name. */
  seal(done: DiskDone): void {
    this.#flushChunks();
    this.#disk.run('snapshot', [{ kind: 'flush', path: this.#path }], (error) => done(this.#error ?? error));
  }

  /** Gives the sealed file its name, durably. */
  publish(done: DiskDone): void {
    const rename: DiskOp = { kind: 'rename', from: this.#path, to: snapshotPath(this.id) };
    this.#disk.run('snapshot', [rename, FLUSH_LOG_DIRECTORY], done);
  }

  /** Drops the file. If that fails, the next start removes it. */
  abandon(): void {
    this.#chunks = [];
    this.#disk.run('snapshot', [{ kind: 'remove', path: this.#path }, FLUSH_LOG_DIRECTORY], () => {});
  }

  #flushChunks(): void {
    if (this.#gathered === 0) return;
    const write: DiskOp = { kind: 'write', path: this.#path, position: this.#position, chunks: this.#chunks };
    const bytes = this.#gathered;
    this.#position += bytes;
    this.#chunks = [];
    this.#gathered = 0;
    this.#run([write], bytes);
  }

  #run(ops: readonly DiskOp[], bytes: number): void {
    this.#waitingBytes += bytes;
    this.#disk.run('snapshot', ops, (error) => {
      this.#waitingBytes -= bytes;
      this.#error ??= error;
    });
  }
}

/**
 * Writes this node's own snapshot: call `add` in canonical order, then `seal`, and `publish` once the stable offset has
 * reached its end. Errors are reported by `seal` or `publish`; then call `abandon`.
 */
export class SnapshotWriter extends PartFile {
  readonly #encoder: SnapshotEncoder;

  constructor(disk: Disk, id: OffsetAndEpoch, head: Omit<SnapshotHeadToWrite, 'epoch' | 'endOffset'>) {
    super(disk, id);
    this.#encoder = new SnapshotEncoder({ ...head, epoch: id.epoch, endOffset: id.offset });
    this.write(this.#encoder.start());
  }

  /** Adds one batch of records. */
  add(records: readonly MetadataRecord[]): void {
    this.write(this.#encoder.add(records));
  }

  /** Ends the content and makes it durable under the temporary name. */
  override seal(done: DiskDone): void {
    this.write(this.#encoder.finish());
    super.seal(done);
  }
}

/** Receives a snapshot from another node, checks it on the way, and gives it its name. */
export class SnapshotReceiver extends PartFile {
  readonly #decoder: SnapshotDecoder;
  #head: SnapshotHead | null = null;

  constructor(disk: Disk, id: OffsetAndEpoch) {
    super(disk, id);
    this.#decoder = new SnapshotDecoder(id.epoch, 'head');
  }

  /** Adds the next bytes of the file; throws MALFORMED_MESSAGE. */
  add(bytes: Uint8Array): void {
    for (const part of this.#decoder.push(bytes)) if (part.kind === 'head') this.#head = part.head;
    this.write(bytes.slice());
  }

  /**
   * Call this when all bytes are here: checks that the file is complete (throws MALFORMED_MESSAGE), makes it durable,
   * and names it.
   */
  finish(done: (result: SnapshotHead | DiskError) => void): void {
    this.#decoder.end();
    const head = this.#head;
    assert(head !== null, 'the snapshot ended without a header');
    checkEnd(this.id, head);
    this.seal((error) => {
      if (error !== null) done(error);
      else this.publish((failed) => done(failed ?? head));
    });
  }
}

function asCorrupt<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'MALFORMED_MESSAGE') throw thrown;
    throw new QuorateError('CORRUPT', `${path} is not a complete snapshot: ${messageOf(thrown)}`, { cause: thrown });
  }
}
