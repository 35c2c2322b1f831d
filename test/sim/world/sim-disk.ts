/**
 * A node's disk, which lasts longer than the node's processes. It has the names and bytes, carries out single
 * operations, and applies the active faults. {@link SimDiskPort} gives one process access to it.
 */
import type { Random } from '../../../src/base/random.ts';
import type { DiskError, DiskOp } from '../../../src/engine/storage/disk.ts';
import type { Counters } from '../counters.ts';
import { heavyTail } from './random-streams.ts';
import { SimDirectory } from './sim-directory.ts';
import type { CrashMode, SimFile } from './sim-file.ts';
import type { Timeline } from './timeline.ts';

/** Minimum times of operations. Some take much longer. */
export interface DiskParameters {
  readonly writeMs: number;
  readonly flushMs: number;
  readonly readMs: number;
}

/** The maximum without a fault. */
const LONGEST_OP_MS = 50;
/** The maximum on a slow disk. Operations that began before the healing must not delay the healed cluster. */
const SLOWEST_OP_MS = 1_500;

/** A write that is carried out up to `place`, and then fails. */
export interface FailingWrite {
  readonly code: DiskError['code'];
  readonly place: number;
}

/** A flush that fails. Its data may or may not be on the disk. */
export interface FailingFlush {
  readonly code: DiskError['code'];
  /** Only flushes of this file; null: any file. */
  readonly path: string | null;
  /** The next start of the node restarts the whole machine. */
  readonly reboots: boolean;
}

type Begun = { readonly error: DiskError } | { readonly complete: () => void };

export class SimDisk {
  #names = new SimDirectory();
  /** Called before each operation takes effect, for oracles and for crashes between operations. */
  beforeOp: (op: DiskOp) => void = () => {};
  readonly #timeline: Timeline;
  readonly #parameters: DiskParameters;
  readonly #latency: Random;
  readonly #random: Random;
  readonly #counters: Counters;
  #slowFactor = 1;
  #hangUntilMs = 0;
  #spaceLeft = Number.POSITIVE_INFINITY;
  readonly #flushesToFail: FailingFlush[] = [];
  #readsToFail = 0;
  readonly #writesToFail: FailingWrite[] = [];
  #failed = false;
  #rebootWanted = false;
  #cacheIsAhead = false;

  constructor(timeline: Timeline, parameters: DiskParameters, latency: Random, random: Random, counters: Counters) {
    this.#timeline = timeline;
    this.#parameters = parameters;
    this.#latency = latency;
    this.#random = random;
    this.#counters = counters;
  }

  get names(): SimDirectory {
    return this.#names;
  }

  /** Exchanges all data with another disk. */
  swapWith(other: SimDisk): void {
    [this.#names, other.#names] = [other.#names, this.#names];
  }

  /** Copies the durable data of another disk. */
  copyFrom(other: SimDisk): void {
    this.#names = other.names.copyOfDurable();
  }

  /** All operations take `factor` times as long. */
  slow(factor: number): void {
    this.#slowFactor = factor;
  }

  /** Operations that start before this time end after it. */
  hangUntil(timeMs: number): void {
    this.#hangUntilMs = Math.max(this.#hangUntilMs, timeMs);
  }

  /** Limits the space that can still be used, in bytes; Infinity: no limit. */
  limitSpace(bytes: number): void {
    this.#spaceLeft = bytes;
  }

  failNextFlush(failure: FailingFlush): void {
    this.#flushesToFail.push(failure);
  }

  failNextWrite(failure: FailingWrite): void {
    this.#writesToFail.push(failure);
  }

  failNextRead(): void {
    this.#readsToFail++;
  }

  /** Whether an operation has failed since the process started. Then the node may stop. */
  get hasFailed(): boolean {
    return this.#failed;
  }

  /** Whether the machine must restart with the node. */
  get wantsReboot(): boolean {
    return this.#rebootWanted;
  }

  /**
   * After a failed flush, data that can be read may not be on the disk, and no later flush writes it. A power loss ends
   * this.
   */
  get cacheIsAhead(): boolean {
    return this.#cacheIsAhead;
  }

  healFaults(): void {
    this.#slowFactor = 1;
    this.#hangUntilMs = 0;
    this.#spaceLeft = Number.POSITIVE_INFINITY;
    this.#flushesToFail.length = 0;
    this.#readsToFail = 0;
    this.#writesToFail.length = 0;
  }

  /** What a running process reads. */
  read(path: string, position: number, length: number): Uint8Array | DiskError {
    const file = this.names.file(path);
    if (file === undefined) return missing(path);
    if (this.#readsToFail === 0) return file.volatile.read(position, length);
    this.#readsToFail--;
    this.#fail(true);
    this.#counters.add('disk.readError');
    return { code: 'IO', message: `read of ${path} failed: EIO (simulated)` };
  }

  /** Only the process has ended. Unflushed changes can still be read, and may still be lost. */
  processEnded(): void {
    this.#failed = false;
    this.#rebootWanted = false;
  }

  losePower(mode: CrashMode): void {
    this.processEnded();
    this.#cacheIsAhead = false;
    const { lost, torn } = this.names.crash(this.#random, mode);
    if (lost > 0) this.#counters.add('disk.lostChange', lost);
    if (torn > 0) this.#counters.add('disk.tornWrite', torn);
  }

  durationOf(kind: DiskOp['kind'] | 'read'): number {
    const { writeMs, flushMs, readMs } = this.#parameters;
    const min = kind === 'read' ? readMs : kind === 'flush' || kind === 'flushDirectory' ? flushMs : writeMs;
    const ms = Math.min(SLOWEST_OP_MS, heavyTail(this.#latency, min, LONGEST_OP_MS) * this.#slowFactor);
    const hangs = this.#hangUntilMs - this.#timeline.nowMs;
    if (hangs > 0) this.#counters.add('disk.hung');
    return hangs > 0 ? hangs + ms : ms;
  }

  /**
   * Begins an operation. Changes are visible at once. The data that a flush covers is fixed now, and durable when
   * `complete` is called.
   */
  begin(op: DiskOp): Begun {
    this.beforeOp(op);
    switch (op.kind) {
      case 'write':
        return this.#write(op.path, op.position, op.chunks);
      case 'preallocate': {
        const file = this.#openOrCreate(op.path);
        if (!this.#takeSpace(file, op.to)) return { error: noSpace(op.path) };
        if (op.to > op.from) file.zero(op.from, op.to);
        return DONE;
      }
      case 'truncate': {
        const file = this.names.file(op.path);
        if (file === undefined) return { error: missing(op.path) };
        file.truncate(op.size);
        return DONE;
      }
      case 'flush':
        return this.#flush(op.path);
      case 'rename':
        return this.names.rename(op.from, op.to) ? DONE : { error: missing(op.from) };
      case 'remove':
        this.names.remove(op.path); // removing a missing file succeeds
        return DONE;
      case 'makeDirectory':
        this.names.makeDirectory(op.path);
        return DONE;
      case 'flushDirectory': {
        const mark = this.names.mark();
        return { complete: () => this.names.flushed(op.path, mark) };
      }
    }
  }

  #write(path: string, position: number, chunks: readonly Uint8Array[]): Begun {
    const file = this.#openOrCreate(path);
    // One write call is one change. It may be torn anywhere, even between its chunks.
    const whole = Buffer.concat(chunks);
    if (!this.#takeSpace(file, position + whole.length)) return { error: noSpace(path) };
    const failing = this.#writesToFail.shift();
    if (failing !== undefined) return { error: this.#failWrite(path, file, position, whole, failing) };
    file.write(position, whole);
    return DONE;
  }

  #failWrite(
    path: string,
    file: SimFile,
    position: number,
    whole: Uint8Array,
    { code, place }: FailingWrite,
  ): DiskError {
    file.write(position, whole.subarray(0, Math.floor(place * whole.length)));
    this.#counters.add(`disk.shortWrite.${code}`);
    if (code === 'NO_SPACE') return noSpace(path);
    this.#fail(true);
    return { code, message: `write to ${path} failed: EIO (simulated)` };
  }

  #fail(reboots: boolean): void {
    this.#failed = true;
    this.#rebootWanted ||= reboots;
  }

  #flush(path: string): Begun {
    const file = this.names.file(path);
    if (file === undefined) return { error: missing(path) };
    // The quorum state is flushed with a temporary name, and then renamed.
    const failing = this.#flushesToFail.find((wanted) => wanted.path === null || path.startsWith(wanted.path));
    if (failing !== undefined) {
      this.#flushesToFail.splice(this.#flushesToFail.indexOf(failing), 1);
      this.#cacheIsAhead = true;
      file.flushFailed(this.#random);
      if (failing.code === 'NO_SPACE') {
        this.#counters.add('disk.flushWithoutSpace');
        return { error: noSpace(path) };
      }
      this.#fail(failing.reboots);
      this.#counters.add('disk.flushError');
      return { error: { code: 'IO', message: `flush of ${path} failed: EIO (simulated)` } };
    }
    const mark = file.mark();
    return { complete: () => file.flushed(mark) };
  }

  #openOrCreate(path: string): SimFile {
    return this.names.file(path) ?? this.names.create(path);
  }

  #takeSpace(file: SimFile, end: number): boolean {
    const growth = end - file.volatile.size;
    if (growth <= 0) return true;
    if (growth > this.#spaceLeft) {
      this.#counters.add('disk.noSpace');
      return false;
    }
    this.#spaceLeft -= growth;
    return true;
  }
}

const DONE = { complete: (): void => {} };

function missing(path: string): DiskError {
  return { code: 'IO', message: `${path}: no such file` };
}

function noSpace(path: string): DiskError {
  return { code: 'NO_SPACE', message: `${path}: no space left on the device (simulated)` };
}
