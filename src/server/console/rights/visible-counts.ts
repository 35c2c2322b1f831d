/** Counts topics and partitions for a user who may not see all of them. The node's own counters include every topic. */

import type { NameFilter } from '../../http/request-rights.ts';
import { countRows, noCounts, type RowCounts } from '../../metrics/row-counts.ts';
import type { ConsoleNode } from '../console-node.ts';
import type { Slices } from '../slices.ts';
import { currentTopic } from '../topic-order.ts';
import { type Viewer, visibleTopics } from './visible-topics.ts';

export interface VisibleCounts {
  readonly topics: number;
  readonly partitions: RowCounts & { readonly total: number };
  /** By broker: the partitions that it leads, and those in whose ISR it is. */
  readonly leads: ReadonlyMap<number, number>;
  readonly inIsrs: ReadonlyMap<number, number>;
}

/** Number of rows between two checks of the clock. */
const ROWS_AT_ONCE = 1_024;

/** null: the user sees all topics. */
export async function visibleCounts(node: ConsoleNode, slices: Slices, viewer: Viewer): Promise<VisibleCounts | null> {
  const maySee = await visibleTopics(viewer);
  return maySee && slices.run(count(node, maySee));
}

function* count(node: ConsoleNode, maySee: NameFilter): Generator<void, VisibleCounts> {
  const { state } = node.driver.inspect();
  const defaults = node.metrics.survey.minimums();
  const partitions = { ...noCounts(), total: 0 };
  const [leads, inIsrs] = [new Map<number, number>(), new Map<number, number>()];
  const add = (counts: Map<number, number>, id: number): unknown => counts.set(id, (counts.get(id) ?? 0) + 1);
  let topics = 0;
  for (const topic of [...state.topics.all()]) {
    yield;
    if (!maySee(topic.name) || currentTopic(state, topic) === null) continue;
    topics++;
    for (const { firstRow, count: rows } of topic.extents) {
      for (let from = firstRow; from < firstRow + rows && currentTopic(state, topic) !== null; from += ROWS_AT_ONCE) {
        const to = Math.min(firstRow + rows, from + ROWS_AT_ONCE);
        countRows(state, defaults, from, to, partitions);
        partitions.total += to - from;
        for (let row = from; row < to; row++) {
          add(leads, state.partitions.leaderOf(row));
          for (const id of state.partitions.isrOf(row)) add(inIsrs, id);
        }
        yield;
      }
    }
  }
  return { topics, partitions, leads, inIsrs };
}
