/** `quorate features …`: shows and changes feature levels, with the flags and text of Kafka's tool. */

import { usageError } from '../../base/common-errors.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import { mayTurnOnElr, updateFeatures } from '../../client/minimums/common-minimum.ts';
import { readFeatures, readRelease } from '../../directories/feature-levels.ts';
import { ELR_FEATURE, levelsOfRelease, METADATA_VERSION } from '../../metadata/features.ts';
import { metadataVersionName } from '../../metadata/metadata-versions.ts';
import type { FeatureDescription, FeatureUpgradeType } from '../../schema/commands/features.ts';
import type { CliContext } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { ask, CONSISTENCY, type ReadOptions } from '../connection/consistency.ts';
import { confirmLosses, printLosses } from '../losses.ts';
import { gather, option, wholeNumber } from '../options.ts';

const LEVELS = [
  option('--release-version <release>', 'set all features to the levels of this Kafka release, such as 4.4'),
  option('--feature <name=level>', 'set one feature to this level; repeatable', gather),
  option('--dry-run', 'check whether the change is possible, and list what prevents it'),
] as const;
const UPGRADE = [
  ...LEVELS,
  YES,
  option(
    '--min-insync-replicas <n>',
    `min.insync.replicas for all brokers, when this turns on ${ELR_FEATURE} (default: the value that they use)`,
    wholeNumber(1, MAX_INT32),
  ),
  BROKER_COMMAND_CONFIG,
] as const;
const DOWNGRADE = [...LEVELS, YES, option('--unsafe', 'delete metadata that the lower level cannot hold')] as const;
type ChangeOptions = OptionsOf<typeof UPGRADE> & OptionsOf<typeof DOWNGRADE>;

export const FEATURES_COMMANDS = group(
  command('describe', 'show all features and their levels', [CONSISTENCY], describe),
  command('upgrade', 'raise feature levels, such as metadata.version', UPGRADE, (context, options) =>
    update(context, 'UPGRADE', options),
  ),
  command('downgrade', 'lower feature levels', DOWNGRADE, (context, options) =>
    update(context, options.unsafe === true ? 'UNSAFE_DOWNGRADE' : 'SAFE_DOWNGRADE', options),
  ),
);

async function describe({ io, print }: CliContext, options: ReadOptions): Promise<void> {
  const reply = await ask(io, options, { kind: 'DescribeFeatures' });
  const { features, endOffset } = reply;
  print({ features, endOffset }, () => features.map((feature) => featureText(feature, endOffset)));
}

/** The text and columns of Kafka's tool. */
function featureText({ name, minVersion, maxVersion, level }: FeatureDescription, endOffset: number): string {
  const text = (value: number): string => (name === METADATA_VERSION ? metadataVersionName(value) : String(value));
  const columns = [
    `Feature: ${name.padEnd(40)}`,
    `SupportedMinVersion: ${text(minVersion).padEnd(15)}`,
    `SupportedMaxVersion: ${text(maxVersion).padEnd(15)}`,
    `FinalizedVersionLevel: ${text(level).padEnd(15)}`,
    `Epoch: ${endOffset}`,
  ];
  return columns.join('  ');
}

async function update(
  { io, print }: CliContext,
  upgradeType: FeatureUpgradeType,
  options: ChangeOptions,
): Promise<void> {
  const levels = [...wantedLevels(options, upgradeType)].sort(([a], [b]) => (a < b ? -1 : 1));
  const updates = levels.map(([feature, maxVersionLevel]) => ({ feature, maxVersionLevel, upgradeType }));
  const validateOnly = options.dryRun === true;
  const requested = options.minInsyncReplicas ?? null;
  const update = { kind: 'UpdateFeatures', updates, validateOnly } as const;
  if (requested !== null && !mayTurnOnElr(update))
    throw usageError(`--min-insync-replicas only works together with turning on ${ELR_FEATURE}`);
  const warn = (text: string): void => io.err(`warning: ${text}\n`);
  const minimum = await withAdmin(io, options, async (admin) => {
    if (!validateOnly) await confirmLosses(io, admin, options, update);
    const common = await updateFeatures({ admin, io, options, warn }, update, requested);
    if (validateOnly) await printLosses(io, admin, update);
    return common;
  });
  const data = {
    features: Object.fromEntries(levels),
    ...(minimum === null ? {} : { minInsyncReplicas: minimum }),
    ...(validateOnly ? { dryRun: true } : {}),
  };
  const verb = upgradeType === 'UPGRADE' ? 'upgraded' : 'downgraded';
  print(data, () => [
    ...levels.map(([name, level]) => `${name} ${validateOnly ? 'can be' : 'was'} ${verb} to ${level}.`),
    ...(minimum === null ? [] : [minimumText(minimum, validateOnly)]),
  ]);
}

function minimumText(minimum: number, isDryRun: boolean): string {
  const what = `min.insync.replicas ${isDryRun ? 'would be' : 'is now'} ${minimum} for all brokers, whatever their own files say`;
  return `${what}. Topics keep the value that is set for them.${isDryRun ? ' Choose another one with --min-insync-replicas.' : ''}`;
}

function wantedLevels(options: ChangeOptions, type: FeatureUpgradeType): ReadonlyMap<string, number> {
  const { releaseVersion, feature = [] } = options;
  if (releaseVersion === undefined) {
    if (feature.length === 0) throw usageError('give --feature name=level, or --release-version');
    return readFeatures(feature);
  }
  if (feature.length > 0) throw usageError('give --release-version or --feature, not both');
  const metadataVersion = readRelease(releaseVersion);
  const others = [...levelsOfRelease(metadataVersion)].filter(([, level]) => level > 0 || type !== 'UPGRADE');
  return new Map([[METADATA_VERSION, metadataVersion], ...others]);
}
