/** Gives groups their offsets on a restored topic, and finds out beforehand whether that will work. */
import { ERROR_NUMBERS } from '../base/error.ts';
import type { GroupOffset } from '../schema/commands/kept-topics.ts';
import type { BrokerConnection, BrokerConnections } from './broker-connections.ts';
import { throwRejection } from './broker-errors.ts';
import { errorNameOf } from './core/error-name.ts';

/** Kafka's errors that Quorate's controllers never return. */
const ERRORS = {
  loading: 14,
  noCoordinator: 15,
  notCoordinator: 16,
  illegalGeneration: 22,
  unknownMember: 25,
  rebalancing: 27,
};
const IDLE_STATES: readonly string[] = ['Empty', 'Dead'];
/** No topic has it, so a commit for it only checks the rights. */
const NO_PARTITION = -1;

export interface GroupOffsets {
  readonly topic: string;
  /** By group id. */
  readonly groups: ReadonlyMap<string, readonly GroupOffset[]>;
  /** An earlier command has restored the topic, so a group may have gone on since. */
  readonly isRepeated?: boolean;
}

/** `running`: the group has members, and Kafka lets only those commit. `later`: another try may work. */
export type GroupObstacle = { readonly kind: 'running' | 'no-group-right' | 'no-topic-right' } | OtherObstacle;
interface OtherObstacle {
  readonly kind: 'later' | 'failed';
  readonly error: string;
}

/** By group id. Groups without an obstacle are left out. */
export type GroupObstacles = ReadonlyMap<string, GroupObstacle>;

/** Changes nothing. */
export async function groupObstacles(
  brokers: BrokerConnections,
  { topic, groups }: GroupOffsets,
): Promise<GroupObstacles> {
  const lists = await brokers.all(async (broker) => {
    const response = await broker.request('ListGroups', {});
    throwRejection(response);
    return { broker, running: response.groups.filter(({ groupState }) => !IDLE_STATES.includes(groupState)) };
  });
  const running = new Set(lists.flatMap((each) => each.running.map(({ groupId }) => groupId)));
  const broker = lists[0]?.broker ?? brokers.first;
  return obstaclesOf(groups, async (groupId) => {
    const obstacle = obstacleOf(
      await commit(broker, groupId, topic, [{ partition: NO_PARTITION, offset: 0, metadata: '' }]),
    );
    if (obstacle?.kind === 'no-group-right' || obstacle?.kind === 'no-topic-right') return obstacle;
    return running.has(groupId) ? { kind: 'running' } : null;
  });
}

/** Reads the offsets back afterwards. One that a group has already stays as it is, so no call sets a group back. */
export async function commitOffsets(
  brokers: BrokerConnections,
  { topic, groups, isRepeated = false }: GroupOffsets,
): Promise<GroupObstacles> {
  const [found] = await brokers.all((broker) =>
    broker.request('FindCoordinator', { coordinatorKeys: [...groups.keys()] }),
  );
  const coordinators = new Map(found?.coordinators.map((each) => [each.key, each]));
  return obstaclesOf(groups, async (groupId, offsets) => {
    const { nodeId = -1, errorCode = ERROR_NUMBERS.NONE } = coordinators.get(groupId) ?? {};
    const broker = brokers.byId(nodeId);
    if (broker === undefined) return obstacleOf([errorCode, ERRORS.noCoordinator]);
    const before = await fetchOffsets(broker, groupId, topic, offsets);
    if ('kind' in before) return before;
    const missing = offsets.filter(({ partition }) => !before.has(partition));
    const obstacle = missing.length === 0 ? null : obstacleOf(await commit(broker, groupId, topic, missing));
    const after = obstacle ?? (await fetchOffsets(broker, groupId, topic, offsets));
    if ('kind' in after) return after;
    const wrong = (isRepeated ? missing : offsets).find(({ partition, offset }) => after.get(partition) !== offset);
    if (wrong === undefined) return null;
    const found = after.get(wrong.partition) ?? 'none';
    return { kind: 'failed', error: `its offset in partition ${wrong.partition} is ${found}, not ${wrong.offset}` };
  });
}

/** By partition. Those without an offset are left out. */
async function fetchOffsets(
  broker: BrokerConnection,
  groupId: string,
  name: string,
  wanted: readonly GroupOffset[],
): Promise<ReadonlyMap<number, number> | GroupObstacle> {
  const partitionIndexes = wanted.map(({ partition }) => partition);
  const fetched = await broker.request('OffsetFetch', { groupId, topics: [{ name, partitionIndexes }] });
  const partitions = fetched.topics.flatMap((each) => each.partitions);
  const committed = partitions.filter(({ committedOffset }) => committedOffset >= 0);
  return (
    obstacleOf([fetched, ...partitions].map((each) => each.errorCode)) ??
    new Map(committed.map(({ partitionIndex, committedOffset }) => [partitionIndex, committedOffset]))
  );
}

async function obstaclesOf(
  groups: GroupOffsets['groups'],
  attempt: (groupId: string, offsets: readonly GroupOffset[]) => Promise<GroupObstacle | null>,
): Promise<GroupObstacles> {
  const results = await Promise.all(
    [...groups].map(async ([id, offsets]) => [id, await attempt(id, offsets)] as const),
  );
  return new Map(results.flatMap(([groupId, obstacle]) => (obstacle === null ? [] : [[groupId, obstacle] as const])));
}

/** Returns the error number of each partition. */
async function commit(
  broker: BrokerConnection,
  groupId: string,
  name: string,
  offsets: readonly Pick<GroupOffset, 'metadata' | 'offset' | 'partition'>[],
): Promise<readonly number[]> {
  const partitions = offsets.map(({ partition, offset, metadata }) => ({
    partitionIndex: partition,
    committedOffset: offset,
    committedMetadata: metadata,
  }));
  const { topics } = await broker.request('OffsetCommit', { groupId, memberId: '', topics: [{ name, partitions }] });
  return topics.flatMap((topic) => topic.partitions.map(({ errorCode }) => errorCode));
}

function obstacleOf(errorCodes: readonly number[]): GroupObstacle | null {
  const errorCode = errorCodes.find((each) => each !== ERROR_NUMBERS.NONE);
  switch (errorCode) {
    case undefined:
      return null;
    case ERROR_NUMBERS.GROUP_AUTHORIZATION_FAILED:
      return { kind: 'no-group-right' };
    case ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED:
      return { kind: 'no-topic-right' };
    case ERRORS.unknownMember:
    case ERRORS.illegalGeneration:
    case ERRORS.rebalancing:
      return { kind: 'running' };
    case ERROR_NUMBERS.UNKNOWN_TOPIC_OR_PARTITION:
      return { kind: 'later', error: 'its coordinator does not know the topic yet' };
    case ERRORS.loading:
    case ERRORS.noCoordinator:
    case ERRORS.notCoordinator:
    case ERROR_NUMBERS.REQUEST_TIMED_OUT:
      return { kind: 'later', error: 'it has no working coordinator' };
    default:
      return { kind: 'failed', error: `its coordinator responds ${errorNameOf(errorCode)}` };
  }
}
