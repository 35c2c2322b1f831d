/** Derives the keys for SCRAM (RFC 5802) from a password. They do not reveal it. */
import { createHash, createHmac, pbkdf2, randomBytes } from 'node:crypto';

/** Hash and its number of bytes for each mechanism. */
export const SCRAM_HASHES = { 'SCRAM-SHA-256': ['sha256', 32], 'SCRAM-SHA-512': ['sha512', 64] } as const;
export type ScramHash = keyof typeof SCRAM_HASHES;

export interface ScramKeys {
  readonly storedKey: Uint8Array;
  readonly serverKey: Uint8Array;
}

/** The keys for a salted password. */
export function keysOf(mechanism: ScramHash, saltedPassword: Uint8Array): ScramKeys {
  const [hash] = SCRAM_HASHES[mechanism];
  const signed = (text: string): Buffer => createHmac(hash, saltedPassword).update(text).digest();
  const storedKey = createHash(hash).update(signed('Client Key')).digest();
  return { storedKey: new Uint8Array(storedKey), serverKey: new Uint8Array(signed('Server Key')) };
}

/** Kafka's default, which is also its minimum. */
const ITERATIONS = 4_096;

/** Everything that is stored of a user's new password. */
export async function newCredential<Who extends { readonly name: string; readonly mechanism: ScramHash }>(
  who: Who,
  password: string,
  iterations: number = ITERATIONS,
  salt?: Uint8Array,
): Promise<Who & ScramKeys & { readonly salt: Uint8Array; readonly iterations: number }> {
  return { ...who, iterations, ...(await newKeys(who.mechanism, password, iterations, salt)) };
}

/** The keys for a password, with a new salt if none is given. Takes some milliseconds, in another thread. */
export async function newKeys(
  mechanism: ScramHash,
  password: string,
  iterations: number,
  salt: Uint8Array = new Uint8Array(randomBytes(32)),
): Promise<ScramKeys & { readonly salt: Uint8Array }> {
  return { salt, ...keysOf(mechanism, await salted(mechanism, password, salt, iterations)) };
}

/**
 * The salted password, without normalising its letters, as in Kafka's clients. Takes some milliseconds, in another
 * thread.
 */
export function salted(
  mechanism: ScramHash,
  password: string,
  salt: Uint8Array,
  iterations: number,
): Promise<Uint8Array> {
  const [hash, bytes] = SCRAM_HASHES[mechanism];
  return new Promise((resolve, reject) => {
    pbkdf2(password, salt, iterations, bytes, hash, (error, made) => {
      if (error === null) resolve(new Uint8Array(made));
      else reject(error);
    });
  });
}
