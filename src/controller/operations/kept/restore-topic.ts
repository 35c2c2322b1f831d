/**
 * RestoreTopic: each command takes the next step. The nodes inspect their kept logs, the controller plans and reserves
 * the name, the nodes stage folders, and the controller creates the topic.
 *
 * Invariants:
 * 1. Nothing is staged unless the client has accepted every gap of the plan, and could create such a topic.
 * 2. The topic is created only while its name is reserved, and every node of the plan has staged its folders for the
 *    broker that still runs. Otherwise the restore begins again, with another topic id.
 * 3. A restore never changes an existing topic.
 */
import { type Failure, failure, isFailure } from '../../../base/error.ts';
import { compareText } from '../../../base/text/text-order.ts';
import { randomUuid } from '../../../base/uuid.ts';
import { isDirectoryOnline } from '../../../metadata/partitions/directory-table.ts';
import type { GroupOffset, RestoreTopicCommand, RestoreTopicReply } from '../../../schema/commands/kept-topics.ts';
import type { DeletedTopic, KeptTaskResult } from '../../../schema/commands/reports/kept-reports.ts';
import { failed, inBatches, type Outcome, replyOnly, unit } from '../../outcome.ts';
import { creationProblem } from '../../topics/create-topics.ts';
import { FileBudget } from '../../topics/file-budget.ts';
import { reservationProblem, reservations, reserve } from '../../topics/reserved-names.ts';
import { usableBrokers } from '../../topics/usable-brokers.ts';
import type { Decision } from '../context.ts';
import { areTransactionsRead } from './coordinator-readers.ts';
import { findKept } from './find-kept.ts';
import type { KeptEntry } from './kept-table.ts';
import { joinTransactions } from './open-transactions.ts';
import { absences, offsetGaps, partitionGaps } from './restore-gaps.ts';
import { type HeldLog, type PartitionPlan, planPartitions } from './restore-plan.ts';
import { isTiered, restoredConfigs, restoredRecords } from './restored-records.ts';
import type { NodeStaging, Restore, Staging } from './restores.ts';

const TIERING_GAP = 'the topic will not use tiered storage, because the brokers have deleted its remote segments';

interface Step {
  readonly decision: Decision;
  readonly command: RestoreTopicCommand;
  readonly entry: KeptEntry;
  readonly restore: Restore;
}

export function restoreTopic(decision: Decision, command: RestoreTopicCommand): Outcome {
  const { kept, restores, now } = decision;
  const awaited = kept.brokersWith('AWAITED', now.monotonicMs);
  if (awaited.length > 0) return replyOnly(reply(null, 'WAITING', { waitsFor: nodesText(awaited, 'to report') }));
  const entry = findKept(decision, command);
  if (isFailure(entry)) return failed(entry);
  const step = { decision, command, entry, restore: restores.ask(entry.topic.topicId, now.monotonicMs) };
  const { staging } = step.restore;
  if (staging === null) return begin(step);
  if (staging.newName !== command.newName) return waiting(step, 'another restore of this topic');
  if (command.validateOnly) return replyTo(step, 'PLANNED', { offsets: staging.offsets });
  staging.askedMs = now.monotonicMs;
  return finish(step, staging);
}

function begin(step: Step): Outcome {
  const { decision, command, entry, restore } = step;
  const { state, kept, now } = decision;
  const isRestored = kept.restoredFrom(entry).some(({ name }) => name === command.newName);
  const unfinished = kept.unfinished(entry, now.monotonicMs);
  if (unfinished.length > 0) return waiting(step, nodesText(unfinished, 'to keep the files'));
  if (!isRestored && state.topics.byName(command.newName) !== undefined) return failed(nameInUse(command.newName));
  const holders = kept.brokersWith('CURRENT', now.monotonicMs).filter((id) => entry.copies.get(id)?.state === 'KEPT');
  const reading = holders.filter((brokerId) => !restore.inspection.results.has(brokerId));
  if (reading.length > 0) return waiting(step, nodesText(reading, 'to read the files'));

  const results = new Map([...restore.inspection.results].filter(([brokerId]) => holders.includes(brokerId)));
  const facts = [...results.values()].flatMap(({ coordinators }) => coordinators ?? []);
  const readers = new Set([...results].flatMap(([brokerId, { coordinators }]) => (coordinators ? brokerId : [])));
  const reported = areTransactionsRead(state, readers) ? facts.flatMap((each) => each.transactions) : [];
  // The logs that a restored topic has taken still say where its partitions ended.
  const logs = usableLogs(step, results).filter(({ brokerId }) => isRestored || !hasGivenFiles(entry, brokerId));
  const partitions = planPartitions(entry.topic, logs, joinTransactions(reported));
  const offsets = newestOffsets(
    facts.flatMap((each) => each.offsets),
    partitions,
  );
  if (isRestored) return replyTo(step, 'EXISTS', { offsets });
  if (partitions.every((plan) => plan.logs.size === 0)) return failed(nothingKept(step));
  const isClearing = holders.some((brokerId) => entry.copies.get(brokerId)?.staged?.isPending);
  if (isClearing || reservationProblem(reservations(state), command.newName) !== null)
    return waiting(step, 'the nodes to clear up after an earlier restore');
  const problem = newTopicProblem(decision, entry.topic, command);
  if (problem !== null) return failed(problem);

  const gaps = [
    ...partitionGaps(entry.topic, partitions, (brokerId) => whyAbsent(step, brokerId)),
    ...(isTiered(entry.topic) ? [TIERING_GAP] : []),
    ...offsetGaps(state, readers),
  ];
  const isAccepted = gaps.every((gap) => command.acceptedGaps.includes(gap));
  if (command.validateOnly || !isAccepted) return replyTo(step, 'PLANNED', { gaps, offsets }); // invariant 1
  return stage(step, partitions, offsets);
}

function stage(step: Step, partitions: readonly PartitionPlan[], offsets: readonly GroupOffset[]): Outcome {
  const { decision, command, entry, restore } = step;
  const { newName } = command;
  const task = decision.restores.newTask();
  const newTopicId = randomUuid(decision.random);
  const orders = new Map<number, NodeStaging>();
  for (const { brokerId, brokerEpoch } of decision.state.brokers.all()) {
    const logs = partitions.flatMap((plan) => plan.logs.get(brokerId) ?? []);
    const order = { taskId: task.taskId, topicId: entry.topic.topicId, newTopicId, newName, logs };
    if (logs.length > 0) orders.set(brokerId, { brokerEpoch, sessionId: decision.kept.sessionOf(brokerId), order });
  }
  restore.staging = { ...task, newTopicId, newName, partitions, offsets, orders, askedMs: decision.now.monotonicMs };
  const brokerIds = [...orders.keys()];
  const records = [reserve({ newTopicId, name: newName, brokerIds })];
  return { kind: 'records', records, reply: replyOf(step, 'WAITING', { waitsFor: stagingText(brokerIds) }) };
}

function finish(step: Step, staging: Staging): Outcome {
  const { decision, entry, restore } = step;
  const { state, kept, restores, now } = decision;
  for (const [brokerId, { error }] of staging.results) if (error !== null) restore.failures.set(brokerId, error);
  const isReady = ([brokerId, { brokerEpoch, sessionId, order }]: [number, NodeStaging]): boolean => {
    const broker = state.brokers.get(brokerId);
    const isUsable = !restore.failures.has(brokerId) && kept.standingOf(brokerId, now.monotonicMs) !== 'SILENT';
    const isOnline = order.logs.every(({ directoryId }) => isDirectoryOnline(broker?.logDirs ?? [], directoryId));
    const mayFinish = staging.results.has(brokerId) || kept.sessionOf(brokerId) === sessionId;
    return isUsable && isOnline && mayFinish && broker?.brokerEpoch === brokerEpoch;
  };
  const isTaken = (state.topics.byName(staging.newName) ?? state.topics.collidingName(staging.newName)) !== null;
  if (isTaken || !restores.isReserved(staging.newTopicId) || ![...staging.orders].every(isReady)) {
    restore.staging = null; // invariants 2 and 3
    return waiting(step, 'a new plan, because the cluster has changed');
  }
  const working = [...staging.orders.keys()].filter((brokerId) => !staging.results.has(brokerId));
  if (working.length > 0) return waiting(step, stagingText(working));
  restore.staging = null;
  const steps = inBatches(decision.options, restoredRecords(decision, entry.topic, staging));
  return unit('restore of a topic', steps, () => replyOf(step, 'CREATED', { offsets: staging.offsets }));
}

function usableLogs({ decision, restore }: Step, results: ReadonlyMap<number, KeptTaskResult>): readonly HeldLog[] {
  return [...results].flatMap(([brokerId, { logs }]) => {
    const logDirs = decision.state.brokers.get(brokerId)?.logDirs ?? [];
    const online = restore.failures.has(brokerId)
      ? []
      : logs.filter((log) => isDirectoryOnline(logDirs, log.directoryId));
    return online.map((log) => ({ ...log, brokerId }));
  });
}

/** A group never goes on behind the end of a partition that lacks messages. */
function newestOffsets(reported: readonly GroupOffset[], partitions: readonly PartitionPlan[]): readonly GroupOffset[] {
  const newest = new Map<string, GroupOffset>();
  for (const each of reported.toSorted((a, b) => a.committedMs - b.committedMs || a.offset - b.offset)) {
    const endOffset = partitions[each.partition]?.endOffset;
    if (endOffset === undefined) continue;
    newest.set(`${each.partition} ${each.groupId}`, { ...each, offset: Math.min(each.offset, endOffset) });
  }
  return [...newest.values()].sort((a, b) => compareText(a.groupId, b.groupId) || a.partition - b.partition);
}

function newTopicProblem(decision: Decision, topic: DeletedTopic, command: RestoreTopicCommand): Failure | null {
  const hosts = usableBrokers(decision.state).length;
  const width = topic.partitions.reduce((least, { replicas }) => Math.min(least, replicas.length), hosts);
  const { newName: name, policy } = command;
  const sizes = { partitions: topic.partitions.length, replicationFactor: Math.max(1, width) };
  const asNew = { name, ...sizes, assignments: null, configs: restoredConfigs(topic) };
  // Unlike those of a new topic, its replicas go back to the brokers that had them.
  const returns = topic.partitions.map(({ replicas }) => ({ from: [], to: replicas }));
  return creationProblem(decision, asNew, policy) ?? new FileBudget(decision).takeForJob(returns);
}

function whyAbsent({ decision, entry, restore }: Step, brokerId: number): string | null {
  const { state, kept, now } = decision;
  if (state.brokers.get(brokerId) === undefined) return 'has left the cluster';
  if (!state.brokers.isActive(brokerId)) return 'is down';
  if (kept.standingOf(brokerId, now.monotonicMs) === 'SILENT') return 'has no node that reports kept files';
  if (entry.copies.get(brokerId)?.state === 'NO_SPACE') return 'needed the disk space';
  if (hasGivenFiles(entry, brokerId)) return 'has given its files to the topic that was restored from them';
  const error = restore.failures.get(brokerId) ?? restore.inspection.results.get(brokerId)?.error ?? null;
  return error === null ? null : `has failed: ${error}`;
}

function hasGivenFiles({ copies }: KeptEntry, brokerId: number): boolean {
  return copies.get(brokerId)?.staged?.isPending === false;
}

function nothingKept(step: Step): Failure {
  const { name, topicId, partitions } = step.entry.topic;
  const causes = absences(new Set(partitions.flatMap(({ replicas }) => replicas)), (id) => whyAbsent(step, id));
  step.decision.restores.end(topicId);
  const wayOut = 'If a node with a replica is down, start it and try again';
  return failure('UNKNOWN_TOPIC_OR_PARTITION', `no running node has usable files of '${name}'${causes}. ${wayOut}`);
}

function nameInUse(name: string): Failure {
  const wayOut = 'A restore never overwrites a topic: choose another name, or delete that topic first';
  return failure('TOPIC_ALREADY_EXISTS', `topic '${name}' exists. ${wayOut}`);
}

function stagingText(brokerIds: readonly number[]): string {
  return nodesText(brokerIds, 'to put the files in place');
}

function nodesText(brokerIds: readonly number[], work: string): string {
  return `${brokerIds.length === 1 ? 'node' : 'nodes'} ${brokerIds.join(', ')} ${work}`;
}

type Details = Partial<Pick<RestoreTopicReply, 'gaps' | 'offsets' | 'waitsFor'>>;

function waiting(step: Step, waitsFor: string): Outcome {
  return replyTo(step, 'WAITING', { waitsFor });
}

function replyTo(step: Step, stageName: RestoreTopicReply['stage'], details: Details): Outcome {
  return replyOnly(replyOf(step, stageName, details));
}

function replyOf(
  { decision, entry }: Step,
  stageName: RestoreTopicReply['stage'],
  details: Details,
): RestoreTopicReply {
  return reply(decision.kept.describe(entry), stageName, details);
}

function reply(
  topic: RestoreTopicReply['topic'],
  stageName: RestoreTopicReply['stage'],
  details: Details,
): RestoreTopicReply {
  return { kind: 'RestoreTopic', stage: stageName, topic, waitsFor: null, gaps: [], offsets: [], ...details };
}
