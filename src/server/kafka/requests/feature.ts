/** Features: the levels that the controllers support, the finalized levels, and changes of these. */

import { type Failure, failure } from '../../../base/error.ts';
import { KRAFT_VERSION, METADATA_VERSION, QUORATE_VERSION, SUPPORTED_FEATURES } from '../../../metadata/features.ts';
import type { ResponseFields } from '../../../net/kafka/wire/apis.ts';
import type { FeatureUpgradeType } from '../../../schema/commands/features.ts';
import { problemOf } from '../errors.ts';
import { type Context, type Handler, run } from '../serving.ts';

const UPGRADE_TYPES: Readonly<Record<number, FeatureUpgradeType>> = {
  1: 'UPGRADE',
  2: 'SAFE_DOWNGRADE',
  3: 'UNSAFE_DOWNGRADE',
};

export const updateFeatures: Handler<'UpdateFeatures'> = ({ body, apiVersion }, context, sendResponse) => {
  const updates = body.featureUpdates.flatMap(({ feature, maxVersionLevel, upgradeType, allowDowngrade }) => {
    const type = apiVersion === 0 && allowDowngrade ? 'SAFE_DOWNGRADE' : UPGRADE_TYPES[upgradeType];
    return type === undefined ? [] : [{ feature, maxVersionLevel, upgradeType: type }];
  });
  const respond = (why: Failure): void => {
    const problem = problemOf(why);
    // Up to version 1, the response has a result for each feature.
    sendResponse({ ...problem, results: body.featureUpdates.map(({ feature }) => ({ feature, ...problem })) });
  };
  const command = { kind: 'UpdateFeatures', updates, validateOnly: body.validateOnly } as const;
  if (updates.length === body.featureUpdates.length) run(context, command, (_reply, problem) => respond(problem));
  else respond(failure('INVALID_UPDATE_VERSION', 'the upgrade type is not known'));
};

/** The features in the response to ApiVersions, which every client requests first. */
export function reportedFeatures({ service }: Context, apiVersion: number): Partial<ResponseFields<'ApiVersions'>> {
  const { levels, endOffset } = service.finalizedFeatures();
  const kraft = SUPPORTED_FEATURES.get(KRAFT_VERSION)?.max ?? 0;
  return {
    supportedFeatures: [...SUPPORTED_FEATURES]
      .filter(([name]) => name !== QUORATE_VERSION)
      // Up to version 3, clients treat 0 as an error.
      .filter(([, { min }]) => apiVersion > 3 || min > 0)
      .map(([name, { min, max }]) => ({ name, minVersion: min, maxVersion: max })),
    finalizedFeaturesEpoch: endOffset,
    finalizedFeatures: [...levels.filter(([name]) => name !== QUORATE_VERSION), [KRAFT_VERSION, kraft] as const].map(
      ([name, level]) => ({
        name,
        minVersionLevel: level,
        maxVersionLevel: level,
      }),
    ),
  };
}

/**
 * The highest metadata.version of each Kafka release whose brokers could connect. Later releases can read everything
 * that is written.
 */
const HIGHEST_METADATA_VERSIONS: Readonly<Record<string, number>> = {
  '3.3': 7,
  '3.4': 8,
  '3.5': 11,
  '3.6': 14,
  '3.7': 19,
  '3.8': 20,
  '3.9': 21,
  '4.0': 25,
  '4.1': 27,
  '4.2': 29,
  '4.3': 30,
};

/** The metadata.version in which new records are written. */
export function finalizedVersion({ service }: Context): number {
  return service.finalizedFeatures().levels.find(([feature]) => feature === METADATA_VERSION)?.[1] ?? 0;
}

/**
 * Why a broker must not get records in the level `written`: it would crash and not start again if it does not know that
 * level. null: it may. After a downgrade, the log still has records of the higher level until a snapshot replaces them.
 */
export function tooOldFor(context: Context, written: number): string | null {
  const { name, version } = context.client.software;
  const [release = ''] = /^\d+\.\d+/.exec(version) ?? [];
  const highest = HIGHEST_METADATA_VERSIONS[release];
  if (name !== 'apache-kafka-java' || highest === undefined || highest >= written) return null;
  const reads = `a broker of Kafka ${version} reads metadata.version up to ${highest}`;
  if (finalizedVersion(context) > highest) return `${reads}, but the log is written at ${written}: upgrade the broker`;
  return `${reads}, but the log still has records of ${written}: the broker can join once a snapshot has replaced them`;
}

/** Like {@link tooOldFor}, and logs the reason. */
export function rejectIfTooOld(context: Context, written: number): boolean {
  const why = tooOldFor(context, written);
  if (why !== null) context.refused(why);
  return why !== null;
}
