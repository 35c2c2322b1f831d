/** What `empty-disk` prints at its end: the remaining steps of "Remove a disk" in the manual. */
import { firstNames } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import { isSameDirectory } from '../../brokers/directory-names.ts';
import type { Emptying } from '../../client/moves/empty-disk.ts';
import type { KeptTopic } from '../../schema/commands/kept-topics.ts';

const MAX_NAMED = 10;

/** `metadataDirectory` null: it is not known. */
export function removalLines(
  emptying: Emptying,
  metadataDirectory: string | null,
  kept: readonly KeptTopic[],
): readonly string[] {
  const { brokerId, paths } = emptying;
  const named = paths.join(', ');
  const check = `quorate storage ok-to-remove ${paths.map(shellWord).join(' ')} -c server.properties --lift-cordon`;
  const steps = [
    `Stop the node, once this says yes: quorate cluster ok-to-stop --id ${brokerId} --wait`,
    `On its machine, this must say yes: ${check}`,
    `Take ${named} out of log.dirs, and start the node.`,
  ];
  return [
    `Broker ${brokerId} has no replicas in ${named}.`,
    ...metadataLines(paths, metadataDirectory),
    ...keptLines(emptying, kept),
    'To remove the disk:',
    ...steps.map((step, at) => `  ${at + 1}. ${step}`),
  ];
}

export function metadataText(directory: string | null): string {
  return directory === null
    ? "The broker does not say where the node's metadata is. It is in the directory that has any folder __cluster_metadata-*."
    : `The node's metadata is in ${directory}.`;
}

function metadataLines(paths: readonly string[], directory: string | null): readonly string[] {
  if (directory === null || !paths.some((path) => isSameDirectory(path, directory))) return [];
  const how = 'see docs/directories.md#move-the-metadata-to-another-disk';
  return [`The node's metadata is still in ${directory}. Move it while the node is stopped: ${how}`];
}

/** A node of release 0.9.0 does not report the directories, so its files may be in any. */
function keptLines({ brokerId, paths }: Emptying, kept: readonly KeptTopic[]): readonly string[] {
  const isThere = ({ brokerIds, directories = [] }: KeptTopic): boolean => {
    const own = directories.filter((directory) => directory.brokerId === brokerId);
    if (own.length === 0) return brokerIds.includes(brokerId);
    return own.some((directory) => paths.some((path) => isSameDirectory(path, directory.path)));
  };
  const names = [...new Set(kept.filter(isThere).map(({ name }) => name))];
  if (names.length === 0) return [];
  return [
    `The files of these deleted topics are kept there, and do not move: ${firstNames(names, MAX_NAMED)}.`,
    'If you restore one, its replicas return to this disk, so then run this command again. Otherwise, see: quorate topics purge',
  ];
}
