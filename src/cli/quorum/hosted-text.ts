/** The warnings of the command that unregisters a broker. */
import type { HostedReplicas } from '../../client/partitions/hosted-replicas.ts';

/** Maximum number of partitions that a sentence names. */
const MAX_NAMES = 10;

/** What unregistering the broker means for its replicas; empty if it has none. */
export function hostedLines(brokerId: number, hosted: HostedReplicas | string): readonly string[] {
  if (typeof hosted === 'string') return [`it is not known whether broker ${brokerId} still has replicas: ${hosted}`];
  const { replicas, lastInSync } = hosted;
  if (replicas.length === 0) return [];
  return [
    `broker ${brokerId} still has ${replicas.length} replica(s): ${listed(replicas)}`,
    `they stay assigned to it, and out of sync, until you move them with quorate brokers decommission ${brokerId}`,
    ...(lastInSync.length === 0
      ? []
      : [
          `${lastInSync.length} partition(s) have no other replica in sync, and are offline without it: ${listed(lastInSync)}`,
        ]),
  ];
}

function listed(names: readonly string[]): string {
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return `${names.slice(0, MAX_NAMES).join(', ')}${more}`;
}
