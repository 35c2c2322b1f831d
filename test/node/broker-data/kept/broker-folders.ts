/** Folders like those of a broker, for the tests without Java. `test/kafka/real/kept-topics` has Kafka's own. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Uuid } from '../../../../src/base/uuid.ts';
import { BatchWriter } from '../../../../src/net/kafka/log/batch.ts';
import type { DeletedTopic } from '../../../../src/schema/commands/reports/kept-reports.ts';

export const OLD_ID = 'b2xkLXRvcGljLWlkLTAwMA' as Uuid;
export const NEW_ID = 'bmV3LXRvcGljLWlkLTAwMA' as Uuid;
export const DELETED_MS = 1_700_000_000_000;
export const GIVEN_UP = `.${'0'.repeat(32)}`;
const [ATTRIBUTES_AT, PRODUCER_ID_AT, TRANSACTIONAL] = [21, 43, 0x10];

export function deleted(name: string, topicId: Uuid = OLD_ID, deletedOffset = 100): DeletedTopic {
  const partitions = [{ replicas: [1], inSync: [1], leader: 1, leaderEpoch: 4 }];
  return { topicId, name, deletedMs: DELETED_MS, deletedOffset, configs: [], partitions };
}

export function newDirectory(): string {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-kept-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

/** Ten messages. With `producerId`, they belong to a transaction, and the checksum is wrong. */
export function batchAt(baseOffset: number, producerId?: number): Buffer {
  const writer = new BatchWriter({ baseOffset, epoch: 4, appendTimeMs: DELETED_MS - 1_000, control: false });
  for (let count = 0; count < 10; count++) writer.add((value) => value.data(new Uint8Array(300)));
  const bytes = Buffer.from(writer.finish());
  if (producerId === undefined) return bytes;
  bytes.writeInt16BE(TRANSACTIONAL, ATTRIBUTES_AT);
  bytes.writeBigInt64BE(BigInt(producerId), PRODUCER_ID_AT);
  bytes.fill(0, PRODUCER_ID_AT + 8, PRODUCER_ID_AT + 14);
  return bytes;
}

export function segmentName(baseOffset: number, ending = 'log'): string {
  return `${String(baseOffset).padStart(20, '0')}.${ending}`;
}

interface FolderContent {
  readonly topicId?: Uuid;
  readonly startOffset?: number;
  /** The batches of each segment. Default: offsets 0 to 20, and 20 to 40. */
  readonly segments?: readonly (readonly Buffer[])[];
}

export function writeFolder(dir: string, name: string, content: FolderContent = {}): string {
  const {
    topicId = OLD_ID,
    startOffset = 0,
    segments = [0, 20].map((base) => [batchAt(base), batchAt(base + 10)]),
  } = content;
  const folder = join(dir, name);
  mkdirSync(folder);
  writeFileSync(join(folder, 'partition.metadata'), `version: 0\ntopic_id: ${topicId}`);
  writeFileSync(join(folder, 'leader-epoch-checkpoint'), `0\n1\n4 ${startOffset}\n`);
  for (const batches of segments)
    writeFileSync(join(folder, segmentName(Number(batches[0]?.readBigInt64BE() ?? 0))), Buffer.concat(batches));
  return folder;
}

export function bytesIn(folder: string, baseOffset: number, ending = 'log'): Buffer {
  return readFileSync(join(folder, segmentName(baseOffset, ending)));
}
