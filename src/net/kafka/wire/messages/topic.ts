/** Topics and their partitions. */

export const CreateTopics = {
  key: 19,
  versions: [0, 7],
  flexible: 5,
  request: {
    topics: [
      {
        name: 'string',
        /**
         * -1: the cluster's default; the same holds for `replicationFactor`. Both are -1 if there are `assignments`.
         */
        numPartitions: 'int32',
        replicationFactor: 'int16',
        assignments: [{ partitionIndex: 'int32', brokerIds: '[]int32' }],
        configs: [{ name: 'string', value: 'string?' }],
      },
    ],
    timeoutMs: 'int32 = 60000',
    validateOnly: 'bool 1+ = false',
  },
  response: {
    throttleTimeMs: 'int32 2+ = 0',
    topics: [
      {
        name: 'string',
        topicId: 'uuid 7+',
        errorCode: 'int16',
        errorMessage: 'message? 1+ = null',
        topicConfigErrorCode: 'int16 5+ tag0',
        numPartitions: 'int32 5+ = -1',
        replicationFactor: 'int16 5+ = -1',
        /** An empty list works for the tools; null breaks Kafka's AdminClient. */
        configs: [
          '? 5+ = []',
          [{ name: 'string', value: 'string?', readOnly: 'bool', configSource: 'int8 = -1', isSensitive: 'bool' }],
        ],
      },
    ],
  },
} as const;

export const CreatePartitions = {
  key: 37,
  versions: [0, 3],
  flexible: 2,
  request: {
    /**
     * `count` is the new total number of partitions. `assignments` are those of the added ones; null: the controller
     * chooses.
     */
    topics: [{ name: 'string', count: 'int32', assignments: ['?', [{ brokerIds: '[]int32' }]] }],
    timeoutMs: 'int32',
    validateOnly: 'bool',
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    results: [{ name: 'string', errorCode: 'int16', errorMessage: 'message? = null' }],
  },
} as const;

export const DeleteTopics = {
  key: 20,
  versions: [0, 6],
  flexible: 4,
  request: {
    /** Each topic is given by name or by id. */
    topics: ['6+ = []', [{ name: 'string? = null', topicId: 'uuid' }]],
    topicNames: '[]string 0-5 = []',
    timeoutMs: 'int32',
  },
  response: {
    throttleTimeMs: 'int32 1+ = 0',
    responses: [{ name: 'string?', topicId: 'uuid 6+', errorCode: 'int16', errorMessage: 'message? 5+ = null' }],
  },
} as const;

export const ElectLeaders = {
  key: 43,
  versions: [0, 2],
  flexible: 2,
  request: {
    /** 0: the preferred replica, 1: any, in sync or not. */
    electionType: 'int8 1+ = 0',
    /** null: all partitions. */
    topicPartitions: ['?', [{ topic: 'string', partitions: '[]int32' }]],
    timeoutMs: 'int32 = 60000',
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16 1+ = 0',
    replicaElectionResults: [
      {
        topic: 'string',
        partitionResult: [{ partitionId: 'int32', errorCode: 'int16', errorMessage: 'message?' }],
      },
    ],
  },
} as const;

export const AlterPartitionReassignments = {
  key: 45,
  versions: [0, 1],
  flexible: 0,
  request: {
    timeoutMs: 'int32 = 60000',
    allowReplicationFactorChange: 'bool 1+ = true',
    /** `replicas` null: cancels the running reassignment. */
    topics: [{ name: 'string', partitions: [{ partitionIndex: 'int32', replicas: '[]int32? = null' }] }],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    allowReplicationFactorChange: 'bool 1+ = true',
    errorCode: 'int16',
    errorMessage: 'message?',
    responses: [
      { name: 'string', partitions: [{ partitionIndex: 'int32', errorCode: 'int16', errorMessage: 'message?' }] },
    ],
  },
} as const;

export const ListPartitionReassignments = {
  key: 46,
  versions: [0, 0],
  flexible: 0,
  request: {
    timeoutMs: 'int32 = 60000',
    /** null: all running reassignments. */
    topics: ['? = null', [{ name: 'string', partitionIndexes: '[]int32' }]],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    errorMessage: 'message?',
    topics: [
      {
        name: 'string',
        partitions: [
          {
            partitionIndex: 'int32',
            replicas: '[]int32',
            addingReplicas: '[]int32',
            removingReplicas: '[]int32',
          },
        ],
      },
    ],
  },
} as const;

export const Metadata = {
  key: 3,
  versions: [0, 13],
  flexible: 9,
  request: {
    /** null: all topics. In version 0, an empty list means all topics. */
    topics: ['?', [{ topicId: 'uuid 10+', name: 'string?' }]],
    allowAutoTopicCreation: 'bool 4+ = true',
    includeClusterAuthorizedOperations: 'bool 8-10 = false',
    includeTopicAuthorizedOperations: 'bool 8+ = false',
  },
  response: {
    throttleTimeMs: 'int32 3+ = 0',
    brokers: [{ nodeId: 'int32', host: 'string', port: 'int32', rack: 'string? 1+ = null' }],
    clusterId: 'string? 2+ = null',
    controllerId: 'int32 1+ = -1',
    topics: [
      {
        errorCode: 'int16',
        name: 'string?',
        topicId: 'uuid 10+',
        isInternal: 'bool 1+ = false',
        partitions: [
          {
            errorCode: 'int16',
            partitionIndex: 'int32',
            leaderId: 'int32',
            leaderEpoch: 'int32 7+ = -1',
            replicaNodes: '[]int32',
            isrNodes: '[]int32',
            offlineReplicas: '[]int32 5+ = []',
          },
        ],
        topicAuthorizedOperations: 'int32 8+ = -2147483648',
      },
    ],
    clusterAuthorizedOperations: 'int32 8-10 = -2147483648',
    errorCode: 'int16 13+ = 0',
  },
} as const;

export const DescribeTopicPartitions = {
  key: 75,
  versions: [0, 0],
  flexible: 0,
  request: {
    topics: [{ name: 'string' }],
    responsePartitionLimit: 'int32 = 2000',
    /** Where the next page begins. */
    cursor: ['? = null', { topicName: 'string', partitionIndex: 'int32' }],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    topics: [
      {
        errorCode: 'int16',
        name: 'string?',
        topicId: 'uuid',
        isInternal: 'bool = false',
        partitions: [
          {
            errorCode: 'int16',
            partitionIndex: 'int32',
            leaderId: 'int32',
            leaderEpoch: 'int32 = -1',
            replicaNodes: '[]int32',
            isrNodes: '[]int32',
            eligibleLeaderReplicas: '[]int32? = null',
            lastKnownElr: '[]int32? = null',
            offlineReplicas: '[]int32',
          },
        ],
        topicAuthorizedOperations: 'int32 = -2147483648',
      },
    ],
    nextCursor: ['? = null', { topicName: 'string', partitionIndex: 'int32' }],
  },
} as const;
