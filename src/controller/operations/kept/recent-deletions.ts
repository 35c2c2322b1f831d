/**
 * What the metadata said about the topics that were deleted lately. Every controller notes that as it applies the log,
 * so the nodes learn it even if the active controller dies right after a deletion. Later, only the nodes remember it.
 */
import type { Uuid } from '../../../base/uuid.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { Topic } from '../../../metadata/topics.ts';
import type { DeletedPartition, DeletedTopic } from '../../../schema/commands/reports/kept-reports.ts';
import { partitionAt } from '../../lookups.ts';
import { areTooMany, keepMs, MAX_PARTITIONS } from './kept-limits.ts';

const REMEMBERED_MS = 10 * 60_000;

export class RecentDeletions {
  readonly #state: ReadonlyState;
  /** The oldest first. A deletion that was rolled back stays here, so check that its topic is gone. */
  readonly #topics = new Map<Uuid, DeletedTopic>();
  #partitions = 0;
  #version = 0;

  constructor(state: ReadonlyState) {
    this.#state = state;
  }

  /** Changes with each deletion. */
  get version(): number {
    return this.#version;
  }

  all(): Iterable<DeletedTopic> {
    return this.#topics.values();
  }

  has(topicId: Uuid): boolean {
    return this.#topics.has(topicId);
  }

  /** Call it just before the record that removes the topic is applied. */
  note(topicId: Uuid, wallMs: number): void {
    const state = this.#state;
    const topic = state.topics.byId(topicId);
    if (topic === undefined || keepMs(state) === 0 || state.brokers.clusterKind() !== 'kafka') return;
    this.#forget(topicId);
    if (topic.partitionCount > MAX_PARTITIONS.ofOneTopic) return;
    for (const { topicId: oldId, deletedMs } of this.#topics.values()) {
      const isFull = areTooMany(state, this.#topics.size + 1, this.#partitions + topic.partitionCount);
      if (!isFull && wallMs - deletedMs < REMEMBERED_MS) break;
      this.#forget(oldId);
    }
    const configs = Array.from(state.configs.configsOf('TOPIC', topic.name), ([name, value]) => ({ name, value }));
    const partitions = partitionsOf(state, topic);
    this.#topics.set(topicId, { topicId, name: topic.name, deletedMs: Math.floor(wallMs), configs, partitions });
    this.#partitions += partitions.length;
    this.#version++;
  }

  #forget(topicId: Uuid): void {
    this.#partitions -= this.#topics.get(topicId)?.partitions.length ?? 0;
    this.#topics.delete(topicId);
  }
}

function partitionsOf(state: ReadonlyState, topic: Topic): readonly DeletedPartition[] {
  return Array.from({ length: topic.partitionCount }, (_, partition) => {
    const { replicas, isr, elr, leader, leaderEpoch } = partitionAt(state, topic, topic.rowOf(partition));
    return { replicas, inSync: [...isr, ...elr], leader, leaderEpoch };
  });
}
