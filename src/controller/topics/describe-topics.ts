/** ListTopics and DescribeTopics, in steps. The size of a response is counted before anything is collected for it. */

import { type Failure, isFailure } from '../../base/error.ts';
import { shownStoredValue } from '../../base/settings/shown-value.ts';
import { sortedByKey } from '../../base/text/text-order.ts';
import { partitionView } from '../../metadata/image-readers.ts';
import { servingLeader } from '../../metadata/partitions/offline-partitions.ts';
import { Topic } from '../../metadata/topics.ts';
import type {
  DescribeTopicsCommand,
  DescribeTopicsReply,
  ListTopicsReply,
  PartitionDescription,
  TopicSelector,
} from '../../schema/commands/commands.ts';
import { findTopic } from '../lookups.ts';
import { type Items, inParts, type QuerySteps, type ReadContext, StepWork } from '../query-steps.ts';
import { ResponseSizeBudget } from '../response-size-budget.ts';
import { valuesInOrder } from '../values-in-order.ts';

/** The work to look up a topic, and to describe and send a topic or a partition. */
const LOOK_UP = 1_000;
const DESCRIBE = 2_000;
const COUNT_PARTITION = 10;
/** How many partitions of a topic one part of a response contains. */
const PIECE = 200;

type Described = DescribeTopicsReply['topics'][number];
type Refused = Failure & { readonly topic: TopicSelector };

/** All topics, by name. */
export function listTopics(context: ReadContext): QuerySteps {
  return inParts(listed(context), (topics) => ({ kind: 'ListTopics', topics }));
}

function* listed(context: ReadContext): Items<ListTopicsReply['topics'][number]> {
  const work = new StepWork(context.options);
  const topics = yield* allByName(context, work);
  if (isFailure(topics)) return topics;
  for (const { name, id: topicId, partitionCount: partitions } of topics) {
    yield { name, topicId, partitions };
    if (work.spend(DESCRIBE)) yield null;
  }
  return null;
}

/** Topics with all their partitions. */
export function describeTopics(context: ReadContext, command: DescribeTopicsCommand): QuerySteps {
  return inParts(described(context, command), (topics) => ({ kind: 'DescribeTopics', topics }));
}

function* described(context: ReadContext, command: DescribeTopicsCommand): Items<Described> {
  const { state, options } = context;
  const work = new StepWork(options);
  const budget = new ResponseSizeBudget(options.maxResponseBytes);
  const found: (Topic | Refused)[] = [];
  const wanted = command.topics ?? (yield* allByName(context, work));
  if (isFailure(wanted)) return wanted;
  for (const each of wanted) {
    if (work.spend(LOOK_UP)) yield null;
    const topic = each instanceof Topic ? each : findTopic(state, each);
    const problem = isFailure(topic)
      ? budget.reserveTexts([topic.message])
      : yield* reserveTopic(context, budget, topic, work);
    if (problem !== null) return problem;
    found.push(isFailure(topic) ? { ...topic, topic: each as TopicSelector } : topic);
  }
  for (const topic of found) {
    if (isFailure(topic)) yield topic;
    else yield* describeTopic(context, topic);
    if (work.spend(DESCRIBE * (1 + (isFailure(topic) ? 0 : topic.partitionCount)))) yield null;
  }
  return null;
}

/** Returns a failure if the topics alone are too large for a response. */
function allByName({ state, options }: ReadContext, work: StepWork): Generator<null, readonly Topic[] | Failure, void> {
  const budget = new ResponseSizeBudget(options.maxResponseBytes);
  return valuesInOrder(
    state.topics.all(),
    ({ name }) => name,
    (topic) => budget.reserveTopic(topic, []) ?? true,
    work,
  );
}

/** Reserves space for a topic with its partitions. Returns the failure if it does not fit, or null. */
function* reserveTopic(
  { state }: ReadContext,
  budget: ResponseSizeBudget,
  topic: Topic,
  work: StepWork,
): Generator<null, Failure | null, void> {
  const problem = budget.reserveTopic(topic, state.configs.configsOf('TOPIC', topic.name));
  if (problem !== null) return problem;
  for (const { firstRow, count } of topic.extents) {
    for (let row = firstRow; row < firstRow + count; row++) {
      const tooMuch = budget.reservePartition(state.partitions.replicaCountOf(row));
      if (tooMuch !== null) return tooMuch;
      if (work.spend(COUNT_PARTITION)) yield null;
    }
  }
  return null;
}

/** Pieces of a large topic are separate parts of the response; see {@link isContinued}. */
function* describeTopic({ state }: ReadContext, topic: Topic): Items<Described> {
  const { name, id: topicId } = topic;
  let configs = sortedByKey(state.configs.configsOf('TOPIC', name)).map(([key, value]) => ({
    name: key,
    value: shownStoredValue('TOPIC', key, value, state.brokers.clusterKind()),
  }));
  const isLarge = topic.partitionCount > PIECE;
  let partitions: PartitionDescription[] = [];
  if (isLarge) yield null;
  for (const { firstPartition, firstRow, count } of topic.extents) {
    for (let n = 0; n < count; n++) {
      if (partitions.length === PIECE) {
        yield { name, topicId, partitions, configs };
        yield null;
        partitions = [];
        configs = [];
      }
      const view = partitionView(state.partitions, firstRow + n, firstPartition + n);
      const leader = servingLeader(state.brokers, view.leader);
      partitions.push(leader === view.leader ? view : { ...view, leader });
    }
  }
  yield { name, topicId, partitions, configs };
  if (isLarge) yield null;
  return null;
}
