/** `quorate snapshot restore`: formats a controller's directory with the metadata of a lost quorum. */

import { InvalidArgumentError } from '@commander-js/extra-typings';
import { epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import { positionText } from '../../node/maintenance/backup/local-broker.ts';
import { restoreNode } from '../../node/maintenance/backup/restore-node.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { argument, idNumber, NODE, option } from '../options.ts';
import { restoredPartitionsText, TRUST_ISR } from '../restored-partitions.ts';
import { FIRST_VOTERS } from '../storage/format-options.ts';
import { contentText } from '../storage/state-text.ts';
import { restoredJobText } from '../unfinished-moves.ts';
import { ALLOW_OLDER } from './allow-older.ts';

export const RESTORE = [
  argument('[file]', 'a saved snapshot; restore the same file on every controller'),
  option(
    '--from-brokers <directory...>',
    "instead of a file, restore the newest copy of the metadata that is found in these brokers' directories",
  ),
  option('--without-brokers <id,…>', 'with --from-brokers: continue without the copies of these brokers', brokerIds),
  option(
    '--history-of <id>',
    "with --from-brokers: if the brokers' copies have diverged, keep the history of this broker",
    idNumber,
  ),
  NODE,
  option(
    '-t, --cluster-id <id>',
    "the old cluster's id; needed if the file was saved by an earlier release and does not contain it",
  ),
  option('--change-cluster-id', "accept a different cluster id; the old cluster's brokers then cannot join"),
  ...FIRST_VOTERS,
  option(
    '--above <offset-epoch>',
    "start the new log above this position, such as 1048724-1003; give the old cluster's last known " +
      'offset and epoch if that cluster was recovered or restored after the file was saved',
    position,
  ),
  option('--without-secrets', 'accept metadata that lacks passwords; set them again afterwards'),
  ALLOW_OLDER,
  TRUST_ISR,
  option('--dry-run', 'check everything, write nothing'),
] as const;
type RestoreOptions = OptionsOf<typeof RESTORE>;

function position(text: string): OffsetAndEpoch {
  const [, at, ofEpoch] = /^(\d{1,15})-(\d{1,9})$/.exec(text) ?? [];
  if (at === undefined) throw new InvalidArgumentError('allowed: an offset and an epoch, such as 1048724-1003');
  return { offset: offset(Number(at)), epoch: epoch(Number(ofEpoch)) };
}

function brokerIds(text: string): readonly number[] {
  return text.split(',').map(idNumber);
}

export async function restore(
  { io, print }: CliContext,
  options: RestoreOptions,
  file: string | undefined,
): Promise<void> {
  const { source, plan, base, secretsToSet } = await restoreNode(io, options, file);
  const { state } = source;
  const toSet = secretsToSet.length === 0 ? [] : [`Set these again afterwards: ${secretsToSet.join(', ')}.`];
  const { dir, nodeId, directoryId, metadataVersion, voters } = plan;
  const data = { dir, clusterId: plan.clusterId, nodeId, from: source.end, base, ...source.data };
  const begins = `at ${positionText(base)}; voters: ${(voters ?? []).map(({ id }) => id).join(', ')}.`;
  if (options.dryRun === true) {
    print({ ...data, dryRun: true }, () => [
      ...source.lines,
      `${dir} can be formatted for controller ${nodeId} with ${contentText(state)}.`,
      `The log would begin ${begins}`,
      ...restoredJobText(state),
      ...toSet,
    ]);
    return;
  }
  print({ ...data, directoryId, metadataVersion, voters }, () => [
    ...source.lines,
    `Formatted ${dir} for controller ${nodeId} with ${contentText(state)}.`,
    `The log begins ${begins}`,
    ...source.nextSteps,
    ...restoredPartitionsText(state, options),
    ...restoredJobText(state),
    ...toSet,
  ]);
}
