/** Counts what the controllers did, in a broker's copy of the metadata log. It has one format for both kinds. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { BROKER_COPY_FOLDER } from '../../../src/migration/follower/kafka-log.ts';
import { checkBatches } from '../../../src/net/kafka/log/checked-batch.ts';
import { metadataRecordOf } from '../../../src/net/kafka/log/convert-records.ts';
import { LOG_TOPIC } from '../../../src/net/kafka/log/metadata-partition.ts';
import { readBatches } from '../../../src/net/kafka/log/read-batches.ts';
import type { Outcome } from './figures.ts';

/** The counts since the cluster began. `logDir`: that of a broker that has caught up. */
export function metadataChanges(logDir: string): Pick<Outcome, 'moves' | 'fencings'> {
  const besideQuorate = join(logDir, BROKER_COPY_FOLDER);
  const dir = join(existsSync(besideQuorate) ? besideQuorate : logDir, `${LOG_TOPIC}-0`);
  const records = readdirSync(dir)
    .filter((name) => name.endsWith('.log'))
    .flatMap((name) => {
      const batches = checkBatches(readFileSync(join(dir, name)));
      if (typeof batches === 'string') throw new Error(`cannot read ${join(dir, name)}: ${batches}`);
      return batches.flatMap(({ bytes }) => readBatches(bytes));
    })
    .flatMap((batch) => (batch.control ? [] : batch.records.map(metadataRecordOf)));
  return {
    moves: records.filter((record) => record.kind === 'PartitionChange' && record.leader !== null).length,
    fencings: records.filter((record) => record.kind === 'BrokerRegistrationChange' && record.fenced === true).length,
  };
}
