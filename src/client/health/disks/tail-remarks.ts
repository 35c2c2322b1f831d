/** Names the tails that nodes have saved, or could not save. The cluster works, so they are no problem. Pure. */
import { counted } from '../../../base/text/sentences.ts';
import type { BrokerDescription } from '../../../schema/commands/commands.ts';

export function tailRemarks(brokers: readonly BrokerDescription[]): string[] {
  return brokers.flatMap(({ brokerId, savedTails }) => {
    if (savedTails === undefined) return [];
    const { fileCount, files, unsavedCount, unsaved } = savedTails;
    const what = `broker ${brokerId} had messages that the next leader lacks`;
    return [
      ...remarkOf(`${what}, and its node has saved them in ${counted(fileCount, 'file')}`, files, fileCount),
      ...remarkOf(`${what}, and its node could not save ${counted(unsavedCount, 'tail')}`, unsaved, unsavedCount),
    ];
  });
}

function remarkOf(what: string, names: readonly string[], count: number): readonly string[] {
  const more = count > names.length ? ` and ${count - names.length} more` : '';
  return count === 0 ? [] : [`${what}: ${names.join(', ')}${more} (docs/saved-tails.md)`];
}
