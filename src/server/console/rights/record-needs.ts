/** What a user needs to see a record on the log page. A record about several topics needs each of them. */
import type { Uuid } from '../../../base/uuid.ts';
import { type Need, onCluster, onTopic } from '../../../schema/commands/needs.ts';
import type { AnyRecord, NameOf } from '../record-row.ts';

/** The compiler demands an entry for each new kind of record. */
export function needsOfRecord(record: AnyRecord, nameOf: NameOf): readonly Need[] {
  // If the name of a deleted topic is forgotten, its records need the right to describe any topic.
  const ofId = (topicId: Uuid): Need => onTopic('DESCRIBE', nameOf(topicId));
  const ofName = (name: string): Need => onTopic('DESCRIBE', name);
  switch (record.kind) {
    case 'Topic':
      return [ofName(record.name)];
    case 'RemoveTopic':
    case 'Partition':
    case 'Partitions':
    case 'PartitionChange':
    case 'RemovePlannedMove':
      return [ofId(record.topicId)];
    case 'PartitionChanges':
      return record.topicIds.map(ofId);
    case 'ClearElr':
      return record.topicName === '' ? [] : [ofName(record.topicName)];
    case 'PlannedMove':
      return [ofName(record.topic)];
    case 'MoveJob':
      return [
        onTopic('DESCRIBE', null),
        ...[...record.activeMoves, ...record.problems].map(({ topic }) => ofName(topic)),
      ];
    case 'RestartJob':
      return record.job.terms.acceptedTopics.map(ofName);
    case 'Config': {
      const { resourceType, resourceName } = record;
      if (resourceType !== 'TOPIC' && resourceType !== 'GROUP') return [onCluster('DESCRIBE_CONFIGS')];
      return (['DESCRIBE', 'DESCRIBE_CONFIGS'] as const).map((operation) => ({
        operation,
        resourceType,
        resourceName,
      }));
    }
    case 'ClientQuota':
      return [onCluster('DESCRIBE_CONFIGS')];
    case 'DelegationToken':
      return [
        ofToken(record.tokenId),
        { operation: 'DESCRIBE_TOKENS', resourceType: 'USER', resourceName: record.owner },
      ];
    case 'RemoveDelegationToken':
      return [ofToken(record.tokenId)];
    case 'AccessControlEntry': {
      const { resourceType, resourceName } = record;
      return resourceType === 'TOPIC' || resourceType === 'GROUP'
        ? [{ operation: 'DESCRIBE', resourceType, resourceName }]
        : [];
    }
    case 'RemoveAccessControlEntry':
    case 'UserScramCredential':
    case 'RemoveUserScramCredential':
    case 'RegisterBroker':
    case 'UnregisterBroker':
    case 'BrokerRegistrationChange':
    case 'BrokerDecommission':
    case 'BrokerDemotion':
    case 'FeatureLevel':
    case 'ProducerIds':
    case 'BeginTransaction':
    case 'EndTransaction':
    case 'AbortTransaction':
    case 'NoOp':
    case 'LeaderChange':
    case 'KRaftVersion':
    case 'Voters':
    case 'SnapshotHeader':
    case 'SnapshotFooter':
      return [];
  }
}

function ofToken(tokenId: string): Need {
  return { operation: 'DESCRIBE', resourceType: 'DELEGATION_TOKEN', resourceName: tokenId };
}
