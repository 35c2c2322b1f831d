/** `quorate snapshot restore`: formats a controller's directory with the metadata of a lost quorum. */
import { readdirSync } from 'node:fs';
import { InvalidArgumentError } from '@commander-js/extra-typings';
import { epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import { LOCK_FILE } from '../../engine/storage/layout.ts';
import { baseOf } from '../../engine/storage/saved-snapshot.ts';
import { missingSecrets, removalOf, secretText } from '../../metadata/record-secrets.ts';
import { summaryOf } from '../../metadata/state-summary.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { stateError } from '../errors.ts';
import { isDirectory } from '../new-file.ts';
import { argument, NODE, option } from '../options.ts';
import { refuseIfLed } from '../quorum/living-quorum.ts';
import { readNode } from '../read-config.ts';
import { checkWritable, formatNode } from '../storage/format-node.ts';
import { FIRST_VOTERS, planFormat } from '../storage/format-plan.ts';
import { contentText } from '../storage/state-text.ts';
import { lacksSecrets, readSavedFile } from './saved-file.ts';

export const RESTORE = [
  argument('<file>', 'the saved file, the same for every controller'),
  NODE,
  option('-t, --cluster-id <id>', "the old cluster's id, so that its brokers can rejoin"),
  ...FIRST_VOTERS,
  option(
    '--above <offset-epoch>',
    'last known position of the old cluster, if it was recovered or restored after the file was saved',
    position,
  ),
  option(
    '--without-secrets',
    'accept a file that lacks passwords because a user with the role readOnly saved it; set them again afterwards',
  ),
  option('--dry-run', 'check everything, write nothing'),
] as const;

/** An empty directory may have these: the lock file of a command that found nothing, and what a new file system has. */
const OF_AN_EMPTY_DIRECTORY: readonly string[] = [LOCK_FILE, 'lost+found'];

function position(text: string): OffsetAndEpoch {
  const [, at, ofEpoch] = /^(\d{1,15})-(\d{1,9})$/.exec(text) ?? [];
  if (at === undefined) throw new InvalidArgumentError('allowed: an offset and an epoch, such as 1048724-1003');
  return { offset: offset(Number(at)), epoch: epoch(Number(ofEpoch)) };
}

export async function restore(
  { io, print }: CliContext,
  options: OptionsOf<typeof RESTORE>,
  file: string,
): Promise<void> {
  const saved = readSavedFile(file);
  const missing = missingSecrets(saved.state);
  if (missing.length > 0 && options.withoutSecrets !== true) {
    const todo = 'use a file saved with the role admin, or add --without-secrets and set them again afterwards';
    throw lacksSecrets(file, missing.map(secretText), todo);
  }
  const toSet = missing.length === 0 ? [] : [`Set these again afterwards: ${missing.map(secretText).join(', ')}.`];
  for (const secret of missing) saved.state.apply(removalOf(secret), saved.state.appliedEndOffset);
  const node = readNode(io, options);
  const { metadataVersion } = summaryOf(saved.state);
  const plan = { ...planFormat(options, node, io.random), metadataVersion };
  if (isDirectory(plan.dir) && readdirSync(plan.dir).some((name) => !OF_AN_EMPTY_DIRECTORY.includes(name))) {
    const what = `${plan.dir} is not empty`;
    throw stateError(`${what}: a restore never overwrites; move it away, or choose another dir`);
  }
  await refuseIfLed(io, options, node, {
    clusterId: plan.clusterId,
    todo: 'a restore would undo all changes since this file was saved. For a lost disk, see docs/change-the-quorum.md; to restore the whole cluster, stop every controller first',
  });
  const base = baseOf(saved, options.above ?? null);
  if (options.dryRun === true) {
    checkWritable(plan.dir);
    const data = { dir: plan.dir, nodeId: plan.nodeId, from: saved.id, base: base.id, dryRun: true };
    print(data, () => [
      `${plan.dir} can be formatted for controller ${plan.nodeId} with ${contentText(saved.state)}.`,
      ...toSet,
    ]);
    return;
  }
  formatNode(plan, io.wallMs(), { base });
  const { dir, clusterId, nodeId, directoryId, voters } = plan;
  const data = { dir, clusterId, nodeId, directoryId, metadataVersion, voters, from: saved.id, base: base.id };
  const ids = (voters ?? []).map(({ id }) => id).join(', ');
  print(data, () => [
    `Formatted ${dir} for controller ${nodeId} with ${contentText(saved.state)}.`,
    `The log begins at offset ${base.id.offset}, epoch ${base.id.epoch}; voters: ${ids}.`,
    'Restore the same file on every voter, then start them. The old controllers must not run any more.',
    'Restart brokers that registered after the file was saved.',
    ...toSet,
  ]);
}
