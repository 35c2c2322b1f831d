/** The operations that ACLs must allow for a command, as in Kafka's controllers. */
import type { Uuid } from '../../base/uuid.ts';
import { type AclOperation, type AclResourceType, CLUSTER_RESOURCE } from '../../metadata/security/security-records.ts';

/** An operation that a command performs on a resource. */
export interface Need {
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  /** null: any resource of the type. */
  readonly resourceName: string | null;
  /** The same operation on the cluster is sufficient if no ACL denies this one. */
  readonly orOnCluster?: true;
  /** The client has named the topic by this id. A refusal must not reveal its name. */
  readonly topicId?: Uuid;
}

/** The topics that exist. */
export interface KnownTopics {
  byId(topicId: Uuid): { readonly name: string } | undefined;
  byName(name: string): object | undefined;
}

export function onCluster(operation: AclOperation): Need {
  return { operation, resourceType: 'CLUSTER', resourceName: CLUSTER_RESOURCE };
}

/** For these, Kafka accepts a permission on the cluster: to create or delete topics, move replicas, elect leaders. */
const CLUSTER_WIDE: readonly AclOperation[] = ['CREATE', 'DELETE', 'ALTER'];

/** `resourceName` null: any topic. */
export function onTopic(operation: AclOperation, resourceName: string | null): Need {
  return CLUSTER_WIDE.includes(operation)
    ? { operation, resourceType: 'TOPIC', resourceName, orOnCluster: true }
    : { operation, resourceType: 'TOPIC', resourceName };
}

export function onTopics(
  operation: AclOperation,
  topics: readonly ({ readonly name: string } | { readonly topicId: Uuid })[],
  known: KnownTopics,
): readonly Need[] {
  return topics.flatMap((topic) => {
    if ('name' in topic) return onTopic(operation, topic.name);
    const name = known.byId(topic.topicId)?.name;
    return name === undefined ? [] : { ...onTopic(operation, name), topicId: topic.topicId };
  });
}

/** Each topic once. */
export function onTopicsOf(
  operation: AclOperation,
  partitions: readonly { readonly topic: string }[],
): readonly Need[] {
  return [...new Set(partitions.map(({ topic }) => topic))].map((topic) => onTopic(operation, topic));
}
