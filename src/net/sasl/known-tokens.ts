/**
 * Logins with a delegation token: its id is the user name, and its secret in base64 is the password. Deriving the keys
 * takes milliseconds, so those of recently used tokens are cached.
 */

import { BoundedMap } from '../../base/collections/bounded-map.ts';
import type { DelegationToken, ScramMechanism } from '../../metadata/security/security-records.ts';
import { type ScramSecret, type ScramUser, secretOf } from './scram-exchange.ts';

/** The present delegation tokens in this controller's metadata. */
export interface TokenSource {
  readonly delegationTokens: { get(tokenId: string): DelegationToken | undefined };
}

const MAX_REMEMBERED = 1_000;
const USER = 'User:';

export class KnownTokens {
  readonly #sign: (tokenId: string) => Uint8Array;
  readonly #source: () => TokenSource;
  readonly #wallMs: () => number;
  readonly #secrets = new BoundedMap<string, ScramSecret>(MAX_REMEMBERED);

  constructor(sign: (tokenId: string) => Uint8Array, source: () => TokenSource, wallMs: () => number = Date.now) {
    this.#sign = sign;
    this.#source = source;
    this.#wallMs = wallMs;
  }

  /** The owner of a token; null: the token does not exist or has expired, or its owner is not a user. */
  ownerOf(tokenId: string, mechanism: ScramMechanism): ScramUser | null {
    const token = this.#source().delegationTokens.get(tokenId);
    const validForMs = this.#remainingMs(tokenId);
    if (token === undefined || validForMs <= 0 || !token.owner.startsWith(USER)) return null;
    return {
      user: token.owner.slice(USER.length),
      secret: this.#secretOf(tokenId, mechanism),
      // The secret follows from the id, and stays when the token is renewed.
      secretVersion: tokenId,
      validForMs,
      byToken: true,
      isCurrent: () => this.#remainingMs(tokenId) > 0,
    };
  }

  #remainingMs(tokenId: string): number {
    return (this.#source().delegationTokens.get(tokenId)?.expiryTimestampMs ?? 0) - this.#wallMs();
  }

  #secretOf(tokenId: string, mechanism: ScramMechanism): ScramSecret {
    const key = `${mechanism} ${tokenId}`;
    const secret = this.#secrets.get(key) ?? secretOf(mechanism, Buffer.from(this.#sign(tokenId)).toString('base64'));
    this.#secrets.set(key, secret);
    return secret;
  }
}
