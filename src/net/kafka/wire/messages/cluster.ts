/** Requests about the cluster as a whole, from operators and tools. */

export const DescribeCluster = {
  key: 60,
  versions: [0, 2],
  flexible: 0,
  request: {
    includeClusterAuthorizedOperations: 'bool = false',
    /** 1: brokers, 2: controllers. */
    endpointType: 'int8 1+ = 1',
    includeFencedBrokers: 'bool 2+ = false',
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    errorMessage: 'message? = null',
    endpointType: 'int8 1+ = 1',
    clusterId: 'string',
    controllerId: 'int32 = -1',
    /** Or controllers, depending on `endpointType`. */
    brokers: [
      { brokerId: 'int32', host: 'string', port: 'int32', rack: 'string? = null', isFenced: 'bool 2+ = false' },
    ],
    clusterAuthorizedOperations: 'int32 = -2147483648',
  },
} as const;

const REPLICA = {
  replicaId: 'int32',
  replicaDirectoryId: 'uuid 2+',
  logEndOffset: 'int64',
  lastFetchTimestamp: 'int64 1+ = -1',
  lastCaughtUpTimestamp: 'int64 1+ = -1',
} as const;

export const DescribeQuorum = {
  key: 55,
  versions: [0, 2],
  flexible: 0,
  request: { topics: [{ topicName: 'string', partitions: [{ partitionIndex: 'int32' }] }] },
  response: {
    errorCode: 'int16',
    errorMessage: 'message? 2+ = ""',
    topics: [
      {
        topicName: 'string',
        partitions: [
          {
            partitionIndex: 'int32',
            errorCode: 'int16',
            errorMessage: 'message? 2+ = ""',
            leaderId: 'int32',
            leaderEpoch: 'int32',
            highWatermark: 'int64',
            currentVoters: [REPLICA],
            observers: [REPLICA],
          },
        ],
      },
    ],
    nodes: ['2+ = []', [{ nodeId: 'int32', listeners: [{ name: 'string', host: 'string', port: 'uint16' }] }]],
  },
} as const;

export const UpdateFeatures = {
  key: 57,
  versions: [0, 2],
  flexible: 0,
  request: {
    timeoutMs: 'int32 = 60000',
    featureUpdates: [
      {
        feature: 'string',
        maxVersionLevel: 'int16',
        allowDowngrade: 'bool 0 = false',
        /** 1: only up, 2: down if nothing is lost, 3: down in any case. */
        upgradeType: 'int8 1+ = 1',
      },
    ],
    validateOnly: 'bool 1+ = false',
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    errorMessage: 'message?',
    results: ['0-1 = []', [{ feature: 'string', errorCode: 'int16', errorMessage: 'message?' }]],
  },
} as const;

export const AddRaftVoter = {
  key: 80,
  versions: [0, 1],
  flexible: 0,
  request: {
    clusterId: 'string?',
    timeoutMs: 'int32',
    voterId: 'int32',
    voterDirectoryId: 'uuid',
    listeners: [{ name: 'string', host: 'string', port: 'uint16' }],
    ackWhenCommitted: 'bool 1+ = true',
  },
  response: { throttleTimeMs: 'int32 = 0', errorCode: 'int16', errorMessage: 'message?' },
} as const;

export const RemoveRaftVoter = {
  key: 81,
  versions: [0, 0],
  flexible: 0,
  request: { clusterId: 'string?', voterId: 'int32', voterDirectoryId: 'uuid' },
  response: { throttleTimeMs: 'int32 = 0', errorCode: 'int16', errorMessage: 'message?' },
} as const;

export const UnregisterController = {
  key: 94,
  versions: [0, 0],
  flexible: 0,
  request: { controllerId: 'int32' },
  response: { throttleTimeMs: 'int32 = 0', errorCode: 'int16', errorMessage: 'message?' },
} as const;
