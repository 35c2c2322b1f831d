/**
 * The model of one partition, whose epoch counts its states. The controller may change a partition at any time, so the
 * epoch may always have grown. It never falls, and a compare-and-set succeeds only with the newest epoch. Another
 * oracle checks that equal epochs mean equal contents.
 */
import type { Model } from './operation.ts';

export type PartitionInput =
  /** AlterPartition by a broker that knows this epoch. */
  { readonly kind: 'swap'; readonly epoch: number } | { readonly kind: 'read' };

export type PartitionOutput =
  /** The epoch after the swap. It is unchanged if the partition already was as requested. */
  | { readonly kind: 'swapped'; readonly epoch: number }
  | { readonly kind: 'seen'; readonly epoch: number }
  /** Rejected: the partition has a later epoch. */
  | { readonly kind: 'too late' };

/** The state is the smallest epoch that the partition can have. */
export const partitionModel: Model<number, PartitionInput, PartitionOutput> = {
  initial: 0,
  step(state, input, output) {
    if (input.kind === 'read') return output?.kind === 'seen' ? reached(state, output.epoch) : null;
    if (output === null) return Math.max(state, 0);
    switch (output.kind) {
      case 'swapped': {
        const isNext = output.epoch === input.epoch + 1 || output.epoch === input.epoch;
        return isNext && state <= input.epoch ? output.epoch : null;
      }
      case 'too late':
        return Math.max(state, input.epoch + 1);
      case 'seen':
        return null;
    }
  },
  // Even a read shows that smaller epochs are over. A swap without a change does no more than that.
  onlyLooks: (input, output) => output.kind !== 'swapped' || (input.kind === 'swap' && output.epoch === input.epoch),
  key: String,
};

function reached(state: number, epoch: number): number | null {
  return epoch >= state ? epoch : null;
}
