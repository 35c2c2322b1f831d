/** Reads the files that users name, up to a limit. Such a file may also be a pipe or a device that never ends. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { usageError } from '../common-errors.ts';

const MIB = 2 ** 20;
const PIECE_BYTES = 64 * 1024;

/** docs/limits.md states these. */
export const FILE_LIMITS = {
  config: { maxBytes: 8 * MIB, what: 'a configuration or password file' },
  store: { maxBytes: 64 * MIB, what: 'a file of keys or certificates' },
  // A reassignment of a million partitions fits, even with the longest names of topics.
  json: { maxBytes: 400 * MIB, what: 'a JSON file' },
} as const;
export type FileKind = keyof typeof FILE_LIMITS;

/** How deeply lists and maps may be nested in JSON and YAML. */
export const MAX_NESTING = 64;

export const STANDARD_INPUT = 0;

/** Throws INVALID_ARGUMENT if the file is larger than its limit, and Node's error if it cannot be read. */
export function readUserFile(file: string | typeof STANDARD_INPUT, kind: FileKind): Buffer {
  const { maxBytes, what } = FILE_LIMITS[kind];
  const fd = file === STANDARD_INPUT ? file : openSync(file, 'r');
  try {
    const bytes = readUpTo(fd, maxBytes);
    if (bytes !== null) return bytes;
    const name = file === STANDARD_INPUT ? 'standard input' : file;
    throw usageError(`${name} is larger than ${maxBytes / MIB} MiB, the limit for ${what}; is it the right file?`);
  } finally {
    if (file !== STANDARD_INPUT) closeSync(fd);
  }
}

/** null: there is more. The size is only a hint, because that of a pipe is 0, and a file may grow. */
function readUpTo(fd: number, maxBytes: number): Buffer | null {
  const { size } = fstatSync(fd);
  if (size > maxBytes) return null;
  const full: Buffer[] = [];
  let [piece, used] = [Buffer.allocUnsafe(size === 0 ? PIECE_BYTES : size + 1), 0];
  for (let total = 0; total <= maxBytes;) {
    const count = readSync(fd, piece, used, piece.length - used, null);
    if (count === 0) return full.length === 0 ? piece.subarray(0, used) : Buffer.concat([...full, piece], total);
    total += count;
    used += count;
    if (used < piece.length) continue;
    full.push(piece);
    [piece, used] = [Buffer.allocUnsafe(PIECE_BYTES), 0];
  }
  return null;
}
