/**
 * Reads `meta.properties` in a directory of Kafka, by Kafka's rules. They are looser than those for a controller's
 * directory: a broker that came from ZooKeeper keeps its file of version 0, and a missing directory id is added at the
 * next start.
 */

import { stateError } from '../base/common-errors.ts';
import { MAX_INT32 } from '../base/ids.ts';
import { type Uuid, uuidProblem } from '../base/uuid.ts';
import { readProperties } from '../config/kafka/properties-text.ts';
import type { DiskReader } from '../engine/storage/disk.ts';
import { META_PROPERTIES } from '../engine/storage/layout.ts';
import { refuseUnfinished } from '../engine/storage/unfinished-directory.ts';

export interface KafkaIdentity {
  readonly version: 0 | 1;
  readonly clusterId: string;
  readonly nodeId: number;
  readonly directoryId: Uuid | null;
}

export interface UnusableIdentity {
  readonly problem: string;
  /** Kafka takes the directory for a failed disk, and starts without it. Otherwise it does not start. */
  readonly isFailedDisk: boolean;
}

const MAX_BYTES = 64 * 1024;

/** null: the directory is not formatted. Throws KAFKA_STORAGE_ERROR if the disk fails. */
export function inspectKafkaIdentity(disk: DiskReader): KafkaIdentity | UnusableIdentity | null {
  if (disk.size(META_PROPERTIES) === null) return null;
  const text = Buffer.from(disk.readSync(META_PROPERTIES, 0, MAX_BYTES)).toString('latin1');
  refuseUnfinished(text);
  const values = new Map(readProperties(text).map(({ key, value }) => [key, value]));
  const unusable = (what: string, isFailedDisk = true): UnusableIdentity => ({
    problem: `${META_PROPERTIES} cannot be used: ${what}`,
    isFailedDisk,
  });
  const versionText = values.get('version')?.trim() ?? '0';
  if (versionText !== '0' && versionText !== '1') return unusable(`version ${versionText} is not known`);
  const version = versionText === '0' ? 0 : 1;
  const idKey = version === 0 ? 'broker.id' : 'node.id';
  const [id, clusterId, directoryId] = [
    values.get(idKey)?.trim(),
    values.get('cluster.id'),
    values.get('directory.id'),
  ];
  if (id !== undefined && !(/^\d{1,10}$/.test(id) && Number(id) <= MAX_INT32))
    return unusable(`${idKey} '${id}' is not a node id`);
  const problem = directoryId === undefined ? null : uuidProblem(directoryId);
  if (problem !== null) return unusable(`directory.id '${directoryId}': ${problem}`);
  if (id === undefined || clusterId === undefined)
    return unusable(`${id === undefined ? idKey : 'cluster.id'} is missing`, version === 1);
  return { version, clusterId, nodeId: Number(id), directoryId: (directoryId as Uuid | undefined) ?? null };
}

/** Like {@link inspectKafkaIdentity}, but throws STORAGE_STATE if the file cannot be used. */
export function loadKafkaIdentity(disk: DiskReader): KafkaIdentity | null {
  const found = inspectKafkaIdentity(disk);
  if (found !== null && 'problem' in found) throw stateError(found.problem);
  return found;
}
