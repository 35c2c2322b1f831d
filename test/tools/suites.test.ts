import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** Parts of suites that run as a whole. */
const PARTS: Readonly<Record<string, string>> = { unit: '', e2e: '', 'kafka-smoke': 'kafka' };

const help = execFileSync(process.execPath, ['tools/test.mjs', '--help'], { encoding: 'utf8' });
const suites = help.match(/(?<=^ {2})[a-z][\w-]*/gm) ?? [];

test('every suite runs in the nightly workflow', () => {
  const nightly = readFileSync('.github/workflows/nightly.yml', 'utf8');
  // `.ci/run` runs `npm test` itself, whose suite has the empty name.
  const running = ['', ...(nightly.match(/(?<=^[^#\n]*npm test -- )[\w-]+/gm) ?? [])];
  expect(suites).toContain('twins');
  expect(suites.filter((suite) => !running.includes(PARTS[suite] ?? suite))).toEqual([]);
});

test('the check for a release has a step for every suite that .ci/run lacks', () => {
  const inCi = [...Object.keys(PARTS), 'long', 'releases', 'faults', 'mutants', 'machines'];
  const steps = execFileSync(process.execPath, ['tools/check-release.mjs', '--help'], { encoding: 'utf8' });
  expect(steps).toContain('.ci/run');
  expect(suites.filter((suite) => !inCi.includes(suite) && !steps.includes(`npm test -- ${suite} `))).toEqual([]);
});

test('a pull request runs a test with real Kafka brokers', () => {
  const workflow = readFileSync('.github/workflows/test.yml', 'utf8');
  const file = /^ +- run: npm test -- kafka (\S+)$/m.exec(workflow)?.[1] ?? '';
  expect(file).toMatch(/^test\/kafka\/real\//);
  expect(existsSync(file)).toBe(true);
});

test('.ci/run --help names the packages that it installs', () => {
  const usage = execFileSync('.ci/run', ['--help'], { encoding: 'utf8' });
  const packages = /apt-get.*\n +(.+)/.exec(usage)?.[1]?.split(', ') ?? [];
  expect(packages).toContain('chromium');
  const head = readFileSync('.ci/run', 'utf8');
  expect(packages.filter((name) => !head.includes(name))).toEqual([]);
});

test("the tests' README describes every suite", () => {
  const page = readFileSync('test/README.md', 'utf8');
  expect(suites.filter((suite) => !page.includes(`\`${suite}`))).toEqual([]);
});
