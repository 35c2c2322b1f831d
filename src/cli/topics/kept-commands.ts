/** `quorate topics kept`, `restore` and `purge`: the deleted topics whose files the nodes keep. */
import { stateError, usageError } from '../../base/common-errors.ts';
import { KEEP_DELETED_TOPICS } from '../../base/settings/kept-topics.ts';
import { bytesText, timeSpanText } from '../../base/text/amount-text.ts';
import { counted, firstNames, sentence } from '../../base/text/sentences.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import { textTable } from '../../base/text/text-table.ts';
import { timeText } from '../../base/text/time-text.ts';
import { parseUuid, type Uuid, uuidProblem } from '../../base/uuid.ts';
import { groupRequests, logRequests } from '../../client/broker-requests.ts';
import { restoredLines } from '../../client/kept/group-lines.ts';
import { type KeptSelector, listKept, purgeKept } from '../../client/kept/kept-topics.ts';
import { carryOutRestore, planRestore, type RestorePlan } from '../../client/kept/restore-topic.ts';
import {
  cordonLines,
  failureText,
  lackLines,
  needsConsent,
  notKeptLines,
  offsetLines,
  outcomeText,
  uncheckedAdvice,
} from '../../client/kept/result-texts.ts';
import type { WaitingHost } from '../../client/kept/waiting.ts';
import type { KeptTopic } from '../../schema/commands/kept-topics.ts';
import { type CliContext, errLines, linesText } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { command, type OptionsOf } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { BROKER_COMMAND_CONFIG } from '../connection/broker-login.ts';
import { withAdmin } from '../connection/cluster-access.ts';
import { DRY_RUN, option, outputFormat } from '../options.ts';

const MAX_NAMED = 10;

const DELETED = option('--topic <name>', 'the name of the deleted topic').makeOptionMandatory();
const TOPIC_ID = option('--topic-id <id>', 'its id, if several deleted topics had that name');
const RESTORE = [
  YES,
  DELETED,
  TOPIC_ID,
  option('--as <name>', 'the name of the restored topic (default: its old name)'),
  option('--retention-ms <ms>', 'its retention.ms, or -1 for no limit (default: its old value)'),
  DRY_RUN,
  BROKER_COMMAND_CONFIG,
] as const;
const PURGE = [YES, DELETED, TOPIC_ID, DRY_RUN] as const;

const WHO_KEEPS = 'Only a running `quorate server` with a Kafka broker keeps deleted topics';

export const KEPT_COMMANDS = [
  command('kept', 'list the deleted topics that can be restored', [] as const, kept),
  command(
    'restore',
    'restore a deleted topic with its messages, its configs and the offsets of its consumer groups',
    RESTORE,
    restore,
  ),
  command('purge', 'remove the files of a deleted topic now, so that it can no longer be restored', PURGE, purge),
] as const;

/** For the output of a deletion. The commands have the id, because an earlier topic of that name may be kept too. */
export function keptNotice(
  deleted: readonly { readonly name: string | null; readonly topicId: Uuid | null }[],
  keptForMs: number,
  notKept: readonly string[] = [],
): string[] {
  const only = deleted.length === 1 ? deleted[0] : undefined;
  const topic = `--topic ${shellWord(only?.name ?? 'NAME')}${only?.topicId ? ` --topic-id=${only.topicId}` : ''}`;
  const time = `for ${timeSpanText(keptForMs)}, unless they need the space.`;
  const isWhole = notKept.length === 0;
  return [
    ...notKept.map(sentence),
    isWhole
      ? `The messages are still on the disks. The nodes keep them ${time}`
      : `The nodes keep the local files ${time}`,
    `${isWhole ? 'To undo the deletion:' : 'To restore them:     '} quorate topics restore ${topic}`,
    `To remove them now:   quorate topics purge ${topic}`,
  ];
}

function kept({ io, print }: CliContext, options: OptionsOf<readonly []>): Promise<void> {
  return withAdmin(io, options, async (admin) => {
    const { topics, keepMs, isComplete, silentBrokerIds } = await listKept(hostOf(io), admin);
    if (!isComplete) io.err('warning: some nodes have not reported all their files yet\n');
    if (silentBrokerIds.length > 0)
      io.err(`warning: no node reports kept files for ${brokersText(silentBrokerIds)}. ${WHO_KEEPS}\n`);
    const none =
      keepMs === 0 ? `Deleted topics are not kept, because ${KEEP_DELETED_TOPICS} is 0.` : 'No deleted topic is kept.';
    print({ topics, keepMs }, () =>
      topics.length === 0
        ? [none]
        : [...keptTable(topics), ...notKeptLines(topics), ...topics.flatMap(uncheckedAdvice)],
    );
  });
}

function keptTable(topics: readonly KeptTopic[]): string[] {
  return textTable(topics, {
    TOPIC: ({ name }) => name,
    'TOPIC-ID': ({ topicId }) => topicId,
    DELETED: ({ deletedMs }) => secondText(deletedMs),
    'KEPT-UNTIL': ({ expiresMs }) => secondText(expiresMs),
    PARTITIONS: ({ keptPartitions, partitions }) => `${keptPartitions} of ${partitions}`,
    SIZE: ({ bytes }) => bytesText(bytes),
    NODES: ({ brokerIds }) => brokerIds.join(','),
    // A node that was down during a restore still has its files.
    ...(topics.some(({ isRestored }) => isRestored) && { RESTORED: ({ isRestored }) => (isRestored ? 'yes' : 'no') }),
  });
}

async function restore({ io, print }: CliContext, options: OptionsOf<typeof RESTORE>): Promise<void> {
  const selector = selectorOf(options);
  await withAdmin(io, options, async (admin) => {
    const brokers = { groups: groupRequests(io, admin, options), logs: logRequests(io, admin, options) };
    const access = { host: hostOf(io), admin, ...brokers };
    const { as: newName = selector.name, retentionMs } = options;
    const plan = await planRestore(access, { ...selector, newName, ...(retentionMs !== undefined && { retentionMs }) });
    const { topic, gaps, gapCodes } = plan;
    const { notKept } = topic;
    const data = {
      topic: topic.name,
      topicId: topic.topicId,
      restoredAs: newName,
      gaps,
      gapCodes,
      ...(notKept && { notKept }),
    };
    if (options.dryRun === true) {
      const head = `${headOf(plan)} can be restored as ${newName}.`;
      const lines = [head, ...restoredLines(plan.groups, 'will get'), ...lackLines(plan), ...notKeptLines([topic])];
      return print({ ...data, groups: plan.groups, dryRun: true }, () => lines);
    }
    if (needsConsent(plan)) await acceptLacks(io, options, lackLines(plan));
    const result = await carryOutRestore(access, plan);
    const { groups, missedGroups } = result;
    const failure = failureText(plan, result);
    if (failure !== null) throw stateError(failure);
    const first = `${headOf(plan)} ${outcomeText(plan, result)}.`;
    const outcome = { ...data, groups, isChecked: result.whyUnchecked === null, dryRun: false };
    print(outcome, () => [first, ...offsetLines(result), ...cordonLines(plan), ...notKeptLines([topic])]);
    if (missedGroups > 0)
      throw stateError(`the topic is restored, but not the offsets of ${counted(missedGroups, 'group')}`);
  });
}

/** Unlike other questions, this one is never skipped in a script: the old files are gone after a restore. */
async function acceptLacks(io: CliIo, options: OptionsOf<typeof RESTORE>, lacks: readonly string[]): Promise<void> {
  if (options.yes === true) {
    if (outputFormat(options) === 'text') errLines(io, lacks);
  } else if (io.ask === null)
    throw stateError(`nothing was restored.\n${linesText(lacks)}To restore the topic anyway, add --yes`);
  else
    await confirm(
      io,
      options,
      lacks.map((line, at) => (at === lacks.length - 1 ? line.replace(/\.$/, '') : line)),
    );
}

async function purge({ io, print }: CliContext, options: OptionsOf<typeof PURGE>): Promise<void> {
  const selector = selectorOf(options);
  await withAdmin(io, options, async (admin) => {
    const dryRun = options.dryRun === true;
    const plan = await purgeKept(hostOf(io), admin, selector, true);
    // Just after a deletion, the nodes have not reported the size yet.
    const bytes = plan.topics.reduce((sum, topic) => sum + topic.bytes, 0);
    const what = `the kept files of ${selector.name}${bytes === 0 ? '' : ` (${bytesText(bytes)})`}`;
    const isOnlyNotice = io.ask === null && !io.mustConfirm;
    const count = plan.topics.length;
    const which = count === 1 ? 'it' : `the ${count} deleted topics with this name`;
    if (!dryRun && !isOnlyNotice && count > 0)
      await confirm(io, options, `${what} will be removed, and ${which} can never be restored`);
    const { topics, silentBrokerIds } = dryRun ? plan : await purgeKept(hostOf(io), admin, selector, false);
    if (silentBrokerIds.length > 0)
      io.err(`warning: the files on ${brokersText(silentBrokerIds)} stay until the node runs again\n`);
    const line =
      plan.topics.length === 0
        ? `The files of ${selector.name} were purged before.`
        : `${dryRun ? 'Would remove' : 'Removed'} ${what}.`;
    print({ topics, silentBrokerIds, dryRun }, () => [line]);
  });
}

function selectorOf({ topic: name, topicId: text }: OptionsOf<typeof PURGE>): KeptSelector {
  const topicId = text === undefined ? null : parseUuid(text);
  if (text !== undefined && topicId === null) throw usageError(`--topic-id '${text}': ${uuidProblem(text)}`);
  return { name, topicId };
}

export function hostOf(io: CliIo): WaitingHost {
  return {
    monotonicMs: () => io.monotonicMs(),
    pause: (ms) => io.pause(ms),
    onWait: (what) => io.err(`waiting for ${what}\n`),
  };
}

function headOf({ topic: { name, deletedMs, partitions } }: RestorePlan): string {
  return `Topic ${name} (deleted at ${secondText(deletedMs)}, ${counted(partitions, 'partition')})`;
}

function brokersText(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'broker' : 'brokers'} ${firstNames(ids.map(String), MAX_NAMED)}`;
}

function secondText(wallMs: number): string {
  return timeText(wallMs).replace(/\.\d+Z$/, 'Z');
}
