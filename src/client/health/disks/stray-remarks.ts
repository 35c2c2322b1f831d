/** Names the partitions that brokers have set aside. Deleted topics leave them too, so they are no problem. Pure. */
import { counted } from '../../../base/text/sentences.ts';
import type { BrokerDescription } from '../../../schema/commands/commands.ts';

export function strayRemarks(brokers: readonly BrokerDescription[]): string[] {
  return brokers.flatMap(({ brokerId, strayPartitions }) => {
    if (strayPartitions === undefined) return [];
    const { count, names } = strayPartitions;
    const more = count > names.length ? ` and ${count - names.length} more` : '';
    const what = `broker ${brokerId} has ${counted(count, 'partition')} in folders named *-stray, which no client can read`;
    return `${what}: ${names.join(', ')}${more} (docs/directories.md, "Stray partitions")`;
  });
}
