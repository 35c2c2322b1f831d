/** Writes new files, and never overwrites existing ones. */
import { existsSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { messageOf, QuorateError } from '../base/error.ts';
import { NodeDisk } from '../engine/storage/node-disk.ts';
import { usageError } from './options.ts';

/** Throws INVALID_ARGUMENT if the file exists or cannot be written. */
export function writeNewFile(file: string, text: string): void {
  try {
    writeFileSync(file, text, { flag: 'wx' });
  } catch (thrown) {
    throw usageError(`cannot write ${file}: ${messageOf(thrown)}`);
  }
}

export function isDirectory(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/** Call this before the work for a large file begins. Throws STORAGE_STATE. */
export function checkNotThere(path: string): void {
  if (existsSync(path)) throw new QuorateError('STORAGE_STATE', `${path} exists already: choose another name`);
}

/** Writes the file under the name `part` until it is complete and flushed. Returns its size. Removes it after a failure. */
export function writeNewLargeFile(path: string, part: string, bytes: Iterable<Uint8Array>): number {
  const disk = new NodeDisk(dirname(path));
  let position = 0;
  try {
    for (const chunk of bytes) {
      disk.runSync([{ kind: 'write', path: part, position, chunks: [chunk] }]);
      position += chunk.length;
    }
    disk.runSync([{ kind: 'flush', path: part }]);
    checkNotThere(path);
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
