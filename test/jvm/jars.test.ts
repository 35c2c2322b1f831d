import { readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';

const sources = readdirSync('java', { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.java'));

test.each(sources)('the jar was built from the current %s (npm run generate -- jars)', (path) => {
  expect(readFileSync(`bin/${dirname(path)}.jar`).includes(readFileSync(`java/${path}`))).toBe(true);
});

test('each jar has a folder with its source', () => {
  const jars = readdirSync('bin').filter((name) => name.endsWith('.jar'));
  expect(new Set(jars)).toEqual(new Set(sources.map((path) => `${dirname(path)}.jar`)));
});
