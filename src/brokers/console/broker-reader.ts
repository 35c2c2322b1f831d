/** Asks Kafka's brokers about groups, sizes and messages. */

import { FetchIsolationLevels, ListOffsetTimestamps } from '@platformatic/kafka';
import {
  apiVersionsV3,
  describeGroupsV5,
  describeLogDirsV4,
  fetchV17,
  listGroupsV5,
  listOffsetsV8,
  metadataV12,
  offsetFetchV9,
} from '@platformatic/kafka/apis';
import { ERROR_NUMBERS, QuorateError } from '../../base/error.ts';
import { naturalOrder } from '../../base/text/natural-order.ts';
import type { BrokerAddress } from '../broker-login.ts';
import type { Group, GroupMember, GroupPartition, GroupRow, Groups, MessageRange, TopicSize } from '../readings.ts';
import { classicMembers, consumerGroupDescribe } from './group-members.ts';
import type { LibraryConnections } from './library-connections.ts';
import { FETCH_BYTES, type Fetch, readNewestMessages } from './newest-messages.ts';
import {
  DESCRIBE_SHARE_GROUP_OFFSETS,
  type ShareGroupOffsets,
  shareGroupDescribe,
  shareGroupOffsetsV0,
  shareGroupOffsetsV1,
  VERSION_WITH_LAG,
} from './share-groups.ts';

/** In requests: the client is not a replica, or knows no epoch. */
const NONE = -1;
const { READ_COMMITTED, READ_UNCOMMITTED } = FetchIsolationLevels;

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

/** `lag` is left out if it is the distance to the end of the partition. */
type Committed = Place & { readonly committed: number; readonly lag?: number | null };

/** The groups and topics that a result may name. */
export interface Visible {
  readonly groups: ReadonlySet<string>;
  readonly topics: ReadonlySet<string>;
}

/** Without `visible`, the result has all that the login may see. */
type GroupQuery<T> = T & { readonly visible?: Visible | null };

export class BrokerReader {
  readonly #brokers: LibraryConnections;

  constructor(brokers: LibraryConnections) {
    this.#brokers = brokers;
  }

  async groupIds(): Promise<readonly string[]> {
    return (await this.#listed(null)).groups.map(({ id }) => id);
  }

  /** Groups whose id contains `text`, sorted by id; `total` counts all of them. */
  async groups(query: GroupQuery<{ text: string; offset: number; limit: number }>): Promise<Groups> {
    const { text, offset, limit, visible = null } = query;
    const wanted = text.toLowerCase();
    const { groups, silent } = await this.#listed(visible);
    const fitting = await this.#describable(groups.filter(({ id }) => id.toLowerCase().includes(wanted)));
    const shown = await this.#known(fitting.slice(offset, offset + limit), visible);
    return { total: fitting.length, items: shown.map(({ group }) => group), silent };
  }

  /** null: there is no such group. */
  async group({ id, visible = null }: GroupQuery<{ id: string }>): Promise<Group | null> {
    const { groups, silent } = await this.#listed(visible);
    const [found] = await this.#known(
      groups.filter((group) => group.id === id),
      visible,
    );
    if (found !== undefined || silent.length === 0) return found ?? null;
    throw new QuorateError(
      'BROKER_NOT_AVAILABLE',
      `broker ${silent.join(', ')} did not respond, and no other broker has the group '${id}'`,
    );
  }

  async #listed(
    visible: Visible | null,
  ): Promise<{ readonly groups: readonly ListedGroup[]; readonly silent: readonly number[] }> {
    const { responses, silent } = await this.#brokers.all(async (coordinator) => {
      const { groups } = await this.#brokers.ask(coordinator, listGroupsV5, [], []);
      return groups.map(({ groupId: id, groupState: state, groupType }) => ({
        id,
        state,
        type: groupType.toLowerCase(),
        coordinator,
      }));
    });
    const groups = responses.flat().filter(({ id }) => visible?.groups.has(id) ?? true);
    return { groups: groups.sort((a, b) => naturalOrder(a.id, b.id)), silent };
  }

  /**
   * A broker lists all groups for a user who may describe the cluster, but describes only those that the user has a
   * right to. A request for the offsets of no topic shows which these are.
   */
  async #describable(groups: readonly ListedGroup[]): Promise<readonly ListedGroup[]> {
    const refused = new Set<string>();
    const askCoordinator = async (broker: BrokerAddress): Promise<void> => {
      const own = groups.filter(({ coordinator }) => coordinator === broker);
      const request = own.map(({ id }) => ({ groupId: id, memberEpoch: NONE, topics: [] }));
      const response = await this.#brokers.askWithErrors(broker, offsetFetchV9, request, false);
      for (const { groupId, errorCode } of response.groups)
        if (errorCode === ERROR_NUMBERS.GROUP_AUTHORIZATION_FAILED) refused.add(groupId);
    };
    await Promise.all([...new Set(groups.map(({ coordinator }) => coordinator))].map(askCoordinator));
    return groups.filter(({ id }) => !refused.has(id));
  }

  async #known(groups: readonly ListedGroup[], visible: Visible | null): Promise<readonly Group[]> {
    const isVisible = ({ topic }: Pick<Place, 'topic'>): boolean => visible?.topics.has(topic) ?? true;
    const members = new Map<string, readonly GroupMember[]>();
    const committed = new Map<string, readonly Committed[]>();
    const askCoordinator = async (broker: BrokerAddress): Promise<void> => {
      const idsOf = (wanted: string): string[] =>
        groups.filter(({ coordinator, type }) => coordinator === broker && type === wanted).map(({ id }) => id);
      const [classic, modern, share] = [idsOf('classic'), idsOf('consumer'), idsOf('share')];
      const offsets = [...classic, ...modern, ...idsOf('streams')].map((groupId) => ({
        groupId,
        memberEpoch: NONE,
        topics: null,
      }));
      const [old, recent, fetched, shared, shareOffsets] = await Promise.all([
        classic.length === 0 ? null : this.#brokers.ask(broker, describeGroupsV5, classic, false),
        modern.length === 0 ? [] : this.#brokers.ask(broker, consumerGroupDescribe, modern),
        offsets.length === 0 ? null : this.#brokers.ask(broker, offsetFetchV9, offsets, false),
        share.length === 0 ? [] : this.#brokers.ask(broker, shareGroupDescribe, share),
        share.length === 0 ? [] : this.#shareOffsets(broker, share),
      ]);
      for (const group of old?.groups ?? []) members.set(group.groupId, classicMembers(group));
      for (const group of [...recent, ...shared]) members.set(group.groupId, group.members);
      for (const { groupId, partitions } of shareOffsets) committed.set(groupId, partitions);
      for (const { groupId, topics } of fetched?.groups ?? []) {
        const all = partitionsIn(topics).map(([place, one]) => ({ ...place, committed: Number(one.committedOffset) }));
        committed.set(groupId, all);
      }
    };
    await Promise.all([...new Set(groups.map(({ coordinator }) => coordinator))].map(askCoordinator));
    const ends = await this.#offsets([...committed.values()].flat(), ListOffsetTimestamps.LATEST);
    return groups.map(({ id, type, state }) => {
      const partitions = (committed.get(id) ?? [])
        .filter((place) => place.committed >= 0 && isVisible(place))
        .map((place): GroupPartition => {
          const end = ends.get(keyOf(place)) ?? null;
          const { lag = end === null ? null : Math.max(0, end - place.committed) } = place;
          return { ...place, end, lag };
        });
      partitions.sort((a, b) => naturalOrder(a.topic, b.topic) || a.partition - b.partition);
      const lags = partitions.flatMap(({ lag }) => (lag === null ? [] : [lag]));
      const own = members.get(id)?.map((member) => ({ ...member, assigned: member.assigned.filter(isVisible) }));
      const group: GroupRow = {
        id,
        type,
        state,
        members: own?.length ?? null,
        topics: new Set(partitions.map(({ topic }) => topic)).size,
        lag: lags.length === 0 || lags.length < partitions.length ? null : lags.reduce((sum, lag) => sum + lag, 0),
      };
      return { group, members: own ?? [], partitions };
    });
  }

  async #shareOffsets(broker: BrokerAddress, groups: string[]): Promise<readonly ShareGroupOffsets[]> {
    const { apiKeys } = await this.#brokers.ask(broker, apiVersionsV3, 'quorate', '1');
    const newest = apiKeys.find(({ apiKey }) => apiKey === DESCRIBE_SHARE_GROUP_OFFSETS)?.maxVersion;
    if (newest === undefined) return [];
    return this.#brokers.ask(broker, newest < VERSION_WITH_LAG ? shareGroupOffsetsV0 : shareGroupOffsetsV1, groups);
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
  async messages(request: Place & { before: number | null; limit: number }): Promise<MessageRange | null> {
    const { limit, before: wanted, ...place } = request;
    const offsetOf = async (timestamp: bigint, isolation?: number): Promise<number | undefined> =>
      (await this.#offsets([place], timestamp, isolation)).get(keyOf(place));
    // The end is requested first, so that messages which arrive in between do not look like an open transaction.
    const end = await offsetOf(ListOffsetTimestamps.LATEST);
    const [start, stable, topics] = await Promise.all([
      offsetOf(ListOffsetTimestamps.EARLIEST),
      offsetOf(ListOffsetTimestamps.LATEST, READ_COMMITTED),
      this.#topics([place.topic]),
    ]);
    const leader = this.#leaderOf(place, topics);
    if (start === undefined || stable === undefined || end === undefined || leader === undefined) return null;
    const range = { start, end, stableEnd: Math.min(stable, end) };
    const before = Math.max(start, Math.min(end, wanted ?? end));
    const fetch = this.#fetchAt(leader, topics.get(place.topic)?.topicId ?? '', place);
    return { ...range, before, ...(await readNewestMessages(fetch, range, before, limit)) };
  }

  #fetchAt(leader: BrokerAddress, topicId: string, place: Place): Fetch {
    return async (offset, isStable) => {
      const position = { fetchOffset: BigInt(offset), partitionMaxBytes: FETCH_BYTES };
      const partition = { partition: place.partition, ...position, currentLeaderEpoch: NONE, lastFetchedEpoch: NONE };
      const request = [{ topicId, partitions: [partition] }];
      const atOnce = [0, 0, FETCH_BYTES] as const;
      const isolation = isStable ? READ_COMMITTED : READ_UNCOMMITTED;
      const { responses } = await this.#brokers.ask(leader, fetchV17, ...atOnce, isolation, 0, NONE, request, [], '');
      const found = responses[0]?.partitions[0];
      if (found?.errorCode !== 0)
        throw new QuorateError('NOT_LEADER_OR_FOLLOWER', `broker ${leader.id} no longer leads ${keyOf(place)}`);
      return { batches: found.records ?? [], aborted: found.abortedTransactions ?? [] };
    };
  }

  /**
   * Offsets by {@link keyOf}. Partitions without a leader are missing. By default, the latest is the high watermark.
   */
  async #offsets(
    places: readonly Place[],
    timestamp: bigint,
    isolation: number = READ_UNCOMMITTED,
  ): Promise<ReadonlyMap<string, number>> {
    if (places.length === 0) return new Map();
    const topics = await this.#topics([...new Set(places.map(({ topic }) => topic))]);
    const byLeader = new Map<BrokerAddress, Place[]>();
    for (const place of places) {
      const leader = this.#leaderOf(place, topics);
      if (leader !== undefined) byLeader.set(leader, [...(byLeader.get(leader) ?? []), place]);
    }
    const responses = await Promise.all(
      [...byLeader].map(async ([leader, led]) => {
        const request = byTopic(led).map(({ name, partitions }) => ({
          name,
          partitions: partitions.map((partitionIndex) => ({ partitionIndex, currentLeaderEpoch: NONE, timestamp })),
        }));
        return (await this.#brokers.ask(leader, listOffsetsV8, NONE, isolation, request)).topics;
      }),
    );
    const found = partitionsIn(responses.flat()).filter(([, { errorCode }]) => errorCode === 0);
    return new Map(found.map(([place, { offset }]) => [keyOf(place), Number(offset)]));
  }

  /** The size of the largest replica of each partition, by {@link keyOf}. */
  async #bytes(places: readonly Place[]): Promise<ReadonlyMap<string, number>> {
    const request = byTopic(places);
    const { responses } = await this.#brokers.all((broker) => this.#brokers.ask(broker, describeLogDirsV4, request));
    const sizes = new Map<string, number>();
    const all = responses.flatMap(({ results }) => results.flatMap(({ topics }) => topics));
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

/** The partitions in a response that lists them under their topics. */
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
