/**
 * The configs of a Kafka broker in the newest snapshot of its copy of the metadata. Kafka 4 applies them before it has
 * fetched anything. So a config that keeps the broker from starting does so even after it was deleted. And if the
 * last stored config of a broker was deleted after the snapshot, the broker keeps it in force.
 *
 * Invariants:
 * 1. A correction only adds records with the values that the controllers have stored since. The log after the snapshot
 *    has the same changes, so the broker ends with the same metadata as without the correction.
 * 2. The snapshot is replaced as a whole, or not at all. After a kill or a loss of power, the next start leads
 *    to the same correction.
 */
import { chmod, copyFile, open, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { concatenated } from '../../../base/bytes.ts';
import { QuorateError } from '../../../base/error.ts';
import type { BrokerConfig } from '../../../client/disks/stored-configs.ts';
import { snapshotPath } from '../../../engine/storage/layout.ts';
import { NodeDisk } from '../../../engine/storage/node-disk.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import { CONFIG_RESOURCE_TYPES } from '../../../metadata/records.ts';
import { checkedBatchesOf, corruptAt, newestSnapshotId } from '../../../migration/follower/kafka-log.ts';
import { type BatchHead, BatchWriter } from '../../../net/kafka/log/batch.ts';
import { type FollowedBatch, readFollowedBatch } from '../../../net/kafka/log/read-batches.ts';
import { recordWriter } from '../../../net/kafka/wire/records.ts';

/** A controller may share this thread. */
export const RECORDS_PER_STEP = 1_000;

export interface BrokerSnapshot {
  readonly file: string;
  readonly endOffset: number;
  /** Those for this broker, and for all brokers. */
  readonly configs: readonly BrokerConfig[];
  readonly footer: { readonly position: number; readonly head: BatchHead; readonly bytes: Uint8Array };
}

/** `dir`: the broker's metadata.log.dir. null: it has no snapshot. Throws CORRUPT and KAFKA_STORAGE_ERROR. */
export async function readSnapshotConfigs(dir: string, brokerId: number): Promise<BrokerSnapshot | null> {
  const disk = new NodeDisk(dir);
  const id = newestSnapshotId(disk);
  if (id === null) return null;
  const path = snapshotPath(id);
  const configs = new Map<string, BrokerConfig>();
  let footer: BrokerSnapshot['footer'] | null = null;
  for (const found of checkedBatchesOf(disk, path)) {
    if ('problem' in found) throw corruptAt(path, found.position, found.problem);
    const { position, batch } = found;
    for (const part of readFollowedBatch(batch.bytes, RECORDS_PER_STEP)) {
      footer = part.control && position > 0 ? { position, head: part, bytes: Uint8Array.from(batch.bytes) } : null;
      for (const config of brokerConfigsIn(part, brokerId))
        configs.set(`${config.resourceName}/${config.name}`, config);
      await setImmediate();
    }
  }
  if (footer === null) throw new QuorateError('CORRUPT', `${path} has no footer`);
  const present = [...configs.values()].filter(({ value }) => value !== null);
  return { file: join(dir, path), endOffset: id.offset, configs: present, footer };
}

/** The records of configs for this broker, and for all brokers. */
export function* brokerConfigsIn({ records }: FollowedBatch, brokerId: number): Iterable<BrokerConfig> {
  for (const record of records) {
    if (record.name !== 'ConfigRecord' || record.fields.resourceType !== CONFIG_RESOURCE_TYPES.BROKER) continue;
    const { resourceName, name, value } = record.fields;
    if (resourceName === DEFAULT_BROKER_RESOURCE || resourceName === String(brokerId))
      yield { resourceName, name, value };
  }
}

/** Adds the corrections in front of the footer, where they override the earlier records. The broker must not run. */
export async function correctSnapshot(
  { file, footer }: BrokerSnapshot,
  corrections: readonly BrokerConfig[],
): Promise<void> {
  const batch = new BatchWriter({ ...footer.head, control: false });
  const write = recordWriter('ConfigRecord', 0);
  for (const config of corrections)
    batch.add((writer) => write(writer, { resourceType: CONFIG_RESOURCE_TYPES.BROKER, ...config }));
  // The checksum of a batch does not cover its offset.
  const moved = Buffer.from(footer.bytes);
  moved.writeBigInt64BE(BigInt(footer.head.baseOffset + batch.count));
  const end = concatenated([batch.finish(), moved]);
  // Kafka deletes a file with this suffix that is left over.
  const part = `${file}.part`;
  await rm(part, { force: true });
  await copyFile(file, part);
  // Kafka's snapshots are read-only, and so is a copy.
  await chmod(part, 0o600);
  const handle = await open(part, 'r+');
  try {
    await handle.truncate(footer.position);
    const { bytesWritten } = await handle.write(end, 0, end.length, footer.position);
    if (bytesWritten < end.length) throw new QuorateError('KAFKA_STORAGE_ERROR', `${part} was written only in part`);
    await handle.chmod((await stat(file)).mode);
    await handle.sync();
  } finally {
    await handle.close();
  }
  await rename(part, file);
}
