/**
 * Replays the committed log: applies each batch or transaction to its own state, and lets all invariants on records
 * check it. {@link EqualImages} compares the result with the states of nodes and brokers.
 */
import { messageOf } from '../../../src/base/error.ts';
import type { NodeId, OffsetAndEpoch } from '../../../src/base/ids.ts';
import { expandRecord } from '../../../src/metadata/expand-record.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { type MetadataRecord, offsetSpan } from '../../../src/metadata/records.ts';
import { transactionMarkOf } from '../../../src/metadata/transaction-filter.ts';
import { decodeBatch } from '../../../src/schema/bytes/batch.ts';
import type { AnyControlRecord } from '../../../src/schema/bytes/control-records.ts';
import { violations } from '../../metadata/invariants.ts';
import type { EqualImages } from './equal-images.ts';
import type { History, KnownBatch } from './history.ts';
import { isSampled, type NodeView, Oracle, type PlacedRecord, RecordOracle, Violation } from './oracle.ts';
import type { VoterChanges } from './voter-invariants.ts';

type RecordsBatch = Extract<ReturnType<typeof decodeBatch>, { kind: 'records' }>['batch'];

export class CommittedReplay extends Oracle {
  readonly id = 'M20';
  readonly invariant = 'committed transaction marks pair up, and every committed record can be replayed';
  readonly state: MetadataState = new MetadataState();
  readonly #history: History;
  readonly #images: EqualImages;
  /** Grouped by the hooks that they implement. */
  readonly #before: readonly RecordOracle<unknown>[];
  readonly #after: readonly RecordOracle<unknown>[];
  readonly #ofUnits: readonly RecordOracle<unknown>[];
  readonly #controlRecordCheck: ControlRecordCheck;
  #done = 0;
  #epoch = 0;
  /** The batches of the open transaction; null: none. */
  #open: RecordsBatch[] | null = null;

  constructor(
    history: History,
    images: EqualImages,
    oracles: readonly RecordOracle<unknown>[],
    controlRecordCheck: ControlRecordCheck,
  ) {
    super();
    this.#history = history;
    this.#images = images;
    const base = RecordOracle.prototype;
    this.#before = oracles.filter((oracle) => oracle.before !== base.before);
    this.#after = oracles.filter((oracle) => oracle.after !== base.after);
    this.#ofUnits = oracles.filter((oracle) => oracle.unit !== base.unit);
    this.#controlRecordCheck = controlRecordCheck;
  }

  override afterEvent(_node: NodeView): void {
    this.#catchUp();
  }

  #catchUp(): void {
    while (this.#done < this.#history.size) {
      const batch = this.#history.committed(this.#done++);
      if (batch !== undefined) this.#take(batch);
    }
  }

  /**
   * The log starts again with a snapshot of `begun`. That is the committed state, except that some producer ids are
   * skipped.
   */
  restarted({ offset: end, epoch }: OffsetAndEpoch, begun: MetadataState): void {
    this.#catchUp();
    this.#epoch = epoch;
    const { nextProducerId } = begun.producerIds;
    const records: MetadataRecord[] =
      nextProducerId === null ? [] : [{ kind: 'ProducerIds', brokerId: 0, brokerEpoch: 0, nextProducerId }];
    this.#applyAll({ records, baseOffset: end - 1, epoch, appendTimeMs: 0 }, end - 1);
    this.state.advanceTo(end);
    for (const oracle of this.#ofUnits) oracle.unit(records, this.state);
    this.#images.compareReplay(this.state, epoch);
    this.#images.compareReplay(begun, epoch);
  }

  #take(known: KnownBatch): void {
    if (known.bytes.length === 0) {
      // A new log began, without the incomplete transaction.
      this.#open = null;
      return;
    }
    // A leader returns to this state when it loses leadership, so always compare it.
    if (known.epoch !== this.#epoch && this.#open === null && this.#epoch > 0)
      this.#images.compareReplay(this.state, this.#epoch);
    this.#epoch = known.epoch;
    const decoded = decodeBatch(known.bytes);
    if (decoded.kind === 'control') {
      this.#controlRecordCheck.committed(known, decoded.records);
      if (this.#open === null) this.state.advanceTo(known.end);
      return;
    }
    this.#controlRecordCheck.committed(known, []);
    const { batch } = decoded;
    const mark = transactionMarkOf(batch.records);
    const open = this.#open;
    if (mark !== 'none') this.#checkMark(mark, open !== null, batch);
    if (mark === 'begin') this.#open = [batch];
    else if (mark === 'none' && open !== null) open.push(batch);
    else if (mark === 'abort') {
      this.#open = null;
      this.state.advanceTo(known.end);
    } else {
      this.#open = null;
      this.#unit([...(open ?? []), batch], known);
    }
  }

  #checkMark(mark: string, isOpen: boolean, batch: RecordsBatch): void {
    if (batch.records.length > 1) this.fail(`the batch at ${batch.baseOffset} has more than its mark '${mark}'`);
    if ((mark === 'begin') === isOpen) {
      this.fail(`the mark '${mark}' at ${batch.baseOffset} ${isOpen ? 'comes inside' : 'is of no'} transaction`);
    }
  }

  #unit(batches: readonly RecordsBatch[], last: KnownBatch): void {
    const unitStart = batches[0]?.baseOffset ?? last.base;
    for (const batch of batches) this.#applyAll(batch, unitStart);
    const records = batches.flatMap((batch) => batch.records);
    for (const oracle of this.#ofUnits) oracle.unit(records, this.state);
    if (!isSampled(this.state)) return;
    const found = violations(this.state);
    if (found.length > 0) throw invariantViolation(found, `committed, at ${last.end}`);
    this.#images.compareReplay(this.state, last.epoch);
  }

  #applyAll(
    {
      records,
      baseOffset,
      epoch,
      appendTimeMs,
    }: Pick<RecordsBatch, 'records' | 'epoch' | 'appendTimeMs'> & { readonly baseOffset: number },
    unitStart: number,
  ): void {
    let offset = baseOffset;
    for (const record of records) {
      const singles = expandRecord(record).map((single, index): PlacedRecord => {
        return { record: single, offset: offset + index, epoch, appendTimeMs, unitStart };
      });
      for (const oracle of this.#before) for (const placed of singles) oracle.before(placed, this.state);
      try {
        this.state.apply(record, offset);
      } catch (error) {
        throw new Violation('M25', 'no record is committed that cannot be replayed', messageOf(error));
      }
      for (const oracle of this.#after) for (const placed of singles) oracle.after(placed, this.state);
      offset += offsetSpan(record);
    }
  }
}

/** The violation for the result of {@link violations}, with the number of the first. */
export function invariantViolation(found: readonly string[], where: string): Violation {
  const number = /^M\d+/.exec(found[0] ?? '')?.[0] ?? 'M*';
  return new Violation(
    number,
    'the numbered invariants of metadata hold after every batch',
    `${where}: ${found.join('; ')}`,
  );
}

/**
 * Each epoch of the committed log begins with a LeaderChange of the node that led it. So no other node wrote its
 * records.
 */
export class ControlRecordCheck {
  readonly id = 'M28';
  readonly invariant = 'each epoch of the log opens with the change of leader that began it, and has no other';
  readonly #leaderOf: (epoch: number) => number | null;
  readonly #voterChanges: VoterChanges;
  #epoch = 0;

  /** `leaderOf` returns the node that was seen as leader of an epoch; null: none. */
  constructor(leaderOf: (epoch: number) => number | null, voterChanges: VoterChanges) {
    this.#leaderOf = leaderOf;
    this.#voterChanges = voterChanges;
  }

  committed(batch: KnownBatch, records: readonly AnyControlRecord[]): void {
    this.#voterChanges.written(batch, records);
    const isNewEpoch = batch.epoch !== this.#epoch;
    this.#epoch = batch.epoch;
    const changes = records.flatMap((record, index) => (record.kind === 'LeaderChange' ? [{ record, index }] : []));
    const first = changes[0];
    if (isNewEpoch && first?.index !== 0) this.#fail(batch, 'it opens an epoch without a change of leader');
    if (!isNewEpoch && first !== undefined) this.#fail(batch, 'it has a change of leader within an epoch');
    if (changes.length > 1) this.#fail(batch, 'it has two changes of leader');
    if (first === undefined) return;
    // A node that learns of a newer epoch in the turn that elected it is never seen as leader.
    const leader = this.#leaderOf(batch.epoch) ?? first.record.leaderId;
    if (first.record.leaderId !== leader) {
      this.#fail(batch, `it names ${first.record.leaderId} as leader; ${leader} was seen to lead the epoch`);
    }
  }

  #fail(batch: KnownBatch, what: string): never {
    throw new Violation(
      this.id,
      this.invariant,
      `the committed batch [${batch.base}, ${batch.end})@${batch.epoch}: ${what}`,
    );
  }
}

/**
 * Standbys are checked at every fourth sampled offset. M22 compares their states with the replay, but not what they
 * derive from them.
 */
const STANDBY_EVERY = 4;

/** Checks states other than the replay of the committed log: uncommitted records, and data that nodes derive. */
export class MetadataInvariants extends Oracle {
  readonly id = 'M*';
  readonly invariant = 'the numbered invariants of metadata hold after every batch, uncommitted ones included';
  readonly #seen = new Map<NodeId, number>();

  override started(node: NodeView): void {
    this.#seen.delete(node.id);
  }

  override afterEvent(node: NodeView): void {
    const end = node.state.appliedEndOffset;
    if (this.#seen.get(node.id) === end) return;
    this.#seen.set(node.id, end);
    if (!isSampled(node.state)) return;
    if (!node.active && (end + node.id) % STANDBY_EVERY !== 0) return;
    const found = violations(node.state);
    if (found.length > 0) throw invariantViolation(found, `node ${node.id} at ${end}`);
  }
}
