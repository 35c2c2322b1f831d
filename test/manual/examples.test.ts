import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { outdatedLines } from './outdated-lines.ts';

function textsIn(folder: string, ending: string): readonly (readonly [path: string, text: string])[] {
  const paths = readdirSync(folder).flatMap((name) => (name.endsWith(ending) ? join(folder, name) : []));
  return paths.map((path) => [path, readFileSync(path, 'utf8')]);
}

test('a session names each example of the manual', () => {
  const sessions = textsIn('test/manual', '.session.ts').map(([, text]) => text);
  const examples = [...textsIn('.', 'README.md'), ...textsIn('docs', '.md')].flatMap(([page, text]) =>
    [...text.matchAll(/<!-- example: (.+) -->/g)].map(([, name]) => [`'${page}'`, `'${name}'`]),
  );
  expect(examples).toContainEqual(["'README.md'", "'fail-over'"]);
  expect(examples.filter((words) => !sessions.some((text) => words.every((word) => text.includes(word))))).toEqual([]);
});

test('ids, numbers, units and line breaks do not outdate an output', () => {
  const shown = ['Cluster vPeOCWypqUOSepEvx0cbog has 1 partition, since', '   800 ms'];
  expect(outdatedLines(shown, 'Cluster _k-3OEVBNTcwNTJENDM2Qg has 12 partitions, since 1.5 s')).toEqual([]);
});

test('the id in the name of a file does not outdate an output', () => {
  const [shown, output] = ['in before-repair-vPeOCWypqUOSepEvx0cbog', 'in before-repair-_k-3OEVBNTcwNTJENDM2Qg'];
  expect(outdatedLines([shown], output)).toEqual([]);
});

test('the order of a list does not outdate an output', () => {
  expect(outdatedLines(['Voters: 1 leader, 2 in-step'], 'Voters: 1 in-step, 2 leader')).toEqual([]);
});

test('other words outdate an output', () => {
  expect(outdatedLines(['Healthy: yes', 'Leader: 1'], 'Healthy: no\nLeader: 2')).toEqual(['Healthy: yes']);
});
