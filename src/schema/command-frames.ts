/**
 * Encodes and decodes commands and their results in the frames of the two pipelined streams: `BrokerService.Session`
 * (commands of brokers) and `AdminService.Commands` (all others). A frame has several numbered items. Frames of one
 * direction can be concatenated, which is how responses are collected.
 */
import protobuf from 'protobufjs/minimal.js';
import { type Failure, failure } from '../base/error.ts';
import type { RequestSize } from '../base/request-size.ts';
import { BoundedReader, MAX_ITEMS, OVER_LIMIT } from './bounded-reader.ts';
import { COMMANDS, type Command, declarationOf, type Reply } from './commands/commands.ts';
import type { Declaration } from './commands/declared.ts';
import type { CommandResult } from './descriptions.ts';
import { toFailure, toWireError } from './failures.ts';
import { type Reader, skip, type ValueCodec } from './message.ts';
import { failureOf, readBytes, readResponse, refuse } from './refuse.ts';
import { type ClientContext, CONTEXT_TAG, readContext } from './request-context.ts';
import { errorWithLeader } from './shared.ts';
import { LENGTH_DELIMITED, VARINT } from './wire-types.ts';

/** The stream for a command. */
export type CommandStreamName = Declaration<Command, Reply>['stream'];

/** One item of a request frame: a command, or why it is invalid. */
export interface NumberedCommand {
  readonly number: number;
  readonly command: Command | Failure;
}

/** A command that exceeds the limit with which it was read. */
export interface LargeCommand {
  readonly number: number;
  readonly kind: Command['kind'];
  /** Makes the cursor read it again, with this limit or none. Otherwise it goes on with the next command. */
  readAgain(limit: RequestSize | null): void;
}

export type CommandCursor = () => NumberedCommand | LargeCommand | 'unfinished' | null;

/** One item of a response frame. */
export interface NumberedResult {
  readonly number: number;
  readonly result: CommandResult;
}

/** The field for errors in every response; requests have their declared fields. */
const ERROR = 15;
/** The field number of the items in a frame, and of the number in an item. */
const FIRST = 1;
const ITEM_TAG = (FIRST << 3) | LENGTH_DELIMITED;
/** An item has a number and a command. The rest is for fields of later releases. */
const MAX_OUTLINE_FIELDS = 100;

/** Clients recognise an earlier release by this text, so it must not change. */
const UNKNOWN_COMMAND = failure('INVALID_REQUEST', 'the command has no request that this release knows');

const BY_FIELD: Readonly<Record<CommandStreamName, (Declaration<Command, Reply> | undefined)[]>> = {
  commands: [],
  session: [],
};
for (const kind of Object.keys(COMMANDS) as Command['kind'][]) {
  const declaration = declarationOf(kind);
  BY_FIELD[declaration.stream][declaration.field] = declaration;
}

const EARLIER_RELEASE = 'the controller runs an earlier release of Quorate, which does not know the request';

/** If the controller does not know the command, returns a failure that says what to do. Others stay as they are. */
export function withUpgradeAdvice(kind: string, received: Failure): Failure {
  if (received.code !== UNKNOWN_COMMAND.code || received.message !== UNKNOWN_COMMAND.message) return received;
  return { ...received, message: `${EARLIER_RELEASE} ${kind}: upgrade all controllers, then try again` };
}

/** Whether {@link withUpgradeAdvice} has made this failure. Its code alone does not tell. */
export function needsUpgrade({ code, message }: { readonly code: string; readonly message: string }): boolean {
  return code === UNKNOWN_COMMAND.code && message.startsWith(EARLIER_RELEASE);
}

/** A frame with one command for the stream of its kind. Concatenated frames are one valid frame. */
export function encodeCommandFrame(number: number, command: Command): Uint8Array {
  const { field, request } = declarationOf(command.kind);
  return frameOf(number, field, request, command);
}

/** Reads a request frame. An item with invalid content becomes a failure, without effect on the others. */
export function decodeCommandFrame(stream: CommandStreamName, bytes: Uint8Array): NumberedCommand[] {
  const reader = new BoundedReader(bytes);
  return itemsOf(reader, (item) => {
    const read = commandSteps(stream, reader, item, null);
    for (;;) {
      const command = read();
      if (command !== null) return { number: item.number, command: command as Command | Failure };
    }
  });
}

/**
 * Like {@link decodeCommandFrame}, in steps: each call of the result reads one command, or a part of a large one and
 * returns 'unfinished'. It returns null at the end. `onContext` gets the user in the frame's context. `firstLimit`: how
 * much of each command is read at first; null: all of it.
 */
export function commandCursor(
  stream: CommandStreamName,
  bytes: Uint8Array,
  onContext?: (context: ClientContext) => void,
  firstLimit: RequestSize | null = null,
): CommandCursor {
  const reader = new BoundedReader(bytes);
  let open: { readonly item: Item; readonly read: CommandSteps } | null = null;
  const next: CommandCursor = () => {
    if (open === null) {
      if (reader.pos >= reader.len) return null;
      const tag = reader.tag();
      if (tag !== ITEM_TAG) {
        if (tag === CONTEXT_TAG && onContext !== undefined) onContext(readContext(reader));
        else skip(reader, tag, null);
        return 'unfinished';
      }
      reader.limitFields(MAX_OUTLINE_FIELDS);
      const item = openItem(reader);
      reader.limitFields(null);
      open = { item, read: commandSteps(stream, reader, item, firstLimit) };
    }
    const command = open.read();
    if (command === null) return 'unfinished';
    const { item } = open;
    open = null;
    reader.pos = item.end;
    reader.limitFields(null);
    if (!('rewind' in command)) return { number: item.number, command };
    const readAgain = (limit: RequestSize | null): void => {
      command.rewind();
      open = { item, read: commandSteps(stream, reader, item, limit) };
    };
    return { number: item.number, kind: command.kind, readAgain };
  };
  return () => readBytes('frame', next);
}

/** Each call reads a part of a command, and returns null until the last one. */
type CommandSteps = () => Command | Failure | OverLimit | null;

interface OverLimit {
  readonly kind: Command['kind'];
  /** Takes the reader back to the start of the command. */
  rewind(): void;
}

function commandSteps(
  stream: CommandStreamName,
  reader: BoundedReader,
  { field, end }: Item,
  limit: RequestSize | null,
): CommandSteps {
  const declaration = BY_FIELD[stream][field];
  if (declaration === undefined) return () => UNKNOWN_COMMAND;
  const rewind = limit === null ? null : reader.mark();
  const read = declaration.request.readInSteps(reader);
  let unchecked = limit;
  return () => {
    try {
      if (unchecked !== null) reader.limitMessage(reader.pos, end, unchecked);
      unchecked = null;
      return read();
    } catch (error) {
      return error === OVER_LIMIT && rewind !== null ? { kind: declaration.kind, rewind } : failureOf(error);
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
  const reader = protobuf.Reader.create(bytes);
  return readResponse('response frame', () =>
    itemsOf(reader, ({ number, field }) => {
      if (field === ERROR) {
        const error = errorWithLeader.readValue(reader, 'command');
        return { number, result: { kind: 'failed', failure: toFailure(error), leader: error.leader } };
      }
      const declaration = BY_FIELD[stream][field] ?? refuse('the response has a type that this release does not know');
      return { number, result: { kind: 'reply', reply: declaration.reply.readValue(reader, 'command') } };
    }),
  );
}

function frameOf<T>(number: number, field: number, codec: ValueCodec<T>, value: T): Uint8Array {
  const writer = protobuf.Writer.create();
  writer.uint32(ITEM_TAG).fork();
  if (number !== 0) writer.uint32((FIRST << 3) | VARINT).uint32(number);
  codec.writeValue(writer.uint32((field << 3) | LENGTH_DELIMITED), value, 'command');
  return writer.ldelim().finish();
}

interface Item {
  readonly number: number;
  /** The field with its content; 0: it has none. */
  readonly field: number;
  readonly end: number;
}

/** `readItem` is called with the reader at the item's content. */
function itemsOf<T>(reader: Reader, readItem: (item: Item) => T): T[] {
  return readBytes('frame', () => {
    const items: T[] = [];
    let count = 0;
    while (reader.pos < reader.len) {
      const tag = reader.tag();
      if (tag === ITEM_TAG && ++count <= MAX_ITEMS) {
        const item = openItem(reader);
        items.push(readItem(item));
        reader.pos = item.end;
      } else skip(reader, tag, null);
    }
    if (count > MAX_ITEMS) refuse(`a frame has ${count} items, but at most ${MAX_ITEMS} are allowed`);
    return items;
  });
}

/** Reads the outline of an item, and leaves the reader at its content. */
function openItem(reader: Reader): Item {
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
  reader.pos = at;
  return { number, field, end };
}
