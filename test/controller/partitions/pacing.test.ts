/** The parts that decide how many partitions change at a time, and which go first. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { BatchBuilder } from '../../../src/controller/batch-builder.ts';
import { leaderAndIsrBytes } from '../../../src/controller/kafka-size.ts';
import type { ControllerOptions } from '../../../src/controller/options.ts';
import { BrokerBacklog } from '../../../src/controller/partitions/broker-backlog.ts';
import {
  lastBatch,
  leaderlessOrLedBy,
  ledByOthers,
  type Scan,
  visitRows,
} from '../../../src/controller/partitions/row-scan.ts';
import { StepBudget } from '../../../src/controller/partitions/step-budget.ts';
import { MAX_REPLICAS } from '../../../src/metadata/partitions/isr-mask.ts';
import { type Given, LEADERLESS, Scene, times } from './scene.ts';

/** Five partitions count as many, and two go first. */
const options = { maxChangesPerBroker: 1 };

describe('the budget of a step, with two changes for each broker', () => {
  function budgetAfter(brokerIds: readonly number[], isNative = false): StepBudget {
    const budget = new StepBudget(new Scene({ isNative, options: { maxChangesPerBroker: 2 } }).context);
    for (const brokerId of brokerIds) budget.charge(brokerId);
    return budget;
  }

  test('lasts while no broker has its share', () => {
    expect(budgetAfter([1, 2, 3]).isSpent).toBe(false);
  });

  test('is spent once one broker has its share, and a pause follows', () => {
    expect(budgetAfter([1, 2, 1, 3])).toMatchObject({ isSpent: true, pauseMs: 10 });
  });

  test('has no limit for native brokers', () => {
    expect(budgetAfter([1, 1, 1], true)).toMatchObject({ isSpent: false, pauseMs: 0 });
  });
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

  const ROW_COST = 4;
  const VISIT_COST = 16;
  const LARGEST_CHANGE = leaderAndIsrBytes(MAX_REPLICAS);

  interface Step {
    read: number;
    visited: number[];
    /** How many records it has yielded. */
    records: number;
  }

  /** Each wanted row adds one record. The last step is what remains when the search has ended. */
  function stepsOf(areWanted: readonly boolean[], limits: Partial<ControllerOptions>): readonly Step[] {
    const { context } = new Scene({ options: limits }, ...areWanted.map((isWanted) => ({ leader: isWanted ? 2 : 1 })));
    const builder = new BatchBuilder(context.options);
    const search = leaderlessOrLedBy(context.state.partitions, [2], VISIT_COST);
    const steps: Step[] = [];
    let step: Step = { read: 0, visited: [], records: 0 };
    const scan: Scan = (from, max, out) => {
      const result = search.scan(from, max, out);
      step.read += result.nextRow - from;
      return result;
    };
    const visit = (rows: Int32Array, count: number): void => {
      expect(count, 'the largest changes must fit').toBeLessThanOrEqual(builder.capacityFor(LARGEST_CHANGE));
      step.visited.push(...rows.subarray(0, count));
      for (let at = 0; at < count; at++) builder.add({ kind: 'NoOp' });
    };
    for (const batch of visitRows(context, builder, { ...search, scan, rowCost: ROW_COST }, visit)) {
      steps.push({ ...step, records: batch.length });
      step = { read: 0, visited: [], records: 0 };
    }
    expect(builder.isFull, 'the caller may add a record').toBe(false);
    return [...steps, { ...step, records: [...lastBatch(builder)].flat().length }];
  }

  const tables = fc.array(fc.boolean(), { minLength: 1, maxLength: 40, size: 'max' });
  const limits = fc.record({
    maxScanRowsPerStep: fc.integer({ min: 4, max: 200 }),
    maxBatchOffsets: fc.integer({ min: 8, max: 16 }),
    maxBatchBytes: fc.integer({ min: LARGEST_CHANGE, max: 20 * LARGEST_CHANGE }),
  });

  test('visits each wanted row once and in order, and loses no record', async () => {
    await fc.assert(
      fc.property(tables, limits, (areWanted, given) => {
        const steps = stepsOf(areWanted, given);
        const wanted = areWanted.flatMap((isWanted, row) => (isWanted ? [row] : []));
        expect(steps.flatMap(({ visited }) => visited)).toEqual(wanted);
        expect(steps.reduce((sum, { records }) => sum + records, 0)).toBe(wanted.length);
      }),
    );
  });

  test('exceeds the budget in no step, and pauses only when it is spent', async () => {
    await fc.assert(
      fc.property(tables, limits, (areWanted, given) => {
        const budget = given.maxScanRowsPerStep;
        const steps = stepsOf(areWanted, given);
        for (const { read, visited, records } of steps) {
          expect(read, 'rows that are read').toBeLessThanOrEqual(Math.ceil(budget / ROW_COST));
          expect(visited.length, 'visits').toBeLessThanOrEqual(Math.ceil(budget / VISIT_COST));
          expect(records, 'records').toBeLessThanOrEqual(given.maxBatchOffsets);
        }
        for (const { read, visited } of steps.slice(0, -1).filter(({ records }) => records === 0))
          expect(read * ROW_COST + visited.length * VISIT_COST).toBeGreaterThanOrEqual(budget);
      }),
    );
  });

  test.each([0, 5])('reads no further than the last of %i wanted rows at the start of a table', (count) => {
    const areWanted = Array.from({ length: 30 }, (_, row) => row < count);
    const steps = stepsOf(areWanted, { maxScanRowsPerStep: ROW_COST });
    expect(steps.reduce((sum, { read }) => sum + read, 0)).toBe(count);
  });
});
