/** Tests how the real decoders handle messages that were changed on their way. */
import { QuorateError } from '../../../src/base/error.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import type { Mangling } from './links.ts';

type Message = RaftRequest | RaftResponse;

/**
 * Passes the changed bytes to the decoder, and returns who detected the error. Rethrows errors of the decoder that are
 * not typed failures. Throws if it accepts records other than those that were sent.
 */
export function mangled(
  sent: Uint8Array,
  mangling: Mangling,
  decode: (bytes: Uint8Array) => Message,
): 'codec' | 'transport' {
  const bytes = mangle(sent, mangling);
  let message: Message;
  try {
    message = decode(bytes);
  } catch (error) {
    if (error instanceof QuorateError) return 'codec';
    throw error;
  }
  const taken = recordBytes(message);
  const real = recordBytes(decode(sent));
  if (taken.some((batch, index) => Buffer.compare(batch, real[index] ?? new Uint8Array()) !== 0))
    throw new Error('a corrupted batch was taken for good');
  return 'transport';
}

function mangle(sent: Uint8Array, { how, place }: Mangling): Uint8Array {
  const bit = Math.floor(place * sent.length * 8);
  const at = bit >> 3;
  if (how === 'cut') return sent.subarray(0, at);
  // slice() of a Buffer would share its memory.
  const bytes = new Uint8Array(sent);
  bytes[at] = (bytes[at] ?? 0) ^ (1 << (bit & 7));
  return bytes;
}

function recordBytes(message: Message): readonly Uint8Array[] {
  if (message.kind !== 'Fetch' || !('content' in message) || message.content.kind !== 'batches') return [];
  return message.content.batches.map((batch) => batch.bytes);
}
