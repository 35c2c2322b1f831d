/**
 * A file as the process sees it (volatile) and as it would be after a power loss (durable), with the changes between
 * the two. Invariants:
 * 1. volatile = durable with all pending changes applied in order (until a flush has failed).
 * 2. Only a flush, a synchronous write, or chance in a crash, makes a change durable.
 * 3. After a lost truncation, a crash keeps no later change by chance: journaling file systems order changes of the
 *    size, and the truncation was to remove the bytes after it.
 */
import type { Random } from '../../../src/base/random.ts';
import { ByteImage } from './byte-image.ts';
import { chance } from './random-streams.ts';

type Change =
  | { readonly kind: 'write'; readonly position: number; readonly bytes: Uint8Array; readonly isDurable?: true }
  | { readonly kind: 'zero'; readonly from: number; readonly to: number }
  | { readonly kind: 'resize'; readonly size: number };

/** What a crash does to unflushed changes. */
export type CrashMode =
  /** None survives. */
  | 'lost'
  /** All survive, because the kernel had just written them. */
  | 'kept'
  /** The first few survive, and the next one is torn at any byte. */
  | 'prefix'
  /** Each change survives, is lost or is torn independently. */
  | 'scattered';

export const CRASH_MODES: readonly CrashMode[] = ['lost', 'kept', 'prefix', 'scattered'];

const SECTOR = 512;

export class SimFile {
  #volatile = new ByteImage();
  #durable = new ByteImage();
  readonly #pending: Change[] = [];
  #dropped = 0;

  /** What a running process reads. */
  get volatile(): ByteImage {
    return this.#volatile;
  }

  /** The minimum that a power loss would leave. */
  get durable(): ByteImage {
    return this.#durable;
  }

  /** Another file with the durable data of this one. */
  copyOfDurable(): SimFile {
    const copy = new SimFile();
    copy.#durable = this.#durable.copy();
    copy.#volatile = this.#durable.copy();
    return copy;
  }

  write(position: number, bytes: Uint8Array): void {
    this.#change({ kind: 'write', position, bytes });
  }

  /** A write with O_DSYNC: it survives every crash, but does not make earlier changes durable. */
  writeDurably(position: number, bytes: Uint8Array): void {
    this.#change({ kind: 'write', position, bytes, isDurable: true });
  }

  zero(from: number, to: number): void {
    this.#change({ kind: 'zero', from, to });
  }

  truncate(size: number): void {
    this.#change({ kind: 'resize', size });
  }

  /** Identifies the changes made so far, for {@link flushed}. */
  mark(): number {
    return this.#dropped + this.#pending.length;
  }

  /** The changes up to `mark` are now durable. */
  flushed(mark: number): void {
    const count = Math.max(0, mark - this.#dropped);
    for (const change of this.#pending.splice(0, count)) apply(this.#durable, change);
    this.#dropped += count;
  }

  /**
   * A flush failed. As on Linux, each page may or may not have been written, but all count as clean. No later flush
   * writes the missing ones, although the running machine can still read them.
   */
  flushFailed(random: Random): void {
    for (const change of this.#pending) {
      if (change.kind === 'resize' || chance(random, 0.5)) apply(this.#durable, change);
    }
    this.#dropped += this.#pending.length;
    this.#pending.length = 0;
  }

  /**
   * Decides what survives a power loss. After that, all data is durable. Returns how many changes were lost and torn.
   */
  crash(random: Random, mode: CrashMode): { readonly lost: number; readonly torn: number } {
    let lost = 0;
    let torn = 0;
    const keep = mode === 'prefix' ? random.nextInt(this.#pending.filter((one) => !isDurable(one)).length + 1) : 0;
    let index = 0;
    let isTruncationLost = false;
    for (const change of this.#pending) {
      const fate = isDurable(change) ? 'kept' : isTruncationLost ? 'lost' : fateOf(random, mode, index++, keep);
      if (fate === 'kept') apply(this.#durable, change);
      else if (change.kind === 'resize') {
        lost++;
        isTruncationLost = true; // invariant 3
      } else if (fate === 'torn') {
        torn++;
        tear(this.#durable, change, random, mode);
      } else lost++;
    }
    this.#dropped += this.#pending.length;
    this.#pending.length = 0;
    this.#volatile = this.#durable.copy();
    return { lost, torn };
  }

  #change(change: Change): void {
    this.#pending.push(change);
    apply(this.#volatile, change);
  }
}

function isDurable(change: Change): boolean {
  return change.kind === 'write' && change.isDurable === true;
}

function fateOf(random: Random, mode: CrashMode, index: number, keep: number): 'kept' | 'lost' | 'torn' {
  switch (mode) {
    case 'lost':
      return 'lost';
    case 'kept':
      return 'kept';
    case 'prefix':
      return index < keep ? 'kept' : index === keep ? 'torn' : 'lost';
    case 'scattered': {
      const draw = random.nextInt(3);
      return draw === 0 ? 'kept' : draw === 1 ? 'lost' : 'torn';
    }
  }
}

function apply(image: ByteImage, change: Change): void {
  switch (change.kind) {
    case 'write':
      image.write(change.position, change.bytes);
      break;
    case 'zero':
      image.zero(change.from, change.to);
      break;
    case 'resize':
      image.resize(change.size);
      break;
  }
}

/** Only a part of the change reaches the disk: a prefix of any length, or any set of sectors. */
function tear(image: ByteImage, change: Exclude<Change, { kind: 'resize' }>, random: Random, mode: CrashMode): void {
  const from = change.kind === 'write' ? change.position : change.from;
  const to = change.kind === 'write' ? change.position + change.bytes.length : change.to;
  const put = (start: number, end: number): void => {
    if (change.kind === 'write') image.write(start, change.bytes.subarray(start - from, end - from));
    else image.zero(start, end);
  };
  if (to <= from) return;
  if (mode === 'prefix' || chance(random, 0.5)) {
    put(from, from + random.nextInt(to - from));
    return;
  }
  for (let at = from; at < to;) {
    const next = Math.min(to, at - (at % SECTOR) + SECTOR);
    if (chance(random, 0.5)) put(at, next);
    at = next;
  }
}
