import { expect, test } from 'vitest';
import { RecentLines } from '../../../src/server/runtime/recent-lines.ts';

const lineOf = (event: string, text: string): string => `${JSON.stringify({ event, text })}\n`;

function keptOf(lines: readonly string[]): readonly string[] {
  const recent = new RecentLines();
  for (const line of lines) recent.add(line);
  return recent.all();
}

test('keeps the lines of the node and of its broker in their order, except for very long ones', () => {
  const lines = Array.from({ length: 30 }, (_, n) => lineOf(n % 3 === 0 ? 'own' : 'kafka-log', `${n} \0`));
  expect(keptOf([...lines, lineOf('own', 'x'.repeat(20_000))])).toEqual(lines);
  expect(keptOf([])).toEqual([]);
});

test("drops a broker's oldest lines as a whole, and none of the node's for them", () => {
  const flood = Array.from({ length: 2_000 }, (_, n) => lineOf('kafka-log', `${n} ${'日'.repeat(320)}`));
  const [first, ...rest] = keptOf([lineOf('own', 'first'), ...flood]);
  expect(first).toBe(lineOf('own', 'first'));
  expect(rest.length).toBeGreaterThan(500);
  expect(rest.length).toBeLessThan(550);
  expect(rest).toEqual(flood.slice(-rest.length));
});
