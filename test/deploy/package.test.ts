/**
 * What `files` in package.json puts into the package. It does not run `npm pack`, which would build dist/ under other
 * tests.
 */
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { run } from '../cli/run-in-process.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const clone = scratchForEachTest();
const { files } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly files: readonly string[] };
/** npm adds these to every package. */
const ALWAYS = ['package.json', 'README.md', 'LICENSE'];
/** Pages for those who change Quorate. They need a clone. */
const FOR_CONTRIBUTORS = ['ARCHITECTURE.md', 'CONTRIBUTING.md', 'docs/simulator.md'];

function isPacked(path: string): boolean {
  return [...ALWAYS, ...files].some((entry) => `${path}/`.startsWith(`${entry}/`));
}

function filesIn(folder: string, ending: string): string[] {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return names.filter((name) => name.endsWith(ending)).map((name) => join(folder, name));
}

function matchesIn(file: string, pattern: RegExp): string[] {
  return [...readFileSync(file, 'utf8').matchAll(pattern)].map(([, found = '']) => found);
}

test('has the manual and the files for deployment', () => {
  expect(['docs', 'deploy', 'CHANGELOG.md'].filter((path) => !isPacked(path))).toEqual([]);
});

test('has every file that the program opens', () => {
  const opened = filesIn('src', '.ts').flatMap((file) => matchesIn(file, /packageFile\('([^']+)'\)/g));
  expect(opened).toContain('dist/program/broker-worker.js');
  expect(opened.filter((path) => !isPacked(path))).toEqual([]);
});

test('has every file that its pages link to', () => {
  const pages = ['README.md', 'CHANGELOG.md', ...filesIn('docs', '.md'), ...filesIn('examples', '.md')];
  const targets = pages
    .filter((page) => !FOR_CONTRIBUTORS.includes(page))
    .flatMap((page) => matchesIn(page, /\]\((?!https?:)([^)#]+)/g).map((link) => join(dirname(page), link)));
  expect(targets).toContain('deploy/systemd/quorate.service');
  expect(targets.filter((path) => !isPacked(path) && !FOR_CONTRIBUTORS.includes(path))).toEqual([]);
});

test('excludes source maps, the state of the compiler, and the cluster id for Compose', () => {
  expect(files).toEqual(expect.arrayContaining(['!**/*.map', '!**/.tsbuildinfo', '!**/.env']));
});

test('the help says where the manual is', async () => {
  const { out } = await run(['--help']);
  expect(out.trimEnd().split('\n').at(-1)).toContain(resolve('docs'));
});

test('a global install that cannot build fails, and names the commands that work', () => {
  mkdirSync(join(clone, 'tools'));
  copyFileSync('tools/prepare.mjs', join(clone, 'tools', 'prepare.mjs'));
  const prepare = (env: NodeJS.ProcessEnv) =>
    spawnSync(process.execPath, ['tools/prepare.mjs'], { cwd: clone, env, encoding: 'utf8' });
  expect(prepare({ npm_config_global: 'true' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('first, with `npm ci && npm pack` in a clone'),
  });
  expect(prepare({})).toMatchObject({ status: 0, stderr: '' });
});
