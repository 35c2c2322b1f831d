import { expect, test } from 'vitest';
import { CALM } from './calm-figures.ts';
import { evaluateDrawn } from './drawn-verdict.ts';
import type { Figures, Outcome } from './figures.ts';
import type { Complaints } from './known-failures.ts';
import { STEADY_LOADS } from './loads.ts';

type Run = Partial<Figures> & { readonly isStuck?: true };

function evaluate(name: string, kafka: Run, quorate: Run, namesAllTopics = false): Complaints {
  const outcomeOf = ({ isStuck, ...figures }: Run): Outcome => ({
    figures: { [name]: { ...CALM, ...figures } },
    stuck: isStuck ? [name] : [],
    moves: 0,
    fencings: 0,
  });
  const loads = STEADY_LOADS.filter((load) => load.name === name);
  return evaluateDrawn(loads, 3000, { kafka: outcomeOf(kafka), quorate: outcomeOf(quorate), namesAllTopics });
}

test.each<[string, Run, Run, RegExp]>([
  ['a wait that is more than 3 s longer', { longestMs: 1000 }, { longestMs: 4001 }, /waited 4001 ms, and 1000 ms/],
  ['an application that has sent nothing', {}, { longestMs: Number.NaN }, /waited NaN/],
  ['an application that is stuck only on Quorate', {}, { isStuck: true }, /was stuck/],
])('complains about %s', (_, kafka, quorate, wait) => {
  expect(evaluate('java-transactions', kafka, quorate).waits).toEqual([expect.stringMatching(wait)]);
});

test.each<[string, Run, Run, RegExp]>([
  ['a torn transaction, even if Kafka has one too', { torn: 1 }, { torn: 1 }, /1 torn/],
  ['a loss with acks=all, even if Kafka has one too', { lost: 2 }, { lost: 1 }, /lost 1 messages/],
  ['a repetition of an idempotent producer', { storedTwice: 2 }, { storedTwice: 1 }, /stored 1 messages twice/],
])('fails for %s', (_, kafka, quorate, problem) => {
  expect(evaluate('java-transactions', kafka, quorate).others).toEqual([expect.stringMatching(problem)]);
});

test('passes a wait that is 3 s longer, and an application that is stuck on both', () => {
  const verdict = evaluate('java-default', { longestMs: 1000, isStuck: true }, { longestMs: 4000, isStuck: true });
  expect(verdict).toEqual({ waits: [], others: [] });
});

test.for(['java-acks1', 'librdkafka-acks0'])('%s may be harmed more than on Kafka only in a named topic', (name) => {
  const [less, more] = [
    { lost: 2, storedTwice: 2 },
    { lost: 3, storedTwice: 3 },
  ];
  expect(evaluate(name, less, more).others).toEqual([
    expect.stringContaining('lost 3 messages'),
    expect.stringContaining('stored 3 messages twice'),
  ]);
  expect(evaluate(name, more, more).others).toEqual([]);
  expect(evaluate(name, less, more, true).others).toEqual([]);
});
