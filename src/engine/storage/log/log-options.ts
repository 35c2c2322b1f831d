/** Disk and memory settings of the log. */
import { assert } from '../../../base/assert.ts';

/** All options with their defaults, in bytes. */
const DEFAULTS = {
  /** A new segment begins before the last one would exceed this. Old log is deleted in such pieces. */
  segmentBytes: 64 * 1024 * 1024,
  /** Space is reserved in steps of this size. The default takes about 2 ms of writing zeros. */
  preallocateBytes: 4 * 1024 * 1024,
  /**
   * Limit for durable batches that are kept in memory for followers, in addition to those that are not durable yet; 0:
   * none.
   */
  tailCacheBytes: 32 * 1024 * 1024,
  /** There is one index entry for this many bytes of log. A read may have to skip so much. */
  indexIntervalBytes: 32 * 1024,
  /** Recovery reads in pieces of this size, which limits its memory. */
  recoveryChunkBytes: 4 * 1024 * 1024,
};

export type ResolvedLogOptions = Readonly<typeof DEFAULTS>;
export type LogOptions = Partial<ResolvedLogOptions>;

/** Fills in the defaults and freezes. */
export function resolveLogOptions(options: LogOptions): ResolvedLogOptions {
  const resolved = { ...DEFAULTS };
  for (const name of Object.keys(DEFAULTS) as (keyof LogOptions)[]) {
    const value = options[name] ?? DEFAULTS[name];
    const min = name === 'tailCacheBytes' ? 0 : 1;
    assert(Number.isSafeInteger(value) && value >= min, `log option ${name} must be at least ${min}, not ${value}`);
    resolved[name] = value;
  }
  return Object.freeze(resolved);
}
