/** What an observer received, as data, and the problems in it. */
import { createHash } from 'node:crypto';
import type { OffsetAndEpoch } from '../../../src/base/ids.ts';
import { checkBatch } from '../../../src/schema/bytes/batch.ts';
import { transactionMark } from '../../../src/schema/bytes/transaction-mark.ts';
import { LogMarks } from '../../sim/oracles/log-marks.ts';

/** From this byte on, a batch is the same on every node. */
const SHARED_FROM = 24;

export interface SeenBatch {
  readonly baseOffset: number;
  readonly endOffset: number;
  readonly epoch: number;
  readonly digest: string;
}

/** What one observer has read of the log, in one or more streams. */
export class SeenStream {
  readonly name: string;
  readonly batches: SeenBatch[] = [];
  readonly problems: string[] = [];
  /** Snapshots that it received at the beginning, or in place of deleted log. */
  readonly snapshots: { readonly id: OffsetAndEpoch; readonly digest: string }[] = [];
  streams = 0;
  #position: OffsetAndEpoch | null = null;
  #from = '';
  #stableEnd = 0;
  #marks = new LogMarks();
  #snapshot: { readonly id: OffsetAndEpoch; readonly hash: ReturnType<typeof createHash> } | null = null;

  constructor(name: string) {
    this.name = name;
  }

  /** The end of what it has received; null: nothing. */
  get position(): OffsetAndEpoch | null {
    return this.#position;
  }

  /** A new stream begins at its position. */
  opens(from: string): void {
    this.streams++;
    this.#from = from;
    this.#stableEnd = 0;
    this.#snapshot = null;
  }

  snapshotBegins(id: OffsetAndEpoch): void {
    if (this.#position !== null && id.offset < this.#position.offset) {
      this.#wrong(`the snapshot at ${id.offset} lies before the position ${this.#position.offset}`);
    }
    this.#snapshot = { id, hash: createHash('sha1') };
  }

  snapshotChunk(bytes: Uint8Array): void {
    if (this.#snapshot === null) this.#wrong('a snapshot chunk arrived before the start of the snapshot');
    this.#snapshot?.hash.update(bytes);
  }

  snapshotEnds(): void {
    if (this.#snapshot === null) {
      this.#wrong('a snapshot ends that did not begin');
      return;
    }
    const { id, hash } = this.#snapshot;
    this.snapshots.push({ id, digest: hash.digest('hex') });
    this.#position = id;
    this.#marks = new LogMarks();
    this.#snapshot = null;
  }

  takes(batches: readonly Uint8Array[], stableEnd: number): void {
    if (this.#snapshot !== null) this.#wrong('batches come inside a snapshot');
    for (const bytes of batches) {
      const { baseOffset, endOffset, epoch } = checkBatch(bytes);
      const expected = this.#position?.offset ?? 0;
      if (baseOffset !== expected) this.#wrong(`a batch at ${baseOffset} where ${expected} is next`);
      if (endOffset > stableEnd) this.#wrong(`a batch to ${endOffset}, above the stable end ${stableEnd}`);
      if (epoch < (this.#position?.epoch ?? 0)) this.#wrong(`epoch ${epoch} at ${baseOffset} after a later one`);
      if (!this.#marks.take(transactionMark(bytes))) this.#wrong(`a transaction mark at ${baseOffset} has no pair`);
      const digest = createHash('sha1').update(bytes.subarray(SHARED_FROM)).digest('hex');
      this.batches.push({ baseOffset, endOffset, epoch, digest });
      this.#position = { offset: endOffset, epoch };
    }
    if (stableEnd < this.#stableEnd) this.#wrong(`the stable end goes from ${this.#stableEnd} back to ${stableEnd}`);
    this.#stableEnd = stableEnd;
    if (this.#position?.offset === stableEnd && this.#marks.isOpen) {
      this.#wrong(`the stable end ${stableEnd} lies inside a transaction`);
    }
  }

  failed(code: string, message: string): void {
    this.#wrong(`${code}: ${message}`);
  }

  #wrong(what: string): void {
    this.problems.push(`${this.name}, from ${this.#from}: ${what}`);
  }
}

// Checks that all streams are parts of one log.

/**
 * Returns the problems as text. `whole`: the log of each controller at the end, read from the beginning. It must have
 * everything that an observer ever received, byte for byte. The caller has to check how far each controller was read.
 */
export function checkStreams(whole: readonly SeenStream[], observers: readonly SeenStream[]): readonly string[] {
  const problems = [...whole, ...observers].flatMap((stream) => stream.problems);
  const [reference, ...others] = whole;
  if (reference === undefined) return ['no controller was read'];
  const log = new Map(reference.batches.map((batch) => [batch.baseOffset, batch]));
  const startOffset = reference.batches[0]?.baseOffset ?? 0;
  const endOffset = reference.batches.at(-1)?.endOffset ?? 0;
  for (const other of others) {
    const theirs = other.batches.find(
      (batch) => batch.baseOffset < endOffset && !isSame(log.get(batch.baseOffset), batch),
    );
    if (theirs !== undefined) problems.push(differs(reference.name, other.name, log.get(theirs.baseOffset), theirs));
    const begins = [reference, other].map(({ snapshots }) => JSON.stringify(snapshots));
    if (begins[0] !== begins[1])
      problems.push(`${reference.name} begins with ${begins[0]}, ${other.name} with ${begins[1]}`);
  }
  for (const { name, batches } of observers) {
    const seen = batches.find((batch) => batch.baseOffset >= startOffset && !isSame(log.get(batch.baseOffset), batch));
    if (seen !== undefined) problems.push(differs(reference.name, name, log.get(seen.baseOffset), seen));
  }
  return problems;
}

function isSame(a: SeenBatch | undefined, b: SeenBatch): boolean {
  return a !== undefined && a.endOffset === b.endOffset && a.epoch === b.epoch && a.digest === b.digest;
}

function differs(at: string, name: string, kept: SeenBatch | undefined, seen: SeenBatch): string {
  const place = (batch: SeenBatch): string => `[${batch.baseOffset}, ${batch.endOffset}) of epoch ${batch.epoch}`;
  const is = kept === undefined ? 'nothing there' : `${place(kept)}, ${kept.digest}`;
  return `${name} saw ${place(seen)}, ${seen.digest}; ${at} has ${is} at the end`;
}
