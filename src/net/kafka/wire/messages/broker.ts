/** Requests that a broker makes for itself. */

/** The first request on each connection. The response to an unknown version has version 0. */
export const ApiVersions = {
  key: 18,
  versions: [0, 5],
  flexible: 3,
  request: {
    clientSoftwareName: 'string 3+',
    clientSoftwareVersion: 'string 3+',
    clusterId: 'string? 5+ = null',
    nodeId: 'int32 5+ = -1',
  },
  response: {
    errorCode: 'int16',
    apiKeys: [{ apiKey: 'int16', minVersion: 'int16', maxVersion: 'int16' }],
    throttleTimeMs: 'int32 1+ = 0',
    /** Clients up to version 3 refuse a feature whose minVersion is 0. */
    supportedFeatures: ['3+ tag0', [{ name: 'string', minVersion: 'int16', maxVersion: 'int16' }]],
    finalizedFeaturesEpoch: 'int64 3+ tag1 = -1',
    finalizedFeatures: ['3+ tag2', [{ name: 'string', maxVersionLevel: 'int16', minVersionLevel: 'int16' }]],
    zkMigrationReady: 'bool 3+ tag3',
  },
} as const;

export const BrokerRegistration = {
  key: 62,
  versions: [0, 4],
  flexible: 0,
  request: {
    brokerId: 'int32',
    clusterId: 'string',
    incarnationId: 'uuid',
    listeners: [{ name: 'string', host: 'string', port: 'uint16', securityProtocol: 'int16' }],
    features: [{ name: 'string', minSupportedVersion: 'int16', maxSupportedVersion: 'int16' }],
    rack: 'string?',
    isMigratingZkBroker: 'bool 1+ = false',
    logDirs: '[]uuid 2+',
    /** Set after a graceful stop. */
    previousBrokerEpoch: 'int64 3+ = -1',
  },
  response: { throttleTimeMs: 'int32 = 0', errorCode: 'int16', brokerEpoch: 'int64 = -1' },
} as const;

export const BrokerHeartbeat = {
  key: 63,
  versions: [0, 2],
  flexible: 0,
  request: {
    brokerId: 'int32',
    brokerEpoch: 'int64',
    currentMetadataOffset: 'int64',
    wantFence: 'bool',
    wantShutDown: 'bool',
    offlineLogDirs: '[]uuid 1+ tag0',
    cordonedLogDirs: '[]uuid? 2+ tag1 = null',
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    isCaughtUp: 'bool = false',
    isFenced: 'bool = true',
    shouldShutDown: 'bool = false',
  },
} as const;

export const UnregisterBroker = {
  key: 64,
  versions: [0, 0],
  flexible: 0,
  request: { brokerId: 'int32' },
  response: { throttleTimeMs: 'int32 = 0', errorCode: 'int16', errorMessage: 'message?' },
} as const;

export const AllocateProducerIds = {
  key: 67,
  versions: [0, 0],
  flexible: 0,
  request: { brokerId: 'int32', brokerEpoch: 'int64' },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    producerIdStart: 'int64 = 0',
    producerIdLen: 'int32 = 0',
  },
} as const;

/** A leader's request for other ISRs. */
export const AlterPartition = {
  key: 56,
  versions: [2, 3],
  flexible: 0,
  request: {
    brokerId: 'int32',
    brokerEpoch: 'int64',
    topics: [
      {
        topicId: 'uuid',
        partitions: [
          {
            partitionIndex: 'int32',
            leaderEpoch: 'int32',
            newIsr: '[]int32 0-2 = []',
            newIsrWithEpochs: ['3+', [{ brokerId: 'int32', brokerEpoch: 'int64 = -1' }]],
            leaderRecoveryState: 'int8 = 0',
            partitionEpoch: 'int32',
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
        topicId: 'uuid',
        partitions: [
          {
            partitionIndex: 'int32',
            errorCode: 'int16',
            leaderId: 'int32',
            leaderEpoch: 'int32',
            isr: '[]int32',
            leaderRecoveryState: 'int8 = 0',
            partitionEpoch: 'int32',
          },
        ],
      },
    ],
  },
} as const;

/** Sent by brokers with several log directories: which replica is in which directory. */
export const AssignReplicasToDirs = {
  key: 73,
  versions: [0, 0],
  flexible: 0,
  request: {
    brokerId: 'int32',
    brokerEpoch: 'int64',
    directories: [{ id: 'uuid', topics: [{ topicId: 'uuid', partitions: [{ partitionIndex: 'int32' }] }] }],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    directories: [
      { id: 'uuid', topics: [{ topicId: 'uuid', partitions: [{ partitionIndex: 'int32', errorCode: 'int16' }] }] },
    ],
  },
} as const;

/** A client's request that a broker forwards: frames without their size. */
export const Envelope = {
  key: 58,
  versions: [0, 0],
  flexible: 0,
  request: { requestData: 'bytes', requestPrincipal: 'bytes?', clientHostAddress: 'bytes' },
  response: { responseData: 'bytes? = null', errorCode: 'int16' },
} as const;
