/**
 * Lets the broker of this node stop while the quorum has no leader, as on the last node of a cluster.
 *
 * A stopping Kafka broker waits up to five minutes for a leader's permission, and closes its logs only then. It sends
 * the request only to the leader that its fetches have shown it. So this node names itself as the leader, and permits
 * the stop. Nobody could give the broker's partitions other leaders anyway.
 *
 * Invariants:
 * 1. Only the broker of this node gets these responses, and only once its supervisor has given up waiting for a leader.
 * 2. It gets no records and no high watermark from the epoch that is made up.
 * 3. That epoch is far above the broker's. A broker crashes if it hears of two leaders of one epoch, and the quorum may
 *    elect one while the broker closes its logs.
 */

import { ERROR_NUMBERS } from '../../base/error.ts';
import { idForBroker } from '../../net/kafka/log/control-records.ts';
import type { Endpoint } from '../../raft/membership/voters.ts';
import { onCluster } from '../../schema/commands/needs.ts';
import { brokerHeartbeat } from './requests/broker.ts';
import { fetch, NO_LEADER_DELAY_MS } from './requests/fetch.ts';
import { endpointOf, type Handler, type Interceptor } from './serving.ts';

/** Invariant 3. */
const EPOCHS_AHEAD = 100;

export interface LeaderlessStopOptions {
  readonly nodeId: number;
  readonly endpoints: readonly Endpoint[];
  /** Whether the broker is stopping, and need not wait for a leader any longer. Once true, it stays true. */
  mayStopAlone(): boolean;
}

/** One interceptor serves all connections. */
export function leaderlessStop({ nodeId, endpoints, mayStopAlone }: LeaderlessStopOptions): Interceptor {
  const leaderId = idForBroker(nodeId, nodeId);
  let namedEpoch: number | null = null;

  const nameThisNode: Handler<'Fetch'> = (request, context, respond) => {
    const { body, apiVersion } = request;
    const replicaId = apiVersion < 15 ? body.replicaId : body.replicaState.replicaId;
    const [topic] = body.topics;
    const [partition] = topic?.partitions ?? [];
    // A client that may only read is not a broker, whatever id it names.
    const isOwnBroker = replicaId === nodeId && context.caller?.canReadSecrets !== false;
    const own = isOwnBroker && mayStopAlone() ? endpointOf({ endpoints }, context.listenerName) : null;
    if (own === null || topic === undefined || partition === undefined) {
      fetch(request, context, respond);
      return;
    }
    const knownEpoch = partition.currentLeaderEpoch;
    if (namedEpoch === null || knownEpoch > namedEpoch) namedEpoch = knownEpoch + EPOCHS_AHEAD;
    const partitions = [
      {
        partitionIndex: partition.partition,
        errorCode: knownEpoch === namedEpoch ? ERROR_NUMBERS.NONE : ERROR_NUMBERS.FENCED_LEADER_EPOCH,
        currentLeader: { leaderId, leaderEpoch: namedEpoch },
        ...{ highWatermark: -1, logStartOffset: 0, abortedTransactions: [], records: new Uint8Array() },
      },
    ];
    context.turns.after(NO_LEADER_DELAY_MS, () =>
      respond({
        responses: [{ topic: topic.topic, topicId: topic.topicId, partitions }],
        nodeEndpoints: [{ nodeId: leaderId, host: own.host, port: own.port }],
      }),
    );
  };

  // The usual handler serves the client if this node has become the leader after all.
  const permitStop: Handler<'BrokerHeartbeat'> = (request, context, respond) =>
    brokerHeartbeat(request, context, (usual) => {
      const { brokerId, wantShutDown } = request.body;
      const isWaiting = brokerId === nodeId && wantShutDown && usual?.errorCode === ERROR_NUMBERS.NOT_CONTROLLER;
      const isBroker = (): boolean =>
        !context.caller?.authorizeRequest(request.api, 'broker', onCluster('CLUSTER_ACTION'));
      respond(
        isWaiting && mayStopAlone() && isBroker() ? { errorCode: ERROR_NUMBERS.NONE, shouldShutDown: true } : usual,
      );
    });

  return {
    handlers: { Fetch: nameThisNode, BrokerHeartbeat: permitStop },
    route: (_request, _frame, _context, _done, serveHere) => serveHere(),
    close: () => {},
  };
}
