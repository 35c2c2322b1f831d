/** The files of a machine, by absolute paths. Each function here returns when its change is durable. */

import { dirname, join } from 'node:path';
import { messageOf, QuorateError } from '../base/error.ts';
import { FILE_SYSTEM_ROOT } from '../base/platform.ts';
import { removeTree } from '../base/remove-tree.ts';
import { replaceFileOps } from '../engine/storage/atomic-file.ts';
import type { Disk } from '../engine/storage/disk.ts';
import { NodeDisk, statIfThere } from '../engine/storage/node-disk.ts';

/** A disk whose `rename` moves folders too, and whose `list` and `size` see them. */
export interface FileTree extends Disk {
  isDirectory(path: string): boolean;
  /** Removes a file, or a folder with its content, in any order. It is not an error if there is none. */
  removeAll(path: string): void;
}

export class LocalFiles extends NodeDisk implements FileTree {
  constructor() {
    super(FILE_SYSTEM_ROOT);
  }

  isDirectory(path: string): boolean {
    return this.size(path) !== null && statIfThere(path)?.isDirectory() === true;
  }

  removeAll(path: string): void {
    try {
      removeTree(path);
    } catch (thrown) {
      throw new QuorateError('KAFKA_STORAGE_ERROR', `remove ${path}: ${messageOf(thrown)}`, { cause: thrown });
    }
  }
}

/** Number of bytes that are copied at once. */
const CHUNK_BYTES = 4 * 1024 * 1024;

export function exists(files: FileTree, path: string): boolean {
  return files.size(path) !== null;
}

/** The content of a small file; null: there is none. */
export function readFile(files: FileTree, path: string): Uint8Array | null {
  const size = files.size(path);
  return size === null ? null : files.readSync(path, 0, size);
}

/** Replaces a small file in one step. */
export function writeFile(files: FileTree, path: string, content: Uint8Array | string): void {
  files.runSync(replaceFileOps(path, content));
}

/** The folder above it must exist. */
export function makeFolder(files: FileTree, path: string): void {
  files.runSync([
    { kind: 'makeDirectory', path },
    { kind: 'flushDirectory', path: dirname(path) },
  ]);
}

/** Moves a file or folder in one step. */
export function move(files: FileTree, from: string, to: string): void {
  files.runSync([{ kind: 'rename', from, to }]);
  flushFolders(files, dirname(to), dirname(from));
}

export function remove(files: FileTree, path: string): void {
  files.removeAll(path);
  flushFolders(files, dirname(path));
}

/** Copies a file or folder. An interrupted copy is incomplete. */
export function copy(files: FileTree, from: string, to: string): void {
  if (files.isDirectory(from)) {
    makeFolder(files, to);
    for (const name of files.list(from)) copy(files, join(from, name), join(to, name));
    return;
  }
  const size = files.size(from) ?? 0;
  for (let position = 0; position === 0 || position < size; position += CHUNK_BYTES) {
    const chunks = [files.readSync(from, position, Math.min(CHUNK_BYTES, size - position))];
    files.runSync([{ kind: 'write', path: to, position, chunks }]);
  }
  files.runSync([{ kind: 'flush', path: to }]);
  flushFolders(files, dirname(to));
}

/** Also makes durable what a killed process has left in these folders. Missing ones are skipped. */
export function flushFolders(files: FileTree, ...paths: readonly string[]): void {
  for (const path of new Set(paths)) if (files.isDirectory(path)) files.runSync([{ kind: 'flushDirectory', path }]);
}
