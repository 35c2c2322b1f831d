/** What Git and npm make of the files on other systems. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const dir = scratchForEachTest();

/** Runs the script in a copy of the package, and returns the first line of its program. */
function installOn(platform: string): string | undefined {
  for (const name of ['quorate', 'preinstall.mjs']) cpSync(join('bin', name), join(dir, 'bin', name));
  const asSystem = `data:text/javascript,Object.defineProperty(process,'platform',{value:'${platform}'})`;
  execFileSync(process.execPath, ['--import', asSystem, 'bin/preinstall.mjs'], { cwd: dir });
  return readFileSync(join(dir, 'bin', 'quorate'), 'utf8').split('\n', 1)[0];
}

test('an installation on Windows lets Node run the program, and leaves it alone elsewhere', () => {
  expect(installOn('linux')).toBe('#!/bin/sh');
  expect(installOn('win32')).toBe('#!/usr/bin/env node');
});

test('an installation on Windows changes no file of a checkout', () => {
  mkdirSync(join(dir, 'src'));
  expect(installOn('win32')).toBe('#!/bin/sh');
});

test('Git keeps the line ends of scripts, also with its default for Windows', () => {
  const git = (...args: readonly string[]): unknown =>
    execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd: dir, stdio: 'pipe' });
  for (const file of ['.gitattributes', 'bin/quorate']) cpSync(file, join(dir, file));
  git('init');
  git('add', '.');
  git('checkout-index', '--all', '--prefix=clone/');
  expect(readFileSync(join(dir, 'clone/bin/quorate'), 'utf8')).not.toContain('\r');
});

test('npm test names npm ci if the dependencies are missing', () => {
  const runTests = (): unknown =>
    execFileSync(process.execPath, [resolve('tools/test.mjs')], { cwd: dir, stdio: 'pipe' });
  expect(runTests).toThrow('the dependencies are not installed: run `npm ci');
});
