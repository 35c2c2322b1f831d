/** Says that deleted topics are still on the disks, which they would not be on Kafka. Pure. */
import { bytesText } from '../../../base/text/amount-text.ts';
import { counted } from '../../../base/text/sentences.ts';
import type { CheckHealthReply } from '../../../schema/commands/commands.ts';

export function keptRemarks({ keptTopics = 0, keptBytes = 0 }: CheckHealthReply): string[] {
  if (keptTopics === 0) return [];
  const what = `the nodes still keep the files of ${counted(keptTopics, 'deleted topic')} (${bytesText(keptBytes)})`;
  return [`${what}. To restore or purge a topic, see: quorate topics kept`];
}
