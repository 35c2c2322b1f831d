/** The deleted topics whose files the nodes keep: their list, and the changes that restore and purge one. */
import { setTimeout as pause } from 'node:timers/promises';
import { stateError } from '../../../base/common-errors.ts';
import { bytesText } from '../../../base/text/amount-text.ts';
import { counted } from '../../../base/text/sentences.ts';
import { groupLines, restoredLines } from '../../../client/kept/group-lines.ts';
import { purgeKept } from '../../../client/kept/kept-topics.ts';
import { carryOutRestore, planRestore, type RestoredGroup } from '../../../client/kept/restore-topic.ts';
import { cordonLines, failureText, lackLines, notKeptLines, outcomeText } from '../../../client/kept/result-texts.ts';
import type { WaitingHost } from '../../../client/kept/waiting.ts';
import type { ChangeResult, KeptTopicList } from '../api.ts';
import type { Change, ChangeContext } from '../change-context.ts';
import { withCommandLine } from '../command-line.ts';
import type { ConsoleReader } from '../console-client.ts';
import type { Query } from '../query.ts';

const HOST: WaitingHost = { monotonicMs: () => performance.now(), pause: (ms) => pause(ms) };
const HIDDEN_GROUP = '(hidden)';

/** Parameters `text`, `offset`, `limit`. */
export async function keptTopicsView(client: ConsoleReader, query: Query): Promise<KeptTopicList> {
  const { topics, keepMs, isComplete, silentBrokerIds } = await client.execute({ kind: 'ListKeptTopics' });
  const { offset, limit } = query.page();
  const found = topics.filter(({ name }) => name.toLowerCase().includes(query.text('text').toLowerCase()));
  const page = { total: found.length, items: found.slice(offset, offset + limit) };
  return { ...page, keepMs, isComplete, silentBrokerIds, ...withCommandLine(client.node, 'topics', 'kept') };
}

export async function restoreTopic(change: Change<'restore-topic'>, context: ChangeContext): Promise<ChangeResult> {
  const { topic: name, topicId, newName, acceptedLacks = [], dryRun } = change;
  const renaming = newName === name ? [] : ['--as', newName];
  const command = context.line('topics', 'restore', '--topic', name, '--topic-id', topicId, ...renaming);
  const access = { host: HOST, admin: context, groups: context.groups, logs: context.logs };
  const plan = await planRestore(access, { name, topicId, newName });
  const planned = await visibleGroups(context, plan.groups);
  const lacks = lackLines({ ...plan, groups: planned });
  const lackCodes = [
    ...plan.gapCodes,
    ...planned.flatMap(({ groupId, problem }) => (problem === null ? [] : `group:${groupId}`)),
    ...(plan.whyUnchecked === null ? [] : ['unchecked']),
  ];
  const head = `Topic ${name} (${counted(plan.topic.partitions, 'partition')})`;
  if (dryRun) {
    const first = `${head} ${plan.exists ? `was restored as ${newName} before` : `can be restored as ${newName}`}.`;
    const message = [first, ...restoredLines(planned, 'will get'), ...notKeptLines([plan.topic])].join(' ');
    return { command, message, lacks, lackCodes };
  }
  const accepted = new Set(acceptedLacks);
  if (![lackCodes, lacks].some((all) => all.every((lack) => accepted.has(lack))))
    throw stateError(`nothing was restored. ${lacks.join(' ')} Go back, and ask again what will happen`);
  const result = await carryOutRestore(access, plan);
  const failure = failureText(plan, result);
  if (failure !== null) throw stateError(failure);
  const groups = await visibleGroups(context, result.groups);
  const missed = groupLines(groups, 'did not get');
  const again = missed.length === 0 ? [] : ['Correct that, and run this command. It only sets the missing offsets.'];
  const first = `${head} ${outcomeText(plan, result)}.`;
  const message = [first, ...restoredLines(groups, 'got'), ...notKeptLines([plan.topic])].join(' ');
  return { command, message, lacks: [...missed, ...again, ...cordonLines(plan)] };
}

export async function purgeTopic(change: Change<'purge-topic'>, context: ChangeContext): Promise<ChangeResult> {
  const { topic: name, topicId, dryRun } = change;
  const command = context.line('topics', 'purge', '--topic', name, '--topic-id', topicId);
  const { topics, silentBrokerIds } = await purgeKept(HOST, context, { name, topicId }, dryRun);
  const [topic] = topics;
  if (topic === undefined) return { command, message: `The files of ${name} were purged before.`, isNeedless: true };
  const files = `The kept files of ${name} (${bytesText(topic.bytes)})`;
  const sentences = [
    dryRun ? `${files} will be removed, and it can never be restored.` : `${files} were removed.`,
    ...silentBrokerIds.map((brokerId) => `Those on broker ${brokerId} stay until its node runs again.`),
  ];
  return { command, message: sentences.join(' ') };
}

async function visibleGroups(
  { session }: ChangeContext,
  groups: readonly RestoredGroup[],
): Promise<readonly RestoredGroup[]> {
  const ids = (): readonly string[] => groups.map(({ groupId }) => groupId);
  const maySee = await session.rights.filter({ operation: 'DESCRIBE', resourceType: 'GROUP' }, ids);
  return groups.map((group) => (maySee?.(group.groupId) === false ? { ...group, groupId: HIDDEN_GROUP } : group));
}
