import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { concatenated } from '../../../src/base/bytes.ts';
import { offset } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { LOG_DIRECTORY, QUORUM_STATE, segmentPath, snapshotPath } from '../../../src/engine/storage/layout.ts';
import type { FileChange, StoredVoter } from '../../../src/migration/follower/core/events.ts';
import { KafkaFiles } from '../../../src/migration/follower/kafka-files.ts';
import { logBatches } from '../../../src/migration/follower/kafka-log.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { batch, bytesOf, NO_OP, snapshot, uuidOf } from './core/kafka-messages.ts';
import { DYNAMIC_STATE, kafkaDisk, STATIC_STATE } from './kafka-disk.ts';

const FIRST_SEGMENT = segmentPath(offset(0));
const LOG = [batch(0, 1), batch(1, 1, [NO_OP, NO_OP]), batch(3, 2)];
const CORRUPT = expect.objectContaining({ code: 'CORRUPT' });

function endsOf(disk: MemoryDisk): readonly number[] {
  return KafkaFiles.open(disk).stored.batches.map(({ endOffset }) => endOffset);
}

function flipByte(disk: MemoryDisk, path: string, position: number): void {
  disk.put(
    path,
    disk.raw(path).map((byte, at) => (at === position ? byte ^ 1 : byte)),
  );
}

describe("opening Kafka's files", () => {
  it.each([
    ['half a batch', batch(4, 2).bytes.subarray(0, 40)],
    ['reserved space', new Uint8Array(5000)],
    ['half a batch in reserved space', concatenated([batch(4, 2).bytes.subarray(0, 40), new Uint8Array(5000)])],
  ])('cuts off %s', (_, tail) => {
    const disk = kafkaDisk([LOG]);
    disk.put(FIRST_SEGMENT, concatenated([bytesOf(LOG), tail]));
    expect(endsOf(disk)).toEqual([1, 3, 4]);
    expect(disk.crash(null).raw(FIRST_SEGMENT)).toEqual(bytesOf(LOG));
  });

  it('flushes what Kafka had only written', () => {
    const disk = kafkaDisk([LOG]);
    disk.runSync([{ kind: 'write', path: segmentPath(offset(4)), position: 0, chunks: [batch(4, 2).bytes] }]);
    KafkaFiles.open(disk);
    expect(endsOf(disk.crash(null))).toEqual([1, 3, 4, 5]);
  });

  it('removes the indexes and the list of epochs, which Kafka builds again', () => {
    const disk = kafkaDisk([LOG]);
    KafkaFiles.open(disk);
    const names = ['00000000000000000000.log', 'quorum-state', 'stand-in-flushed-offset'];
    expect(disk.crash(null).list(LOG_DIRECTORY)).toEqual(names);
  });

  it('returns only the batches after the newest snapshot', () => {
    expect(endsOf(kafkaDisk([LOG.slice(0, 1), LOG.slice(1)], snapshot(3, 1)))).toEqual([4]);
  });

  it('drops a longer log of an older epoch than the snapshot', () => {
    const disk = kafkaDisk([LOG], snapshot(3, 3));
    expect([endsOf(disk), [...logBatches(disk)]]).toEqual([[], []]);
  });

  it('begins empty in a directory in which Kafka has never run', () => {
    const { stored } = KafkaFiles.open(new MemoryDisk());
    expect(stored).toEqual({ quorumState: { epoch: 0, leaderId: null, voted: null }, snapshot: null, batches: [] });
  });

  it.each<[string, (disk: MemoryDisk) => void]>([
    ['a damaged batch within the log', (disk) => flipByte(disk, FIRST_SEGMENT, 30)],
    ['a gap between segments', (disk) => disk.put(segmentPath(offset(9)), batch(9, 2).bytes)],
    [
      'a snapshot that ends within a batch',
      (disk) => disk.put(snapshotPath(snapshot(2, 1).id), bytesOf(snapshot(2, 1).batches)),
    ],
    ['a damaged snapshot', (disk) => disk.put(snapshotPath(snapshot(1, 1).id), new Uint8Array(70).fill(1))],
    ['a missing quorum state', (disk) => disk.runSync([{ kind: 'remove', path: QUORUM_STATE }])],
    ['an empty quorum state', (disk) => disk.put(QUORUM_STATE, new Uint8Array(0))],
    [
      'a quorum state without a vote',
      (disk) => disk.put(QUORUM_STATE, Buffer.from(STATIC_STATE.replace('votedId', 'x'))),
    ],
  ])('rejects %s, and changes nothing', (_, damage) => {
    const disk = kafkaDisk([LOG]);
    damage(disk);
    const operations = disk.log.length;
    expect(() => KafkaFiles.open(disk)).toThrow(CORRUPT);
    expect(disk.log.length).toBe(operations);
  });

  it('repairs nothing once Kafka has run on the files again', () => {
    const disk = kafkaDisk([LOG]);
    KafkaFiles.open(disk);
    disk.put(`${LOG_DIRECTORY}/leader-epoch-checkpoint`, new Uint8Array(0));
    const operations = disk.log.length;
    KafkaFiles.repair(disk);
    expect(disk.log.length).toBe(operations);
  });

  it('cuts at a hole in a write that was never flushed, but rejects damage to one that was', () => {
    const afterOperations = (count: number): MemoryDisk => {
      const disk = kafkaDisk([LOG]);
      const ops = KafkaFiles.open(disk).files.apply({ kind: 'append', batches: [batch(4, 2), batch(5, 2)] });
      disk.runSync(ops.slice(0, count));
      flipByte(disk, FIRST_SEGMENT, bytesOf(LOG).length + 30);
      return disk;
    };
    expect(endsOf(afterOperations(1))).toEqual([1, 3, 4]);
    expect(() => endsOf(afterOperations(Number.POSITIVE_INFINITY))).toThrow(CORRUPT);
  });
});

describe('the quorum state', () => {
  it.each([
    [STATIC_STATE, STATIC_STATE.replace('2,"leaderEpoch":3,"votedId":-1', '-1,"leaderEpoch":4,"votedId":3'), null],
    [
      DYNAMIC_STATE,
      `{"leaderId":-1,"leaderEpoch":4,"votedId":3,"votedDirectoryId":"${uuidOf(3)}","data_version":1}`,
      uuidOf(3),
    ],
  ])('keeps the version of %s', (before, after, directoryId) => {
    const disk = kafkaDisk([LOG], null, before);
    const state = { epoch: 4, leaderId: null, voted: { id: 3, directoryId: uuidOf(3) } };
    disk.runSync(KafkaFiles.open(disk).files.apply({ kind: 'quorumState', state }));
    expect(new TextDecoder().decode(disk.raw(QUORUM_STATE))).toBe(after);
    expect(KafkaFiles.open(disk).stored.quorumState).toEqual({ ...state, voted: { id: 3, directoryId } });
  });
});

describe('reading the log', () => {
  it('begins at an offset', () => {
    const disk = kafkaDisk([LOG.slice(0, 1), LOG.slice(1)]);
    expect([...logBatches(disk, 3)].map(({ baseOffset }) => baseOffset)).toEqual([3]);
  });

  it('does not take a last batch with an unknown record for an incomplete write', () => {
    const unknown = batch(4, 2, [(writer) => writer.data(Uint8Array.of(1, 99, 0, 0))]);
    expect([...logBatches(kafkaDisk([[...LOG, unknown]]))].at(-1)?.records).toEqual([
      { name: 'Unreadable', problem: expect.stringContaining('the record type 99 is not known') },
    ]);
  });
});

/** A change that the core could ask for next. */
function anyChange({ quorumState, snapshot: base, batches }: StoredVoter, random: SeededRandom): FileChange {
  const start = base?.id ?? { offset: 0, epoch: 1 };
  const { endOffset, epoch } = batches.at(-1) ?? { endOffset: start.offset, epoch: start.epoch };
  switch (random.nextInt(7)) {
    case 0:
      return { kind: 'quorumState', state: { ...quorumState, epoch: quorumState.epoch + 1 } };
    case 1:
      return { kind: 'truncate', endOffset: batches[random.nextInt(batches.length + 1)]?.baseOffset ?? start.offset };
    case 2:
      return { kind: 'install', snapshot: snapshot(start.offset + 1 + random.nextInt(12), epoch + 1, [NO_OP]) };
    default: {
      const next = epoch + random.nextInt(2);
      return { kind: 'append', batches: [batch(endOffset, next, [NO_OP, NO_OP]), batch(endOffset + 2, next)] };
    }
  }
}

/** What a crash during the change may leave. The last is what the whole change leaves. */
function outcomesOf(before: StoredVoter, change: FileChange): readonly StoredVoter[] {
  const prefixes = ({ batches }: StoredVoter, min: number): StoredVoter[] =>
    Array.from({ length: batches.length - min + 1 }, (_, more) => ({
      ...before,
      batches: batches.slice(0, min + more),
    }));
  const countUpTo = (end: number): number => before.batches.filter(({ endOffset }) => endOffset <= end).length;
  if (change.kind === 'quorumState') return [before, { ...before, quorumState: change.state }];
  if (change.kind === 'truncate') return prefixes(before, countUpTo(change.endOffset)).reverse();
  if (change.kind === 'append')
    return prefixes({ ...before, batches: [...before.batches, ...change.batches] }, before.batches.length);
  const { snapshot } = change;
  return [...prefixes(before, countUpTo(snapshot.id.offset)), { ...before, snapshot, batches: [] }];
}

function summaryOf({ quorumState, snapshot, batches }: StoredVoter): string {
  return JSON.stringify([quorumState, snapshot?.id, batches.map(({ endOffset, epoch }) => [endOffset, epoch])]);
}

it('keeps every complete change, and a valid log, through a power loss between any two operations', async () => {
  const run = (seed: number): void => {
    const random = new SeededRandom(seed);
    const disk = kafkaDisk([LOG]);
    let { files, stored } = KafkaFiles.open(disk, 200);
    const afterCrash = (): string => summaryOf(KafkaFiles.open(disk.crash(random)).stored);
    for (let step = 0; step < 12; step++) {
      const change = anyChange(stored, random);
      const outcomes = outcomesOf(stored, change);
      const allowed = outcomes.map(summaryOf);
      for (const op of files.apply(change)) {
        disk.runSync([op]);
        expect(allowed).toContain(afterCrash());
      }
      stored = outcomes.at(-1) ?? stored;
      expect(afterCrash()).toBe(summaryOf(stored));
      if (random.nextInt(4) === 0) files = KafkaFiles.open(disk, 200).files;
    }
  };
  await fc.assert(fc.property(fc.nat(), run), { numRuns: 20 });
});
