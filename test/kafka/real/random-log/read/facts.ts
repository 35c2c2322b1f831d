/** The metadata as facts that can be compared one by one, in the form that KafkaFacts.java prints. */
import { compareText } from '../../../../../src/base/text/text-order.ts';
import type { BrokerRegistration } from '../../../../../src/metadata/brokers.ts';
import { type PartitionView, partitionsOf } from '../../../../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../../../../src/metadata/metadata-state.ts';
import type { DelegationToken } from '../../../../../src/metadata/security/security-records.ts';

/** Both are JSON. An id is a list that begins with the kind of fact, such as `["partition","orders",3]`. */
export type Facts = ReadonlyMap<string, string>;

export type PartitionFact = ReturnType<typeof partitionFact>;
export type TokenFact = ReturnType<typeof tokenFact>;

export function factsOf(state: MetadataState): Facts {
  const facts = new Map<string, string>();
  const add = (id: readonly unknown[], value: unknown): void => {
    facts.set(JSON.stringify(id), JSON.stringify(value));
  };
  for (const [name, level] of state.features.all()) add(['feature', name], level);
  for (const broker of state.brokers.all()) add(['broker', broker.brokerId], brokerFact(broker));
  for (const topic of state.topics.all()) {
    add(['topic', topic.name], topic.id);
    for (const each of partitionsOf(state, topic)) add(['partition', topic.name, each.partition], partitionFact(each));
  }
  for (const { resourceType, resourceName, values } of state.configs.all())
    for (const [name, value] of values) add(['config', resourceType, resourceName, name], value);
  for (const { entity, values } of state.clientQuotas.values()) {
    const parts = entity.toSorted((a, b) => compareText(a.type, b.type)).map(({ type, name }) => [type, name]);
    for (const [key, value] of values) add(['quota', Object.fromEntries(parts), key], bitsOf(value));
  }
  if (state.producerIds.nextProducerId !== null) add(['next producer id'], state.producerIds.nextProducerId);
  for (const { id, resourceType, resourceName, patternType, principal, host, ...right } of state.acls.values())
    add(['acl', id], [resourceType, resourceName, patternType, principal, host, right.operation, right.permissionType]);
  for (const { name, mechanism, iterations, salt, storedKey, serverKey } of state.scramCredentials.values())
    add(['user', name, mechanism], [iterations, ...[salt, storedKey, serverKey].map(hexOf)]);
  for (const token of state.delegationTokens.values()) add(['token', token.tokenId], tokenFact(token));
  return facts;
}

/** The ids of the facts that only one side has, or that have different values. */
export function differingIds(a: Facts, b: Facts): string[] {
  const ids = [...a].filter(([id, value]) => b.get(id) !== value).map(([id]) => id);
  return [...ids, ...[...b.keys()].filter((id) => !a.has(id))];
}

export function partsOf(id: string): readonly unknown[] {
  return JSON.parse(id) as readonly unknown[];
}

/** Kafka keeps listeners and features in maps, and sorts the directories. */
function brokerFact(broker: BrokerRegistration): object {
  const byName = (a: { readonly name: string }, b: { readonly name: string }): number => compareText(a.name, b.name);
  return {
    epoch: broker.brokerEpoch,
    incarnationId: broker.incarnationId,
    listeners: broker.listeners
      .toSorted(byName)
      .map((each) => [each.name, each.host, each.port, each.securityProtocol]),
    features: broker.features
      .toSorted(byName)
      .map(({ name, minVersion, maxVersion }) => [name, minVersion, maxVersion]),
    rack: broker.rack,
    fenced: broker.fenced,
    inControlledShutdown: broker.inControlledShutdown,
    directories: broker.logDirs.toSorted(),
    cordoned: broker.cordonedLogDirs.toSorted(),
  };
}

function partitionFact(partition: PartitionView) {
  const { replicas, isr, elr, lastKnownElr, directories, leader, leaderEpoch, partitionEpoch } = partition;
  return {
    ...{ replicas, isr, elr, lastKnownElr, adding: partition.addingReplicas, removing: partition.removingReplicas },
    ...{ directories, leader, recovery: partition.leaderRecoveryState, leaderEpoch, partitionEpoch },
  };
}

/** Times are texts, because Kafka's can be too large for a number. */
function tokenFact({ owner, requester, renewers, ...times }: DelegationToken) {
  return {
    ...{ owner, requester, renewers },
    ...{ issue: `${times.issueTimestampMs}`, expiry: `${times.expiryTimestampMs}`, max: `${times.maxTimestampMs}` },
  };
}

/** Exact, and also defined for what JSON has no number for. */
function bitsOf(value: number): string {
  const view = new DataView(new ArrayBuffer(8));
  view.setFloat64(0, value);
  return Number.isNaN(value) ? '7ff8000000000000' : view.getBigUint64(0).toString(16);
}

function hexOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString('hex');
}
