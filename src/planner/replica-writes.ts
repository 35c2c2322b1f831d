/** Estimates how fast each replica of one broker is written, from the sizes in its reports. */
import type { DiskReport } from './broker-space.ts';

/** What was written this long ago counts about a third. */
const MEMORY_MS = 15_000;

interface Growth {
  bytes: number;
  /** Both fade with time. */
  grownBytes: number;
  measuredMs: number;
}

/** In bytes per second, by `topic-partition`. */
export type WriteRates = (name: string) => number;

export class ReplicaWrites {
  readonly #logs = new Map<string, Growth>();

  /** `elapsedMs`: the time since the report before. */
  note({ replicas }: DiskReport, elapsedMs: number): void {
    const kept = Math.exp(-elapsedMs / MEMORY_MS);
    for (const name of this.#logs.keys()) if (!replicas.has(name)) this.#logs.delete(name);
    for (const [name, { bytes }] of replicas) {
      const log = this.#logs.get(name);
      if (log === undefined) {
        this.#logs.set(name, { bytes, grownBytes: 0, measuredMs: 0 });
        continue;
      }
      // Retention and compaction hide what was written, so the time in which the log has shrunk does not count.
      if (bytes >= log.bytes) {
        log.grownBytes = kept * log.grownBytes + bytes - log.bytes;
        log.measuredMs = kept * log.measuredMs + elapsedMs;
      }
      log.bytes = bytes;
    }
  }

  /** 0 if nothing is known. */
  readonly rateOf: WriteRates = (name) => {
    const log = this.#logs.get(name);
    return log === undefined || log.measuredMs === 0 ? 0 : Math.round((1_000 * log.grownBytes) / log.measuredMs);
  };
}
