/**
 * How large a request of a client may be. Even a refusal costs work for each item of a request, so a request that is
 * not small is decoded only after this check, whatever its protocol.
 *
 * Invariants:
 * 1. A small request needs no check.
 * 2. An allowance is no verdict. What the client may do is still decided with the command.
 * 3. A client that may change the cluster, or is a member of it, has only the limits of its protocol.
 */
import type { Failure } from '../../base/error.ts';
import type { RequestSize } from '../../base/request-size.ts';
import { COMMANDS } from '../../schema/commands/commands.ts';
import { type Need, onCluster, onTopic } from '../../schema/commands/needs.ts';
import type { AccessState, Client } from './client.ts';
import { LOGIN_ENDED, nameOf, type Rights, refuse } from './rights.ts';
import { rightsOf } from './rights-of.ts';

export const SMALL_REQUEST: RequestSize = { items: 1000, elements: 1000, textBytes: 256 * 1024 };
/** Kafka's controllers write at most 10,000 records for one request, so no larger change succeeds there. */
const ON_SOME_RESOURCES: RequestSize = { items: 10_000, elements: 100_000, textBytes: 2 * 1024 * 1024 };

export interface Allowance {
  readonly limit: RequestSize;
  /** Reports a request that exceeds the limit to the node's log, and returns the failure for the client. */
  refuse(): Failure;
}

const CLUSTER_ACTION = onCluster('CLUSTER_ACTION');
const OF_OPERATORS: readonly Need[] = (['ALTER', 'ALTER_CONFIGS', 'CREATE', 'DELETE'] as const).map(onCluster);
const OF_READERS: readonly Need[] = [
  onCluster('DESCRIBE'),
  onCluster('DESCRIBE_CONFIGS'),
  onTopic('DESCRIBE', '*'),
  onTopic('DESCRIBE_CONFIGS', '*'),
];
/** Every other operation that a controller checks on a topic or a group implies one of these. */
const ON_ANY_RESOURCE: readonly Need[] = [
  onTopic('DESCRIBE', null),
  onTopic('DESCRIBE_CONFIGS', null),
  onTopic('CREATE', null),
  { operation: 'DESCRIBE_CONFIGS', resourceType: 'GROUP', resourceName: null },
];

/** The queries of Kafka's protocol that no command has the name of. */
const KAFKA_QUERIES: readonly string[] = ['Metadata', 'DescribeTopicPartitions'];
/** The requests that need no permission on the cluster, but only on the resources that they name. */
const BY_RESOURCE: readonly string[] = [
  ...KAFKA_QUERIES,
  'AlterConfigs',
  'CreatePartitions',
  'CreateTopics',
  'DeleteTopics',
  'DescribeConfigs',
  'DescribeTopics',
  'IncrementalAlterConfigs',
  'PreviewChange',
];
const QUERIES: readonly string[] = [
  ...KAFKA_QUERIES,
  ...Object.values(COMMANDS).flatMap(({ kind, isQuery }) => (isQuery ? kind : [])),
];

/** What a client's permissions reach, as far as they matter for one request. */
type Reach = 'the cluster' | 'all topics' | 'some resources' | 'nothing';

/** `request`: Kafka's name of a request, or the kind of a command. null: invariant 3. */
export function allowanceOf(client: Client, state: AccessState, request: string): Allowance | Failure | null {
  if (!client.isCurrent()) return refuse(client, request, LOGIN_ENDED);
  const rights = rightsOf(client, state);
  const reach = rights === null ? reachOfRoles(client, request) : reachOfRights(rights, request);
  if (rights?.retry) return rights.retry;
  if (reach === 'the cluster') return null;
  const limit = limitFor(reach, state);
  return { limit, refuse: () => refuse(client, request, tooLargeText(client, request, limit)) };
}

function reachOfRoles({ principal: { roles } }: Client, request: string): Reach {
  if (roles.has('admin') || roles.has('broker') || roles.has('controller')) return 'the cluster';
  return roles.has('readOnly') && QUERIES.includes(request) ? 'all topics' : 'nothing';
}

/** A Java authorizer cannot be asked about any resource, so each of its clients may have some. */
function reachOfRights(rights: Rights, request: string): Reach {
  // While a Java authorizer is down, its earlier yes counts for a broker only if nothing else is asked with it.
  if (rights.allowsQuietly(CLUSTER_ACTION)) return 'the cluster';
  // The others are all looked up, so that it gets them in one call.
  const hasOneOf = (needs: readonly Need[]): boolean => needs.map((need) => rights.allowsQuietly(need)).includes(true);
  const readsAll = QUERIES.includes(request) && hasOneOf(OF_READERS);
  if (hasOneOf(OF_OPERATORS)) return 'the cluster';
  if (readsAll) return 'all topics';
  return BY_RESOURCE.includes(request) && hasOneOf(ON_ANY_RESOURCE) ? 'some resources' : 'nothing';
}

function limitFor(reach: Exclude<Reach, 'the cluster'>, { topics, partitions }: AccessState): RequestSize {
  if (reach === 'nothing') return SMALL_REQUEST;
  if (reach === 'some resources') return ON_SOME_RESOURCES;
  // One query may name all topics, and all their partitions.
  const [topicCount, partitionCount] = [topics.size ?? 0, partitions?.liveRows ?? 0];
  const { items, elements, textBytes } = ON_SOME_RESOURCES;
  return {
    items: items + topicCount,
    elements: elements + 10 * topicCount + partitionCount,
    textBytes: textBytes + 256 * topicCount,
  };
}

function tooLargeText({ principal }: Client, request: string, { items, elements, textBytes }: RequestSize): string {
  const allowed = `${items} items, ${elements} list entries in all, and ${textBytes} bytes of text`;
  const problem = `${request} is too large for the permissions of ${nameOf(principal)}`;
  const todo = 'Send smaller requests, or use a principal that may alter the cluster';
  return `${problem}: at most ${allowed} are allowed. Nothing was done. ${todo}`;
}
