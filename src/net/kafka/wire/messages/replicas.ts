/** Requests about the replicas of a broker. Only brokers serve them. */

export const ListOffsets = {
  key: 2,
  versions: [1, 11],
  flexible: 6,
  request: {
    /** −1: a client, which must ask the leader. −2: any replica responds, with the end of its own log. */
    replicaId: 'int32',
    isolationLevel: 'int8 2+ = 0',
    topics: [
      {
        name: 'string',
        /** `timestamp` −1: the end of the log. */
        partitions: [{ partitionIndex: 'int32', currentLeaderEpoch: 'int32 4+ = -1', timestamp: 'timestamp' }],
      },
    ],
    timeoutMs: 'int32 10+ = 0',
  },
  response: {
    throttleTimeMs: 'int32 2+ = 0',
    topics: [
      {
        name: 'string',
        partitions: [
          {
            partitionIndex: 'int32',
            errorCode: 'int16',
            timestamp: 'timestamp = -1',
            offset: 'int64 = -1',
            leaderEpoch: 'int32 4+ = -1',
          },
        ],
      },
    ],
  },
} as const;

export const DescribeLogDirs = {
  key: 35,
  versions: [1, 5],
  flexible: 2,
  request: {
    /** null: all replicas. */
    topics: ['?', [{ topic: 'string', partitions: '[]int32' }]],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16 3+ = 0',
    results: [
      {
        errorCode: 'int16',
        logDir: 'string',
        topics: [
          {
            name: 'string',
            /** `isFutureKey`: a copy that is on its way from another directory of the broker. */
            partitions: [{ partitionIndex: 'int32', partitionSize: 'size', offsetLag: 'int64', isFutureKey: 'bool' }],
          },
        ],
        /** Of the directory's file system; −1: not known. */
        totalBytes: 'size 4+ = -1',
        usableBytes: 'size 4+ = -1',
        isCordoned: 'bool 5+ = false',
      },
    ],
  },
} as const;

export const AlterReplicaLogDirs = {
  key: 34,
  versions: [1, 2],
  flexible: 2,
  request: {
    dirs: [{ path: 'string', topics: [{ name: 'string', partitions: '[]int32' }] }],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    results: [{ topicName: 'string', partitions: [{ partitionIndex: 'int32', errorCode: 'int16' }] }],
  },
} as const;
