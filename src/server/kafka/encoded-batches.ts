/**
 * Converts stored batches to Kafka's format, once for all brokers and in small steps, and caches them. Brokers at the
 * end of the log all need the same one.
 */
import type { Containment } from '../../net/budget/containment.ts';
import { convertBatch, type KafkaBatch } from '../../net/kafka/log/stored-batch.ts';
import type { ReleasedBatch } from '../../net/kafka/log/transactions.ts';
import { readBatchHeader } from '../../schema/bytes/batch.ts';
import { containedTurns, type Turns } from './turns.ts';

/** The objects around a small batch take several times its bytes, and an idle cluster writes no others. */
const MAX_BATCHES = 2_048;

type Done = (batch: KafkaBatch | Error) => void;

export type BatchSource = Pick<EncodedBatches, 'get' | 'report' | 'turns'>;

export class EncodedBatches {
  readonly #maxBytes: number;
  /** Schedules the conversion work. */
  readonly turns: Turns;
  /** Reports records that Kafka's format cannot contain. */
  readonly report: (what: readonly string[]) => void;
  /** The least recently used batch comes first. */
  readonly #kept = new Map<string, KafkaBatch>();
  readonly #waiting = new Map<string, Done[]>();
  #bytes = 0;

  constructor(maxBytes: number, turns: Turns, report: (what: readonly string[]) => void) {
    this.turns = turns;
    this.#maxBytes = maxBytes;
    this.report = report;
  }

  /** The cache for one connection. An exception in one of its callbacks ends only that connection. */
  containedBy(containment: Containment): BatchSource {
    return {
      get: (batch, brokerId, done) => this.get(batch, brokerId, containment.around(done)),
      report: this.report,
      turns: containedTurns(containment),
    };
  }

  /** Calls back once, never from within the call. `brokerId`: who reads it. */
  get({ bytes, asNoOps }: ReleasedBatch, brokerId: number, done: Done): void {
    const { baseOffset, epoch, control } = readBatchHeader(bytes);
    // Only control records name controllers, and one of them may have the broker's id.
    const id = `${baseOffset} ${epoch}${asNoOps ? ' aborted' : ''}${control ? ` for ${brokerId}` : ''}`;
    const kept = this.#kept.get(id);
    if (kept !== undefined) {
      this.#kept.delete(id);
      this.#kept.set(id, kept);
      this.turns.defer(() => done(kept));
      return;
    }
    const others = this.#waiting.get(id);
    if (others !== undefined) {
      others.push(done);
      return;
    }
    this.#waiting.set(id, [done]);
    this.#goOn(id, convertBatch(bytes, asNoOps, brokerId));
  }

  /** Does one step in each turn of the event loop, with consensus and heartbeats in between. */
  #goOn(id: string, steps: Generator<undefined, KafkaBatch>): void {
    this.turns.defer(() => {
      try {
        const step = steps.next();
        if (step.done === true) this.#finish(id, step.value);
        else this.#goOn(id, steps);
      } catch (thrown) {
        this.#complete(id, thrown instanceof Error ? thrown : new Error(String(thrown)));
      }
    });
  }

  #finish(id: string, batch: KafkaBatch): void {
    if (batch.leftOut.length > 0) this.report(batch.leftOut);
    this.#kept.set(id, batch);
    this.#bytes += batch.bytes.length;
    for (const [oldest, { bytes }] of this.#kept) {
      if (this.#bytes <= this.#maxBytes && this.#kept.size <= MAX_BATCHES) break;
      this.#kept.delete(oldest);
      this.#bytes -= bytes.length;
    }
    this.#complete(id, batch);
  }

  #complete(id: string, result: KafkaBatch | Error): void {
    const waiting = this.#waiting.get(id) ?? [];
    this.#waiting.delete(id);
    for (const done of waiting) done(result);
  }
}
