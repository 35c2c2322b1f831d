/** Fetches the metadata log as a Kafka broker does, but keeps only its position. */
import { must } from '../../src/base/assert.ts';
import { ONE_UUID } from '../../src/base/uuid.ts';
import { PREFIX_BYTES } from '../../src/net/kafka/log/read-batches.ts';
import type { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { CLUSTER_ID } from './server-process.ts';

/** Places in the header of Kafka's batches. */
const AT = { length: 8, epoch: 12, lastOffsetDelta: 23 };

interface LogEnd {
  readonly endOffset: number;
  readonly epoch: number;
}

export class LogPosition {
  readonly #brokerId: number;
  #end: LogEnd = { endOffset: 0, epoch: 0 };
  #leaderEpoch = 0;

  constructor(brokerId: number) {
    this.#brokerId = brokerId;
  }

  get endOffset(): number {
    return this.#end.endOffset;
  }

  /** Returns whether the controller may be the leader. */
  async fetch(connection: OutgoingConnection): Promise<boolean> {
    const currentLeaderEpoch = this.#leaderEpoch;
    const { endOffset: fetchOffset, epoch: lastFetchedEpoch } = this.#end;
    const partitions = [{ partition: 0, currentLeaderEpoch, fetchOffset, lastFetchedEpoch, partitionMaxBytes: 0 }];
    const { responses } = await connection.request('Fetch', {
      clusterId: CLUSTER_ID,
      replicaState: { replicaId: this.#brokerId, replicaEpoch: -1 },
      maxWaitMs: 500,
      minBytes: 0,
      topics: [{ topicId: ONE_UUID, partitions }],
    });
    const found = responses[0]?.partitions[0];
    this.#leaderEpoch = Math.max(currentLeaderEpoch, found?.currentLeader.leaderEpoch ?? 0);
    if (found?.errorCode !== 0) return this.#leaderEpoch > currentLeaderEpoch;
    if (found.snapshotId.endOffset >= 0) return this.#fetchSnapshot(connection, found.snapshotId);
    // The controller of the broker's own node sends it to the leader in this way.
    if (found.highWatermark < 0) return false;
    let rest = Buffer.from(found.records ?? []);
    for (; rest.length > 0; rest = rest.subarray(PREFIX_BYTES + rest.readInt32BE(AT.length))) {
      const endOffset = Number(rest.readBigInt64BE()) + rest.readInt32BE(AT.lastOffsetDelta) + 1;
      this.#end = { endOffset, epoch: rest.readInt32BE(AT.epoch) };
    }
    return true;
  }

  async #fetchSnapshot(connection: OutgoingConnection, snapshotId: LogEnd): Promise<boolean> {
    for (let position = 0, size = 1; position < size;) {
      const partitions = [{ partition: 0, currentLeaderEpoch: this.#leaderEpoch, snapshotId, position }];
      const { topics } = await connection.request('FetchSnapshot', {
        clusterId: CLUSTER_ID,
        replicaId: this.#brokerId,
        topics: [{ name: '__cluster_metadata', partitions }],
      });
      const chunk = must(topics[0]?.partitions[0], 'the response is about the log');
      if (chunk.errorCode !== 0) return false;
      position += chunk.unalignedRecords.length;
      size = chunk.size;
    }
    this.#end = snapshotId;
    return true;
  }
}
