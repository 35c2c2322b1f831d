/**
 * ListTopics and DescribeTopics, in steps. What a response contains is chosen and counted before anything is collected.
 *
 * Invariants:
 * 1. A page that is not the last has at least one topic, so a reader always gets on.
 * 2. Hidden topics count for nothing, and no cursor names one. Hidden configs decide nothing.
 * 3. A page that begins inside a topic has that topic if it exists, so the reader learns whether it is the same.
 */

import { type Failure, isFailure } from '../../base/error.ts';
import { shownStoredValue } from '../../base/settings/shown-value.ts';
import { sortedByKey } from '../../base/text/text-order.ts';
import { partitionView } from '../../metadata/image-readers.ts';
import { servingLeader } from '../../metadata/partitions/offline-partitions.ts';
import { Topic } from '../../metadata/topics.ts';
import type {
  DescribeTopicsCommand,
  DescribeTopicsReply,
  ListTopicsCommand,
  ListTopicsReply,
  PartitionDescription,
  TopicDescription,
  TopicSelector,
} from '../../schema/commands/commands.ts';
import { findTopic } from '../lookups.ts';
import { asContinuation, type Items, inParts, type QuerySteps, type ReadContext, StepWork } from '../query-steps.ts';
import { rowFilters } from './row-filters.ts';
import { type Sighted, TopicPage } from './topic-page.ts';

/** The work to look up a topic, to describe and send a topic or a partition, and to count or filter a partition. */
const LOOK_UP = 300;
const DESCRIBE = 2_000;
const COUNT_PARTITION = 20;
/** How many partitions of a topic one part of a response contains. */
const PIECE = 200;
const NO_CONFIGS: ReadonlyMap<string, string> = new Map();

type Described = DescribeTopicsReply['topics'][number];
type Refused = Failure & { readonly topic: TopicSelector };

/** What a response has of a topic. */
interface Chosen {
  readonly topic: Topic;
  /** null: they are hidden. */
  readonly configs: ReadonlyMap<string, string> | null;
  /** Runs of consecutive rows. */
  readonly runs: { readonly firstPartition: number; readonly firstRow: number; count: number }[];
}

/** All topics, by name. */
export function* listTopics(context: ReadContext, command: ListTopicsCommand): QuerySteps {
  const work = new StepWork(context.options);
  const page = new TopicPage(context.options, command);
  const topics: Topic[] = [];
  for (const topic of yield* work.paced(context.state.topics.inNameOrder(command.cursor?.topic ?? ''))) {
    if (work.spend(LOOK_UP)) yield null;
    if (page.tryHide(topic)) continue;
    if (page.tryEndAt(topic.name, 0)) break;
    const problem = page.addTopic(topic, NO_CONFIGS, 1);
    if (problem !== null) return problem;
    topics.push(topic);
  }
  return yield* inParts(listed(topics, work), (part) => ({ kind: 'ListTopics', topics: part, ...page.notes() }));
}

function* listed(topics: readonly Topic[], work: StepWork): Items<ListTopicsReply['topics'][number]> {
  for (const { name, id: topicId, partitionCount: partitions } of topics) {
    yield { name, topicId, partitions };
    if (work.spend(DESCRIBE)) yield null;
  }
  return null;
}

/** Topics with their partitions. */
export function* describeTopics(context: ReadContext, command: DescribeTopicsCommand): QuerySteps {
  const work = new StepWork(context.options);
  const page = new TopicPage(context.options, command);
  const chosen = yield* choose(context, command, page, work);
  if (isFailure(chosen)) return chosen;
  const items = described(context, chosen, work);
  return yield* inParts(items, (topics) => ({ kind: 'DescribeTopics', topics, ...page.notes() }));
}

function* choose(
  { state }: ReadContext,
  command: Sighted<DescribeTopicsCommand>,
  page: TopicPage,
  work: StepWork,
): Generator<null, readonly (Chosen | Refused)[] | Failure, void> {
  const { cursor, ignoresConfigs, sight } = command;
  const filterOf = rowFilters(state, command);
  const found: (Chosen | Refused)[] = [];
  for (const each of command.topics ?? (yield* work.paced(state.topics.inNameOrder(cursor?.topic ?? '')))) {
    if (work.spend(LOOK_UP)) yield null;
    const topic = each instanceof Topic ? each : findTopic(state, each);
    if (isFailure(topic)) {
      if ('name' in each && page.tryEndAt(each.name, 0)) break;
      const problem = page.addFailure(topic);
      if (problem !== null) return problem;
      found.push({ ...topic, topic: each as TopicSelector });
      continue;
    }
    if (page.tryHide(topic)) continue;
    let configs: Chosen['configs'] = NO_CONFIGS;
    if (ignoresConfigs !== true)
      configs = sight?.maySeeConfigs?.(topic.name) === false ? null : state.configs.configsOf('TOPIC', topic.name);
    const passes = filterOf?.(configs);
    const first = topic.name === cursor?.topic ? cursor.partition : 0;
    const runs: Chosen['runs'] = [];
    for (const { firstPartition, firstRow, count } of topic.extents) {
      let run: Chosen['runs'][number] | null = null;
      for (let n = Math.max(0, first - firstPartition); n < count && !page.hasEnded; n++) {
        if (work.spend(COUNT_PARTITION)) yield null;
        if (passes?.(firstRow + n) === false) run = null;
        else if (!page.tryEndAt(topic.name, runs.length === 0 ? 0 : firstPartition + n)) {
          const problem = page.addPartition(state.partitions.replicaCountOf(firstRow + n));
          if (problem !== null) return problem;
          if (run === null) {
            run = { firstPartition: firstPartition + n, firstRow: firstRow + n, count: 0 };
            runs.push(run);
          }
          run.count++;
        }
      }
    }
    if (runs.length === 0) {
      const isLeftOut = passes !== undefined && command.topics === null && first === 0;
      if (page.hasEnded || (!isLeftOut && page.tryEndAt(topic.name, 0))) break;
      if (isLeftOut) continue;
    }
    const problem = page.addTopic(topic, configs ?? NO_CONFIGS, runs.length === 0 ? 1 : 0);
    if (problem !== null) return problem;
    found.push({ topic, configs, runs });
    if (page.hasEnded) break;
  }
  return found;
}

/** Pieces of a large topic are separate parts of the response; see `isContinued`. */
function* described({ state }: ReadContext, found: readonly (Chosen | Refused)[], work: StepWork): Items<Described> {
  const clusterKind = state.brokers.clusterKind();
  for (const chosen of found) {
    if (isFailure(chosen)) {
      yield chosen;
      if (work.spend(DESCRIBE)) yield null;
      continue;
    }
    const { name, id: topicId } = chosen.topic;
    const configs = sortedByKey(chosen.configs ?? NO_CONFIGS).map(([key, value]) => ({
      name: key,
      value: shownStoredValue('TOPIC', key, value, clusterKind),
    }));
    let partitions: PartitionDescription[] = [];
    let piece: TopicDescription =
      chosen.configs === null
        ? { name, topicId, partitions, configs, areConfigsHidden: true }
        : { name, topicId, partitions, configs };
    const total = chosen.runs.reduce((sum, { count }) => sum + count, 0);
    if (total > PIECE) yield null;
    for (const { firstPartition, firstRow, count } of chosen.runs) {
      for (let n = 0; n < count; n++) {
        if (partitions.length === PIECE) {
          yield piece;
          yield null;
          partitions = [];
          piece = asContinuation({ name, topicId, partitions, configs: [] });
        }
        const view = partitionView(state.partitions, firstRow + n, firstPartition + n);
        const leader = servingLeader(state.brokers, view.leader);
        partitions.push(leader === view.leader ? view : { ...view, leader });
      }
    }
    yield piece;
    if (work.spend(DESCRIBE * (1 + total)) || total > PIECE) yield null;
  }
  return null;
}
