/** What an authorizer learns about a request. `java/authorization/AuthorizerService.java` reads it. */
import type { AclOperation, AclResourceType } from '../../../metadata/security/security-records.ts';
import { APIS } from '../../../net/kafka/wire/apis.ts';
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

/** Kafka's key for each request. Quorate's own requests have that of the most similar one. */
const API_KEYS: Readonly<Record<string, number>> = {
  ...Object.fromEntries(Object.entries(APIS).map(([name, { key }]) => [name, key])),
  CancelMoveJob: APIS.AlterPartitionReassignments.key,
  ChangeVoters: APIS.AddRaftVoter.key,
  DemoteBrokers: APIS.ElectLeaders.key,
  DescribeClientQuotas: 48,
  DescribeDelegationToken: 41,
  DescribeTopics: APIS.Metadata.key,
  Epoch: APIS.Vote.key,
  Follow: APIS.Fetch.key,
  ListTopics: APIS.Metadata.key,
  PromoteBrokers: APIS.ElectLeaders.key,
  RegisterBroker: APIS.BrokerRegistration.key,
  ReportNode: APIS.BrokerHeartbeat.key,
  StartMoveJob: APIS.AlterPartitionReassignments.key,
  ThrottleMoveJob: APIS.AlterPartitionReassignments.key,
};

export function apiKeyFor(api: string): number {
  return API_KEYS[api] ?? APIS.DescribeCluster.key;
}

/**
 * The requests that keep the quorum and the brokers running. `Commands`, `Session` and `Envelope` only contain other
 * requests, which are authorized one by one.
 */
export const MEMBER_REQUESTS: ReadonlySet<string> = new Set([
  ...['Vote', 'BeginQuorumEpoch', 'EndQuorumEpoch', 'Epoch', 'Fetch', 'FetchSnapshot'],
  ...['BrokerRegistration', 'RegisterBroker', 'BrokerHeartbeat', 'ReportNode'],
  ...['AlterPartition', 'AssignReplicasToDirs', 'AllocateProducerIds'],
  ...['Commands', 'Session', 'Envelope'],
  // Otherwise no alert could name the plug-in that fails.
  'GET /metrics',
]);
