/**
 * Finds the cordon and the retention in a broker's copy of the metadata. Every start does this, so it replays nothing:
 * it searches the files for the names of these configs, and decodes only the batches that have one.
 */
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { strayCordons } from '../../client/disks/disk-objections.ts';
import {
  type BrokerConfig,
  configFacts,
  isDiskConfig,
  RETENTION_PREFIXES,
} from '../../client/disks/without-directories.ts';
import { segmentPath, snapshotPath } from '../../engine/storage/layout.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { CORDONED_LOG_DIRS } from '../../metadata/configs.ts';
import {
  checkedBatchesOf,
  firstSegmentFor,
  newestSnapshotId,
  segmentBases,
} from '../../migration/follower/kafka-log.ts';
import { readFollowedBatch } from '../../net/kafka/log/read-batches.ts';
import { brokerConfigsIn, RECORDS_PER_STEP } from '../supervisor/broker/snapshot-configs.ts';

const NAMES = [CORDONED_LOG_DIRS, ...RETENTION_PREFIXES].map((name) => Buffer.from(name));
const LONGEST_NAME = Math.max(...NAMES.map(({ length }) => length));
const CHUNK_BYTES = 1024 * 1024;

export interface OwnConfigs {
  /** The end offset of the newest snapshot; 0: there is none. */
  readonly snapshotEnd: number;
  /** Kafka 4 applies these before it has fetched anything. */
  readonly inSnapshot: readonly BrokerConfig[];
  /** With the log after the snapshot. */
  readonly latest: readonly BrokerConfig[];
}

export const NO_CONFIGS: OwnConfigs = { snapshotEnd: 0, inSnapshot: [], latest: [] };

/** `dir`: the broker's metadata.log.dir. Like Kafka, it reads a file up to its first damage. */
export async function readOwnConfigs(dir: string, brokerId: number): Promise<OwnConfigs> {
  const disk = new NodeDisk(dir);
  const configs = new Map<string, BrokerConfig>();
  const present = (): readonly BrokerConfig[] => [...configs.values()].filter(({ value }) => value !== null);
  const read = async (path: string, from: number): Promise<void> => {
    if (!(await fileHasName(join(dir, path)))) return;
    let batches = 0;
    for (const found of checkedBatchesOf(disk, path)) {
      // A controller may share this thread.
      if (++batches % RECORDS_PER_STEP === 0) await setImmediate();
      if ('problem' in found || found.batch.endOffset <= from || !hasName(found.batch.bytes)) continue;
      for (const part of readFollowedBatch(found.batch.bytes, RECORDS_PER_STEP)) {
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

async function fileHasName(file: string): Promise<boolean> {
  let before: Buffer = Buffer.alloc(0);
  for await (const chunk of createReadStream(file, { highWaterMark: CHUNK_BYTES }) as AsyncIterable<Buffer>) {
    if (hasName(chunk) || hasName(Buffer.concat([before, chunk.subarray(0, LONGEST_NAME)]))) return true;
    before = chunk.subarray(-LONGEST_NAME);
  }
  return false;
}

function hasName({ buffer, byteOffset, length }: Uint8Array): boolean {
  const bytes = Buffer.from(buffer, byteOffset, length);
  return NAMES.some((name) => bytes.includes(name));
}
