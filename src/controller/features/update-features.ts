/**
 * UpdateFeatures: changes the levels of features. Either all updates of a request are made or none. A level that a
 * registered broker or a controller does not support is rejected, because it could not read the records. The message
 * names all that do not support it.
 *
 * Metadata that a lower level cannot express is removed in the same unit: first with records of the higher level, which
 * brokers still read, then the new levels follow.
 */

import { type Failure, failure } from '../../base/error.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import {
  ADDRESS_RANGES,
  CORDONED_DIRECTORIES,
  changesMetadata,
  ELIGIBLE_LEADER_REPLICAS,
  ELR_FEATURE,
  KRAFT_VERSION,
  METADATA_VERSION,
  QUORATE_VERSION,
  SUPPORTED_FEATURES,
} from '../../metadata/features.ts';
import { levelText } from '../../metadata/metadata-versions.ts';
import { MIN_INSYNC_REPLICAS } from '../../metadata/min-isr.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { ConfigRecord, MetadataRecord } from '../../metadata/records.ts';
import type { DescribeFeaturesReply, FeatureUpdate, UpdateFeaturesCommand } from '../../schema/commands/features.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { failed, inBatches, type Outcome, replyOnly, type Steps, unit } from '../outcome.ts';
import { dropElrs, partitionWithoutEligibleLeader } from '../partitions/filled-elrs.ts';
import { blockersOf } from './feature-blockers.ts';

/** Levels that features require of other features. */
const NEEDS: Readonly<Record<string, { readonly name: string; readonly level: number }>> = {
  [ELR_FEATURE]: { name: METADATA_VERSION, level: ELIGIBLE_LEADER_REPLICAS },
};

/** The levels that the controllers support, and the finalised ones. */
export function describeFeatures({ state, options }: ControllerContext): DescribeFeaturesReply {
  const features = [...SUPPORTED_FEATURES].map(([name, { min: minVersion, max: maxVersion }]) => ({
    name,
    minVersion,
    maxVersion,
    level: name === KRAFT_VERSION ? options.kraftVersion : state.features.levelOf(name),
  }));
  return { kind: 'DescribeFeatures', features, endOffset: state.appliedEndOffset };
}

/** Decides changes of feature levels. */
export function updateFeatures(decision: Decision, command: UpdateFeaturesCommand): Outcome {
  const { features } = decision.state;
  const after = new Map<string, number>(features.all());
  const seen = new Set<string>();
  for (const update of command.updates) {
    const problem = seen.has(update.feature)
      ? failure('INVALID_REQUEST', `the request names the feature ${update.feature} twice`)
      : updateProblem(decision, update);
    if (problem !== null) return failed(problem);
    seen.add(update.feature);
    if (update.feature !== KRAFT_VERSION) after.set(update.feature, update.maxVersionLevel);
  }
  const unmet = dependencyProblem(after) ?? supportProblem(decision, after);
  if (unmet !== null) return failed(unmet);
  const [elrBefore, elrAfter] = [decision.state.features.levelOf(ELR_FEATURE), after.get(ELR_FEATURE) ?? 0];
  const leaderless = elrBefore > 0 && elrAfter === 0 ? partitionWithoutEligibleLeader(decision.state) : null;
  if (leaderless !== null) {
    const why = `no replica of ${leaderless} is known to have every committed record`;
    const how = 'elect a leader first: quorate partitions elect --type unclean';
    return failed(failure('INVALID_UPDATE_VERSION', `${ELR_FEATURE} cannot be set to level 0: ${why}; ${how}`));
  }
  const reply = { kind: 'UpdateFeatures' } as const;
  if (command.validateOnly) return replyOnly(reply);
  return unit('feature levels', levelSteps(decision, after), () => reply);
}

function* levelSteps(decision: Decision, after: ReadonlyMap<string, number>): Steps {
  const { features, brokers } = decision.state;
  const changed = [...after].filter(([name, level]) => features.levelOf(name) !== level);
  const [elrBefore, elrAfter] = [features.levelOf(ELR_FEATURE), after.get(ELR_FEATURE) ?? 0];
  if (elrBefore > 0 && elrAfter === 0) yield* dropElrs(decision, new BatchBuilder(decision.options));
  const records: MetadataRecord[] = elrBefore === 0 && elrAfter > 0 ? commonMinimum(decision) : [];
  for (const [name, level] of changed) records.push({ kind: 'FeatureLevel', name, level });
  const isUncordoned =
    features.metadataVersion >= CORDONED_DIRECTORIES && (after.get(METADATA_VERSION) ?? 0) < CORDONED_DIRECTORIES;
  // For a Kafka broker, only a complete registration removes cordoned directories.
  if (isUncordoned) {
    for (const { registrationOffset: _, ...broker } of brokers.all())
      records.push({ kind: 'RegisterBroker', ...broker, cordonedLogDirs: [] });
  }
  yield* inBatches(decision.options, records);
}

/** Whether {@link commonMinimum} would leave every broker's value as it is. */
export function hasCommonMinimum({ configs }: Pick<ReadonlyState, 'configs'>): boolean {
  const [first, ...others] = [...configs.all()].filter(
    ({ resourceType, values }) => resourceType === 'BROKER' && values.has(MIN_INSYNC_REPLICAS),
  );
  return first?.resourceName === DEFAULT_BROKER_RESOURCE && others.length === 0;
}

/** The ELR depends on one minimum, which brokers and controllers must agree on. */
export function commonMinimum({ state: { configs }, options }: ControllerContext): ConfigRecord[] {
  const records: ConfigRecord[] = [];
  const set = (resourceName: string, value: string | null): number =>
    records.push({ kind: 'Config', resourceType: 'BROKER', resourceName, name: MIN_INSYNC_REPLICAS, value });
  if (configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, MIN_INSYNC_REPLICAS) === null)
    set(DEFAULT_BROKER_RESOURCE, String(options.minInsyncReplicas));
  const own = [...configs.all()].filter(
    ({ resourceType, resourceName, values }) =>
      resourceType === 'BROKER' && resourceName !== DEFAULT_BROKER_RESOURCE && values.has(MIN_INSYNC_REPLICAS),
  );
  for (const name of own.map(({ resourceName }) => resourceName).sort()) set(name, null);
  return records;
}

function updateProblem(
  decision: Decision,
  { feature, maxVersionLevel: level, upgradeType }: FeatureUpdate,
): Failure | null {
  const text = (each: number): string => levelText(feature, each);
  const refuse = (why: string): Failure =>
    failure('INVALID_UPDATE_VERSION', `${feature} cannot be set to level ${text(level)}: ${why}`);
  if (feature === QUORATE_VERSION && level < decision.state.features.levelOf(feature))
    return refuse('it cannot be lowered, because the log and the snapshots may have records of the higher level');
  const range = SUPPORTED_FEATURES.get(feature);
  if (range === undefined) return refuse(`the controllers know ${[...SUPPORTED_FEATURES.keys()].join(', ')}`);
  if (!(Number.isInteger(level) && level >= range.min && level <= range.max)) {
    const levels =
      range.min === range.max ? `only level ${range.min}` : `levels ${text(range.min)} to ${text(range.max)}`;
    return refuse(`the controllers support ${levels}`);
  }
  const { features } = decision.state;
  const current = feature === KRAFT_VERSION ? decision.options.kraftVersion : features.levelOf(feature);
  if (level < current && upgradeType === 'UPGRADE')
    return refuse(`it is at ${text(current)}; ask for a downgrade to lower it`);
  if (level > current && upgradeType !== 'UPGRADE')
    return refuse(`it is at ${text(current)}; ask for an upgrade to raise it`);
  const isLossy = feature === METADATA_VERSION && level < current && changesMetadata(level, current);
  if (isLossy && upgradeType !== 'UNSAFE_DOWNGRADE') {
    return refuse(
      `it is at ${text(current)}, and metadata might be lost; an unsafe downgrade removes what level ${level} lacks`,
    );
  }
  const ranges = isLossy && level < ADDRESS_RANGES ? countRangeAcls(decision) : 0;
  if (ranges > 0)
    return refuse(`${ranges} ACL(s) use address ranges, which level ${level} does not support; delete them first`);
  return null;
}

function supportProblem(decision: Decision, after: ReadonlyMap<string, number>): Failure | null {
  const changed = [...after].filter(([name, level]) => decision.state.features.levelOf(name) !== level);
  const blockers = blockersOf(decision, new Map(changed));
  if (blockers.length === 0) return null;
  const levels = changed.map(([name, level]) => `${name} ${levelText(name, level)}`).join(', ');
  return failure('INVALID_UPDATE_VERSION', `not all nodes support ${levels}: ${blockers.join('; ')}`);
}

/** A rule that denies access must not vanish silently. */
function countRangeAcls({ state }: Decision): number {
  let count = 0;
  for (const { host } of state.acls.values()) if (host.includes('/')) count++;
  return count;
}

function dependencyProblem(levels: ReadonlyMap<string, number>): Failure | null {
  for (const [feature, { name, level }] of Object.entries(NEEDS)) {
    if ((levels.get(feature) ?? 0) === 0 || (levels.get(name) ?? 0) >= level) continue;
    const planned = levelText(name, levels.get(name) ?? 0);
    const what = `${feature} needs ${name} ${levelText(name, level)} or later, but the level would be ${planned}`;
    return failure('INVALID_UPDATE_VERSION', `${what}; change both with the same request`);
  }
  return null;
}
