/** Quorate's own frames: a length, a kind, and the message of the gRPC stream with that name. */
import type protobuf from 'protobufjs';
import { must } from '../../../src/base/assert.ts';
import { type Described, uint, wrongLength } from './bytes.ts';
import type { Draw } from './draw.ts';
import { METHODS } from './proto-messages.ts';

export const KINDS = { fetch: 0, epoch: 1, ping: 2, pong: 3, refused: 4, commands: 5, session: 6 } as const;

/** The stream whose messages a kind of frame carries; undefined: it has none. */
export function methodOfKind(kind: number): protobuf.Method | undefined {
  const name = Object.keys(KINDS)[kind];
  return METHODS.find((method) => method.name.toLowerCase() === name);
}

export function requestTypeOf(kind: number): protobuf.Type {
  return must(methodOfKind(kind)?.resolvedRequestType, 'this kind has messages');
}

export function frameOf(kind: number, content: Buffer, length = content.length): Buffer {
  return Buffer.concat([uint(4, length), uint(1, kind), content]);
}

/** The frame with a wrong length, or with a kind that has no message. Another message might name other addresses. */
export function brokenFrameOf(draw: Draw, kind: number, { text, bytes }: Described): Described {
  if (draw.chance(0.5)) {
    const other = draw.pick([KINDS.ping, KINDS.pong, KINDS.refused, 7, 255]);
    return { text: `${text}, as the kind ${other}`, bytes: frameOf(other, bytes) };
  }
  const length = wrongLength(draw, bytes.length);
  return { text: `${text}, with the length ${length}`, bytes: frameOf(kind, bytes, length) };
}
