/** What health needs to say whether the cluster would survive the loss of a rack. */
import { enumOf, nodeId, repeated, string, uint32, uint64 } from '../fields.ts';
import { message } from '../message.ts';

/** REBALANCE: an even spread is enough. MORE_REPLICAS: a higher factor is needed. MORE_RACKS: no factor is enough. */
export type RackRemedy = 'REBALANCE' | 'MORE_REPLICAS' | 'MORE_RACKS';

/** Partitions that would not survive the loss of a rack even with all replicas in sync, and have the same remedy. */
export interface RackRisk {
  readonly remedy: RackRemedy;
  /** The lowest factor that is enough; 0 unless the remedy is MORE_REPLICAS. */
  readonly replicationFactor: number;
  /** The loss of any one of these harms some of the partitions. */
  readonly racks: readonly string[];
  /** Partitions with all replicas in one rack. */
  readonly offlinePartitions: number;
  /** The others, which would have fewer replicas than min.insync.replicas. */
  readonly underMinIsrPartitions: number;
  /** At most ten, such as `orders-0`. */
  readonly examples: readonly string[];
}

export const rackRisk = message<RackRisk>({
  remedy: [1, enumOf<RackRemedy>({ REBALANCE: 1, MORE_REPLICAS: 2, MORE_RACKS: 3 }, { noun: 'remedy' })],
  replicationFactor: [2, uint32],
  racks: [3, repeated(string)],
  offlinePartitions: [4, uint64],
  underMinIsrPartitions: [5, uint64],
  examples: [6, repeated(string)],
});

/** The `broker.rack` in the file of a node with only a controller. */
export interface ControllerRack {
  readonly nodeId: number;
  readonly rack: string;
}

export const controllerRack = message<ControllerRack>({ nodeId: [1, nodeId], rack: [2, string] });
