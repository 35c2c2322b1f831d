/** Frames of HTTP/2: writes them, splits bytes into them, and draws those that control a connection. */
import { type Described, damaged, NOTHING, sized, uint, wrongLength } from './bytes.ts';
import type { Draw } from './draw.ts';
import { oddNumber } from './values.ts';

export const PREFACE: Buffer = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
export const TYPES = {
  DATA: 0,
  HEADERS: 1,
  PRIORITY: 2,
  RST_STREAM: 3,
  SETTINGS: 4,
  PUSH_PROMISE: 5,
  PING: 6,
  GOAWAY: 7,
  WINDOW_UPDATE: 8,
  CONTINUATION: 9,
} as const;
export const FLAGS = { endStream: 1, acknowledge: 1, endHeaders: 4, padded: 8, priority: 32 } as const;
const HEAD_BYTES = 9;

export interface Http2Frame {
  readonly type: number;
  readonly flags: number;
  readonly stream: number;
  readonly payload: Buffer;
}

export function encodeFrame({ type, flags, stream, payload }: Http2Frame, length = payload.length): Buffer {
  return Buffer.concat([uint(3, length), uint(1, type), uint(1, flags), uint(4, stream), payload]);
}

/** The complete frames at the start of `bytes`. */
export function splitFrames(bytes: Buffer): readonly Http2Frame[] {
  const frames: Http2Frame[] = [];
  for (let at = 0; at + HEAD_BYTES <= bytes.length;) {
    const end = at + HEAD_BYTES + bytes.readUIntBE(at, 3);
    if (end > bytes.length) break;
    const head = { type: bytes.readUInt8(at + 3), flags: bytes.readUInt8(at + 4), stream: bytes.readUInt32BE(at + 5) };
    frames.push({ ...head, payload: bytes.subarray(at + HEAD_BYTES, end) });
    at = end;
  }
  return frames;
}

/** Headers as literals, without a table or Huffman's code. */
export function headerBlock(headers: readonly (readonly [string, string])[]): Buffer {
  return Buffer.concat(headers.flatMap(([name, value]) => [uint(1, 0), literal(name), literal(value)]));
}

function literal(text: string): Buffer {
  const bytes = Buffer.from(text);
  if (bytes.length < 127) return sized(1, bytes);
  const length = [127];
  let rest = bytes.length - 127;
  for (; rest > 127; rest >>= 7) length.push(0x80 | (rest & 127));
  return Buffer.concat([Buffer.from([...length, rest]), bytes]);
}

/** A frame without a request or response in it. Those that belong to a stream get `stream`. */
export function controlFrame(draw: Draw, stream: number): Described {
  const odd = (): Buffer => uint(4, oddNumber(draw, 0, 2 ** 32 - 1));
  const error = (): Buffer => uint(4, draw.below(15));
  const [text, make] = draw.entry<() => readonly [type: number, flags: number, stream: number, ...Buffer[]]>({
    SETTINGS: () => [TYPES.SETTINGS, 0, 0, uint(2, 1 + draw.below(9)), odd()],
    'SETTINGS, acknowledged': () => [TYPES.SETTINGS, FLAGS.acknowledge, 0],
    PING: () => [TYPES.PING, draw.below(2), 0, draw.bytes(8)],
    GOAWAY: () => [TYPES.GOAWAY, 0, 0, uint(4, draw.pick([0, stream, 2 ** 31 - 1])), error()],
    RST_STREAM: () => [TYPES.RST_STREAM, 0, stream, error()],
    WINDOW_UPDATE: () => [TYPES.WINDOW_UPDATE, 0, draw.pick([0, stream]), odd()],
    PRIORITY: () => [TYPES.PRIORITY, 0, stream, uint(4, draw.pick([0, stream, stream + 2])), draw.bytes(1)],
    PUSH_PROMISE: () => [TYPES.PUSH_PROMISE, FLAGS.endHeaders, stream, uint(4, 2), headerBlock([[':path', '/']])],
    CONTINUATION: () => [TYPES.CONTINUATION, draw.pick([0, FLAGS.endHeaders]), stream],
    'empty DATA': () => [TYPES.DATA, draw.below(2), stream],
    trailers: () => [TYPES.HEADERS, FLAGS.endHeaders | draw.below(2), stream, headerBlock([['grpc-status', '0']])],
    'a frame of an unknown type': () => [17 + draw.below(200), draw.below(256), stream, draw.bytes(0, 20)],
  });
  const [type, flags, id, ...parts] = make();
  const bytes = encodeFrame({ type, flags, stream: id, payload: Buffer.concat(parts) });
  return { text: `${text} (${bytes.toString('hex')})`, bytes };
}

/** The frame with one wrong field. The messages in DATA stay as they are, because they may contain addresses. */
export function brokenFrame(draw: Draw, frame: Http2Frame): Described {
  const { type, flags, stream, payload } = frame;
  const isData = type === TYPES.DATA;
  const [text, make] = draw.entry<() => Buffer>({
    'another flag': () => encodeFrame({ ...frame, flags: flags ^ (1 << draw.below(8)) }),
    'another stream': () => encodeFrame({ ...frame, stream: draw.pick([0, stream + 1, stream + 2, 2 ** 31 - 1]) }),
    'another type': () => encodeFrame({ ...frame, type: 1 + draw.below(9) }),
    'a wrong length': () => encodeFrame(frame, isData ? 2 ** 24 - 1 : wrongLength(draw, payload.length)),
    'a damaged payload': () => encodeFrame({ ...frame, payload: isData ? NOTHING : damaged(draw, payload).bytes }),
    padding: () => {
      const padded = Buffer.concat([uint(1, draw.pick([4, 255])), payload, uint(4, 0)]);
      return encodeFrame({ ...frame, flags: flags | FLAGS.padded, payload: padded });
    },
  });
  const bytes = make();
  return { text: `${text} (${bytes.subarray(0, HEAD_BYTES).toString('hex')})`, bytes };
}

/** The messages of gRPC, or Quorate's frames, at the start of `bytes`. Both have five bytes before their content. */
export function splitMessages(bytes: Buffer, form: 'grpc' | 'frames'): readonly { kind: number; content: Buffer }[] {
  const [kindAt, lengthAt] = form === 'grpc' ? [0, 1] : [4, 0];
  const messages: { kind: number; content: Buffer }[] = [];
  for (let at = 0; at + 5 <= bytes.length;) {
    const end = at + 5 + bytes.readUInt32BE(at + lengthAt);
    if (end > bytes.length) break;
    messages.push({ kind: bytes.readUInt8(at + kindAt), content: bytes.subarray(at + 5, end) });
    at = end;
  }
  return messages;
}
