/**
 * RestoreTopic: each command takes the next step. The nodes inspect their kept logs, the controller plans and reserves
 * the name, the nodes stage folders, and the controller creates the topic.
 *
 * Invariants:
 * 1. Nothing is staged unless the client has accepted every gap of the plan, and could create such a topic.
 * 2. The topic is created only while its name is reserved, and every node of the plan has staged its folders for the
 *    broker that still runs. Otherwise the restore begins again, with another topic id.
 * 3. A restore never changes an existing topic.
 * 4. The nodes keep their files until a client has checked the restored topic. Meanwhile no second topic gets them.
 */
import { type Failure, failure, isFailure } from '../../../base/error.ts';
import { randomUuid, type Uuid } from '../../../base/uuid.ts';
import { isDirectoryOnline } from '../../../metadata/partitions/directory-table.ts';
import type { RestoreTopicCommand, RestoreTopicReply } from '../../../schema/commands/kept-topics.ts';
import type { CoordinatorFacts, KeptTaskResult } from '../../../schema/commands/reports/kept-reports.ts';
import { failed, inBatches, type Outcome, replyOnly, unit } from '../../outcome.ts';
import { reservationProblem, reservations, reserve } from '../../topics/reserved-names.ts';
import type { Decision } from '../context.ts';
import { areTransactionsRead } from './coordinator-readers.ts';
import { findKept } from './find-kept.ts';
import { type KeptEntry, sharesFilesWith } from './kept-table.ts';
import { transactionEnds } from './open-transactions.ts';
import {
  absences,
  areAccepted,
  cordonGaps,
  offsetGaps,
  partitionGaps,
  readerGaps,
  retentionGaps,
} from './restore-gaps.ts';
import { type HeldLog, planPartitions } from './restore-plan.ts';
import { expiringPartitions, newTopicProblem, restoredConfigs, retentionMsOf } from './restored-configs.ts';
import { groupOffsets, restoredPartitions } from './restored-offsets.ts';
import { restoredRecords } from './restored-records.ts';
import type { NodeStaging, Restore, Staging, TopicPlan } from './restores.ts';

/** By broker id. */
type Results = ReadonlyMap<number, KeptTaskResult>;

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
  const { checkedTopicId, validateOnly } = command;
  if (checkedTopicId !== undefined && !validateOnly) return release(decision, entry, checkedTopicId);
  const step = { decision, command, entry, restore: restores.ask(entry.topic.topicId, now.monotonicMs) };
  const { staging } = step.restore;
  if (staging === null) return inspect(step);
  if (staging.newName !== command.newName) return waiting(step, 'another restore of this topic');
  if (validateOnly) return replyTo(step, 'PLANNED', { offsets: staging.offsets });
  staging.askedMs = now.monotonicMs;
  return finish(step, staging);
}

function inspect(step: Step): Outcome {
  const { decision, command, entry, restore } = step;
  const { state, kept, now } = decision;
  const restored = kept.restoredFrom(entry).find(({ name }) => name === command.newName);
  const unfinished = kept.unfinished(entry, now.monotonicMs);
  if (unfinished.length > 0) return waiting(step, nodesText(unfinished, 'to keep the files'));
  if (restored === undefined && state.topics.byName(command.newName) !== undefined) return failed(nameInUse(step));
  const holders = kept.brokersWith('CURRENT', now.monotonicMs).filter((id) => entry.copies.get(id)?.state === 'KEPT');
  const reading = holders.filter((brokerId) => !restore.inspection.results.has(brokerId));
  if (reading.length > 0) return waiting(step, nodesText(reading, 'to read the files'));
  const results = new Map([...restore.inspection.results].filter(([brokerId]) => holders.includes(brokerId)));
  return restored === undefined ? plan(step, results) : describeRestored(step, results, restored.topicId);
}

function plan(step: Step, results: Results): Outcome {
  const { decision, command, entry } = step;
  const { state, kept } = decision;
  const facts = factsOf(results);
  const producers = areTransactionsRead(state, new Set(facts.keys()))
    ? [...facts.values()].flatMap((each) => each.producers)
    : [];
  const logs = usableLogs(step, results);
  const partitions = planPartitions(entry.topic, logs, transactionEnds(producers, kept.isNameReused(entry)));
  if (partitions.every((each) => each.logs.size === 0)) return failed(nothingKept(step));
  const isClearing = [...results.keys()].some((brokerId) => entry.copies.get(brokerId)?.staged?.isPending);
  if (isClearing || reservationProblem(reservations(state), command.newName) !== null)
    return waiting(step, 'the nodes to clear up after an earlier restore');
  const { configs, gaps: configGaps } = restoredConfigs(decision, entry.topic, command);
  const problem = newTopicProblem(decision, command, configs, partitions);
  if (problem !== null) return failed(problem);

  const retentionMs = retentionMsOf(decision, configs);
  const leading = logs.filter(({ partition, brokerId }) => partitions[partition]?.logs.get(brokerId)?.isInSync);
  const expiring = expiringPartitions(leading, retentionMs);
  const offsets = groupOffsets(facts.values(), partitions);
  const gaps = [
    ...partitionGaps(entry.topic, partitions, (brokerId) => whyAbsent(step, brokerId)),
    ...retentionGaps(expiring, retentionMs),
    ...cordonGaps(state, partitions),
    ...configGaps,
    ...offsetGaps(state, facts),
    ...readerGaps(decision, entry.topic, command.newName),
  ];
  const isAccepted = areAccepted(gaps, command.acceptedGaps); // invariant 1
  if (isAccepted && !command.validateOnly) return stage(step, { configs, partitions, expiring, offsets });
  const gapCodes = gaps.flatMap(({ codes }) => codes);
  return replyTo(step, 'PLANNED', { gaps: gaps.map(({ text }) => text), gapCodes, offsets });
}

/** For a client that finishes an interrupted restore. */
function describeRestored(step: Step, results: Results, topicId: Uuid): Outcome {
  const { decision, command, entry } = step;
  const own = [...results].filter(([brokerId]) => entry.copies.get(brokerId)?.staged?.topicId === topicId);
  const configs = Array.from(decision.state.configs.configsOf('TOPIC', command.newName), ([name, value]) => ({
    name,
    value,
  }));
  const [logs, staged] = [own.flatMap(([, each]) => each.logs), own.flatMap(([, each]) => each.staged)];
  const partitions = restoredPartitions(staged, expiringPartitions(logs, retentionMsOf(decision, configs)));
  const isUnchecked = own.some(([brokerId]) => sharesFilesWith(entry.copies.get(brokerId), topicId));
  const offsets = groupOffsets(factsOf(results).values(), partitions);
  return replyTo(step, 'EXISTS', { offsets, unchecked: isUnchecked ? { topicId, partitions } : null });
}

/** Invariant 4. */
function release({ kept, now }: Decision, entry: KeptEntry, topicId: Uuid): Outcome {
  if (!kept.restoredFrom(entry).some((restored) => restored.topicId === topicId))
    return failed(
      failure('UNKNOWN_TOPIC_ID', `no topic with the id ${topicId} exists that was restored from this one`),
    );
  const holding = kept.noteChecked(entry, topicId, now.monotonicMs);
  const topic = kept.describe(entry, now);
  if (holding.length === 0) return replyOnly(reply(topic, 'EXISTS', {}));
  return replyOnly(reply(topic, 'WAITING', { waitsFor: nodesText(holding, 'to give up the kept files') }));
}

function stage(step: Step, topicPlan: TopicPlan): Outcome {
  const { decision, command, entry, restore } = step;
  const { newName } = command;
  const task = decision.restores.newTask();
  const newTopicId = randomUuid(decision.random);
  const orders = new Map<number, NodeStaging>();
  for (const { brokerId, brokerEpoch } of decision.state.brokers.all()) {
    const logs = topicPlan.partitions.flatMap((each) => each.logs.get(brokerId) ?? []);
    const order = { taskId: task.taskId, topicId: entry.topic.topicId, newTopicId, newName, logs };
    if (logs.length > 0) orders.set(brokerId, { brokerEpoch, sessionId: decision.kept.sessionOf(brokerId), order });
  }
  restore.staging = { ...task, ...topicPlan, newTopicId, newName, orders, askedMs: decision.now.monotonicMs };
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
  // The next command needs a new inspection, which has the staged folders.
  restores.end(entry.topic.topicId);
  const { newTopicId: topicId, orders, expiring, offsets } = staging;
  const staged = [...orders.values()].flatMap(({ order }) => order.logs);
  const unchecked = { topicId, partitions: restoredPartitions(staged, expiring) };
  const steps = inBatches(decision.options, restoredRecords(decision, staging));
  return unit('restore of a topic', steps, () => replyOf(step, 'CREATED', { offsets, unchecked }));
}

function factsOf(results: Results): ReadonlyMap<number, CoordinatorFacts> {
  return new Map(
    [...results].flatMap(([brokerId, { coordinators }]) => (coordinators ? [[brokerId, coordinators]] : [])),
  );
}

function usableLogs(step: Step, results: Results): readonly HeldLog[] {
  const { decision, restore } = step;
  return [...results].flatMap(([brokerId, { logs }]) => {
    if (restore.failures.has(brokerId) || hasGivenFiles(step, brokerId)) return [];
    const logDirs = decision.state.brokers.get(brokerId)?.logDirs ?? [];
    const { online = [], offline = [] } = Object.groupBy(logs, ({ directoryId }) =>
      isDirectoryOnline(logDirs, directoryId) ? 'online' : 'offline',
    );
    // The other log of such a partition may be an unfinished copy between the disks.
    const doubted = new Set(offline.map(({ partition }) => partition));
    return online.map((log): HeldLog => ({ ...log, brokerId, ...(doubted.has(log.partition) && { isDamaged: true }) }));
  });
}

function whyAbsent(step: Step, brokerId: number): string | null {
  const { decision, entry, restore } = step;
  const { state, kept, now } = decision;
  if (state.brokers.get(brokerId) === undefined) return 'has left the cluster';
  if (!state.brokers.isActive(brokerId)) return 'is down';
  if (kept.standingOf(brokerId, now.monotonicMs) === 'SILENT') return 'has no node that reports kept files';
  if (entry.copies.get(brokerId)?.state === 'NO_SPACE') return 'needed the disk space';
  if (hasGivenFiles(step, brokerId)) return 'has given its files to the topic that was restored from them';
  const inspected = restore.inspection.results.get(brokerId);
  const error = restore.failures.get(brokerId) ?? inspected?.error ?? null;
  if (error !== null) return `has failed: ${error}`;
  return inspected?.logs.some(({ isDamaged }) => isDamaged) ? 'has damaged files' : null;
}

/** Invariant 4. The files are free again if the restored topic was deleted before it was checked. */
function hasGivenFiles({ decision, entry }: Step, brokerId: number): boolean {
  const { staged = null, partitions = [] } = entry.copies.get(brokerId) ?? {};
  if (staged === null) return false;
  const exists = decision.state.topics.byId(staged.topicId) !== undefined;
  return exists || (!staged.isPending && partitions.length === 0);
}

function nothingKept(step: Step): Failure {
  const { decision, entry } = step;
  const { name, topicId, partitions } = entry.topic;
  const causes = absences(new Set(partitions.flatMap(({ replicas }) => replicas)), (id) => whyAbsent(step, id));
  decision.restores.end(topicId);
  const unchecked = decision.kept
    .restoredFrom(entry)
    .find((restored) => [...entry.copies.values()].some((copy) => sharesFilesWith(copy, restored.topicId)));
  const wayOut =
    unchecked === undefined
      ? 'If a node with a replica is down, start it and try again'
      : `To try again, first delete the topic ${unchecked.name}`;
  return failure('UNKNOWN_TOPIC_OR_PARTITION', `no running node has usable files of '${name}'${causes}. ${wayOut}`);
}

function nameInUse({ command, entry }: Step): Failure {
  const what = `topic '${command.newName}' exists. A restore never overwrites a topic: choose another name with --as`;
  const cause = 'Running clients can create a missing topic again (auto.create.topics.enable)';
  const steps = `stop them, delete the new topic, and restore the old one with --topic-id=${entry.topic.topicId}`;
  return failure('TOPIC_ALREADY_EXISTS', `${what}. ${cause}. To get this name back, ${steps}`);
}

function stagingText(brokerIds: readonly number[]): string {
  return nodesText(brokerIds, 'to put the files in place');
}

function nodesText(brokerIds: readonly number[], work: string): string {
  return `${brokerIds.length === 1 ? 'node' : 'nodes'} ${brokerIds.join(', ')} ${work}`;
}

type Details = Partial<Pick<RestoreTopicReply, 'gaps' | 'gapCodes' | 'offsets' | 'unchecked' | 'waitsFor'>>;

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
  return reply(decision.kept.describe(entry, decision.now), stageName, details);
}

function reply(
  topic: RestoreTopicReply['topic'],
  stageName: RestoreTopicReply['stage'],
  details: Details,
): RestoreTopicReply {
  const nothing = { waitsFor: null, gaps: [], gapCodes: [], offsets: [], unchecked: null };
  return { kind: 'RestoreTopic', stage: stageName, topic, ...nothing, ...details };
}
