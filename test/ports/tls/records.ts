/** The records of TLS 1.2 with AES-128-GCM, on the client's side. */
import { createCipheriv, createDecipheriv, createHmac } from 'node:crypto';
import { NOTHING, sized, uint } from '../generate/bytes.ts';
import { FRAMINGS, Wire } from '../wire.ts';

export const RECORDS = { changeCipher: 20, alert: 21, handshake: 22, data: 23 } as const;
export const TLS_1_2: Buffer = uint(2, 0x0303);
export const MAX_CONTENT_BYTES = 16_384;
const [NONCE_BYTES, TAG_BYTES] = [8, 16];

/** The pseudorandom function of RFC 5246, with SHA-256. */
export function expand(secret: Buffer, label: string, seed: Buffer, length: number): Buffer {
  const mac = (...parts: readonly Buffer[]): Buffer =>
    createHmac('sha256', secret).update(Buffer.concat(parts)).digest();
  const start = Buffer.concat([Buffer.from(label), seed]);
  let result = NOTHING;
  for (let link = mac(start); result.length < length; link = mac(link))
    result = Buffer.concat([result, mac(link, start)]);
  return result.subarray(0, length);
}

/** The key of one direction, and the number of its next record. */
interface Direction {
  readonly key: Buffer;
  readonly salt: Buffer;
  count: number;
}

export class Records {
  /** What the server sends in records of the handshake. */
  readonly handshake: Wire = new Wire((bytes) => this.send(RECORDS.handshake, bytes));
  readonly data: Wire = new Wire((bytes) => this.send(RECORDS.data, bytes));
  readonly #socket: Wire;
  #outgoing: Direction | null = null;
  #incoming: Direction | null = null;
  #agreed: { readonly outgoing: Direction; readonly incoming: Direction } | null = null;

  constructor(socket: Wire) {
    this.#socket = socket;
    void this.#read();
  }

  /** Each direction begins to use these keys with its next ChangeCipherSpec. */
  agree(master: Buffer, clientRandom: Buffer, serverRandom: Buffer): void {
    const block = expand(master, 'key expansion', Buffer.concat([serverRandom, clientRandom]), 40);
    this.#agreed = {
      outgoing: { key: block.subarray(0, 16), salt: block.subarray(32, 36), count: 0 },
      incoming: { key: block.subarray(16, 32), salt: block.subarray(36, 40), count: 0 },
    };
  }

  send(type: number, bytes: Uint8Array): void {
    const records: Buffer[] = [];
    for (let at = 0; at === 0 || at < bytes.length; at += MAX_CONTENT_BYTES)
      records.push(uint(1, type), TLS_1_2, sized(2, this.#seal(type, bytes.subarray(at, at + MAX_CONTENT_BYTES))));
    this.#socket.send(Buffer.concat(records));
    if (type === RECORDS.changeCipher) this.#outgoing = this.#agreed?.outgoing ?? null;
  }

  #seal(type: number, content: Uint8Array): Uint8Array {
    if (this.#outgoing === null) return content;
    const { key, salt } = this.#outgoing;
    const number = uint(NONCE_BYTES, this.#outgoing.count++);
    const cipher = createCipheriv('aes-128-gcm', key, Buffer.concat([salt, number]));
    cipher.setAAD(Buffer.concat([number, uint(1, type), TLS_1_2, uint(2, content.length)]));
    return Buffer.concat([number, cipher.update(content), cipher.final(), cipher.getAuthTag()]);
  }

  /** Does not check the tag: the server is the suite's own, and a broken handshake may leave it with other keys. */
  #open(body: Buffer): Buffer {
    if (this.#incoming === null) return body;
    const { key, salt } = this.#incoming;
    const decipher = createDecipheriv('aes-128-gcm', key, Buffer.concat([salt, body.subarray(0, NONCE_BYTES)]));
    return decipher.update(body.subarray(NONCE_BYTES, -TAG_BYTES));
  }

  async #read(): Promise<void> {
    for (;;) {
      const record = await this.#socket.next(FRAMINGS.tlsRecord);
      if (record === null) break;
      const [type, content] = [record[0], this.#open(record.subarray(5))];
      if (type === RECORDS.changeCipher) this.#incoming = this.#agreed?.incoming ?? null;
      else if (type === RECORDS.data) this.data.receive(content);
      else if (type === RECORDS.handshake) this.handshake.receive(content);
      // An alert ends the handshake. After a warning, the connection may go on.
      else this.handshake.noteClosed();
    }
    this.handshake.noteClosed();
    this.data.noteClosed();
  }
}
