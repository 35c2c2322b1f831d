/** What an authorizer learns about a request. `java/authorization/AuthorizerService.java` reads it. */
import type { AclOperation, AclResourceType } from '../../../metadata/security/security-records.ts';
import type { ADMIN_SERVICE, BROKER_SERVICE, RAFT_SERVICE } from '../../../net/channel/service-definitions.ts';
import { APIS, type ApiName } from '../../../net/kafka/wire/apis.ts';
import type { Command } from '../../../schema/commands/commands.ts';
import type { RequestHead } from '../caller.ts';

export interface PluginPrincipal {
  /** `Type:name` */
  readonly name: string;
  /** In the format of the principal builder, as base64. Secret: it can contain a token. null: it has only its name. */
  readonly bytes: string | null;
  readonly isByToken?: boolean;
}

export interface RequestContext extends RequestHead {
  readonly apiKey: number;
  readonly principal: PluginPrincipal;
  /** Kafka's name of the listener. */
  readonly listener: string;
  /** The client's address, also if a broker forwards the request. */
  readonly host: string;
  /** `address:port` of the connection. */
  readonly peer: string;
}

export interface Action {
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  readonly resourceName: string;
  readonly logIfAllowed: boolean;
  readonly logIfDenied: boolean;
}

/** Kafka's requests, and Quorate's commands and gRPC methods. */
export type RequestName =
  ApiName | Command['kind'] | keyof (typeof ADMIN_SERVICE & typeof BROKER_SERVICE & typeof RAFT_SERVICE);

/** The requests that Kafka does not have under the same name. */
type OwnRequest = Exclude<RequestName, ApiName>;

/** Kafka's key for the most similar request. A new command does not compile until it has one. */
const OWN_KEYS: Readonly<Record<OwnRequest, number>> = {
  CancelMoveJob: APIS.AlterPartitionReassignments.key,
  CancelRestart: APIS.UnregisterBroker.key,
  ChangeVoters: APIS.AddRaftVoter.key,
  CheckHealth: APIS.DescribeCluster.key,
  Commands: APIS.DescribeCluster.key,
  DemoteBrokers: APIS.ElectLeaders.key,
  DescribeAuditLog: APIS.DescribeCluster.key,
  DescribeBrokers: APIS.DescribeCluster.key,
  DescribeClientQuotas: 48,
  DescribeDelegationToken: 41,
  DescribeElectionHistory: APIS.DescribeQuorum.key,
  DescribeFeatures: APIS.ApiVersions.key,
  DescribeLeaderships: APIS.Metadata.key,
  DescribeListeners: APIS.DescribeCluster.key,
  DescribeMoveJobs: APIS.ListPartitionReassignments.key,
  DescribeNode: APIS.DescribeConfigs.key,
  DescribeRestart: APIS.DescribeCluster.key,
  DescribeStopImpact: APIS.Metadata.key,
  DescribeTopics: APIS.Metadata.key,
  Epoch: APIS.Vote.key,
  Explain: APIS.Metadata.key,
  Follow: APIS.Fetch.key,
  ListConfigResources: 74,
  ListKeptTopics: APIS.Metadata.key,
  ListTopics: APIS.Metadata.key,
  PrepareHandBack: APIS.RemoveRaftVoter.key,
  PreviewChange: APIS.IncrementalAlterConfigs.key,
  PromoteBrokers: APIS.ElectLeaders.key,
  PurgeTopic: APIS.DeleteTopics.key,
  RestoreTopic: APIS.CreateTopics.key,
  RecommissionBroker: APIS.AlterPartitionReassignments.key,
  RegisterBroker: APIS.BrokerRegistration.key,
  ReportNode: APIS.BrokerHeartbeat.key,
  Session: APIS.BrokerHeartbeat.key,
  StartMoveJob: APIS.AlterPartitionReassignments.key,
  // Like this request, a restart takes brokers out of service.
  StartRestart: APIS.UnregisterBroker.key,
  ThrottleMoveJob: APIS.AlterPartitionReassignments.key,
  TransferLeadership: APIS.ElectLeaders.key,
};

const API_KEYS: ReadonlyMap<string, number> = new Map([
  ...Object.entries(APIS).map(([name, { key }]) => [name, key] as const),
  ...Object.entries(OWN_KEYS),
]);

/** An HTTP route counts as DescribeCluster. The commands that it runs have their own keys. */
export function apiKeyFor(api: string): number {
  return API_KEYS.get(api) ?? APIS.DescribeCluster.key;
}

/**
 * The requests of controllers and brokers, which do not wait for a plug-in that is down. `members.ts` says which of
 * them may rely on an earlier yes. The others fail at once, so that they hold up no heartbeat behind them.
 */
export const MEMBER_REQUESTS: ReadonlySet<string> = new Set<RequestName | `GET /${string}`>([
  'Vote',
  'BeginQuorumEpoch',
  'EndQuorumEpoch',
  'Epoch',
  'Fetch',
  'FetchSnapshot',
  'BrokerRegistration',
  'RegisterBroker',
  'BrokerHeartbeat',
  'ReportNode',
  'AlterPartition',
  'AssignReplicasToDirs',
  'AllocateProducerIds',
  'Commands',
  'Session',
  // Otherwise Prometheus would give up before it learns that a plug-in is down.
  'GET /metrics',
]);
