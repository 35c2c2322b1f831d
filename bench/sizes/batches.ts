/** Divides an operation on many items among as few requests as the controllers accept. */
import type { SizedCluster } from './cluster/sized-cluster.ts';

/** The most records that Kafka's controllers write for one request. */
export const KAFKA_MAX_RECORDS = 10_000;
/** With a margin, the limits of a request in Kafka's protocol: 8 MiB, and 500,000 entries in its lists. */
const MAX_BYTES = 7 * 1024 * 1024;
export const QUORATE_MAX_RECORDS = 200_000;
/** With Kafka's brokers, both kinds of controllers create only so many partitions for one request. */
export const MAX_NEW_PARTITIONS = 10_000;

export interface Weight {
  /** At most. */
  readonly bytes: number;
  /** Default: 1. */
  readonly records?: number;
  readonly newPartitions?: number;
}

export function batches<T>(
  { maxRecords }: Pick<SizedCluster, 'maxRecords'>,
  items: Iterable<T>,
  weigh: (item: T) => Weight,
): readonly (readonly T[])[] {
  const all: T[][] = [];
  let left = { bytes: 0, records: 0, newPartitions: 0 };
  for (const item of items) {
    const { bytes, records = 1, newPartitions = 0 } = weigh(item);
    if (bytes > left.bytes || records > left.records || newPartitions > left.newPartitions) {
      all.push([]);
      left = { bytes: MAX_BYTES, records: maxRecords, newPartitions: MAX_NEW_PARTITIONS };
    }
    all.at(-1)?.push(item);
    left.bytes -= bytes;
    left.records -= records;
    left.newPartitions -= newPartitions;
  }
  return all;
}
