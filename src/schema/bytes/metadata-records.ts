/** The fields of the metadata records, as in `records.proto`. Their types are in `metadata/record-types.ts`. */

import type { ActiveMove, EarlierRate } from '../../metadata/moves/move-records.ts';
import {
  type BrokerListener,
  CONFIG_RESOURCE_TYPES,
  type FeatureRange,
  type LeaderRecoveryState,
  type RecordOf,
  SECURITY_PROTOCOLS,
  type SingleKind,
} from '../../metadata/records.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
  type QuotaEntity,
  SCRAM_MECHANISMS,
} from '../../metadata/security/security-records.ts';
import {
  absentAs,
  bool,
  bytes,
  double,
  enumOf,
  mapped,
  nodeId,
  nonNegativeInt32,
  optional,
  port,
  repeated,
  signedLeaderId,
  string,
  uint64,
  uuid,
  wrappedList,
} from '../fields.ts';
import { type Message, message } from '../message.ts';
import { demotion } from './demotion-fields.ts';
import { MOVE_JOB_SUMMARY, PARTITION_MOVE, toDirectory } from './move-fields.ts';
import { restartJob } from './restart-fields.ts';

const securityProtocol = enumOf(SECURITY_PROTOCOLS, { noun: 'security protocol' });
const configResourceType = enumOf(CONFIG_RESOURCE_TYPES, { noun: 'config resource type' });
const aclResourceType = enumOf(ACL_RESOURCE_TYPES, { noun: 'resource type of an ACL' });
const aclPatternType = enumOf(ACL_PATTERN_TYPES, { noun: 'pattern type of an ACL' });
const aclOperation = enumOf(ACL_OPERATIONS, { noun: 'operation of an ACL' });
const aclPermissionType = enumOf(ACL_PERMISSION_TYPES, { noun: 'permission type of an ACL' });
const quotaEntityType = enumOf({ user: 0, 'client-id': 1, ip: 2 }, { noun: 'type of quota entity' });
const scramMechanism = enumOf(SCRAM_MECHANISMS, { noun: 'SCRAM mechanism' });

const recoveryState = mapped<boolean, LeaderRecoveryState>(
  bool,
  (recovering) => (recovering ? 'RECOVERING' : 'RECOVERED'),
  (state) => state === 'RECOVERING',
);

const trueOrNull = mapped<boolean, true | null>(
  bool,
  (value) => value || null,
  (value) => value === true,
);

const listener = message<BrokerListener>({
  name: [1, string],
  host: [2, string],
  port: [3, port],
  securityProtocol: [4, securityProtocol],
});
const featureRange = message<FeatureRange>({
  name: [1, string],
  minVersion: [2, nonNegativeInt32],
  maxVersion: [3, nonNegativeInt32],
});
const quotaEntityPart = message<QuotaEntity[number]>({ type: [1, quotaEntityType], name: [2, optional(string)] });

const activeMove = message<ActiveMove>({
  ...PARTITION_MOVE,
  topicId: [6, uuid],
  isStarted: [7, bool],
  throttledLeaders: [8, repeated(nodeId)],
  throttledFollowers: [9, repeated(nodeId)],
  stopReason: [11, absentAs(undefined, string)],
});
const earlierRate = message<EarlierRate>({ brokerId: [1, nodeId], name: [2, string], value: [3, optional(string)] });

type Content<Kind extends SingleKind> = Omit<RecordOf<Kind>, 'kind'>;

/**
 * Each kind of record with its field number in the message `Record`. The numbers of Kafka's records are Kafka's plus 1.
 * No number may ever change, because it is in the log. The bulk forms are encoded by hand, in `bulk-records.ts`.
 */
export const RECORDS: { readonly [Kind in SingleKind]: readonly [field: number, content: Message<Content<Kind>>] } = {
  RegisterBroker: [
    1,
    message<Content<'RegisterBroker'>>({
      brokerId: [1, nodeId],
      incarnationId: [2, uuid],
      brokerEpoch: [3, uint64],
      listeners: [4, repeated(listener)],
      features: [5, repeated(featureRange)],
      rack: [6, optional(string)],
      fenced: [7, bool],
      inControlledShutdown: [8, bool],
      logDirs: [9, repeated(uuid)],
      cordonedLogDirs: [10, repeated(uuid)],
    }),
  ],
  UnregisterBroker: [2, message<Content<'UnregisterBroker'>>({ brokerId: [1, nodeId], brokerEpoch: [2, uint64] })],
  Topic: [3, message<Content<'Topic'>>({ name: [1, string], topicId: [2, uuid] })],
  Partition: [
    4,
    message<Content<'Partition'>>({
      topicId: [1, uuid],
      partition: [2, nonNegativeInt32],
      replicas: [3, repeated(nodeId)],
      isr: [4, repeated(nodeId)],
      removingReplicas: [5, repeated(nodeId)],
      addingReplicas: [6, repeated(nodeId)],
      leader: [7, signedLeaderId],
      leaderRecoveryState: [8, recoveryState],
      leaderEpoch: [9, nonNegativeInt32],
      partitionEpoch: [10, nonNegativeInt32],
      directories: [11, repeated(uuid)],
      elr: [12, repeated(nodeId)],
      lastKnownElr: [13, repeated(nodeId)],
    }),
  ],
  Config: [
    5,
    message<Content<'Config'>>({
      resourceType: [1, configResourceType],
      resourceName: [2, string],
      name: [3, string],
      value: [4, optional(string)],
    }),
  ],
  PartitionChange: [
    6,
    message<Content<'PartitionChange'>>({
      topicId: [1, uuid],
      partition: [2, nonNegativeInt32],
      isr: [3, optional(wrappedList(nodeId))],
      leader: [4, optional(signedLeaderId)],
      replicas: [5, optional(wrappedList(nodeId))],
      removingReplicas: [6, optional(wrappedList(nodeId))],
      addingReplicas: [7, optional(wrappedList(nodeId))],
      leaderRecoveryState: [8, optional(recoveryState)],
      directories: [9, optional(wrappedList(uuid))],
      elr: [10, optional(wrappedList(nodeId))],
      lastKnownElr: [11, optional(wrappedList(nodeId))],
    }),
  ],
  RemoveTopic: [10, message<Content<'RemoveTopic'>>({ topicId: [1, uuid] })],
  DelegationToken: [
    11,
    message<Content<'DelegationToken'>>({
      tokenId: [1, string],
      owner: [2, string],
      requester: [3, string],
      renewers: [4, repeated(string)],
      issueTimestampMs: [5, uint64],
      expiryTimestampMs: [6, uint64],
      maxTimestampMs: [7, uint64],
    }),
  ],
  UserScramCredential: [
    12,
    message<Content<'UserScramCredential'>>({
      name: [1, string],
      mechanism: [2, scramMechanism],
      salt: [3, bytes],
      storedKey: [4, bytes],
      serverKey: [5, bytes],
      iterations: [6, nonNegativeInt32],
    }),
  ],
  FeatureLevel: [13, message<Content<'FeatureLevel'>>({ name: [1, string], level: [2, nonNegativeInt32] })],
  ClientQuota: [
    15,
    message<Content<'ClientQuota'>>({
      entity: [1, repeated(quotaEntityPart)],
      key: [2, string],
      value: [3, optional(double)],
    }),
  ],
  ProducerIds: [
    16,
    message<Content<'ProducerIds'>>({
      brokerId: [1, absentAs(-1, nodeId)],
      brokerEpoch: [2, absentAs(-1, uint64)],
      nextProducerId: [3, uint64],
    }),
  ],
  BrokerRegistrationChange: [
    18,
    message<Content<'BrokerRegistrationChange'>>({
      brokerId: [1, nodeId],
      brokerEpoch: [2, uint64],
      fenced: [3, optional(bool)],
      inControlledShutdown: [4, trueOrNull],
      logDirs: [5, optional(wrappedList(uuid))],
      cordonedLogDirs: [6, optional(wrappedList(uuid))],
    }),
  ],
  AccessControlEntry: [
    19,
    message<Content<'AccessControlEntry'>>({
      id: [1, uuid],
      resourceType: [2, aclResourceType],
      resourceName: [3, string],
      patternType: [4, aclPatternType],
      principal: [5, string],
      host: [6, string],
      operation: [7, aclOperation],
      permissionType: [8, aclPermissionType],
    }),
  ],
  RemoveAccessControlEntry: [20, message<Content<'RemoveAccessControlEntry'>>({ id: [1, uuid] })],
  NoOp: [21, message<Content<'NoOp'>>({})],
  RemoveUserScramCredential: [
    23,
    message<Content<'RemoveUserScramCredential'>>({ name: [1, string], mechanism: [2, scramMechanism] }),
  ],
  BeginTransaction: [24, message<Content<'BeginTransaction'>>({ name: [1, optional(string)] })],
  EndTransaction: [25, message<Content<'EndTransaction'>>({})],
  AbortTransaction: [26, message<Content<'AbortTransaction'>>({ reason: [1, optional(string)] })],
  RemoveDelegationToken: [27, message<Content<'RemoveDelegationToken'>>({ tokenId: [1, string] })],
  ClearElr: [29, message<Content<'ClearElr'>>({ topicName: [1, string] })],
  MoveJob: [
    100,
    message<Content<'MoveJob'>>({
      ...MOVE_JOB_SUMMARY,
      activeMoves: [17, repeated(activeMove)],
      earlierRates: [18, repeated(earlierRate)],
      waitingDiskMoves: [19, absentAs(undefined, nonNegativeInt32)],
    }),
  ],
  PlannedMove: [101, message<Content<'PlannedMove'>>({ ...PARTITION_MOVE, topicId: [6, uuid] })],
  RemovePlannedMove: [
    102,
    message<Content<'RemovePlannedMove'>>({
      topicId: [1, uuid],
      partition: [2, nonNegativeInt32],
      toDirectory: [3, toDirectory],
    }),
  ],
  BrokerDecommission: [
    103,
    message<Content<'BrokerDecommission'>>({ brokerId: [1, nodeId], decommissioned: [2, bool] }),
  ],
  BrokerDemotion: [
    104,
    message<Content<'BrokerDemotion'>>({ brokerId: [1, nodeId], demotion: [2, optional(demotion)] }),
  ],
  RestartJob: [105, message<Content<'RestartJob'>>({ job: [1, restartJob] })],
};
