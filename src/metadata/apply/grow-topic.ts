/** Allocates rows for more partitions of a topic. */
import type { StateParts } from '../state-parts.ts';
import type { Topic } from '../topics.ts';

/** Replaces `topic` by the grown topic. Returns the first of `count` new rows, which are consecutive. */
export function growTopic(state: StateParts, topic: Topic, count: number, offset: number): number {
  const firstRow = state.partitions.allocate(count, topic.rowAfter);
  if (state.recordsUndo) state.undo.push({ kind: 'topicGrown', offset, previous: topic });
  state.topics.replace(topic.grown(count, firstRow));
  return firstRow;
}
