import { expect, test } from 'vitest';
import type { Layout } from '../node-properties.ts';
import { CALM } from './calm-figures.ts';
import { CASES } from './cases.ts';
import type { Figures, Outcome } from './figures.ts';
import { LOSSLESS, STEADY_LOADS } from './loads.ts';
import { brokenPromises, findingsOf, needlessLoads, needlessMoves } from './verdict.ts';

type Run = Partial<Figures> & { readonly moves?: number };

interface Setup {
  readonly name?: string;
  readonly load?: string;
  readonly layout?: Layout;
  readonly namesAllTopics?: boolean;
}

/** The measures that are beyond their limits. */
function verdict(kafka: readonly Run[], quorate: readonly Run[], setup: Setup = {}): readonly string[] {
  const { name = 'pause-2', load = 'java-acks1', layout = 'combined', namesAllTopics = false } = setup;
  const outcome = ({ moves = 0, ...own }: Run): Outcome => ({
    figures: { [load]: { ...CALM, ...own } },
    moves,
    fencings: 0,
  });
  const loads = [...STEADY_LOADS, LOSSLESS].filter((one) => one.name === load);
  const [rules] = CASES.filter((one) => one.name === name);
  if (rules === undefined || loads.length === 0) throw new Error(`there is no ${name} or no ${load}`);
  const twins = { kafka: kafka.map(outcome), quorate: quorate.map(outcome), namesAllTopics };
  return findingsOf(rules, layout, loads, twins).map(({ measure }) => measure);
}

test('accepts figures that are equal or better', () => {
  const slow = { lostInFailure: 9, failed: 3, longestMs: 30_000, p99Ms: 29_000, rate: 20 };
  expect(verdict([slow, slow], [slow])).toEqual([]);
  expect(verdict([slow, slow], [{}])).toEqual([]);
});

test.for(['java-acks1', 'java-acks0', 'librdkafka-default'])(
  'rejects a single harmed message of %s in any run, if Kafka has none',
  (load) => {
    for (const measure of ['lostInFailure', 'lostAtReturn', 'storedTwice', 'failed'])
      expect(verdict([{}, {}], [{}, { moves: 8, [measure]: 1 }, {}], { load })).toEqual([measure]);
  },
);

test("allows as much beyond Kafka's worst run as its runs differ", () => {
  const kafka = [
    { lostInFailure: 10, failed: 1, longestMs: 2000, p99Ms: 1000, rate: 48 },
    { lostInFailure: 14, failed: 2, longestMs: 2500, p99Ms: 1100, rate: 40 },
  ];
  expect(verdict(kafka, [{ lostInFailure: 18, failed: 3, longestMs: 4000, p99Ms: 2200, rate: 22 }])).toEqual([]);
  expect(verdict(kafka, [{ lostInFailure: 19, failed: 4, longestMs: 4001, p99Ms: 2201, rate: 21 }])).toEqual([
    'lostInFailure',
    'failed',
    'longestMs',
    'p99Ms',
    'rate',
  ]);
});

test('gives a long wait a margin of a quarter', () => {
  const kafka = [{ longestMs: 12_000 }, { longestMs: 12_000 }];
  expect(verdict(kafka, [{ longestMs: 15_000 }])).toEqual([]);
  expect(verdict(kafka, [{ longestMs: 15_001 }])).toEqual(['longestMs']);
});

test('ignores one slow run of three, but not one of two', () => {
  const slow = { longestMs: 5000, rate: 10 };
  expect(verdict([{}, {}], [{}, slow, {}])).toEqual([]);
  expect(verdict([{}, {}], [{}, slow])).toEqual(['longestMs', 'rate']);
});

test('allows the loss of messages in flight only if leaders have moved on Kafka too', () => {
  expect(verdict([{ moves: 8 }, {}], [{ lostInFailure: 6 }])).toEqual([]);
  expect(verdict([{ moves: 8 }, {}], [{ lostInFailure: 7 }])).toEqual(['lostInFailure']);
  expect(verdict([{}, {}], [{ moves: 8, lostInFailure: 1 }])).toEqual(['lostInFailure']);
});

test('never allows a loss with acks=all', () => {
  const kafka = [{ lostInFailure: 5, moves: 8 }, { lostInFailure: 1 }];
  for (const load of ['java-default', 'librdkafka-default', 'java-transactions'])
    expect(verdict(kafka, [{ lostInFailure: 1 }], { load, namesAllTopics: true })).toEqual(['lostInFailure']);
});

test('never allows an idempotent producer to store a message twice', () => {
  const kafka = [{ storedTwice: 5, moves: 8 }, { storedTwice: 1 }];
  expect(verdict(kafka, [{ storedTwice: 1 }], { load: 'java-default', namesAllTopics: true })).toEqual(['storedTwice']);
  expect(verdict(kafka, [{ storedTwice: 1 }], { load: 'java-not-idempotent' })).toEqual([]);
});

test.for(['java-acks1', 'java-acks0'])('lets a named topic of %s lose its messages of four seconds', (load) => {
  const losing = (lostInFailure: number): readonly string[] =>
    verdict([{}, {}], [{ lostInFailure }], { load, namesAllTopics: true });
  expect([losing(240), losing(241)]).toEqual([[], ['lostInFailure']]);
});

test('excuses no loss of a lossless topic, even if all topics are named', () => {
  expect(verdict([{}, {}], [{ lostInFailure: 1 }], { load: LOSSLESS.name, namesAllTopics: true })).toEqual([
    'lostInFailure',
  ]);
});

test('rejects broken promises and a needless load without a run on Kafka', () => {
  const harmed = { ...CALM, lost: 1, storedTwice: 1 };
  const figures = { 'java-acks1': { ...harmed, failed: 1 }, 'java-default': harmed };
  const twins = { kafka: [], quorate: [{ figures, moves: 0, fencings: 0, needlessLoads: 2 }] };
  expect(brokenPromises(STEADY_LOADS, twins)).toEqual([
    'java-acks1 has failed sends',
    'java-default lost messages with acks=all',
    'java-default is idempotent, but stored messages twice',
  ]);
  expect(needlessLoads(twins)).toEqual(['2 transaction logs were loaded without a move, and the limit is 0']);
});

test('allows three seconds for a paused server where Kafka has no such process', () => {
  expect(verdict([{}, {}], [{ longestMs: 3000 }], { name: 'paused-server' })).toEqual([]);
  expect(verdict([{}, {}], [{ longestMs: 3001 }], { name: 'paused-server' })).toEqual(['longestMs']);
  expect(verdict([{}, {}], [{ longestMs: 3000 }], { name: 'paused-server', layout: 'separate' })).toEqual([
    'longestMs',
  ]);
});

test('takes a missing figure on either side for a failure', () => {
  expect(verdict([{}, {}], [{}, { p99Ms: Number.NaN }, {}])).toEqual(['p99Ms']);
  expect(verdict([{}, { p99Ms: Number.NaN }], [{}])).toEqual(['p99Ms']);
});

test('gives no verdict without two runs on Kafka', () => {
  expect(() => verdict([{}], [{}])).toThrow('two runs on Kafka');
});

test('a mere load may move no more leaderships than on Kafka', () => {
  const runs = (...counts: number[]) => counts.map((moves) => ({ figures: {}, moves, fencings: 0 }));
  const twins = { kafka: runs(0, 2), quorate: runs(0, 3) };
  expect(needlessMoves({ isOnlyLoad: true }, twins)).toEqual(['3 leaderships moved, and the limit is 2']);
  expect(needlessMoves({ isOnlyLoad: true }, { ...twins, quorate: runs(2) })).toEqual([]);
  expect(needlessMoves({}, twins)).toEqual([]);
});

test("lets the return of the leaderships lose the messages in flight, beyond what Kafka's election loses", () => {
  const kafka = [
    { moves: 8, lostAtReturn: 2 },
    { moves: 8, lostAtReturn: 2 },
  ];
  expect(verdict(kafka, [{ moves: 8, lostAtReturn: 8 }])).toEqual([]);
  expect(verdict(kafka, [{ moves: 8, lostAtReturn: 9 }])).toEqual(['lostAtReturn']);
  expect(verdict(kafka, [{ moves: 8, lostAtReturn: 1 }], { load: 'java-default' })).toEqual(['lostAtReturn']);
});
