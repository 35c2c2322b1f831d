/**
 * Checks every file of a node's directory and whether they fit together, for tools. Works while a controller runs on
 * it.
 *
 * Invariants:
 * 1. It finds everything that a start would refuse, and also what a start does not read: every record, every older
 *    snapshot.
 * 2. A running node replaces, removes and cuts files between two reads. So damage counts only if a second check finds
 *    it in the same place.
 */
import { messageOf, QuorateError } from '../../base/error.ts';
import type { Epoch, OffsetAndEpoch } from '../../base/ids.ts';
import type { QuorumState } from '../../raft/events.ts';
import { decodeBatch } from '../../schema/bytes/batch.ts';
import { readCommittedMark, shortLogProblem } from './committed-mark.ts';
import type { DiskReader } from './disk.ts';
import { laterLevel } from './later-release.ts';
import {
  BOOTSTRAP_CHECKPOINT,
  CLEAN_MARKER,
  LOG_DIRECTORY,
  LOST_RECORDS,
  META_PROPERTIES,
  PART_SUFFIX,
  QUORUM_STATE,
  snapshotPath,
  TEMPORARY_SUFFIX,
} from './layout.ts';
import { readCleanMarker } from './log/batch-scan.ts';
import {
  type Damage,
  type TornTail,
  type WalkedBatch,
  type WalkItem,
  walkLog,
  walkSnapshot,
} from './log/log-inspection.ts';
import { readLostRecords } from './lost-records-file.ts';
import { loadMetaProperties, type MetaProperties } from './meta-properties.ts';
import { loadQuorumState, quorumStateProblem } from './quorum-state-file.ts';
import { listSnapshots } from './snapshot-files.ts';

/** The content of a file of batches, as far as it can be read. */
export interface BatchesFound {
  readonly sizeBytes: number;
  readonly batches: number;
  /** A bulk record counts as the number of records in it. */
  readonly records: number;
  /** The first offset in the log; in a snapshot, offsets begin at 0. */
  readonly startOffset: number | null;
  readonly endOffset: number | null;
  readonly firstEpoch: number | null;
  readonly lastEpoch: number | null;
}

/** A file that was found and read, at least in part. */
export type FileFound =
  | ({ readonly kind: 'properties'; readonly path: string } & MetaProperties)
  | ({ readonly kind: 'quorumState'; readonly path: string } & QuorumState)
  | ({ readonly kind: 'snapshot'; readonly path: string } & BatchesFound)
  | ({ readonly kind: 'segment'; readonly path: string } & BatchesFound)
  /** Exists from a graceful stop to the first write after it. */
  | { readonly kind: 'cleanStop'; readonly path: string; readonly endOffset: number }
  /** Being written, or left by a crash; the next start removes it. */
  | { readonly kind: 'unfinished'; readonly path: string; readonly sizeBytes: number };

/** The files of a directory, and what is wrong with them. */
export interface Verification {
  readonly files: readonly FileFound[];
  /** In the order of the files; empty: everything is valid. */
  readonly damage: readonly Damage[];
  readonly tail: TornTail | null;
}

/** Checks everything. Does not throw for bad bytes or unreadable files, but reports them. */
export function verifyDirectory(disk: DiskReader): Verification {
  const first = look(disk);
  if (first.damage.length === 0) return first;
  const second = look(disk);
  const isOld = ({ path, position, what }: Damage): boolean =>
    first.damage.some(
      // The description of the same damage may change as the log grows.
      (other) => other.path === path && other.position === position && (position !== null || other.what === what),
    );
  return { ...second, damage: second.damage.filter(isOld) };
}

function look(disk: DiskReader): Verification {
  const inspection = new Inspection(disk);
  inspection.run();
  return inspection;
}

class Inspection implements Verification {
  readonly files: FileFound[] = [];
  readonly damage: Damage[] = [];
  tail: TornTail | null = null;
  readonly #disk: DiskReader;
  /** The newest epoch in the log; null: there is none. */
  #lastEpoch: Epoch | null = null;
  /** The end of the newest valid snapshot. */
  #snapshotEnd = 0;

  constructor(disk: DiskReader) {
    this.#disk = disk;
  }

  run(): void {
    this.#try(META_PROPERTIES, () => this.#properties());
    this.#try(BOOTSTRAP_CHECKPOINT, () => this.#bootstrap());
    for (const id of listSnapshots(this.#disk)) {
      const path = snapshotPath(id);
      this.#try(path, () => {
        if (this.#verifySnapshot(path, id)) this.#snapshotEnd = id.offset;
      });
    }
    this.#try(LOG_DIRECTORY, () => this.#log());
    this.#try(QUORUM_STATE, () => this.#quorumState());
    this.#try(LOST_RECORDS, () => readLostRecords(this.#disk));
    this.#unfinished();
  }

  /** Reports a file that cannot be read as damaged, whatever the reason. */
  #try(path: string, check: () => void): void {
    try {
      check();
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      this.#damaged(path, messageOf(thrown));
    }
  }

  #properties(): void {
    const found = loadMetaProperties(this.#disk);
    if (found === null) this.#damaged(META_PROPERTIES, 'it is missing: the directory is not formatted, or has lost it');
    else this.files.push({ kind: 'properties', path: META_PROPERTIES, ...found });
  }

  #bootstrap(): void {
    if (this.#disk.size(BOOTSTRAP_CHECKPOINT) !== null) this.#verifySnapshot(BOOTSTRAP_CHECKPOINT, null);
    else this.#damaged(BOOTSTRAP_CHECKPOINT, 'it is missing: the directory was not formatted by this program');
  }

  #quorumState(): void {
    const found = loadQuorumState(this.#disk);
    if (found !== null) this.files.push({ kind: 'quorumState', path: QUORUM_STATE, ...found });
    const problem = quorumStateProblem(found, this.#lastEpoch);
    if (problem !== null) this.#damaged(QUORUM_STATE, problem);
  }

  /** Whether the snapshot is valid. */
  #verifySnapshot(path: string, id: OffsetAndEpoch | null): boolean {
    const damage = this.damage.length;
    this.#walk('snapshot', walkSnapshot(this.#disk, path, id));
    return this.damage.length === damage;
  }

  #log(): void {
    const marked = readCleanMarker(this.#disk);
    if (marked !== null) this.files.push({ kind: 'cleanStop', path: CLEAN_MARKER, endOffset: marked });
    const first = this.files.length;
    // Read before the log, because a running node raises it.
    const committed = readCommittedMark(this.#disk);
    this.#walk('segment', walkLog(this.#disk));
    const segment = this.files[first];
    const logStart = segment?.kind === 'segment' ? segment.startOffset : null;
    if (segment === undefined && marked !== null && marked > this.#snapshotEnd) {
      this.#damaged(LOG_DIRECTORY, `the log was closed at offset ${marked}, but all its segments are missing`);
    }
    if (logStart !== null && logStart > this.#snapshotEnd) {
      const what = `the log starts at ${logStart}, but no intact snapshot covers the earlier records`;
      this.damage.push({ path: segment?.path ?? LOG_DIRECTORY, position: 0, offset: this.#snapshotEnd, what });
    }
    const ends = this.files.map((file) => (file.kind === 'segment' ? (file.endOffset ?? 0) : 0));
    const problem = shortLogProblem(committed, Math.max(this.#snapshotEnd, ...ends));
    if (problem !== null && this.damage.length === 0) this.#damaged(LOG_DIRECTORY, problem);
  }

  #walk(kind: 'snapshot' | 'segment', items: Iterable<WalkItem>): void {
    let found: { kind: 'snapshot' | 'segment'; path: string } & Writable<BatchesFound> = blank(kind, '', 0);
    for (const item of items) {
      switch (item.kind) {
        case 'file':
          found = blank(kind, item.path, item.sizeBytes);
          this.files.push(found);
          break;
        case 'batch':
          this.#batch(kind, found, item);
          break;
        case 'damage':
          this.damage.push(item.damage);
          break;
        case 'tail':
          this.tail = item.tail;
          break;
      }
    }
  }

  #batch(kind: 'snapshot' | 'segment', found: Writable<BatchesFound>, item: WalkedBatch): void {
    const { header, path, position } = item;
    found.batches++;
    found.records += header.endOffset - header.baseOffset;
    found.startOffset ??= header.baseOffset;
    found.endOffset = header.endOffset;
    found.firstEpoch ??= header.epoch;
    found.lastEpoch = header.epoch;
    if (kind === 'segment') this.#lastEpoch = header.epoch;
    const level = laterLevel(header);
    if (level !== null) {
      this.#later(path, position, `it was written by a later release: ${level}`);
      return;
    }
    try {
      decodeBatch(item.bytes);
    } catch (thrown) {
      if (!(thrown instanceof QuorateError)) throw thrown;
      const offset = kind === 'segment' ? header.baseOffset : null;
      this.damage.push({ path, position, offset, what: `its records cannot be read: ${thrown.message}` });
    }
  }

  /** Reported once for each file: the next batches are of that release too. */
  #later(path: string, position: number, what: string): void {
    const isReported = this.damage.some((damage) => damage.path === path && damage.what === what);
    if (!isReported) this.damage.push({ path, position, offset: null, what });
  }

  #unfinished(): void {
    for (const directory of ['', LOG_DIRECTORY]) {
      for (const name of this.#disk.list(directory)) {
        if (!name.endsWith(PART_SUFFIX) && !name.endsWith(TEMPORARY_SUFFIX)) continue;
        const path = directory === '' ? name : `${directory}/${name}`;
        this.files.push({ kind: 'unfinished', path, sizeBytes: this.#disk.size(path) ?? 0 });
      }
    }
  }

  /** `text` may begin with the path and a phrase such as "is corrupt", like errors do: both are removed. */
  #damaged(path: string, text: string): void {
    const rest = text.startsWith(`${path} `) ? text.slice(path.length + 1) : text;
    const what = rest.replace(/^(is corrupt|cannot be read|cannot be used): /, '');
    this.damage.push({ path, position: null, offset: null, what });
  }
}

type Writable<T> = { -readonly [K in keyof T]: T[K] };

function blank<K extends 'snapshot' | 'segment'>(kind: K, path: string, sizeBytes: number) {
  const nothing = { startOffset: null, endOffset: null, firstEpoch: null, lastEpoch: null };
  return { kind, path, sizeBytes, batches: 0, records: 0, ...nothing };
}
