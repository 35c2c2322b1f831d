/** Requests to reassign partitions. */
import type { Failure } from '../../../base/error.ts';
import { problemOf } from '../errors.ts';
import { askForList, type Handler, run } from '../serving.ts';

export const alterPartitionReassignments: Handler<'AlterPartitionReassignments'> = ({ body }, context, respond) => {
  const { allowReplicationFactorChange } = body;
  const topics = body.topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas }) => ({ partition: partitionIndex, replicas })),
  }));
  // Kafka's client passes the error of a whole request only to the partitions that the response lists.
  const allFailed = (failure: Failure | null) =>
    topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partition }) => ({ partition, failure })),
    }));
  run(context, { kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange }, (reply, failure) =>
    respond({
      allowReplicationFactorChange,
      ...problemOf(failure),
      responses: (reply?.topics ?? allFailed(failure)).map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partition, failure: problem }) => ({
          partitionIndex: partition,
          ...problemOf(problem),
        })),
      })),
    }),
  );
};

export const listPartitionReassignments: Handler<'ListPartitionReassignments'> = (request, context, respond) => {
  const topics =
    request.body.topics?.map(({ name, partitionIndexes }) => ({ name, partitions: partitionIndexes })) ?? null;
  askForList(
    request,
    'topics',
    context,
    { kind: 'ListPartitionReassignments', topics },
    (part) =>
      part.topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partition, ...replicas }) => ({ partitionIndex: partition, ...replicas })),
      })),
    (list, problem) => respond({ ...problemOf(problem), topics: list.asField() }),
  );
};
