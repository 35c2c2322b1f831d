/** Writes new files, and never overwrites existing ones. */
import { closeSync, existsSync, openSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { stateError, usageError } from '../base/common-errors.ts';
import { messageOf, QuorateError, systemCodeOf } from '../base/error.ts';
import type { Random } from '../base/random.ts';
import { randomUuid } from '../base/uuid.ts';
import { isNoSpace, NodeDisk } from '../engine/storage/node-disk.ts';

/** Throws INVALID_ARGUMENT if the file exists or cannot be written. */
export function writeNewFile(file: string, text: string | Iterable<string>): void {
  try {
    const descriptor = openSync(file, 'wx');
    try {
      for (const piece of typeof text === 'string' ? [text] : text) writeFileSync(descriptor, piece);
    } finally {
      closeSync(descriptor);
    }
  } catch (thrown) {
    const code = systemCodeOf(thrown);
    if (code === 'EEXIST') throw usageError(`${file} already exists: choose another name`);
    if (code === 'ENOENT') checkDirectory(dirname(file));
    throw usageError(`cannot write ${file}: ${messageOf(thrown)}`);
  }
}

export function isDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

export function checkDirectory(path: string): void {
  if (!isDirectory(path)) throw usageError(`there is no directory ${path}`);
}

/** Call this before the work for a large file begins. */
export function checkNewFile(path: string): void {
  if (existsSync(path)) throw stateError(`${path} already exists: choose another name`);
  checkDirectory(dirname(path));
}

/**
 * Writes the file under another name until it is complete and flushed. Only its owner can read it, because it may
 * contain secrets. Returns its size. Removes it after a failure. `check` gets the path of the flushed file, and throws
 * if that must not get its name.
 */
export function writeNewLargeFile(
  path: string,
  bytes: Iterable<Uint8Array>,
  random: Random,
  check: (unfinished: string) => void = () => {},
): number {
  // A unique name, because another process may save to the same file.
  const part = `${basename(path)}.${randomUuid(random)}.part`;
  const disk = new NodeDisk(dirname(path));
  createPrivateFile(join(dirname(path), part));
  let position = 0;
  try {
    for (const chunk of bytes) {
      disk.runSync([{ kind: 'write', path: part, position, chunks: [chunk] }]);
      position += chunk.length;
    }
    disk.runSync([{ kind: 'flush', path: part }]);
    check(join(dirname(path), part));
    checkNewFile(path);
  } catch (thrown) {
    disk.runSync([{ kind: 'remove', path: part }]);
    throw thrown;
  }
  disk.runSync([
    { kind: 'rename', from: part, to: basename(path) },
    { kind: 'flushDirectory', path: '' },
  ]);
  return position;
}

function createPrivateFile(path: string): void {
  try {
    writeFileSync(path, '', { flag: 'wx', mode: 0o600 });
  } catch (cause) {
    const code = isNoSpace(cause) ? 'NO_SPACE' : 'KAFKA_STORAGE_ERROR';
    throw new QuorateError(code, `cannot write ${path}: ${messageOf(cause)}`, { cause });
  }
}
