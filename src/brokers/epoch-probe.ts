/**
 * A Fetch that asks a replica whether its log has reached a leader epoch. It names that epoch, and an offset beyond the
 * end of the log. A replica that has the epoch, or a later one, responds that the logs diverge, without an error. Any
 * other responds OFFSET_OUT_OF_RANGE. No messages are read, and the replica need not lead.
 */
import { type API, createAPI, FetchIsolationLevels, fetchV13, type Reader } from '@platformatic/kafka';

const FETCH = 1;
const VERSION = 13;
const BEYOND_THE_END = 2n ** 62n;
const NO_SESSION = [0, -1] as const;

export interface ProbedTopic {
  readonly topicId: string;
  readonly partitions: readonly { readonly partition: number; readonly leaderEpoch: number; readonly epoch: number }[];
}

export interface ProbeResult {
  readonly topicId: string;
  readonly partition: number;
  readonly errorCode: number;
}

export const epochProbe: { readonly api: API<[topics: readonly ProbedTopic[]], readonly ProbeResult[]> } = {
  api: createAPI(
    FETCH,
    VERSION,
    (topics: readonly ProbedTopic[]) => {
      const fetched = topics.map(({ topicId, partitions }) => ({
        topicId,
        partitions: partitions.map(({ partition, leaderEpoch, epoch }) => ({
          partition,
          currentLeaderEpoch: leaderEpoch,
          fetchOffset: BEYOND_THE_END,
          lastFetchedEpoch: epoch,
          partitionMaxBytes: 1,
        })),
      }));
      return fetchV13.createRequest(0, 0, 1, FetchIsolationLevels.READ_UNCOMMITTED, ...NO_SESSION, fetched, [], '');
    },
    (_correlation, _key, _version, reader) => readResults(reader),
  ),
};

/** The client library cannot read this response: it skips tagged fields, such as the diverging epoch, wrongly. */
function readResults(reader: Reader): readonly ProbeResult[] {
  const list = <T>(readItem: () => T): T[] =>
    reader.readArray(
      () => {
        const item = readItem();
        skipTaggedFields(reader);
        return item;
      },
      true,
      false,
    );
  reader.skip(4 + 2 + 4); // throttle time, error of the session, session id
  return list(() => {
    const topicId = reader.readUUID();
    return list(() => {
      const result = { topicId, partition: reader.readInt32(), errorCode: reader.readInt16() };
      reader.skip(3 * 8); // high watermark, last stable offset, log start offset
      list(() => reader.skip(2 * 8)); // aborted transactions
      reader.skip(4); // preferred read replica
      reader.skip(Math.max(0, reader.readUnsignedVarInt() - 1)); // records
      return result;
    });
  }).flat();
}

function skipTaggedFields(reader: Reader): void {
  for (let count = reader.readUnsignedVarInt(); count > 0; count--) {
    reader.readUnsignedVarInt(); // tag
    reader.skip(reader.readUnsignedVarInt());
  }
}
