/**
 * Finds tokens by their secrets, which no record contains. Each token is signed once, and its secret is cached while
 * the token exists.
 *
 * Invariants:
 * 1. The number of tokens signed between two pauses is limited.
 */
import type { ReadonlyState } from '../../metadata/readonly-state.ts';

/** Computes the secret of the token with this id. The result is always the same for an id. */
export type SignToken = (tokenId: string) => Uint8Array;

/** Each signature takes a few microseconds. */
const SIGNED_PER_STEP = 500;
/** How many removed tokens may stay in the cache before it is cleared. */
const MAX_REMOVED = 1_000;
/** Longer ones are rejected without a comparison. */
const MAX_HMAC_BYTES = 256;

export class TokenHmacs {
  readonly #ids = new Map<string, string>();
  readonly #signed = new Set<string>();

  /** The id of the token with this secret, or null. Yields at pauses. */
  *idOf(
    hmac: Uint8Array,
    tokens: ReadonlyState['delegationTokens'],
    sign: SignToken,
  ): Generator<readonly [], string | null, void> {
    if (hmac.length === 0 || hmac.length > MAX_HMAC_BYTES) return null;
    const key = textOf(hmac);
    const known = this.#ids.get(key);
    if (known !== undefined) return tokens.has(known) ? known : null;
    if (this.#signed.size > tokens.size + MAX_REMOVED) this.#forget();
    let signed = 0;
    for (const { tokenId } of tokens.values()) {
      if (this.#signed.has(tokenId)) continue;
      this.#signed.add(tokenId);
      this.#ids.set(textOf(sign(tokenId)), tokenId);
      if (++signed % SIGNED_PER_STEP === 0) yield [];
    }
    return this.#ids.get(key) ?? null;
  }

  #forget(): void {
    this.#ids.clear();
    this.#signed.clear();
  }
}

function textOf(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes);
}
