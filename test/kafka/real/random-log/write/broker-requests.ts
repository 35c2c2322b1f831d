/** Requests of brokers that come and go, lose disks, and change ISRs. */
import { ONE_UUID, TWO_UUID } from '../../../../../src/base/uuid.ts';
import { METADATA_VERSION } from '../../../../../src/metadata/features.ts';
import type { KnownPartition } from './cluster-view.ts';
import type { RequestKind, RequestKinds, Scene } from './request-kind.ts';
import type { ScriptedBroker } from './scripted-broker.ts';

/** Brokers stop only while more than these run, so that most requests can succeed. */
const MIN_RUNNING = 3;
/** The level of metadata.version that introduced directories. */
const DIRECTORIES = 17;

export const BROKER_REQUESTS: RequestKinds = {
  'start a broker': {
    weight: 20,
    send: (scene) => scene.dice.pickIfAny(scene.brokers.filter(({ phase }) => phase === 'stopped'))?.register(scene),
  },
  'amend a registration': ofRunning(5, (broker, scene) => broker.register(scene)),
  'fence a broker': ofRunning(15, (broker, { kafka }) => broker.heartbeat(kafka, true)),
  'shut a broker down': ofSpare(4, (broker, { kafka }) => {
    broker.phase = 'stopping';
    return broker.heartbeat(kafka);
  }),
  'crash a broker after a heartbeat': ofSpare(4, (broker, { kafka }) =>
    broker.heartbeat(kafka).finally(() => broker.stop()),
  ),
  'unregister a broker': ofSpare(3, (_, { kafka, dice, brokers }) =>
    kafka.send('UnregisterBroker', { brokerId: dice.pick(brokers).id }),
  ),
  'fail a directory': ofRunning(5, (broker, { kafka, dice }) => {
    broker.failedDirectories = [...new Set([...broker.failedDirectories, dice.pick(broker.directories)])];
    const response = broker.heartbeat(kafka);
    if (broker.failedDirectories.length === broker.directories.length) broker.stop();
    return response;
  }),
  'cordon directories': {
    ...ofRunning(8, (broker, { kafka, dice }) => {
      broker.cordonedDirectories = broker.directories.filter(() => dice.chance(25));
      return broker.heartbeat(kafka);
    }),
    release: '4.4.0',
  },
  'assign replicas to directories': ofRunning(30, (broker, { kafka, dice, view }) => {
    const hosted = view.partitions.filter(({ replicas }) => replicas.includes(broker.id));
    if (hosted.length === 0 || view.levelOf(METADATA_VERSION) < DIRECTORIES) return undefined;
    const directories = dice.some(hosted, dice.between(1, 4)).map(({ topic, partitionIndex }) => {
      const id = dice.pick(dice.chance(85) ? broker.directories : [ONE_UUID, TWO_UUID, dice.uuid()]);
      return { id, topics: [{ topicId: topic.topicId, partitions: [{ partitionIndex }] }] };
    });
    return kafka.send('AssignReplicasToDirs', { brokerId: broker.id, brokerEpoch: broker.epoch, directories });
  }),
  'allocate producer ids': ofRunning(10, ({ id, epoch }, { kafka }) =>
    kafka.send('AllocateProducerIds', { brokerId: id, brokerEpoch: epoch }),
  ),
  'expand an ISR': {
    weight: 140,
    send: (scene) =>
      alterIsr(
        scene,
        (partition) => followersBehind(scene, partition).length > 0,
        (partition) => [
          ...partition.isr,
          ...scene.dice.some(followersBehind(scene, partition), scene.dice.between(1, 3)),
        ],
      ),
  },
  'shrink an ISR': {
    weight: 60,
    send: (scene) =>
      alterIsr(
        scene,
        ({ isr }) => isr.length > 1,
        ({ isr, leader }) => isr.filter((id) => id === leader || scene.dice.chance(30)),
      ),
  },
  'send an arbitrary ISR': {
    weight: 20,
    send: (scene) =>
      alterIsr(
        scene,
        () => true,
        ({ leader, replicas }) => [...scene.dice.some(replicas, scene.dice.between(0, 2)), leader],
      ),
  },
};

type Send = (broker: ScriptedBroker, scene: Scene) => ReturnType<RequestKind['send']>;

function ofRunning(weight: number, send: Send, minRunning = 0): RequestKind {
  return {
    weight,
    send: (scene) => {
      const running = scene.brokers.filter(({ phase }) => phase === 'running');
      return running.length > minRunning ? send(scene.dice.pick(running), scene) : undefined;
    },
  };
}

function ofSpare(weight: number, send: Send): RequestKind {
  return ofRunning(weight, send, MIN_RUNNING);
}

function followersBehind({ brokers }: Scene, { replicas, isr }: KnownPartition): number[] {
  const running = brokers.filter(({ phase }) => phase === 'running').map(({ id }) => id);
  return running.filter((id) => replicas.includes(id) && !isr.includes(id));
}

/** Sends the request of a partition's leader. */
function alterIsr(
  { dice, kafka, view, brokers }: Scene,
  isWanted: (partition: KnownPartition) => boolean,
  isrOf: (partition: KnownPartition) => readonly number[],
): Promise<object> | undefined {
  const partition = dice.pickIfAny(view.partitions.filter((each) => each.leader >= 0 && isWanted(each)));
  if (partition === undefined) return undefined;
  const epochOf = (brokerId: number): number => brokers.find(({ id }) => id === brokerId)?.epoch ?? -1;
  const { topic, partitionIndex, leader, leaderEpoch, partitionEpoch } = partition;
  const newIsr = isrOf(partition);
  const change = {
    ...{ partitionIndex, leaderEpoch, partitionEpoch, newIsr, leaderRecoveryState: dice.chance(3) ? 1 : 0 },
    newIsrWithEpochs: newIsr.map((brokerId) => ({ brokerId, brokerEpoch: epochOf(brokerId) })),
  };
  const topics = [{ topicId: topic.topicId, partitions: [change] }];
  return kafka.send('AlterPartition', { brokerId: leader, brokerEpoch: epochOf(leader), topics });
}
