/** `quorate topics …`, with the flags and text of Kafka's topics tool. */

import { usageError } from '../../base/common-errors.ts';
import { errorOf, type Failure, isFailure, QuorateError, succeeded, throwFailure } from '../../base/error.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import { wholeNumberOf } from '../../base/settings/config-values.ts';
import { counted } from '../../base/text/sentences.ts';
import type { Admin } from '../../client/admin.ts';
import { readAllTopics } from '../../client/partitions/read-topics.ts';
import { previewAsDryRun, previewLosses } from '../../client/preview-losses.ts';
import type { NewTopic } from '../../schema/commands/commands.ts';
import type { DeleteTopicsReply } from '../../schema/commands/topics.ts';
import { possibleLosses } from '../../schema/loss-text.ts';
import { type CliContext, errLines } from '../cli-context.ts';
import { command, group, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { confirmLosses, lossLines, printLosses } from '../losses.ts';
import { JOB_OPTIONS } from '../moves/job-options.ts';
import { changeReplicationFactor } from '../moves/move-commands.ts';
import { DRY_RUN, gather, option, outputFormat, storedAs, wholeNumber } from '../options.ts';
import { checkUnit } from './config-list.ts';
import { KEPT_COMMANDS, keptNotice } from './kept-commands.ts';
import { parseReplicaLists } from './replica-lists.ts';
import { SHOW_COMMANDS } from './show-topics.ts';
import { matchingTopics } from './topic-names.ts';

/**
 * In all commands, --config is the configuration file. Here, a value with '=' is a setting of the topic, as in Kafka's
 * tool.
 */
const TOPIC_CONFIG = storedAs(
  'configs',
  option(
    '-c, --config <file|name=value>',
    'a config of the topic, as name=value (repeatable); a value without = names the configuration file',
    gather,
  ),
);

const CREATE = [
  TOPIC_CONFIG,
  option('--topic <name>', 'the new topic').makeOptionMandatory(),
  option('--partitions <n>', "number of partitions (default: the cluster's)", wholeNumber(1, MAX_INT32)),
  option('--replication-factor <n>', "replicas of each partition (default: the cluster's)", wholeNumber(1, 32_767)),
  option(
    '--replica-assignment <1:2,2:3,…>',
    'the brokers of each partition, with colons between brokers and commas between partitions; ' +
      'use it instead of --partitions and --replication-factor',
  ),
  option('--if-not-exists', 'do nothing if the topic exists'),
  DRY_RUN,
] as const;
type CreateOptions = OptionsOf<typeof CREATE>;

const CHANGED = option('--topic <name>', 'the topics that match this name or regular expression').makeOptionMandatory();
const IF_EXISTS = option('--if-exists', 'do nothing if the topic does not exist');
const REMOVE = [
  YES,
  CHANGED,
  IF_EXISTS,
  option('--dry-run', 'show which topics would be deleted, delete none'),
] as const;

const ALTER = [
  CHANGED,
  option('--partitions <n>', 'new total number of partitions', wholeNumber(1, MAX_INT32)),
  option('--replica-assignment <1:2,2:3,…>', 'brokers of each partition, including existing ones'),
  IF_EXISTS,
  option('--replication-factor <n>', 'new number of replicas of each partition; starts a job', wholeNumber(1, 32_767)),
  ...JOB_OPTIONS,
] as const;
type AlterOptions = OptionsOf<typeof ALTER>;

export const TOPICS_COMMANDS = group(
  command('create', 'create a topic', CREATE, create),
  ...SHOW_COMMANDS,
  command('delete', 'delete topics', REMOVE, remove),
  command('alter', 'add partitions to topics, or change their replication factor', ALTER, alter),
  ...KEPT_COMMANDS,
);

async function create({ io, print }: CliContext, options: CreateOptions): Promise<void> {
  const topic = newTopic(options);
  const config = options.configs?.findLast((text) => !text.includes('='));
  await withAdmin(io, config === undefined ? options : { ...options, config }, async (admin) => {
    if (/[._]/.test(topic.name)) {
      io.err(
        "WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could collide. " +
          'To avoid issues it is best to use either, but not both.\n',
      );
    }
    const validateOnly = options.dryRun === true;
    const reply = await admin.execute({ kind: 'CreateTopics', topics: [topic], validateOnly });
    const result = reply.topics[0]?.result;
    if (result === undefined) throw new QuorateError('UNKNOWN_SERVER_ERROR', 'the response contains no topic');
    if (isFailure(result)) {
      if (result.code !== 'TOPIC_ALREADY_EXISTS' || options.ifNotExists !== true) throw errorOf(result);
      print({ topic: topic.name, exists: true, dryRun: validateOnly }, () => []);
      return;
    }
    const { value: minimum = '1' } = topic.configs.find(({ name }) => name === 'min.insync.replicas') ?? {};
    if (wholeNumberOf(minimum) > result.replicationFactor) {
      const why = `min.insync.replicas is ${minimum}, and the topic has ${result.replicationFactor} replica(s)`;
      io.err(`warning: brokers may refuse producers with acks=all: ${why}\n`);
    }
    const data = { topic: topic.name, ...result, dryRun: validateOnly };
    const line = validateOnly ? `Topic ${topic.name} can be created.` : `Created topic ${topic.name}.`;
    print(data, () => [line]);
  });
}

function newTopic(options: CreateOptions): NewTopic {
  const { replicaAssignment, partitions, replicationFactor, configs = [] } = options;
  const entries = configs.filter((text) => text.includes('='));
  if (replicaAssignment !== undefined && (partitions !== undefined || replicationFactor !== undefined)) {
    throw usageError('--replica-assignment cannot be used with --partitions or --replication-factor');
  }
  const assignments = replicaAssignment === undefined ? null : parseReplicaLists(replicaAssignment);
  return {
    name: options.topic,
    partitions: partitions ?? -1,
    replicationFactor: replicationFactor ?? -1,
    assignments: assignments?.map((replicas, partition) => ({ partition, replicas })) ?? null,
    configs: entries.map((text) => {
      const at = text.indexOf('=');
      if (at < 1) throw usageError(`--config '${text}' cannot be read: write name=value`);
      const config = { name: text.slice(0, at).trim(), value: text.slice(at + 1).trim() };
      checkUnit(config.name, config.value);
      return config;
    }),
  };
}

async function remove({ io, print }: CliContext, options: OptionsOf<typeof REMOVE>): Promise<void> {
  await withAdmin(io, options, async (admin) => {
    const names = await matchingOrNone(admin, options);
    // A name typed in full usually needs no confirmation. Matches of a regular expression may be unexpected.
    const isPattern = names.some((name) => name !== options.topic);
    const matched = `--topic '${options.topic}' matches ${names.length} topic(s)`;
    const command = { kind: 'DeleteTopics', topics: names.map((name) => ({ name })) } as const;
    const mustExist = !isPattern && options.ifExists !== true;
    if (options.dryRun === true) {
      const { losses, refusals } = await previewAsDryRun(admin, command);
      throwFailure(refusals.find(({ code }) => mustExist || code !== 'UNKNOWN_TOPIC_OR_PARTITION'));
      if (isPattern) io.err(`${matched}\n`);
      errLines(io, lossLines(losses));
      print({ deleted: [], wouldBeDeleted: names }, () => []);
      return;
    }
    if (names.length > 0 && options.yes !== true) {
      const { losses, refusals } = await previewLosses(admin, command);
      throwFailure(refusals.find(({ code }) => mustExist && code === 'UNKNOWN_TOPIC_OR_PARTITION'));
      // A topic that is missing or refused now may be deleted by the time of the command.
      const what = lossLines(losses.length > 0 ? losses : possibleLosses(command));
      const named =
        options.ifExists === true && losses.length <= 1 ? what.map((line) => `${line}, if it exists`) : what;
      // Further losses are those that no restore can undo.
      const isFinal = losses.length > 1;
      await confirm(io, options, isPattern ? [matched, ...what] : named, !isPattern && !isFinal);
    }
    const { topics, keptForMs, notKept }: Omit<DeleteTopicsReply, 'kind'> =
      names.length === 0 ? { topics: [] } : await admin.execute(command);
    const { done, error } = sortOut(names, topics, options, 'deleted');
    if (isPattern && error === null) io.err(`deleted ${done.length} topic(s): ${done.join(', ')}\n`);
    if (done.length > 0 && outputFormat(options) === 'text') {
      if (!isPattern) io.err(`Deleted topic ${options.topic}.\n`);
      const deleted = topics.filter(({ failure }) => failure === null);
      if (keptForMs !== undefined) errLines(io, keptNotice(deleted, keptForMs, notKept));
    }
    if (done.length > 0 || error === null)
      print({ deleted: done, ...(keptForMs && { keptForMs }), ...(notKept && { notKept }) }, () => []);
    if (error !== null) throw error;
  });
}

function alter(context: CliContext, options: AlterOptions): Promise<void> {
  const { partitions, replicationFactor, replicaAssignment } = options;
  if (replicationFactor !== undefined) {
    if (partitions === undefined && replicaAssignment === undefined)
      return alterFactor(context, options, replicationFactor);
    throw usageError('--replication-factor cannot be used with --partitions or --replica-assignment');
  }
  if (partitions === undefined) throw usageError('give --partitions or --replication-factor');
  if (options.throttle !== undefined || options.disableRackAware === true || !options.follow)
    throw usageError('--throttle, --disable-rack-aware and --no-follow need --replication-factor');
  if (options.measure !== undefined) throw usageError('--measure needs --replication-factor');
  return addPartitions(context, options, partitions);
}

function alterFactor(context: CliContext, options: AlterOptions, factor: number): Promise<void> {
  return withAdmin(context.io, options, async (admin) => {
    const selectors = (await matchingOrNone(admin, options)).map((name) => ({ name }));
    const { topics } = await readAllTopics(admin, { kind: 'DescribeTopics', topics: selectors });
    const found = topics.filter(
      (topic) => !(options.ifExists === true && isFailure(topic) && topic.code === 'UNKNOWN_TOPIC_OR_PARTITION'),
    );
    await changeReplicationFactor(context, admin, options, found.map(succeeded), factor);
  });
}

async function addPartitions({ io, print }: CliContext, options: AlterOptions, count: number): Promise<void> {
  const lists = options.replicaAssignment === undefined ? null : parseReplicaLists(options.replicaAssignment);
  if (lists !== null && lists.length !== count) {
    throw usageError(`--replica-assignment has ${lists.length} partitions, --partitions says ${count}`);
  }
  await withAdmin(io, options, async (admin) => {
    const names = await matchingOrNone(admin, options);
    if (names.length === 0) {
      print([], () => []);
      return;
    }
    const dryRun = options.dryRun === true;
    const existing = lists === null && !dryRun ? null : await partitionCounts(admin);
    const command = {
      kind: 'CreatePartitions',
      topics: names.map((name) => ({
        name,
        count,
        assignments: lists?.slice(existing?.get(name) ?? 0) ?? null,
      })),
      validateOnly: dryRun,
    } as const;
    const isNamed = names.every((name) => name === options.topic);
    if (!dryRun) await confirmLosses(io, admin, options, command, isNamed);
    const { topics } = await admin.execute(command);
    // With an assignment, the same number does not show that the topic is as the user wants it.
    const refused = topics.filter(({ failure }) => lists === null && failure?.code === 'INVALID_PARTITIONS');
    const counts = existing ?? (refused.length > 0 ? await partitionCounts(admin) : null);
    const unchanged = new Set(refused.filter(({ name }) => counts?.get(name) === count));
    const results = topics.map((result) => (unchanged.has(result) ? { ...result, failure: null } : result));
    const { done, error } = sortOut(names, results, options, dryRun ? 'could be altered' : 'altered');
    if (dryRun && error === null) await printLosses(io, admin, command);
    if (outputFormat(options) === 'text')
      errLines(
        io,
        Array.from(unchanged, ({ name }) => `Topic ${name} has ${counted(count, 'partition')} already.`),
      );
    const data = done.map((topic) => ({
      topic,
      partitions: count,
      dryRun,
      ...(dryRun && { partitionsBefore: counts?.get(topic) }),
    }));
    if (done.length > 0 || error === null) print(data, () => []);
    if (error !== null) throw error;
  });
}

async function partitionCounts(admin: Admin): Promise<Map<string, number>> {
  const { topics } = await readAllTopics(admin, { kind: 'ListTopics' });
  return new Map(topics.map(({ name, partitions }) => [name, partitions]));
}

async function matchingOrNone(admin: Admin, options: OptionsOf<typeof REMOVE>): Promise<readonly string[]> {
  try {
    return await matchingTopics(admin, options.topic);
  } catch (thrown) {
    const missing = thrown instanceof QuorateError && thrown.code === 'UNKNOWN_TOPIC_OR_PARTITION';
    if (missing && options.ifExists === true) return [];
    throw thrown;
  }
}

/**
 * Sorts the results for `names` into the topics that were changed, and an error that lists the others with their
 * reasons.
 */
function sortOut(
  names: readonly string[],
  results: readonly { readonly name: string | null; readonly failure: Failure | null }[],
  { ifExists }: { readonly ifExists?: true },
  verb: string,
): { readonly done: readonly string[]; readonly error: QuorateError | null } {
  const done: string[] = [];
  const refused: (Failure & { readonly name: string })[] = [];
  for (const [index, { failure, ...result }] of results.entries()) {
    const name = result.name ?? names[index] ?? '';
    if (failure === null) done.push(name);
    else if (ifExists !== true || failure.code !== 'UNKNOWN_TOPIC_OR_PARTITION') refused.push({ ...failure, name });
  }
  const [first] = refused;
  if (first === undefined) return { done, error: null };
  if (refused.length + done.length === 1) return { done, error: errorOf(first) };
  const lines = [
    ...refused.map(({ name, message }) => `topic ${name}: ${message}`),
    `${verb}: ${done.join(', ') || 'none'}`,
  ];
  return { done, error: new QuorateError(first.code, lines.join('\n')) };
}
