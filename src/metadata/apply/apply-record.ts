/** Passes each record to the function that applies its kind. */
import type { MetadataRecord } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import {
  applyBrokerDemotion,
  applyBrokerRegistrationChange,
  applyRegisterBroker,
  applyRestartJob,
  applyUnregisterBroker,
} from './apply-broker.ts';
import { applyConfig, applyFeatureLevel, applyNoOp, applyProducerIds } from './apply-cluster.ts';
import { applyBrokerDecommission, applyMoveJob, applyPlannedMove, applyRemovePlannedMove } from './apply-moves.ts';
import { applyClearElr, applyPartition, applyPartitionChange } from './apply-partition.ts';
import { applyPartitionChanges } from './apply-partition-changes.ts';
import { applyPartitions } from './apply-partitions.ts';
import {
  applyAccessControlEntry,
  applyClientQuota,
  applyDelegationToken,
  applyRemoveAccessControlEntry,
  applyRemoveDelegationToken,
  applyRemoveUserScramCredential,
  applyUserScramCredential,
} from './apply-security.ts';
import { applyRemoveTopic, applyTopic } from './apply-topic.ts';
import { applyAbortTransaction, applyBeginTransaction, applyEndTransaction } from './apply-transaction.ts';

type Apply<R> = (state: StateParts, record: R, offset: number) => void;

const APPLIERS: { readonly [R in MetadataRecord as R['kind']]: Apply<R> } = {
  RegisterBroker: applyRegisterBroker,
  UnregisterBroker: applyUnregisterBroker,
  BrokerRegistrationChange: applyBrokerRegistrationChange,
  Config: applyConfig,
  FeatureLevel: applyFeatureLevel,
  ProducerIds: applyProducerIds,
  NoOp: applyNoOp,
  Partition: applyPartition,
  PartitionChange: applyPartitionChange,
  ClearElr: applyClearElr,
  PartitionChanges: applyPartitionChanges,
  Partitions: applyPartitions,
  ClientQuota: applyClientQuota,
  UserScramCredential: applyUserScramCredential,
  RemoveUserScramCredential: applyRemoveUserScramCredential,
  DelegationToken: applyDelegationToken,
  RemoveDelegationToken: applyRemoveDelegationToken,
  AccessControlEntry: applyAccessControlEntry,
  RemoveAccessControlEntry: applyRemoveAccessControlEntry,
  Topic: applyTopic,
  RemoveTopic: applyRemoveTopic,
  MoveJob: applyMoveJob,
  PlannedMove: applyPlannedMove,
  RemovePlannedMove: applyRemovePlannedMove,
  BrokerDecommission: applyBrokerDecommission,
  BrokerDemotion: applyBrokerDemotion,
  RestartJob: applyRestartJob,
  BeginTransaction: applyBeginTransaction,
  EndTransaction: applyEndTransaction,
  AbortTransaction: applyAbortTransaction,
};

/** Applies one record whose (first) offset is `offset`. A rejected record has changed nothing. */
export function applyRecord(state: StateParts, record: MetadataRecord, offset: number): void {
  const apply = APPLIERS[record.kind] as Apply<MetadataRecord>;
  apply(state, record, offset);
}
