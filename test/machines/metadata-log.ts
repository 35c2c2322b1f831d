/** Reads the brokers' copies of the metadata log. They have one format for both kinds of controller. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SingleRecord } from '../../src/metadata/record-types.ts';
import { BROKER_COPY_FOLDER } from '../../src/migration/follower/kafka-log.ts';
import { checkBatches } from '../../src/net/kafka/log/checked-batch.ts';
import { metadataRecordOf } from '../../src/net/kafka/log/convert-records.ts';
import { LOG_TOPIC } from '../../src/net/kafka/log/metadata-partition.ts';
import { type DecodedKafkaBatch, readBatches } from '../../src/net/kafka/log/read-batches.ts';

export interface MetadataBatch {
  /** The wall time at which the active controller wrote it. */
  readonly atMs: number;
  /** That of the active controller. */
  readonly epoch: number;
  readonly records: readonly SingleRecord[];
}

/**
 * The log since the cluster began. `logDirs`: those of brokers that have caught up. One copy may have a gap, where its
 * broker has loaded a snapshot. Throws if the others do not fill it.
 */
export function readMetadataLog(logDirs: readonly string[]): readonly MetadataBatch[] {
  const batches = logDirs.flatMap(batchesIn).sort((a, b) => a.baseOffset - b.baseOffset);
  const log: MetadataBatch[] = [];
  let nextOffset = 0;
  for (const batch of batches) {
    if (batch.baseOffset > nextOffset) throw new Error(`no copy of the metadata log has the offset ${nextOffset}`);
    if (batch.endOffset <= nextOffset) continue;
    const records = batch.control ? [] : batch.records.slice(nextOffset - batch.baseOffset).map(metadataRecordOf);
    log.push({ atMs: batch.appendTimeMs, epoch: batch.epoch, records });
    nextOffset = batch.endOffset;
  }
  return log;
}

function batchesIn(logDir: string): readonly DecodedKafkaBatch[] {
  const besideQuorate = join(logDir, BROKER_COPY_FOLDER);
  const dir = join(existsSync(besideQuorate) ? besideQuorate : logDir, `${LOG_TOPIC}-0`);
  return readdirSync(dir)
    .filter((name) => name.endsWith('.log'))
    .flatMap((name) => {
      const batches = checkBatches(readFileSync(join(dir, name)));
      if (typeof batches === 'string') throw new Error(`cannot read ${join(dir, name)}: ${batches}`);
      return batches.flatMap(({ bytes }) => readBatches(bytes));
    });
}
