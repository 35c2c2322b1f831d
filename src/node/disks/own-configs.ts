/**
 * Finds the cordon and the retention in a broker's copy of the metadata. Every start does this, so it replays nothing:
 * it searches the files for the names of these configs, and decodes only the batches that have one.
 */
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { strayCordons } from '../../client/disks/disk-objections.ts';
import { type BrokerConfig, configFacts, isDiskConfig, RETENTION_PREFIXES } from '../../client/disks/stored-configs.ts';
import { segmentPath, snapshotPath } from '../../engine/storage/layout.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { CORDONED_LOG_DIRS } from '../../metadata/configs.ts';
import { firstSegmentFor, newestSnapshotId, segmentBases } from '../../migration/follower/kafka-log.ts';
import { HEADER_BYTES } from '../../net/kafka/log/batch.ts';
import { type CheckedBatch, checkBatch } from '../../net/kafka/log/checked-batch.ts';
import { PREFIX_BYTES, readFollowedBatch } from '../../net/kafka/log/read-batches.ts';
import { brokerConfigsIn, RECORDS_PER_STEP } from '../supervisor/broker/snapshot-configs.ts';

const NAMES = [CORDONED_LOG_DIRS, ...RETENTION_PREFIXES].map((name) => Buffer.from(name));
/** Where a batch states its length. */
const LENGTH_AT = 8;
const CHUNK_BYTES = 1024 * 1024;

export interface OwnConfigs {
  /** The end offset of the newest snapshot, or 0 if the broker has no snapshot. */
  readonly snapshotEnd: number;
  /** Kafka 4 applies these before it has fetched anything. */
  readonly inSnapshot: readonly BrokerConfig[];
  /** With the log after the snapshot. */
  readonly latest: readonly BrokerConfig[];
}

export const NO_CONFIGS: OwnConfigs = { snapshotEnd: 0, inSnapshot: [], latest: [] };

/** `dir`: the broker's metadata.log.dir. An incomplete end of the log is ignored. */
export async function readOwnConfigs(dir: string, brokerId: number): Promise<OwnConfigs> {
  const disk = new NodeDisk(dir);
  const configs = new Map<string, BrokerConfig>();
  const present = (): readonly BrokerConfig[] => [...configs.values()].filter(({ value }) => value !== null);
  const read = async (path: string, from: number): Promise<void> => {
    for await (const batch of batchesWithName(join(dir, path))) {
      if (batch.endOffset <= from) continue;
      for (const part of readFollowedBatch(batch.bytes, RECORDS_PER_STEP)) {
        for (const config of brokerConfigsIn(part, brokerId))
          if (isDiskConfig(config.name)) configs.set(`${config.resourceName}/${config.name}`, config);
        await setImmediate();
      }
    }
  };
  const snapshot = newestSnapshotId(disk);
  const snapshotEnd = snapshot?.offset ?? 0;
  if (snapshot !== null) await read(snapshotPath(snapshot), 0);
  const inSnapshot = present();
  const bases = segmentBases(disk);
  for (const base of bases.slice(firstSegmentFor(bases, snapshotEnd))) await read(segmentPath(base), snapshotEnd);
  return { snapshotEnd, inSnapshot, latest: present() };
}

/**
 * What must be added to the snapshot. Kafka takes a new value from the log. But it may keep a config that was deleted,
 * and rejects the others beside a cordon that is not among `logDirs`.
 */
export function staleConfigs(
  inSnapshot: readonly BrokerConfig[],
  stored: readonly BrokerConfig[],
  logDirs: readonly string[],
): readonly BrokerConfig[] {
  return inSnapshot.flatMap((old) => {
    const value = stored.find((one) => one.resourceName === old.resourceName && one.name === old.name)?.value ?? null;
    const isRejected = strayCordons({ ...configFacts([old]), logDirs }).length > 0;
    return value === null || (isRejected && value !== old.value) ? [{ ...old, value }] : [];
  });
}

/** A log can have a million small batches, so the others get neither a checksum nor an object. */
async function* batchesWithName(file: string): AsyncIterable<CheckedBatch> {
  await using handle = await open(file);
  const { size } = await handle.stat();
  let buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  for (let position = 0; position + PREFIX_BYTES <= size;) {
    const chunk = buffer.subarray(0, (await handle.read(buffer, 0, buffer.length, position)).bytesRead);
    let [at, name] = [0, nextName(chunk, 0)];
    while (at + PREFIX_BYTES <= chunk.length) {
      const length = PREFIX_BYTES + chunk.readInt32BE(at + LENGTH_AT);
      if (length < HEADER_BYTES || position + at + length > size) return;
      if (length > buffer.length) buffer = Buffer.allocUnsafe(length);
      if (at + length > chunk.length) break;
      if (name < at + length) {
        const batch = checkBatch(chunk.subarray(at, at + length));
        if (typeof batch === 'string') return;
        yield batch;
        name = nextName(chunk, at + length);
      }
      at += length;
    }
    // A running broker may have cut the file.
    if (at === 0 && chunk.buffer === buffer.buffer) return;
    position += at;
  }
}

/** Infinity: none follows. */
function nextName(bytes: Buffer, from: number): number {
  return Math.min(...NAMES.map((name) => bytes.indexOf(name, from)).filter((at) => at >= 0));
}
