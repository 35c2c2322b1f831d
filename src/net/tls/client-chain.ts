/**
 * Counts the certificates of a client before OpenSSL sees them. OpenSSL checks the signatures of up to a hundred in one
 * call, even if it trusts none, and Node can lower neither that number nor the size. A limit of bytes is not enough: a
 * certificate of 200 bytes can take several milliseconds.
 *
 * 1. Each byte is read here before it goes to OpenSSL, until the client's message Certificate is complete.
 * 2. In TLS 1.3 that message is encrypted. It is decrypted only if it is long enough to have too many certificates.
 * 3. What cannot be read is refused, unless OpenSSL itself ends the handshake at it.
 */
import { type CipherGCMTypes, createDecipheriv, createHmac } from 'node:crypto';
import { clientChainProblem, MAX_MESSAGE_BYTES } from './chain-size.ts';

/** Ten of the smallest certificates with a signature that can be checked. */
const HARMLESS_BYTES = 2048;

/** The types of records and messages (RFC 8446, sections 5.1 and 4). */
const HANDSHAKE = 22;
const ENCRYPTED = 23;
const CERTIFICATE = 11;
const RECORD_HEAD_BYTES = 5;
const MESSAGE_HEAD_BYTES = 4;
const TAG_BYTES = 16;
const NONCE_BYTES = 12;
/** OpenSSL reads a first record with this bit in the format of SSL 2. */
const SSL_2 = 0x80;

const SUITES: Readonly<Record<string, readonly [cipher: string, keyBytes: number, hash: string]>> = {
  TLS_AES_128_GCM_SHA256: ['aes-128-gcm', 16, 'sha256'],
  TLS_AES_256_GCM_SHA384: ['aes-256-gcm', 32, 'sha384'],
  TLS_CHACHA20_POLY1305_SHA256: ['chacha20-poly1305', 32, 'sha256'],
};
const UNREADABLE = 'its handshake cannot be read';
const NOTHING: Buffer = Buffer.alloc(0);

/** What the client encrypts its part of a handshake with, in TLS 1.3. */
export interface HandshakeKeys {
  readonly suite: string;
  readonly secret: Buffer;
}

export class ClientChain {
  readonly #keys: () => HandshakeKeys | null;
  /** The beginning of the next record, and of the next message. */
  #record = NOTHING;
  #message = NOTHING;
  readonly #encrypted: Buffer[] = [];
  #encryptedBytes = 0;
  #decryptedRecords = 0;
  #isCounted = false;

  /** `keys` returns null as long as none are agreed. */
  constructor(keys: () => HandshakeKeys | null) {
    this.#keys = keys;
  }

  /** Takes the next bytes. Returns why the client is refused, as the end of a sentence that begins with "it". */
  take(bytes: Buffer): string | null {
    if (this.#isCounted) return null;
    this.#record = joined(this.#record, bytes);
    while (!this.#isCounted && this.#record.length >= RECORD_HEAD_BYTES) {
      if (this.#record.readUInt8() >= SSL_2) return UNREADABLE;
      const end = RECORD_HEAD_BYTES + this.#record.readUInt16BE(3);
      if (this.#record.length < end) return null;
      const problem = this.#takeRecord(this.#record.subarray(0, end));
      if (problem !== null) return problem;
      this.#record = this.#record.subarray(end);
    }
    return null;
  }

  #takeRecord(record: Buffer): string | null {
    if (record[0] === HANDSHAKE) return this.#takeMessages(record.subarray(RECORD_HEAD_BYTES), false);
    if (record[0] !== ENCRYPTED) return null;
    this.#encrypted.push(record);
    this.#encryptedBytes += record.length;
    if (this.#encryptedBytes <= HARMLESS_BYTES) return null;
    for (const each of this.#encrypted.splice(0)) {
      const keys = this.#keys();
      const content = keys && decrypted(each, keys, this.#decryptedRecords++);
      if (content === null) return UNREADABLE;
      // Zeros pad a record, and its true type stands before them.
      const typeAt = content.findLastIndex((byte) => byte !== 0);
      const problem = content[typeAt] === HANDSHAKE ? this.#takeMessages(content.subarray(0, typeAt), true) : null;
      // The records behind the handshake have other keys.
      if (problem !== null || this.#isCounted) return problem;
    }
    return null;
  }

  #takeMessages(bytes: Buffer, isTls13: boolean): string | null {
    this.#message = joined(this.#message, bytes);
    while (this.#message.length >= MESSAGE_HEAD_BYTES) {
      const size = this.#message.readUIntBE(1, 3);
      if (size > MAX_MESSAGE_BYTES)
        return `a message of its handshake has ${size} bytes, and only ${MAX_MESSAGE_BYTES} are allowed`;
      const end = MESSAGE_HEAD_BYTES + size;
      if (this.#message.length < end) return null;
      if (this.#message[0] === CERTIFICATE) {
        this.#isCounted = true;
        return clientChainProblem(certificatesIn(this.#message.subarray(MESSAGE_HEAD_BYTES, end), isTls13));
      }
      this.#message = this.#message.subarray(end);
    }
    return null;
  }
}

function joined(before: Buffer, bytes: Buffer): Buffer {
  return before.length === 0 ? bytes : Buffer.concat([before, bytes]);
}

/** TLS 1.3 has a context before the list, and extensions behind each certificate (RFC 8446, section 4.4.2). */
function certificatesIn(message: Buffer, isTls13: boolean): readonly Buffer[] {
  const behind = (at: number, sizeBytes: number): number =>
    at + sizeBytes + (at + sizeBytes <= message.length ? message.readUIntBE(at, sizeBytes) : 0);
  const certificates: Buffer[] = [];
  for (let at = (isTls13 ? behind(0, 1) : 0) + 3; at < message.length;) {
    const end = behind(at, 3);
    certificates.push(message.subarray(at + 3, end));
    at = isTls13 ? behind(end, 2) : end;
  }
  return certificates;
}

/** RFC 8446, sections 5.2 and 7.3; null: these keys have not encrypted it. */
function decrypted(record: Buffer, { suite, secret }: HandshakeKeys, sequence: number): Buffer | null {
  const [cipher, keyBytes, hash] = SUITES[suite] ?? [];
  if (cipher === undefined || keyBytes === undefined || hash === undefined) return null;
  if (record.length < RECORD_HEAD_BYTES + TAG_BYTES) return null;
  // Node's `hkdf` always extracts first. One block of the expansion is enough here.
  const expanded = (label: string, length: number): Buffer =>
    createHmac(hash, secret)
      .update(Buffer.of(0, length, label.length, ...Buffer.from(label), 0, 1))
      .digest()
      .subarray(0, length);
  const nonce = expanded('tls13 iv', NONCE_BYTES);
  nonce.writeInt32BE(nonce.readInt32BE(NONCE_BYTES - 4) ^ sequence, NONCE_BYTES - 4);
  const decipher = createDecipheriv(cipher as CipherGCMTypes, expanded('tls13 key', keyBytes), nonce)
    .setAAD(record.subarray(0, RECORD_HEAD_BYTES))
    .setAuthTag(record.subarray(-TAG_BYTES));
  const content = decipher.update(record.subarray(RECORD_HEAD_BYTES, -TAG_BYTES));
  try {
    decipher.final();
  } catch {
    // This is how Node reports a wrong tag.
    return null;
  }
  return content;
}
