import { expect, test } from 'vitest';
import { FILE_NAMES, manualLines } from '../real/production/manual-files.ts';
import { changedText } from './line-change.ts';
import { mistakesUpTo } from './mistakes.ts';

test('a seed gives the same mistake in a short and in a long run', () => {
  expect(mistakesUpTo(200).slice(0, 20)).toEqual(mistakesUpTo(20));
});

test('200 seeds give 200 different files, with every kind of mistake and a mistake in every line', () => {
  const mistakes = mistakesUpTo(200);
  const texts = new Set(mistakes.map((mistake) => changedText(mistake.file, [mistake])));
  expect(texts.size).toBe(200);
  for (const name of FILE_NAMES) expect(texts).not.toContain(changedText(name, []));
  expect(new Set(mistakes.map(({ kind }) => kind)).size).toBe(6);
  expect(new Set(mistakes.map(({ before }) => before))).toEqual(new Set(FILE_NAMES.flatMap(manualLines)));
});

test("no mistake names a host, a port or a folder outside the test's cluster", () => {
  for (const { after } of mistakesUpTo(Number.POSITIVE_INFINITY)) {
    const rest = (after ?? '').replace(/(@HOST[123]?@|=0\.0\.0\.0|\/\/):9[01]9\d\b|=\/(etc|var|opt)\//g, '');
    expect(rest).not.toMatch(/:\d|=\/|\.\./);
  }
});
