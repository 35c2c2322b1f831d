/**
 * Partitions without a leader whose brokers may be gone for good, and the commands that give them one. A partition is
 * lost if none of its replicas is online. Replicas that are being added do not count, because they may be empty.
 */

import type { PartitionRecord } from '../records.ts';
import { servingLeader } from './offline-partitions.ts';
import type { BrokerLookup } from './reassignment-checks.ts';
import { whyOffline } from './replica-availability.ts';

type Partition = Pick<PartitionRecord, 'partition' | 'leader' | 'replicas' | 'directories' | 'addingReplicas'>;

export function offlineReplicaIds(brokers: BrokerLookup, { replicas, directories }: Partition): readonly number[] {
  return replicas.filter((brokerId, at) => whyOffline(brokers.get(brokerId), directories[at]) !== null);
}

export function isLost(brokers: BrokerLookup, partition: Partition): boolean {
  if (servingLeader(brokers, partition.leader) >= 0) return false;
  const offline = offlineReplicaIds(brokers, partition);
  return partition.replicas.every((id) => offline.includes(id) || partition.addingReplicas.includes(id));
}

/** How a partition gets a leader without its offline replicas, as part of a sentence that ends with a command. */
export function lastResortText(brokers: BrokerLookup, topic: string, partition: Partition): string {
  if (isLost(brokers, partition))
    return `give up its messages with: quorate partitions give-up ${topic}-${partition.partition}`;
  const command = `quorate partitions elect --type unclean --topic ${topic} --partition ${partition.partition}`;
  return `elect a replica that may lack messages with: ${command}`;
}

/** Why a partition without a leader cannot be copied, and the ways out, as part of a sentence. */
export function noLeaderText(brokers: BrokerLookup, topic: string, partition: Partition): string {
  const offline = offlineReplicaIds(brokers, partition);
  const back = offline.length === 0 ? '' : `bring broker ${offline.join(', ')} back, or `;
  return `it has no leader to copy from; ${back}${lastResortText(brokers, topic, partition)}`;
}
