/** ListPartitionReassignments: partitions whose replicas are being changed. Unknown names are ignored, as in KRaft. */
import { isFailure } from '../../base/error.ts';
import { partitionOf, rowOf, type Topic } from '../../metadata/topics.ts';
import type {
  ListPartitionReassignmentsCommand,
  ListPartitionReassignmentsReply,
} from '../../schema/commands/commands.ts';
import { type Items, inParts, type QuerySteps, type ReadContext, StepWork } from '../query-steps.ts';
import { ResponseSizeBudget } from '../response-size-budget.ts';
import { valuesInOrder } from '../values-in-order.ts';

type Reassigned = ListPartitionReassignmentsReply['topics'][number];

/** The work to find a partition, and to describe it. */
const FIND = 500;
const DESCRIBE = 1_000;

/** Lists reassignments of the named partitions, or of all. */
export function listPartitionReassignments(
  context: ReadContext,
  command: ListPartitionReassignmentsCommand,
): QuerySteps {
  return inParts(reassigned(context, command), (topics) => ({ kind: 'ListPartitionReassignments', topics }));
}

function* reassigned(context: ReadContext, { topics: named }: ListPartitionReassignmentsCommand): Items<Reassigned> {
  const { partitions } = context.state;
  const work = new StepWork(context.options);
  const budget = new ResponseSizeBudget(context.options.maxResponseBytes);
  /** By topic id. The rows of a topic are in partition order. */
  const found = new Map<string, { readonly topic: Topic; readonly rows: Set<number> }>();
  for (const [topic, row] of named === null ? allRows(context) : namedRows(context, named)) {
    if (work.spend(FIND)) yield null;
    if (partitions.addingOf(row).length + partitions.removingOf(row).length === 0) continue;
    let ofTopic = found.get(topic.id);
    if (ofTopic?.rows.has(row) === true) continue;
    const tooMuch =
      (ofTopic === undefined ? budget.reserveTexts([topic.name]) : null) ??
      budget.reserveReassignment(partitions.replicaCountOf(row));
    if (tooMuch !== null) return tooMuch;
    if (ofTopic === undefined) {
      ofTopic = { topic, rows: new Set() };
      found.set(topic.id, ofTopic);
    }
    ofTopic.rows.add(row);
  }
  const inOrder = yield* valuesInOrder(
    found.values(),
    ({ topic }) => topic.name,
    () => true,
    work,
  );
  if (isFailure(inOrder)) return inOrder;
  for (const { topic, rows } of inOrder) {
    const ongoing: Reassigned['partitions'][number][] = [];
    for (const row of rows) {
      if (work.spend(DESCRIBE)) yield null;
      ongoing.push({
        partition: partitionOf(topic, row),
        replicas: partitions.replicasOf(row),
        addingReplicas: partitions.addingOf(row),
        removingReplicas: partitions.removingOf(row),
      });
    }
    yield { name: topic.name, partitions: ongoing.sort((a, b) => a.partition - b.partition) };
  }
  return null;
}

function* allRows({ state }: ReadContext): Generator<readonly [Topic, number]> {
  for (const row of state.partitions.rowsWithExtras()) {
    const topic = state.topics.byNumber(state.partitions.topicNumberOf(row));
    if (topic !== undefined && state.partitions.isLive(row)) yield [topic, row];
  }
}

function* namedRows(
  { state }: ReadContext,
  named: NonNullable<ListPartitionReassignmentsCommand['topics']>,
): Generator<readonly [Topic, number]> {
  for (const { name, partitions } of named) {
    const topic = state.topics.byName(name);
    if (topic === undefined) continue;
    for (const partition of partitions) {
      const row = rowOf(topic, partition);
      if (row >= 0) yield [topic, row];
    }
  }
}
