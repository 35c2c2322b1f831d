/** Names what unfinished moves between disks have left behind, and what to do about it. Pure. */
import { counted } from '../../../base/text/sentences.ts';
import type { BrokerDescription } from '../../../schema/commands/commands.ts';

export function pausedRetentionText(brokerId: number): string {
  const what = `broker ${brokerId} needs a restart, because a move between its disks was stopped, or its topic was deleted meanwhile`;
  const why = 'Until then, it applies neither retention nor compaction to a partition of that name';
  return `${what}. ${why}. Kafka has this fault after every such deletion, and up to 4.1 after every stop`;
}

export function deadCopyMessages({ brokerId, diskSpace }: BrokerDescription): readonly string[] {
  return (diskSpace?.directories ?? []).flatMap(({ path, deadCopies }) => {
    if (deadCopies === undefined) return [];
    const { count, names } = deadCopies;
    const which = `${names.join(', ')}${count > names.length ? ` and ${count - names.length} more` : ''}`;
    const what = `broker ${brokerId} has an unfinished copy beside ${counted(count, 'replica')} in ${path} (${which}), and Kafka cannot start with that`;
    const byNode = 'If quorate server runs this broker, restart the node, which sets such copies aside';
    const byHand = `Otherwise stop the broker, move the folders *-future of these partitions out of ${path}, and start it`;
    return `${what}. ${byNode}. ${byHand}`;
  });
}
