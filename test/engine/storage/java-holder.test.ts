/** Detects from Linux's list of locks whether a Kafka process uses a directory. */
import { mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { javaHolderOf } from '../../../src/engine/storage/directory-lock.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'quorate-holder-'));
  for (const name of ['.lock', 'locks', 'other']) writeFileSync(join(dir, name), '');
});
afterEach(() => rmSync(dir, { recursive: true }));

/**
 * A process that locks a file with this inode number, and has the file `open` open; null: its open files are hidden.
 */
function hasLock(pid: number, open: string | null): void {
  const { ino } = statSync(join(dir, '.lock'));
  writeFileSync(join(dir, 'locks'), `1: POSIX  ADVISORY  WRITE ${pid} fd:01:${ino} 0 EOF\n`);
  if (open === null) return;
  mkdirSync(join(dir, String(pid), 'fd'), { recursive: true });
  symlinkSync(join(dir, open), join(dir, String(pid), 'fd', '3'));
}

test('finds the process that locks the directory, and ignores the same inode number on another disk', () => {
  expect(javaHolderOf(dir, dir)).toBeNull();
  hasLock(11, '.lock');
  expect(javaHolderOf(dir, dir)).toBe(11);
  hasLock(12, 'other');
  expect(javaHolderOf(dir, dir)).toBeNull();
  hasLock(13, null);
  expect(javaHolderOf(dir, dir)).toBe(13);
});

test('counts a process whose descriptors can be listed but not followed, as for root in a container', () => {
  // No user can follow a link to itself.
  hasLock(14, '14/fd/3');
  expect(javaHolderOf(dir, dir)).toBe(14);
});
