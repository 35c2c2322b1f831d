/** Compares drawn mapping rules with the results of Kafka's own class, which make.sh has written to names.txt. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { kafkaMapper, ruleProblem } from '../../../src/config/kafka/mapping-rules/kafka-rule.ts';
import { splitRules } from '../../../src/config/kafka/mapping-rules/split-rules.ts';

function unescaped(text: string): string {
  return text.replace(/%(.{4})/g, (_, unit: string) => String.fromCharCode(Number.parseInt(unit, 16)));
}

const CASES = readFileSync(new URL('names.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => {
    const [text = '', subject = '', onKafka = ''] = line.split('\t').map(unescaped);
    const { rules, rest } = splitRules(text);
    const mapped = kafkaMapper(rules)(subject);
    const isRefused = rest !== '' || rules.some((rule) => ruleProblem(rule) !== null);
    return { text, subject, onKafka, isRefused, result: mapped.kind === 'named' ? `User:${mapped.name}` : mapped.kind };
  });

test("rules that are accepted give Kafka's result", () => {
  const accepted = CASES.filter(({ isRefused, result }) => !isRefused && result !== 'undecided');
  expect(accepted.filter(({ result, onKafka }) => result !== onKafka)).toEqual([]);
  expect(accepted.length).toBeGreaterThan(CASES.length / 2);
});

test('rules that are refused give no other name than Kafka', () => {
  const named = CASES.filter(({ isRefused, result }) => isRefused && result.startsWith('User:'));
  expect(named.filter(({ result, onKafka }) => onKafka !== 'invalid' && result !== onKafka)).toEqual([]);
  expect(named.length).toBeGreaterThan(0);
});

test('few subjects that have a name in Kafka get none', () => {
  const named = CASES.filter(({ onKafka }) => onKafka.startsWith('User:'));
  expect(named.filter(({ result, onKafka }) => result !== onKafka).length).toBeLessThan(named.length / 20);
});
