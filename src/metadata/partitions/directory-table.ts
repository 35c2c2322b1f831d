/**
 * Numbers for directory ids. A partition row stores one for each replica. The numbers are valid only in this process.
 * Each is assigned once, without a limit, because which records are valid must not depend on how long a process has
 * been running. A table that is loaded from a snapshot contains only the ids in use.
 */
import { ONE_UUID, TWO_UUID, type Uuid, ZERO_UUID } from '../../base/uuid.ts';

/** Kafka's directory ids with a special meaning. */
export const DIRECTORY_MIGRATING: Uuid = ZERO_UUID;
export const DIRECTORY_UNASSIGNED: Uuid = ONE_UUID;
export const DIRECTORY_LOST: Uuid = TWO_UUID;

/** Whether a broker with these online directories can read and write a replica in `directory`. */
export function isDirectoryOnline(logDirs: readonly Uuid[], directory: Uuid): boolean {
  if (directory === DIRECTORY_UNASSIGNED || directory === DIRECTORY_MIGRATING) return true;
  if (directory === DIRECTORY_LOST) return false;
  return logDirs.length === 0 || logDirs.includes(directory);
}

export type ReadonlyDirectories = Pick<DirectoryTable, 'idOf' | 'indexOf' | 'size'>;

export class DirectoryTable {
  readonly #ids: Uuid[] = [];
  readonly #indexes = new Map<Uuid, number>();

  constructor() {
    for (const id of [DIRECTORY_MIGRATING, DIRECTORY_UNASSIGNED, DIRECTORY_LOST]) this.intern(id);
  }

  get size(): number {
    return this.#ids.length;
  }

  /** The number of an id. A new id gets a new number. */
  intern(id: Uuid): number {
    const known = this.#indexes.get(id);
    if (known !== undefined) return known;
    this.#indexes.set(id, this.#ids.length);
    return this.#ids.push(id) - 1;
  }

  /** The number of an id, or −1. */
  indexOf(id: Uuid): number {
    return this.#indexes.get(id) ?? -1;
  }

  /** The id for a number from this table. */
  idOf(index: number): Uuid {
    return this.#ids[index] ?? DIRECTORY_LOST;
  }
}
