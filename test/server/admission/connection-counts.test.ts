import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ConnectionCounts, type Route } from '../../../src/server/admission/connection-counts.ts';
import { type ConnectionLimits, NO_LIMIT, NO_LIMITS } from '../../../src/server/admission/connection-limits.ts';

const ROUTE: Route = { address: 'a', listener: 'A' };

function countsWith(limits: Partial<ConnectionLimits>): ConnectionCounts {
  const counts = new ConnectionCounts({ count: 11, sizeMs: 1000 });
  counts.limits = { ...NO_LIMITS, ...limits };
  return counts;
}

function attempt(counts: ConnectionCounts, route: Route, nowMs: number): 'refused' | 'waits' | 'counted' {
  if (counts.reasonToRefuse(route.address, nowMs) !== null) return 'refused';
  if (counts.reasonToWait(route.listener, nowMs) !== null) return 'waits';
  counts.add(route, nowMs);
  return 'counted';
}

/** How many of a hundred attempts at one time are counted. */
function burst(counts: ConnectionCounts, nowMs: number, route = ROUTE): number {
  return Array.from({ length: 100 }, () => attempt(counts, route, nowMs)).filter((each) => each === 'counted').length;
}

test('decides as a count of the list of open connections would', async () => {
  const limit = fc.constantFrom(0, 1, 2, 3, 5, NO_LIMIT);
  const route = fc.record({ address: fc.constantFrom('a', 'b', 'c'), listener: fc.constantFrom('A', 'B') });
  const steps = fc.array(fc.oneof(route, route, fc.nat(5)), { maxLength: 60, size: 'max' });
  await fc.assert(
    fc.property(limit, limit, limit, limit, steps, (byDefault, ofA, total, atA, drawn) => {
      const counts = countsWith({
        perAddress: { byDefault, byHost: new Map([['a', ofA]]) },
        total: { connections: total, rate: NO_LIMIT },
        byListener: new Map([['A', { connections: atA, rate: NO_LIMIT }]]),
      });
      const open: Route[] = [];
      for (const step of drawn) {
        if (typeof step === 'number') {
          for (const closed of open.splice(step, 1)) counts.remove(closed);
          continue;
        }
        const max = step.address === 'a' ? ofA : byDefault;
        const isRefused = open.filter(({ address }) => address === step.address).length >= max;
        const isListenerFull = step.listener === 'A' && open.filter(({ listener }) => listener === 'A').length >= atA;
        const otherwise = isListenerFull || open.length >= total ? 'waits' : 'counted';
        expect(attempt(counts, step, 0)).toBe(isRefused ? 'refused' : otherwise);
        expect(counts.isExcluded(step.address)).toBe(max === 0);
        if (!isRefused && otherwise === 'counted') open.push(step);
      }
    }),
  );
});

test('gives each address a burst of ten seconds of its rate, and another when that has left the windows', () => {
  const counts = countsWith({ ratePerAddress: { byDefault: 2, byHost: new Map([['b', 0]]) } });
  expect([0, 5000, 11_000].map((nowMs) => burst(counts, nowMs))).toEqual([20, 0, 20]);
  expect(counts.reasonToRefuse('a', 11_000)).toEqual({ key: 'connection_creation_rate', value: 2 });
  expect(burst(counts, 11_000, { ...ROUTE, address: 'c' })).toBe(20);
  expect(burst(counts, 11_000, { ...ROUTE, address: 'b' })).toBe(0);
  expect(counts.isExcluded('b')).toBe(true);
});

test('never lets an address have more than eleven seconds of its rate within ten seconds', async () => {
  const gaps = fc.array(fc.nat(3000), { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 5 }), gaps, (rate, gapsMs) => {
      const counts = countsWith({ ratePerAddress: { byDefault: rate, byHost: new Map() } });
      const times: number[] = [];
      let nowMs = 0;
      for (const gapMs of gapsMs) {
        nowMs += gapMs;
        times.push(...new Array<number>(burst(counts, nowMs)).fill(nowMs));
        expect(times.filter((atMs) => nowMs - atMs < 10_000).length).toBeLessThanOrEqual(11 * rate);
      }
    }),
  );
});

test('never refuses an address that connects steadily at nine tenths of its rate', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 20 }), (rate) => {
      const counts = countsWith({ ratePerAddress: { byDefault: rate, byHost: new Map() } });
      const outcomes = Array.from({ length: 30 * rate }, (_, at) => attempt(counts, ROUTE, (at * 1000) / (0.9 * rate)));
      expect(new Set(outcomes)).toEqual(new Set(['counted']));
    }),
  );
});

test('still takes one connection a second at a shared rate, and names the listener whose rate is reached', () => {
  const counts = countsWith({ byListener: new Map([['A', { connections: NO_LIMIT, rate: 3 }]]) });
  expect([0, 1000, 1001].map((nowMs) => burst(counts, nowMs))).toEqual([30, 1, 0]);
  expect(counts.reasonToWait('A', 1001)).toEqual({ key: 'listener.name.a.max.connection.creation.rate', value: 3 });
  expect(burst(counts, 1001, { ...ROUTE, listener: 'B' })).toBe(100);
});
