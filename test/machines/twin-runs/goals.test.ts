import { expect, test } from 'vitest';
import { CALM } from './calm-figures.ts';
import type { Goals } from './cases.ts';
import type { Figures, Outcome } from './figures.ts';
import { goalResults } from './goals.ts';
import { LOSSLESS, STEADY_LOADS } from './loads.ts';

const LOADS = [...STEADY_LOADS, LOSSLESS];

/** A run in which one application is disturbed. */
function run(own: Partial<Figures>, load = 'java-acks1'): Outcome {
  const figures = Object.fromEntries(LOADS.map(({ name }) => [name, name === load ? { ...CALM, ...own } : CALM]));
  return { figures, moves: 0, fencings: 0 };
}

function waits(...timesMs: readonly number[]): readonly Outcome[] {
  return timesMs.map((outageMs) => run({ outageMs }));
}

function verdict(goals: Goals, quorate: readonly Outcome[], kafka: readonly Outcome[] = []): string {
  return goalResults({ goals }, LOADS, { kafka, quorate })
    .map((result) => result.verdict)
    .join();
}

test('the goal for the wait holds for every kind of producer, except in a lossless topic', () => {
  const exempt = LOADS.filter(({ name }) => verdict({ waitMs: 5000 }, [run({ outageMs: 5001 }, name)]) === 'reached');
  expect(exempt).toEqual([LOSSLESS]);
});

test.for([
  ['loadMeanPercent', 'meanMs'],
  ['loadP99Percent', 'p99Ms'],
] as const)('%s counts only the producer that makes the load', ([goal, figure]) => {
  const verdictAt = (factor: number, load: string): string | undefined => {
    const twins = { kafka: [run({})], quorate: [run({ [figure]: factor * CALM[figure] }, load)] };
    return goalResults({ goals: { [goal]: 20 } }, STEADY_LOADS, twins)[0]?.verdict;
  };
  const [other = '', own = ''] = STEADY_LOADS.slice(-2).map(({ name }) => name);
  expect([verdictAt(1.2, own), verdictAt(1.21, own), verdictAt(9, other)]).toEqual(['reached', 'missed', 'reached']);
});

test('a time is the median of the runs, and a run without the figure misses the goal', () => {
  const runs = [waits(1000, 5000, 9000), waits(1000, 5001, 9000), waits(1000, Number.NaN, 1000), []];
  expect(runs.map((quorate) => verdict({ waitMs: 5000 }, quorate))).toEqual(['reached', 'missed', 'missed', '']);
});

test.each<[Goals, number, number]>([
  [{ overKafkaMs: 300 }, 2300, 2800],
  [{ overKafkaPercent: 10 }, 2200, 2750],
])("%j counts from Kafka's median, and is unclear up to its slowest run", (goals, reachedMs, unclearMs) => {
  const verdicts = [reachedMs, reachedMs + 1, unclearMs, unclearMs + 1].map((waitMs) =>
    verdict(goals, waits(waitMs), waits(1500, 2000, 2500)),
  );
  expect(verdicts).toEqual(['reached', 'unclear', 'unclear', 'missed']);
  expect(verdict(goals, waits(9000))).toBe('');
});

test('one run with a fencing or a loss misses its goal, whatever Kafka does', () => {
  const [calm, bad] = [run({}), { ...run({ lost: 1, unsaved: 1 }), fencings: 1 }];
  const goals = { fencings: 0, lost: 0, unsaved: 0 };
  expect(verdict(goals, [calm, bad, calm], [bad, bad])).toBe('missed,missed,missed');
  expect(verdict(goals, [calm, run({ lost: 1, unsaved: 1 }, 'java-acks0')])).toBe('reached,reached,reached');
});
