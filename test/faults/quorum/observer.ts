/** Follows the metadata at one controller after the other. Each stream continues where the previous one ended. */
import type { ClientReadableStream } from '@grpc/grpc-js';
import { QuorateError } from '../../../src/base/error.ts';
import { ZERO_EPOCH, ZERO_OFFSET } from '../../../src/base/ids.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { ControllerConnection } from '../../../src/client/controller-connection.ts';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import { callFailureOf } from '../../../src/net/channel/status.ts';
import { splitBatches } from '../../../src/schema/bytes/batch.ts';
import { decodeFollowFrame } from '../../../src/schema/follow-messages.ts';
import { pause } from '../../e2e/until.ts';
import { SeenStream } from './seen-stream.ts';

const AFTER_END_MS = 100;
const START = { offset: ZERO_OFFSET, epoch: ZERO_EPOCH };
/** After about this time, the observer changes to another controller. */
const STAY_MS = 4_000;
/** If a stream resumes, these errors mean that the log has lost something. */
const POSITION_ERRORS: ReadonlySet<string> = new Set(['POSITION_OUT_OF_RANGE', 'MALFORMED_MESSAGE', 'CORRUPT']);

export class Observer {
  readonly seen: SeenStream;
  readonly #addresses: readonly string[];
  readonly #random: SeededRandom;
  #first: number;
  #leave: (() => void) | null = null;
  #stopping = false;

  constructor(number: number, addresses: readonly string[], seed: number) {
    this.seen = new SeenStream(`observer ${number}`);
    this.#addresses = addresses;
    this.#first = number;
    this.#random = new SeededRandom(seed, `observer ${number}`);
  }

  async run(): Promise<void> {
    while (!this.#stopping) {
      const address = this.#addresses[this.#first++ % this.#addresses.length] ?? '';
      await followAt(address, this.seen, (leave) => {
        this.#leave = leave;
        const timer = setTimeout(leave, STAY_MS / 2 + this.#random.nextInt(STAY_MS));
        return () => clearTimeout(timer);
      });
      this.#leave = null;
      if (!this.#stopping) await pause(AFTER_END_MS);
    }
  }

  stop(): void {
    this.#stopping = true;
    this.#leave?.();
  }
}

/** Reads the log of one controller from the beginning to an offset. */
export async function readFrom(
  name: string,
  address: string,
  toOffset: number,
  timeoutMs: number,
): Promise<SeenStream> {
  const seen = new SeenStream(name);
  await followAt(
    address,
    seen,
    (leave) => {
      const timer = setTimeout(leave, timeoutMs);
      return () => clearTimeout(timer);
    },
    () => (seen.position?.offset ?? 0) >= toOffset,
  );
  return seen;
}

/** Reads one stream until it ends or breaks, its time is over, or it has sent enough. */
async function followAt(
  address: string,
  seen: SeenStream,
  begun: (leave: () => void) => () => void,
  isEnough: () => boolean = () => false,
): Promise<void> {
  let stream: ClientReadableStream<Buffer> | null = null;
  const connection = new ControllerConnection(address, new ChannelTls(null), 'commands', {
    open: () => undefined,
    lost: () => stream?.cancel(),
    onResult: () => undefined,
  });
  seen.opens(address);
  // Begin with the log's first record and not with a snapshot, because logs are compared.
  stream = connection.follow({ position: seen.position ?? START, followerName: seen.name, unfolded: false });
  const following = stream;
  if (following === null) throw new Error('a connection that was just begun is over');
  const ended = begun(() => following.cancel());
  try {
    for await (const frame of following as AsyncIterable<Buffer>) {
      take(frame, seen);
      if (isEnough()) break;
    }
  } catch (thrown) {
    const failure =
      thrown instanceof QuorateError ? thrown : callFailureOf(thrown as Parameters<typeof callFailureOf>[0]).failure;
    if (POSITION_ERRORS.has(failure.code)) seen.failed(failure.code, failure.message);
  } finally {
    ended();
    following.on('error', () => undefined);
    following.cancel();
    connection.close();
  }
}

function take(frame: Buffer, seen: SeenStream): void {
  const event = decodeFollowFrame(frame);
  switch (event.kind) {
    case 'snapshotBegin':
      seen.snapshotBegins(event.position);
      break;
    case 'snapshotChunk':
      seen.snapshotChunk(event.bytes);
      break;
    case 'snapshotEnd':
      seen.snapshotEnds();
      break;
    case 'batches':
      seen.takes(
        event.chunks.flatMap((chunk) => splitBatches(chunk).map(({ bytes }) => bytes)),
        event.stableEndOffset,
      );
      break;
    default:
      seen.failed('MALFORMED_MESSAGE', `a ${event.kind} frame was not asked for`);
  }
}
