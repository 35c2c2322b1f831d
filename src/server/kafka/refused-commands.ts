/**
 * The responses to requests that become commands, if they fail as a whole. They only repeat names from the request, so
 * a refused client needs to reach no handler.
 */
import { ERROR_NUMBERS, type Failure } from '../../base/error.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import type { ApiName, RequestBody, ResponseFields } from '../../net/kafka/wire/apis.ts';
import { converted } from '../../net/kafka/wire/coder.ts';
import { kafkaError, problemOf } from './errors.ts';

/** null: the response has no field for an error, and the connection ends. */
export type Refused<A extends ApiName> = (body: RequestBody<A>, failure: Failure) => ResponseFields<A> | null;

/** Kafka's value for a missing time. */
const NO_TIME = -1;

/** The fields of a response without a token. */
export const NO_TOKEN: Pick<
  ResponseFields<'CreateDelegationToken'>,
  'expiryTimestampMs' | 'hmac' | 'issueTimestampMs' | 'maxTimestampMs' | 'tokenId'
> = {
  issueTimestampMs: NO_TIME,
  expiryTimestampMs: NO_TIME,
  maxTimestampMs: NO_TIME,
  tokenId: '',
  hmac: new Uint8Array(0),
};

const TOKEN_REFUSAL = {
  errorCode: ERROR_NUMBERS.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED,
  principalType: '',
  principalName: '',
  tokenRequesterPrincipalType: '',
  tokenRequesterPrincipalName: '',
  ...NO_TOKEN,
};

type CommandApi =
  | 'AllocateProducerIds'
  | 'AlterClientQuotas'
  | 'AlterConfigs'
  | 'AlterPartition'
  | 'AlterPartitionReassignments'
  | 'AssignReplicasToDirs'
  | 'BrokerHeartbeat'
  | 'BrokerRegistration'
  | 'CreateAcls'
  | 'CreateDelegationToken'
  | 'CreatePartitions'
  | 'CreateTopics'
  | 'DeleteAcls'
  | 'DeleteTopics'
  | 'DescribeAcls'
  | 'DescribeConfigs'
  | 'DescribeUserScramCredentials'
  | 'ElectLeaders'
  | 'ExpireDelegationToken'
  | 'IncrementalAlterConfigs'
  | 'ListPartitionReassignments'
  | 'RenewDelegationToken'
  | 'UnregisterBroker'
  | 'UpdateFeatures';

export const REFUSED_COMMANDS: { readonly [A in CommandApi]: Refused<A> } = {
  AllocateProducerIds: (_, failure) => problemOf(failure),
  AlterClientQuotas: ({ entries }, failure) => ({
    entries: entries.map(({ entity }) => ({ entity, ...problemOf(failure) })),
  }),
  AlterConfigs: ({ resources }, failure) => ({ responses: eachFailed(resources, failure) }),
  AlterPartition: (_, failure) => ({ ...problemOf(failure), topics: [] }),
  // Kafka's client passes the error of a whole request only to the partitions that the response lists.
  AlterPartitionReassignments: ({ topics, allowReplicationFactorChange }, failure) => ({
    allowReplicationFactorChange,
    ...problemOf(failure),
    responses: converted(topics, ({ name, partitions }) => ({ name, partitions: eachFailed(partitions, failure) })),
  }),
  AssignReplicasToDirs: (_, failure) => ({ ...problemOf(failure), directories: [] }),
  BrokerHeartbeat: (_, failure) => problemOf(failure),
  BrokerRegistration: (_, failure) => problemOf(failure),
  CreateAcls: ({ creations }, failure) => ({ results: creations.map(() => problemOf(failure)) }),
  CreateDelegationToken: () => TOKEN_REFUSAL,
  CreatePartitions: ({ topics }, failure) => ({ results: eachFailed(topics, failure) }),
  CreateTopics: ({ topics }, failure) => ({
    topics: converted(topics, ({ name }) => ({ name, topicId: ZERO_UUID, ...problemOf(failure) })),
  }),
  DeleteAcls: ({ filters }, failure) => ({
    filterResults: filters.map(() => ({ matchingAcls: [], ...problemOf(failure) })),
  }),
  DeleteTopics: ({ topicNames, topics }, failure) => ({
    responses: eachFailed([...topicNames.map((name) => ({ name, topicId: ZERO_UUID })), ...topics], failure),
  }),
  DescribeAcls: (_, failure) => ({ ...problemOf(failure), resources: [] }),
  DescribeConfigs: ({ resources }, failure) => ({
    results: resources.map((resource) => ({ ...resource, configs: [], ...problemOf(failure) })),
  }),
  DescribeUserScramCredentials: (_, failure) => ({ ...problemOf(failure), results: [] }),
  ElectLeaders: (_, failure) => ({ errorCode: kafkaError(failure), replicaElectionResults: [] }),
  ExpireDelegationToken: () => TOKEN_REFUSAL,
  IncrementalAlterConfigs: ({ resources }, failure) => ({ responses: eachFailed(resources, failure) }),
  ListPartitionReassignments: (_, failure) => ({ ...problemOf(failure), topics: [] }),
  RenewDelegationToken: () => TOKEN_REFUSAL,
  UnregisterBroker: (_, failure) => problemOf(failure),
  // Up to version 1, the response has a result for each feature.
  UpdateFeatures: ({ featureUpdates }, failure) => ({
    ...problemOf(failure),
    results: eachFailed(featureUpdates, failure),
  }),
};

/** Fields that the response does not have are not written. */
function eachFailed<T extends object>(
  entries: readonly T[],
  failure: Failure,
): readonly (T & ReturnType<typeof problemOf>)[] {
  const problem = problemOf(failure);
  return converted(entries, (entry) => ({ ...entry, ...problem }));
}
