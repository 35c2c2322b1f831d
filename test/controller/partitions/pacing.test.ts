/** The parts that decide how many partitions change at a time, and which go first. */
import { describe, expect, test } from 'vitest';
import { BatchBuilder } from '../../../src/controller/batch-builder.ts';
import { leaderAndIsrBytes } from '../../../src/controller/kafka-size.ts';
import type { ControllerOptions } from '../../../src/controller/options.ts';
import { BrokerBacklog } from '../../../src/controller/partitions/broker-backlog.ts';
import { lastBatch, leaderlessOrLedBy, ledByOthers, visitRows } from '../../../src/controller/partitions/row-scan.ts';
import { StepBudget } from '../../../src/controller/partitions/step-budget.ts';
import { MAX_REPLICAS } from '../../../src/metadata/partitions/isr-mask.ts';
import { type Given, LEADERLESS, Scene, times } from './scene.ts';

/** Five partitions count as many, and two go first. */
const options = { maxChangesPerBroker: 1 };

test.each([
  [false, [false, false, true, true], 10],
  [true, [false, false, false, false], 0],
])('a step ends when one broker has its share of changes, unless it is native (%s)', (isNative, spent, pauseMs) => {
  const budget = new StepBudget(new Scene({ isNative, options: { maxChangesPerBroker: 2 } }).context);
  const isSpentAfter = (brokerId: number): boolean => {
    budget.charge(brokerId);
    return budget.isSpent;
  };
  expect([[1, 2, 1, 3].map(isSpentAfter), budget.pauseMs]).toEqual([spent, pauseMs]);
});

describe('work that has time', () => {
  test.each<[Given, number]>([
    [{ isNative: true }, 5],
    [{ fenced: [1] }, 5],
    [{}, 4],
  ])('does not wait with %j and %i partitions', (given, count) => {
    const scene = new Scene({ ...given, options }, ...times(count, { replicas: [1] }));
    expect(new BrokerBacklog().tryBeginStep(scene.context)).toBe(true);
  });

  test('waits until a broker has applied what the log had at the first attempt', () => {
    const [scene, backlog] = [new Scene({ options }, ...times(5, { replicas: [1] })), new BrokerBacklog()];
    const begins = (applied: number, nextOffset: number): boolean => {
      scene.context.sessions.touch(1, 0).metadataEndOffset = applied;
      return backlog.tryBeginStep({ ...scene.context, nextOffset });
    };
    expect([begins(99, 100), begins(100, 200), begins(100, 200)]).toEqual([false, true, false]);
    backlog.cancel();
    expect(begins(200, 300)).toBe(false);
  });

  test('waits for one session at most', () => {
    const [scene, backlog] = [new Scene({ options }, ...times(5)), new BrokerBacklog()];
    const beginsAt = (nowMs: number): boolean => {
      scene.nowMs = nowMs;
      return backlog.tryBeginStep(scene.context);
    };
    expect([0, 8_999, 9_000].map(beginsAt)).toEqual([false, false, true]);
  });
});

describe('busy topics', () => {
  test('go first as a whole and in their order, on a broker with many partitions', () => {
    const scene = new Scene({ options }, ...times(3))
      .add('a', { replicas: [1, 4] }, { replicas: [2] })
      .add('b', {})
      .add('c', {});
    const { busyTopics } = scene.context;
    busyTopics.note(['deleted', 't', 'b', 'a', 'c']);
    expect(busyTopics.firstRowsOf(1)).toEqual([scene.topic('b').rowOf(0), scene.topic('a').rowOf(0)]);
    expect(busyTopics.firstRowsOf(4)).toEqual([]);
  });

  test.each([
    [7, 7],
    [8, 0],
  ])("leave space for the broker's own record, so of %i partitions %i go first in a batch of 8", (count, first) => {
    const scene = new Scene({ options: { maxChangesPerBroker: 5, maxBatchOffsets: 8 } }, ...times(count));
    scene.add('quiet', ...times(20)).context.busyTopics.note(['t']);
    expect(scene.context.busyTopics.firstRowsOf(1)).toHaveLength(first);
  });

  test('get their elections first only where the leader has many partitions', () => {
    const scene = new Scene({ options }, LEADERLESS, { replicas: [4] }, ...times(5, { replicas: [0] }));
    scene.context.busyTopics.note(['t']);
    expect(scene.context.busyTopics.firstToElect((row) => row <= 2)).toEqual([2]);
  });

  test.each([
    [199, 1],
    [200, 0],
  ])('are searched for 100 rows per change, so after %i other rows %i goes first', (count, first) => {
    const scene = new Scene({ options: { maxChangesPerBroker: 2 } }, {}).add(
      'large',
      ...times(count, { replicas: [1] }),
    );
    scene.context.busyTopics.note(['large', 't']);
    expect(scene.context.busyTopics.firstToElect((row) => row === 0)).toHaveLength(first);
  });
});

describe('a scan of rows', () => {
  test('finds live rows, and stops at its limit, at a full buffer and at the end of the table', () => {
    const scene = new Scene({}, {}, { leader: 2 }).add('gone', LEADERLESS).add('u', LEADERLESS, { leader: 2 });
    const { partitions } = scene.remove('gone').state;
    expect(leaderlessOrLedBy(partitions, [2], 1).expected).toBe(3);
    for (const { scan } of [ledByOthers(partitions, 1), leaderlessOrLedBy(partitions, [2], 1)]) {
      const rows = new Int32Array(4);
      expect([scan(0, 99, rows), ...rows]).toEqual([{ found: 3, nextRow: 5 }, 1, 3, 4, 0]);
      expect(scan(1, 2, rows)).toEqual({ found: 1, nextRow: 3 });
      expect(scan(0, 99, rows.subarray(0, 2))).toEqual({ found: 2, nextRow: 4 });
    }
  });

  /**
   * In `rows`, an x is a row to visit, which adds one record. Reading a row costs 4, and a visit 16. The result has an
   * x for each visit, and the size of each batch, which is 0 for a pause.
   */
  function trace(rows: string, limits: Partial<ControllerOptions>): string {
    const { context } = new Scene({ options: limits }, ...[...rows].map((row) => ({ leader: row === 'x' ? 2 : 1 })));
    const builder = new BatchBuilder(context.options);
    const search = { ...leaderlessOrLedBy(context.state.partitions, [2], 16), rowCost: 4 };
    let text = '';
    const steps = visitRows(context, builder, search, (_, count) => {
      for (let at = 0; at < count; at++) builder.add({ kind: 'NoOp' });
      text += 'x'.repeat(count);
    });
    for (const batch of steps) text += batch.length;
    expect(builder.isFull, 'the caller may add a record').toBe(false);
    for (const batch of lastBatch(builder)) text += batch.length;
    return text;
  }

  test.each<[string, string, Partial<ControllerOptions>, string]>([
    ['does nothing if nothing is expected', '....', { maxScanRowsPerStep: 4 }, ''],
    [
      'pauses after the rows of one step, and ends with the last expected row',
      '....x......',
      { maxScanRowsPerStep: 8 },
      '00x01',
    ],
    ['pauses after the visits of one step', 'xxxxx', { maxScanRowsPerStep: 32 }, 'xx0xx0x5'],
    ['yields a batch that the last row fills', 'xxxxxxxx', { maxBatchOffsets: 8 }, 'xxxxxxxx8'],
    [
      'begins a new step after a full batch',
      'xxxxxxxxxx',
      { maxBatchOffsets: 8, maxScanRowsPerStep: 160 },
      'xxxxxxxx8xx2',
    ],
    [
      'ends a batch that the largest change would overfill',
      'xxx',
      { maxBatchBytes: leaderAndIsrBytes(MAX_REPLICAS), maxScanRowsPerStep: 40 },
      'x1x1x1',
    ],
    [
      'adds up the work of several searches in one step',
      'xxxx',
      { maxBatchBytes: 3 * leaderAndIsrBytes(MAX_REPLICAS) - 1, maxScanRowsPerStep: 56 },
      'xxx0x4',
    ],
  ])('%s', (_, rows, limits, expected) => {
    expect(trace(rows, limits)).toBe(expected);
  });
});
