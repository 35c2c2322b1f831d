/** Fetches the metadata log as a Kafka broker does: a snapshot if the controller names one, then the batches. */
import { must } from '../../../src/base/assert.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { PREFIX_BYTES } from '../../../src/net/kafka/log/read-batches.ts';
import { type Leader, METADATA_TOPIC } from './leader.ts';

/** Places in the header of Kafka's batches. */
const AT = { length: 8, epoch: 12, lastOffsetDelta: 23 };
/** What Kafka's brokers ask for. */
const MAX_BYTES = 8 * 1024 * 1024;
/** No registered broker has it. Quorate would call one sick that fetches only now and then. */
const REPLICA_ID = 100;

interface LogEnd {
  readonly endOffset: number;
  readonly epoch: number;
}

export interface LogListener {
  /** The batches of a snapshot follow. They replace all earlier ones. */
  startSnapshot(): void;
  addBatch(batch: Buffer): void;
}

export class LogReader {
  readonly #listener: LogListener;
  #end: LogEnd = { endOffset: 0, epoch: 0 };

  constructor(listener: LogListener) {
    this.#listener = listener;
  }

  /** Reads what was committed when the leader was found. */
  async catchUp(leader: Leader): Promise<void> {
    while (this.#end.endOffset < leader.highWatermark) {
      const position = { fetchOffset: this.#end.endOffset, lastFetchedEpoch: this.#end.epoch };
      const partitions = [{ partition: 0, currentLeaderEpoch: leader.epoch, partitionMaxBytes: 0, ...position }];
      const { responses } = await leader.connection.request('Fetch', {
        replicaState: { replicaId: REPLICA_ID, replicaEpoch: -1 },
        ...{ maxWaitMs: 500, minBytes: 0, maxBytes: MAX_BYTES },
        topics: [{ topicId: ONE_UUID, partitions }],
      });
      const { snapshotId, records } = withoutError('Fetch', responses[0]?.partitions[0]);
      if (snapshotId.endOffset >= 0) await this.#readSnapshot(leader, snapshotId);
      for (const batch of wholeBatches(records ?? new Uint8Array())) {
        this.#listener.addBatch(batch);
        const endOffset = Number(batch.readBigInt64BE()) + batch.readInt32BE(AT.lastOffsetDelta) + 1;
        this.#end = { endOffset, epoch: batch.readInt32BE(AT.epoch) };
      }
    }
  }

  async #readSnapshot({ connection, epoch }: Leader, snapshotId: LogEnd): Promise<void> {
    const pieces: Uint8Array[] = [];
    for (let position = 0, size = 1; position < size;) {
      const { topics } = await connection.request('FetchSnapshot', {
        replicaId: REPLICA_ID,
        maxBytes: MAX_BYTES,
        topics: [
          { name: METADATA_TOPIC, partitions: [{ partition: 0, currentLeaderEpoch: epoch, snapshotId, position }] },
        ],
      });
      const piece = withoutError('FetchSnapshot', topics[0]?.partitions[0]);
      pieces.push(piece.unalignedRecords);
      position += piece.unalignedRecords.length;
      size = piece.size;
    }
    this.#listener.startSnapshot();
    for (const batch of wholeBatches(Buffer.concat(pieces))) this.#listener.addBatch(batch);
    this.#end = snapshotId;
  }
}

function withoutError<T extends { readonly errorCode: number }>(api: string, response: T | undefined): T {
  const found = must(response, `the response to ${api} is about the log`);
  if (found.errorCode !== 0) throw new Error(`${api} has failed with the error ${found.errorCode}`);
  return found;
}

/** A response of Kafka's controllers may end within a batch. */
function* wholeBatches(bytes: Uint8Array): Generator<Buffer> {
  let rest = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  while (rest.length >= PREFIX_BYTES && rest.length >= PREFIX_BYTES + rest.readInt32BE(AT.length)) {
    const size = PREFIX_BYTES + rest.readInt32BE(AT.length);
    yield rest.subarray(0, size);
    rest = rest.subarray(size);
  }
}
