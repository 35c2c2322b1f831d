/** Remembers the records of Kafka that the state lacks, each for as long as its cause lasts. */
import type { MetadataState } from '../../metadata/metadata-state.ts';

export interface UnusableRecord {
  /** A clause that names the record and its offset. */
  readonly problem: string;
  /** A clause in the imperative. */
  readonly cure: string;
}

/** Where a record is. All records of a snapshot have the offset at which it ends. */
export interface RecordPlace {
  readonly offset: number;
  readonly isInSnapshot: boolean;
}

export const LATER_RELEASE = 'use a release of Quorate that supports this Kafka';

export class UnusableRecords {
  readonly #state: MetadataState;
  readonly #bySubject = new Map<string, UnusableRecord>();

  /** A rollback of the state also undoes the changes here. */
  constructor(state: MetadataState) {
    this.#state = state;
  }

  /** null: the state lacks nothing. */
  get first(): UnusableRecord | null {
    return this.#bySubject.values().next().value ?? null;
  }

  /** `subject`: what the record is about, such as one broker. Only the first record about a subject is kept. */
  add(subject: string, { offset, isInSnapshot }: RecordPlace, why: string, cure: string): void {
    if (this.#bySubject.has(subject)) return;
    const where = isInSnapshot
      ? `a record in Kafka's snapshot at offset ${offset}`
      : `Kafka's record at offset ${offset}`;
    this.#state.onUndo(offset, () => this.#bySubject.delete(subject));
    this.#bySubject.set(subject, { problem: `${where} cannot be used: ${why}`, cure });
  }

  /** A later record has replaced or removed the subject as a whole. */
  remove(subject: string, { offset }: RecordPlace): void {
    const previous = this.#bySubject.get(subject);
    if (previous === undefined) return;
    this.#state.onUndo(offset, () => this.#bySubject.set(subject, previous));
    this.#bySubject.delete(subject);
  }
}
