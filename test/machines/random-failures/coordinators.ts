/** Which partition of the coordinators' topics has a group or a transactional id. */
import { COORDINATOR_PARTITIONS } from '../node-properties.ts';

/** Kafka uses the hash of Java's strings. */
export function coordinatorPartitionOf(name: string): number {
  const hash = [...name].reduce((sum, letter) => (Math.imul(31, sum) + letter.charCodeAt(0)) | 0, 0);
  return Math.abs(hash) % COORDINATOR_PARTITIONS;
}

export function offsetsPartitionOf(group: string): string {
  return `__consumer_offsets-${coordinatorPartitionOf(group)}`;
}
