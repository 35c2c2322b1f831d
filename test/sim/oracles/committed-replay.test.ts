/** The replay of the committed log, and its snapshots: the smallest history that breaks each invariant. */
import { describe, expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { ONE_UUID, randomUuid } from '../../../src/base/uuid.ts';
import { snapshotPath } from '../../../src/engine/storage/layout.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import { type AnyControlRecord, encodeControlRecords } from '../../../src/schema/bytes/control-records.ts';
import { encodeRecords } from '../../../src/schema/bytes/records.ts';
import { SnapshotEncoder } from '../../../src/schema/bytes/snapshot.ts';
import { sealed } from '../../fixtures/stored.ts';
import { CommittedReplay, ControlRecordCheck } from './committed-replay.ts';
import { PartitionEpochs } from './epoch-invariants.ts';
import { EqualImages } from './equal-images.ts';
import { breaks, Fixture, node } from './fixture.ts';
import { History } from './history.ts';
import { isSampled, type NodeView } from './oracle.ts';
import { SnapshotFiles, SnapshotReplay } from './snapshot-invariants.ts';
import { VoterChanges } from './voter-invariants.ts';

/** A ledger that tests write, with its replay. */
class Ledger {
  readonly history = new History();
  readonly images = new EqualImages(this.history);
  readonly replay = new CommittedReplay(
    this.history,
    this.images,
    [new PartitionEpochs()],
    new ControlRecordCheck((inEpoch) => inEpoch, new VoterChanges([], true, new History())),
  );
  #end = 0;

  commit(...records: MetadataRecord[]): void {
    this.#add(encodeRecords(records), records.length, false, 1);
  }

  control(inEpoch: number, ...records: AnyControlRecord[]): void {
    this.#add(encodeControlRecords(records), records.length, true, inEpoch);
  }

  #add(payload: Uint8Array, count: number, control: boolean, inEpoch: number): void {
    const base = this.#end;
    const bytes = sealed({ baseOffset: base, offsetSpan: count, epoch: inEpoch, recordCount: count, control, payload });
    this.#end += count;
    this.history.commit([
      { base, end: this.#end, epoch: inEpoch, prefix: 0, before: this.history.lastCommitted, bytes },
    ]);
    this.replay.afterEvent(node(1, {}));
  }
}

function leaderChange(leaderId: number): AnyControlRecord {
  return { kind: 'LeaderChange', leaderId, voters: [], grantingVoters: [] };
}

const VERSION: MetadataRecord = { kind: 'FeatureLevel', name: 'metadata.version', level: 21 };
const BEGIN: MetadataRecord = { kind: 'BeginTransaction', name: null };
const END: MetadataRecord = { kind: 'EndTransaction' };
const ABORT: MetadataRecord = { kind: 'AbortTransaction', reason: null };

function opened(): Ledger {
  const ledger = new Ledger();
  ledger.control(1, leaderChange(1));
  return ledger;
}

describe('the replay of the committed log', () => {
  test('reports a nested transaction and an end without a begin, and drops an aborted one (M20)', () => {
    const ledger = opened();
    ledger.commit(BEGIN);
    ledger.commit(VERSION);
    expect(ledger.replay.state.features.metadataVersion).toBe(0);
    breaks('M20', () => ledger.commit(BEGIN));
    const other = opened();
    breaks('M20', () => other.commit(END));
    const aborted = opened();
    aborted.commit(BEGIN);
    aborted.commit(VERSION);
    aborted.commit(ABORT);
    expect(aborted.replay.state.features.metadataVersion).toBe(0);
    aborted.commit(BEGIN);
    aborted.commit(VERSION);
    aborted.commit(END);
    expect(aborted.replay.state.features.metadataVersion).toBe(21);
  });

  test('reports a committed record that cannot be replayed (M25)', () => {
    breaks('M25', () => opened().commit({ kind: 'UnregisterBroker', brokerId: 4, brokerEpoch: 1 }));
  });

  test('reports an epoch whose leader record is missing, wrong, or changed later (M28)', () => {
    breaks('M28', () => new Ledger().commit(VERSION));
    breaks('M28', () => new Ledger().control(1, leaderChange(2)));
    const ledger = opened();
    breaks('M28', () => ledger.control(1, leaderChange(1)));
    opened().control(2, leaderChange(2));
  });

  test('reports a node whose image differs from the replayed log (M22)', () => {
    const ledger = opened();
    ledger.commit(VERSION);
    ledger.images.compareReplay(ledger.replay.state, 1);
    const right = node(1, {}, [1, 1]);
    right.state.apply(VERSION, 1);
    ledger.images.check(right);
    const wrong = node(2, {}, [1, 1]);
    wrong.state.advanceTo(2);
    breaks('M22', () => ledger.images.check(wrong));
  });
});

describe('snapshots', () => {
  /** A disk with a snapshot that is about to get its final name, for a log of two committed batches. */
  function rename(id: { offset: number; epoch: number }, records: readonly MetadataRecord[], durable = true): void {
    const world = new Fixture();
    for (let base = 0; base < 2; base++) world.write(1, base, 1);
    const last = world.history.find(2, 1);
    if (last !== null) world.history.commit(world.history.extension(last) ?? []);
    const images = new EqualImages(world.history);
    const truth = node(2, {}, [1, 1]);
    truth.state.apply(VERSION, 0);
    truth.state.advanceTo(2);
    images.check(truth);
    const encoder = new SnapshotEncoder({
      epoch: id.epoch,
      metadataVersion: 21,
      lastContainedLogTimestampMs: 0,
      endOffset: 0,
      kraftVersion: null,
      voters: null,
    });
    const { names } = world.disk(1);
    const to = snapshotPath({ offset: offset(id.offset), epoch: epoch(id.epoch) });
    const file = names.create(`${to}.part`);
    let position = 0;
    for (const bytes of [encoder.start(), ...(records.length > 0 ? [encoder.add(records)] : []), encoder.finish()]) {
      file.write(position, bytes);
      position += bytes.length;
    }
    if (durable) file.flushed(file.mark());
    new SnapshotFiles({ witness: world, images }).diskOp(1, { kind: 'rename', from: `${to}.part`, to });
  }

  test('reports a snapshot that is uncommitted, not durable, or differs from the log (R12)', () => {
    rename({ offset: 2, epoch: 1 }, [VERSION]);
    breaks('R12', () => rename({ offset: 3, epoch: 1 }, [VERSION]));
    breaks('R12', () => rename({ offset: 2, epoch: 2 }, [VERSION]));
    breaks('R12', () => rename({ offset: 2, epoch: 1 }, [VERSION], false));
    breaks('M22', () => rename({ offset: 2, epoch: 1 }, []));
  });

  test('reports two different snapshots at the same offset (M23)', () => {
    const oracle = new SnapshotReplay();
    const view = node(1, {}, [1]);
    view.state.apply(VERSION, 0);
    oracle.check(view);
    oracle.check(view);
    const other = node(2, {}, [1]);
    other.state.apply({ kind: 'FeatureLevel', name: 'metadata.version', level: 20 }, 0);
    breaks('M23', () => oracle.check(other));
  });
});

test('reports different images at the same offset and epoch (M22)', () => {
  const oracle = new EqualImages(new History());
  const one = node(1, {}, [1]);
  const same = node(2, {}, [1]);
  const other = node(3, {}, [1]);
  const elsewhere = node(3, {}, [2]);
  for (const { state } of [one, same]) state.advanceTo(1);
  for (const { state } of [other, elsewhere]) {
    state.apply({ kind: 'FeatureLevel', name: 'metadata.version', level: 21 }, 0);
  }
  oracle.check(one);
  oracle.check(same);
  oracle.check(elsewhere);
  breaks('M22', () => oracle.check(other));
});

test('reports state that remains after everything was rolled back (M24)', () => {
  const oracle = new EqualImages(new History());
  const view = node(1, {}, []);
  oracle.check(view);
  view.state.features.set('metadata.version', 21);
  breaks('M22', () => oracle.check(view));
});

test('reports a leader that rolls back to a state other than the committed one, at any offset (M24)', () => {
  const withTopics = (id: number, count: number): NodeView => {
    const view = node(id, { role: 'leader' }, []);
    for (let n = 0; n < count; n++) {
      view.state.apply({ kind: 'Topic', name: `t${n}`, topicId: ids[n] ?? ONE_UUID }, n);
    }
    return { ...view, epochAt: () => 1 };
  };
  const random = new SeededRandom(1, 'topics');
  const ids = Array.from({ length: 33 }, () => randomUuid(random));
  const right = withTopics(1, 32);
  const wrong = withTopics(2, 33);
  let end = 40;
  const isAny = (): boolean => [right, wrong].some(({ state }) => isSampled(state));
  const move = (): void => {
    for (const { state } of [right, wrong]) state.advanceTo(end);
  };
  for (move(); isAny(); move()) end++;
  const oracle = new EqualImages(new History());
  oracle.check(right);
  oracle.afterEvent({ ...wrong, active: true });
  breaks('M22', () => oracle.afterEvent({ ...wrong, raft: { ...wrong.raft, epoch: epoch(2) } }));
});
