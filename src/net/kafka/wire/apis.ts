/** Every API that a controller serves: its key, its versions, and the fields of its messages. */
import * as brokerApis from './messages/broker.ts';
import * as clusterApis from './messages/cluster.ts';
import * as configApis from './messages/config.ts';
import * as electionApis from './messages/election.ts';
import * as logApis from './messages/log.ts';
import * as securityApis from './messages/security.ts';
import * as topicApis from './messages/topic.ts';
import type { Decoded, Encodable, Schema } from './schema.ts';

export interface Api {
  readonly key: number;
  /** Lowest and highest version that can be read and written. */
  readonly versions: readonly [number, number];
  /** The first version with compact lengths and tagged fields; null: there is none. */
  readonly flexible: number | null;
  readonly request: Schema;
  readonly response: Schema;
}

type Apis = typeof brokerApis &
  typeof clusterApis &
  typeof configApis &
  typeof electionApis &
  typeof logApis &
  typeof securityApis &
  typeof topicApis;
/** Kafka's names: 'Fetch', 'BrokerHeartbeat', … */
export type ApiName = keyof Apis;
/** The APIs that only the voters of Kafka's own quorum send. */
export type ElectionApiName = keyof typeof electionApis;

/** By name. */
export const APIS: { readonly [A in ApiName]: Api } = {
  ...brokerApis,
  ...clusterApis,
  ...configApis,
  ...electionApis,
  ...logApis,
  ...securityApis,
  ...topicApis,
};

/** By key. */
export const API_NAMES: ReadonlyMap<number, ApiName> = new Map(
  (Object.keys(APIS) as ApiName[]).map((name) => [APIS[name].key, name]),
);

/**
 * APIs of Kafka's controllers that are not served, by key, so that their refusal can name them. Kafka's controllers
 * cannot be voters here, and brokers answer DescribeDelegationToken themselves.
 */
export const NOT_SERVED: ReadonlyMap<number, string> = new Map([
  [41, 'DescribeDelegationToken'],
  [70, 'ControllerRegistration'],
  [82, 'UpdateRaftVoter'],
]);

/** The content of a decoded request. */
export type RequestBody<A extends ApiName> = Decoded<Apis[A]['request']>;
/** The content of a decoded response. */
export type ResponseBody<A extends ApiName> = Decoded<Apis[A]['response']>;
/** The fields of a request to encode. */
export type RequestFields<A extends ApiName> = Encodable<Apis[A]['request']>;
/** The fields of a response to encode. */
export type ResponseFields<A extends ApiName> = Encodable<Apis[A]['response']>;

/** Whether `version` of an API has compact lengths and tagged fields. */
export function isFlexible(api: ApiName, version: number): boolean {
  const { flexible } = APIS[api];
  return flexible !== null && version >= flexible;
}
