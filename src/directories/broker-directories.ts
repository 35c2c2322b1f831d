/** Formats the directories of a Kafka broker, and finds out which cluster, node and process they belong to. */
import { mkdirSync } from 'node:fs';
import { stateError } from '../base/common-errors.ts';
import { caught, QuorateError } from '../base/error.ts';
import type { Random } from '../base/random.ts';
import { isReservedDirectoryId, type Uuid } from '../base/uuid.ts';
import type { KafkaBroker } from '../config/kafka/kafka-broker.ts';
import { replaceFileOps } from '../engine/storage/atomic-file.ts';
import { javaHolderOf } from '../engine/storage/directory-lock.ts';
import { META_PROPERTIES } from '../engine/storage/layout.ts';
import { kafkaMetaProperties, type MetaProperties } from '../engine/storage/meta-properties.ts';
import { NodeDisk } from '../engine/storage/node-disk.ts';
import { checkIdentity, checkWritable } from './format-node.ts';
import { newDirectoryId } from './format-plan.ts';
import { inspectKafkaIdentity, type KafkaIdentity } from './kafka-identity.ts';

/**
 * One of a broker's directories, as Kafka sees it at its start. It starts without a failed one, but not with an empty
 * one.
 */
export type BrokerDirectory = { readonly dir: string } & (
  | { readonly kind: 'formatted'; readonly identity: KafkaIdentity }
  | { readonly kind: 'empty' }
  | { readonly kind: 'failed'; readonly problem: string }
);

/**
 * Throws for directories that Kafka rejects: the one with the metadata has failed, one belongs to another cluster or
 * node, or two have the same id. `clusterId` null: any cluster, but the same in all.
 */
export function readBrokerDirectories(
  { dirs, nodeId }: KafkaBroker,
  clusterId: string | null,
): readonly BrokerDirectory[] {
  const all = dirs.map(readBrokerDirectory);
  const owners = new Map<Uuid, string>();
  let wantedCluster = clusterId;
  for (const found of all) {
    const { dir } = found;
    if (found.kind === 'failed' && dir === dirs[0])
      throw stateError(`${found.problem}. The node cannot start without this directory, because it holds the metadata`);
    if (found.kind !== 'formatted') continue;
    wantedCluster ??= found.identity.clusterId;
    checkIdentity(found.identity, { dir, clusterId: wantedCluster, nodeId });
    const { directoryId } = found.identity;
    if (directoryId === null) continue;
    const other = owners.get(directoryId);
    if (other !== undefined || isReservedDirectoryId(directoryId)) {
      const what = `${dir} has directory.id=${directoryId}, ${other === undefined ? 'which is reserved' : `the same as ${other}`}`;
      throw stateError(`${what}. Delete that line from its ${META_PROPERTIES}, and Kafka gives it a new id`);
    }
    owners.set(directoryId, dir);
  }
  return all;
}

export function readBrokerDirectory(dir: string): BrokerDirectory {
  const found = caught(() => inspectKafkaIdentity(new NodeDisk(dir)));
  if (found === null) return { dir, kind: 'empty' };
  if (found instanceof QuorateError) {
    if (found.code !== 'KAFKA_STORAGE_ERROR') throw stateError(`${dir}: ${found.message}`);
    return { dir, kind: 'failed', problem: `${dir} cannot be read: ${found.message}` };
  }
  if (!('problem' in found)) return { dir, kind: 'formatted', identity: found };
  const problem = `${dir}: ${found.problem}`;
  if (found.isFailedDisk) return { dir, kind: 'failed', problem };
  throw stateError(`${problem}. Correct the file, or take the directory out of log.dirs`);
}

/** The ids of the broker's directories that can be read now. */
export function brokerDirectoryIds({ dirs }: KafkaBroker): readonly Uuid[] {
  return dirs.flatMap((dir) => {
    const found = caught(() => readBrokerDirectory(dir));
    return found instanceof QuorateError || found.kind !== 'formatted' ? [] : (found.identity.directoryId ?? []);
  });
}

/** The cluster of the broker's first formatted directory; undefined: all are empty. Throws like `formattedDirs`. */
export function brokerClusterId(broker: KafkaBroker): string | undefined {
  return readBrokerDirectories(broker, null).find((each) => each.kind === 'formatted')?.identity.clusterId;
}

/** Writes meta.properties, the only file that a broker needs before its first start. */
export function formatForBroker(dir: string, owner: Omit<MetaProperties, 'directoryId'>, random: Random): void {
  checkWritable(dir);
  mkdirSync(dir, { recursive: true });
  const text = kafkaMetaProperties({ ...owner, directoryId: newDirectoryId(random) });
  new NodeDisk(dir).runSync(replaceFileOps(META_PROPERTIES, new TextEncoder().encode(text)));
}

/** Formats the broker's empty directories, and returns them. Failed ones are left alone, as in Kafka. */
export function formatBroker(broker: KafkaBroker, clusterId: string, random: Random): readonly string[] {
  const dirs = formattableDirs(broker, clusterId);
  for (const dir of dirs) formatForBroker(dir, { clusterId, nodeId: broker.nodeId }, random);
  return dirs;
}

/** The directories that {@link formatBroker} would format. Throws if one of them cannot be written. */
export function formattableDirs(broker: KafkaBroker, clusterId: string): readonly string[] {
  const dirs = readBrokerDirectories(broker, clusterId).flatMap(({ kind, dir }) => (kind === 'empty' ? [dir] : []));
  for (const dir of dirs) checkWritable(dir);
  return dirs;
}

/** The directories that are formatted. Throws like {@link readBrokerDirectories}. */
export function formattedDirs(broker: KafkaBroker, clusterId: string | null): readonly string[] {
  return readBrokerDirectories(broker, clusterId).flatMap(({ kind, dir }) => (kind === 'formatted' ? [dir] : []));
}

/** The process that uses one of the directories, and which one; null: none is in use. */
export function brokerHolder({ dirs }: KafkaBroker): { readonly dir: string; readonly pid: number } | null {
  for (const dir of dirs) {
    const pid = javaHolderOf(dir);
    if (pid !== null) return { dir, pid };
  }
  return null;
}
