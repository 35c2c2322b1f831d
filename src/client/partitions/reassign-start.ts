/** Starts the reassignments of a plan that has been checked. */
import { QuorateError } from '../../base/error.ts';
import type { Admin } from '../admin.ts';
import { type Difference, nameOf, reassign } from './described-partitions.ts';

/** Throws if the controller rejects a partition. The others are moved all the same. */
export async function startReassignment(
  admin: Admin,
  differences: readonly Difference[],
  allowsOtherFactor: boolean,
): Promise<void> {
  const moves = differences.map(({ to, ...partition }) => ({ ...partition, replicas: to }));
  const results = await reassign(admin, moves, allowsOtherFactor);
  const refused = results.flatMap(({ failure, ...one }) => (failure === null ? [] : [{ ...one, failure }]));
  const [first] = refused;
  if (first === undefined) return;
  const lines = refused.map((one) => `${nameOf(one)}: ${one.failure.message}`);
  const others = differences.length - refused.length;
  const rest = others === 0 ? 'nothing was changed' : `the other ${others} partition(s) are being moved`;
  throw new QuorateError(first.failure.code, [`Error reassigning partition(s); ${rest}:`, ...lines].join('\n'));
}
