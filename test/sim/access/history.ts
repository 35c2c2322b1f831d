/** The ACLs and the topics at each offset of the committed log, replayed from the bytes that the disks were given. */
import type { Uuid } from '../../../src/base/uuid.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { type DecodedBatch, decodeBatch } from '../../../src/schema/bytes/batch.ts';
import type { LoggedBatch } from '../oracles/log-mirror.ts';
import type { NodeView } from '../oracles/oracle.ts';
import type { ListedAcl } from '../oracles/security-model.ts';
import type { Rules } from './rights.ts';

/** It never changes. */
export interface State extends Rules {
  /** It is valid from this offset until the next state. */
  readonly offset: number;
  readonly acls: readonly ListedAcl[];
  /** The names, by id. */
  readonly topics: ReadonlyMap<Uuid, string>;
}

export function exists(state: State, topic: string): boolean {
  return [...state.topics.values()].includes(topic);
}

export class History {
  /** The end of the committed log. */
  endOffset = 0;
  /** The epoch of its last batch. */
  endEpoch = 0;
  /** The batches that any controller has written, by epoch and offset. */
  readonly #written = new Map<string, Uint8Array>();
  readonly #states: State[];
  /** The state within an open transaction, which counts only when that ends. */
  #inTransaction: State | null = null;

  constructor(allowsEveryone: boolean) {
    this.#states = [{ offset: 0, acls: [], topics: new Map(), allowsEveryone }];
  }

  get latest(): State {
    return this.#states.at(-1) as State;
  }

  get isInTransaction(): boolean {
    return this.#inTransaction !== null;
  }

  /** The states at the offsets `from` to `to`, both included. */
  between(from: number, to: number): readonly State[] {
    const indexAt = (offset: number): number => this.#states.findLastIndex((state) => state.offset <= offset);
    return this.#states.slice(indexAt(from), indexAt(to) + 1);
  }

  at(offset: number): State {
    return this.between(offset, offset)[0] as State;
  }

  noteWritten({ epoch, base, bytes }: LoggedBatch): void {
    this.#written.set(`${epoch}:${base}`, bytes);
  }

  /** Replays what this controller knows to be committed. `onBatch` is called before each batch takes effect. */
  catchUp(node: NodeView, onBatch: (batch: DecodedBatch) => void): void {
    while (this.endOffset < (node.raft.highWatermark ?? 0)) {
      const bytes = this.#written.get(`${node.epochAt(this.endOffset)}:${this.endOffset}`);
      if (bytes === undefined) throw new Error(`no disk has got the committed batch at offset ${this.endOffset}`);
      const batch = decodeBatch(bytes);
      onBatch(batch);
      this.endOffset = batch.header.endOffset;
      this.endEpoch = batch.header.epoch;
      if (batch.kind === 'records') this.#replay(batch.batch.records);
    }
  }

  #replay(records: readonly MetadataRecord[]): void {
    let state = this.#inTransaction ?? this.latest;
    let isOpen = this.isInTransaction;
    for (const record of records) {
      if (record.kind === 'BeginTransaction') isOpen = true;
      if (record.kind === 'EndTransaction' || record.kind === 'AbortTransaction') isOpen = false;
      state = record.kind === 'AbortTransaction' ? this.latest : after(state, record);
    }
    this.#inTransaction = isOpen ? state : null;
    if (!isOpen && state !== this.latest) this.#states.push({ ...state, offset: this.endOffset });
  }
}

function after(state: State, record: MetadataRecord): State {
  switch (record.kind) {
    case 'AccessControlEntry':
      return { ...state, acls: [...state.acls, record] };
    case 'RemoveAccessControlEntry':
      return { ...state, acls: state.acls.filter(({ id }) => id !== record.id) };
    case 'Topic':
      return { ...state, topics: new Map(state.topics).set(record.topicId, record.name) };
    case 'RemoveTopic':
      return { ...state, topics: new Map([...state.topics].filter(([topicId]) => topicId !== record.topicId)) };
    default:
      return state;
  }
}
