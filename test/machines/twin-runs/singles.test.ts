import { expect, test } from 'vitest';
import { NODE_IDS } from '../addresses.ts';
import { acksOf, isIdempotent } from './loads.ts';
import { parseOptions } from './options.ts';
import { scheduleOf } from './schedule.ts';

const SERIES = scheduleOf(parseOptions(['--singles', '1-30']));

test('thirty singles share three clusters, each of which gets ten different faults', () => {
  expect(SERIES.map(({ episodes }) => new Set(episodes.map(({ title }) => title)).size)).toEqual([10, 10, 10]);
});

test('a single is the same alone and in a range', () => {
  const [alone] = scheduleOf(parseOptions(['--singles', '17']))[0]?.episodes ?? [];
  expect(SERIES.flatMap(({ episodes }) => episodes).find(({ name }) => name === 'single-17')).toEqual(alone);
});

test('each cluster gets 2,000 messages a second from both libraries, and one has only idempotent producers', () => {
  const kinds = SERIES.map(({ setup: { moreLoads: loads } }) => {
    const rates = loads.map(({ batch = 1, intervalMs }) => (NODE_IDS.length * batch * 1000) / intervalMs);
    expect(rates.reduce((sum, one) => sum + one)).toBeGreaterThanOrEqual(2000);
    expect(new Set(loads.map(({ client }) => client)).size).toBe(2);
    const acks = loads.every(isIdempotent) ? 'idempotent' : [...new Set(loads.map(acksOf))].toSorted().join();
    return `${acks} on ${loads[0]?.replicas ?? 3}`;
  });
  expect(kinds.toSorted()).toEqual(['0,1,all on 2', '0,1,all on 3', 'idempotent on 3']);
});

test.each([
  [['--singles', '0-3'], /a number or a range/],
  [['--singles', '1', 'crash'], /no cases/],
  [['--singles', '1', '--pairs', '1'], /no cases/],
  [['--singles', '1', '--slower', '2'], /no cases/],
])('refuses %j', (args, message) => {
  expect(() => parseOptions(args)).toThrow(message);
});
