/** Formats the directories of a Kafka broker, and finds out which cluster, node and process they belong to. */
import { mkdirSync } from 'node:fs';
import type { Random } from '../../base/random.ts';
import { shellWord } from '../../base/shell-word.ts';
import type { KafkaBroker } from '../../config/kafka-broker.ts';
import { replaceFileOps } from '../../engine/storage/atomic-file.ts';
import { javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { META_PROPERTIES } from '../../engine/storage/layout.ts';
import { kafkaMetaProperties, type MetaProperties } from '../../engine/storage/meta-properties.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { stateError } from '../errors.ts';
import { kafkaMetadataIn } from '../server/adopt-node.ts';
import { LocalFiles } from '../server/file-tree.ts';
import { refuseInterruptedMove } from '../server/kafka-guard.ts';
import { checkIdentity, checkWritable, readIdentity } from './format-node.ts';
import { newDirectoryId } from './format-plan.ts';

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

/**
 * Rejects a directory that has metadata of Kafka's own controller: a new controller would begin without it. `dir`: the directory of
 * this node's controller, `file`: the configuration.
 */
export function refuseKafkaMetadata({ dirs: [first] }: KafkaBroker, dir: string, file: string): void {
  const layout = { files: new LocalFiles(), home: first, dir };
  refuseInterruptedMove(layout, file);
  if (kafkaMetadataIn(layout) === null) return;
  const what = `${first} has the metadata of Kafka's own controller`;
  throw stateError(`${what}. To go on with it, run \`quorate adopt ${shellWord(file)}\``);
}

/** The process that uses one of the directories, and which one; null: none is in use. */
export function brokerHolder({ dirs }: KafkaBroker): { readonly dir: string; readonly pid: number } | null {
  for (const dir of dirs) {
    const pid = javaHolderOf(dir);
    if (pid !== null) return { dir, pid };
  }
  return null;
}
