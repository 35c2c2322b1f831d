/**
 * The role for each request that is not a command, and its response if the client lacks that role. Commands are checked
 * when they are run (`run` in serving.ts).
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

/** The `endpointType` of a DescribeCluster about controllers. */
export const CONTROLLERS = 2;

interface Guard<A extends ApiName> {
  readonly role: Role;
  /** What ACLs must allow; null: nothing. If left out: the need that corresponds to the role. */
  readonly need?: (body: RequestBody<A>) => Need | null;
  /** null: the response has no field for an error, and the connection ends. */
  readonly refused: (body: RequestBody<A>, failure: Failure) => ResponseFields<A> | null;
  /** Delays the response to clients that repeat the request at once and log each response (default: no delay). */
  readonly afterMs?: number;
}

const { TOPIC_AUTHORIZATION_FAILED } = ERROR_NUMBERS;

/** As in Kafka, the requests of an election need CLUSTER_ACTION. */
const VOTER_GUARD = {
  role: 'broker',
  refused: (_: unknown, failure: Failure) => ({ errorCode: kafkaError(failure), topics: [] }),
  afterMs: 500,
} as const;

export const GUARDS: { readonly [A in ApiName]?: Guard<A> } = {
  Fetch: {
    role: 'readOnly',
    refused: ({ topics }) => ({ responses: topics.slice(0, 1).map(withheld) }),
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
    refused: ({ topics }) => ({
      topics: topics.map(({ name }) => ({
        errorCode: TOPIC_AUTHORIZATION_FAILED,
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

/** Why the guard of a request refuses it; null: it passes, or has none. */
export function guardRefusal<A extends ApiName>({ api, body }: RequestOf<A>, caller: Caller): Failure | null {
  const guard = GUARDS[api];
  return guard ? caller.authorizeRequest(api, guard.role, guard.need?.(body)) : null;
}

type Fetched = ResponseFields<'Fetch'>['responses'][number];

function withheld({ topic, topicId, partitions }: RequestBody<'Fetch'>['topics'][number]): Fetched {
  return {
    topic,
    topicId,
    partitions: partitions.slice(0, 1).map(({ partition, currentLeaderEpoch }) => ({
      partitionIndex: partition,
      errorCode: TOPIC_AUTHORIZATION_FAILED,
      highWatermark: -1,
      // If the response has an older epoch, the broker ignores it silently, and repeats the request at once.
      currentLeader: { leaderId: -1, leaderEpoch: currentLeaderEpoch },
      abortedTransactions: [],
      records: new Uint8Array(),
    })),
  };
}
