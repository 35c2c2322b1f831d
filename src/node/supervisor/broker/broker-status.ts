/** The file in which `quorate server` tells other commands on this machine whether its broker is ready. */

import { readFileSync, statSync } from 'node:fs';
import { readFile, rename, rm, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stateError } from '../../../base/common-errors.ts';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { identityOfProcess, isAlive } from '../../../engine/storage/directory-lock.ts';
import { hasCode } from '../../../engine/storage/node-disk.ts';
import { onTick } from '../../../server/runtime/loop/shared-tick.ts';

/**
 * In the broker's first directory. Its lines: the process that wrote it, `ready` or the problem, and `refreshed` if
 * that process keeps the file's time current.
 */
const STATUS_FILE = 'broker.status';
const READY = 'ready';
const REFRESHED = 'refreshed';
const REFRESH_MS = 1_000;
/** A disk that hangs keeps the last status. So `ready` counts only for this time. */
const VALID_MS = 5_000;

export interface BrokerStatus {
  /** Why the broker is not ready, as a clause; null: it is ready. */
  readonly problem: string | null;
}

/** null: no `quorate server` runs this broker. */
export function readBrokerStatus({ dirs: [dir] }: Pick<KafkaBroker, 'dirs'>): BrokerStatus | null {
  const file = join(dir, STATUS_FILE);
  let text: string;
  let ageMs: number;
  try {
    text = readFileSync(file, 'utf8');
    ageMs = Date.now() - statSync(file).mtimeMs;
  } catch (thrown) {
    if (hasCode(thrown, 'ENOENT') || hasCode(thrown, 'ENOTDIR')) return null;
    throw stateError(`cannot read ${file}: run the command as the node's user`, { cause: thrown });
  }
  const [writer = '', line = '', mark] = text.split('\n');
  if (!isAlive(writer)) return null;
  if (line !== READY) return { problem: line };
  const isStale = mark === REFRESHED && ageMs > VALID_MS;
  return {
    problem: isStale ? `\`quorate server\` has stopped updating ${file}: that disk or the process hangs` : null,
  };
}

/** The process of `quorate server` that runs this broker; null: it has ended. Rejects if the file cannot be read. */
export async function supervisorPidOf({ dirs: [dir] }: KafkaBroker): Promise<number | null> {
  const [writer = ''] = (await readFile(join(dir, STATUS_FILE), 'utf8')).split('\n');
  return isAlive(writer) ? Number.parseInt(writer, 10) : null;
}

/** Writes the status. It has one call in flight at most, so a disk that hangs takes one thread of the pool. */
export class BrokerStatusFile {
  readonly #file: string;
  readonly #onError: (thrown: unknown) => void;
  readonly #stopRefreshes = onTick(() => this.#flush(), { intervalMs: REFRESH_MS });
  /** null: there must be no file. */
  #wanted: BrokerStatus | null = null;
  /** The status of the last write, and whether the file has it. */
  #last: { readonly status: BrokerStatus | null; readonly isWritten: boolean } | null = null;
  #flushed: Promise<void> | null = null;

  constructor({ dirs: [dir] }: KafkaBroker, onError: (thrown: unknown) => void) {
    this.#file = join(dir, STATUS_FILE);
    this.#onError = onError;
  }

  set(status: BrokerStatus): void {
    this.#wanted = status;
    this.#flush();
  }

  /** Resolves when the file is removed. */
  async close(): Promise<void> {
    this.#stopRefreshes();
    this.#wanted = null;
    this.#flush();
    await this.#flushed;
  }

  #flush(): void {
    this.#flushed ??= this.#catchUp();
  }

  async #catchUp(): Promise<void> {
    do {
      const status = this.#wanted;
      const last = this.#last?.status === status ? this.#last : null;
      try {
        await (last?.isWritten === true ? utimes(this.#file, new Date(), new Date()) : this.#write(status));
        this.#last = { status, isWritten: true };
      } catch (thrown) {
        // The write is tried again at each refresh, but reported once.
        if (last?.isWritten !== false) this.#onError(thrown);
        this.#last = { status, isWritten: false };
      }
    } while (this.#last.status !== this.#wanted);
    this.#flushed = null;
  }

  async #write(status: BrokerStatus | null): Promise<void> {
    const file = this.#file;
    if (status === null) return rm(file, { force: true });
    try {
      await writeFile(`${file}.part`, `${identityOfProcess(process.pid)}\n${status.problem ?? READY}\n${REFRESHED}\n`);
      await rename(`${file}.part`, file);
    } catch (thrown) {
      // On a full disk, the old status must not stay.
      await rm(file, { force: true });
      throw thrown;
    }
  }
}
