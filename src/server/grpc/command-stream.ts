/**
 * One pipelined stream of commands (`Commands` or `Session`). Owns the commands in flight on it and the responses that
 * wait to be sent.
 *
 * 1. Every received command is answered once, unless the stream has ended.
 * 2. At most `maxCommandsPerStream` are in flight; one more is answered OVERLOADED and not submitted.
 * 3. While responses wait for a slow client, nothing is read from it. If more than `maxWaitingResponseBytes` wait,
 *    further reads are answered OVERLOADED, which limits the memory for one client. Responses to writes are about as
 *    small as their requests, and are never replaced by a false error. A response that is too large to be sent at all,
 *    such as for elections in a whole cluster, is replaced by an error that says so.
 * 4. Commands are decoded one at a time, and large ones in steps, in turns with other connections. All that waits
 *    counts against the budget.
 * 5. At most `maxReadsPerStream` reads are in flight; the next one waits, and so do the commands behind it. A small
 *    read can have a large response, and this limits the work for a client that does not read, or has gone.
 * 6. While Java plug-ins decide about a command, those behind it wait, so that all are decided in order.
 * 7. A command that is not small is decoded only as far as the permissions of the client allow.
 */

import { must } from '../../base/assert.ts';
import { totalLength } from '../../base/bytes.ts';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import type { Limiter } from '../../base/limiter.ts';
import type { Allowance } from '../../controller/access/allowance.ts';
import { ConnectedBroker } from '../../engine/driver/connected-broker.ts';
import type { ServiceForClients } from '../../engine/driver/ports.ts';
import { type Account, CHUNK_OVERHEAD_BYTES } from '../../net/budget/connection-budget.ts';
import type { GrpcLimits } from '../../net/channel/options.ts';
import { type FailedCall, failedCall } from '../../net/channel/status.ts';
import { type FrameStream, StreamWriter } from '../../net/channel/stream-writer.ts';
import {
  type CommandCursor,
  type CommandStreamName,
  commandCursor,
  encodeResultFrame,
  type LargeCommand,
  type NumberedCommand,
} from '../../schema/command-frames.ts';
import { type Command, isRead } from '../../schema/commands/commands.ts';
import type { CommandResult, Origin } from '../../schema/descriptions.ts';
import { failureOf } from '../../schema/refuse.ts';
import { type ClientContext, type ConsoleUser, otherClusterRefusal } from '../../schema/request-context.ts';
import type { Caller } from '../access/caller.ts';
import { consoleUserOf } from '../access/console-user.ts';
import { givenBy } from '../access/mutation-client.ts';
import { withRequester } from '../access/requester.ts';
import { consultedOn, noteBroker, submitFor } from '../access/submit-for.ts';
import { allowanceFor, uncheckedSizeFor } from './large-command.ts';
import { EncodedParts, joinedFrame, responseTooLarge } from './reply-parts.ts';

/** The approximate maximum size of a frame with several answers. */
const RESPONSE_FRAME_BYTES = 256 * 1024;

/** The functions of a stream that are needed here: of gRPC, or of one with frames. */
export interface CommandCall extends FrameStream {
  on(event: 'data', listener: (bytes: Buffer) => void): unknown;
  on(event: 'end' | 'cancelled' | 'close', listener: () => void): unknown;
  /** Ends the stream with an error for the client. */
  emit(event: 'error', problem: FailedCall): boolean;
  isPaused(): boolean;
  pause(): unknown;
  resume(): unknown;
  end(): void;
  getPeer(): string;
}

/** The parts that all streams of a listener share. */
export interface SharedByStreams {
  readonly commands: Limiter;
  readonly responseBytes: Limiter;
  /** Called when the stream has ended. */
  readonly closed: () => void;
}

export class CommandStream {
  readonly #name: CommandStreamName;
  readonly #call: CommandCall;
  readonly #service: ServiceForClients;
  readonly #broker: ConnectedBroker;
  readonly #limits: GrpcLimits;
  readonly #caller: Caller | null;
  #origin: Origin;
  readonly #shared: SharedByStreams;
  readonly #writer: StreamWriter;
  /** Each in one or more pieces. */
  #responses: (readonly Uint8Array[])[] = [];
  #responseBytes = 0;
  readonly #account: Account;
  /** Received frames whose commands are not all submitted yet. */
  #frames: { readonly next: CommandCursor; readonly bytes: number }[] = [];
  #frameBytes = 0;
  /** An estimate of the bytes of the commands in flight. */
  #submittedBytes = 0;
  #heldBytes = 0;
  #inFlight = 0;
  #readsInFlight = 0;
  /** The next command of the first frame, if it is a read that waits for the response to an earlier one. */
  #waitingRead: NumberedCommand | null = null;
  #awaitsVerdict = false;
  /** That of the large command that is being decoded; null: there is none, or it has no limit of its own. */
  #allowance: Allowance | null = null;
  #flushScheduled = false;
  /** `draining`: the client sends no more commands, but waits for its responses. */
  #state: 'open' | 'draining' | 'closed' = 'open';

  /** If `caller` is null, everybody may do everything. */
  constructor(
    name: CommandStreamName,
    call: CommandCall,
    service: ServiceForClients,
    limits: GrpcLimits,
    caller: Caller | null,
    account: Account,
    shared: SharedByStreams,
  ) {
    this.#name = name;
    this.#account = account;
    this.#call = call;
    this.#service = service;
    this.#broker = new ConnectedBroker(service);
    this.#limits = limits;
    this.#caller = caller;
    this.#origin = { principal: caller?.name ?? null, address: call.getPeer() };
    this.#shared = shared;
    this.#writer = new StreamWriter(call, limits.maxPendingBytes, () => this.#flush());
    call.on('data', (bytes: Buffer) => this.#receive(bytes));
    call.on('end', () => this.#drain());
    call.on('cancelled', () => this.#close());
    call.on('close', () => this.#close());
  }

  /** Number of commands without a response. */
  get inFlight(): number {
    return this.#inFlight;
  }

  /** Bytes of responses that the client has not read. */
  get responseBytes(): number {
    return this.#responseBytes + this.#writer.pendingBytes;
  }

  /** Ends the stream with an error. Commands in flight get no response. */
  end(why: Failure): void {
    this.#call.emit('error', failedCall(why));
    this.#close();
  }

  #receive(bytes: Buffer): void {
    if (this.#state !== 'open') return;
    const frame = {
      next: commandCursor(this.#name, bytes, this.#noteContext, uncheckedSizeFor(this.#caller)),
      bytes: bytes.length + CHUNK_OVERHEAD_BYTES,
    };
    this.#frames.push(frame);
    this.#frameBytes += frame.bytes;
    this.#account.run(this.#step);
    this.#settle();
  }

  /** On whose behalf the console of another controller sends the commands; null: the client sends its own. */
  #consoleUser: ConsoleUser | null = null;
  /** Any client can name one, and it is kept as long as the stream. */
  #consoleUserBytes = 0;
  /** The cluster that the client means; null: it names none. */
  #clusterId: string | null = null;

  readonly #noteContext = ({ systemUser, consoleUser, clusterId }: ClientContext): void => {
    this.#clusterId = clusterId ?? this.#clusterId;
    if (consoleUser !== null) {
      this.#consoleUser = consoleUser;
      this.#consoleUserBytes = 2 * Object.values(consoleUser).reduce((sum, { length }) => sum + length, 0);
    }
    if (systemUser !== null) this.#origin = { ...this.#origin, systemUser };
  };

  /** Submits the next command. Returns whether more can follow at once. */
  readonly #step = (): boolean => {
    const [frame] = this.#frames;
    if (frame === undefined || this.#writer.full || this.#awaitsVerdict) return false;
    let next: ReturnType<CommandCursor>;
    try {
      next = this.#waitingRead ?? frame.next();
    } catch (error) {
      this.end(failureOf(error));
      return false;
    }
    if (next === 'unfinished') return true;
    if (next !== null && 'readAgain' in next) {
      this.#takeLarge(next);
      return !this.#awaitsVerdict;
    }
    this.#allowance = null;
    this.#waitingRead = next !== null && this.#mustWait(next.command) ? next : null;
    if (this.#waitingRead !== null) {
      this.#settle();
      return false;
    }
    if (next !== null) {
      this.#take(next.number, isFailure(next.command) ? next.command : withRequester(this.#caller, next.command));
      return true;
    }
    this.#frames.shift();
    this.#frameBytes -= frame.bytes;
    if (this.#inFlight > 0) this.#submittedBytes += frame.bytes;
    if (this.#frames.length === 0) this.#settle();
    return this.#frames.length > 0;
  };

  #mustWait(command: Command | Failure): boolean {
    return this.#readsInFlight >= this.#limits.maxReadsPerStream && !isFailure(command) && isRead(command);
  }

  #take(number: number, command: Command | Failure): void {
    if (isFailure(command)) {
      this.#respond(number, { kind: 'failed', failure: command, leader: null });
      return;
    }
    const caller = this.#caller;
    const refusal = this.#tooMany();
    if (refusal !== null) this.#respond(number, { kind: 'failed', failure: refusal, leader: null });
    else if (caller !== null && (caller.consult !== undefined || this.#consoleUser !== null))
      this.#submitAfterVerdict(number, command, caller).catch(this.#account.containment.fail);
    else this.#submit(number, command, caller);
  }

  /** Invariant 7. */
  #takeLarge(command: LargeCommand): void {
    const exceeded = this.#allowance;
    this.#allowance = null;
    if (exceeded !== null) this.#take(command.number, exceeded.refuse());
    else void this.#readWithAllowance(command, must(this.#caller, 'only a client with a caller has a limit'));
  }

  async #readWithAllowance({ number, kind, readAgain }: LargeCommand, caller: Caller): Promise<void> {
    this.#awaitsVerdict = true;
    this.#settle();
    const allowance = await allowanceFor(caller, kind).catch(failureOf);
    if (allowance !== null && isFailure(allowance)) this.#take(number, allowance);
    else {
      this.#allowance = allowance;
      readAgain(allowance?.limit ?? null);
    }
    this.#awaitsVerdict = false;
    if (this.#state !== 'closed') this.#account.run(this.#step);
  }

  async #submitAfterVerdict(number: number, sent: Command, sender: Caller): Promise<void> {
    this.#awaitsVerdict = true;
    this.#settle();
    try {
      const user = this.#consoleUser;
      const caller = user === null ? sender : await consoleUserOf(sender, user);
      const client = await consultedOn(caller, sent);
      const isForwarded = user !== null && caller !== sender;
      const command = isForwarded ? withRequester(client, sent) : sent;
      if (isForwarded) this.#origin = { principal: user.principal, address: user.address };
      if (this.#state === 'closed') return;
      if (client.mayAskAgain?.(command) !== true) this.#submit(number, command, client);
      else await new Promise<void>((responded) => this.#submit(number, command, client, responded));
    } catch (thrown) {
      this.#respond(number, { kind: 'failed', failure: failureOf(thrown), leader: null });
    }
    this.#awaitsVerdict = false;
    if (this.#state !== 'closed') this.#account.run(this.#step);
  }

  #submit(number: number, command: Command, caller: Caller | null, responded?: () => void): void {
    const refusal = this.#clusterId === null ? null : otherClusterRefusal(this.#clusterId, this.#service.status());
    if (refusal !== null) {
      this.#respond(number, { kind: 'failed', failure: refusal, leader: null });
      responded?.();
      return;
    }
    this.#inFlight++;
    const reads = isRead(command) ? 1 : 0;
    this.#readsInFlight += reads;
    noteBroker(this.#broker, caller, command);
    if (this.#broker.isIdentified) this.#account.notePermitted('member');
    const parts = new EncodedParts((reply) => encodeResultFrame(number, { kind: 'reply', reply }));
    const done = parts.inTurns(this.#account.containment, (result) => {
      this.#submittedBytes -= Math.ceil(this.#submittedBytes / this.#inFlight--);
      this.#readsInFlight -= reads;
      this.#broker.noteResult(command, result);
      this.#respond(number, result, parts);
      responded?.();
    });
    const origin = this.#origin;
    submitFor(caller, this.#service, { command: givenBy(command, origin.principal), origin, done, parts });
  }

  #tooMany(): Failure | null {
    const { commands } = this.#shared;
    if (commands.tryAdmit(this.#inFlight)) return null;
    const message = `${commands.limit} commands are in flight on this stream already; wait for responses before sending more`;
    return failure('OVERLOADED', message);
  }

  #respond(number: number, result: CommandResult, parts: EncodedParts | null = null): void {
    if (this.#state === 'closed') return;
    let frame =
      result.kind === 'reply' && parts !== null
        ? joinedFrame(parts.end(result.reply))
        : [encodeResultFrame(number, result)];
    const problem = this.#problemWith(result, totalLength(frame));
    if (problem !== null) {
      frame = [encodeResultFrame(number, { kind: 'failed', failure: problem, leader: null })];
    }
    this.#responseBytes += totalLength(frame);
    this.#responses.push(frame);
    if (this.#flushScheduled) return;
    this.#flushScheduled = true;
    queueMicrotask(() => {
      this.#flushScheduled = false;
      this.#account.containment.run(() => this.#flush());
    });
  }

  /** Why a response of this size cannot be sent, or null. */
  #problemWith(result: CommandResult, size: number): Failure | null {
    const { maxResponseBytes, maxWaitingResponseBytes } = this.#limits;
    if (size > maxResponseBytes)
      return responseTooLarge(result.kind === 'reply' ? result.reply : null, size, maxResponseBytes);
    if (result.kind !== 'reply' || !isRead(result.reply)) return null;
    if (this.responseBytes + size <= maxWaitingResponseBytes) return null;
    this.#shared.responseBytes.noteRefused();
    return failure('OVERLOADED', `${maxWaitingResponseBytes} bytes of responses are unread on this stream already`);
  }

  /** Sends all ready answers in as few frames as possible. */
  #flush(): void {
    if (this.#state === 'closed') return;
    let from = 0;
    while (from < this.#responses.length && !this.#writer.full) {
      let size = 0;
      const pieces: Uint8Array[] = [];
      while (from < this.#responses.length && size < RESPONSE_FRAME_BYTES) {
        for (const piece of this.#responses[from++] ?? []) {
          pieces.push(piece);
          size += piece.length;
        }
      }
      this.#responseBytes -= size;
      this.#writer.writePieces(pieces);
    }
    this.#responses = from === this.#responses.length ? [] : this.#responses.slice(from);
    if (this.#frames.length > 0 && !this.#writer.full) this.#account.run(this.#step);
    this.#settle();
  }

  /** Reports the memory in use, and reads on only if nothing waits. */
  #settle(): void {
    const before = this.#heldBytes;
    const waiting = this.#frameBytes + this.#submittedBytes + this.#responseBytes + this.#consoleUserBytes;
    this.#heldBytes = this.#state === 'closed' ? 0 : waiting;
    if (this.#heldBytes !== before) this.#account.hold(this.#heldBytes - before);
    if (this.#state === 'closed') return;
    // While a command waits, a few more frames are accepted, so that pings are answered and a disconnect is noticed.
    const maxFrameBytes = this.#waitingRead === null && !this.#awaitsVerdict ? 0 : this.#limits.maxPendingBytes;
    if (this.#frameBytes > maxFrameBytes || (this.#responses.length > 0 && this.#writer.full)) this.#call.pause();
    else if (this.#call.isPaused()) this.#call.resume();
    this.#endWhenDone();
  }

  #drain(): void {
    if (this.#state !== 'open') return;
    this.#state = 'draining';
    this.#endWhenDone();
  }

  #endWhenDone(): void {
    if (this.#state !== 'draining' || this.#inFlight > 0 || this.#responses.length + this.#frames.length > 0) return;
    this.#close();
    this.#call.end();
  }

  #close(): void {
    this.#state = 'closed';
    this.#responses = [];
    this.#frames = [];
    this.#waitingRead = null;
    this.#settle();
    this.#writer.close();
    this.#broker.close();
    this.#shared.closed();
  }
}
