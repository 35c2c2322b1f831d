/**
 * Where macOS and Windows differ from Linux. Production runs on Linux, and the others are for trials, tests and
 * commands. Code that only reads /proc or /sys needs nothing from here: it finds no such file, and goes without.
 */
import fs from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { usageError } from './common-errors.ts';
import { systemCodeOf } from './error.ts';
import { shellWord } from './text/shell-word.ts';

export const IS_LINUX: boolean = process.platform === 'linux';
export const IS_WINDOWS: boolean = process.platform === 'win32';

/** Joined with an absolute path, it gives that path. */
export const FILE_SYSTEM_ROOT: string = IS_WINDOWS ? '' : '/';

/** Windows cannot ask a process to stop: SIGTERM kills it. So a parent writes this line to its child's input. */
export const STOP_LINE = 'stop';

/** For what needs `sh` or signals. `what` begins the sentence. */
export function rejectOnWindows(what: string): void {
  if (IS_WINDOWS) throw usageError(`${what} does not work on Windows, so run it in WSL or on Linux`);
}

/** Quotes a word for the shell of this system. Both shells of Windows know double quotes. */
export function shellWordHere(word: string): string {
  if (!IS_WINDOWS) return shellWord(word);
  return /^[\w:.\\/-]+$/.test(word) ? word : `"${word}"`;
}

/** Windows has no flush of a directory. NTFS writes the names to its journal in order. */
export function flushDirectorySync(path: string): void {
  if (IS_WINDOWS) return;
  const fd = fs.openSync(path, 'r');
  try {
    fs.fsyncSync(fd);
  } finally {
    fs.closeSync(fd);
  }
}

export async function flushDirectory(path: string): Promise<void> {
  if (IS_WINDOWS) return;
  const directory = await fs.promises.open(path, 'r');
  await directory.sync().finally(() => directory.close());
}

const RENAME = { attempts: 100, gapMs: 20 };

/** Windows replaces no file that is open, and a virus scanner opens each new one for a moment. */
export async function rename(from: string, to: string): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await fs.promises.rename(from, to);
    } catch (thrown) {
      if (!IS_WINDOWS || attempt === RENAME.attempts || !isBusy(thrown)) throw thrown;
    }
    await sleep(RENAME.gapMs);
  }
}

function isBusy(thrown: unknown): boolean {
  return ['EPERM', 'EBUSY'].includes(systemCodeOf(thrown) ?? '');
}

/** Windows lets nobody read a locked file. So there, the lock is on a file that has this suffix too. */
export const LOCK_SUFFIX = '.held';

/** Node has no names for these flags: O_EXLOCK of macOS, and UV_FS_O_EXLOCK of libuv. */
const LOCKS: Partial<Record<NodeJS.Platform, { flags: number; suffix: string; refusal: string }>> = {
  darwin: { flags: 0x20 | fs.constants.O_NONBLOCK, suffix: '', refusal: 'EAGAIN' },
  win32: { flags: 0x1000_0000, suffix: LOCK_SUFFIX, refusal: 'EBUSY' },
};
const LOCK = LOCKS[process.platform];

export const CAN_OPEN_LOCKED: boolean = LOCK !== undefined;

/** Returns a descriptor. The lock lasts until that is closed, or the process ends. null: another one has the lock. */
export function tryOpenLocked(path: string): number | null {
  if (LOCK === undefined) throw new Error(`${process.platform} cannot lock a file as it opens it`);
  try {
    return fs.openSync(`${path}${LOCK.suffix}`, fs.constants.O_RDWR | fs.constants.O_CREAT | LOCK.flags);
  } catch (thrown) {
    if (systemCodeOf(thrown) === LOCK.refusal) return null;
    throw thrown;
  }
}
