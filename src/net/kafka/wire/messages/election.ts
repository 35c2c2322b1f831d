/** Requests with which the voters of Kafka's own quorum elect a leader. */

const NODE_ENDPOINTS = ['1+ tag0', [{ nodeId: 'int32', host: 'string', port: 'uint16' }]] as const;
const LEADER_ENDPOINTS = ['1+ = []', [{ name: 'string', host: 'string', port: 'uint16' }]] as const;

const EPOCH_RESPONSE = {
  errorCode: 'int16',
  topics: [
    {
      topicName: 'string',
      partitions: [{ partitionIndex: 'int32', errorCode: 'int16', leaderId: 'int32', leaderEpoch: 'int32' }],
    },
  ],
  nodeEndpoints: NODE_ENDPOINTS,
} as const;

/** The replica is the sender, and the voter is the receiver. */
export const Vote = {
  key: 52,
  versions: [0, 2],
  flexible: 0,
  request: {
    clusterId: 'string? = null',
    voterId: 'int32 1+ = -1',
    topics: [
      {
        topicName: 'string',
        partitions: [
          {
            partitionIndex: 'int32',
            replicaEpoch: 'int32',
            replicaId: 'int32',
            replicaDirectoryId: 'uuid 1+',
            voterDirectoryId: 'uuid 1+',
            lastOffsetEpoch: 'int32',
            /** The end of the sender's log, exclusive. */
            lastOffset: 'int64',
            preVote: 'bool 2+ = false',
          },
        ],
      },
    ],
  },
  response: {
    errorCode: 'int16',
    topics: [
      {
        topicName: 'string',
        partitions: [
          { partitionIndex: 'int32', errorCode: 'int16', leaderId: 'int32', leaderEpoch: 'int32', voteGranted: 'bool' },
        ],
      },
    ],
    nodeEndpoints: NODE_ENDPOINTS,
  },
} as const;

/** A leader announces itself. */
export const BeginQuorumEpoch = {
  key: 53,
  versions: [0, 1],
  flexible: 1,
  request: {
    clusterId: 'string? = null',
    voterId: 'int32 1+ = -1',
    topics: [
      {
        topicName: 'string',
        partitions: [{ partitionIndex: 'int32', voterDirectoryId: 'uuid 1+', leaderId: 'int32', leaderEpoch: 'int32' }],
      },
    ],
    leaderEndpoints: LEADER_ENDPOINTS,
  },
  response: EPOCH_RESPONSE,
} as const;

/** A leader resigns. */
export const EndQuorumEpoch = {
  key: 54,
  versions: [0, 1],
  flexible: 1,
  request: {
    clusterId: 'string? = null',
    topics: [
      {
        topicName: 'string',
        partitions: [
          {
            partitionIndex: 'int32',
            leaderId: 'int32',
            leaderEpoch: 'int32',
            preferredSuccessors: '[]int32 0 = []',
            preferredCandidates: ['1+ = []', [{ candidateId: 'int32', candidateDirectoryId: 'uuid' }]],
          },
        ],
      },
    ],
    leaderEndpoints: LEADER_ENDPOINTS,
  },
  response: EPOCH_RESPONSE,
} as const;
