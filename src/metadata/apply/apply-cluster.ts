/** Applies configs, feature levels, blocks of producer ids and empty records. */
import { isFeatureLevel } from '../../base/feature-level.ts';
import { METADATA_VERSION, NEWEST_METADATA_VERSION, NEWEST_QUORATE_VERSION, QUORATE_VERSION } from '../features.ts';
import type { ConfigRecord, RecordOf } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import { ReplayError } from './replay-error.ts';

/** The features that decide which records the log may contain, with the newest level that this release can read. */
const NEWEST_READABLE: ReadonlyMap<string, number> = new Map([
  [METADATA_VERSION, NEWEST_METADATA_VERSION],
  [QUORATE_VERSION, NEWEST_QUORATE_VERSION],
]);

export function applyConfig(state: StateParts, record: ConfigRecord, offset: number): void {
  const { resourceType, resourceName, name, value } = record;
  if (resourceType === 'TOPIC' && value !== null && state.topics.byName(resourceName) === undefined) {
    throw new ReplayError(record.kind, offset, `there is no topic named ${resourceName}`);
  }
  const previous = state.configs.configsOf(resourceType, resourceName);
  state.onUndo(offset, () => state.configs.replace(resourceType, resourceName, previous));
  state.configs.set(resourceType, resourceName, name, value);
}

export function applyFeatureLevel(state: StateParts, record: RecordOf<'FeatureLevel'>, offset: number): void {
  const { name, level } = record;
  if (!isFeatureLevel(level) || (level === 0 && name === METADATA_VERSION)) {
    throw new ReplayError(record.kind, offset, `${level} is not a valid level of ${name}`);
  }
  const newest = NEWEST_READABLE.get(name);
  if (newest !== undefined && level > newest) {
    const what = `${name} ${level} is later than ${newest}, the newest that this release reads`;
    throw new ReplayError(record.kind, offset, `${what}: run the release that wrote it, or a later one`);
  }
  const previous = state.features.levelOf(name);
  state.onUndo(offset, () => state.features.set(name, previous));
  state.features.set(name, level);
}

export function applyProducerIds(state: StateParts, record: RecordOf<'ProducerIds'>, offset: number): void {
  const next = record.nextProducerId;
  const previous = state.producerIds.nextProducerId;
  if (!Number.isSafeInteger(next) || next < 0)
    throw new ReplayError(record.kind, offset, `${next} is not a producer id`);
  if (previous !== null && next <= previous) {
    throw new ReplayError(record.kind, offset, `the next producer id would go from ${previous} to ${next}`);
  }
  state.onUndo(offset, () => {
    state.producerIds.nextProducerId = previous;
  });
  state.producerIds.nextProducerId = next;
}

export function applyNoOp(): void {}
