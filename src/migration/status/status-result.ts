/** Turns the status of a migration into the yes or no of `quorate adopt --status`. Pure. */
import { usageError } from '../../base/common-errors.ts';
import { isLasting } from '../verdict.ts';
import type { MigrationStatus } from './migration-description.ts';

/** The options `--id` and `--wait`. */
export interface StatusQuery {
  readonly id?: number;
  readonly wait?: number | true;
}

/**
 * Why the result is no. With `--id` the check is about that node, and with `--wait` alone about the whole cluster.
 * Otherwise it is about the next node, as long as there is one. Throws INVALID_ARGUMENT if no voter has the id.
 */
export function problemOf(status: MigrationStatus, { id, wait }: StatusQuery): string | undefined {
  const nodeId = id ?? (wait === undefined ? status.nextId : null);
  if (status.phase === 'unknown')
    return status.nodes.find(({ problem }) => problem !== null)?.problem ?? 'no controller runs';
  if (nodeId === null || status.leaderId === null) return status.pending[0];
  const node = status.nodes.find((each) => each.id === nodeId);
  if (node !== undefined) return node.objections[0]?.message;
  const voters = status.nodes.map((each) => each.id).join(', ');
  throw usageError(
    `no voter has the id ${nodeId}; the voters are ${voters}. A node with only a broker needs no adoption`,
  );
}

/** What `--wait` waits for; undefined: the result is yes, or waiting would not change it. */
export function awaitedProblem(status: MigrationStatus, query: StatusQuery): string | undefined {
  const objections = status.nodes.find(({ id }) => id === query.id)?.objections ?? [];
  const isFutile = status.verdict?.obstacles.some(isLasting) === true || objections.some((each) => each.isLasting);
  return isFutile ? undefined : problemOf(status, query);
}
