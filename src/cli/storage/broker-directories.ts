/** Formats the directories of a Kafka broker, and finds out which cluster, node and process they belong to. */
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Random } from '../../base/random.ts';
import { shellWord } from '../../base/shell-word.ts';
import type { KafkaBroker } from '../../config/kafka-broker.ts';
import { replaceFileOps } from '../../engine/storage/atomic-file.ts';
import { javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { LOG_DIRECTORY, META_PROPERTIES } from '../../engine/storage/layout.ts';
import { isMadeHere, kafkaMetaProperties, type MetaProperties } from '../../engine/storage/meta-properties.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { stateError } from '../errors.ts';
import { checkIdentity, checkWritable, isFormatted, readIdentity } from './format-node.ts';
import { newDirectoryId } from './format-plan.ts';

/** The file that this program writes for a broker at each start. */
export const BROKER_PROPERTIES = 'broker.properties';

/** Writes meta.properties, the only file that a broker needs before its first start. */
export function formatForBroker(dir: string, owner: Omit<MetaProperties, 'directoryId'>, random: Random): void {
  checkWritable(dir);
  mkdirSync(dir, { recursive: true });
  const text = kafkaMetaProperties({ ...owner, directoryId: newDirectoryId(random) });
  new NodeDisk(dir).runSync(replaceFileOps(META_PROPERTIES, new TextEncoder().encode(text)));
}

/** Formats the broker's directories that are not formatted yet, and returns them. */
export function formatBroker(broker: KafkaBroker, clusterId: string, random: Random): readonly string[] {
  const formatted = formattedDirs(broker, clusterId);
  const dirs = broker.dirs.filter((dir) => !formatted.includes(dir));
  for (const dir of dirs) formatForBroker(dir, { clusterId, nodeId: broker.nodeId }, random);
  return dirs;
}

/** The directories that are formatted; throws if one belongs to another cluster or node. `clusterId` null: any cluster. */
export function formattedDirs({ dirs, nodeId }: KafkaBroker, clusterId: string | null): readonly string[] {
  return dirs.filter((dir) => {
    const identity = readIdentity(dir);
    if (identity !== null) checkIdentity(identity, { dir, clusterId, nodeId });
    return identity !== null;
  });
}

/** Folder in a controller's directory that keeps the files of Kafka's own controller after Quorate's has taken over. */
export const KAFKA_FOLDER = 'kafka';

/**
 * Rejects a directory that has metadata of Kafka's own controller: a new controller would begin without it. `dir`: the directory of
 * this node's controller, `file`: the configuration.
 */
export function refuseKafkaMetadata({ dirs: [first] }: KafkaBroker, dir: string, file: string): void {
  if (kafkaMetadataIn(first, dir) === null) return;
  const what = `${first} has the metadata of Kafka's own controller`;
  throw stateError(`${what}. To go on with it, run \`quorate adopt ${shellWord(file)}\``);
}

/**
 * The directory that has the metadata of Kafka's own controller, which used `home`; null: there is none, or this node's controller, in
 * `dir`, is formatted already. A broker has a copy of the metadata in `home` too, but then also the file that this program writes for it.
 */
export function kafkaMetadataIn(home: string, dir: string): string | null {
  const kept = join(dir, KAFKA_FOLDER);
  if (isFormatted(dir) && (home !== dir || isMadeHere(new NodeDisk(dir)))) return null;
  if (existsSync(join(kept, LOG_DIRECTORY))) return kept;
  return existsSync(join(home, LOG_DIRECTORY)) && !existsSync(join(home, BROKER_PROPERTIES)) ? home : null;
}

/** The process that uses one of the directories, and which one; null: none is in use. */
export function brokerHolder({ dirs }: KafkaBroker): { readonly dir: string; readonly pid: number } | null {
  for (const dir of dirs) {
    const pid = javaHolderOf(dir);
    if (pid !== null) return { dir, pid };
  }
  return null;
}
