import { expect, test } from 'vitest';
import { runTenants } from './tenants.ts';

const SEEDS = Number(process.env.TENANT_SEEDS ?? 40);
const EVENTS = [
  ...['deleted', 'restored', 'restored under another name', 'accepted a new reader', 'destroyed a kept copy'],
  ...['denied RestoreTopic', 'denied PurgeTopic'],
];

test('no tenant reads, writes or destroys by a restore or a purge what it could not before', () => {
  const runs = Array.from({ length: SEEDS }, (_, index) => runTenants(index + 1));
  expect(runs.flatMap(({ violations }, index) => violations.map((text) => `seed ${index + 1}: ${text}`))).toEqual([]);
  expect(EVENTS.filter((event) => runs.every(({ counters }) => counters.get(event) === 0))).toEqual([]);
});
