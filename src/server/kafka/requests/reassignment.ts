/** Requests to reassign partitions. */

import { HEAVY_ITEMS_PER_STEP, mapInSteps } from '../../../base/collections/steps.ts';
import { converted } from '../../../net/kafka/wire/coder.ts';
import { problemOf } from '../errors.ts';
import { REFUSED_COMMANDS } from '../refused-commands.ts';
import { askForList, type Handler, handlerInSteps, run } from '../serving.ts';

export const alterPartitionReassignments: Handler<'AlterPartitionReassignments'> = handlerInSteps(function* (
  { body },
  context,
  respond,
) {
  const { allowReplicationFactorChange } = body;
  const topics = yield* mapInSteps(
    body.topics,
    ({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, replicas }) => ({ partition: partitionIndex, replicas })),
    }),
    HEAVY_ITEMS_PER_STEP,
  );
  run(context, { kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange }, (reply, failure) => {
    if (reply === null) {
      respond(REFUSED_COMMANDS.AlterPartitionReassignments(body, failure));
      return;
    }
    const responses = converted(reply.topics, ({ name, partitions }) => ({
      name,
      partitions: converted(partitions, ({ partition, failure: problem }) => ({
        partitionIndex: partition,
        ...problemOf(problem),
      })),
    }));
    respond({ allowReplicationFactorChange, ...problemOf(null), responses });
  });
});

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
