/** Decides with which feature levels and users a new node starts, where its options leave them open. */

import { usageError } from '../../../base/common-errors.ts';
import type { Random } from '../../../base/random.ts';
import type { NodeConfig } from '../../../config/config.ts';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { readFeatures } from '../../../directories/feature-levels.ts';
import { LocalFiles } from '../../../directories/file-tree.ts';
import { inDirectory } from '../../../directories/format-node.ts';
import { type FormatOptions, type FormatPlan, planFormat } from '../../../directories/format-plan.ts';
import { brokerRelease } from '../../../jvm/kafka-release.ts';
import {
  METADATA_VERSION,
  NEWEST_METADATA_VERSION,
  NEWEST_QUORATE_VERSION,
  QUORATE_VERSION,
} from '../../../metadata/features.ts';
import { findMetadataVersion, metadataVersionName } from '../../../metadata/metadata-versions.ts';
import type { RecordOf } from '../../../metadata/records.ts';
import { guardState } from '../../../migration/adoption/kafka-guard.ts';
import { type KafkaBootstrap, readKafkaBootstrap } from '../../../migration/kafka-files/kafka-bootstrap.ts';

/** As `--release-version`, it means the release in KAFKA_HOME. */
const INSTALLED_RELEASE = 'installed';

export interface NewNode {
  readonly plan: FormatPlan;
  /** The users that Kafka's storage tool has added on this node. Records that follow them take precedence. */
  readonly users: readonly RecordOf<'UserScramCredential'>[];
}

/**
 * Plans the directory of a controller that is not formatted yet. If Kafka's storage tool has formatted the broker's
 * directory, the node starts with the options that tool was given. Otherwise a node with a broker gets the feature
 * levels of that broker's release, as in Kafka. `broker` null: the node runs none.
 *
 * Kafka's brokers never see quorate.version, so a node with one begins at the newest level. So does a controller that
 * takes the installed release. Any other controller may get native brokers that read only level 0.
 */
export function planNewNode(
  options: FormatOptions,
  node: NodeConfig,
  broker: KafkaBroker | null,
  random: Random,
): NewNode {
  const takesInstalled = options.releaseVersion === INSTALLED_RELEASE;
  const chosen = takesInstalled ? { ...options, releaseVersion: ownRelease() } : options;
  const { plan, users } =
    broker === null
      ? { plan: planFormat(chosen, node, random), users: [] }
      : planWithBroker(chosen, node, broker, random);
  const hasKafkaBrokers = broker !== null || takesInstalled;
  if (!hasKafkaBrokers || readFeatures(options.feature ?? []).has(QUORATE_VERSION)) return { plan, users };
  return { plan: { ...plan, features: new Map(plan.features).set(QUORATE_VERSION, NEWEST_QUORATE_VERSION) }, users };
}

function planWithBroker(options: FormatOptions, node: NodeConfig, broker: KafkaBroker, random: Random): NewNode {
  const { users, levels } = formattedByKafka(broker.dirs[0], node.dir) ?? { users: [], levels: null };
  const given = readFeatures(options.feature ?? []);
  if (options.releaseVersion !== undefined || given.has(METADATA_VERSION))
    return { plan: planFormat(options, node, random), users };
  if (levels === null) return { plan: planFormat({ ...options, releaseVersion: ownRelease() }, node, random), users };
  const feature = [...new Map([...levels, ...given])].map(([name, level]) => `${name}=${level}`);
  return { plan: planFormat({ ...options, feature }, node, random), users };
}

function formattedByKafka(home: string, dir: string): KafkaBootstrap | null {
  // If the guard is set, Quorate has run this node, and Kafka's initial settings are out of date.
  if (guardState({ files: new LocalFiles(), home, dir }) !== null) return null;
  return inDirectory(home, (disk) => readKafkaBootstrap(disk));
}

function ownRelease(): string {
  const release = brokerRelease();
  if (release === null) {
    const what = `KAFKA_HOME is ${process.env.KAFKA_HOME}, which has no Kafka release, so its feature levels are not known`;
    throw usageError(`${what}. Correct KAFKA_HOME, or give a number with --release-version`);
  }
  // Brokers of a later release support the newest levels that are known here.
  return findMetadataVersion(release)?.name ?? metadataVersionName(NEWEST_METADATA_VERSION);
}
