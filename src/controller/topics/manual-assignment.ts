/** Checks replica lists that a user gave instead of letting the controller place replicas. */

import { type Failure, failure } from '../../base/error.ts';
import { decommissionProblem } from '../../metadata/moves/move-tables.ts';
import { replicaListProblem } from '../../metadata/partitions/reassignment-checks.ts';
import { whyOffline } from '../../metadata/partitions/replica-availability.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';

/** Partition ids with their replica lists, as in a request. */
export type Assignments = readonly { readonly partition: number; readonly replicas: readonly number[] }[];

/** The lists in partition order, or what is wrong with them. The partitions must be 0 … n − 1. */
export function orderAssignments(assignments: Assignments): readonly (readonly number[])[] | Failure {
  const lists: (readonly number[])[] = [];
  const sorted = [...assignments].sort((a, b) => a.partition - b.partition);
  for (const [expected, { partition, replicas }] of sorted.entries()) {
    if (partition !== expected) {
      return bad(
        partition === expected - 1
          ? `partition ${partition} is assigned twice`
          : `the partitions must be 0 to ${assignments.length - 1}, but ${expected} is missing`,
      );
    }
    lists.push(replicas);
  }
  return lists.length === 0 ? bad('the assignment names no partition') : lists;
}

/**
 * What is wrong with the replica lists of partitions `first` …, or null. Each list needs `replicationFactor` different
 * registered brokers (null: as many as the first list), and one of them must be active.
 */
export function assignmentProblem(
  state: ReadonlyState,
  lists: readonly (readonly number[])[],
  first: number,
  replicationFactor: number | null,
): Failure | null {
  const wanted = replicationFactor ?? lists[0]?.length ?? 0;
  for (const [index, replicas] of lists.entries()) {
    const problem = listProblem(state, replicas, wanted);
    if (problem !== null) return bad(`partition ${first + index}: ${problem}`);
  }
  return null;
}

function listProblem(state: ReadonlyState, replicas: readonly number[], wanted: number): string | null {
  if (replicas.length > 0 && replicas.length !== wanted)
    return `${replicas.length} replica(s) where the others have ${wanted}`;
  const problem = replicaListProblem(state.brokers, replicas) ?? decommissionProblem(state, replicas);
  if (problem !== null) return problem;
  if (replicas.every((broker) => whyOffline(state.brokers.get(broker)) !== null)) {
    return `all of its brokers (${replicas.join(', ')}) are fenced or shutting down, so none could lead`;
  }
  return null;
}

function bad(what: string): Failure {
  return failure('INVALID_REPLICA_ASSIGNMENT', what);
}
