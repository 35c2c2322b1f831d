import { sortedByKey } from '../base/text/text-order.ts';
import type { ResourceConfigs } from './configs.ts';
import type { MapView } from './cow-map.ts';
import { NO_VALUES } from './entity-tables.ts';
import { METADATA_VERSION } from './features.ts';
import { partitionView } from './image-readers.ts';
import { ColumnSpace } from './partitions/column-space.ts';
import { partitionRun } from './partitions/snapshot-partitions.ts';
import {
  CONFIG_RESOURCE_TYPES,
  type ConfigResourceType,
  lengthOf,
  type MetadataRecord,
  offsetSpan,
} from './records.ts';
import { RunMerge } from './run-merge.ts';
import type { TableName } from './state-parts.ts';
import type { StateView } from './state-view.ts';
import { rowOf, type Topic } from './topics.ts';

/** The most offsets in one bulk record of a snapshot, and about the size of a slice. */
const SLICE_SPAN = 4_096;
/** The cost of a record besides the offsets that it spans, in offsets. */
const RECORD_COST = 8;
/** How many bytes of variable data, in a config or a registration, cost as much as an offset. */
const BYTES_PER_OFFSET = 64;
const BYTES_PER_DIRECTORY = 18;
/** For a listener or a feature, without its texts. */
const BYTES_PER_ITEM = 16;

/**
 * The records of a snapshot, in slices. A slice may be empty if the step only sorted. The columns of its bulk records
 * are valid until the next slice is requested.
 */
export function* snapshotContent(view: StateView): Generator<readonly MetadataRecord[], void, undefined> {
  const space = new ColumnSpace();
  let slice: MetadataRecord[] = [];
  let cost = 0;
  for (const step of snapshotSteps(view, space)) {
    if (step !== null) {
      slice.push(step);
      cost += costOf(step);
      if (cost < SLICE_SPAN) continue;
    }
    yield slice;
    slice = [];
    cost = 0;
    space.reset();
  }
  if (slice.length > 0) yield slice;
}

/**
 * The cost in offsets. A slice becomes one batch of the file, whose size is limited, so even a few large texts must
 * count.
 */
function costOf(record: MetadataRecord): number {
  const common = RECORD_COST + offsetSpan(record);
  if (record.kind === 'Config') {
    const { resourceName, name, value } = record;
    return common + Math.floor((resourceName.length + name.length + (value?.length ?? 0)) / BYTES_PER_OFFSET);
  }
  if (record.kind !== 'RegisterBroker') return common + Math.floor(lengthOf(record) / BYTES_PER_OFFSET);
  let bytes =
    (record.rack?.length ?? 0) + BYTES_PER_DIRECTORY * (record.logDirs.length + record.cordonedLogDirs.length);
  for (const { name, host } of record.listeners) bytes += BYTES_PER_ITEM + name.length + host.length;
  for (const { name } of record.features) bytes += BYTES_PER_ITEM + name.length;
  return common + Math.floor(bytes / BYTES_PER_OFFSET);
}

/** One record at a time; null after a step of work without a record. */
type Steps = Generator<MetadataRecord | null, void, undefined>;

/**
 * The records that restore each table, in the order of the snapshot. A record may only refer to tables above its own.
 */
const SNAPSHOT_STEPS: Readonly<Record<TableName, (view: StateView, space: ColumnSpace) => Steps>> = {
  features: featureSteps,
  brokers: brokerSteps,
  topics: topicSteps,
  configs: configSteps,
  producerIds: producerIdSteps,
  acls: (view) => entitySteps(view.acls, (acl) => [{ kind: 'AccessControlEntry', ...acl }]),
  clientQuotas: (view) =>
    entitySteps(view.clientQuotas, ({ entity, values }) =>
      sortedByKey(values).map(([key, value]) => ({ kind: 'ClientQuota', entity, key, value })),
    ),
  scramCredentials: (view) =>
    entitySteps(view.scramCredentials, (credential) => [{ kind: 'UserScramCredential', ...credential }]),
  delegationTokens: (view) => entitySteps(view.delegationTokens, (token) => [{ kind: 'DelegationToken', ...token }]),
  // The running job has the last key, as it must: no other job may follow it.
  moveJobs: (view) => entitySteps(view.moveJobs, (job) => [{ kind: 'MoveJob', ...job }]),
  plannedMoves: (view) => entitySteps(view.plannedMoves, (move) => [{ kind: 'PlannedMove', ...move }]),
  decommissionedBrokers: (view) =>
    entitySteps(view.decommissionedBrokers, ({ brokerId }) => [
      { kind: 'BrokerDecommission', brokerId, decommissioned: true },
    ]),
  demotedBrokers: (view) => entitySteps(view.demotedBrokers, (broker) => [{ kind: 'BrokerDemotion', ...broker }]),
  restartJobs: (view) => entitySteps(view.restartJobs, (job) => [{ kind: 'RestartJob', job }]),
};

function* snapshotSteps(view: StateView, space: ColumnSpace): Steps {
  for (const steps of Object.values(SNAPSHOT_STEPS)) yield* steps(view, space);
}

function* featureSteps({ features }: StateView): Steps {
  const version = features.levelOf(METADATA_VERSION);
  if (version !== 0) yield { kind: 'FeatureLevel', name: METADATA_VERSION, level: version };
  for (const [name, level] of features.all()) {
    if (name !== METADATA_VERSION) yield { kind: 'FeatureLevel', name, level };
  }
}

function* brokerSteps({ brokers }: StateView): Steps {
  for (const { registrationOffset: _, ...broker } of brokers.all()) yield { kind: 'RegisterBroker', ...broker };
}

function* topicSteps(view: StateView, space: ColumnSpace): Steps {
  const order = new RunMerge<Topic>(({ id }) => id);
  yield* addShards(order, view.topics, (shard) => shard.values());
  for (let topic = order.take(); topic !== undefined; topic = order.take()) {
    yield { kind: 'Topic', name: topic.name, topicId: topic.id };
    for (let next = 0; next < topic.partitionCount;) {
      const run = partitionRun(view.partitions, topic, next, SLICE_SPAN, space);
      yield run ?? singleRecord(view, topic, next);
      next += run?.count ?? 1;
    }
  }
}

function* configSteps({ configs }: StateView): Steps {
  const orders = new Map<ConfigResourceType, RunMerge<ResourceConfigs>>();
  const newOrder = (): RunMerge<ResourceConfigs> => new RunMerge(({ resourceName }) => resourceName);
  for (let index = 0; index < configs.shardCount; index++) {
    const shard = configs.shard(index);
    for (const [type, resources] of Map.groupBy(shard.values(), ({ resourceType }) => resourceType))
      orders.getOrInsertComputed(type, newOrder).add(resources);
    if (shard.size > 1) yield null;
  }
  // Topics with the same configs often share one map.
  let last = { values: NO_VALUES as ResourceConfigs['values'], sorted: [] as [string, string][] };
  for (const [, order] of [...orders].sort(([a], [b]) => CONFIG_RESOURCE_TYPES[a] - CONFIG_RESOURCE_TYPES[b])) {
    for (let resource = order.take(); resource !== undefined; resource = order.take()) {
      const { resourceType, resourceName, values } = resource;
      if (values !== last.values) last = { values, sorted: sortedByKey(values) };
      for (const [name, value] of last.sorted) yield { kind: 'Config', resourceType, resourceName, name, value };
    }
  }
}

function* producerIdSteps({ producerIds: { nextProducerId } }: StateView): Steps {
  if (nextProducerId !== null) yield { kind: 'ProducerIds', brokerId: -1, brokerEpoch: -1, nextProducerId };
}

/** The records of a table's entities, in the order of their keys. */
function* entitySteps<T>(table: MapView<T>, recordsOf: (entity: T) => readonly MetadataRecord[]): Steps {
  const order = new RunMerge<readonly [string, T]>(([key]) => key);
  yield* addShards(order, table, (shard) => shard.entries());
  for (let entry = order.take(); entry !== undefined; entry = order.take()) yield* recordsOf(entry[1]);
}

/** Sorts the items of one shard in each step. */
function* addShards<T, Item>(
  order: RunMerge<Item>,
  table: Pick<MapView<T>, 'shardCount' | 'shard'>,
  itemsOf: (shard: ReadonlyMap<string, T>) => Iterable<Item>,
): Steps {
  for (let index = 0; index < table.shardCount; index++) {
    const shard = table.shard(index);
    order.add(itemsOf(shard));
    if (shard.size > 1) yield null;
  }
}

function singleRecord(view: StateView, topic: Topic, partition: number): MetadataRecord {
  return {
    kind: 'Partition',
    topicId: topic.id,
    ...partitionView(view.partitions, rowOf(topic, partition), partition),
  };
}
