/**
 * A client of TLS 1.3 that writes its own records. Node shakes hands, discloses the client's secret, and goes on
 * decrypting what the server sends.
 */
import { createCipheriv, createHmac } from 'node:crypto';
import type { Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { connect, type SecureContext } from 'node:tls';
import { NOTHING, uint } from '../generate/bytes.ts';
import { detached, Wire } from '../wire.ts';
import { MAX_CONTENT_BYTES, RECORDS, TLS_1_2 } from './records.ts';

/** A context for {@link Tls13} must offer only this suite. */
export const SUITE = 'TLS_AES_128_GCM_SHA256';
const KEY_UPDATE = 24;
const TAG_BYTES = 16;

/** HKDF-Expand-Label of RFC 8446, for at most one block. */
function derived(secret: Buffer, label: string, length: number): Buffer {
  const name = `tls13 ${label}`;
  const info = `${String.fromCharCode(0, length, name.length)}${name}\x00\x01`;
  return createHmac('sha256', secret).update(info).digest().subarray(0, length);
}

export class Tls13 {
  readonly data: Wire;
  #secret: Buffer = NOTHING;
  #key: Buffer = NOTHING;
  #salt: Buffer = NOTHING;
  #count = 0;

  /** null: the handshake has failed. `protocol`: the one to offer by ALPN. */
  static async open(socket: Socket, secureContext: SecureContext, protocol: string | null): Promise<Tls13 | null> {
    const offer = protocol === null ? {} : { ALPNProtocols: [protocol] };
    const secured = connect({ socket: detached(socket), secureContext, rejectUnauthorized: false, ...offer });
    const tls = new Tls13(socket);
    secured.on('keylog', (line) => {
      const [name, , secret = ''] = line.toString().trim().split(' ');
      if (name === 'CLIENT_TRAFFIC_SECRET_0') tls.#use(Buffer.from(secret, 'hex'));
    });
    secured.on('data', (bytes: Buffer) => tls.data.receive(bytes));
    const hasPassed = await new Promise<boolean>((resolve) => {
      secured.once('secureConnect', () => resolve(true));
      for (const event of ['error', 'end', 'close'])
        secured.on(event, () => {
          tls.data.noteClosed();
          resolve(false);
        });
    });
    // Node writes its Finished after it has emitted the event.
    await setImmediate();
    return hasPassed ? tls : null;
  }

  private constructor(socket: Socket) {
    this.data = new Wire((bytes) => void (socket.writable && socket.write(this.records(bytes))));
  }

  /** Data, in records with at most `size` bytes of it. */
  records(bytes: Uint8Array, size: number = MAX_CONTENT_BYTES): Buffer {
    const contentOf = (index: number): Uint8Array => bytes.subarray(index * size, (index + 1) * size);
    const length = Math.ceil(bytes.length / size);
    return Buffer.concat(Array.from({ length }, (_, index) => this.record(RECORDS.data, contentOf(index))));
  }

  /** The records must be sent in the order in which they were made. */
  record(type: number, content: Uint8Array, paddingBytes = 0): Buffer {
    const inner = Buffer.concat([content, Buffer.of(type), Buffer.alloc(paddingBytes)]);
    const head = Buffer.concat([Buffer.of(RECORDS.data), TLS_1_2, uint(2, inner.length + TAG_BYTES)]);
    const nonce = Buffer.from(this.#salt);
    nonce.writeInt32BE(nonce.readInt32BE(8) ^ this.#count++, 8);
    const cipher = createCipheriv('aes-128-gcm', this.#key, nonce).setAAD(head);
    return Buffer.concat([head, cipher.update(inner), cipher.final(), cipher.getAuthTag()]);
  }

  /** `isMutual`: it asks the server to change its key too. */
  keyUpdate(isMutual: boolean): Buffer {
    const record = this.record(RECORDS.handshake, Buffer.of(KEY_UPDATE, 0, 0, 1, Number(isMutual)));
    this.#use(derived(this.#secret, 'traffic upd', 32));
    return record;
  }

  #use(secret: Buffer): void {
    this.#secret = secret;
    this.#key = derived(secret, 'key', 16);
    this.#salt = derived(secret, 'iv', 12);
    this.#count = 0;
  }
}
