/** Numbered commands to a controller, and its responses. Commands of the same turn share a frame. */
import { type Failure, failure, isFailure, QuorateError } from '../base/error.ts';
import { asBuffer } from '../net/channel/stream-writer.ts';
import { type CommandStreamName, decodeResultFrame, encodeCommandFrame } from '../schema/command-frames.ts';
import { type Command, isBrokerCommand } from '../schema/commands/commands.ts';
import type { CommandResult } from '../schema/descriptions.ts';
import { encodedOrFailure, orFailure } from './encoded.ts';

/** The approximate maximum size of a frame with several commands. */
const FRAME_BYTES = 512 * 1024;
/** Numbers on the wire are 32 bits. */
const WIRE_NUMBERS = 0x1_0000_0000;

/** When a silent connection counts as broken. Unanswered pings reveal a node that is frozen or cut off. */
export const KEEPALIVE = { keepaliveIntervalMs: 3_000, keepaliveTimeoutMs: 2_000 };

/** The events of a connection to a controller. */
export interface ConnectionEvents {
  /** The connection is established. */
  open(): void;
  /**
   * The connection broke, or could not be opened. Called at most once, and nothing follows.
   * CLUSTER_AUTHORIZATION_FAILED: the client was refused, and nothing that was sent has been read. `isForeign`: this
   * client's settings cannot work there, because another program listens, a certificate is invalid, or the login was
   * refused.
   */
  lost(why: Failure, isForeign: boolean): void;
  onResult(number: number, result: CommandResult): void;
  /** The login ends soon, and the controller closes the connection then. Only connections with frames report it. */
  expiring?(): void;
}

interface PipelineEvents extends Pick<ConnectionEvents, 'onResult'> {
  /** The controller has sent an invalid frame. */
  lost(why: Failure): void;
}

/** The two streams of commands to one controller: those of brokers, and all others. */
export class Pipelines {
  readonly #streams: Readonly<Record<CommandStreamName, Pipeline>>;
  readonly #events: PipelineEvents;
  readonly #maxRequestBytes: number;
  #isClosed = false;

  /**
   * Larger commands than `maxRequestBytes` are refused here, because they would break the connection for all others.
   */
  constructor(
    write: (name: CommandStreamName, frame: Buffer) => void,
    events: PipelineEvents,
    maxRequestBytes: number,
  ) {
    const pipeline = (name: CommandStreamName): Pipeline =>
      new Pipeline((frame) => {
        if (!this.#isClosed) write(name, frame);
      });
    this.#streams = { commands: pipeline('commands'), session: pipeline('session') };
    this.#events = events;
    this.#maxRequestBytes = maxRequestBytes;
  }

  /** `number` must increase with every command. */
  send(number: number, command: Command): void {
    const bytes = encodedOrFailure(command.kind, () => {
      const frame = encodeCommandFrame(number % WIRE_NUMBERS, command);
      if (frame.length > this.#maxRequestBytes) throw tooLarge(command.kind, frame.length, this.#maxRequestBytes);
      return frame;
    });
    if (bytes instanceof Uint8Array) {
      this.#streams[isBrokerCommand(command) ? 'session' : 'commands'].send(number, bytes);
      return;
    }
    // The response looks like a rejection by the controller.
    const result: CommandResult = { kind: 'failed', failure: bytes, leader: null };
    queueMicrotask(() => this.#onResult(number, result));
  }

  /** Sends the client's context, which holds for the commands that follow. */
  sendContext(context: Uint8Array): void {
    this.#streams.commands.sendAlone(context);
  }

  /** Reads a frame of responses. */
  receive(name: CommandStreamName, frame: Uint8Array): void {
    const results = orFailure(() => decodeResultFrame(name, frame));
    if (isFailure(results)) this.#events.lost(failure('MALFORMED_MESSAGE', results.message));
    else for (const { number, result } of results) this.#onResult(this.#streams[name].widen(number), result);
  }

  /** Nothing is sent or reported any more. */
  close(): void {
    this.#isClosed = true;
  }

  #onResult(number: number, result: CommandResult): void {
    if (!this.#isClosed) this.#events.onResult(number, result);
  }
}

class Pipeline {
  readonly #write: (frame: Buffer) => void;
  #frame: Uint8Array[] = [];
  #frameBytes = 0;
  #lastNumber = 0;

  constructor(write: (frame: Buffer) => void) {
    this.#write = write;
  }

  send(number: number, bytes: Uint8Array): void {
    // A large command gets its own frame: together with others it could exceed the limit of the controller.
    if (this.#frameBytes + bytes.length > FRAME_BYTES) this.#flush();
    if (this.#frame.length === 0) queueMicrotask(() => this.#flush());
    this.#lastNumber = number;
    this.#frame.push(bytes);
    this.#frameBytes += bytes.length;
  }

  sendAlone(bytes: Uint8Array): void {
    this.#flush();
    this.#write(asBuffer(bytes));
  }

  #flush(): void {
    const [first] = this.#frame;
    if (first === undefined) return;
    this.#write(this.#frame.length === 1 ? asBuffer(first) : Buffer.concat(this.#frame));
    this.#frame = [];
    this.#frameBytes = 0;
  }

  /** Expands a 32-bit number from the wire to the newest full number that matches it. */
  widen(wire: number): number {
    const last = this.#lastNumber;
    return last - (((last % WIRE_NUMBERS) - wire + WIRE_NUMBERS) % WIRE_NUMBERS);
  }
}

function tooLarge(what: string, bytes: number, limit: number): QuorateError {
  return new QuorateError(
    'MESSAGE_TOO_LARGE',
    `${what} has ${bytes} bytes, the limit is ${limit}; send less at a time`,
  );
}
