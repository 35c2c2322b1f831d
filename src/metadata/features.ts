/** Finalised features: name → level. `metadata.version` is one of them. */
import { sortedByKey } from '../base/text/text-order.ts';

/** The feature that determines which record versions are written. */
export const METADATA_VERSION = 'metadata.version';

/** The lowest level that records are written for. Its brokers have directories. */
export const OLDEST_METADATA_VERSION = 17;

/** The newest level whose records this release can read. A log with a newer one needs a later release. */
export const NEWEST_METADATA_VERSION = 33;

/** The levels of metadata.version that introduced eligible leader replicas and cordoned directories. */
export const ELIGIBLE_LEADER_REPLICAS = 23;
export const CORDONED_DIRECTORIES = 30;
/** The level that introduced ACLs for ranges of addresses. */
export const ADDRESS_RANGES = 32;

/** The feature that enables eligible leader replicas. */
export const ELR_FEATURE = 'eligible.leader.replicas.version';

/**
 * The feature of consensus' own log. Its level is not in the metadata records, and always means voters with
 * directories.
 */
export const KRAFT_VERSION = 'kraft.version';

/**
 * The feature that enables the records which Kafka does not have. Kafka's brokers, tools and controllers never see it.
 */
export const QUORATE_VERSION = 'quorate.version';

/** The newest level of quorate.version that this release can read. At level 0, the log has only Kafka's records. */
export const NEWEST_QUORATE_VERSION: number = 4;

/** The newest level that the previous release can read. Only adjacent releases run together. */
export const PREVIOUS_QUORATE_VERSION: number = 4;

/** The level of quorate.version that introduced move jobs and decommissioned brokers. */
export const MOVE_JOBS = 1;
/** The level of quorate.version that introduced demoted brokers. */
export const DEMOTIONS = 2;
/** The level of quorate.version that introduced rolling restarts. */
export const RESTARTS = 3;
/** The level of quorate.version that introduced moves between the log directories of a broker. */
export const DISK_MOVES = 4;

interface FeatureLevels {
  readonly min: number;
  readonly max: number;
  /** For each level from 1 on: the metadata.version since which Kafka gives it to new clusters. */
  readonly since: readonly number[];
}

/**
 * The levels that these controllers can finalise. Except for metadata.version and quorate.version, the features concern
 * only Kafka's brokers.
 */
export const SUPPORTED_FEATURES: ReadonlyMap<string, FeatureLevels> = new Map<string, FeatureLevels>([
  [ELR_FEATURE, { min: 0, max: 1, since: [26] }],
  ['group.version', { min: 0, max: 1, since: [22] }],
  [KRAFT_VERSION, { min: 1, max: 1, since: [] }],
  [METADATA_VERSION, { min: OLDEST_METADATA_VERSION, max: NEWEST_METADATA_VERSION, since: [] }],
  [QUORATE_VERSION, { min: 0, max: NEWEST_QUORATE_VERSION, since: [] }],
  ['share.version', { min: 0, max: 2, since: [28, 31] }],
  ['streams.version', { min: 0, max: 1, since: [29] }],
  ['transaction.version', { min: 0, max: 2, since: [24, 24] }],
]);

/**
 * The levels that a Kafka release gives to a new cluster, besides its metadata.version; 0 if it does not have the
 * feature.
 */
export function levelsOfRelease(metadataVersion: number): ReadonlyMap<string, number> {
  const levels = [...SUPPORTED_FEATURES].filter(([, { since }]) => since.length > 0);
  return new Map(levels.map(([name, { since }]) => [name, since.filter((level) => level <= metadataVersion).length]));
}

/** The levels of metadata.version that added something to the log which earlier levels cannot express. */
const CHANGES = [17, ELIGIBLE_LEADER_REPLICAS, CORDONED_DIRECTORIES, ADDRESS_RANGES, 33];

/** Whether a downgrade from `higher` to `lower` may lose metadata. */
export function changesMetadata(lower: number, higher: number): boolean {
  return CHANGES.some((level) => level > lower && level <= higher);
}

/** Read access to the features, live or frozen. */
export type FeaturesView = Pick<FeatureTable, 'levelOf' | 'all'>;

export class FeatureTable {
  #levels = new Map<string, number>();

  /** 0: not finalised. */
  levelOf(name: string): number {
    return this.#levels.get(name) ?? 0;
  }

  /** The finalised metadata.version; 0 before the first one. */
  get metadataVersion(): number {
    return this.levelOf(METADATA_VERSION);
  }

  /** Names and levels in ascending order of name. */
  all(): (readonly [name: string, level: number])[] {
    return sortedByKey(this.#levels);
  }

  /** Sets a level; 0 removes the feature. */
  set(name: string, level: number): void {
    if (level === 0) this.#levels.delete(name);
    else this.#levels.set(name, level);
  }

  /** A view that does not change with later writes. */
  freeze(): FeaturesView {
    const copy = new FeatureTable();
    copy.#levels = new Map(this.#levels);
    return copy;
  }
}
