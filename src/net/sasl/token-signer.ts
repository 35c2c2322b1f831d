/** Derives the secrets of delegation tokens from their ids, like Kafka's brokers. */
import { createHmac } from 'node:crypto';

/** `key`: the secret key that all brokers and controllers share. null: there are no tokens. */
export function tokenSigner(key: string | null): ((tokenId: string) => Uint8Array) | null {
  return key === null ? null : (tokenId) => new Uint8Array(createHmac('sha512', key).update(tokenId).digest());
}
