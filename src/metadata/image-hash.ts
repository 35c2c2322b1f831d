/**
 * A hash of the whole state. Equal states have equal hashes, however they came about: each entity is hashed by its own
 * content and the hashes are added up. So row numbers, masks and the order of insertion do not matter. Not secure
 * against forgery.
 *
 * It omits the applied offset (compare it first), and two things that snapshots do not contain: offsets of registration
 * records, and the broker of the last producer id block.
 */

import type { BrokerRegistration } from './brokers.ts';
import type { MapView } from './cow-map.ts';
import type { DemotedBroker } from './demotions.ts';
import { valuesOfJob, valuesOfMove } from './moves/move-values.ts';
import type { ReadonlyDirectories } from './partitions/directory-table.ts';
import type { PartitionRows } from './partitions/partition-rows.ts';
import { CONFIG_RESOURCE_TYPES } from './records.ts';
import { valuesOfRestart } from './restart-job.ts';
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSION_TYPES,
  ACL_RESOURCE_TYPES,
} from './security/security-records.ts';
import type { TableName } from './state-parts.ts';
import type { StateView } from './state-view.ts';
import type { Topic } from './topics.ts';

/** Two unsigned 32-bit halves. */
export interface ImageHash {
  readonly high: number;
  readonly low: number;
}

/**
 * Increase this whenever a state gets another hash than in an earlier release. Hashes of different versions are not
 * compared.
 */
export const STATE_HASH_VERSION = 1;

/** The first word of a hash: the kind of entity. */
const TAG = {
  feature: 1,
  broker: 2,
  topic: 3,
  partition: 4,
  config: 5,
  producerIds: 6,
  acl: 7,
  quota: 8,
  scram: 9,
  token: 10,
  moveJob: 11,
  plannedMove: 12,
  decommissionedBroker: 13,
  demotedBroker: 14,
  restartJob: 15,
} as const;
/** The number of partitions or other entities between two points where the work may pause. */
const STEP = 1_024;

/** The hash as 16 hexadecimal digits. */
export function formatImageHash(hash: ImageHash): string {
  return hash.high.toString(16).padStart(8, '0') + hash.low.toString(16).padStart(8, '0');
}

/** The hash in one step. Hashes of topics are cached, for callers that ask repeatedly. */
export function imageHash(view: StateView): ImageHash {
  const steps = imageHashSteps(view, hashesOf);
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

/** Work that can pause after about a millisecond. */
type Steps = Generator<void, void, undefined>;
type AddTable = (sum: HashSum, view: StateView, ofTopic: (topic: Topic) => TopicHashes) => Iterable<void>;

/**
 * Adds each table to the hash. An empty table adds nothing, so a new table does not change the hashes of older states.
 */
const HASH_STEPS: Readonly<Record<TableName, AddTable>> = {
  features: addFeatures,
  brokers: addBrokers,
  topics: addTopics,
  configs: addConfigs,
  producerIds: addProducerIds,
  acls: addAcls,
  clientQuotas: addClientQuotas,
  scramCredentials: addScramCredentials,
  delegationTokens: addTokens,
  moveJobs: (sum, view) => addEntities(sum, TAG.moveJob, view.moveJobs, valuesOfJob),
  plannedMoves: (sum, view) => addEntities(sum, TAG.plannedMove, view.plannedMoves, valuesOfMove),
  decommissionedBrokers: (sum, view) =>
    addEntities(sum, TAG.decommissionedBroker, view.decommissionedBrokers, ({ brokerId }) => [brokerId]),
  demotedBrokers: (sum, view) => addEntities(sum, TAG.demotedBroker, view.demotedBrokers, valuesOfDemotion),
  restartJobs: (sum, view) => addEntities(sum, TAG.restartJob, view.restartJobs, valuesOfRestart),
};

/** The result for a table that is too small to need a pause. */
const NO_PAUSE: Iterable<void> = [];

/** The hash in steps of about a millisecond. If records are applied between the steps, the view must be frozen. */
export function* imageHashSteps(
  view: StateView,
  ofTopic: (topic: Topic) => TopicHashes = computeHashes,
): Generator<void, ImageHash, undefined> {
  const sum = new HashSum();
  for (const addTable of Object.values(HASH_STEPS)) yield* addTable(sum, view, ofTopic);
  return sum.result();
}

function addFeatures(sum: HashSum, { features }: StateView): Iterable<void> {
  for (const [name, level] of features.all()) {
    sum.begin(TAG.feature);
    sum.text(name);
    sum.word(level);
    sum.end();
  }
  return NO_PAUSE;
}

function addProducerIds(sum: HashSum, { producerIds: { nextProducerId } }: StateView): Iterable<void> {
  if (nextProducerId !== null) {
    sum.begin(TAG.producerIds);
    sum.number(nextProducerId);
    sum.end();
  }
  return NO_PAUSE;
}

function* addBrokers(sum: HashSum, { brokers }: StateView): Steps {
  for (const broker of brokers.all()) sum.add(brokerHash(broker));
  yield;
}

/** Hashes can be cached, because registrations are replaced and never changed. */
const brokerHashes = new WeakMap<BrokerRegistration, ImageHash>();

function brokerHash(broker: BrokerRegistration): ImageHash {
  let hash = brokerHashes.get(broker);
  if (hash === undefined) {
    const sum = new HashSum();
    addBroker(sum, broker);
    hash = sum.result();
    brokerHashes.set(broker, hash);
  }
  return hash;
}

function addBroker(sum: HashSum, broker: BrokerRegistration): void {
  sum.begin(TAG.broker);
  sum.word(broker.brokerId);
  sum.text(broker.incarnationId);
  sum.number(broker.brokerEpoch);
  sum.word(broker.listeners.length);
  for (const listener of broker.listeners) {
    sum.text(listener.name);
    sum.text(listener.host);
    sum.word(listener.port);
    sum.text(listener.securityProtocol);
  }
  sum.word(broker.features.length);
  for (const feature of broker.features) {
    sum.text(feature.name);
    sum.word(feature.minVersion);
    sum.word(feature.maxVersion);
  }
  sum.word(broker.rack === null ? 0 : 1);
  sum.text(broker.rack ?? '');
  sum.word((broker.fenced ? 1 : 0) | (broker.inControlledShutdown ? 2 : 0));
  sum.word(broker.logDirs.length);
  for (const directory of broker.logDirs) sum.text(directory);
  // Without cordoned directories nothing is added, as in releases that do not know them.
  for (const directory of broker.cordonedLogDirs) sum.text(directory);
  sum.end();
}

function* addTopics(sum: HashSum, view: StateView, ofTopic: (topic: Topic) => TopicHashes): Steps {
  const directoryHashes = DirectoryHashes.of(view.partitions.directories);
  let work = 0;
  for (let shard = 0; shard < view.topics.shardCount; shard++) {
    for (const topic of view.topics.shard(shard).values()) {
      const hashes = ofTopic(topic);
      sum.add(hashes.own);
      for (const extent of topic.extents) {
        for (let n = 0; n < extent.count; n += STEP) {
          const count = Math.min(STEP, extent.count - n);
          addPartitions(
            sum,
            view.partitions,
            hashes.id,
            extent.firstRow + n,
            extent.firstPartition + n,
            count,
            directoryHashes,
          );
          work += count;
          if (work < STEP) continue;
          yield;
          work = 0;
        }
      }
      work++;
      if (work < STEP) continue;
      yield;
      work = 0;
    }
  }
}

function addPartitions(
  sum: HashSum,
  rows: PartitionRows,
  topicHash: ImageHash,
  firstRow: number,
  firstPartition: number,
  count: number,
  directories: DirectoryHashes,
): void {
  for (let n = 0; n < count; n++) {
    const row = firstRow + n;
    const replicas = rows.replicaCountOf(row);
    const isr = rows.isrMaskOf(row);
    const elr = rows.elrMaskOf(row);
    sum.begin(TAG.partition);
    sum.word(topicHash.high);
    sum.word(topicHash.low);
    sum.word(firstPartition + n);
    sum.word(rows.leaderOf(row));
    sum.word(rows.leaderEpochOf(row));
    sum.word(rows.partitionEpochOf(row));
    sum.word(rows.isRecovering(row) ? 1 : 0);
    sum.word(replicas);
    for (let k = 0; k < replicas; k++) {
      const directory = directories.at(rows.directoryIndexAt(row, k));
      sum.word(rows.replicaAt(row, k));
      // Membership is hashed with the replica, not as a mask, because the hash must not depend on how sets are stored.
      sum.word(((isr >>> k) & 1) | (((elr >>> k) & 1) << 1));
      sum.word(directory.high);
      sum.word(directory.low);
    }
    if (rows.hasExtras(row)) {
      for (const list of [rows.addingOf(row), rows.removingOf(row), rows.lastKnownElrOf(row)]) {
        sum.word(list.length);
        for (const broker of list) sum.word(broker);
      }
    }
    sum.end();
  }
}

function* addConfigs(sum: HashSum, view: StateView): Steps {
  let work = 0;
  for (let shard = 0; shard < view.configs.shardCount; shard++) {
    for (const resource of view.configs.shard(shard).values()) {
      for (const [name, value] of resource.values) {
        sum.begin(TAG.config);
        sum.word(CONFIG_RESOURCE_TYPES[resource.resourceType]);
        sum.text(resource.resourceName);
        sum.text(name);
        sum.text(value);
        sum.end();
        work++;
      }
    }
    if (work < STEP) continue;
    yield;
    work = 0;
  }
}

function* addAcls(sum: HashSum, { acls }: StateView): Steps {
  let work = 0;
  for (let shard = 0; shard < acls.shardCount; shard++) {
    for (const acl of acls.shard(shard).values()) {
      sum.begin(TAG.acl);
      sum.text(acl.id);
      sum.word(ACL_RESOURCE_TYPES[acl.resourceType]);
      sum.text(acl.resourceName);
      sum.word(ACL_PATTERN_TYPES[acl.patternType]);
      sum.text(acl.principal);
      sum.text(acl.host);
      sum.word(ACL_OPERATIONS[acl.operation]);
      sum.word(ACL_PERMISSION_TYPES[acl.permissionType]);
      sum.end();
      work++;
    }
    if (work < STEP) continue;
    yield;
    work = 0;
  }
}

function* addClientQuotas(sum: HashSum, { clientQuotas }: StateView): Steps {
  for (let shard = 0; shard < clientQuotas.shardCount; shard++) {
    for (const [entity, { values }] of clientQuotas.shard(shard)) {
      for (const [key, value] of values) {
        sum.begin(TAG.quota);
        sum.text(entity);
        sum.text(key);
        sum.text(String(value));
        sum.end();
      }
    }
    yield;
  }
}

function* addScramCredentials(sum: HashSum, { scramCredentials }: StateView): Steps {
  for (let shard = 0; shard < scramCredentials.shardCount; shard++) {
    for (const [key, { salt, storedKey, serverKey, iterations }] of scramCredentials.shard(shard)) {
      sum.begin(TAG.scram);
      sum.text(key);
      for (const bytes of [salt, storedKey, serverKey]) {
        sum.word(bytes.length);
        for (const byte of bytes) sum.word(byte);
      }
      sum.word(iterations);
      sum.end();
    }
    yield;
  }
}

function* addTokens(sum: HashSum, { delegationTokens }: StateView): Steps {
  for (let shard = 0; shard < delegationTokens.shardCount; shard++) {
    for (const token of delegationTokens.shard(shard).values()) {
      sum.begin(TAG.token);
      sum.word(token.renewers.length);
      for (const text of [token.tokenId, token.owner, token.requester, ...token.renewers]) sum.text(text);
      for (const time of [token.issueTimestampMs, token.expiryTimestampMs, token.maxTimestampMs]) sum.number(time);
      sum.end();
    }
    yield;
  }
}

/** Hashes each entity by the JSON text of its values. */
function* addEntities<T>(
  sum: HashSum,
  tag: number,
  table: MapView<T>,
  valuesOf: (entity: T) => readonly unknown[],
): Steps {
  let count = 0;
  for (const entity of table.values()) {
    sum.begin(tag);
    sum.text(JSON.stringify(valuesOf(entity)));
    sum.end();
    if (++count % STEP === 0) yield;
  }
}

function valuesOfDemotion({ brokerId, demotion }: DemotedBroker): readonly unknown[] {
  return [brokerId, demotion.by, demotion.reason, demotion.sinceTimestampMs];
}

/** Hashes of directory ids, by their number in the table. A number always stands for the same id. */
class DirectoryHashes {
  static readonly #ofTables = new WeakMap<ReadonlyDirectories, DirectoryHashes>();
  readonly #table: ReadonlyDirectories;
  readonly #known: ImageHash[] = [];

  private constructor(table: ReadonlyDirectories) {
    this.#table = table;
  }

  static of(table: ReadonlyDirectories): DirectoryHashes {
    let hashes = DirectoryHashes.#ofTables.get(table);
    if (hashes === undefined) {
      hashes = new DirectoryHashes(table);
      DirectoryHashes.#ofTables.set(table, hashes);
    }
    return hashes;
  }

  at(index: number): ImageHash {
    let hash = this.#known[index];
    if (hash === undefined) {
      hash = textHash(this.#table.idOf(index));
      this.#known[index] = hash;
    }
    return hash;
  }
}

/** The hashes of a topic's id, and of the topic without its partitions. Neither changes. */
interface TopicHashes {
  readonly id: ImageHash;
  readonly own: ImageHash;
}

const topicHashes = new WeakMap<Topic, TopicHashes>();

function hashesOf(topic: Topic): TopicHashes {
  const known = topicHashes.get(topic);
  if (known !== undefined) return known;
  const hashes = computeHashes(topic);
  topicHashes.set(topic, hashes);
  return hashes;
}

function computeHashes(topic: Topic): TopicHashes {
  const sum = new HashSum();
  sum.begin(TAG.topic);
  sum.text(topic.id);
  sum.text(topic.name);
  sum.end();
  return { id: textHash(topic.id), own: sum.result() };
}

function textHash(text: string): ImageHash {
  const sum = new HashSum();
  sum.begin(0);
  sum.text(text);
  sum.end();
  return sum.result();
}

/** Two different multiplicative hashes over the words of each entity. The results of all entities are added up. */
class HashSum {
  #high = 0;
  #low = 0;
  #a = 0;
  #b = 0;

  begin(tag: number): void {
    this.#a = 0x9e37_79b9 ^ tag;
    this.#b = 0x7f4a_7c15 + tag;
  }

  word(value: number): void {
    let a = Math.imul(this.#a ^ value, 0x85eb_ca6b);
    a ^= a >>> 15;
    this.#a = Math.imul(a, 0xc2b2_ae35);
    let b = Math.imul((this.#b + value) | 0, 0x27d4_eb2f);
    b ^= b >>> 13;
    this.#b = Math.imul(b, 0x1656_67b1) ^ (this.#b >>> 16);
  }

  number(value: number): void {
    this.word(value >>> 0);
    this.word(Math.floor(value / 0x1_0000_0000));
  }

  text(value: string): void {
    this.word(value.length);
    for (let i = 0; i < value.length; i++) this.word(value.charCodeAt(i));
  }

  end(): void {
    this.#high = (this.#high + finish(this.#a)) >>> 0;
    this.#low = (this.#low + finish(this.#b)) >>> 0;
  }

  /** Adds the hash of other entities. */
  add({ high, low }: ImageHash): void {
    this.#high = (this.#high + high) >>> 0;
    this.#low = (this.#low + low) >>> 0;
  }

  result(): ImageHash {
    return { high: this.#high, low: this.#low };
  }
}

function finish(hash: number): number {
  let x = hash ^ (hash >>> 16);
  x = Math.imul(x, 0x85eb_ca6b);
  x ^= x >>> 13;
  x = Math.imul(x, 0xc2b2_ae35);
  return (x ^ (x >>> 16)) >>> 0;
}
