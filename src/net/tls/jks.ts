/**
 * Reads Java's own key store format, JKS: a list of entries, followed by a SHA-1 digest of the password and the list.
 * Only private keys are encrypted. They are handed to Node as they are, so that keys of every type work.
 */
import { createHash, createPrivateKey, type KeyObject, type X509Certificate } from 'node:crypto';
import { fromDer, octetsOf, part } from './asn1.ts';
import { certificateFromDer } from './read-certificates.ts';
import type { KeyEntry, StoreContent } from './store-content.ts';

export const JKS_MAGIC = 0xfeedfeed;
const KEY_ENTRY = 1;
const TRUSTED_ENTRY = 2;
const DIGEST_BYTES = 20;
/** The format puts these words between the password and the content. */
const DIGEST_SALT = 'Mighty Aphrodite';

/** As in Java, a store can be read without its password. Its digest is then not checked. */
export function readJks(bytes: Buffer, password: string | null): StoreContent | null {
  const input = new Input(bytes);
  input.skip(4);
  const version = input.int();
  if (version !== 1 && version !== 2) throw new Error(`JKS version ${version} is not known`);
  const readCertificate = (): X509Certificate => {
    if (version === 2) input.text(); // the type, X.509
    return certificateFromDer(input.take(input.int()));
  };
  const keys: KeyEntry[] = [];
  const trusted: X509Certificate[] = [];
  for (let left = input.int(); left > 0; left--) {
    const kind = input.int();
    const alias = input.text();
    input.skip(8); // the date
    if (kind === TRUSTED_ENTRY) {
      trusted.push(readCertificate());
      continue;
    }
    if (kind !== KEY_ENTRY) throw new Error(`an entry has the unknown type ${kind}`);
    const encrypted = octetsOf(part(fromDer(input.take(input.int())), 1));
    const certificates: X509Certificate[] = [];
    for (let count = input.int(); count > 0; count--) certificates.push(readCertificate());
    const [own, ...issuers] = certificates;
    if (own !== undefined)
      keys.push({ alias, chain: [own, ...issuers], decrypt: (given) => decryptKey(encrypted, given) });
  }
  const content = bytes.subarray(0, input.position);
  const digest = input.take(DIGEST_BYTES);
  if (password !== null && !sha1(passwordBytes(password), DIGEST_SALT, content).equals(digest)) return null;
  return { keys, trusted };
}

/** `encrypted`: a salt, the key XORed with a chain of digests that begins at the salt, and a digest of the key. */
function decryptKey(encrypted: Buffer, password: string): KeyObject | null {
  const secret = passwordBytes(password);
  const key = Buffer.from(encrypted.subarray(DIGEST_BYTES, -DIGEST_BYTES));
  let mask = encrypted.subarray(0, DIGEST_BYTES);
  for (const [at, byte] of key.entries()) {
    if (at % DIGEST_BYTES === 0) mask = sha1(secret, mask);
    key[at] = byte ^ mask.readUInt8(at % DIGEST_BYTES);
  }
  if (!sha1(secret, key).equals(encrypted.subarray(-DIGEST_BYTES))) return null;
  return createPrivateKey({ key, format: 'der', type: 'pkcs8' });
}

function passwordBytes(password: string): Buffer {
  return Buffer.from(password, 'utf16le').swap16();
}

function sha1(...parts: readonly (Buffer | string)[]): Buffer {
  const hash = createHash('sha1');
  for (const each of parts) hash.update(each);
  return hash.digest();
}

/** Reads what Java's DataOutputStream writes. */
class Input {
  readonly #bytes: Buffer;
  position = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  take(length: number): Buffer {
    if (length > this.#bytes.length - this.position) throw new Error('the file ends too early');
    this.position += length;
    return this.#bytes.subarray(this.position - length, this.position);
  }

  int(): number {
    return this.take(4).readUInt32BE();
  }

  skip(length: number): void {
    this.take(length);
  }

  text(): string {
    return this.take(this.take(2).readUInt16BE()).toString();
  }
}
