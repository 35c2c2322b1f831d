/** The oracle's own table of the rights that each request needs. It follows the manual, not the product's code. */

import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { AclOperation } from '../../../src/metadata/security/security-records.ts';
import type { ConfigResource, TopicSelector } from '../../../src/schema/commands/commands.ts';
import { exists, type State } from './history.ts';
import type { Request, RequestOf } from './requests.ts';
import { cluster, has, type Right, topic, topicOrCluster } from './rights.ts';
import type { User } from './users.ts';

export interface Needs {
  /** Without one of these, the whole request is denied. */
  readonly whole: readonly Right[];
  /** For each topic or resource of a request whose items are denied one by one. */
  readonly items?: readonly (readonly Right[])[];
}

type Table = { readonly [K in Request['kind']]: (request: RequestOf<K>, state: State, user: User) => Needs };

const onCluster = (operation: AclOperation) => (): Needs => ({ whole: [cluster(operation)] });
const ALTER = onCluster('ALTER');
const DESCRIBE = onCluster('DESCRIBE');
const CLUSTER_ACTION = onCluster('CLUSTER_ACTION');
const NOTHING = (): Needs => ({ whole: [] });

/** What a client would need for each effect of a restore or a purge, if it had only Kafka's requests. */
const EFFECTS = {
  /** Only a client that can change ACLs could have got every right on the topic while that existed. */
  usesDeletedTopic: [cluster('ALTER')],
  revealsContent: (name: string) => [topic('READ', name), topic('DESCRIBE_CONFIGS', name)],
  destroysKeptCopy: (name: string) => [topicOrCluster('DELETE', name)],
  fillsNewTopic: (name: string) => [topicOrCluster('CREATE', name), topic('WRITE', name)],
};

const NEEDS: Table = {
  AllocateProducerIds: CLUSTER_ACTION,
  AlterClientQuotas: onCluster('ALTER_CONFIGS'),
  AlterConfigs: ({ resources }) => onConfigs('ALTER_CONFIGS', resources),
  AlterPartition: CLUSTER_ACTION,
  AlterPartitionReassignments: ({ topics }) => ({
    ...ALTER(),
    items: topics.map(({ name }) => [topicOrCluster('ALTER', name)]),
  }),
  AlterUserScramCredentials: ALTER,
  AssignReplicasToDirs: CLUSTER_ACTION,
  BrokerHeartbeat: CLUSTER_ACTION,
  CancelMoveJob: ALTER,
  CancelRestart: ALTER,
  ChangeVoters: ALTER,
  CheckHealth: ALTER,
  CreateAcls: ALTER,
  CreateDelegationToken: ({ owner }, _, user) => ({
    whole:
      owner === null || owner === user.name
        ? []
        : [{ operation: 'CREATE_TOKENS', resourceType: 'USER', resourceName: owner }],
  }),
  CreatePartitions: ({ topics }) => ({ whole: [], items: topics.map(({ name }) => [topic('ALTER', name)]) }),
  CreateTopics: ({ topics }) => ({ whole: [], items: topics.map(({ name }) => [topicOrCluster('CREATE', name)]) }),
  DeleteAcls: ALTER,
  DeleteTopics: ({ topics }, state, user) => ({ whole: [], items: topics.map((each) => toDelete(each, state, user)) }),
  DemoteBrokers: ALTER,
  DescribeAcls: DESCRIBE,
  DescribeBrokers: DESCRIBE,
  DescribeClientQuotas: onCluster('DESCRIBE_CONFIGS'),
  DescribeConfigs: ({ resources }) => onConfigs('DESCRIBE_CONFIGS', resources),
  DescribeDelegationToken: DESCRIBE,
  DescribeFeatures: DESCRIBE,
  DescribeLeaderships: DESCRIBE,
  DescribeListeners: DESCRIBE,
  DescribeMoveJobs: DESCRIBE,
  DescribeQuorum: DESCRIBE,
  DescribeRestart: DESCRIBE,
  DescribeStopImpact: DESCRIBE,
  DescribeTopics: ({ topics }, state) =>
    topics === null ? NOTHING() : { whole: [], items: topics.map((each) => onSelected('DESCRIBE', each, state)) },
  DescribeUserScramCredentials: DESCRIBE,
  ElectLeaders: ({ partitions }) =>
    partitions === null
      ? ALTER()
      : { ...ALTER(), items: partitions.map((each) => [topicOrCluster('ALTER', each.topic)]) },
  ExpireDelegationToken: NOTHING,
  Explain: ({ partitions }) => ({
    ...DESCRIBE(),
    items: partitions.map((each) => [topic('DESCRIBE', each.topic)]),
  }),
  IncrementalAlterConfigs: ({ resources }) => onConfigs('ALTER_CONFIGS', resources),
  ListConfigResources: onCluster('DESCRIBE_CONFIGS'),
  ListKeptTopics: DESCRIBE,
  ListPartitionReassignments: DESCRIBE,
  ListTopics: NOTHING,
  PreviewChange: ({ change }, state, user) => {
    const { whole, items = [] } = needsOf(change, state, user);
    const oldValues = 'resources' in change ? change.resources.map((each) => onConfig('DESCRIBE_CONFIGS', each)) : [];
    return { whole: [...whole, ...items.flat(), ...oldValues] };
  },
  PromoteBrokers: ALTER,
  PurgeTopic: ({ name }) => ({ whole: [...EFFECTS.usesDeletedTopic, ...EFFECTS.destroysKeptCopy(name)] }),
  RecommissionBroker: ALTER,
  RegisterBroker: CLUSTER_ACTION,
  RenewDelegationToken: NOTHING,
  ReportNode: CLUSTER_ACTION,
  RestoreTopic: ({ name, newName }) => ({
    whole: [
      ...EFFECTS.usesDeletedTopic,
      ...EFFECTS.revealsContent(name),
      ...EFFECTS.destroysKeptCopy(name),
      ...EFFECTS.fillsNewTopic(newName),
    ],
  }),
  StartMoveJob: ({ moves }) => ({
    whole: [cluster('ALTER'), ...moves.map((move) => topicOrCluster('ALTER', move.topic))],
  }),
  StartRestart: ALTER,
  ThrottleMoveJob: ALTER,
  TransferLeadership: ALTER,
  UnregisterBroker: ALTER,
  UpdateFeatures: ALTER,
};

export const TO_FOLLOW: Right = cluster('CLUSTER_ACTION');

export function needsOf(request: Request, state: State, user: User): Needs {
  return (NEEDS[request.kind] as (request: Request, state: State, user: User) => Needs)(request, state, user);
}

/** What the author of a record needs for the resource that it changes, beyond what the whole request needs. */
export function needsOfRecord(request: Request, record: MetadataRecord, before: State): readonly Right[] {
  switch (request.kind) {
    case 'CreateTopics':
      return record.kind === 'Topic' ? [topicOrCluster('CREATE', record.name)] : [];
    case 'DeleteTopics':
      return record.kind === 'RemoveTopic' ? onSelected('DELETE', record, before) : [];
    case 'CreatePartitions':
      return namesIn(record, before).map((name) => topic('ALTER', name));
    case 'AlterConfigs':
    case 'IncrementalAlterConfigs':
      return record.kind === 'Config' ? [onConfig('ALTER_CONFIGS', record)] : [];
    case 'ElectLeaders':
    case 'AlterPartitionReassignments': {
      // An election for all partitions includes those of hidden topics.
      const isForAll = request.kind === 'ElectLeaders' && request.partitions === null;
      return isForAll ? [] : namesIn(record, before).map((name) => topicOrCluster('ALTER', name));
    }
    default:
      return [];
  }
}

/** The topics whose partitions a record changes. */
function namesIn(record: MetadataRecord, state: State): readonly string[] {
  const text = JSON.stringify(record);
  return [...state.topics].filter(([topicId]) => text.includes(topicId)).map(([, name]) => name);
}

/** Only a client that may describe a topic, or delete all topics, learns whether a name exists. */
function toDelete(selector: TopicSelector, state: State, user: User): readonly Right[] {
  const deleting = onSelected('DELETE', selector, state);
  if (!('name' in selector) || has(state, user, cluster('DELETE'))) return deleting;
  return [topic('DESCRIBE', selector.name), ...(exists(state, selector.name) ? deleting : [])];
}

/** An unknown id names no topic, so it needs no right. */
function onSelected(operation: AclOperation, selector: TopicSelector, state: State): readonly Right[] {
  const name = 'name' in selector ? selector.name : state.topics.get(selector.topicId);
  return name === undefined ? [] : [(operation === 'DESCRIBE' ? topic : topicOrCluster)(operation, name)];
}

function onConfigs(operation: AclOperation, resources: readonly ConfigResource[]): Needs {
  return { whole: [], items: resources.map((resource) => [onConfig(operation, resource)]) };
}

function onConfig(operation: AclOperation, { resourceType, resourceName }: ConfigResource): Right {
  const isNamed = resourceType === 'TOPIC' || resourceType === 'GROUP';
  return isNamed ? { operation, resourceType, resourceName } : cluster(operation);
}
