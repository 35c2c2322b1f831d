/** RSA keys are slow to generate, so the test files of a process use the same ones. Within a file, all differ. */
import { generateKeyPair } from 'node:crypto';
import { promisify } from 'node:util';
import type { KeyPair } from '../../../src/net/tls/authority.ts';

const USUAL_BITS = 2048;
const generated: Promise<KeyPair>[] = [];
let used = 0;

export function newKeys(bits: number = USUAL_BITS): Promise<KeyPair> {
  if (bits !== USUAL_BITS) return generate(bits);
  const keys = generated[used] ?? generate(bits);
  generated[used++] = keys;
  return keys;
}

/** Call this between two test files. */
export function reuseKeys(): void {
  used = 0;
}

function generate(modulusLength: number): Promise<KeyPair> {
  return promisify(generateKeyPair)('rsa', {
    modulusLength,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
}
