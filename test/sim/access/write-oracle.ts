/** Checks each committed batch against the rights of the client that caused it (A1). */
import type { Outcome } from '../../../src/controller/outcome.ts';
import { type MetadataRecord, totalOffsetSpan } from '../../../src/metadata/records.ts';
import type { DecodedBatch } from '../../../src/schema/bytes/batch.ts';
import type { Counters } from '../counters.ts';
import { type Call, callText } from './calls.ts';
import type { History } from './history.ts';
import { broken } from './invariants.ts';
import { needsOf, needsOfRecord } from './needs.ts';
import { has, type Right, rightText } from './rights.ts';
import { ROOT } from './users.ts';

export class WriteOracle {
  readonly #history: History;
  readonly #counters: Counters;
  /** By the epoch and the offset of their first batch. */
  readonly #authors = new Map<string, Call>();
  /** The author of the last batch; null: the controller has written it by itself. */
  #author: Call | null = null;
  #voters: number;

  constructor(history: History, counters: Counters, voters: number) {
    this.#history = history;
    this.#counters = counters;
    this.#voters = voters;
  }

  /** A handler has decided a command. Its records, if any are written, begin at `offset`. */
  decided(call: Call, epoch: number, offset: number, outcome: Outcome): void {
    if (outcome.kind === 'failed' || (outcome.kind === 'records' && outcome.records.length === 0)) return;
    this.#authors.set(`${epoch}:${offset}`, call);
    if (outcome.kind === 'transaction')
      this.#authors.set(`${epoch}:${offset + totalOffsetSpan(outcome.before ?? [])}`, call);
  }

  /** Consensus has appended a change of the voters at this offset. */
  changedVoters(call: Call, epoch: number, offset: number): void {
    this.#authors.set(`${epoch}:${offset}`, call);
  }

  /** Call this before the batch takes effect in the history. */
  committed(batch: DecodedBatch): void {
    const { epoch, baseOffset } = batch.header;
    const author = this.#authors.get(`${epoch}:${baseOffset}`) ?? null;
    if (batch.kind === 'control') {
      const count = batch.records.findLast((record) => record.kind === 'Voters')?.voters.length ?? this.#voters;
      if (count !== this.#voters) this.#check(author, baseOffset, []);
      this.#voters = count;
      return;
    }
    if (!this.#history.isInTransaction) this.#author = author;
    else this.#counters.add('write.inTransaction');
    const { records } = batch.batch;
    const needsAuthor = records.some(({ kind }) => ONLY_BY_CLIENTS.includes(kind));
    if (this.#author !== null || needsAuthor) this.#check(this.#author, baseOffset, records);
  }

  #check(author: Call | null, offset: number, records: readonly MetadataRecord[]): void {
    if (author === null) throw broken('A1', `no client has requested the records at offset ${offset}`);
    const { request, user } = author;
    const before = this.#history.latest;
    const rights: readonly Right[] = [
      ...needsOf(request, before, user).whole,
      ...records.flatMap((record) => needsOfRecord(request, record, before)),
    ];
    const missing = rights.find((right) => !has(before, user, right));
    if (missing !== undefined)
      throw broken('A1', `${callText(author)} has written at offset ${offset}, without ${rightText(missing)}`);
    if (user === ROOT) return;
    this.#counters.add('check.A1');
    this.#counters.add(`wrote.${request.kind}`);
  }
}

/** These must have an author. So the oracle cannot pass only because it has lost track of the authors. */
const ONLY_BY_CLIENTS: readonly MetadataRecord['kind'][] = [
  'AccessControlEntry',
  'RemoveAccessControlEntry',
  'Topic',
  'RemoveTopic',
  'ClientQuota',
  'UserScramCredential',
  'RegisterBroker',
  'ProducerIds',
];
