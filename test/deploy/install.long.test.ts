/** Runs npm and the real build scripts in a project whose compilers do nothing. Only the training starts servers. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const project = scratchForEachTest();
const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly scripts: object };

function write(path: string, text: string): void {
  mkdirSync(dirname(join(project, path)), { recursive: true });
  writeFileSync(join(project, path), text, { mode: 0o755 });
}

function npm(...args: readonly string[]): void {
  const env = { PATH: process.env.PATH, HOME: join(project, 'home') };
  execFileSync('npm', [...args, '--offline', '--no-audit', '--no-update-notifier'], {
    cwd: project,
    env,
    stdio: 'pipe',
  });
}

const has = (path: string): boolean => existsSync(join(project, path));

beforeEach(() => {
  const bin = { tsc: 'bin/tsc', buf: 'bin/tsc', vite: 'bin/tsc' };
  write('compilers/package.json', JSON.stringify({ name: 'typescript', version: '1.0.0', bin }));
  write('compilers/bin/tsc', '#!/bin/sh\ntouch dist/compiled\n');
  const devDependencies = { typescript: 'file:compilers' };
  write('package.json', JSON.stringify({ name: 'quorate', version: '1.0.0', scripts, devDependencies }));
  cpSync('tools', join(project, 'tools'), { recursive: true });
  write('tools/cache-code.mjs', "import { writeFileSync } from 'node:fs';\nwriteFileSync('dist/trained', '');\n");
  write('tools/list-bundled.mjs', '');
  cpSync('bin/preinstall.mjs', join(project, 'bin/preinstall.mjs'));
  for (const dir of ['java/config-agent', 'deploy/strimzi']) cpSync(dir, join(project, dir), { recursive: true });
  npm('install', '--ignore-scripts');
});

test('npm ci builds without training the code cache', () => {
  npm('ci');
  expect([has('dist/compiled'), has('dist/trained')]).toEqual([true, false]);
});

test('npm pack deletes old build results, builds, and trains the code cache', () => {
  write('dist/old.js', '');
  npm('pack');
  expect([has('dist/old.js'), has('dist/compiled'), has('dist/trained')]).toEqual([false, true, true]);
});
