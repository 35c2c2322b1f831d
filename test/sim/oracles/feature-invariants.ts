import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { UpdateFeaturesCommand } from '../../../src/schema/commands/features.ts';
import { during } from './contents.ts';
import { type CompletedCommand, type PlacedRecord, type ReceivedCommand, RecordOracle } from './oracle.ts';

/** Levels at which the metadata format changes. A safe downgrade must not cross one of these. */
const METADATA_CHANGES = [23, 30, 32, 33];

interface Levels {
  readonly sinceMs: number;
  readonly levels: ReadonlyMap<string, number>;
}

/**
 * Checks who changes levels, in which direction, and what changes with them. An invariant checks that brokers support
 * them.
 */
export class FeatureLevels extends RecordOracle<{
  readonly now: () => number;
  readonly maxStalenessMs: number;
  /** Healing is on, which raises quorate.version. */
  readonly heals?: boolean;
}> {
  readonly id = 'M19';
  readonly invariant =
    'feature levels change together, as a client has requested, up by an upgrade and down by a downgrade; nothing stays that a level lacks';
  /** Commands without an answer, or with an unknown outcome. */
  readonly #asked = new Map<number, UpdateFeaturesCommand>();
  #isJobAsked = false;
  #isDemotionAsked = false;
  /** Oldest first. */
  readonly #past: Levels[] = [{ sinceMs: 0, levels: new Map() }];

  override asked({ command, number }: ReceivedCommand): void {
    if (command.kind === 'StartMoveJob' && !command.validateOnly) this.#isJobAsked = true;
    if (command.kind === 'DemoteBrokers' && !command.validateOnly) this.#isDemotionAsked = true;
    if (command.kind === 'UpdateFeatures' && !command.validateOnly) this.#asked.set(number, command);
  }

  override after({ record }: PlacedRecord, state: MetadataState): void {
    if (record.kind !== 'AccessControlEntry' || !record.host.includes('/')) return;
    if (levelOf(state, 'metadata.version') < 32) this.fail(`the ACL ${record.id} is for ${record.host}`);
  }

  override unit(records: readonly MetadataRecord[], state: MetadataState): void {
    if (!records.some(({ kind }) => kind === 'FeatureLevel')) return;
    const before = this.#past.at(-1)?.levels ?? new Map<string, number>();
    const levels = new Map(state.features.all());
    this.#past.push({ sinceMs: this.given.now(), levels });
    // The level for jobs or demotions is a unit of its own, so that it stays if the first of them is aborted.
    const isRaisedTo = (level: number): boolean =>
      (before.get('quorate.version') ?? 0) < level &&
      records.every((each) => each.kind === 'FeatureLevel' && each.name === 'quorate.version' && each.level === level);
    const isForJobs = (this.given.heals === true || this.#isJobAsked) && isRaisedTo(1);
    const isForDemotions = this.#isDemotionAsked && isRaisedTo(2);
    // The first batch of the log sets the levels of a new cluster.
    if (before.size > 0 && !isForJobs && !isForDemotions) this.#checkAsked(before, levels);
    this.#checkContent(state);
  }

  override completed({ command, number, result, receivedMs, completedMs }: CompletedCommand): void {
    if (result.kind === 'reply' || result.failure.code !== 'OUTCOME_UNKNOWN') this.#asked.delete(number);
    if (result.kind !== 'reply') return;
    const held = during(this.#past, receivedMs - this.given.maxStalenessMs, completedMs);
    if (command.kind === 'UpdateFeatures' && !command.validateOnly && !held.some(({ levels }) => isSo(command, levels)))
      this.fail(`said to be done: ${textOf(command)}; the levels were ${levelsText(held[0]?.levels)}`);
    if (result.reply.kind !== 'DescribeFeatures') return;
    this.countCheck('M19: levels are described');
    // kraft.version is not part of the metadata.
    const said = result.reply.features.filter(({ name, level }) => level > 0 && name !== 'kraft.version');
    const text = levelsText(new Map(said.map(({ name, level }) => [name, level])));
    if (!held.some(({ levels }) => levelsText(levels) === text))
      this.fail(`said are ${text}; committed were ${levelsText(held[0]?.levels)}`);
  }

  #checkAsked(before: ReadonlyMap<string, number>, levels: ReadonlyMap<string, number>): void {
    const changed = [...new Set([...before.keys(), ...levels.keys()])].filter(
      (name) => before.get(name) !== levels.get(name),
    );
    for (const name of changed)
      this.countCheck((levels.get(name) ?? 0) > (before.get(name) ?? 0) ? 'M19: a level rises' : 'M19: a level falls');
    const isWanted = (command: UpdateFeaturesCommand): boolean =>
      isSo(command, levels) &&
      changed.every((name) => command.updates.some(({ feature }) => feature === name)) &&
      command.updates.every((update) => isAllowed(update, before.get(update.feature) ?? 0));
    if ([...this.#asked.values()].some(isWanted)) return;
    const requests = [...this.#asked.values()].map(textOf).join('; ') || 'nothing';
    this.fail(`from ${levelsText(before)} to ${levelsText(levels)}; asked for: ${requests}`);
  }

  #checkContent(state: MetadataState): void {
    const level = levelOf(state, 'metadata.version');
    const has = (what: string): never => this.fail(`metadata.version is ${level}, and there is ${what}`);
    if (level < 23 && levelOf(state, 'eligible.leader.replicas.version') > 0) has('a feature of eligible replicas');
    if (level < 30 && state.brokers.all().some(({ cordonedLogDirs }) => cordonedLogDirs.length > 0))
      has('a cordoned directory');
    if (level < 32 && [...state.acls.values()].some(({ host }) => host.includes('/'))) has('an ACL for a range');
  }
}

type Update = UpdateFeaturesCommand['updates'][number];

function isAllowed({ feature, maxVersionLevel: level, upgradeType }: Update, before: number): boolean {
  if (level === before) return true;
  if (level > before) return upgradeType === 'UPGRADE';
  if (upgradeType === 'UPGRADE') return false;
  const isLossy = feature === 'metadata.version' && METADATA_CHANGES.some((each) => each > level && each <= before);
  return upgradeType === 'UNSAFE_DOWNGRADE' || !isLossy;
}

function isSo({ updates }: UpdateFeaturesCommand, levels: ReadonlyMap<string, number>): boolean {
  return updates.every(({ feature, maxVersionLevel }) => (levels.get(feature) ?? 0) === maxVersionLevel);
}

function levelOf(state: MetadataState, feature: string): number {
  return new Map(state.features.all()).get(feature) ?? 0;
}

function textOf({ updates }: UpdateFeaturesCommand): string {
  return updates
    .map(({ feature, maxVersionLevel, upgradeType }) => `${feature} ${maxVersionLevel} by ${upgradeType}`)
    .join();
}

function levelsText(levels: ReadonlyMap<string, number> | undefined): string {
  return [...(levels ?? [])]
    .map(([name, level]) => `${name} ${level}`)
    .sort()
    .join();
}
