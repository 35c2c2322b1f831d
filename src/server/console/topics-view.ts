/** GET /api/topics and /api/topics/:name: pages of topics and partitions from this node's state. */

import { QuorateError } from '../../base/error.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import type { Topic } from '../../metadata/topics.ts';
import type { NameFilter } from '../http/request-rights.ts';
import { type PartitionProblem, PROBLEMS } from '../metrics/row-counts.ts';
import type { Page, TopicDetail, TopicRow } from './api.ts';
import { withCommandLine } from './command-line.ts';
import type { ConsoleNode } from './console-node.ts';
import type { Query } from './query.ts';
import { type Viewer, visibleTopics } from './rights/visible-topics.ts';
import { currentTopic, type TopicOrder } from './topic-order.ts';
import { BY_WEIGHT, partitionRow, partitionsWith, topicRow } from './topic-rows.ts';

/** Values of the parameter `only`, with the corresponding flags of `quorate topics describe`. */
const PROBLEM_OF = {
  offline: { problem: 'offline', flags: ['--unavailable-partitions'] },
  'under-replicated': { problem: 'underReplicated', flags: ['--under-replicated-partitions'] },
  'under-min-isr': { problem: 'underMinIsr', flags: ['--under-min-isr-partitions'] },
  'not-preferred': { problem: 'notPreferred', flags: [] },
} as const satisfies Record<string, { problem: PartitionProblem; flags: readonly string[] }>;
type Only = keyof typeof PROBLEM_OF;
const PROBLEM_NAMES = Object.keys(PROBLEM_OF) as readonly Only[];
const OVERRIDES = 'with-overrides';

const DESCRIBE_CONFIGS = { operation: 'DESCRIBE_CONFIGS', resourceType: 'TOPIC' } as const;

/** Number of topics between two checks of the clock. */
const TOPICS_AT_ONCE = 256;

interface Fitting {
  readonly topics: readonly Topic[];
  readonly isLiteral: boolean;
}

export class TopicsView {
  readonly #node: ConsoleNode;
  readonly order: TopicOrder;

  constructor(node: ConsoleNode, order: TopicOrder) {
    this.#node = node;
    this.order = order;
  }

  /** Parameters `text`, `only`, `order`, `offset`, `limit`. */
  async list(query: Query, viewer: Viewer): Promise<Page<TopicRow>> {
    const text = query.text('text');
    const only = query.choice('only', [...PROBLEM_NAMES, OVERRIDES]);
    const order = query.choice('order', ['name', 'trouble']);
    const { offset, limit } = query.page();
    const all = await this.order.get();
    if ((only !== null && only !== OVERRIDES) || order === 'trouble') await this.#node.metrics.survey.counted();
    const filters = [await visibleTopics(viewer)];
    if (only === OVERRIDES)
      filters.push(await viewer.rights.filter(DESCRIBE_CONFIGS, () => all.map(({ name }) => name)));
    const maySee: NameFilter = (name) => filters.every((filter) => filter?.(name) ?? true);
    const isAll = text === '' && only === null && filters[0] === null;
    const { topics, isLiteral } = isAll
      ? { topics: all, isLiteral: true }
      : await inTurns(this.#fitting(all, text, only, maySee));
    const sorted = order === 'trouble' ? await inTurns(this.#worstFirst(topics)) : topics;
    const rows = await inTurns(this.#rows(sorted.slice(offset, offset + limit)));
    const items = await withAllowedConfigs(rows, viewer);
    const flags = only === null ? [] : only === OVERRIDES ? ['--topics-with-overrides'] : PROBLEM_OF[only].flags;
    const named = text === '' ? [] : ['--topic', patternOf(text, isLiteral)];
    const verb = only === null ? 'list' : 'describe';
    return { total: topics.length, items, ...withCommandLine(this.#node, 'topics', verb, ...named, ...flags) };
  }

  /** Parameters `only`, `offset`, `limit`. Throws UNKNOWN_TOPIC_OR_PARTITION. */
  async describe(name: string, query: Query, viewer: Viewer): Promise<TopicDetail> {
    const only = query.choice('only', PROBLEM_NAMES);
    const { offset, limit } = query.page();
    const defaults = this.#node.metrics.survey.minimums();
    const { state } = this.#node.driver.inspect();
    const found = state.topics.byName(name);
    if (found === undefined) throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `there is no topic '${name}'`);
    const counted = await inTurns(topicRow(state, defaults, found));
    const [row = counted] = await withAllowedConfigs([counted], viewer);
    const wanted = only === null ? null : PROBLEMS[PROBLEM_OF[only].problem];
    const picked = wanted === null ? null : await inTurns(partitionsWith(state, defaults, found, wanted));
    // The topic may have been deleted while its partitions were counted. Its rows may belong to another topic now.
    const topic = state.topics.byName(name);
    if (topic?.id !== found.id) return this.describe(name, query, viewer);
    const end = Math.min(topic.partitionCount, offset + limit);
    const shown =
      picked?.slice(offset, offset + limit) ?? Array.from({ length: Math.max(0, end - offset) }, (_, i) => offset + i);
    const items = shown.map((partition) => partitionRow(state, defaults, topic, partition));
    const brokers = [...new Set(items.flatMap(({ replicas }) => replicas))].sort((a, b) => a - b);
    const flags = only === null ? [] : PROBLEM_OF[only].flags;
    return {
      topic: row,
      total: picked?.length ?? topic.partitionCount,
      items,
      brokers: brokers.map((id) => ({ id, isFenced: state.brokers.get(id)?.fenced ?? true })),
      ...withCommandLine(this.#node, 'topics', 'describe', '--topic', name, ...flags),
    };
  }

  /** Ignores case. `isLiteral`: a search that respects case would find the same topics. */
  *#fitting(
    all: readonly Topic[],
    text: string,
    only: Only | typeof OVERRIDES | null,
    maySee: NameFilter,
  ): Generator<void, Fitting> {
    const wanted = text.toLowerCase();
    const fits = (topic: Topic): boolean => {
      if (!topic.name.toLowerCase().includes(wanted) || !maySee(topic.name)) return false;
      if (only === null) return true;
      if (only !== OVERRIDES) return this.#node.metrics.survey.hasProblem(topic, PROBLEM_OF[only].problem);
      return this.#node.driver.inspect().state.configs.configsOf('TOPIC', topic.name).size > 0;
    };
    const topics: Topic[] = [];
    let isLiteral = true;
    for (const [index, topic] of all.entries()) {
      if (index % TOPICS_AT_ONCE === 0) yield;
      if (!fits(topic)) continue;
      topics.push(topic);
      isLiteral &&= topic.name.includes(text);
    }
    return { topics, isLiteral };
  }

  /** Sorts topics by the worst problem of their partitions, and keeps the order of topics with the same. */
  *#worstFirst(topics: readonly Topic[]): Generator<void, Topic[]> {
    const { survey } = this.#node.metrics;
    const groups: Topic[][] = [...BY_WEIGHT, null].map(() => []);
    for (const [index, topic] of topics.entries()) {
      if (index % TOPICS_AT_ONCE === 0) yield;
      const worst = BY_WEIGHT.findIndex((problem) => survey.hasProblem(topic, problem));
      groups.at(worst)?.push(topic);
    }
    return groups.flat();
  }

  /** Leaves out topics that were deleted in the meantime. */
  *#rows(topics: readonly Topic[]): Generator<void, TopicRow[]> {
    const rows: TopicRow[] = [];
    const defaults = this.#node.metrics.survey.minimums();
    for (const ordered of topics) {
      const { state } = this.#node.driver.inspect();
      const topic = currentTopic(state, ordered);
      if (topic !== null) rows.push(yield* topicRow(state, defaults, topic));
      yield;
    }
    return rows;
  }
}

/** A topic whose configs the user may not read is shown without them. */
async function withAllowedConfigs(rows: readonly TopicRow[], { rights }: Viewer): Promise<readonly TopicRow[]> {
  const mayRead = await rights.filter(DESCRIBE_CONFIGS, () => rows.map(({ name }) => name));
  return mayRead === null ? rows : rows.map((row) => (mayRead(row.name) ? row : { ...row, configs: [] }));
}

/**
 * A regular expression for `--topic` that matches names with this text. A comma is escaped, because it separates
 * alternatives there.
 */
function patternOf(text: string, isLiteral: boolean): string {
  const letters = [...text].map((one) => {
    const [small, capital] = [one.toLowerCase(), one.toUpperCase()];
    if (small !== capital) return isLiteral ? one : `[${small}${capital}]`;
    return one === ',' ? '\\x2c' : one.replace(/[\\^$.*+?()[\]{}|/]/, '\\$&');
  });
  return `.*${letters.join('')}.*`;
}
