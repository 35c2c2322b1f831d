/** Requests that a broker makes for itself: registration, heartbeats, producer ids, ISR changes. */
import { ERROR_NUMBERS, isFailure } from '../../../base/error.ts';
import { SECURITY_PROTOCOLS } from '../../../metadata/records.ts';
import { converted } from '../../../net/kafka/wire/coder.ts';
import { nameOfNumber } from '../../../net/kafka/wire/schema.ts';
import type { AlterPartitionCommand, AlterPartitionReply } from '../../../schema/commands/commands.ts';
import { kafkaError } from '../errors.ts';
import { type Handler, run } from '../serving.ts';

export const registerBroker: Handler<'BrokerRegistration'> = ({ body }, context, respond) => {
  const command = {
    kind: 'RegisterBroker',
    brokerKind: 'kafka',
    clusterId: body.clusterId,
    brokerId: body.brokerId,
    incarnationId: body.incarnationId,
    listeners: body.listeners.map(({ name, host, port, securityProtocol }) => ({
      name,
      host,
      port,
      securityProtocol: nameOfNumber(SECURITY_PROTOCOLS, securityProtocol) ?? 'PLAINTEXT',
    })),
    features: body.features.map((feature) => ({
      name: feature.name,
      minVersion: feature.minSupportedVersion,
      maxVersion: feature.maxSupportedVersion,
    })),
    rack: body.rack,
    logDirs: body.logDirs,
    previousBrokerEpoch: body.previousBrokerEpoch < 0 ? null : body.previousBrokerEpoch,
  } as const;
  run(context, command, (reply, failure) => {
    respond({ errorCode: kafkaError(failure), brokerEpoch: reply?.brokerEpoch ?? -1 });
  });
};

export const brokerHeartbeat: Handler<'BrokerHeartbeat'> = ({ body }, context, respond) => {
  const command = {
    kind: 'BrokerHeartbeat',
    brokerId: body.brokerId,
    brokerEpoch: body.brokerEpoch,
    // A Kafka broker sends the last offset that it has applied, -1 for none.
    metadataEndOffset: body.currentMetadataOffset + 1,
    wantFence: body.wantFence,
    wantShutDown: body.wantShutDown,
    offlineLogDirs: body.offlineLogDirs,
    cordonedLogDirs: body.cordonedLogDirs,
  } as const;
  run(context, command, (reply, failure) => {
    // A process without a registration has nothing to hand over. Kafka's controllers let it wait for five minutes.
    if (failure?.code === 'STALE_BROKER_EPOCH' && body.wantShutDown)
      respond({ errorCode: kafkaError(null), isFenced: true, shouldShutDown: true });
    else respond({ errorCode: kafkaError(failure), ...reply });
  });
};

export const allocateProducerIds: Handler<'AllocateProducerIds'> = ({ body }, context, respond) => {
  const { brokerId, brokerEpoch } = body;
  run(context, { kind: 'AllocateProducerIds', brokerId, brokerEpoch }, (reply, failure) =>
    respond({ errorCode: kafkaError(failure), ...reply }),
  );
};

export const assignReplicasToDirs: Handler<'AssignReplicasToDirs'> = ({ body }, context, respond) => {
  const directories = body.directories.map(({ id, topics }) => ({
    directoryId: id,
    topics: topics.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map(({ partitionIndex }) => partitionIndex),
    })),
  }));
  const { brokerId, brokerEpoch } = body;
  run(context, { kind: 'AssignReplicasToDirs', brokerId, brokerEpoch, directories }, (reply, failure) => {
    const results = reply?.directories ?? [];
    respond({
      errorCode: kafkaError(failure),
      directories: results.map(({ directoryId, topics }) => ({
        id: directoryId,
        topics: converted(topics, ({ topicId, partitions }) => ({
          topicId,
          partitions: converted(partitions, ({ partition, failure: problem }) => ({
            partitionIndex: partition,
            errorCode: kafkaError(problem),
          })),
        })),
      })),
    });
  });
};

export const alterPartition: Handler<'AlterPartition'> = ({ body }, context, respond) => {
  const topics: AlterPartitionCommand['topics'] = body.topics.map(({ topicId, partitions }) => ({
    topicId,
    partitions: partitions.map((partition) => ({
      partition: partition.partitionIndex,
      leaderEpoch: partition.leaderEpoch,
      partitionEpoch: partition.partitionEpoch,
      newIsr:
        partition.newIsrWithEpochs.length > 0
          ? partition.newIsrWithEpochs
          : partition.newIsr.map((id) => ({ brokerId: id, brokerEpoch: -1 })),
      leaderRecoveryState: partition.leaderRecoveryState === 1 ? 'RECOVERING' : 'RECOVERED',
    })),
  }));
  const { brokerId, brokerEpoch } = body;
  run(context, { kind: 'AlterPartition', brokerId, brokerEpoch, topics }, (reply, failure) => {
    respond({ errorCode: kafkaError(failure), topics: reply === null ? [] : alteredTopics(reply) });
  });
};

function alteredTopics({ topics }: AlterPartitionReply) {
  return converted(topics, ({ topicId, partitions }) => ({
    topicId,
    partitions: converted(partitions, ({ partition, result }) => {
      if (isFailure(result)) {
        const errorCode = kafkaError(result);
        return { partitionIndex: partition, errorCode, leaderId: -1, leaderEpoch: -1, isr: [], partitionEpoch: -1 };
      }
      return {
        partitionIndex: partition,
        errorCode: ERROR_NUMBERS.NONE,
        leaderId: result.leader,
        leaderEpoch: result.leaderEpoch,
        isr: result.isr,
        leaderRecoveryState: result.leaderRecoveryState === 'RECOVERING' ? 1 : 0,
        partitionEpoch: result.partitionEpoch,
      };
    }),
  }));
}
