/** The records of Kafka's metadata log. All of them are flexible from version 0 on. */

export const RegisterBrokerRecord = {
  key: 0,
  versions: [0, 4],
  fields: {
    brokerId: 'int32',
    isMigratingZkBroker: 'bool 2+ = false',
    incarnationId: 'uuid',
    brokerEpoch: 'int64',
    endPoints: [{ name: 'string', host: 'string', port: 'uint16', securityProtocol: 'int16' }],
    features: [{ name: 'string', minSupportedVersion: 'int16', maxSupportedVersion: 'int16' }],
    rack: 'string?',
    fenced: 'bool = true',
    inControlledShutdown: 'bool 1+ = false',
    logDirs: '[]uuid 3+ tag0',
    cordonedLogDirs: '[]uuid? 4+ tag1 = null',
  },
} as const;

export const UnregisterBrokerRecord = {
  key: 1,
  versions: [0, 0],
  fields: { brokerId: 'int32', brokerEpoch: 'int64' },
} as const;

export const TopicRecord = { key: 2, versions: [0, 0], fields: { name: 'string', topicId: 'uuid' } } as const;

export const PartitionRecord = {
  key: 3,
  versions: [0, 2],
  fields: {
    partitionId: 'int32',
    topicId: 'uuid',
    replicas: '[]int32',
    isr: '[]int32',
    removingReplicas: '[]int32',
    addingReplicas: '[]int32',
    leader: 'int32',
    leaderRecoveryState: 'int8 tag0',
    leaderEpoch: 'int32',
    partitionEpoch: 'int32',
    /** One directory for each replica. */
    directories: '[]uuid 1+ = []',
    eligibleLeaderReplicas: '[]int32? 2+ tag1 = null',
    lastKnownElr: '[]int32? 2+ tag2 = null',
  },
} as const;

export const ConfigRecord = {
  key: 4,
  versions: [0, 0],
  fields: { resourceType: 'int8', resourceName: 'string', name: 'string', value: 'string?' },
} as const;

/** Fields that are left out do not change. */
export const PartitionChangeRecord = {
  key: 5,
  versions: [0, 2],
  fields: {
    partitionId: 'int32',
    topicId: 'uuid',
    isr: '[]int32? tag0 = null',
    leader: 'int32 tag1 = -2',
    replicas: '[]int32? tag2 = null',
    removingReplicas: '[]int32? tag3 = null',
    addingReplicas: '[]int32? tag4 = null',
    leaderRecoveryState: 'int8 tag5 = -1',
    directories: '[]uuid? 1+ tag8 = null',
    eligibleLeaderReplicas: '[]int32? 2+ tag6 = null',
    lastKnownElr: '[]int32? 2+ tag7 = null',
  },
} as const;

export const FenceBrokerRecord = { key: 7, versions: [0, 0], fields: { id: 'int32', epoch: 'int64' } } as const;

export const UnfenceBrokerRecord = { key: 8, versions: [0, 0], fields: { id: 'int32', epoch: 'int64' } } as const;

export const RemoveTopicRecord = { key: 9, versions: [0, 0], fields: { topicId: 'uuid' } } as const;

export const DelegationTokenRecord = {
  key: 10,
  versions: [0, 0],
  fields: {
    owner: 'string',
    requester: 'string',
    renewers: '[]string',
    issueTimestamp: 'int64',
    maxTimestamp: 'timestamp',
    expirationTimestamp: 'timestamp',
    tokenId: 'string',
  },
} as const;

export const UserScramCredentialRecord = {
  key: 11,
  versions: [0, 0],
  fields: {
    name: 'string',
    mechanism: 'int8',
    salt: 'bytes',
    storedKey: 'bytes',
    serverKey: 'bytes',
    iterations: 'int32',
  },
} as const;

export const FeatureLevelRecord = {
  key: 12,
  versions: [0, 0],
  fields: { name: 'string', featureLevel: 'int16' },
} as const;

export const ClientQuotaRecord = {
  key: 14,
  versions: [0, 0],
  fields: {
    entity: [{ entityType: 'string', entityName: 'string?' }],
    key: 'string',
    value: 'float64',
    remove: 'bool',
  },
} as const;

export const ProducerIdsRecord = {
  key: 15,
  versions: [0, 0],
  fields: { brokerId: 'int32', brokerEpoch: 'int64', nextProducerId: 'int64' },
} as const;

/**
 * `fenced` and `inControlledShutdown`: 1 sets it, -1 clears it, 0 changes nothing. Empty `logDirs` change nothing
 * either.
 */
export const BrokerRegistrationChangeRecord = {
  key: 17,
  versions: [0, 3],
  fields: {
    brokerId: 'int32',
    brokerEpoch: 'int64',
    fenced: 'int8 tag0',
    inControlledShutdown: 'int8 1+ tag1',
    logDirs: '[]uuid 2+ tag2',
    cordonedLogDirs: '[]uuid? 3+ tag3 = null',
  },
} as const;

export const AccessControlEntryRecord = {
  key: 18,
  versions: [0, 0],
  fields: {
    id: 'uuid',
    resourceType: 'int8',
    resourceName: 'string',
    patternType: 'int8',
    principal: 'string',
    host: 'string',
    operation: 'int8',
    permissionType: 'int8',
  },
} as const;

export const RemoveAccessControlEntryRecord = { key: 19, versions: [0, 0], fields: { id: 'uuid' } } as const;

export const NoOpRecord = { key: 20, versions: [0, 0], fields: {} } as const;

export const ZkMigrationStateRecord = { key: 21, versions: [0, 0], fields: { zkMigrationState: 'int8' } } as const;

export const RemoveUserScramCredentialRecord = {
  key: 22,
  versions: [0, 0],
  fields: { name: 'string', mechanism: 'int8' },
} as const;

export const BeginTransactionRecord = { key: 23, versions: [0, 0], fields: { name: 'string? tag0 = null' } } as const;

export const EndTransactionRecord = { key: 24, versions: [0, 0], fields: {} } as const;

export const AbortTransactionRecord = { key: 25, versions: [0, 0], fields: { reason: 'string? tag0 = null' } } as const;

export const RemoveDelegationTokenRecord = { key: 26, versions: [0, 0], fields: { tokenId: 'string' } } as const;

export const RegisterControllerRecord = {
  key: 27,
  versions: [0, 0],
  fields: {
    controllerId: 'int32',
    incarnationId: 'uuid',
    zkMigrationReady: 'bool',
    endPoints: [{ name: 'string', host: 'string', port: 'uint16', securityProtocol: 'int16' }],
    features: [{ name: 'string', minSupportedVersion: 'int16', maxSupportedVersion: 'int16' }],
  },
} as const;

/** '' means every topic. */
export const ClearElrRecord = { key: 28, versions: [0, 0], fields: { topicName: 'string' } } as const;

export const UnregisterControllerRecord = { key: 29, versions: [0, 0], fields: { controllerId: 'int32' } } as const;
