/** Adds and removes topics. */

import { NO_VALUES } from '../entity-tables.ts';
import type { RecordOf } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import { Topic } from '../topics.ts';
import { ReplayError } from './replay-error.ts';

export function applyTopic(state: StateParts, record: RecordOf<'Topic'>, offset: number): void {
  const { name, topicId } = record;
  if (name === '') throw new ReplayError(record.kind, offset, 'the topic name is empty');
  if (state.topics.byName(name) !== undefined) throw new ReplayError(record.kind, offset, `topic ${name} exists`);
  if (state.topics.byId(topicId) !== undefined)
    throw new ReplayError(record.kind, offset, `topic id ${topicId} is taken`);
  const topic = new Topic(name, topicId, state.topics.takeNumber());
  if (state.recordsUndo) state.undo.push({ kind: 'topicAdded', offset, topic });
  state.topics.add(topic);
}

/**
 * The rows stay as they are until the removal is stable, so undo needs no copy of them. Scans and counts leave them
 * out. The configs of the topic are removed with it.
 */
export function applyRemoveTopic(state: StateParts, record: RecordOf<'RemoveTopic'>, offset: number): void {
  const topic = state.topics.byId(record.topicId);
  if (topic === undefined)
    throw new ReplayError(record.kind, offset, `there is no topic with the id ${record.topicId}`);
  if (state.recordsUndo) {
    state.undo.push({ kind: 'topicRemoved', offset, topic, configs: state.configs.configsOf('TOPIC', topic.name) });
  }
  for (const extent of topic.extents) state.partitions.kill(extent.firstRow, extent.count);
  state.configs.replace('TOPIC', topic.name, NO_VALUES);
  state.topics.remove(topic);
  state.pendingRemovals.push({ offset, topic });
}
