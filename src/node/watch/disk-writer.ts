/**
 * A shell that writes to a nameless file in a broker's directory whenever it is asked to.
 *
 * It is a process and not a thread: a thread that is stuck on a disk would keep the node from ending, and keep its
 * ports open. It ends when the node does, after a failed write, and when Kafka has given the directory up. Then nothing
 * of the node keeps the disk from being unmounted.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { constants } from 'node:fs';
import { access, type FileHandle, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { IGNORE_DIAGNOSTIC_SIGNALS } from '../../jvm/diagnostic-signals.ts';
import type { DiskOperation } from '../../schema/commands/node-reports.ts';

/** Kafka has this file in each directory that it uses, and deletes it when the directory fails. */
const KAFKA_LOCK = '.lock';
/** The file has this name only while it is opened. Kafka ignores plain files in its directories. */
const FILE_NAME = '.quorate-probe';
const SCRIPT = `${IGNORE_DIAGNOSTIC_SIGNALS}
while read -r bytes && [ -e "$1" ] && printf %"$bytes"s x >&3; do echo; done`;
/**
 * When a device takes no more pages, Linux holds a writer back only after it has dirtied eight new ones. So single
 * bytes go on for minutes while the broker waits. A large write counts as several, which keeps the file below 64 MiB.
 */
const LARGE_WRITE = { bytes: 32 * 1024, countsAs: 32 };
/**
 * After this many writes the file is replaced. The flushed one has one page, because Linux may cache a larger file in
 * one piece, and counts all of that as written at each flush.
 */
const FILE_BYTES: Readonly<Record<DiskOperation, number>> = { APPEND: 64 * 1024, FLUSH: 4 * 1024 };

export interface DiskWriterEvents {
  written(): void;
  /** Called once, and nothing follows. */
  ended(): void;
}

export class DiskWriter {
  readonly #shell: ChildProcess;
  #writesLeft: number;
  #events: DiskWriterEvents | null;

  private constructor(dir: string, file: FileHandle, maxWrites: number, events: DiskWriterEvents) {
    this.#writesLeft = maxWrites;
    this.#events = events;
    const args = ['-c', SCRIPT, 'quorate-disk-probe', join(dir, KAFKA_LOCK)];
    this.#shell = spawn('/bin/sh', args, { stdio: ['pipe', 'pipe', 'ignore', file.fd], cwd: '/', env: {} });
    const end = (): void => {
      this.#events?.ended();
      this.close();
    };
    this.#shell.on('error', end).on('exit', end);
    this.#shell.stdin?.on('error', end);
    this.#shell.stdout?.on('error', end).on('data', () => this.#events?.written());
  }

  /** Whether Kafka uses the directory. It cannot use one that cannot be read. */
  static isInUse(dir: string): Promise<boolean> {
    return access(join(dir, KAFKA_LOCK)).then(
      () => true,
      () => false,
    );
  }

  /** Rejects with the system's error. Only one call may be in progress for a directory. */
  static async open(dir: string, operation: DiskOperation, events: DiskWriterEvents): Promise<DiskWriter> {
    const { O_WRONLY, O_CREAT, O_EXCL, O_DSYNC } = constants;
    const path = join(dir, FILE_NAME);
    await rm(path, { force: true });
    const file = await open(path, O_WRONLY | O_CREAT | O_EXCL | (operation === 'FLUSH' ? O_DSYNC : 0), 0o600);
    try {
      await rm(path);
      // A flush overwrites blocks that exist, so that it forces no commit of the file system's journal.
      await file.write(Buffer.alloc(operation === 'FLUSH' ? FILE_BYTES.FLUSH : 1), 0, undefined, 0);
      return new DiskWriter(dir, file, FILE_BYTES[operation], events);
    } finally {
      await file.close();
    }
  }

  get isClosed(): boolean {
    return this.#events === null;
  }

  /** Call this only when the last write has finished. */
  write(isLarge: boolean): void {
    this.#writesLeft -= isLarge ? LARGE_WRITE.countsAs : 1;
    if (this.#writesLeft > 0) this.#shell.stdin?.write(`${isLarge ? LARGE_WRITE.bytes : 1}\n`);
    else this.#shell.stdin?.end();
  }

  /** No event follows. A shell that is stuck ends when its write returns. */
  close(): void {
    this.#events = null;
    this.#shell.stdin?.destroy();
    this.#shell.stdout?.destroy();
    this.#shell.unref();
  }
}
