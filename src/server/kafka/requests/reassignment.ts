/** Requests to reassign partitions. */
import { kafkaError, problemOf } from '../errors.ts';
import { type Handler, run } from '../serving.ts';

export const alterPartitionReassignments: Handler<'AlterPartitionReassignments'> = ({ body }, context, answer) => {
  const { allowReplicationFactorChange } = body;
  const topics = body.topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas }) => ({ partition: partitionIndex, replicas })),
  }));
  run(context, { kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange }, (reply, failure) =>
    answer({
      allowReplicationFactorChange,
      ...problemOf(failure),
      responses: (reply?.topics ?? []).map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partition, failure: problem }) => ({
          partitionIndex: partition,
          ...problemOf(problem),
        })),
      })),
    }),
  );
};

export const listPartitionReassignments: Handler<'ListPartitionReassignments'> = ({ body }, context, answer) => {
  const topics = body.topics?.map(({ name, partitionIndexes }) => ({ name, partitions: partitionIndexes })) ?? null;
  run(context, { kind: 'ListPartitionReassignments', topics }, (reply, failure) =>
    answer({
      errorCode: kafkaError(failure),
      errorMessage: reply === null ? failure.message : null,
      topics: (reply?.topics ?? []).map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partition, ...replicas }) => ({ partitionIndex: partition, ...replicas })),
      })),
    }),
  );
};
