/**
 * Caches uuids that occur often, such as those of log directories in every topic. Equal bytes give the same string,
 * which saves memory and, as the key of a map, another hash.
 */
import { type Uuid, uuidFromBytes, uuidToBytes } from '../../base/uuid.ts';

/** A power of two. Each uuid has two slots. If the first is taken, it replaces the uuid in the second. */
const SLOTS = 1024;
const BYTES = 16;
/** More than a large cluster has directories. */
const MAX_ENCODED = 16_384;

export class KnownUuids {
  readonly #bytes = new Uint8Array(SLOTS * BYTES);
  readonly #uuids: (Uuid | undefined)[] = new Array(SLOTS).fill(undefined);
  readonly #encoded = new Map<Uuid, Uint8Array>();

  /** The uuid in the 16 bytes at `at`. */
  read(bytes: Uint8Array, at: number): Uuid {
    // These bits are random, except in uuids that Kafka reserves, which differ in the last byte.
    const first = (((bytes[at + 14] as number) << 8) | (bytes[at + 15] as number)) & (SLOTS - 1);
    const second = first ^ (bytes[at + 13] as number);
    const known = this.#find(first, bytes, at) ?? this.#find(second, bytes, at);
    if (known !== undefined) return known;
    const slot = this.#uuids[first] === undefined ? first : second;
    const uuid = uuidFromBytes(bytes, at);
    this.#bytes.set(bytes.subarray(at, at + BYTES), slot * BYTES);
    this.#uuids[slot] = uuid;
    return uuid;
  }

  /** The caller must not change the result. */
  bytesOf(uuid: Uuid): Uint8Array {
    const known = this.#encoded.get(uuid);
    if (known !== undefined) return known;
    if (this.#encoded.size === MAX_ENCODED) this.#encoded.clear();
    const bytes = uuidToBytes(uuid);
    this.#encoded.set(uuid, bytes);
    return bytes;
  }

  #find(slot: number, bytes: Uint8Array, at: number): Uuid | undefined {
    const known = this.#bytes;
    for (let n = 0; n < BYTES; n++) if (known[slot * BYTES + n] !== bytes[at + n]) return undefined;
    return this.#uuids[slot];
  }
}
