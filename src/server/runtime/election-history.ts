/**
 * The role changes that this node has seen. The list has a limited length, and a small file keeps it for the next
 * start.
 *
 * Invariants:
 * 1. Nothing waits for the file. If it cannot be read or written, this is logged once, and the list continues in
 *    memory.
 * 2. Only one write runs at a time; the next one contains what was added meanwhile. Nothing is flushed. After a power
 *    loss the end may be missing, or the file may be unreadable. Then it is renamed.
 */

import { messageOf } from '../../base/error.ts';
import { type Epoch, ZERO_EPOCH } from '../../base/ids.ts';
import type { Log } from '../../base/log.ts';
import type { Disk, DiskOp } from '../../engine/storage/disk.ts';
import { CORRUPT_SUFFIX, ELECTION_HISTORY, TEMPORARY_SUFFIX } from '../../engine/storage/layout.ts';
import type { RoleChange } from '../../schema/descriptions.ts';
import { formatHistory, parseHistory } from './election-history-text.ts';

/** How many role changes are kept. */
export const MAX_CHANGES = 200;
/** Far more than this many changes need. A larger file was not written by this class. Bytes. */
const MAX_FILE_BYTES = 1024 * 1024;

export class ElectionHistory {
  readonly #disk: Disk;
  readonly #log: Log;
  readonly #watchers = new Set<() => void>();
  #changes: readonly RoleChange[];
  #count = 0;
  #isWriting = false;
  readonly #waitingForWrite: (() => void)[] = [];
  #isStale = false;
  #hasFailed = false;

  /** Loads the changes of earlier runs. Blocks while it reads: use it only at the start of a process. */
  constructor(disk: Disk, log: Log) {
    this.#disk = disk;
    this.#log = log;
    this.#changes = this.#load();
  }

  /** Oldest first. */
  get changes(): readonly RoleChange[] {
    return this.#changes;
  }

  /** Number of role changes since the process started. */
  get count(): number {
    return this.#count;
  }

  /** Calls back after each change, until the returned function is called. */
  watch(changed: () => void): () => void {
    this.#watchers.add(changed);
    return () => void this.#watchers.delete(changed);
  }

  /** Records the start of the process, with the last known epoch. `wallMs` is the present time. */
  started(wallMs: number): void {
    const epoch: Epoch = this.#changes.at(-1)?.epoch ?? ZERO_EPOCH;
    const reason = 'the process started';
    this.add({ wallMs, epoch, from: null, to: 'unattached', leaderId: null, cause: 'started', reason });
  }

  add(change: RoleChange): void {
    this.#changes = [...this.#changes, change].slice(-MAX_CHANGES);
    this.#isStale = true;
    this.#count++;
    if (!this.#isWriting) this.#write();
    for (const changed of this.#watchers) changed();
  }

  /** Resolves when the file has all changes so far, or cannot be written. */
  written(): Promise<void> {
    return this.#isWriting ? new Promise((done) => this.#waitingForWrite.push(done)) : Promise.resolve();
  }

  #write(): void {
    this.#isWriting = true;
    this.#isStale = false;
    const temporary = `${ELECTION_HISTORY}${TEMPORARY_SUFFIX}`;
    const ops: readonly DiskOp[] = [
      { kind: 'remove', path: temporary },
      { kind: 'write', path: temporary, position: 0, chunks: [new TextEncoder().encode(formatHistory(this.#changes))] },
      { kind: 'rename', from: temporary, to: ELECTION_HISTORY },
    ];
    this.#disk.run('state', ops, (error) => {
      this.#isWriting = false;
      if (error !== null && !this.#hasFailed) this.#lost(`it could not be written: ${error.message}`);
      this.#hasFailed = error !== null;
      if (this.#isStale) this.#write();
      else for (const done of this.#waitingForWrite.splice(0)) done();
    });
  }

  #load(): readonly RoleChange[] {
    try {
      const size = this.#disk.size(ELECTION_HISTORY);
      if (size === null) return [];
      const bytes = this.#disk.readSync(ELECTION_HISTORY, 0, Math.min(size, MAX_FILE_BYTES + 1));
      const changes = bytes.length > MAX_FILE_BYTES ? 'it is too large' : parseHistory(new TextDecoder().decode(bytes));
      if (typeof changes !== 'string') return changes.slice(-MAX_CHANGES);
      const aside = `${ELECTION_HISTORY}${CORRUPT_SUFFIX}`;
      this.#disk.runSync([{ kind: 'rename', from: ELECTION_HISTORY, to: aside }]);
      this.#lost(`${changes}; it was moved to ${aside}`);
    } catch (thrown) {
      this.#lost(messageOf(thrown));
    }
    return [];
  }

  #lost(reason: string): void {
    this.#log('warn', 'election-history-lost', { file: ELECTION_HISTORY, reason });
  }
}
