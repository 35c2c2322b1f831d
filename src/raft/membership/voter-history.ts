/**
 * The voter set and kraft.version at each point of the log, so that truncating the log undoes a change of voters.
 *
 * Invariants:
 * 1. Entries are in log order. Those from the bootstrap snapshot have offset -1.
 */
import { assert } from '../../base/assert.ts';
import type { NodeId } from '../../base/ids.ts';
import type { ControlRecord, KRaftVersionRecord, VotersRecord } from '../records.ts';
import { type Endpoint, type ReplicaKey, sameEndpoints, type VoterSet, voterWithId } from './voters.ts';

/** A control record about voters or kraft.version, with its offset; -1: from the bootstrap snapshot. */
export interface PlacedControlRecord {
  readonly offset: number;
  readonly record: KRaftVersionRecord | VotersRecord;
}

const NO_VOTERS: VoterSet = [];

/** What the log's control records say about voters and kraft.version, newest last. */
export class VoterHistory {
  #entries: PlacedControlRecord[] = [];
  #voters: VoterSet = NO_VOTERS;
  #votersBefore: VoterSet = NO_VOTERS;
  #removed: readonly ReplicaKey[] = [];
  #votersOffset: number | null = null;
  #kraftVersion = 0;

  constructor(records: readonly PlacedControlRecord[]) {
    this.reset(records);
  }

  /** The current voters: those of the newest record, committed or not. */
  get voters(): VoterSet {
    return this.#voters;
  }

  /** The voters before the current ones. */
  get votersBefore(): VoterSet {
    return this.#votersBefore;
  }

  /** Voters that an operator removed, according to the newest record. */
  get removed(): readonly ReplicaKey[] {
    return this.#removed;
  }

  /** The offset of the record with the current voters; -1: bootstrap snapshot; null: there are no voters. */
  get votersOffset(): number | null {
    return this.#votersOffset;
  }

  get kraftVersion(): number {
    return this.#kraftVersion;
  }

  /** The newest voters in a record of the log before `offset`. */
  writtenBefore(offset: number): VoterSet {
    for (const { offset: at, record } of this.#entries.toReversed())
      if (at >= 0 && at < offset && record.kind === 'Voters') return record.voters;
    return NO_VOTERS;
  }

  /** Whether a record names an endpoint of this voter that is not among its present `endpoints`. */
  hasMoved(id: NodeId, endpoints: readonly Endpoint[]): boolean {
    const isGone = (old: Endpoint): boolean => !endpoints.some((present) => sameEndpoints([old], [present]));
    return this.#entries.some(
      ({ record }) => record.kind === 'Voters' && voterWithId(record.voters, id)?.endpoints.some(isGone) === true,
    );
  }

  /**
   * Whether a leader wrote the voters here, after its LeaderChange. Those of a snapshot all have the offset before its
   * end.
   */
  isWrittenOutAt(offset: number): boolean {
    const kindsAt = (at: number): string =>
      this.#entries
        .filter((entry) => entry.offset === at)
        .map(({ record }) => record.kind)
        .join();
    return kindsAt(offset) === 'KRaftVersion' && kindsAt(offset + 1) === 'Voters';
  }

  /** Notes a control record that was appended at `offset`. */
  noteAppend(offset: number, record: ControlRecord): void {
    if (record.kind === 'LeaderChange') return;
    const last = this.#entries.at(-1);
    assert(
      last === undefined || offset >= last.offset,
      `voter-history invariant 1: offset ${offset} cannot follow ${last?.offset}`,
    );
    this.#entries.push({ offset, record });
    this.#derive();
  }

  /** Notes that the log was truncated to `endOffset`. */
  truncate(endOffset: number): void {
    if ((this.#entries.at(-1)?.offset ?? -1) < endOffset) return;
    this.#entries = this.#entries.filter((entry) => entry.offset < endOffset);
    this.#derive();
  }

  /** Notes that the log was replaced by one that contains `records`. */
  reset(records: readonly PlacedControlRecord[]): void {
    this.#entries = [];
    for (const { offset, record } of records) this.noteAppend(offset, record);
    this.#derive();
  }

  #derive(): void {
    this.#voters = NO_VOTERS;
    this.#votersBefore = NO_VOTERS;
    this.#removed = [];
    this.#votersOffset = null;
    this.#kraftVersion = 0;
    for (const { offset, record } of this.#entries) {
      if (record.kind === 'Voters') {
        this.#votersBefore = this.#voters;
        this.#voters = record.voters;
        this.#removed = record.removed;
        this.#votersOffset = offset;
      } else {
        this.#kraftVersion = record.kraftVersion;
      }
    }
  }
}
