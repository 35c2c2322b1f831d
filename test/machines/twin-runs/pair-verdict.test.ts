import { expect, test } from 'vitest';
import { CALM } from './calm-figures.ts';
import type { Figures, Outcome } from './figures.ts';
import { STEADY_LOADS } from './loads.ts';
import { evaluatePair, type PairVerdict } from './pair-verdict.ts';

type Run = Partial<Figures> & { readonly isStuck?: true };

function evaluate(name: string, kafka: Run, quorate: Run): PairVerdict {
  const outcomeOf = ({ isStuck, ...figures }: Run): Outcome => ({
    figures: { [name]: { ...CALM, ...figures } },
    stuck: isStuck ? [name] : [],
    moves: 0,
    fencings: 0,
  });
  const loads = STEADY_LOADS.filter((load) => load.name === name);
  return evaluatePair(loads, outcomeOf(kafka), outcomeOf(quorate));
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
  ['a loss with acks=all, even if Kafka has one too', { lost: 2 }, { lost: 1 }, /lost 1 messages with acks=all/],
])('fails for %s', (_, kafka, quorate, problem) => {
  expect(evaluate('java-transactions', kafka, quorate).problems).toEqual([expect.stringMatching(problem)]);
});

test('passes a wait that is 3 s longer, and an application that is stuck on both', () => {
  const verdict = evaluate('java-default', { longestMs: 1000, isStuck: true }, { longestMs: 4000, isStuck: true });
  expect(verdict).toEqual({ waits: [], problems: [], notes: [] });
});

test('only notes a loss with acks=1, and only if Kafka loses less', () => {
  expect(evaluate('java-acks1', { lost: 2 }, { lost: 3 })).toEqual({
    waits: [],
    problems: [],
    notes: [expect.stringContaining('lost 3 messages')],
  });
  expect(evaluate('java-acks1', { lost: 3 }, { lost: 3 }).notes).toEqual([]);
});
