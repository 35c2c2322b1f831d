import { expect, test } from 'vitest';
import { CALM } from './calm-figures.ts';
import type { Goals } from './cases.ts';
import type { Figures, Outcome } from './figures.ts';
import { goalResults } from './goals.ts';
import { BUSY_IDEMPOTENT, LOSSLESS, type Load, STEADY_LOADS } from './loads.ts';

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

test('the goal for the wait holds for every kind of producer', () => {
  for (const { name } of LOADS) expect(verdict({ waitMs: 5000 }, [run({ outageMs: 5001 }, name)])).toBe('missed');
});

test('the early goals hold only for idempotent producers, or where all topics are named and none is lossless', () => {
  const goals = { earlyGoals: { waitMs: 1 }, lateGoals: { waitMs: 9000 } };
  const isEarly = (loads: readonly Load[], namesAllTopics: boolean): boolean =>
    goalResults(goals, loads, { kafka: [], quorate: [run({})], namesAllTopics })[0]?.verdict === 'missed';
  expect(STEADY_LOADS.filter((load) => isEarly([load], false)).map(({ name }) => name)).toEqual([
    'java-default',
    'java-transactions',
    'java-mixed-default',
    'librdkafka-idempotent',
    'librdkafka-transactions',
  ]);
  expect([isEarly(BUSY_IDEMPOTENT, false), isEarly(STEADY_LOADS, false)]).toEqual([true, false]);
  expect([isEarly(STEADY_LOADS, true), isEarly(LOADS, true)]).toEqual([true, false]);
});

test.for([
  ['loadMeanPercent', 'meanMs'],
  ['loadP99Percent', 'p99Ms'],
] as const)('%s counts only the producer that makes the load', ([goal, figure]) => {
  const verdictAt = (factor: number, load: string): string | undefined => {
    const twins = { kafka: [run({})], quorate: [run({ [figure]: factor * CALM[figure] }, load)] };
    return goalResults({ goals: { [goal]: 120 } }, STEADY_LOADS, twins)[0]?.verdict;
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
  [{ waitPercent: 110 }, 2200, 2750],
])("%j counts from Kafka's median, and is unclear up to its slowest run", (goals, reachedMs, unclearMs) => {
  const verdicts = [reachedMs, reachedMs + 1, unclearMs, unclearMs + 1].map((waitMs) =>
    verdict(goals, waits(waitMs), waits(1500, 2000, 2500)),
  );
  expect(verdicts).toEqual(['reached', 'unclear', 'unclear', 'missed']);
  expect(verdict(goals, waits(9000))).toBe('');
});

test('one run with a fencing or a loss misses its goal, whatever Kafka does', () => {
  const [calm, bad] = [run({}), { ...run({ lost: 1 }, 'java-acks0'), fencings: 1 }];
  expect(verdict({ fencings: 0, lost: 0 }, [calm, bad, calm], [bad, bad])).toBe('missed,missed');
});

test("a share of Kafka's losses counts only messages with acks=1", () => {
  const losing = (lost: number, load?: string): string =>
    verdict({ lostAcks1Percent: 10 }, [run({ lost }, load)], [run({ lost: 50 })]);
  expect([losing(5), losing(6), losing(6, 'java-acks0')]).toEqual(['reached', 'missed', 'reached']);
});
