import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Layout } from '../node-properties.ts';
import { CALM } from './calm-figures.ts';
import type { Outcome } from './figures.ts';
import { applyKnownLimit, type CaseVerdict, KNOWN_FAILURES } from './known-failures.ts';
import { STEADY_LOADS } from './loads.ts';

const MISSED = 'goal missed';

function runs(waitsMs: readonly number[]): readonly Outcome[] {
  return waitsMs.map((longestMs) => ({ figures: { fast: CALM, slow: { ...CALM, longestMs } }, moves: 0, fencings: 0 }));
}

function slowLink(quorateMs: readonly number[], kafkaMs = [13_300], others: readonly string[] = []): CaseVerdict {
  const twins = { quorate: runs(quorateMs), kafka: runs(kafkaMs) };
  return applyKnownLimit({ name: 'slow-link', loads: STEADY_LOADS, twins }, 'combined', { waits: [MISSED], others });
}

test('a wait up to the recorded figure passes, and the missed goal is named as a known failure', () => {
  expect(slowLink([15_600])).toEqual({
    problems: [],
    knownFailures: [MISSED, expect.stringContaining('the limit of this known failure is 15600 ms')],
  });
});

test.each([
  ['a median above the recorded figure', [15_000, 15_601, 15_601]],
  ['a run without a figure', [15_000, Number.NaN, 15_000]],
])('%s fails', (_, waitsMs) => {
  expect(slowLink(waitsMs)).toEqual({ problems: [MISSED, expect.stringContaining('15600 ms')], knownFailures: [] });
});

test("the limit follows Kafka's slowest run on this host", () => {
  expect(slowLink([31_200], [13_300, 26_600]).problems).toEqual([]);
  expect(slowLink([7_801], [6_650]).problems).toContain(MISSED);
});

test('a known failure excuses no lost message', () => {
  expect(slowLink([15_600], [13_300], ['lost']).problems).toEqual(['lost']);
});

test.each<[string, Layout]>([
  ['crash', 'combined'],
  ['slow-link', 'six-brokers'],
])('%s in the layout %s has no known failure', (name, layout) => {
  const twins = { quorate: runs([15_600]), kafka: runs([13_300]) };
  const verdict = applyKnownLimit({ name, loads: STEADY_LOADS, twins }, layout, { waits: [MISSED], others: [] });
  expect(verdict).toEqual({ problems: [MISSED], knownFailures: [] });
});

test('a failure of an early measure is not known where Quorate may take none', () => {
  const problems = (namesAllTopics: boolean): readonly string[] => {
    const twins = { quorate: runs([14_600]), kafka: runs([13_900]), namesAllTopics };
    return applyKnownLimit({ name: 'cut-link', loads: STEADY_LOADS, twins }, 'combined', {
      waits: [MISSED],
      others: [],
    }).problems;
  };
  expect([problems(true), problems(false)]).toEqual([[], [MISSED]]);
});

test.each(KNOWN_FAILURES)("the tests' README has the figures of $name", ({ name, quorateMs, kafkaMs }) => {
  const lines = readFileSync('test/README.md', 'utf8').split('\n');
  const figures = `${(quorateMs / 1000).toFixed(1)} s against ${(kafkaMs / 1000).toFixed(1)} s`;
  expect(lines.find((line) => line.includes(`\`${name}\``))).toContain(figures);
});
