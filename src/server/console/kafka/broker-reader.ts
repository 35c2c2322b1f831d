/** Asks Kafka's brokers about groups, sizes and messages. */
import {
  describeGroupsV5,
  describeLogDirsV4,
  FetchIsolationLevels,
  fetchV17,
  ListOffsetTimestamps,
  listGroupsV5,
  listOffsetsV8,
  metadataV12,
  offsetFetchV9,
  type RecordsBatch,
} from '@platformatic/kafka';
import { naturalOrder } from '../../../base/natural-order.ts';
import type { BrokerConnections } from '../../brokers/broker-connections.ts';
import type { BrokerAddress } from '../../brokers/broker-questions.ts';
import type { Told } from '../api.ts';
import { classicMembers, consumerGroupDescribe } from './group-members.ts';
import type {
  GroupDetail,
  GroupList,
  GroupMember,
  GroupPartition,
  GroupRow,
  Message,
  MessagePage,
  TopicSize,
} from './kafka-api.ts';
import { contentOf } from './message-bytes.ts';

/** Maximum size of a fetch. Only a single batch may be larger. */
const FETCH_BYTES = 1024 * 1024;
const FETCH_WAIT_MS = 500;
/** Maximum number of headers that are shown for a message. */
const MAX_HEADERS = 20;
/** The attribute of batches that mark the end of a transaction. */
const IS_CONTROL = 0x20;
/** In requests: the client is not a replica, or knows no epoch. */
const NONE = -1;
const { READ_COMMITTED } = FetchIsolationLevels;

/** An answer of the console without the fields that the controller adds. */
type Found<Answer> = Omit<Answer, keyof Told>;

/** A group, and the broker that knows its members and offsets. */
interface ListedGroup {
  readonly id: string;
  readonly state: string;
  readonly type: string;
  readonly coordinator: BrokerAddress;
}

type TopicMetadata = metadataV12.MetadataResponseTopic;

interface Place {
  readonly topic: string;
  readonly partition: number;
}

export class BrokerReader {
  readonly #brokers: BrokerConnections;

  constructor(brokers: BrokerConnections) {
    this.#brokers = brokers;
  }

  /** Groups whose id contains `text`, sorted by id; `total` counts all of them. */
  async groups({ text, offset, limit }: { text: string; offset: number; limit: number }): Promise<Found<GroupList>> {
    const wanted = text.toLowerCase();
    const { groups, silent } = await this.#listed();
    const fitting = groups.filter(({ id }) => id.toLowerCase().includes(wanted));
    const shown = await this.#known(fitting.slice(offset, offset + limit));
    return { total: fitting.length, items: shown.map(({ group }) => group), silent };
  }

  /** null: there is no such group. */
  async group({ id }: { id: string }): Promise<Found<GroupDetail> | null> {
    const { groups } = await this.#listed();
    const [found] = await this.#known(groups.filter((group) => group.id === id));
    return found ?? null;
  }

  async #listed(): Promise<{ readonly groups: readonly ListedGroup[]; readonly silent: readonly number[] }> {
    const { answers, silent } = await this.#brokers.all(async (coordinator) => {
      const { groups } = await this.#brokers.ask(coordinator, listGroupsV5, [], []);
      return groups.map(({ groupId: id, groupState: state, groupType }) => ({
        id,
        state,
        type: groupType.toLowerCase(),
        coordinator,
      }));
    });
    return { groups: answers.flat().sort((a, b) => naturalOrder(a.id, b.id)), silent };
  }

  async #known(groups: readonly ListedGroup[]): Promise<readonly Found<GroupDetail>[]> {
    const members = new Map<string, readonly GroupMember[]>();
    const committed = new Map<string, readonly (Place & { readonly committed: number })[]>();
    const askCoordinator = async (broker: BrokerAddress): Promise<void> => {
      const idsOf = (wanted: string): string[] =>
        groups.filter(({ coordinator, type }) => coordinator === broker && type === wanted).map(({ id }) => id);
      const [classic, modern] = [idsOf('classic'), idsOf('consumer')];
      const offsets = [...classic, ...modern].map((groupId) => ({ groupId, memberEpoch: NONE, topics: null }));
      const [old, recent, fetched] = await Promise.all([
        classic.length === 0 ? null : this.#brokers.ask(broker, describeGroupsV5, classic, false),
        modern.length === 0 ? [] : this.#brokers.ask(broker, consumerGroupDescribe, modern),
        offsets.length === 0 ? null : this.#brokers.ask(broker, offsetFetchV9, offsets, false),
      ]);
      for (const group of old?.groups ?? []) members.set(group.groupId, classicMembers(group));
      for (const group of recent) members.set(group.groupId, group.members);
      for (const { groupId, topics } of fetched?.groups ?? []) {
        const all = partitionsIn(topics).map(([place, one]) => ({ ...place, committed: Number(one.committedOffset) }));
        committed.set(groupId, all);
      }
    };
    await Promise.all([...new Set(groups.map(({ coordinator }) => coordinator))].map(askCoordinator));
    const ends = await this.#offsets([...committed.values()].flat(), ListOffsetTimestamps.LATEST);
    return groups.map(({ id, type, state }) => {
      const partitions = (committed.get(id) ?? []).map((place): GroupPartition => {
        const end = ends.get(keyOf(place)) ?? null;
        return { ...place, end, lag: end === null ? null : Math.max(0, end - place.committed) };
      });
      partitions.sort((a, b) => naturalOrder(a.topic, b.topic) || a.partition - b.partition);
      const lags = partitions.flatMap(({ lag }) => (lag === null ? [] : [lag]));
      const own = members.get(id) ?? [];
      const group: GroupRow = {
        id,
        type,
        state,
        members: own.length,
        topics: new Set(partitions.map(({ topic }) => topic)).size,
        lag: lags.length === 0 ? null : lags.reduce((sum, lag) => sum + lag, 0),
      };
      return { group, members: own, partitions };
    });
  }

  async sizes({ topics }: { topics: readonly { name: string; partitions: number }[] }): Promise<readonly TopicSize[]> {
    const places = topics.flatMap(({ name, partitions }) =>
      Array.from({ length: partitions }, (_, partition): Place => ({ topic: name, partition })),
    );
    const [starts, ends, bytes] = await Promise.all([
      this.#offsets(places, ListOffsetTimestamps.EARLIEST),
      this.#offsets(places, ListOffsetTimestamps.LATEST),
      this.#bytes(places),
    ]);
    const sizes = new Map(topics.map(({ name }) => [name, [] as TopicSize['partitions'][number][]]));
    for (const place of places) {
      const key = keyOf(place);
      const [start = null, end = null] = [starts.get(key), ends.get(key)];
      sizes.get(place.topic)?.push({ partition: place.partition, start, end, bytes: bytes.get(key) ?? null });
    }
    return [...sizes].map(([name, partitions]) => ({ name, partitions }));
  }

  /** The last messages below the offset `before`, the newest first; null: the partition has no leader. */
  async messages(asked: Place & { before: number | null; limit: number }): Promise<Found<MessagePage> | null> {
    const { before, limit, ...place } = asked;
    const [starts, ends] = await Promise.all([
      this.#offsets([place], ListOffsetTimestamps.EARLIEST),
      this.#offsets([place], ListOffsetTimestamps.LATEST),
    ]);
    const [start, newest] = [starts.get(keyOf(place)), ends.get(keyOf(place))];
    if (start === undefined || newest === undefined) return null;
    const end = Math.min(newest, before ?? newest);
    // If large messages fill the fetch before it reaches the end, ask for fewer.
    for (let wanted = Math.min(limit, end - start); wanted > 0; wanted = Math.floor(wanted / 4)) {
      const batches = await this.#fetch(place, end - wanted);
      const last = batches.at(-1);
      const reached = last === undefined ? end : Number(last.firstOffset) + last.lastOffsetDelta + 1;
      if (reached < end && wanted > 1) continue;
      const items = batches.flatMap(messagesIn).filter(({ offset }) => offset >= end - wanted && offset < end);
      return { start, end: newest, items: items.toReversed() };
    }
    return { start, end: newest, items: [] };
  }

  async #fetch(place: Place, from: number): Promise<readonly RecordsBatch[]> {
    const topics = await this.#topics([place.topic]);
    const leader = this.#leaderOf(place, topics);
    if (leader === undefined) return [];
    const position = { fetchOffset: BigInt(from), partitionMaxBytes: FETCH_BYTES };
    const partition = { partition: place.partition, ...position, currentLeaderEpoch: NONE, lastFetchedEpoch: NONE };
    const asked = [{ topicId: topics.get(place.topic)?.topicId ?? '', partitions: [partition] }];
    const wait = [FETCH_WAIT_MS, 1, FETCH_BYTES] as const;
    const { responses } = await this.#brokers.ask(leader, fetchV17, ...wait, READ_COMMITTED, 0, NONE, asked, [], '');
    const { records = [], abortedTransactions = [] } = responses[0]?.partitions[0] ?? {};
    return withoutAborted(records, abortedTransactions);
  }

  /** Offsets by {@link keyOf}. Partitions without a leader are missing. */
  async #offsets(places: readonly Place[], timestamp: bigint): Promise<ReadonlyMap<string, number>> {
    if (places.length === 0) return new Map();
    const topics = await this.#topics([...new Set(places.map(({ topic }) => topic))]);
    const byLeader = new Map<BrokerAddress, Place[]>();
    for (const place of places) {
      const leader = this.#leaderOf(place, topics);
      if (leader !== undefined) byLeader.set(leader, [...(byLeader.get(leader) ?? []), place]);
    }
    const told = await Promise.all(
      [...byLeader].map(async ([leader, led]) => {
        const asked = byTopic(led).map(({ name, partitions }) => ({
          name,
          partitions: partitions.map((partitionIndex) => ({ partitionIndex, currentLeaderEpoch: NONE, timestamp })),
        }));
        return (await this.#brokers.ask(leader, listOffsetsV8, NONE, READ_COMMITTED, asked)).topics;
      }),
    );
    const found = partitionsIn(told.flat()).filter(([, { errorCode }]) => errorCode === 0);
    return new Map(found.map(([place, { offset }]) => [keyOf(place), Number(offset)]));
  }

  /** The size of the largest replica of each partition, by {@link keyOf}. */
  async #bytes(places: readonly Place[]): Promise<ReadonlyMap<string, number>> {
    const asked = byTopic(places);
    const { answers } = await this.#brokers.all((broker) => this.#brokers.ask(broker, describeLogDirsV4, asked));
    const sizes = new Map<string, number>();
    const all = answers.flatMap(({ results }) => results.flatMap(({ topics }) => topics));
    for (const [place, { partitionSize }] of partitionsIn(all))
      sizes.set(keyOf(place), Math.max(sizes.get(keyOf(place)) ?? 0, Number(partitionSize)));
    return sizes;
  }

  async #topics(names: string[]): Promise<ReadonlyMap<string, TopicMetadata>> {
    const { topics } = await this.#brokers.any((broker) => this.#brokers.ask(broker, metadataV12, names, false, false));
    return new Map(topics.map((topic) => [topic.name ?? '', topic]));
  }

  #leaderOf({ topic, partition }: Place, topics: ReadonlyMap<string, TopicMetadata>): BrokerAddress | undefined {
    const found = topics.get(topic)?.partitions.find(({ partitionIndex }) => partitionIndex === partition);
    return found === undefined ? undefined : this.#brokers.broker(found.leaderId);
  }
}

function messagesIn({ attributes, firstOffset, firstTimestamp, records }: RecordsBatch): readonly Message[] {
  if ((attributes & IS_CONTROL) !== 0) return [];
  return records.map(({ offsetDelta, timestampDelta, key, value, headers }) => ({
    offset: Number(firstOffset) + offsetDelta,
    wallMs: Number(firstTimestamp + timestampDelta),
    key: contentOf(key),
    value: contentOf(value),
    headers: headers
      .slice(0, MAX_HEADERS)
      .map(([name, content]) => ({ name: contentOf(name), value: contentOf(content) })),
  }));
}

/** Removes messages of aborted transactions. These end with the next control batch of their producer. */
function withoutAborted(
  batches: readonly RecordsBatch[],
  transactions: readonly { readonly producerId: bigint; readonly firstOffset: bigint }[],
): readonly RecordsBatch[] {
  return batches.filter(({ producerId, firstOffset }) => {
    const begun = transactions.filter((one) => one.producerId === producerId && one.firstOffset <= firstOffset);
    const last = begun.reduce((latest, one) => (one.firstOffset > latest ? one.firstOffset : latest), -1n);
    const hasEnded = batches.some(
      (batch) =>
        (batch.attributes & IS_CONTROL) !== 0 &&
        batch.producerId === producerId &&
        batch.firstOffset > last &&
        batch.firstOffset < firstOffset,
    );
    return begun.length === 0 || hasEnded;
  });
}

/** The partitions in an answer that lists them under their topics. */
function partitionsIn<P extends { partitionIndex: number }>(
  topics: readonly { name: string; partitions: readonly P[] }[],
): [Place, P][] {
  return topics.flatMap(({ name, partitions }) =>
    partitions.map((one): [Place, P] => [{ topic: name, partition: one.partitionIndex }, one]),
  );
}

/** Groups partitions by topic, without duplicates. */
function byTopic(places: readonly Place[]): { name: string; partitions: number[] }[] {
  const topics = new Map<string, Set<number>>();
  for (const { topic, partition } of places) topics.set(topic, (topics.get(topic) ?? new Set()).add(partition));
  return [...topics].map(([name, partitions]) => ({ name, partitions: [...partitions] }));
}

function keyOf({ topic, partition }: Place): string {
  return `${topic}-${partition}`;
}
