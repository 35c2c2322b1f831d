/** Makes `partitions reassign` respect the free space of the brokers. */

import type { Admin } from '../../client/admin.ts';
import { type BrokerQueryOptions, diskRequests } from '../../client/broker-requests.ts';
import { ClusterSpace } from '../../client/moves/cluster-space.ts';
import type { Shortage } from '../../planner/broker-space.ts';
import { Layout } from '../../planner/layout.ts';
import { type PlanBroker, planAtOnce } from '../../planner/plan-moves.ts';
import type { BrokerPlace, PartitionReplicas } from '../../planner/plan-reassignment.ts';
import type { CliIo } from '../cli-io.ts';
import { type Difference, nameOf } from './described-partitions.ts';

type Copies = readonly Pick<Difference, 'topic' | 'partition' | 'copiedTo'>[];

/** Throws if the copies do not fit. Warns if that is not known. */
export async function checkSpace(io: CliIo, admin: Admin, options: BrokerQueryOptions, copies: Copies): Promise<void> {
  if (copies.every(({ copiedTo }) => copiedTo.length === 0)) return;
  const names = copies.map(nameOf);
  const space = await ClusterSpace.read(admin, diskRequests(io, admin, options), names, new Set(names));
  space.rejectIfShort(shortagesOf(space, copies));
  warnIfUnchecked(io, space, copies);
}

/**
 * Returns `proposed` if it fits, or else a plan that weighs the partitions by their sizes and uses only free space.
 * Throws if the replicas that must move do not fit.
 */
export async function fittingPlan(
  io: CliIo,
  admin: Admin,
  options: BrokerQueryOptions,
  brokers: readonly BrokerPlace[],
  current: readonly PartitionReplicas[],
  proposed: readonly PartitionReplicas[],
): Promise<readonly PartitionReplicas[]> {
  const copies = proposed.map((one, at) => ({
    ...one,
    copiedTo: one.replicas.filter((id) => !current[at]?.replicas.includes(id)),
  }));
  if (copies.every(({ copiedTo }) => copiedTo.length === 0)) return proposed;
  const space = await ClusterSpace.read(admin, diskRequests(io, admin, options), current.map(nameOf));
  warnIfUnchecked(io, space, copies);
  if (shortagesOf(space, copies).length === 0) return proposed;

  const layout = new Layout(current.length);
  for (const one of current) layout.add({ replicas: one.replicas, bytes: space.sizeOf(nameOf(one)) ?? 0 });
  const roles = [
    ...layout.brokerIds.map((brokerId): PlanBroker => ({ brokerId, rack: null, role: 'drain' })),
    ...brokers.map((broker): PlanBroker => ({ ...broker, role: 'target', space: space.of(broker.brokerId) })),
  ];
  const plan = planAtOnce(layout, roles, { balance: true });
  space.rejectIfShort(plan.shortages);
  io.err(
    'note: an equal number of replicas on each broker does not fit on the disks, so the plan goes by their sizes\n',
  );
  return current.map(({ topic, partition }, at) => ({ topic, partition, replicas: plan.replicasOf(at) }));
}

function warnIfUnchecked(io: CliIo, space: ClusterSpace, copies: Copies): void {
  for (const note of space.uncheckedNotes(copies.flatMap(({ copiedTo }) => copiedTo))) io.err(`warning: ${note}\n`);
}

/** Leaves no bookings behind. */
function shortagesOf(space: ClusterSpace, copies: Copies): readonly Shortage[] {
  const receivers = [...new Set(copies.flatMap(({ copiedTo }) => copiedTo))].sort((a, b) => a - b);
  return receivers.flatMap((brokerId) => {
    const broker = space.of(brokerId);
    if (broker === undefined) return [];
    const names = copies.filter(({ copiedTo }) => copiedTo.includes(brokerId)).map(nameOf);
    const bookings = names.map((name) => broker.book(space.sizeOf(name) ?? 0, name));
    const shortages = broker.shortagesOf(bookings);
    for (const booking of bookings) broker.release(booking);
    return shortages;
  });
}
