/** The times and limits of an AdminClient. */
import { QuorateError } from '../../base/error.ts';
import { parseBootstrap } from './address.ts';

/** The addresses, timeouts and limits of an admin client. */
export interface AdminCoreOptions {
  /** Addresses of some controllers, `host:port`. The client finds the others. */
  readonly bootstrap: readonly string[];
  /** A command without an outcome after this time ends with an error. Milliseconds. Default 30000. */
  readonly timeoutMs?: number;
  /** If no controller can be connected to for this time, commands end with UNREACHABLE. Milliseconds. Default 5000. */
  readonly unreachableAfterMs?: number;
  /** Timeout for opening a connection. Milliseconds. Default 2000. */
  readonly connectTimeoutMs?: number;
  /** A connection with commands in flight and no response for this time is closed. Milliseconds. Default 15000. */
  readonly silenceTimeoutMs?: number;
  /** First pause after a failure; it doubles with each. Milliseconds. Default 50. */
  readonly retryBackoffMs?: number;
  /** Longest pause after a failure. Milliseconds. Default 1000. */
  readonly retryBackoffMaxMs?: number;
  /** Commands in flight. Default 1024; more wait in the client. */
  readonly maxInFlight?: number;
  /** Commands without a result. Default 20000; more are refused with OVERLOADED. */
  readonly maxOutstanding?: number;
  /**
   * The largest command that the controllers accept (`limits.maxRequestBytes` in their configuration). Larger ones are
   * not sent, and fail with MESSAGE_TOO_LARGE. Bytes. Default 16777216.
   */
  readonly maxRequestBytes?: number;
}

export type ResolvedAdminCoreOptions = Readonly<Required<AdminCoreOptions>>;

/** The same default as in the controllers. */
export const DEFAULT_MAX_REQUEST_BYTES: number = 16 * 1024 * 1024;

/** Fills in defaults, checks every value and freezes. Throws INVALID_ARGUMENT. */
export function resolveAdminCoreOptions(given: AdminCoreOptions): ResolvedAdminCoreOptions {
  const options: ResolvedAdminCoreOptions = Object.freeze({
    bootstrap: parseBootstrap(given.bootstrap),
    timeoutMs: given.timeoutMs ?? 30_000,
    unreachableAfterMs: given.unreachableAfterMs ?? 5_000,
    connectTimeoutMs: given.connectTimeoutMs ?? 2_000,
    silenceTimeoutMs: given.silenceTimeoutMs ?? 15_000,
    retryBackoffMs: given.retryBackoffMs ?? 50,
    retryBackoffMaxMs: given.retryBackoffMaxMs ?? 1_000,
    maxInFlight: given.maxInFlight ?? 1_024,
    maxOutstanding: given.maxOutstanding ?? 20_000,
    maxRequestBytes: given.maxRequestBytes ?? DEFAULT_MAX_REQUEST_BYTES,
  });
  for (const [name, value] of Object.entries(options)) {
    if (typeof value === 'number' && !(value >= 1)) {
      throw new QuorateError(
        'INVALID_ARGUMENT',
        `the client option '${name}' must be a number of at least 1, not ${value}`,
      );
    }
  }
  return options;
}
