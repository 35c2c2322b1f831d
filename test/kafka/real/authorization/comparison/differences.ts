/** The only verdicts that may differ from Kafka's. The table in docs/access-differences.md has a row for each. */
import type { AclOperation } from '../../../../../src/metadata/security/security-records.ts';
import { BY_ID, MISSING, type RequestName } from '../requests.ts';
import type { Way } from './outcomes.ts';

export const ALLOWED = 'allowed';
/** Any of the error codes for a denial. */
export const DENIED = 'denied';
export const SHOWN = 'shown';
export const HIDDEN = 'hidden';
/** The verdict on a request whose connection is closed instead of a response. */
export const CLOSED = 'CONNECTION_CLOSED';
/** The item that stands for the whole request. */
export const WHOLE = '(request)';

/** One verdict of Kafka, and what is known about the client. */
export interface Verdict {
  /** Real nodes are compared in the usual one. test/controller/access/differences.test.ts has the others. */
  readonly situation: 'usual' | 'no leader' | 'voter without a login' | 'role broker' | 'role controller';
  readonly way: Way;
  /** Quorate's name for the request. */
  readonly name: string;
  /** Kafka's request. */
  readonly like: RequestName;
  /**
   * `error`: the error code of an item. `list`: whether a topic is listed. `name`: whether the response may name a
   * topic that the request does not. `field`: the value of a field. `effect`: whether a topic is deleted.
   */
  readonly aspect: 'error' | 'list' | 'name' | 'field' | 'effect';
  readonly item: string;
  readonly kafka: string;
  readonly hasJavaAuthorizer: boolean;
  /** The topics that the request moves without naming them, as far as its response shows the console's plan. */
  readonly plannedTopics: readonly string[];
  readonly mayDeleteOnCluster: boolean;
  /** Whether Kafka's list of all topics leaves none out for the client. */
  seesAllTopics(): boolean;
  /** Whether Kafka allows the client an item of a request. `item` left out: the whole request. */
  kafkaAllows(request: RequestName, item?: string): boolean;
  /** Whether Kafka's list of all topics shows this one to the client. */
  kafkaLists(topic: string): boolean;
  /** `topic` left out: on the cluster. */
  aclDenies(operation: AclOperation, topic?: string): boolean;
}

export interface Difference {
  /** The first column of its row. */
  readonly title: string;
  /** The verdict that Quorate must give; null: this difference does not apply. */
  readonly verdict: (verdict: Verdict) => string | null;
}

/** The operation that Kafka checks only on the cluster, if the client has it there. */
const CLUSTER_WIDE: Partial<Record<RequestName, AclOperation>> = {
  CreateTopics: 'CREATE',
  CreateOneTopic: 'CREATE',
  DeleteTopics: 'DELETE',
  DeleteTopicById: 'DELETE',
  ElectLeaders: 'ALTER',
  AlterPartitionReassignments: 'ALTER',
};

const mayDescribeCluster = (verdict: Verdict): boolean => verdict.kafkaAllows('DescribeQuorum');

function topicOf({ like, item }: Verdict): string | undefined {
  if (item !== WHOLE) return item === '' ? undefined : item;
  return { DeleteTopicById: BY_ID, MetadataById: 'payroll', CreateOneTopic: 'new' }[like as string];
}

function deletesMissingTopic({ like, item }: Verdict): boolean {
  return like === 'DeleteTopics' && MISSING.some((topic) => topic === item);
}

/** Whether the client has the right on the cluster that the route needs. */
function mayUseRoute(verdict: Verdict): boolean {
  const needsAlter = verdict.name.startsWith('POST') || verdict.name === 'GET /api/audit';
  return needsAlter ? verdict.kafkaAllows('UnregisterBroker') : mayDescribeCluster(verdict);
}

/** They begin with a look at the cluster, or at the topic that they name. */
const READS_CLUSTER = [
  'demote',
  'promote',
  'cancel-job',
  'switch-healing',
  'decommission',
  'rebalance',
  'set-replication-factor',
];
const READS_TOPIC = ['elect-leaders', 'move-partition', 'set-replication-factor'];

function isChangeOf(kinds: readonly string[], { name }: Verdict): boolean {
  return kinds.some((kind) => name === `POST ${kind}`);
}

const STATE_OF_QUORUM = [
  'DescribeCluster',
  'DescribeQuorum',
  'DescribeElectionHistory',
  ...['/api/quorum', '/api/elections', '/api/events'].map((path) => `GET ${path}`),
];

const ABOUT_REPLICAS = ['DescribeLeaderships', 'DescribeStopImpact'];

/** What members of the cluster do. */
const OF_MEMBERS: Partial<Record<RequestName, AclOperation>> = {
  Fetch: 'CLUSTER_ACTION',
  DescribeQuorum: 'DESCRIBE',
  Metadata: 'DESCRIBE',
  DescribeConfigs: 'DESCRIBE_CONFIGS',
};

/** The first one that applies counts. */
export const DIFFERENCES: readonly Difference[] = [
  {
    title: 'Without a leader, an operator may ask why',
    verdict: (v) => {
      if (v.situation !== 'no leader') return null;
      if (v.name === 'GET /metrics') return v.aclDenies('DESCRIBE') ? null : ALLOWED;
      return STATE_OF_QUORUM.includes(v.name) && mayDescribeCluster(v) ? ALLOWED : null;
    },
  },
  {
    title: 'Without authentication, a voter needs no ACL',
    verdict: (v) => (v.situation === 'voter without a login' && !v.aclDenies('CLUSTER_ACTION') ? ALLOWED : null),
  },
  {
    title: 'With authentication, no ACL lets a controller join the quorum',
    verdict: (v) => (v.situation === 'usual' && v.way === 'raft port' && !v.hasJavaAuthorizer ? DENIED : null),
  },
  {
    title: 'The roles of brokers and controllers grant permissions',
    verdict: (v) => {
      const operation = OF_MEMBERS[v.like];
      if (operation === undefined) return null;
      if (v.situation === 'role controller') return v.aclDenies('CLUSTER_ACTION') ? null : ALLOWED;
      return v.situation === 'role broker' && !v.aclDenies(operation, topicOf(v)) ? ALLOWED : null;
    },
  },
  {
    title: 'The console needs a permission on the cluster',
    verdict: (v) => (v.way !== 'HTTP' || mayUseRoute(v) ? null : v.aspect === 'error' ? DENIED : HIDDEN),
  },
  {
    title: 'The console shows and changes only what its user may see',
    verdict: (v) => {
      if (v.name === 'GET /api/moves' && v.aspect === 'list') return v.kafkaLists(v.item) ? null : HIDDEN;
      if (v.aspect !== 'error') return null;
      if (isChangeOf(READS_CLUSTER, v) && !mayDescribeCluster(v)) return DENIED;
      if (isChangeOf(['decommission', 'rebalance'], v) && !v.seesAllTopics()) return DENIED;
      return isChangeOf(READS_TOPIC, v) && !v.kafkaAllows('Metadata', v.item) ? DENIED : null;
    },
  },
  {
    title: 'A Deny on a topic overrides a permission on the cluster',
    verdict: (v) => {
      const [operation, topic] = [CLUSTER_WIDE[v.like], topicOf(v)];
      if (v.hasJavaAuthorizer) return null;
      if (v.aspect === 'error' && v.plannedTopics.some((planned) => v.aclDenies('ALTER', planned))) return DENIED;
      // Without Delete on the cluster, Kafka's "no such topic" comes from the right to describe it.
      if (topic === undefined || (deletesMissingTopic(v) && !v.mayDeleteOnCluster)) return null;
      if (v.like === 'ListPartitionReassignments' && v.aspect === 'list')
        return v.aclDenies('DESCRIBE', topic) ? HIDDEN : null;
      return v.aspect === 'error' && v.kafka === ALLOWED && operation && v.aclDenies(operation, topic) ? DENIED : null;
    },
  },
  {
    title: 'Describe on the cluster shows what a broker holds',
    verdict: (v) =>
      v.hasJavaAuthorizer && v.aspect === 'name' && ABOUT_REPLICAS.includes(v.name) && mayDescribeCluster(v)
        ? SHOWN
        : null,
  },
  {
    title: 'A denied fetch does not stop a broker',
    verdict: ({ way, like, aspect, kafka }) => {
      if (way !== "Kafka's protocol" || aspect !== 'error' || kafka === ALLOWED) return null;
      return like === 'Fetch' ? 'TOPIC_AUTHORIZATION_FAILED' : like === 'FetchSnapshot' ? CLOSED : null;
    },
  },
];

/** The verdict that Quorate must give, and the difference from which it follows. */
export function expectationFor(verdict: Verdict): { readonly expected: string; readonly title: string | null } {
  for (const difference of DIFFERENCES) {
    const expected = difference.verdict(verdict);
    if (expected !== null) return { expected, title: difference.title };
  }
  return { expected: verdict.kafka, title: null };
}
