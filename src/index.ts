/**
 * Quorate's library: ask and change a cluster ({@link AdminClient}), or attach a broker of your own to it
 * ({@link BrokerClient}), or run a controller inside your own program ({@link Controller}). All that is exported here
 * is public and follows semantic versioning; nothing else is.
 */

export { ERROR_NUMBERS, type ErrorCode, type Failure, QuorateError } from './base/error.ts';
export type { Epoch, NodeId, Offset, OffsetAndEpoch } from './base/ids.ts';
export type { BoundUse } from './base/limiter.ts';
export type { ClientLogin, JavaLogin, NamedPassword, SaslMechanism, SaslUser } from './base/sasl.ts';
export type { Uuid } from './base/uuid.ts';
export {
  AdminClient,
  type AdminClientOptions,
  type TopicToCreate,
} from './client/admin-client.ts';
export {
  BrokerClient,
  type BrokerClientOptions,
  type BrokerHandlers,
  type StoppedReplica,
} from './client/broker-client.ts';
export type { ChangeOptions, ExecuteOptions, ReadOptions } from './client/call-options.ts';
export type { ClientTls, SecurityOptions } from './client/client-tls.ts';
export type { ClusterMetadata, TopicSummary } from './client/cluster-metadata.ts';
export type { IsrMember, LocalPartition } from './client/core/broker-events.ts';
export type { PartitionState } from './client/core/partition-state.ts';
export type { FollowedRecord, FollowOptions } from './client/follow-records.ts';
export type { MetadataSnapshot } from './client/metadata-snapshot.ts';
export type { BrokerRegistration } from './metadata/brokers.ts';
export type {
  BrokerListener,
  FeatureRange,
  LeaderRecoveryState,
  MetadataRecord,
  SecurityProtocol,
} from './metadata/records.ts';
export type { RestartedNode, RestartJob, RestartStage, RestartState, StopTerms } from './metadata/restart-job.ts';
export type {
  Acl,
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
  QuotaEntity,
  QuotaEntityType,
  ScramMechanism,
} from './metadata/security/security-records.ts';
export type { Endpoint } from './raft/membership/voters.ts';
export type { AuditEffects, AuditEntry, AuditFilter, AuditLogDescription, ValueChange } from './schema/audit.ts';
export type {
  AclFilter,
  AlteredPartition,
  BrokerDescription,
  BrokerExplanation,
  BrokerMinInsyncReplicas,
  CheckHealthReply,
  Command,
  ConfigChange,
  ConfigDescription,
  ConfigResource,
  Consistency,
  CreatedTopic,
  DemotedBy,
  Demotion,
  ElectedPartition,
  ElectionForecast,
  ElectionType,
  HealingStatus,
  KeptCause,
  KeptPartitions,
  MoveJobDescription,
  MoveJobState,
  MoveJobSummary,
  MoveJobType,
  MoveProblem,
  NewTopic,
  PartitionDescription,
  PartitionExplanation,
  PartitionMove,
  QuotaFilter,
  QuotaFilterName,
  ReadFrom,
  ReplicaExplanation,
  Replies,
  Reply,
  TopicDescription,
  TopicSelector,
} from './schema/commands/commands.ts';
export type { ConfigCheck, ConfigCheckState } from './schema/commands/configs.ts';
export type { DirectorySpace, DiskSpace } from './schema/commands/disk-space.ts';
export type { CheckTerms, NodeRun, OutdatedNode, StartCheck } from './schema/commands/node-run.ts';
export type { RackRemedy, RackRisk } from './schema/commands/rack-risk.ts';
export type { PlannedNode } from './schema/commands/restarts.ts';
export type {
  ControllerDescription,
  ElectionHistory,
  LeaderAddress,
  NodeStatus,
  QuorumDescription,
  ReplicaDescription,
  RoleChange,
} from './schema/descriptions.ts';
export type { LimitUse } from './schema/machine-limits.ts';
export type { NodeDescription, NodeSetting, PortProtection } from './schema/node-description.ts';
export type { PolicyRequest, PolicyVerdicts } from './schema/policy-request.ts';
export type { StateAlarm, StateGroup } from './schema/state-alarm.ts';
export { Controller, type ControllerStart } from './server/runtime/controller.ts';
export type { Logger } from './server/runtime/logger.ts';
