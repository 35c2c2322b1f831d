/** Tells the programs of a node from other clients, by the first bytes of a connection. These prove nothing. */
import { protocolOf } from '../../net/port/detect-protocol.ts';

/** The size, the key, the version and the correlation id come before the client id. */
const CLIENT_ID_AT = 12;
/** Enough for each client id of a node. */
export const FIRST_BYTES = 64;
/** Quorate's own, that of Kafka's Raft client, and that with which Kafka's servers call the active controller. */
const CLIENT_ID_OF_NODE = /^(quorate(-[a-z]+)?|raft-client-\d+|\d+)$/;
/** Kafka's servers have no client id during a login. Its clients and tools always have one, if only an empty one. */
const NO_CLIENT_ID = -1;

/** Whether the bytes are those of Quorate, or of a Kafka server. Both send the header of a request in one piece. */
export function isOfNodeProgram(first: Uint8Array): boolean {
  const protocol = protocolOf(first);
  if (protocol !== 'kafka') return protocol === 'grpc';
  const start = CLIENT_ID_AT + 2;
  if (first.length < start) return false;
  const length = new DataView(first.buffer, first.byteOffset).getInt16(CLIENT_ID_AT);
  if (length === NO_CLIENT_ID) return true;
  const id = first.subarray(start, Math.min(FIRST_BYTES, start + Math.max(0, length)));
  return id.length === length && CLIENT_ID_OF_NODE.test(String.fromCharCode(...id));
}
