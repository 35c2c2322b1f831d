/** The levels of metadata.version, and their names in Kafka's releases. */
import { METADATA_VERSION } from './features.ts';

export interface MetadataVersion {
  readonly level: number;
  /** Kafka's name of the level. */
  readonly name: string;
}

/** In ascending order. */
const METADATA_VERSIONS: readonly MetadataVersion[] = [
  '3.0-IV1',
  '3.1-IV0',
  '3.2-IV0',
  '3.3-IV0',
  '3.3-IV1',
  '3.3-IV2',
  '3.3-IV3',
  '3.4-IV0',
  '3.5-IV0',
  '3.5-IV1',
  '3.5-IV2',
  '3.6-IV0',
  '3.6-IV1',
  '3.6-IV2',
  '3.7-IV0',
  '3.7-IV1',
  '3.7-IV2',
  '3.7-IV3',
  '3.7-IV4',
  '3.8-IV0',
  '3.9-IV0',
  '4.0-IV0',
  '4.0-IV1',
  '4.0-IV2',
  '4.0-IV3',
  '4.1-IV0',
  '4.1-IV1',
  '4.2-IV0',
  '4.2-IV1',
  '4.3-IV0',
  '4.4-IV0',
  '4.4-IV1',
  '4.4-IV2',
].map((name, index) => ({ level: index + 1, name }));

/** The default for new clusters: the newest level that both 3.9 and 4.x brokers support. */
export const DEFAULT_METADATA_VERSION = 21;

export function metadataVersionName(level: number): string {
  return METADATA_VERSIONS[level - 1]?.name ?? `unknown level ${level}`;
}

/** For messages, such as `21 (3.9-IV0)`. Only the levels of metadata.version have names. */
export function levelText(feature: string, level: number): string {
  const name = feature === METADATA_VERSION ? METADATA_VERSIONS[level - 1]?.name : undefined;
  return name === undefined ? String(level) : `${level} (${name})`;
}

/** Finds the level of `3.9-IV0`, or the last level of a release such as `3.9`; null: unknown. */
export function findMetadataVersion(release: string): MetadataVersion | null {
  const exact = METADATA_VERSIONS.find(({ name }) => name === release);
  if (exact !== undefined) return exact;
  const majorMinor = /^(\d+\.\d+)(\.\d+)?$/.exec(release)?.[1];
  return majorMinor === undefined
    ? null
    : (METADATA_VERSIONS.findLast(({ name }) => name.startsWith(`${majorMinor}-`)) ?? null);
}
