/** Counts the memory of gRPC calls in the budget of their connections. grpc-js itself limits only single messages. */
import type { ServerHttp2Stream } from 'node:http2';
import type { Readable, Writable } from 'node:stream';
import { type Account, CHUNK_OVERHEAD_BYTES } from '../../net/budget/connection-budget.ts';

/** The objects of an open call. */
const CALL_BYTES = 16 * 1024;
const PREFIX_BYTES = 5;
/** Deflate expands its input at most this many times. */
const MAX_INFLATION = 1032;

/** Finds the messages in the bytes of a call, and estimates the memory that grpc-js needs for them. */
export class MessageMeter {
  readonly #maxMessageBytes: number;
  readonly #prefix = Buffer.alloc(PREFIX_BYTES);
  #prefixBytes = 0;
  #missingBytes = 0;
  /** The memory for the incomplete message, and for complete ones. The owner resets the latter. */
  incomplete = 0;
  complete = 0;

  constructor(maxMessageBytes: number) {
    this.#maxMessageBytes = maxMessageBytes;
  }

  push(chunk: Buffer): void {
    for (let at = 0; at < chunk.length;) {
      const start = at;
      if (this.#prefixBytes < PREFIX_BYTES) {
        const copied = chunk.copy(this.#prefix, this.#prefixBytes, at);
        this.#prefixBytes += copied;
        at += copied;
        this.#missingBytes = this.#prefix.readUInt32BE(1);
      }
      const taken = Math.min(this.#missingBytes, chunk.length - at);
      at += taken;
      this.#missingBytes -= taken;
      this.incomplete += at - start + CHUNK_OVERHEAD_BYTES;
      if (this.#prefixBytes < PREFIX_BYTES || this.#missingBytes > 0) return;
      const inflated = Math.min(this.#maxMessageBytes, MAX_INFLATION * this.#prefix.readUInt32BE(1));
      this.complete += this.incomplete + (this.#prefix[0] === 1 ? inflated : 0);
      this.incomplete = 0;
      this.#prefixBytes = 0;
    }
  }
}

/** `isDuplex`: the method has many requests. Other methods keep their request until the call ends. */
export function meterStream(stream: ServerHttp2Stream, account: Account, meter: MessageMeter, isDuplex: boolean): void {
  let held = 0;
  const update = (): void => {
    const before = held;
    held = stream.destroyed ? 0 : CALL_BYTES + stream.readableLength + meter.incomplete + meter.complete;
    account.hold(held - before);
  };
  const push = stream.push.bind(stream);
  stream.push = (chunk: Buffer | null): boolean => {
    // A small chunk would keep the whole buffer of its read in memory.
    const isSlice = chunk !== null && 2 * chunk.length < chunk.buffer.byteLength;
    const hasCapacity = push(isSlice ? Buffer.from(new Uint8Array(chunk).buffer) : chunk);
    update();
    return hasCapacity;
  };
  stream.prependListener('data', (chunk: Buffer) => {
    meter.push(chunk);
    update();
  });
  // grpc-js resumes a stream when it has passed on all complete messages.
  stream.on('resume', () => {
    if (isDuplex) meter.complete = 0;
    update();
  });
  stream.once('close', update);
  update();
}

/** Counts the messages that wait in a call: requests until the handler takes them, responses until they are sent. */
export function meterCall(call: Readable & Pick<Writable, 'write'>, account: Account, isDuplex: boolean): void {
  let held = 0;
  let isClosed = false;
  const hold = (bytes: number): void => {
    if (isClosed) return;
    held += bytes;
    account.hold(bytes);
  };
  call.once('close', () => {
    hold(-held);
    isClosed = true;
  });
  account.noteActivity();
  const write = call.write.bind(call);
  call.write = (message: Buffer, written?: unknown): boolean => {
    hold(message.length + CHUNK_OVERHEAD_BYTES);
    return write(message, (error) => {
      hold(-message.length - CHUNK_OVERHEAD_BYTES);
      if (error == null) account.noteActivity();
      if (typeof written === 'function') account.containment.run(() => written(error));
    });
  };
  if (!isDuplex) return;
  const push = call.push.bind(call);
  call.push = (message: Buffer | null): boolean => {
    hold(message?.length ?? 0);
    return push(message);
  };
  call.on('data', (message: Buffer) => hold(-message.length));
}
