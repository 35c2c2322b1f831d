/** `quorate topics list` and `describe`. They print the topics as their pages arrive. */

import { usageError } from '../../base/common-errors.ts';
import { errorOf, isFailure } from '../../base/error.ts';
import { parseUuid, uuidProblem } from '../../base/uuid.ts';
import type { Admin } from '../../client/admin.ts';
import { defaultsRequests } from '../../client/broker-requests.ts';
import { hiddenMinimumsText } from '../../client/minimums/partition-minimums.ts';
import { HIDDEN_TOPICS } from '../../client/partitions/all-topics.ts';
import { type DescribeQuery, readTopics } from '../../client/partitions/read-topics.ts';
import type { PartitionFilter } from '../../metadata/partitions/partition-filters.ts';
import type { ListTopicsReply, TopicDescription, TopicSelector } from '../../schema/commands/commands.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { command, type OptionsOf } from '../command.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { CONSISTENCY, notingReadFrom } from '../connection/consistency.ts';
import { option } from '../options.ts';
import { isPlainName, matchingTopics, suggestTopic, topicPattern } from './topic-names.ts';
import { topicData, topicLines } from './topic-text.ts';

const INTERNAL_TOPICS: readonly string[] = ['__consumer_offsets', '__transaction_state', '__share_group_state'];

const MATCHING = option('--topic <name>', 'only topics that match this name or regular expression');
const EXCLUDE_INTERNAL = option('--exclude-internal', 'hide internal topics');
const LIST = [CONSISTENCY, MATCHING, EXCLUDE_INTERNAL] as const;

const DESCRIBE = [
  CONSISTENCY,
  MATCHING,
  option('--topic-id <id>', 'only the topic with this id'),
  option('--under-replicated-partitions', 'only partitions with replicas out of sync'),
  option('--unavailable-partitions', 'only partitions without a leader, or with a fenced one'),
  option('--under-min-isr-partitions', 'only partitions with fewer in-sync replicas than the minimum'),
  option('--at-min-isr-partitions', 'only partitions with exactly the minimum of in-sync replicas'),
  option('--topics-with-overrides', 'only topics that override a config'),
  EXCLUDE_INTERNAL,
  BROKER_COMMAND_CONFIG,
] as const;
type DescribeOptions = OptionsOf<typeof DESCRIBE>;

/** By the name of the option that selects it. */
const FILTERS = [
  ['underReplicatedPartitions', 'UNDER_REPLICATED'],
  ['unavailablePartitions', 'UNAVAILABLE'],
  ['underMinIsrPartitions', 'UNDER_MIN_ISR'],
  ['atMinIsrPartitions', 'AT_MIN_ISR'],
  ['topicsWithOverrides', 'WITH_OVERRIDES'],
] as const satisfies readonly (readonly [keyof DescribeOptions, PartitionFilter])[];

export const SHOW_COMMANDS = [
  command('list', 'list the topics', LIST, list),
  command('describe', 'describe topics and their partitions', DESCRIBE, describe),
] as const;

async function list({ io, printList }: CliContext, options: OptionsOf<typeof LIST>): Promise<void> {
  const pattern = options.topic === undefined ? /^/ : topicPattern(options.topic);
  async function* listed(admin: Admin): AsyncGenerator<ListTopicsReply['topics'], void> {
    const pages = readTopics(admin, { kind: 'ListTopics', ...queryOptionsOf(options) });
    for await (const { topics } of notingReadFrom(io, options, pages))
      yield topics.filter(({ name }) => pattern.test(name) && !isExcluded(name, options));
  }
  await withAdmin(io, options, (admin) =>
    printList(
      listed(admin),
      ({ name, topicId, partitions }) => ({ topic: name, topicId, partitions }),
      ({ name }) => [name],
    ),
  );
}

async function describe({ io, printList }: CliContext, options: DescribeOptions): Promise<void> {
  if (options.topic !== undefined && options.topicId !== undefined)
    throw usageError('give --topic or --topic-id, not both');
  const [filter, second] = FILTERS.flatMap(([name, each]) => (options[name] === true ? each : []));
  if (second !== undefined) throw usageError('give only one filter option');
  await withAdmin(io, options, (admin) =>
    printList(
      described(io, admin, options, filter),
      (topic) => topicData(topic, filter),
      (topic) => topicLines(topic, filter),
    ),
  );
}

async function* described(
  io: CliIo,
  admin: Admin,
  options: DescribeOptions,
  filter: PartitionFilter | undefined,
): AsyncGenerator<readonly TopicDescription[], void> {
  const warn = (text: string): void => io.err(`warning: ${text}\n`);
  const withHiddenMinimum = new Set<string>();
  const query: DescribeQuery = {
    kind: 'DescribeTopics',
    topics: await selectTopics(admin, options),
    ...queryOptionsOf(options),
    ...(filter && { filter }),
    async findMinimums(topic) {
      const { defaults, warnings } = await defaultsRequests(io, admin, options)(topic);
      warnings.forEach(warn);
      return defaults;
    },
    onHiddenMinimum: (topic) => isExcluded(topic, options) || withHiddenMinimum.add(topic),
  };
  const isPattern = options.topic !== undefined && !isPlainName(options.topic);
  let hasHiddenTopics = false;
  for await (const reply of notingReadFrom(io, options, readTopics(admin, query))) {
    hasHiddenTopics ||= reply.hasHiddenTopics === true;
    const topics: TopicDescription[] = [];
    for (const topic of reply.topics) {
      if (!isFailure(topic)) topics.push(topic);
      else if (topic.code !== 'UNKNOWN_TOPIC_OR_PARTITION' || options.topic === undefined) throw errorOf(topic);
      // A topic that has matched the pattern was deleted since.
      else if (!isPattern)
        throw errorOf({ ...topic, message: `${topic.message}${await suggestTopic(admin, options.topic, options)}` });
    }
    yield topics.filter(({ name }) => !isExcluded(name, options));
  }
  // With a filter, an empty output would read as "all is well".
  if (hasHiddenTopics && filter !== undefined) warn(`${HIDDEN_TOPICS}, so their partitions are left out`);
  if (withHiddenMinimum.size > 0) warn(hiddenMinimumsText([...withHiddenMinimum]));
}

function isExcluded(name: string, { excludeInternal }: OptionsOf<typeof LIST>): boolean {
  return excludeInternal === true && INTERNAL_TOPICS.includes(name);
}

async function selectTopics(admin: Admin, options: DescribeOptions): Promise<readonly TopicSelector[] | null> {
  if (options.topicId !== undefined) {
    const topicId = parseUuid(options.topicId);
    if (topicId === null) throw usageError(`--topic-id '${options.topicId}': ${uuidProblem(options.topicId)}`);
    return [{ topicId }];
  }
  if (options.topic === undefined) return null;
  return (await matchingTopics(admin, options.topic, options)).map((name) => ({ name }));
}
