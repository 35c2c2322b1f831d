/** Undoes changes, newest first. It writes to the same tables, so counts and frozen views stay correct. */
import { assert, assertNever, must } from '../../base/assert.ts';
import type { StateParts } from '../state-parts.ts';
import type { Topic } from '../topics.ts';
import type { UndoEntry } from './undo-log.ts';

/** Undoes every record at or after `endOffset`. */
export function undoFrom(state: StateParts, endOffset: number): void {
  for (let entry = state.undo.popFrom(endOffset); entry !== null; entry = state.undo.popFrom(endOffset)) {
    reverse(state, entry, endOffset);
  }
}

function reverse(state: StateParts, entry: UndoEntry, endOffset: number): void {
  switch (entry.kind) {
    case 'entity':
      entry.restore();
      return;
    case 'transaction':
      state.openTransactionOffset = entry.previous;
      return;
    case 'aborted':
      assert(
        endOffset <= entry.beginOffset,
        'undo-log invariant 1: a rollback must go to a stable offset outside any transaction',
      );
      return;
    case 'topicAdded':
      state.topics.remove(entry.topic);
      state.topics.releaseNumber(entry.topic.number);
      return;
    case 'topicGrown':
      shrinkTo(state, entry.previous);
      return;
    case 'topicRemoved':
      reviveTopic(state, entry.topic, entry.configs);
      return;
    case 'partitions':
      state.partitions.restore(entry.saved);
      return;
    case 'partition':
      state.partitions.write(entry.row, entry.previous);
      return;
    default:
      assertNever(entry);
  }
}

/** Frees the rows that the topic has in addition to those of `previous`, its earlier value. */
function shrinkTo(state: StateParts, previous: Topic): void {
  const topic = must(
    state.topics.byId(previous.id),
    'undo-log invariant 1: the topic whose new partitions are being undone does not exist',
  );
  for (const extent of topic.extents) {
    const kept = Math.max(0, Math.min(extent.count, previous.partitionCount - extent.firstPartition));
    if (kept === extent.count) continue;
    state.partitions.kill(extent.firstRow + kept, extent.count - kept);
    state.partitions.release(extent.firstRow + kept, extent.count - kept);
  }
  state.topics.replace(previous);
}

function reviveTopic(state: StateParts, topic: Topic, configs: ReadonlyMap<string, string>): void {
  const pending = state.pendingRemovals.pop();
  assert(pending?.topic === topic, 'undo-log invariant 1: the newest removal must be undone first');
  state.topics.add(topic);
  for (const extent of topic.extents) state.partitions.revive(extent.firstRow, extent.count);
  state.configs.replace('TOPIC', topic.name, configs);
}
