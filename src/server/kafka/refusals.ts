/**
 * What each request needs, and its response if the client lacks that. A request does not compile without an entry
 * here or in `refused-commands.ts`.
 *
 * No response here stops a broker: a broker that gets CLUSTER_AUTHORIZATION_FAILED from a Fetch or FetchSnapshot exits
 * at once.
 */

import { ERROR_NUMBERS, type Failure } from '../../base/error.ts';
import type { Role } from '../../base/roles.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import type { ApiName, RequestBody, ResponseFields } from '../../net/kafka/wire/apis.ts';
import type { RequestOf } from '../../net/kafka/wire/frames.ts';
import { type Need, onCluster } from '../../schema/commands/needs.ts';
import type { Caller } from '../access/caller.ts';
import { kafkaError, problemOf } from './errors.ts';
import { REFUSED_COMMANDS, type Refused } from './refused-commands.ts';

/** The `endpointType` of a DescribeCluster about controllers. */
export const CONTROLLERS = 2;

interface Guard<A extends ApiName> {
  readonly role: Role;
  /** What ACLs must allow; null: nothing. If left out: the need that corresponds to the role. */
  readonly need?: (body: RequestBody<A>) => Need | null;
  readonly refused: Refused<A>;
  /** Delays the response to clients that repeat the request at once and log each response (default: no delay). */
  readonly afterMs?: number;
}

/** As in Kafka, the requests of an election need CLUSTER_ACTION. */
const VOTER_GUARD = {
  role: 'broker',
  refused: (_: unknown, failure: Failure) => ({ errorCode: kafkaError(failure), topics: [] }),
  afterMs: 500,
} as const;

/** A client needs these requests to log in. */
const OPEN = ['ApiVersions', 'SaslHandshake', 'SaslAuthenticate'] as const;

/** The others become commands, which get their verdict when they are decided (`run` in serving.ts). */
type GuardedApi = Exclude<ApiName, (typeof OPEN)[number] | keyof typeof REFUSED_COMMANDS>;

const GUARDS: { readonly [A in GuardedApi]: Guard<A> } = {
  // It becomes a command too, but only after the keys of each password are derived.
  AlterUserScramCredentials: {
    role: 'admin',
    need: () => onCluster('ALTER'),
    refused: ({ deletions, upsertions }, failure) => {
      const users = new Set([...deletions, ...upsertions].map(({ name }) => name));
      return { results: Array.from(users, (user) => ({ user, ...problemOf(failure) })) };
    },
  },
  Fetch: {
    role: 'readOnly',
    refused: ({ topics }, failure) => ({ responses: topics.slice(0, 1).map((topic) => withheld(topic, failure)) }),
    afterMs: 500,
  },
  FetchSnapshot: { role: 'readOnly', refused: () => null },
  DescribeQuorum: { role: 'readOnly', refused: (_, failure) => ({ ...problemOf(failure), topics: [] }) },
  DescribeCluster: {
    role: 'readOnly',
    // Kafka's brokers describe themselves to every client; its controllers do so only to clients that may alter the
    // cluster.
    need: ({ endpointType }) => (endpointType === CONTROLLERS ? onCluster('ALTER') : null),
    refused: ({ endpointType }, failure) => ({ ...problemOf(failure), endpointType, clusterId: '', brokers: [] }),
  },
  // Each topic is authorized by itself.
  Metadata: { role: 'readOnly', need: () => null, refused: () => null },
  DescribeTopicPartitions: {
    role: 'readOnly',
    need: () => null,
    refused: ({ topics }, failure) => ({
      topics: topics.map(({ name }) => ({
        errorCode: topicError(failure),
        name,
        topicId: ZERO_UUID,
        partitions: [],
      })),
    }),
  },
  AddRaftVoter: { role: 'admin', refused: (_, failure) => problemOf(failure) },
  RemoveRaftVoter: { role: 'admin', refused: (_, failure) => problemOf(failure) },
  UnregisterController: { role: 'admin', refused: (_, failure) => problemOf(failure) },
  Vote: VOTER_GUARD,
  BeginQuorumEpoch: VOTER_GUARD,
  EndQuorumEpoch: VOTER_GUARD,
  // A broker that forwards requests is trusted to name the client.
  Envelope: { role: 'broker', refused: (_, failure) => problemOf(failure) },
};

/** null: the request has none. */
export function guardOf<A extends ApiName>(api: A): Guard<A> | null {
  return (GUARDS as { readonly [Name in ApiName]?: Guard<Name> })[api] ?? null;
}

/** Whether a request needs no principal. */
export function isOpen(api: ApiName): boolean {
  return (OPEN as readonly ApiName[]).includes(api);
}

/** Why a request may not reach its handler; null: it may. Without a principal, only the open ones do. */
export function guardRefusal<A extends ApiName>({ api, body }: RequestOf<A>, caller: Caller): Failure | null {
  const guard = guardOf(api);
  if (guard !== null) return caller.authorizeRequest(api, guard.role, guard.need?.(body));
  return caller.isKnown || isOpen(api) ? null : caller.authorizeRequest(api, 'readOnly');
}

/** The response to a request that fails as a whole; null: the connection ends instead. */
export function refusedResponse<A extends ApiName>(
  { api, body }: RequestOf<A>,
  failure: Failure,
): ResponseFields<A> | null {
  const refused = guardOf(api)?.refused ?? (REFUSED_COMMANDS as { readonly [Name in ApiName]?: Refused<Name> })[api];
  return refused?.(body, failure) ?? null;
}

/** A controller that has not caught up sends the client to another one. */
function topicError({ code }: Failure): number {
  return code === 'NOT_CONTROLLER' ? ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER : ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED;
}

type Fetched = ResponseFields<'Fetch'>['responses'][number];

function withheld({ topic, topicId, partitions }: RequestBody<'Fetch'>['topics'][number], failure: Failure): Fetched {
  return {
    topic,
    topicId,
    partitions: partitions.slice(0, 1).map(({ partition, currentLeaderEpoch }) => ({
      partitionIndex: partition,
      errorCode: topicError(failure),
      highWatermark: -1,
      // If the response has an older epoch, the broker ignores it silently, and repeats the request at once.
      currentLeader: { leaderId: -1, leaderEpoch: currentLeaderEpoch },
      abortedTransactions: [],
      records: new Uint8Array(),
    })),
  };
}
