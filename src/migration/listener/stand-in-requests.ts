/**
 * Decides who serves each request at a stand-in: the follower, the relay, or a handler that refers to the leader.
 *
 * 1. The relay acts with the rights of this node. So it takes only requests of the node's own principal, and only if
 *    that client may act as a broker here too: ACLs can depend on the client's address.
 * 2. It takes only what a broker sends to the controller, and nothing that names another broker.
 * 3. In a rolling hand-back, the node's broker first learns an epoch without a leader. It then forgets Quorate's
 *    leader, at whose address Kafka is about to start.
 */
import { ERROR_NUMBERS } from '../../base/error.ts';
import type { Address } from '../../config/address.ts';
import type { ControllerService } from '../../engine/driver/ports.ts';
import { KRAFT_VERSION } from '../../metadata/features.ts';
import { BLOCKED_FEATURE, STAND_IN_FEATURE } from '../../net/kafka/peer-program.ts';
import { APIS, type ApiName, type RequestBody } from '../../net/kafka/wire/apis.ts';
import { apiKeyOf, type Request } from '../../net/kafka/wire/frames.ts';
import { onCluster } from '../../schema/commands/needs.ts';
import { apiVersions } from '../../server/kafka/dispatch.ts';
import type { Context, Handler, Handlers, Interceptor, Respond } from '../../server/kafka/serving.ts';
import type { Turns } from '../../server/kafka/turns.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import { standInObstacles } from '../verdict.ts';
import { epochWithoutLeader, fetch, fetcherOf, fetchSnapshot, isOfAnotherCluster } from './find-leader.ts';
import { type ApiRanges, type OpenLine, Relay, type RelayOptions } from './relay.ts';
import { type StandInIdentity, standInService } from './stand-in-service.ts';

/** The follower that votes in place of Kafka's controller. */
export interface StandInVoter extends FollowedQuorum {
  vote(body: RequestBody<'Vote'>, done: Respond<'Vote'>): void;
  beginEpoch(body: RequestBody<'BeginQuorumEpoch'>, done: Respond<'BeginQuorumEpoch'>): void;
  endEpoch(body: RequestBody<'EndQuorumEpoch'>, done: Respond<'EndQuorumEpoch'>): void;
}

type RelayMeans = Pick<RelayOptions, 'open' | 'turns'>;

export interface StandInRequestsOptions extends StandInIdentity {
  readonly follower: StandInVoter;
  readonly turns: Turns;
  /** The epoch in which a rolling hand-back has made this node a stand-in; null or left out: none has. */
  readonly firstKafkaEpoch?: number | null;
  /** `address`: where the node's broker reaches this node. null: the node has no broker. */
  readonly relay: { readonly address: Address; readonly open: OpenLine } | null;
}

const CLUSTER_ACTION = onCluster('CLUSTER_ACTION');
/** The versions of these do not depend on Kafka's leader. */
const OWN_APIS: readonly number[] = keysOf(
  'ApiVersions',
  'SaslHandshake',
  'SaslAuthenticate',
  'Vote',
  'BeginQuorumEpoch',
  'EndQuorumEpoch',
);
/** Kafka refuses these in an Envelope too. */
const VOTER_APIS: readonly number[] = keysOf('Fetch', 'FetchSnapshot', 'Vote', 'BeginQuorumEpoch', 'EndQuorumEpoch');

export class StandInRequests {
  /** For the context of each connection. */
  readonly service: ControllerService;
  readonly #options: StandInRequestsOptions;
  readonly #handlers: Partial<Handlers>;
  /** Those of the last leader that the relay has reached; null: it has reached none. */
  #leaderApis: ApiRanges | null = null;

  constructor(options: StandInRequestsOptions) {
    const { follower } = options;
    this.#options = options;
    this.service = standInService(follower, options, options.turns);
    this.#handlers = {
      ApiVersions: this.#apiVersions,
      Vote: ({ body }, _context, respond) => follower.vote(body, respond),
      BeginQuorumEpoch: ({ body }, _context, respond) => follower.beginEpoch(body, respond),
      EndQuorumEpoch: ({ body }, _context, respond) => follower.endEpoch(body, respond),
      Fetch: (request, context, respond) => {
        const newEpoch = this.#epochToLearn(request, context);
        if (newEpoch === null) fetch(request, context, respond);
        else respond(epochWithoutLeader(request, newEpoch));
      },
      FetchSnapshot: fetchSnapshot,
      Envelope: (_request, _context, respond) => respond({ errorCode: ERROR_NUMBERS.NOT_CONTROLLER }),
    };
  }

  /**
   * For one connection. `isOwn`: whether Kafka's leader would take its client for the same principal as this node.
   * `means` replace those of the options for the relay of this connection.
   */
  interceptor(isOwn: (client: Context) => boolean, means?: RelayMeans): Interceptor {
    const relay = this.#newRelay(means);
    return {
      handlers: this.#handlers,
      check: (request, context, caller) => {
        if (relay !== null && this.#isOfOwnBroker(request, context)) caller.aclsAllow(CLUSTER_ACTION);
      },
      route: (request, frame, context, done, serveHere) => {
        const isRelayed = this.#isOfOwnBroker(request, context) && this.#epochToLearn(request, context) === null;
        if (relay === null || !isRelayed || !admitToRelay(request, context, isOwn)) {
          serveHere();
          return;
        }
        const problem = (why: string): void =>
          context.refused(`this node's broker cannot reach Kafka's leader: ${why}`);
        relay.send(request, frame, { done, noLeader: serveHere, problem });
      },
      close: () => relay?.close(),
    };
  }

  #newRelay(means: RelayMeans | undefined): Relay | null {
    const { relay, nodeId, turns, follower } = this.#options;
    const reached = (apiKeys: ApiRanges): void => {
      this.#leaderApis = apiKeys;
    };
    return relay && new Relay({ ...relay, nodeId, turns, ...means, leader: () => follower.status().leader, reached });
  }

  /** Invariant 3. null: the request is not a Fetch of this node's broker in an epoch of Quorate. */
  #epochToLearn(request: Request, context: Context): number | null {
    const first = this.#options.firstKafkaEpoch ?? null;
    if (first === null || request.api !== 'Fetch' || !this.#isOfOwnBroker(request, context)) return null;
    const knownEpoch = request.body.topics[0]?.partitions[0]?.currentLeaderEpoch ?? first;
    return knownEpoch < first ? first : null;
  }

  /** Invariant 2. */
  #isOfOwnBroker(request: Request, context: Context): boolean {
    const { nodeId } = this.#options;
    switch (request.api) {
      case 'Fetch':
      case 'FetchSnapshot':
        return fetcherOf(request) === nodeId && !isOfAnotherCluster(request.body.clusterId, context);
      case 'BrokerRegistration':
      case 'BrokerHeartbeat':
      case 'AlterPartition':
      case 'AllocateProducerIds':
      case 'AssignReplicasToDirs':
        return request.body.brokerId === nodeId;
      case 'Envelope':
        return !VOTER_APIS.includes(apiKeyOf(request.body.requestData));
      // A broker creates its internal topics without an Envelope.
      case 'CreateTopics':
        return true;
      default:
        return false;
    }
  }

  readonly #apiVersions: Handler<'ApiVersions'> = (request, context, respond) =>
    apiVersions(request, context, (usual) => {
      const isDynamic = (this.#options.follower.committed()?.voters ?? null) !== null;
      const blocked = standInObstacles(this.#options.follower).length > 0 ? [BLOCKED_FEATURE] : [];
      respond(
        usual && {
          ...usual,
          apiKeys: sharedVersions(usual.apiKeys, this.#leaderApis),
          supportedFeatures: [...(usual.supportedFeatures ?? []), STAND_IN_FEATURE, ...blocked],
          finalizedFeatures: (usual.finalizedFeatures ?? []).filter(({ name }) => isDynamic || name !== KRAFT_VERSION),
        },
      );
    });
}

/** Decides whether the request may be relayed under this node's login (invariant 1), and logs why not. */
function admitToRelay({ api }: Request, context: Context, isOwn: (client: Context) => boolean): boolean {
  const { caller, isTokenAuthenticated } = context;
  if (isOwn(context) && !isTokenAuthenticated)
    return (caller?.authorizeRequest(api, 'broker', CLUSTER_ACTION) ?? null) === null;
  // Other brokers and tools send these two as well.
  if (api !== 'Envelope' && api !== 'CreateTopics')
    context.refused(`${api} has the id of this node's broker, but is not from this node's principal and listener`);
  return false;
}

function sharedVersions(ours: ApiRanges, theirs: ApiRanges | null): ApiRanges {
  return ours.flatMap((own) => {
    if (theirs === null || OWN_APIS.includes(own.apiKey)) return own;
    const other = theirs.find(({ apiKey }) => apiKey === own.apiKey);
    if (other === undefined) return [];
    const minVersion = Math.max(own.minVersion, other.minVersion);
    const maxVersion = Math.min(own.maxVersion, other.maxVersion);
    return minVersion <= maxVersion ? { apiKey: own.apiKey, minVersion, maxVersion } : [];
  });
}

function keysOf(...names: readonly ApiName[]): number[] {
  return names.map((name) => APIS[name].key);
}
