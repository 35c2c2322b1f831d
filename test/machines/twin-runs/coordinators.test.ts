import { expect, test } from 'vitest';
import { idAt, idInTurn } from './coordinator-ids.ts';
import { needlessLoadsIn } from './coordinator-loads.ts';

const elected = (partition: number): string => `Elected as the txn coordinator for partition ${partition} at epoch 4\n`;

test("maps a name to a partition by Java's hash", () => {
  // "a-0".hashCode() is 94660.
  expect([10, 11, 12].map((partition) => idAt('a', partition, 50))).toEqual(['a-0', 'a-1', 'a-2']);
});

test('gives three turns three different brokers', () => {
  const ids = [0, 1, 2].map((turn) => idInTurn('a', turn, [2, 2, 3, 1]));
  expect(ids).toEqual([idAt('a-0', 3, 4), idAt('a-1', 0, 4), idAt('a-2', 2, 4)]);
});

test('counts a new election of a broker that is the coordinator already', () => {
  const before = elected(1) + elected(1);
  expect(needlessLoadsIn(before + elected(1) + elected(2), before.length)).toBe(1);
});

test.for(['Resigned as the txn coordinator for partition 1 at', 'Transition from SHUTDOWN to STARTING'])(
  'counts no election after "%s"',
  (line) => {
    expect(needlessLoadsIn(`${elected(1)}${line}\n${elected(1)}`, 0)).toBe(0);
  },
);
