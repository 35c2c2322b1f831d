/** Says how far reassignments have come. */
import { isDeepStrictEqual } from 'node:util';
import type { Admin } from '../admin.ts';
import {
  comingReplicas,
  describedPartitions,
  isMoving,
  mapPartitions,
  movingPartitions,
  type NamedPartition,
  nameOf,
  type PartitionReplicas,
} from './described-partitions.ts';

/** `other-replicas`: the partition neither has the wanted replicas, nor is being moved to them. */
export type ReassignmentState = 'in-progress' | 'completed' | 'other-replicas' | 'missing';

export interface Verified {
  readonly wanted: PartitionReplicas;
  readonly now: NamedPartition | undefined;
  readonly state: ReassignmentState;
}

/** Compares each partition of a plan with the cluster, and keeps what `convert` makes of that. */
export function verifyPlan<R>(
  admin: Admin,
  plan: readonly PartitionReplicas[],
  convert: (verified: Verified) => R,
): Promise<readonly R[]> {
  return mapPartitions(
    admin,
    plan,
    (wanted, now) => convert({ wanted, now, state: stateOf(wanted.replicas, now) }),
    true,
  );
}

/** A move also ends when it is cancelled, or its topic is deleted. */
export interface EndedMove {
  readonly before: NamedPartition;
  readonly state: ReassignmentState;
}

/** The partitions that are being moved now, and those of `earlier` that no longer are. */
export async function listMoves(
  admin: Admin,
  earlier: readonly NamedPartition[],
): Promise<{ readonly moving: readonly NamedPartition[]; readonly ended: readonly EndedMove[] }> {
  const described = await describedPartitions(admin, [...(await movingPartitions(admin)), ...earlier], true);
  const ended = earlier.flatMap((before) => {
    const now = described.get(nameOf(before));
    return now !== undefined && isMoving(now) ? [] : [{ before, state: stateOf(comingReplicas(before), now) }];
  });
  return { moving: [...described.values()].filter(isMoving), ended };
}

function stateOf(wanted: readonly number[], now: NamedPartition | undefined): ReassignmentState {
  if (now === undefined) return 'missing';
  if (!isDeepStrictEqual(comingReplicas(now), wanted)) return 'other-replicas';
  return isMoving(now) ? 'in-progress' : 'completed';
}
