/** The committed past of partitions and brokers. */

import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import { type Demotion, demotionOf } from '../../../src/metadata/demotions.ts';
import { type PartitionView, partitionView } from '../../../src/metadata/image-readers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { rowOf } from '../../../src/metadata/topics.ts';
import { type PlacedRecord, partitionKey, RecordOracle } from './oracle.ts';

/** The state of a partition at one of its epochs. */
export interface PartitionContent extends PartitionView {
  /** When it was first seen to be committed. */
  readonly sinceMs: number;
  /** The broker epochs of the ISR's members at that time. */
  readonly brokerEpochs: readonly number[];
}

/** A topic from its creation to its deletion. */
export interface TopicLife {
  readonly topicId: string;
  readonly name: string;
  readonly sinceMs: number;
  untilMs: number;
}

/** Keeps the state of every partition at each of its epochs. Other invariants compare answers with it. */
export class PartitionContents extends RecordOracle<{ readonly now: () => number }> {
  readonly id = 'M5';
  readonly invariant = 'a partition epoch stands for one content';
  readonly #contents = new Map<string, PartitionContent[]>();
  readonly #topics = new Map<string, TopicLife>();

  get topics(): Iterable<Readonly<TopicLife>> {
    return this.#topics.values();
  }

  at(topicId: string, partition: number, partitionEpoch: number): PartitionContent | undefined {
    return this.#contents.get(partitionKey(topicId, partition))?.[partitionEpoch];
  }

  /** All states of a partition, by epoch. */
  of(topicId: string, partition: number): readonly PartitionContent[] {
    return this.#contents.get(partitionKey(topicId, partition)) ?? [];
  }

  override after({ record, offset }: PlacedRecord, state: MetadataState): void {
    if (record.kind === 'Topic') {
      const { topicId, name } = record;
      this.#topics.set(topicId, { topicId, name, sinceMs: this.given.now(), untilMs: Number.POSITIVE_INFINITY });
    }
    if (record.kind === 'RemoveTopic') {
      const topic = this.#topics.get(record.topicId);
      if (topic !== undefined) topic.untilMs = this.given.now();
    }
    if (record.kind !== 'Partition' && record.kind !== 'PartitionChange') return;
    const topic = state.topics.byId(record.topicId);
    if (topic === undefined) return;
    const key = partitionKey(record.topicId, record.partition);
    const view = partitionView(state.partitions, rowOf(topic, record.partition), record.partition);
    let contents = this.#contents.get(key);
    if (contents === undefined) {
      contents = [];
      this.#contents.set(key, contents);
    }
    if (record.kind === 'PartitionChange') this.countCheck('M5: a partition changes');
    if (record.leader !== null) this.countCheck('M4: a leader epoch begins');
    if (view.partitionEpoch !== contents.length) {
      this.fail(`${key} has the epoch ${view.partitionEpoch} after the record at ${offset}, not ${contents.length}`);
    }
    const brokerEpochs = view.isr.map((broker) => state.brokers.get(broker)?.brokerEpoch ?? -1);
    contents.push({ ...view, sinceMs: this.given.now(), brokerEpochs });
  }
}

interface BrokerContent {
  readonly registration: BrokerRegistration;
  readonly leaderCount: number;
  readonly isrCount: number;
  readonly demotion: Demotion | null;
}

/** All registered brokers by id, after one batch or transaction. */
export interface BrokersContent {
  /** When it was first seen to be committed. */
  readonly sinceMs: number;
  readonly brokers: ReadonlyMap<number, BrokerContent>;
}

/**
 * Keeps the state of the brokers after each committed batch or transaction. Other invariants compare answers with it.
 */
export class BrokerContents {
  readonly #now: () => number;
  /** Oldest first. */
  readonly #contents: BrokersContent[] = [{ sinceMs: 0, brokers: new Map() }];

  constructor(now: () => number) {
    this.#now = now;
  }

  get nowMs(): number {
    return this.#now();
  }

  /** Called after each batch or transaction. */
  note({ brokers, partitions, demotedBrokers }: MetadataState): void {
    const before = this.#contents.at(-1)?.brokers;
    const after = new Map<number, BrokerContent>();
    let isNew = before?.size !== brokers.size;
    for (const registration of brokers.all()) {
      const { brokerId } = registration;
      const leaderCount = partitions.leadsOf(brokerId);
      const isrCount = partitions.inIsrOf(brokerId);
      const demotion = demotionOf({ demotedBrokers }, brokerId);
      const old = before?.get(brokerId);
      isNew ||= old?.demotion !== demotion;
      isNew ||= old?.registration !== registration || old.leaderCount !== leaderCount || old.isrCount !== isrCount;
      after.set(brokerId, { registration, leaderCount, isrCount, demotion });
    }
    if (isNew) this.#contents.push({ sinceMs: this.#now(), brokers: after });
  }

  /** All states that were valid at some time in the period, newest first. */
  during(fromMs: number, toMs: number): readonly BrokersContent[] {
    return during(this.#contents, fromMs, toMs);
  }
}

/** The contents that were valid at some time in the period, newest first. `contents` must be in order of time. */
export function during<T extends { readonly sinceMs: number }>(
  contents: readonly T[],
  fromMs: number,
  toMs: number,
): readonly T[] {
  const held: T[] = [];
  let overMs = Number.POSITIVE_INFINITY;
  for (let at = contents.length - 1; at >= 0 && overMs >= fromMs; at--) {
    const content = contents[at] as T;
    if (content.sinceMs <= toMs) held.push(content);
    overMs = content.sinceMs;
  }
  return held;
}
