/**
 * Finds the copies that a move between disks has left in the directory of their own replica. That happens when the
 * source has failed, and the broker has created the replica again at the target. Nothing writes to such a copy. At its
 * next start, the broker tries to give it the name of the replica's folder, and fails.
 */
import type { DeadCopies } from '../schema/commands/disk-space.ts';
import type { BrokerConnections } from './broker-connections.ts';
import { describeLogDirs } from './size-reader.ts';

const MAX_NAMED = 5;

/** By path, for the one broker of the login. It must list all its replicas. A running copy lies elsewhere. */
export async function deadCopies({ first }: BrokerConnections, _: null): Promise<ReadonlyMap<string, DeadCopies>> {
  const found = new Map<string, DeadCopies>();
  for (const { logDir, topics } of await describeLogDirs(first, null)) {
    const names = topics.flatMap(({ name, partitions }) => {
      const copied = new Set(partitions.filter((log) => log.isFutureKey).map((log) => log.partitionIndex));
      const beside = partitions.filter((log) => !log.isFutureKey && copied.has(log.partitionIndex));
      return beside.map((log) => `${name}-${log.partitionIndex}`);
    });
    if (names.length > 0) found.set(logDir, { count: names.length, names: names.sort().slice(0, MAX_NAMED) });
  }
  return found;
}
