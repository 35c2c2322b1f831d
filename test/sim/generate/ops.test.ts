import { expect, test } from 'vitest';
import { SHARED_NAME } from '../scenario.ts';
import { generate } from './generate.ts';

const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1);

const ops = SEEDS.map((seed) => generate('lite', seed).ops);

test('no two generated requests create the same tracked topic name', () => {
  for (const each of ops) {
    const created = each.flatMap((op) => (op.kind === 'createTopic' ? [op, ...op.also] : []));
    const names = created.map(({ name }) => name).filter((name) => !name.startsWith(SHARED_NAME));
    expect(new Set(names).size).toBe(names.length);
  }
});

test('multi-topic requests have distinct names, and some put an invalid topic before a valid one', () => {
  let mixed = 0;
  for (const op of ops.flat()) {
    if (!('also' in op)) continue;
    const names = [op.name, ...op.also.map((topic) => (typeof topic === 'string' ? topic : topic.name))];
    expect(new Set(names).size).toBe(names.length);
    if (op.kind === 'createTopic' && op.also[0]?.name.startsWith('refused-') === true && op.also.length > 1) mixed++;
  }
  expect(mixed).toBeGreaterThan(50);
});

test('generates elections for some partitions and for all', () => {
  const places = ops.flat().flatMap((op) => (op.kind === 'electLeaders' ? [op.place !== null] : []));
  expect(new Set(places).size).toBe(2);
});
