/** `quorate storage …`: works like Kafka's storage tool, offline, on directories of this machine. */

import { randomUuid } from '../../base/uuid.ts';
import type { FormatPlan } from '../../directories/format-plan.ts';
import { metadataVersionName } from '../../metadata/metadata-versions.ts';
import { formatDirectories } from '../../node/maintenance/storage/format-directories.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf, offline } from '../command.ts';
import { NODE } from '../options.ts';
import { FORMAT } from './format-options.ts';
import { OK_TO_REMOVE_COMMAND } from './ok-to-remove-command.ts';
import { info } from './storage-info.ts';
import { REPAIR, repair } from './storage-repair-command.ts';

export const STORAGE_COMMANDS = group(
  offline(command('random-uuid', 'print a new cluster id', [], printRandomUuid)),
  offline(command('info', "show which cluster and node a node's directories belong to", [NODE], info)),
  command('format', "format a node's directories before its first start", FORMAT, format),
  OK_TO_REMOVE_COMMAND,
  command(
    'repair',
    "move a damaged controller's files aside, so that it copies the metadata from the leader; it has no vote until you run quorum replace-controller",
    REPAIR,
    repair,
  ),
);

function printRandomUuid({ io, print }: CliContext): void {
  const uuid = randomUuid(io.random);
  print({ uuid }, () => [uuid]);
}

async function format({ io, print }: CliContext, flags: OptionsOf<typeof FORMAT>): Promise<void> {
  const { controller, dataDirs, alreadyFormatted } = await formatDirectories(io, flags);
  const isDry = flags.dryRun === true;
  const all = controller === null ? dataDirs : [controllerData(controller, isDry), ...dataDirs];
  const lines = [
    ...(controller === null ? [] : [controllerText(controller, isDry)]),
    ...dataDirs.map(({ dir }) =>
      isDry
        ? `${dir} can be formatted for the Kafka broker.`
        : `Formatting data directory ${dir} for the Kafka broker.`,
    ),
  ];
  print(isDry ? { formatted: [], wouldBeFormatted: all } : { formatted: all, alreadyFormatted }, () =>
    lines.length === 0 ? ['All of the log directories are already formatted.'] : lines,
  );
}

function controllerData(plan: FormatPlan, isDry: boolean): object {
  const { dir, clusterId, nodeId, directoryId, metadataVersion, voters } = plan;
  const release = metadataVersionName(metadataVersion);
  if (isDry) return { dir, clusterId, nodeId, metadataVersion, release };
  return { dir, clusterId, nodeId, directoryId, metadataVersion, release, voters };
}

function controllerText({ dir, dirKind, nodeId, clusterId, metadataVersion }: FormatPlan, isDry: boolean): string {
  const release = metadataVersionName(metadataVersion);
  return isDry
    ? `${dir} can be formatted for node ${nodeId} of cluster ${clusterId} with metadata.version ${release}.`
    : `Formatting ${dirKind} ${dir} with metadata.version ${release}.`;
}
