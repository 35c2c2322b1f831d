/** Requests with which brokers follow the metadata log. */

export const Fetch = {
  key: 1,
  versions: [4, 18],
  flexible: 12,
  request: {
    clusterId: 'string? 12+ tag0 = null',
    replicaId: 'int32 0-14 = -1',
    replicaState: ['15+ tag1', { replicaId: 'int32 = -1', replicaEpoch: 'int64 = -1' }],
    maxWaitMs: 'int32',
    minBytes: 'int32',
    maxBytes: 'int32 = 2147483647',
    isolationLevel: 'int8 = 0',
    sessionId: 'int32 7+ = 0',
    sessionEpoch: 'int32 7+ = -1',
    topics: [
      {
        topic: 'string 0-12 = ""',
        topicId: 'uuid 13+',
        partitions: [
          {
            partition: 'int32',
            currentLeaderEpoch: 'int32 9+ = -1',
            fetchOffset: 'int64',
            lastFetchedEpoch: 'int32 12+ = -1',
            logStartOffset: 'int64 5+ = -1',
            partitionMaxBytes: 'int32',
            replicaDirectoryId: 'uuid 17+ tag0',
            /** The high watermark that the follower knows. The default, MAX_INT64, means that it is not reported. */
            highWatermark: 'int64 18+ tag1 = 9223372036854775807',
          },
        ],
      },
    ],
    forgottenTopicsData: ['7+ = []', [{ topic: 'string 7-12 = ""', topicId: 'uuid 13+', partitions: '[]int32' }]],
    rackId: 'string 11+ = ""',
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16 7+ = 0',
    sessionId: 'int32 7+ = 0',
    responses: [
      {
        topic: 'string 0-12 = ""',
        topicId: 'uuid 13+',
        partitions: [
          {
            partitionIndex: 'int32',
            errorCode: 'int16',
            highWatermark: 'int64',
            lastStableOffset: 'int64 = -1',
            logStartOffset: 'int64 5+ = -1',
            divergingEpoch: ['12+ tag0', { epoch: 'int32 = -1', endOffset: 'int64 = -1' }],
            currentLeader: ['12+ tag1', { leaderId: 'int32 = -1', leaderEpoch: 'int32 = -1' }],
            snapshotId: ['12+ tag2', { endOffset: 'int64 = -1', epoch: 'int32 = -1' }],
            abortedTransactions: ['?', [{ producerId: 'int64', firstOffset: 'int64' }]],
            preferredReadReplica: 'int32 11+ = -1',
            records: 'records?',
          },
        ],
      },
    ],
    nodeEndpoints: ['16+ tag0', [{ nodeId: 'int32', host: 'string', port: 'int32', rack: 'string? = null' }]],
  },
} as const;

/** One chunk of a snapshot. */
export const FetchSnapshot = {
  key: 59,
  versions: [0, 1],
  flexible: 0,
  request: {
    clusterId: 'string? tag0 = null',
    replicaId: 'int32 = -1',
    maxBytes: 'int32 = 2147483647',
    topics: [
      {
        name: 'string',
        partitions: [
          {
            partition: 'int32',
            currentLeaderEpoch: 'int32',
            snapshotId: { endOffset: 'int64', epoch: 'int32' },
            position: 'int64',
            replicaDirectoryId: 'uuid 1+ tag0',
          },
        ],
      },
    ],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    topics: [
      {
        name: 'string',
        partitions: [
          {
            index: 'int32',
            errorCode: 'int16',
            snapshotId: { endOffset: 'int64', epoch: 'int32' },
            currentLeader: ['tag0', { leaderId: 'int32', leaderEpoch: 'int32' }],
            /** Size of the whole snapshot in bytes. */
            size: 'int64',
            position: 'int64',
            /** Bytes from `position` on; they may begin and end inside a batch. */
            unalignedRecords: 'records',
          },
        ],
      },
    ],
    nodeEndpoints: ['1+ tag0', [{ nodeId: 'int32', host: 'string', port: 'uint16' }]],
  },
} as const;
