/**
 * What the metadata said about the topics that were deleted lately. Every controller notes that as it applies the log,
 * so the nodes learn it even if the active controller dies right after a deletion. Later, only the nodes remember it.
 */

import { must } from '../../../base/assert.ts';
import { isTrue } from '../../../base/settings/config-values.ts';
import type { Uuid } from '../../../base/uuid.ts';
import { isDirectoryOnline } from '../../../metadata/partitions/directory-table.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { Topic } from '../../../metadata/topics.ts';
import type { DeletedPartition, DeletedTopic } from '../../../schema/commands/reports/kept-reports.ts';
import { TIERED } from '../../../schema/loss-text.ts';
import type { Now } from '../../outcome.ts';
import { areTooMany, keepMs, MAX_PARTITIONS } from './kept-limits.ts';
import { readersOf } from './topic-readers.ts';

const REMEMBERED_MS = 10 * 60_000;

export interface Deletion {
  readonly topic: DeletedTopic;
  /** When this controller applied it, on its monotonic clock. */
  readonly appliedMs: number;
  /** The {@link RecentDeletions.version} that it has brought. */
  readonly version: number;
}

export class RecentDeletions {
  readonly #state: ReadonlyState;
  /** The oldest first. A deletion that was rolled back stays here, so check that its topic is gone. */
  readonly #deletions = new Map<Uuid, Deletion>();
  /** One for all time, because a new one would first skip the place of each deletion that was forgotten. */
  readonly #inOrder = this.#deletions.values();
  #lastTaken: Deletion | undefined;
  /** Topics with the same configs often share one map. Their deletions then share one list. */
  #lastConfigs: readonly [ReadonlyMap<string, string> | null, DeletedTopic['configs']] = [null, []];
  #partitions = 0;
  #version = 0;

  constructor(state: ReadonlyState) {
    this.#state = state;
  }

  /** Grows with each deletion. */
  get version(): number {
    return this.#version;
  }

  since(version: number): readonly Deletion[] {
    return [...this.#deletions.values()].filter((deletion) => deletion.version > version);
  }

  has(topicId: Uuid): boolean {
    return this.#deletions.has(topicId);
  }

  /** Call it just before the record that removes the topic is applied. `wallMs` is the time in that record's batch. */
  note(topicId: Uuid, deletedOffset: number, { monotonicMs, wallMs }: Now): void {
    const state = this.#state;
    const topic = state.topics.byId(topicId);
    if (topic === undefined || keepMs(state) === 0 || state.brokers.clusterKind() !== 'kafka') return;
    this.#forget(topicId);
    if (topic.partitionCount > MAX_PARTITIONS.ofOneTopic) return;
    while (this.#deletions.size > 0) {
      const { topic: oldest, appliedMs } = this.#oldest();
      const isFull = areTooMany(state, this.#deletions.size + 1, this.#partitions + topic.partitionCount);
      if (!isFull && monotonicMs - appliedMs < REMEMBERED_MS) break;
      this.#forget(oldest.topicId);
    }
    const readers = readersOf(state, topic.name);
    const deleted: DeletedTopic = {
      topicId,
      name: topic.name,
      deletedMs: Math.floor(wallMs),
      deletedOffset,
      configs: this.#listOf(state.configs.configsOf('TOPIC', topic.name)),
      partitions: partitionsOf(state, topic),
      ...(readers && { readers }),
    };
    this.#deletions.set(topicId, { topic: deleted, appliedMs: monotonicMs, version: ++this.#version });
    this.#partitions += topic.partitionCount;
  }

  #listOf(configs: ReadonlyMap<string, string>): DeletedTopic['configs'] {
    if (this.#lastConfigs[0] !== configs)
      this.#lastConfigs = [configs, [...configs].map(([name, value]) => ({ name, value }))];
    return this.#lastConfigs[1];
  }

  /** There must be one. */
  #oldest(): Deletion {
    while (this.#lastTaken === undefined || this.#deletions.get(this.#lastTaken.topic.topicId) !== this.#lastTaken)
      this.#lastTaken = must(this.#inOrder.next().value, 'all deletions before the iterator are forgotten');
    return this.#lastTaken;
  }

  #forget(topicId: Uuid): void {
    this.#partitions -= this.#deletions.get(topicId)?.topic.partitions.length ?? 0;
    this.#deletions.delete(topicId);
  }
}

export function wasTiered({ configs }: DeletedTopic): boolean {
  return configs.some(({ name, value }) => name === TIERED && isTrue(value));
}

/** The response to a deletion waits for this, so it reads only the columns that it needs. */
function partitionsOf({ partitions, brokers }: ReadonlyState, topic: Topic): readonly DeletedPartition[] {
  const found: DeletedPartition[] = [];
  for (let at = 0; at < topic.partitionCount; at++) {
    const row = topic.rowOf(at);
    const replicas = partitions.replicasOf(row);
    // If the replica's disk has failed, all that its node can keep is an unfinished copy on another disk.
    const hasLog = (brokerId: number): boolean =>
      isDirectoryOnline(brokers.get(brokerId)?.logDirs ?? [], partitions.directoryAt(row, replicas.indexOf(brokerId)));
    const partition = {
      replicas,
      inSync: partitions.isrOf(row).concat(partitions.elrOf(row)).filter(hasLog),
      leader: partitions.leaderOf(row),
      leaderEpoch: partitions.leaderEpochOf(row),
    };
    const adding = partitions.addingOf(row);
    found.push(adding.length === 0 ? partition : { ...partition, adding });
  }
  return found;
}
