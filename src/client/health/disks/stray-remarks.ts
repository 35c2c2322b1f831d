/** Names the partitions that brokers have set aside. Deleted topics leave them too, so they are no problem. Pure. */
import { counted } from '../../../base/text/sentences.ts';
import type { BrokerDescription } from '../../../schema/commands/commands.ts';

export function strayRemarks(brokers: readonly BrokerDescription[]): string[] {
  return brokers.flatMap(({ brokerId, strayPartitions }) => {
    if (strayPartitions === undefined) return [];
    const { count, names, areOfDeletedTopics } = strayPartitions;
    const more = count > names.length ? ` and ${count - names.length} more` : '';
    const which = `${names.join(', ')}${more}`;
    if (areOfDeletedTopics === true) {
      const what = `broker ${brokerId} was down when a topic was deleted, so it still has old copies of ${which}`;
      const todo = 'To free their space, remove its folders named *-stray';
      const kept =
        'While quorate topics kept lists the topic, that frees nothing until you also run quorate topics purge';
      return `${what}. That is normal, and no topic needs them. ${todo}. ${kept}`;
    }
    const what = `broker ${brokerId} has set aside its copies of ${counted(count, 'partition')} in folders named *-stray`;
    const cause = 'That is normal if the topic was deleted, or the replica moved, while the broker was down';
    return `${what}: ${which}. ${cause}. Before you remove them, see docs/directories.md, "Stray partitions"`;
  });
}
