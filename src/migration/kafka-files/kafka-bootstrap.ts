/**
 * Reads `bootstrap.checkpoint`, in which the storage tool of Kafka 3.9 keeps its options: feature levels and users. The
 * first leader of a cluster writes them to its log.
 */
import { QuorateError } from '../../base/error.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { BOOTSTRAP_CHECKPOINT } from '../../engine/storage/layout.ts';
import {
  KRAFT_VERSION,
  METADATA_VERSION,
  OLDEST_METADATA_VERSION,
  SUPPORTED_FEATURES,
} from '../../metadata/features.ts';
import type { RecordOf, SingleRecord } from '../../metadata/records.ts';
import { metadataRecordOf } from '../../net/kafka/log/convert-records.ts';
import type { UnreadableRecord } from '../../net/kafka/log/read-batches.ts';
import type { KafkaRecord } from '../../net/kafka/wire/records.ts';
import { batchesOf } from '../follower/kafka-log.ts';

export interface KafkaBootstrap {
  /** The level of every feature but kraft.version; null: the metadata.version is too old to begin with. */
  readonly levels: ReadonlyMap<string, number> | null;
  readonly users: readonly RecordOf<'UserScramCredential'>[];
}

/** null: there is no such file. Throws CORRUPT. */
export function readKafkaBootstrap(disk: DiskReader, path: string = BOOTSTRAP_CHECKPOINT): KafkaBootstrap | null {
  if (disk.size(path) === null) return null;
  const records = [...batchesOf(disk, path, false)].flatMap((batch) =>
    batch.control ? [] : batch.records.map((record) => readable(record, path)),
  );
  const levels = new Map([...SUPPORTED_FEATURES.keys()].map((name) => [name, 0]));
  for (const record of records) if (record.kind === 'FeatureLevel') levels.set(record.name, record.level);
  levels.delete(KRAFT_VERSION);
  return {
    levels: (levels.get(METADATA_VERSION) ?? 0) < OLDEST_METADATA_VERSION ? null : levels,
    users: records.filter((record) => record.kind === 'UserScramCredential'),
  };
}

function readable(record: KafkaRecord | UnreadableRecord, path: string): SingleRecord {
  if (record.name !== 'Unreadable') return metadataRecordOf(record);
  throw new QuorateError('CORRUPT', `${path} has a record that cannot be read: ${record.problem}`);
}
