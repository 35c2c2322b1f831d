/** Follows the metadata for operators and tools: single records with their offsets, also when controllers fail. */
import { setTimeout as sleep } from 'node:timers/promises';
import { errorOf, type Failure, failure, QuorateError, succeeded } from '../../base/error.ts';
import { epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import type { ChannelTls } from '../../net/channel/channel-tls.ts';
import { callFailureOf } from '../../net/channel/status.ts';
import { expandBatch, expandRecord } from '../../schema/bytes/expand-batch.ts';
import type { ControllerDescription } from '../../schema/descriptions.ts';
import { ControllerConnection } from '../controller-connection.ts';
import { type FollowMessage, FollowReader } from './follow-reader.ts';

/** Where `AdminClient.follow` begins, and when it ends. */
export interface FollowOptions {
  /** True: begins with the records of the present state. Default false: only new ones. */
  readonly fromBeginning?: boolean;
  /** Continues from this position, and ignores `fromBeginning`. */
  readonly position?: OffsetAndEpoch;
  /** Ends the iteration. */
  readonly signal?: AbortSignal;
}

/** A single record; bulk records are expanded. `{ offset: offset + 1, epoch }` is the position after it. */
export interface FollowedRecord {
  /** For a record of a snapshot: the last offset in the snapshot. */
  readonly offset: number;
  readonly epoch: number;
  readonly record: MetadataRecord;
  /** The record is part of a snapshot: it shows a state, not a change. */
  readonly fromSnapshot: boolean;
}

/** The parts of the client that are needed here. */
export interface FollowSource {
  readonly tls: ChannelTls;
  addresses(): readonly string[];
  describe(address: string): Promise<ControllerDescription | Failure>;
  readonly unreachableAfterMs: number;
  readonly retryBackoffMs: number;
  readonly retryBackoffMaxMs: number;
}

/** Failures that every controller would return. */
const FINAL: ReadonlySet<string> = new Set([
  'POSITION_OUT_OF_RANGE',
  'MALFORMED_MESSAGE',
  'CLUSTER_AUTHORIZATION_FAILED',
  'READ_ONLY',
]);

export async function* followRecords(
  source: FollowSource,
  options: FollowOptions,
  signal: AbortSignal,
): AsyncGenerator<FollowedRecord, void> {
  for await (const { message, snapshotId, from } of followMessages(source, options, signal)) {
    yield* recordsOf(message, snapshotId, from);
  }
}

/** A message of the stream, and its position. */
export interface FollowedMessage {
  readonly message: FollowMessage;
  /** The last snapshot on this connection. */
  readonly snapshotId: OffsetAndEpoch | null;
  /** The position of the stream before the message. */
  readonly from: number;
}

/**
 * Whole messages, from one connection after another. A snapshot may begin again; batches continue where the last ones
 * ended.
 */
export async function* followMessages(
  source: FollowSource,
  options: FollowOptions,
  signal: AbortSignal,
): AsyncGenerator<FollowedMessage, void> {
  // Undefined: the offset for "only new records" is not known yet.
  let position: OffsetAndEpoch | null | undefined =
    options.position ?? (options.fromBeginning === true ? null : undefined);
  let snapshotId: OffsetAndEpoch | null = null;
  let failedSinceMs: number | null = null;
  let problems: string[] = [];
  for (let attempt = 0; !signal.aborted; attempt++) {
    const addresses = source.addresses();
    const address = addresses[attempt % addresses.length] ?? '';
    try {
      snapshotId = null;
      position = position === undefined ? await stableEnd(source, address) : position;
      if (signal.aborted) return;
      for await (const message of messagesOf(source.tls, address, position, signal)) {
        failedSinceMs = null;
        problems = [];
        attempt %= addresses.length;
        if (message.kind === 'snapshotBegin') snapshotId = message.id;
        yield { message, snapshotId, from: position?.offset ?? 0 };
        // An incomplete snapshot is not a position: if the stream breaks there, it begins again.
        position = message.kind === 'snapshotEnd' ? snapshotId : positionAfter(message, position);
      }
      problems.push(`${address}: the stream ended`);
    } catch (thrown) {
      if (!(thrown instanceof QuorateError) || FINAL.has(thrown.code)) throw thrown;
      problems.push(`${address}: ${thrown.message}`);
    }
    if (signal.aborted) return;
    problems = problems.slice(-addresses.length);
    failedSinceMs ??= performance.now();
    if (performance.now() - failedSinceMs >= source.unreachableAfterMs) {
      throw new QuorateError('UNREACHABLE', `cannot follow the metadata at any controller (${problems.join('; ')})`);
    }
    const backoffMs = source.retryBackoffMs * 2 ** Math.min(Math.floor(attempt / addresses.length), 20);
    await sleep(Math.min(backoffMs, source.retryBackoffMaxMs), undefined, { signal }).catch(() => undefined);
  }
}

/** The present stable offset of the active controller. Only there is it certain to belong to the current epoch. */
async function stableEnd(source: FollowSource, address: string): Promise<OffsetAndEpoch> {
  const status = succeeded(await source.describe(address));
  if (status.followsKafka) {
    // Beside a stand-in, the others may have taken over already.
    const code = status.nodeId < 0 ? 'READ_ONLY' : 'NOT_CONTROLLER';
    throw new QuorateError(code, "it shows only the current metadata of Kafka's controllers, and has no log to read");
  }
  if (!status.active) throw new QuorateError('NOT_CONTROLLER', 'it is not the active controller');
  return { offset: status.stableOffset, epoch: status.epoch };
}

async function* messagesOf(
  tls: ChannelTls,
  address: string,
  position: OffsetAndEpoch | null,
  signal: AbortSignal,
): AsyncGenerator<FollowMessage, void> {
  let lost: Failure | null = null;
  const connection = new ControllerConnection(address, tls, 'commands', {
    open: () => {},
    lost: (why, isForeign) => {
      // A controller that has just started may not know a new password yet.
      lost = isForeign ? failure('UNREACHABLE', why.message) : why;
    },
    onResult: () => {},
  });
  const stream = connection.follow({ position, followerName: 'admin client', unfolded: false });
  if (stream === null) throw new QuorateError('UNREACHABLE', 'the connection was lost');
  const cancel = (): void => stream.cancel();
  signal.addEventListener('abort', cancel);
  const reader = new FollowReader();
  try {
    for await (const frame of stream as AsyncIterable<Buffer>) yield* reader.read(frame);
  } catch (thrown) {
    if (signal.aborted) return;
    if (thrown instanceof QuorateError) throw thrown;
    throw errorOf(lost ?? callFailureOf(thrown as Parameters<typeof callFailureOf>[0]).failure);
  } finally {
    signal.removeEventListener('abort', cancel);
    stream.on('error', () => {});
    stream.cancel();
    connection.close();
  }
}

function* recordsOf(
  message: FollowMessage,
  snapshotId: OffsetAndEpoch | null,
  from: number,
): Generator<FollowedRecord, void> {
  switch (message.kind) {
    case 'snapshotRecords':
      for (const bulk of message.records) {
        for (const record of expandRecord(bulk)) {
          yield { offset: (snapshotId?.offset ?? 1) - 1, epoch: snapshotId?.epoch ?? 0, record, fromSnapshot: true };
        }
      }
      break;
    case 'batches':
      for (const batch of message.batches) {
        for (const { offset: at, record } of expandBatch(batch)) {
          // The first batch may begin before the position, if that is inside it.
          if (at >= from) yield { offset: at, epoch: batch.epoch, record, fromSnapshot: false };
        }
      }
      break;
    case 'snapshotBegin':
    case 'snapshotEnd':
      break;
  }
}

function positionAfter(message: FollowMessage, position: OffsetAndEpoch | null): OffsetAndEpoch | null {
  const last = message.kind === 'batches' ? message.batches.at(-1) : undefined;
  return last === undefined ? position : { offset: offset(last.endOffset), epoch: epoch(last.epoch) };
}
