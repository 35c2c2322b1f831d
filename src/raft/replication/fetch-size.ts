/**
 * How many bytes a follower requests with one fetch, of the log or of a snapshot. Votes and reads share the connection
 * with these responses, so on a slow link the size shrinks until a response takes only a part of the request timeout.
 *
 * Invariants:
 * 1. The size is never above `maxFetchBytes`, and never shrinks below `MIN_FETCH_BYTES`.
 * 2. The size stays at `maxFetchBytes` as long as no fetch times out and no response arrives slowly.
 */
import type { RaftOptions } from '../options.ts';

export const MIN_FETCH_BYTES: number = 16 * 1024;
/** Leaders send no more than this in one response, so a larger size must shrink from here to have an effect. */
const LARGE_RESPONSE_BYTES = 1024 * 1024;

export class FetchSize {
  readonly #maxBytes: number;
  readonly #timeoutMs: number;
  #bytes: number;
  #sentMs = 0;
  /** Since when the response to the last fetch is known to be arriving; null: nothing of it was reported. */
  #arrivingSinceMs: number | null = null;

  constructor({ maxFetchBytes, requestTimeoutMs }: Pick<RaftOptions, 'maxFetchBytes' | 'requestTimeoutMs'>) {
    this.#maxBytes = maxFetchBytes;
    this.#timeoutMs = requestTimeoutMs;
    this.#bytes = maxFetchBytes;
  }

  get bytes(): number {
    return this.#bytes;
  }

  noteSent(nowMs: number): void {
    this.#sentMs = nowMs;
    this.#arrivingSinceMs = null;
  }

  noteArriving(nowMs: number): void {
    this.#arrivingSinceMs ??= nowMs;
  }

  /** Returns whether the size has shrunk. */
  noteTimeout(): boolean {
    return this.#shrinkTo(Math.min(this.#bytes, LARGE_RESPONSE_BYTES) / 4);
  }

  /** Notes a complete response with this many bytes of the log or a snapshot. Returns whether the size has shrunk. */
  noteResponse(bytes: number, nowMs: number): boolean {
    const targetMs = this.#timeoutMs / 3;
    const transferMs = nowMs - (this.#arrivingSinceMs ?? nowMs);
    if (transferMs > targetMs) return this.#shrinkTo((bytes * targetMs) / transferMs);
    // Only a full response says anything about the link, and one of twice its size must still arrive in time.
    const isFast = transferMs < targetMs / 2 && nowMs - this.#sentMs < this.#timeoutMs / 2;
    if (isFast && 2 * bytes >= this.#bytes) this.#bytes = Math.min(this.#maxBytes, 2 * this.#bytes);
    return false;
  }

  #shrinkTo(bytes: number): boolean {
    const next = Math.max(MIN_FETCH_BYTES, Math.floor(bytes));
    if (next >= this.#bytes) return false;
    this.#bytes = next;
    return true;
  }
}
