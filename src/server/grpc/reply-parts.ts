/**
 * Encodes a long response part by part while it is made, so that no step encodes all of it. The bytes take less memory
 * than the objects.
 */

import protobuf from 'protobufjs/minimal.js';
import { concatenated, totalLength } from '../../base/bytes.ts';
import { HEAVY_ITEMS_PER_STEP, PAUSE, type Pausing, runInSteps } from '../../base/collections/steps.ts';
import { type Failure, failure } from '../../base/error.ts';
import { isContinued } from '../../controller/query-steps.ts';
import type { ReplyParts } from '../../engine/driver/ports.ts';
import type { Containment } from '../../net/budget/containment.ts';
import { isRead, type Reply } from '../../schema/commands/commands.ts';
import type { CommandResult } from '../../schema/descriptions.ts';

export interface EncodedPart {
  readonly bytes: Uint8Array;
  /** Its first item continues the only item of the part before. */
  readonly isContinued: boolean;
}

export class EncodedParts implements ReplyParts {
  readonly #encode: (part: Reply) => Uint8Array;
  #parts: EncodedPart[] = [];

  constructor(encode: (part: Reply) => Uint8Array) {
    this.#encode = encode;
  }

  begin(): void {
    this.#parts = [];
  }

  add(part: Reply): void {
    this.#parts.push({ bytes: this.#encode(part), isContinued: isContinued(part) });
  }

  /**
   * The reply to a change comes as a whole. If it has a long list, all but the end of that becomes parts, one in each
   * turn. `done` gets the rest for {@link end}. Any other result is passed on at once.
   */
  inTurns(
    containment: Pick<Containment, 'around'>,
    done: (rest: CommandResult) => void,
  ): (result: CommandResult) => void {
    return (result) => {
      const name = result.kind === 'reply' && !isRead(result.reply) ? longListOf(result.reply) : null;
      if (result.kind !== 'reply' || name === null) done(result);
      else
        runInSteps(
          this.#addMostOf(result.reply, name),
          (step) => setImmediate(containment.around(step)),
          (reply) => done({ kind: 'reply', reply }),
        );
    };
  }

  *#addMostOf(reply: Reply, name: string): Pausing<Reply> {
    const lists = Object.entries(reply).filter(([, value]) => Array.isArray(value));
    const items = (reply as unknown as Lists)[name] ?? [];
    const withoutLists = { ...reply, ...Object.fromEntries(lists.map(([each]) => [each, []])) };
    let at = 0;
    for (; items.length - at > HEAVY_ITEMS_PER_STEP; at += HEAVY_ITEMS_PER_STEP) {
      this.add({ ...withoutLists, [name]: items.slice(at, at + HEAVY_ITEMS_PER_STEP) });
      yield PAUSE;
    }
    return { ...reply, [name]: items.slice(at) };
  }

  /** Returns all parts, including `last`. */
  end(last: Reply): readonly EncodedPart[] {
    this.add(last);
    return this.#parts;
  }
}

type Lists = Readonly<Record<string, readonly unknown[]>>;

function longListOf(reply: Reply): string | null {
  for (const name in reply) {
    const value = (reply as unknown as Lists)[name];
    if (Array.isArray(value) && value.length > HEAVY_ITEMS_PER_STEP) return name;
  }
  return null;
}

/**
 * Joins the parts of a reply. Lists in protobuf can be encoded piece by piece, so the parts are concatenated. Only the
 * messages around an item that was split are written again.
 */
export function joinedReply(parts: readonly EncodedPart[]): Uint8Array {
  return concatenated(piecesOfReply(parts));
}

function piecesOfReply(parts: readonly EncodedPart[]): readonly Uint8Array[] {
  const joined: Uint8Array[] = [];
  for (let at = 0; at < parts.length;) {
    let end = at + 1;
    while (parts[end]?.isContinued === true) end++;
    const pieces = parts.slice(at, end).map(({ bytes }) => bytes);
    joined.push(...(pieces.length === 1 ? pieces : joinedItem(pieces)));
    at = end;
  }
  return joined;
}

/**
 * Joins an item that was split: a message with one field, which is the split message. Everything after the item is
 * kept.
 */
function joinedItem(pieces: readonly Uint8Array[]): readonly Uint8Array[] {
  const items = pieces.map((bytes) => opened(bytes, 0));
  const bodies = items.map(({ body }) => opened(body, 0));
  const tag = (bytes: Uint8Array | undefined): Uint8Array => (bytes ?? new Uint8Array()).subarray(0, 1);
  const size = bodies.reduce((sum, { body }) => sum + body.length, 0);
  const innerHead = Buffer.concat([tag(items[0]?.body), varint(size)]);
  const head = [tag(pieces[0]), varint(innerHead.length + size), innerHead];
  return [...head, ...bodies.map(({ body }) => body), ...items.map(({ rest }) => rest)];
}

/**
 * Joins the frames of one response that came in parts. The result stays in pieces: copying megabytes would block the
 * event loop.
 */
export function joinedFrame(frames: readonly EncodedPart[]): readonly Uint8Array[] {
  const [first] = frames;
  if (first === undefined || frames.length === 1) return frames.map(({ bytes }) => bytes);
  const responses = frames.map(({ bytes, isContinued: continued }) => {
    const { body } = opened(bytes, 0);
    // A response begins with its number, unless that is 0, followed by the reply.
    const reader = protobuf.Reader.create(body);
    const hasNumber = (reader.uint32() & 7) === 0;
    if (hasNumber) reader.uint32();
    const start = hasNumber ? reader.pos : 0;
    const reply = opened(body, start);
    return { head: body.subarray(0, reply.tagEnd), bytes: reply.body, isContinued: continued };
  });
  const reply = piecesOfReply(responses);
  const size = totalLength(reply);
  const head = Buffer.concat([responses[0]?.head ?? new Uint8Array(), varint(size)]);
  return [first.bytes.subarray(0, 1), varint(head.length + size), head, ...reply];
}

/** Reads the length-delimited field at `start`. */
function opened(bytes: Uint8Array, start: number) {
  const reader = protobuf.Reader.create(bytes);
  reader.pos = start;
  reader.uint32();
  const tagEnd = reader.pos;
  const end = reader.uint32() + reader.pos;
  return { tagEnd, body: bytes.subarray(reader.pos, end), rest: bytes.subarray(end) };
}

function varint(value: number): Uint8Array {
  return protobuf.Writer.create().uint32(value).finish();
}

/**
 * The error that replaces a response which is too large to be sent. If the command was carried out, the text says so,
 * so that it is not repeated.
 */
export function responseTooLarge(reply: Reply | null, bytes: number, limit: number): Failure {
  const what = `the response has ${bytes} bytes, but the limit is ${limit}; ask for less at a time`;
  if (reply === null || isRead(reply)) return failure('MESSAGE_TOO_LARGE', what);
  return failure('MESSAGE_TOO_LARGE', `the command was applied, but its result cannot be sent: ${what}`);
}
