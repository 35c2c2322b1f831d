/** GET /api/replicas/:id: the partitions that have a replica on a broker, from this node's own state. */
import { partitionOf } from '../../../metadata/topics.ts';
import type { NameFilter } from '../../http/request-rights.ts';
import type { BrokerReplica, Page } from '../api.ts';
import { withCommandLine } from '../command-line.ts';
import type { ConsoleNode } from '../console-node.ts';
import type { Query } from '../query.ts';
import { type Viewer, visibleTopics } from '../rights/visible-topics.ts';
import type { Slices } from '../slices.ts';
import { partitionRow } from '../topic-rows.ts';

const ROWS_AT_ONCE = 4_096;

/** Parameters `offset`, `limit`. */
export async function replicasView(
  node: ConsoleNode,
  slices: Slices,
  brokerId: number,
  query: Query,
  viewer: Viewer,
): Promise<Page<BrokerReplica>> {
  return slices.run(scan(node, brokerId, query.page(), await visibleTopics(viewer)));
}

/** The state may change between the steps, so each partition is described in the step that finds it. */
function* scan(
  node: ConsoleNode,
  brokerId: number,
  { offset, limit }: ReturnType<Query['page']>,
  maySee: NameFilter | null,
): Generator<void, Page<BrokerReplica>> {
  const rows = new Int32Array(ROWS_AT_ONCE);
  const items: BrokerReplica[] = [];
  const defaults = node.metrics.survey.minimums();
  let total = 0;
  for (let next = 0; ; yield) {
    const { state } = node.driver.inspect();
    if (next >= state.partitions.rowEnd) break;
    const { found, nextRow } = state.partitions.scanReplicas(brokerId, next, ROWS_AT_ONCE, rows);
    const topicAt = (row: number) => state.topics.byNumber(state.partitions.topicNumberOf(row));
    const all = rows.subarray(0, found);
    const visible = maySee === null ? all : all.filter((row) => maySee(topicAt(row)?.name ?? ''));
    for (const row of visible.subarray(Math.max(0, offset - total), Math.max(0, offset + limit - total))) {
      const topic = topicAt(row);
      if (topic === undefined) continue;
      items.push({ topic: topic.name, ...partitionRow(state, defaults, topic, partitionOf(topic, row)) });
    }
    total += visible.length;
    next = nextRow;
  }
  return { total, items, ...withCommandLine(node, 'topics', 'describe') };
}
