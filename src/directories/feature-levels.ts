/** Reads feature levels from the command line: `name=level`, or a release of Kafka. */

import { usageError } from '../base/common-errors.ts';
import {
  ELIGIBLE_LEADER_REPLICAS,
  ELR_FEATURE,
  levelsOfRelease,
  METADATA_VERSION,
  NEWEST_METADATA_VERSION,
  OLDEST_METADATA_VERSION,
  SUPPORTED_FEATURES,
} from '../metadata/features.ts';
import {
  DEFAULT_METADATA_VERSION,
  findMetadataVersion,
  levelText,
  metadataVersionName,
} from '../metadata/metadata-versions.ts';

/** Reads `name=level`. Each feature may occur once. */
export function readFeatures(texts: readonly string[]): ReadonlyMap<string, number> {
  const levels = new Map<string, number>();
  for (const text of texts) {
    const [name, level] = readFeature(text);
    if (levels.has(name)) throw usageError(`Feature ${name} was specified more than once`);
    levels.set(name, level);
  }
  return levels;
}

/** The levels of a new cluster: those of the release, overridden by single features. */
export function firstLevels(
  releaseVersion: string | undefined,
  features: readonly string[],
): ReadonlyMap<string, number> {
  const given = readFeatures(features);
  const byFeature = given.get(METADATA_VERSION);
  if (releaseVersion !== undefined && byFeature !== undefined)
    throw usageError('Use --release-version instead of --feature metadata.version=X to avoid ambiguity');
  const version = releaseVersion === undefined ? DEFAULT_METADATA_VERSION : readRelease(releaseVersion);
  const metadataVersion = byFeature ?? version;
  const levels = new Map([[METADATA_VERSION, metadataVersion], ...levelsOfRelease(metadataVersion), ...given]);
  if ((levels.get(ELR_FEATURE) ?? 0) > 0 && metadataVersion < ELIGIBLE_LEADER_REPLICAS) {
    const needed = `metadata.version ${levelText(METADATA_VERSION, ELIGIBLE_LEADER_REPLICAS)}`;
    throw usageError(`${ELR_FEATURE} needs ${needed} or later. Give --release-version 4.0 or a later one`);
  }
  return levels;
}

/** For a controller that cannot know the release of its brokers; null: the options choose the levels. */
export function defaultLevelsNote(releaseVersion: string | undefined, features: readonly string[]): string | null {
  if (releaseVersion !== undefined || readFeatures(features).has(METADATA_VERSION)) return null;
  const levels = firstLevels(releaseVersion, features);
  const off = [...levelsOfRelease(NEWEST_METADATA_VERSION).keys()].filter((name) => levels.get(name) === 0);
  const release = metadataVersionName(DEFAULT_METADATA_VERSION);
  const what = `a new cluster begins with the levels of Kafka ${release}, so these features are off: ${off.join(', ')}`;
  const how = 'give all controllers --release-version with the release of your oldest broker';
  return `${what}. To have them from the start, ${how}. Or run \`quorate features upgrade\` later`;
}

/** The metadata.version of a release such as 3.9 or 3.9-IV0. */
export function readRelease(release: string): number {
  const supported = `${metadataVersionName(OLDEST_METADATA_VERSION)} to ${metadataVersionName(NEWEST_METADATA_VERSION)}`;
  const version = findMetadataVersion(release);
  if (version === null)
    throw usageError(`Unknown metadata.version ${release}. Supported metadata.version are ${supported}`);
  if (version.level < OLDEST_METADATA_VERSION)
    throw usageError(`metadata.version ${version.name} is too old. Supported metadata.version are ${supported}`);
  return version.level;
}

function readFeature(text: string): [string, number] {
  const match = /^\s*([^=]+?)\s*=\s*(\d{1,5})\s*$/.exec(text);
  if (match === null)
    throw usageError(`Feature '${text}' cannot be read: write name=level, such as metadata.version=21`);
  const [, name = '', level = ''] = match;
  const range = SUPPORTED_FEATURES.get(name);
  if (range === undefined) {
    throw usageError(
      `Unsupported feature: ${name}. Supported features are: ${[...SUPPORTED_FEATURES.keys()].join(', ')}`,
    );
  }
  const { min, max } = range;
  if (Number(level) < min || Number(level) > max) {
    const supported = min === max ? `level is ${min}` : `levels are ${min} to ${max}`;
    throw usageError(`Unsupported level ${level} of feature ${name}. Supported ${supported}`);
  }
  return [name, Number(level)];
}
