/** Finds the function that applies a record by its name: `applyTopic` applies a Topic. */
import { must } from '../../base/assert.ts';
import type { MetadataRecord } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import * as brokers from './apply-broker.ts';
import * as cluster from './apply-cluster.ts';
import * as partitions from './apply-partition.ts';
import * as partitionChanges from './apply-partition-changes.ts';
import * as manyPartitions from './apply-partitions.ts';
import * as security from './apply-security.ts';
import * as topics from './apply-topic.ts';
import * as transactions from './apply-transaction.ts';

type Apply<R> = (state: StateParts, record: R, offset: number) => void;
type Functions = { readonly [R in MetadataRecord as `apply${R['kind']}`]: Apply<R> };

const FUNCTIONS: Functions = {
  ...brokers,
  ...cluster,
  ...partitions,
  ...partitionChanges,
  ...manyPartitions,
  ...topics,
  ...transactions,
  ...security,
};
const BY_KIND: ReadonlyMap<string, Apply<MetadataRecord>> = new Map(
  Object.entries(FUNCTIONS).map(([name, apply]) => [name.slice('apply'.length), apply as Apply<MetadataRecord>]),
);

/** Applies one record whose (first) offset is `offset`. A rejected record has changed nothing. */
export function applyRecord(state: StateParts, record: MetadataRecord, offset: number): void {
  must(BY_KIND.get(record.kind), 'each kind of record has its function')(state, record, offset);
}
