/**
 * Says which leader has sent the last record that the broker of this node had at the node's start.
 *
 * A Kafka broker stores the leader of its epoch, and never follows another one in that epoch. If voters that were set
 * back elect a second one, only the controller of the broker's own node still sees its fetches.
 * A fetch does not say which leader the broker follows.
 */
import { caught, QuorateError } from '../../../base/error.ts';
import type { KafkaFetch } from '../../../engine/driver/ports.ts';
import type { DiskReader } from '../../../engine/storage/disk.ts';
import { readKafkaQuorumState } from '../../../migration/follower/kafka-quorum-state.ts';
import { idForBroker } from '../../../net/kafka/log/control-records.ts';

/** `copy`: the broker's copy of the metadata. It is read only once, so that a hung disk cannot block a fetch. */
export function readLastLeader(copy: DiskReader, nodeId: number): (fetch: KafkaFetch) => number | undefined {
  let stored = storedState(copy);
  return ({ brokerId, position }) => {
    if (brokerId !== nodeId) return undefined;
    // The broker has no record from that leader, has moved on, or has got a new copy.
    if (position.epoch !== stored?.epoch) stored = undefined;
    const leaderId = stored?.leaderId ?? undefined;
    return leaderId === idForBroker(nodeId, nodeId) ? nodeId : leaderId;
  };
}

/**
 * Whether the broker of another node has stored this leader, as on a cloned disk. Only a node's own broker knows its
 * controller by an alias, so this broker would have no address for that leader, or would take it for itself.
 */
export function isLeaderOfAnotherBroker(copy: DiskReader, nodeId: number): boolean {
  const leaderId = storedState(copy)?.leaderId ?? null;
  if (leaderId === null || leaderId === idForBroker(nodeId, nodeId)) return false;
  const isAlias = idForBroker(leaderId, leaderId) < leaderId;
  return isAlias || leaderId === nodeId;
}

/** A damaged file proves nothing. The supervisor reports it before it starts the broker. */
function storedState(copy: DiskReader): NonNullable<ReturnType<typeof readKafkaQuorumState>>['state'] | undefined {
  const found = caught(() => readKafkaQuorumState(copy));
  return found instanceof QuorateError ? undefined : found?.state;
}
