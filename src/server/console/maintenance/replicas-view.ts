/** GET /api/replicas/:id and /api/kafka/disks/:id: the partitions that have a replica on a broker. */

import { eachInSteps, LIGHT_ITEMS_PER_STEP, PAUSE, type Pausing } from '../../../base/collections/steps.ts';
import { inTurns } from '../../../base/io/in-turns.ts';
import type { DiskUsage } from '../../../brokers/readings.ts';
import { nameOf, type TopicPartition } from '../../../client/partitions/described-partitions.ts';
import { partitionOf, rowOf } from '../../../metadata/topics.ts';
import type { NameFilter } from '../../http/request-rights.ts';
import type { BrokerReplica, Page } from '../api.ts';
import { withCommandLine } from '../command-line.ts';
import { asOf, type ConsoleNode } from '../console-node.ts';
import type { BrokerDisks } from '../kafka/kafka-api.ts';
import type { Query } from '../query.ts';
import { type Viewer, visibleTopics } from '../rights/visible-topics.ts';
import { partitionRow } from '../topic-rows.ts';

const ROWS_AT_ONCE = 4_096;

/** From this node's own state. Parameters `offset`, `limit`. */
export async function replicasView(
  node: ConsoleNode,
  brokerId: number,
  query: Query,
  viewer: Viewer,
): Promise<Page<BrokerReplica>> {
  const { offset, limit } = query.page();
  const all = await inTurns(scan(node, brokerId, await visibleTopics(viewer)));
  const items = described(node, all.slice(offset, offset + limit));
  return { total: all.length, items, ...withCommandLine(node, 'topics', 'describe') };
}

/** `usage`: what the broker reports, or why it does not. */
export async function disksView(
  node: ConsoleNode,
  brokerId: number,
  query: Query,
  viewer: Viewer,
  usage: DiskUsage | string,
): Promise<BrokerDisks> {
  const { offset, limit } = query.page();
  if (typeof usage === 'string')
    return { asOf: asOf(node), directories: [], replicas: [], largest: [], problem: usage };
  const reported = new Map<string, DiskUsage['replicas'][number]>();
  await inTurns(eachInSteps(usage.replicas, (replica) => reported.set(nameOf(replica), replica)));
  const all = await inTurns(scan(node, brokerId, await visibleTopics(viewer)));
  const bySize = await inTurns(largest(all, offset + limit, (replica) => reported.get(nameOf(replica))?.bytes ?? -1));
  return {
    asOf: asOf(node),
    directories: usage.directories,
    replicas: all.slice(offset, offset + limit).flatMap((replica) => reported.get(nameOf(replica)) ?? []),
    largest: described(node, bySize.slice(offset)).map((replica) => ({
      ...replica,
      onDisk: reported.get(nameOf(replica)) ?? null,
    })),
    problem: null,
  };
}

/** Replicas of the same size keep their order. */
function* largest(
  replicas: readonly TopicPartition[],
  count: number,
  bytesOf: (replica: TopicPartition) => number,
): Pausing<readonly TopicPartition[]> {
  let first: { readonly replica: TopicPartition; readonly bytes: number }[] = [];
  for (let from = 0; from < replicas.length; from += LIGHT_ITEMS_PER_STEP) {
    const more = replicas
      .slice(from, from + LIGHT_ITEMS_PER_STEP)
      .map((replica) => ({ replica, bytes: bytesOf(replica) }));
    first = [...first, ...more].sort((a, b) => b.bytes - a.bytes).slice(0, count);
    yield PAUSE;
  }
  return first.map(({ replica }) => replica);
}

/** The state may change between the steps, so each partition is named in the step that finds it. */
function* scan(node: ConsoleNode, brokerId: number, maySee: NameFilter | null): Generator<void, TopicPartition[]> {
  const rows = new Int32Array(ROWS_AT_ONCE);
  const replicas: TopicPartition[] = [];
  for (let next = 0; ; yield) {
    const { state } = node.driver.inspect();
    if (next >= state.partitions.rowEnd) return replicas;
    const { found, nextRow } = state.partitions.scanReplicas(brokerId, next, ROWS_AT_ONCE, rows);
    for (const row of rows.subarray(0, found)) {
      const topic = state.topics.byNumber(state.partitions.topicNumberOf(row));
      if (topic !== undefined && (maySee?.(topic.name) ?? true))
        replicas.push({ topic: topic.name, partition: partitionOf(topic, row) });
    }
    next = nextRow;
  }
}

/** Leaves out those that were deleted meanwhile. */
function described(node: ConsoleNode, partitions: readonly TopicPartition[]): BrokerReplica[] {
  const { state } = node.driver.inspect();
  const defaults = node.metrics.survey.minimums();
  return partitions.flatMap(({ topic: name, partition }) => {
    const topic = state.topics.byName(name);
    if (topic === undefined || rowOf(topic, partition) < 0) return [];
    return { topic: name, ...partitionRow(state, defaults, topic, partition) };
  });
}
