/** Serves PrepareHandBack at a stand-in. */
import { caught, QuorateError } from '../../base/error.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import type { PrepareHandBack } from '../../schema/hand-back.ts';
import { brokerCopyOf, type NodeLayout } from '../adoption/node-layout.ts';
import { readKafkaQuorumState } from '../follower/kafka-quorum-state.ts';
import type { StandIn } from '../stand-in/stand-in.ts';
import { checkCluster } from './node-checks.ts';

export function standInProgress(
  standIn: Pick<StandIn, 'identity' | 'awaitedEpoch' | 'follower'>,
  layout: NodeLayout,
): PrepareHandBack {
  return (request) => {
    checkCluster(standIn.identity.clusterId, request);
    const { follower, awaitedEpoch } = standIn;
    if (awaitedEpoch === null) {
      const what = "it is a stand-in in Kafka's quorum";
      throw new QuorateError('INVALID_REQUEST', `${what}: see \`quorate adopt --back --status\``);
    }
    if (!request.dryRun) follower.awaitKafka();
    const { end } = follower.status();
    const step = hasBrokerForgottenLeader(layout, awaitedEpoch) ? 'READY' : 'STAND_IN';
    return { step, endOffset: end.offset, endEpoch: end.epoch };
  };
}

/** A broker stores its epoch before it acts in it, and never fetches in an older one. */
export function hasBrokerForgottenLeader(layout: NodeLayout, firstKafkaEpoch: number): boolean {
  const found = caught(() => readKafkaQuorumState(subReader(layout.files, brokerCopyOf(layout))));
  // The broker itself reports a damaged file.
  if (found instanceof QuorateError) return false;
  return found === null || found.state.epoch >= firstKafkaEpoch;
}
