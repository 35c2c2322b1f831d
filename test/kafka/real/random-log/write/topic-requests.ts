/** Requests that create, grow, move and delete topics, and elect their leaders. */
import { ZERO_UUID } from '../../../../../src/base/uuid.ts';
import type { RequestFields } from '../../../../../src/net/kafka/wire/apis.ts';
import type { KnownPartition, KnownTopic } from './cluster-view.ts';
import { topicConfig } from './config-requests.ts';
import { type RequestKind, type RequestKinds, type Scene, TIMEOUT } from './request-kind.ts';

/** Few names, so that each is used again after its deletion. */
const PLAIN_NAMES = 24;
/** Some collide, and some are invalid. */
const ODD_NAMES = [
  ...['a.b', 'a_b', 'a.b_c', 'a_b.c', 'A.B', '_', '...', '-', '0', 'constructor', '__proto__', 'n'.repeat(249)],
  ...['__consumer_offsets', '__transaction_state', '__cluster_metadata', '', '.', 'größe', 'n'.repeat(250)],
];
/** Topics are deleted only while there are more than these. */
const MIN_TOPICS = 15;
const MAX_PARTITIONS = 12;

export const TOPIC_REQUESTS: RequestKinds = {
  'create topics': {
    weight: 50,
    send: (scene) =>
      createTopics(scene, () => ({
        numPartitions: scene.dice.pick([-1, 1, 1, 2, 3, 5, 20, 0]),
        replicationFactor: scene.dice.pick([-1, 1, 2, 2, 3, 3, 4, 9]),
        assignments: [],
      })),
  },
  'create topics with assignments': {
    weight: 30,
    send: (scene) =>
      createTopics(scene, () => {
        const factor = scene.dice.between(1, 4);
        const inOrder = Array.from({ length: scene.dice.between(1, 4) }, (_, partitionIndex) => ({
          partitionIndex: partitionIndex + (scene.dice.chance(3) ? 5 : 0),
          brokerIds: replicasOf(scene, factor),
        }));
        return { numPartitions: -1, replicationFactor: -1, assignments: scene.dice.some(inOrder, inOrder.length) };
      }),
  },
  'delete topics': {
    weight: 30,
    send: ({ dice, kafka, view }) => {
      const deletable = view.topics.filter(canBeDeleted);
      if (view.topics.length <= MIN_TOPICS || deletable.length === 0) return undefined;
      const topics = dice
        .some(deletable, dice.pick([1, 1, 1, 3]))
        .map(({ name, topicId }) => (dice.chance(50) ? { name, topicId: ZERO_UUID } : { name: null, topicId }));
      return kafka.send('DeleteTopics', { ...TIMEOUT, topics });
    },
  },
  // Kafka's leader resigns at each election in such a partition, so the run would not get any further.
  'delete a topic whose last known leader is no replica': {
    ...ofPartition(
      100,
      ({ isr, lastKnownElr, replicas }) =>
        isr.length === 0 && (lastKnownElr ?? []).some((id) => !replicas.includes(id)),
      ({ topic: { topicId } }, { kafka }) => kafka.send('DeleteTopics', { ...TIMEOUT, topics: [{ topicId }] }),
    ),
    mayNeverSucceed: true,
  },
  'add partitions': ofPartition(
    20,
    ({ topic }) => topic.partitions.length < MAX_PARTITIONS,
    ({ topic: { name, partitions } }, scene) => {
      const added = scene.dice.few(3, () => ({ brokerIds: replicasOf(scene, partitions[0]?.replicas.length ?? 1) }));
      const assignments = scene.dice.chance(50) ? added : null;
      const topics = [{ name, count: partitions.length + added.length, assignments }];
      return scene.kafka.send('CreatePartitions', { ...TIMEOUT, validateOnly: false, topics });
    },
  ),
  'move a partition': reassignment(50, isAny, ({ replicas }, scene) => replicasOf(scene, replicas.length)),
  'change a replication factor': reassignment(40, isAny, ({ replicas }, scene) => {
    const candidates = new Set([...scene.dice.some(replicas, replicas.length), ...replicasOf(scene, 5)]);
    return [...candidates].slice(0, scene.dice.between(1, 5));
  }),
  'reorder replicas': reassignment(10, isAny, ({ replicas }, { dice }) => dice.some(replicas, replicas.length)),
  'redirect a move': reassignment(20, isMoving, (_, scene) => replicasOf(scene, scene.dice.between(1, 4))),
  'cancel a move': reassignment(20, isMoving, () => null),
  'elect a preferred leader': election(
    20,
    0,
    ({ leader, isr, replicas: [first = -1] }) => leader !== first && isr.includes(first),
  ),
  'elect an unclean leader': election(25, 1, ({ leader }) => leader < 0),
};

type NewTopic = RequestFields<'CreateTopics'>['topics'][number];
type IsWanted = (partition: KnownPartition) => boolean;

function createTopics({ dice, kafka, view }: Scene, shape: () => Omit<NewTopic, 'name' | 'configs'>): Promise<object> {
  const length = PLAIN_NAMES + view.topics.filter(({ hasClearedElr }) => hasClearedElr).length;
  const names = [...Array.from({ length }, (_, index) => `topic-${index}`), ...ODD_NAMES];
  const topics = dice.some(names, dice.pick([1, 1, 1, 3])).map((name) => {
    const configs = dice.chance(30) ? [] : dice.few(3, () => topicConfig(dice));
    return { name, ...shape(), configs };
  });
  return kafka.send('CreateTopics', { ...TIMEOUT, topics });
}

/** Any brokers, also those that are down or unregistered. Rarely one of them occurs twice. */
function replicasOf({ dice, brokers }: Scene, count: number): number[] {
  const ids = brokers.map(({ id }) => id);
  return dice.some(dice.chance(3) ? [...ids, ...ids] : ids, count);
}

/**
 * Otherwise Kafka 4.4 keeps the topic in its indexes. Its leader then resigns whenever one of these brokers loses a
 * directory, or returns from a crash.
 */
function canBeDeleted({ hasClearedElr, partitions }: KnownTopic): boolean {
  return !hasClearedElr && partitions.every(({ isr }) => isr.length > 0);
}

function isAny(): boolean {
  return true;
}

function isMoving({ addingReplicas, removingReplicas }: KnownPartition): boolean {
  return addingReplicas.length + removingReplicas.length > 0;
}

function ofPartition(
  weight: number,
  isWanted: IsWanted,
  send: (partition: KnownPartition, scene: Scene) => Promise<object>,
): RequestKind {
  return {
    weight,
    send: (scene) => {
      const partition = scene.dice.pickIfAny(scene.view.partitions.filter(isWanted));
      return partition === undefined ? undefined : send(partition, scene);
    },
  };
}

function reassignment(
  weight: number,
  isWanted: IsWanted,
  targetOf: (partition: KnownPartition, scene: Scene) => readonly number[] | null,
): RequestKind {
  return ofPartition(weight, isWanted, (partition, scene) => {
    // Only once: for a partition that is named twice, Kafka can write records that end its own controller.
    const partitions = [{ partitionIndex: partition.partitionIndex, replicas: targetOf(partition, scene) }];
    const topics = [{ name: partition.topic.name, partitions }];
    return scene.kafka.send('AlterPartitionReassignments', { ...TIMEOUT, topics });
  });
}

function election(weight: number, electionType: number, isWanted: IsWanted): RequestKind {
  return ofPartition(weight, isWanted, ({ topic, partitionIndex }, { dice, kafka }) => {
    const partitions = dice.chance(10) ? [partitionIndex, partitionIndex] : [partitionIndex];
    const topicPartitions = dice.chance(5) ? null : [{ topic: topic.name, partitions }];
    return kafka.send('ElectLeaders', { ...TIMEOUT, electionType, topicPartitions });
  });
}
