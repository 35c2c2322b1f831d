/** Requests of Kafka's tools about the quorum and the brokers. */

import { ERROR_NUMBERS, type Failure, failure, isFailure } from '../../../base/error.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import { type DescribeQuorumDone, THIS_NODE } from '../../../engine/driver/ports.ts';
import { LOG_TOPIC } from '../../../net/kafka/log/metadata-partition.ts';
import type { ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { VoterChange } from '../../../raft/membership/voter-changes.ts';
import { type Endpoint, SUPPORTED_KRAFT_VERSIONS } from '../../../raft/membership/voters.ts';
import type { QuorumDescription, ReplicaDescription } from '../../../schema/descriptions.ts';
import { problemOf } from '../errors.ts';
import { CONTROLLERS } from '../refusals.ts';
import { type Context, describeBrokers, endpointOf, type Handler, isNotLeading, run, senderIn } from '../serving.ts';
import { clusterOperations } from './cluster-operations.ts';
import { finalizedVersion } from './feature.ts';
import { brokerNodes } from './metadata.ts';

export const describeQuorum: Handler<'DescribeQuorum'> = (_request, context, respond) => {
  const { service, positions, notLeading } = context;
  const described: DescribeQuorumDone = (result) => {
    if (isFailure(result)) {
      if (isNotLeading(result)) notLeading?.();
      respond({ ...problemOf(result), topics: [] });
      return;
    }
    const { leaderId, leaderEpoch, highWatermark, voters, observers } = result;
    const partition = {
      partitionIndex: 0,
      errorCode: ERROR_NUMBERS.NONE,
      leaderId,
      leaderEpoch,
      highWatermark: highWatermark ?? -1,
      currentVoters: voters.map(replicaOf),
      observers: [...observers.map(replicaOf), ...positions.all()],
    };
    respond({
      errorCode: ERROR_NUMBERS.NONE,
      topics: [{ topicName: LOG_TOPIC, partitions: [partition] }],
      nodes: voters.map(({ id, endpoints }) => ({ nodeId: id, listeners: listenersOfKafka(endpoints) })),
    });
  };
  service.describeQuorum(described, 'linearizable', senderIn(context));
};

/** The endpoints without the one for Quorate's own clients, if there are others. */
function listenersOfKafka(endpoints: readonly Endpoint[]): readonly Endpoint[] {
  const others = endpoints.filter(({ name }) => name !== 'QUORATE');
  return others.length === 0 ? endpoints : others;
}

function replicaOf(replica: ReplicaDescription) {
  return {
    replicaId: replica.id,
    replicaDirectoryId: replica.directoryId ?? ZERO_UUID,
    logEndOffset: replica.logEndOffset ?? -1,
    lastFetchTimestamp: replica.lastFetchTimestampMs ?? -1,
    lastCaughtUpTimestamp: replica.lastCaughtUpTimestampMs ?? -1,
  };
}

export const describeCluster: Handler<'DescribeCluster'> = ({ body }, context, sendResponse) => {
  const { clusterId } = context.service.status();
  const { endpointType } = body;
  const clusterAuthorizedOperations = clusterOperations(body, context.caller);
  const respond = (problem: Failure | null, controllerId = -1, brokers: readonly Member[] = []): void =>
    sendResponse({
      ...problemOf(problem),
      endpointType,
      clusterId,
      controllerId,
      brokers,
      clusterAuthorizedOperations,
    });
  if (endpointType === CONTROLLERS) {
    context.service.describeQuorum(
      (result) => {
        if (isFailure(result)) respond(result);
        else respond(null, result.leaderId, controllers(result, context));
      },
      'local',
      THIS_NODE,
    );
    return;
  }
  describeBrokers(context, (reply, failure) => {
    const nodes = reply === null ? [] : brokerNodes(reply, context);
    const listed = nodes.filter(({ isFenced }) => body.includeFencedBrokers || !isFenced);
    const brokers = listed.map(({ nodeId, ...node }) => ({ brokerId: nodeId, ...node }));
    respond(failure, brokers[0]?.brokerId, brokers);
  });
};

type Member = ResponseFields<'DescribeCluster'>['brokers'][number];

function controllers({ voters }: QuorumDescription, { listenerName }: Context): readonly Member[] {
  return voters.flatMap((voter) => {
    const endpoint = endpointOf(voter, listenerName);
    return endpoint === null ? [] : [{ brokerId: voter.id, ...endpoint }];
  });
}

export const unregisterBroker: Handler<'UnregisterBroker'> = ({ body }, context, respond) => {
  run(context, { kind: 'UnregisterBroker', brokerId: body.brokerId }, (_reply, failure) => respond(problemOf(failure)));
};

// Changes of the voters by Kafka's tools. Only Quorate's controllers can become voters, and each advertises its own
// addresses.

export const addRaftVoter: Handler<'AddRaftVoter'> = ({ body }, context, respond) => {
  const { clusterId, voterId: id, voterDirectoryId: directoryId, listeners } = body;
  const done = (problem: Failure | null): void => respond(problemOf(problem));
  const described: DescribeQuorumDone = (quorum) => {
    if (isFailure(quorum)) {
      if (isNotLeading(quorum)) context.notLeading?.();
      done(quorum);
      return;
    }
    const known = quorum.observers.find((observer) => observer.id === id && observer.directoryId === directoryId);
    // A Kafka configuration does not name all listeners of a controller.
    const endpoints = known === undefined || known.endpoints.length === 0 ? listeners : known.endpoints;
    const voter = { id, directoryId, endpoints, kraftVersion: SUPPORTED_KRAFT_VERSIONS };
    change(context, clusterId, { kind: 'add', voter }, done);
  };
  context.service.describeQuorum(described, 'linearizable', THIS_NODE);
};

export const removeRaftVoter: Handler<'RemoveRaftVoter'> = ({ body }, context, respond) => {
  const { clusterId, voterId: id, voterDirectoryId: directoryId } = body;
  change(context, clusterId, { kind: 'remove', id, directoryId }, (problem) => respond(problemOf(problem)));
};

/** The first level at which Kafka's controllers support the request. */
const CONTROLLER_UNREGISTRATION = 33;

/** Controllers are not registered here. Kafka's tool gets the same answer as for an unknown one there. */
export const unregisterController: Handler<'UnregisterController'> = ({ body }, context, respond) => {
  const level = finalizedVersion(context);
  const tooLow = `unregistering a controller needs metadata.version ${CONTROLLER_UNREGISTRATION}, but the cluster has ${level}`;
  const unknown = `controller ${body.controllerId} has no registration: Quorate's controllers need none`;
  if (level < CONTROLLER_UNREGISTRATION) respond(problemOf(failure('UNSUPPORTED_VERSION', tooLow)));
  else respond(problemOf(failure('CONTROLLER_ID_NOT_REGISTERED', unknown)));
};

function change(
  context: Context,
  clusterId: string | null,
  wanted: VoterChange,
  done: (problem: Failure | null) => void,
): void {
  const { service } = context;
  const ours = service.status().clusterId;
  if (clusterId !== null && clusterId !== ours) {
    done(failure('INCONSISTENT_CLUSTER_ID', `this is cluster ${ours}, not ${clusterId}`));
    return;
  }
  const changed = (problem: Failure | null): void => {
    if (isNotLeading(problem)) context.notLeading?.();
    done(problem);
  };
  service.changeVoters(wanted, false, changed, senderIn(context));
}
