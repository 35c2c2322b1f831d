/**
 * Notices that a broker which does not respond is writing a heap dump. A JVM stops all of Kafka's threads for that, and
 * writes blocks of about a MiB, or less if it compresses them. One that only collects garbage writes short lines to its
 * log. So the average size of its writes shows the difference, whichever tool or option has asked for the dump.
 */
import { readFile } from 'node:fs/promises';
import { LASTING_MS } from '../../../base/brokers/watch-times.ts';
import { ifReadable } from '../../watch/limits/kernel-files.ts';

const LOOK_INTERVAL_MS = 1_000;
const MIN_BLOCK_BYTES = 32 * 1024;

/** What a process has written since its start. */
export interface Writes {
  readonly bytes: number;
  readonly calls: number;
}

/** null: the system does not show them. */
export async function readWrites(pid: number): Promise<Writes | null> {
  const text = (await ifReadable(readFile(`/proc/${pid}/io`, 'latin1'))) ?? '';
  const [, bytes, calls] = /^wchar: (\d+)$.*^syscw: (\d+)$/ms.exec(text) ?? [];
  return bytes === undefined ? null : { bytes: Number(bytes), calls: Number(calls) };
}

export class HeapDumpWatch {
  readonly #read: typeof readWrites;
  readonly #onBegin: (pid: number) => void;
  /** null: the broker responds, or its writes are not known. */
  #last: (Writes & { readonly pid: number }) | null = null;
  #blockSeenMs = Number.NEGATIVE_INFINITY;
  #dueMs = 0;

  constructor(onBegin: (pid: number) => void, read: typeof readWrites = readWrites) {
    this.#onBegin = onBegin;
    this.#read = read;
  }

  /** A dump that makes no progress, as on a disk that hangs, does not count. */
  isDumping(nowMs: number): boolean {
    return nowMs - this.#blockSeenMs < LASTING_MS;
  }

  /** `silentPid`: the broker's process while it does not respond, and otherwise null. */
  async tick(nowMs: number, silentPid: number | null): Promise<void> {
    if (silentPid === null) this.#last = null;
    if (silentPid === null || nowMs < this.#dueMs) return;
    this.#dueMs = Number.POSITIVE_INFINITY;
    const writes = await this.#read(silentPid);
    this.#dueMs = nowMs + LOOK_INTERVAL_MS;
    const before = this.#last;
    this.#last = writes && { ...writes, pid: silentPid };
    if (writes === null || before?.pid !== silentPid) return;
    const calls = writes.calls - before.calls;
    if (calls === 0 || (writes.bytes - before.bytes) / calls < MIN_BLOCK_BYTES) return;
    if (!this.isDumping(nowMs)) this.#onBegin(silentPid);
    this.#blockSeenMs = nowMs;
  }
}
