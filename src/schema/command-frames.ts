/**
 * Encodes and decodes commands and their results in the frames of the two pipelined streams: `BrokerService.Session`
 * (commands of brokers) and `AdminService.Commands` (all others). A frame has several numbered items. Frames of one
 * direction can be concatenated, which is how responses are collected.
 */
import protobuf from 'protobufjs/minimal.js';
import { type Failure, failure } from '../base/error.ts';
import { boundedReader, MAX_ITEMS } from './bounded-reader.ts';
import { COMMANDS, type Command, declarationOf, type Reply } from './commands/commands.ts';
import type { Declaration } from './commands/declared.ts';
import type { CommandResult } from './descriptions.ts';
import { toFailure, toWireError } from './failures.ts';
import { type Reader, skip, type ValueCodec } from './message.ts';
import { failureOf, readBytes, readResponse, refuse } from './refuse.ts';
import { errorWithLeader } from './shared.ts';
import { LENGTH_DELIMITED, VARINT } from './wire-types.ts';

/** The stream for a command. */
export type CommandStreamName = Declaration<Command, Reply>['stream'];

/** One item of a request frame: a command, or why it is invalid. */
export interface NumberedCommand {
  readonly number: number;
  readonly command: Command | Failure;
}

/** One item of a response frame. */
export interface NumberedResult {
  readonly number: number;
  readonly result: CommandResult;
}

/** The field for errors in every response; requests have their declared fields. */
const ERROR = 15;
/** The field number of the items in a frame, and of the number in an item. */
const FIRST = 1;

const UNKNOWN_COMMAND = failure('INVALID_REQUEST', 'the command has no request that this release knows');

const BY_FIELD: Readonly<Record<CommandStreamName, (Declaration<Command, Reply> | undefined)[]>> = {
  commands: [],
  session: [],
};
for (const kind of Object.keys(COMMANDS) as Command['kind'][]) {
  const declaration = declarationOf(kind);
  BY_FIELD[declaration.stream][declaration.field] = declaration;
}

/** A frame with one command for the stream of its kind. Concatenated frames are one valid frame. */
export function encodeCommandFrame(number: number, command: Command): Uint8Array {
  const { field, request } = declarationOf(command.kind);
  return frameOf(number, field, request, command);
}

/** Reads a request frame. An item with invalid content becomes a failure, without effect on the others. */
export function decodeCommandFrame(stream: CommandStreamName, bytes: Uint8Array): NumberedCommand[] {
  return itemsOf(boundedReader(bytes), commandReader(stream));
}

/**
 * Like {@link decodeCommandFrame}, in steps: each call of the result reads one command, and returns null at the end.
 */
export function commandCursor(stream: CommandStreamName, bytes: Uint8Array): () => NumberedCommand | null {
  const reader = boundedReader(bytes);
  const readItem = commandReader(stream);
  const next = (): NumberedCommand | null => {
    while (reader.pos < reader.len) {
      const tag = reader.tag();
      if (tag === ((FIRST << 3) | LENGTH_DELIMITED)) return readWhole(reader, readItem);
      skip(reader, tag, null);
    }
    return null;
  };
  return () => readBytes('frame', next);
}

function commandReader(stream: CommandStreamName): ReadItem<NumberedCommand> {
  return (number, field, read) => {
    const declaration = BY_FIELD[stream][field];
    if (declaration === undefined) return { number, command: UNKNOWN_COMMAND };
    try {
      return { number, command: read(declaration.request) };
    } catch (error) {
      return { number, command: failureOf(error) };
    }
  };
}

/** A frame with one result. Concatenated frames are one valid frame. */
export function encodeResultFrame(number: number, result: CommandResult): Uint8Array {
  if (result.kind === 'failed')
    return frameOf(number, ERROR, errorWithLeader, { ...toWireError(result.failure), leader: result.leader });
  const { field, reply } = declarationOf(result.reply.kind);
  return frameOf(number, field, reply, result.reply);
}

/** Reads a response frame. */
export function decodeResultFrame(stream: CommandStreamName, bytes: Uint8Array): NumberedResult[] {
  return readResponse('response frame', () =>
    itemsOf(protobuf.Reader.create(bytes), (number, field, read) => {
      if (field === ERROR) {
        const error = read(errorWithLeader);
        return { number, result: { kind: 'failed', failure: toFailure(error), leader: error.leader } };
      }
      const declaration = BY_FIELD[stream][field] ?? refuse('the response has a type that this release does not know');
      return { number, result: { kind: 'reply', reply: read(declaration.reply) } };
    }),
  );
}

function frameOf<T>(number: number, field: number, codec: ValueCodec<T>, value: T): Uint8Array {
  const writer = protobuf.Writer.create();
  writer.uint32((FIRST << 3) | LENGTH_DELIMITED).fork();
  if (number !== 0) writer.uint32((FIRST << 3) | VARINT).uint32(number);
  codec.writeValue(writer.uint32((field << 3) | LENGTH_DELIMITED), value, 'command');
  return writer.ldelim().finish();
}

/** `read` decodes the content of an item, which is in `field`; 0: it has none. */
type ReadItem<T> = (number: number, field: number, read: <V>(codec: ValueCodec<V>) => V) => T;

function itemsOf<T>(reader: Reader, readItem: ReadItem<T>): T[] {
  return readBytes('frame', () => {
    const items: T[] = [];
    let count = 0;
    while (reader.pos < reader.len) {
      const tag = reader.tag();
      const isItem = tag === ((FIRST << 3) | LENGTH_DELIMITED);
      if (isItem && ++count <= MAX_ITEMS) items.push(readWhole(reader, readItem));
      else skip(reader, tag, null);
    }
    if (count > MAX_ITEMS) refuse(`a frame has ${count} items, but at most ${MAX_ITEMS} are allowed`);
    return items;
  });
}

function readWhole<T>(reader: Reader, readItem: ReadItem<T>): T {
  const end = reader.size() + reader.pos;
  let number = 0;
  let field = 0;
  let at = end;
  while (reader.pos < end) {
    const tag = reader.tag();
    if (tag === ((FIRST << 3) | VARINT)) number = reader.uint32();
    else {
      if ((tag & 7) === LENGTH_DELIMITED) [field, at] = [tag >>> 3, reader.pos];
      skip(reader, tag, null);
    }
  }
  if (reader.pos > end) throw new RangeError('a field ends beyond its item');
  const read = <V>(codec: ValueCodec<V>): V => {
    reader.pos = at;
    return codec.readValue(reader, 'command');
  };
  const value = readItem(number, field, read);
  reader.pos = end;
  return value;
}
