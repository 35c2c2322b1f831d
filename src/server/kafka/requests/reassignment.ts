/** Requests to reassign partitions. */

import { problemOf } from '../errors.ts';
import { REFUSED_COMMANDS } from '../refused-commands.ts';
import { askForList, type Handler, run } from '../serving.ts';

export const alterPartitionReassignments: Handler<'AlterPartitionReassignments'> = ({ body }, context, respond) => {
  const { allowReplicationFactorChange } = body;
  const topics = body.topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas }) => ({ partition: partitionIndex, replicas })),
  }));
  run(context, { kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange }, (reply, failure) => {
    if (reply === null) {
      respond(REFUSED_COMMANDS.AlterPartitionReassignments(body, failure));
      return;
    }
    const responses = reply.topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partition, failure: problem }) => ({
        partitionIndex: partition,
        ...problemOf(problem),
      })),
    }));
    respond({ allowReplicationFactorChange, ...problemOf(null), responses });
  });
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
