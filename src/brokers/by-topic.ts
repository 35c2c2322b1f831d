/** Kafka's requests list partitions under their topics. */

/** For each topic, its first partition and all of them. */
export function byTopic<P extends { readonly topic: string }>(
  partitions: readonly P[],
): readonly (readonly [first: P, all: readonly P[]])[] {
  const topics = new Map<string, readonly [P, P[]]>();
  for (const partition of partitions) {
    const known = topics.get(partition.topic);
    if (known === undefined) topics.set(partition.topic, [partition, [partition]]);
    else known[1].push(partition);
  }
  return [...topics.values()];
}
