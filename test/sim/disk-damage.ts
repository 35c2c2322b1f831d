/** Damages disks as the faults say, and describes the result as {@link Damage}. */

import { CLEAN_MARKER, META_PROPERTIES, QUORUM_STATE } from '../../src/engine/storage/layout.ts';
import { tryReadBatchHeader } from '../../src/schema/bytes/batch.ts';
import type { Damage } from './fault-tolerance.ts';
import type { Fault } from './scenario.ts';
import type { SimDirectory } from './world/sim-directory.ts';
import type { SimFile } from './world/sim-file.ts';

type Corruption = Extract<Fault, { kind: 'rot' }>;

const SNAPSHOT = /\/\d{20}-\d{10}\.checkpoint$/;
const SECTOR = 512;
/** A zeroed sector begins at least this far into a batch, so that the rest shows that there was one. */
const KEPT = 8;

interface Stored {
  readonly path: string;
  readonly file: SimFile;
  readonly position: number;
  readonly length: number;
  readonly endOffset: number;
  readonly durableEndOffset: number;
}

/**
 * Whether the file disappears. This must happen while the node is down, because a running node would write it again.
 */
export function isLost({ file, how }: Corruption): boolean {
  return file === 'ballot' && how === 'misdirect';
}

/** Changes the bytes; null: the disk has nothing that could be damaged this way. */
export function corrupt(names: SimDirectory, fault: Corruption): Damage | null {
  switch (fault.file) {
    case 'log':
      return corruptLog(names, fault);
    case 'ballot':
      return isLost(fault) ? loseFile(names, QUORUM_STATE) : zeroFile(names, QUORUM_STATE, 'CORRUPT');
    case 'properties':
      return zeroFile(names, META_PROPERTIES, 'STORAGE_STATE');
    case 'snapshot':
      return null;
  }
}

/**
 * Flips a bit of the newest snapshot. null: there is no snapshot, or the rest of the disk does not determine what must
 * happen. 'spare': no node has to stop, because older files contain the same metadata.
 */
export function corruptSnapshot(names: SimDirectory, place: number): Damage | 'spare' | null {
  const files = names.files();
  const snapshots = files.filter(([path]) => SNAPSHOT.test(path) && !/\/0{20}-/.test(path));
  const [path, file] = snapshots.at(-1) ?? [];
  if (path === undefined || file === undefined || file.volatile.size === 0) return null;
  const segments = files.filter(([other]) => other.endsWith('.log'));
  const logStart = segments[0] === undefined ? Number.POSITIVE_INFINITY : offsetIn(segments[0][0]);
  const logEnd = Math.max(
    0,
    ...segments.flatMap(([other, log]) => batchesIn(other, log, 0)).map((batch) => batch.endOffset),
  );
  const before = snapshots.length > 1 ? offsetIn(snapshots.at(-2)?.[0] ?? '') : 0;
  const isSpare = logStart <= before && logEnd >= offsetIn(path);
  const isNeeded = before === 0 && logStart > 0;
  if (!isSpare && !isNeeded) return null;
  const at = Math.floor(place * file.volatile.size);
  const bytes = flipped(file, at, place);
  overwrite(file, at, bytes);
  if (isSpare) return 'spare';
  return damage(names, 'CORRUPT', path, () => names.file(path) === file && file.volatile.holds(at, bytes));
}

/** The offset in the file name of a segment or a snapshot. */
function offsetIn(path: string): number {
  return Number(/\/(\d{20})/.exec(path)?.[1]);
}

export function wipe(names: SimDirectory): Damage {
  names.clear();
  names.damaged = true;
  return {
    code: 'STORAGE_STATE',
    path: META_PROPERTIES,
    isThere: () => names.file(META_PROPERTIES) === undefined,
    isProvable: () => true,
  };
}

function zeroFile(names: SimDirectory, path: string, code: Damage['code']): Damage | null {
  const file = names.file(path);
  if (file === undefined || names.durableFile(path) !== file || file.durable.size === 0) return null;
  overwrite(file, 0, new Uint8Array(file.volatile.size));
  return damage(names, code, path, () => names.file(path) === file && file.volatile.read(0, 1)[0] === 0);
}

function loseFile(names: SimDirectory, path: string): Damage | null {
  if (names.file(path) === undefined) return null;
  names.lose(path);
  return damage(names, 'CORRUPT', path, () => names.file(path) === undefined);
}

function corruptLog(names: SimDirectory, { how, place }: Corruption): Damage | null {
  const stored = batchesOf(names);
  const last = stored.at(-1)?.path;
  const mark = Math.max(0, ...stored.filter(({ path }) => path === last).map((batch) => batch.durableEndOffset));
  const proven = stored.filter((batch) => batch.path !== last || batch.endOffset <= mark);
  const victim = proven[Math.floor(place * proven.length)];
  if (victim === undefined) return null;
  const { path, file, position, length, endOffset } = victim;
  const before = file.volatile.read(position, length);
  const within = (place * 9973) % 1;
  if (how === 'flip') {
    const at = position + Math.floor(within * length);
    overwrite(file, at, flipped(file, at, within));
  } else if (how === 'zero') {
    const from = KEPT + Math.floor(within * (length - KEPT));
    overwrite(file, position + from, new Uint8Array(Math.min(SECTOR, length - from)));
  } else overwrite(file, position, file.volatile.read(0, Math.min(SECTOR, length)));
  const after = file.volatile.read(position, length);
  if (before.every((byte, index) => byte === after[index])) return null;
  return {
    ...damage(names, 'CORRUPT', path, () => names.file(path) === file && file.volatile.holds(position, after)),
    isProvable: () =>
      names.file(CLEAN_MARKER) !== undefined ||
      names.files().some(([other]) => other.endsWith('.log') && other > path) ||
      batchesIn(path, file, position + length).some((batch) => batch.durableEndOffset >= endOffset),
  };
}

/** Damage that the disk always proves. The directory counts as damaged as long as it `remains`. */
function damage(names: SimDirectory, code: Damage['code'], path: string, remains: () => boolean): Damage {
  names.damaged = true;
  const isThere = (): boolean => {
    names.damaged = remains();
    return names.damaged;
  };
  return { code, path, isThere, isProvable: () => true };
}

/** The batches that would survive a power loss, in order. */
function batchesOf(names: SimDirectory): Stored[] {
  return names
    .files()
    .filter(([path, file]) => path.endsWith('.log') && names.durableFile(path) === file)
    .flatMap(([path, file]) => batchesIn(path, file, 0))
    .filter(({ file, position, length }) => file.durable.holds(position, file.volatile.read(position, length)));
}

function batchesIn(path: string, file: SimFile, from: number): Stored[] {
  const bytes = file.volatile.read(0, file.volatile.size);
  const found: Stored[] = [];
  for (let position = from; ;) {
    const header = tryReadBatchHeader(bytes, position);
    if (typeof header === 'string') return found;
    const { length, endOffset, durableEndOffset } = header;
    found.push({ path, file, position, length, endOffset, durableEndOffset });
    position += length;
  }
}

function flipped(file: SimFile, at: number, within: number): Uint8Array {
  const byte = file.volatile.read(at, 1)[0] ?? 0;
  return Uint8Array.of(byte ^ (1 << Math.floor(((within * 8191) % 1) * 8)));
}

/** Changes both the durable bytes and those that readers see. */
function overwrite(file: SimFile, position: number, bytes: Uint8Array): void {
  file.volatile.write(position, bytes);
  file.durable.write(position, bytes);
}
