/**
 * Explains why a partition has no leader or too few in-sync replicas, which replicas could lead it, and what an
 * election would do. The latter comes from the code that decides elections.
 */

import { counted } from '../../base/text/sentences.ts';
import { isDemoted } from '../../metadata/demotions.ts';
import { electionLoss, type ReplicaLog, withUnknownLogEnd } from '../../metadata/partitions/log-end.ts';
import { lastResortText } from '../../metadata/partitions/lost-partitions.ts';
import { servingLeader } from '../../metadata/partitions/offline-partitions.ts';
import { type OfflineReason, REASON_TEXTS, whyOffline } from '../../metadata/partitions/replica-availability.ts';
import { isRestored } from '../../metadata/partitions/restored-partitions.ts';
import { otherLeaderlessCount } from '../../metadata/partitions/transaction-log.ts';
import type { PartitionRecord } from '../../metadata/records.ts';
import type { Topic } from '../../metadata/topics.ts';
import type {
  ElectionForecast,
  Explanation,
  PartitionExplanation,
  ReplicaExplanation,
  ReplicaStanding,
} from '../../schema/commands/explanations.ts';
import { DIRECTORY_REPAIR } from '../../schema/directory-repair.ts';
import { fencingOf } from '../brokers/explain-broker.ts';
import type { RowMinimums } from '../configs/known-minimums.ts';
import { canRequestLogEnds, electsUncleanly, isDeferred, rulesFor } from '../configs/replication-rules.ts';
import type { QueryContext } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import { AcceptableReplicas } from './acceptable-replicas.ts';
import { withSickReplicas } from './explain-sick-replicas.ts';
import { withThrottle } from './explain-throttle.ts';
import { goalOfOffline, replicaLogs, restoreVerdict, uncleanLeader, undeferredElection } from './log-end-choice.ts';
import { MAX_DEFERRAL_MS } from './log-end-elections.ts';
import { awaitedLogs, MAX_REPLICA_WAIT_MS, REPLICA_WAIT_MS, returnedLeader } from './longest-log.ts';
import { buildPartitionChange, type ElectionRules, goalOf, lastLeaderInDoubt } from './partition-change.ts';

/** Why a replica does not serve, or may not lead. The texts continue "Broker 1 …". */
interface Hindrance {
  readonly reason: OfflineReason;
  readonly text: string;
  /** With the cause of a fencing. */
  readonly fullText: string;
}

/** null: nothing hinders this broker's replica. */
type HindranceOf = (brokerId: number) => Hindrance | null;

export function explainPartition(
  context: QueryContext,
  minimums: RowMinimums,
  topic: Topic,
  row: number,
): PartitionExplanation {
  const partition = partitionAt(context.state, topic, row);
  const { accepts } = new AcceptableReplicas(context.state, null);
  // The forecasts are those of an operator's elections.
  const rules = { ...rulesFor(context, topic.name, accepts), isDeferred: false };
  const needed = minimums.neededAt(row);
  const offline = hindrances(context, partition);
  const logs = replicaLogs(context, partition, rules.isAcceptable);
  const inDoubt = lastLeaderInDoubt(partition, rules);
  // Without ELR, that replica is still in the ISR, although it may lack committed records.
  const known: PartitionRecord =
    inDoubt === null ? partition : { ...partition, isr: [], lastKnownElr: [inDoubt], leaderRecoveryState: 'RECOVERED' };
  const replicas = logs.map((log) => explainReplica(context, known, log, offline(log.brokerId)?.text ?? null));
  const name = `${topic.name}-${partition.partition}`;
  const isSick = (brokerId: number): boolean => context.sickness.of(brokerId) !== null;
  const copying = partition.replicas.filter((id) => !partition.isr.includes(id) && offline(id) === null && !isSick(id));
  const wellReplicas = replicas.filter(({ brokerId }) => !isSick(brokerId));
  const served = { ...partition, leader: servingLeader(context.state.brokers, partition.leader) };
  const ofMetadata =
    served.leader < 0
      ? explainOffline(name, known, offline, lastResortText(context.state.brokers, topic.name, partition))
      : explainLed(name, partition, needed, wellReplicas, offline);
  return {
    topic: topic.name,
    partition: partition.partition,
    ...withSickReplicas(withThrottle(ofMetadata, context.state, topic.name, served, copying), context, served),
    ...(isRestored(partition) && explainRestored(context, partition, logs)),
    ...(explainComparison(context, topic.name, partition, logs) ??
      explainDeferral(context, topic.name, partition, logs, accepts)),
    replicas,
    preferredElection: preferredElection(context, partition, rules, offline),
    uncleanElection:
      served.leader < 0
        ? uncleanElection(context, topic.name, partition, rules, logs)
        : noChange(`broker ${served.leader} leads`),
  };
}

function hindrances(context: QueryContext, partition: PartitionRecord): HindranceOf {
  return (brokerId) => {
    const broker = context.state.brokers.get(brokerId);
    const reason = whyOffline(broker, partition.directories[partition.replicas.indexOf(brokerId)]);
    if (reason === null) return null;
    const text = REASON_TEXTS[reason];
    const fencing = broker === undefined ? null : fencingOf(context, broker);
    return { reason, text, fullText: fencing === null ? text : `${text} (${fencing.why})` };
  };
}

function explainReplica(
  context: QueryContext,
  partition: PartitionRecord,
  { brokerId, logEnd }: ReplicaLog,
  away: string | null,
): ReplicaExplanation {
  const standing = standingOf(partition, brokerId);
  const role = isRestored(partition) ? restoredText(partition, brokerId, away) : replicaText(partition, brokerId, away);
  const isAsked =
    partition.leader < 0 || (servingLeader(context.state.brokers, partition.leader) < 0 && partition.isr.length === 1);
  const isUnknown = isAsked && logEnd === null && away === null && canRequestLogEnds(context);
  const mark = markOf(context, brokerId);
  const marked = mark === null ? role : `${role} Its broker is ${mark}, and leads only if no other can.`;
  const words = isUnknown ? withUnknownLogEnd(marked, whyNoReport(context, partition, brokerId)) : marked;
  const end = logEnd !== null && { logEnd: { offset: logEnd.offset, epoch: logEnd.epoch } };
  return { brokerId, standing, isAvailable: away === null, words, ...end };
}

/** Why elections avoid the broker; null: they do not. */
function markOf({ state, sickness }: QueryContext, brokerId: number): string | null {
  if (sickness.isSidelined(brokerId)) return 'sidelined';
  return isDemoted(state, brokerId) ? 'demoted' : null;
}

function whyNoReport({ state, logEnds, isActive }: QueryContext, partition: PartitionRecord, brokerId: number): string {
  if (!isActive) return 'only the active controller asks the brokers';
  const broker = state.brokers.get(brokerId);
  return (broker && logEnds.get(partition, broker)?.failure?.reason) ?? 'the controller is asking for it';
}

function restoredText(
  { lastKnownElr, removingReplicas }: PartitionRecord,
  brokerId: number,
  away: string | null,
): string {
  const now = away === null ? '.' : `. It ${away}.`;
  if (lastKnownElr.includes(brokerId)) return `Was in sync in the restored metadata${now}`;
  if (removingReplicas.includes(brokerId)) return `Listed in case the partition was moved to it${now}`;
  return `Was out of sync in the restored metadata${now}`;
}

function explainRestored(
  context: QueryContext,
  partition: PartitionRecord,
  logs: readonly ReplicaLog[],
): Pick<Explanation<string>, 'reason' | 'remedy'> {
  const reason = 'Its metadata was restored, so no replica is known to be in sync.';
  const decide = 'elect a leader yourself with an unclean election';
  if (!canRequestLogEnds(context))
    return {
      reason: `${reason} These brokers cannot report their logs.`,
      remedy: `Start all brokers, then ${decide}.`,
    };
  const verdict = restoreVerdict(context, partition, logs);
  if (verdict.kind === 'elect') return { reason, remedy: `Nothing: broker ${verdict.leader} is about to lead.` };
  if (verdict.kind === 'maybe-moved') {
    return {
      reason: `${reason} A replica is empty, so the partition may have been moved to a broker that is not listed here.`,
      remedy: `Restore from a broker's copy of the metadata. If the partition was not moved, ${decide}.`,
    };
  }
  return {
    reason: `${reason} The election waits for ${brokers(verdict.brokerIds).toLowerCase()}.`,
    remedy: `When all replicas serve and have reported their logs, the most complete one leads. If one cannot, ${decide}.`,
  };
}

/** null: the partition does not wait for the longest log. */
function explainComparison(
  context: QueryContext,
  topic: string,
  partition: PartitionRecord,
  logs: readonly ReplicaLog[],
): Pick<Explanation<string>, 'reason' | 'remedy'> | null {
  const last = returnedLeader(context, topic, partition, logs);
  const awaited = last === null ? [] : awaitedLogs(context, partition, last, logs, context.now.monotonicMs);
  if (awaited.length === 0) return null;
  const missing = brokers(awaited.map(({ brokerId }) => brokerId)).toLowerCase();
  const command = `quorate partitions elect --type unclean --topic ${topic} --partition ${partition.partition}`;
  return {
    reason: `No replica is known to have every committed record, so the longest log will lead. The election waits for ${missing}.`,
    remedy: `Start the missing brokers. The wait ends after ${REPLICA_WAIT_MS / 1000} s, or after at most ${MAX_REPLICA_WAIT_MS / 1000} s if one is starting. To end it now, and lose the messages that only they have, run: ${command}`,
  };
}

/** null: the partition does not wait for the leaders of other topics, or not only for them. */
function explainDeferral(
  context: QueryContext,
  topic: string,
  partition: PartitionRecord,
  logs: readonly ReplicaLog[],
  isAcceptable: ElectionRules['isAcceptable'],
): Pick<Explanation<string>, 'reason' | 'remedy'> | null {
  if (partition.leader >= 0 || !isDeferred(context, topic)) return null;
  const canElect = isRestored(partition)
    ? restoreVerdict(context, partition, logs).kind === 'elect'
    : undeferredElection(context, topic, partition, isAcceptable) !== null ||
      returnedLeader(context, topic, partition, logs) !== null ||
      (electsUncleanly(context, topic) && uncleanLeader(context, topic, partition, logs) !== null);
  if (!canElect) return null;
  const others = counted(otherLeaderlessCount(context.state), 'partition');
  const command = `quorate partitions elect --type unclean --topic ${topic} --partition ${partition.partition}`;
  return {
    reason: `It could have a leader, but waits for ${others} of other topics without one. A transaction coordinator that starts now could not end its transactions there.`,
    remedy: `Start the missing brokers. It gets a leader when all other partitions have one, or after ${MAX_DEFERRAL_MS / 1000} s. To end the wait, run: ${command}`,
  };
}

function replicaText(partition: PartitionRecord, brokerId: number, away: string | null): string {
  const moves = partition.addingReplicas.includes(brokerId)
    ? ' It is being added.'
    : partition.removingReplicas.includes(brokerId)
      ? ' It is removed once the new replicas are in sync.'
      : '';
  return `${standingText(partition, standingOf(partition, brokerId), away)}.${moves}`;
}

function standingOf(partition: PartitionRecord, brokerId: number): ReplicaStanding {
  const { leader, isr, elr, lastKnownElr } = partition;
  if (isRestored(partition)) return 'out-of-sync';
  if (leader === brokerId) return 'leader';
  if (isr.includes(brokerId)) return 'in-sync';
  if (elr.includes(brokerId)) return 'eligible';
  return lastKnownElr.includes(brokerId) ? 'last-known-leader' : 'out-of-sync';
}

function standingText({ leader }: PartitionRecord, standing: ReplicaStanding, away: string | null): string {
  const but = away === null ? '' : `, but ${away}`;
  switch (standing) {
    case 'leader':
      return `Leads${but}`;
    case 'in-sync':
      return `Has every committed record${but}`;
    case 'eligible':
      return `Out of the ISR, yet has every committed record${but}`;
    case 'last-known-leader':
      return `Was the leader when the last in-sync replica was lost${but}`;
    case 'out-of-sync':
      if (away !== null) return `Out of sync, and ${away}`;
      return leader < 0 ? 'Serves, but may lack committed records' : 'Serves, and has yet to catch up with the leader';
  }
}

/** `wellReplicas`: those whose absence from the ISR needs a reason here. */
function explainLed(
  name: string,
  partition: PartitionRecord,
  minIsr: number,
  wellReplicas: readonly ReplicaExplanation[],
  offline: HindranceOf,
): Explanation<PartitionExplanation['state']> {
  const { leader, isr, replicas } = partition;
  const outOfSync = replicas.length - isr.length;
  const missing = wellReplicas.filter(({ brokerId }) => !isr.includes(brokerId));
  if (outOfSync === 0 && isr.length >= minIsr) {
    const summary = `Partition ${name} is led by broker ${leader}, and ${isr.length === 1 ? 'its only replica is' : `all of its ${isr.length} replicas are`} in sync.`;
    return { state: 'healthy', summary, reason: null, remedy: null };
  }
  const why = missing.map(
    ({ brokerId }) => `Broker ${brokerId} ${offline(brokerId)?.fullText ?? 'has yet to catch up'}.`,
  );
  const [back, away] = [true, false].map((serves) =>
    missing.filter(({ isAvailable }) => isAvailable === serves).map(({ brokerId }) => brokerId),
  ) as [number[], number[]];
  const lost = away.filter((id) => offline(id)?.reason === 'failed-directory');
  const stopped = away.filter((id) => !lost.includes(id));
  const remedies = [
    ...(back.length === 0 ? [] : [`${brokers(back)} will join the ISR once caught up.`]),
    ...(lost.length === 0 ? [] : [repairText(lost)]),
    ...(stopped.length === 0
      ? []
      : [`Bring ${brokers(stopped).toLowerCase()} back, or reassign the partition to other brokers.`]),
    ...(outOfSync === 0 ? ['Give it more replicas, or lower min.insync.replicas.'] : []),
  ];
  const isUnderMin = isr.length < minIsr;
  const summary = isUnderMin
    ? `Partition ${name} is led by broker ${leader}, and brokers may refuse writes with acks=all: ${counted(isr.length, 'replica')} in sync, and min.insync.replicas is ${minIsr}.`
    : `Partition ${name} is led by broker ${leader}, and ${outOfSync} of its ${replicas.length} replicas ${outOfSync === 1 ? 'is' : 'are'} not in sync.`;
  return {
    state: isUnderMin ? 'under-min-isr' : 'under-replicated',
    summary,
    reason: outOfSync > 0 ? why.join(' ') : `It has ${counted(replicas.length, 'replica')} in all.`,
    remedy: remedies.join(' '),
  };
}

function repairText(ids: readonly number[]): string {
  return `For ${brokers(ids).toLowerCase()}: ${DIRECTORY_REPAIR}.`;
}

function explainOffline(
  name: string,
  partition: PartitionRecord,
  cannotLead: HindranceOf,
  lastResort: string,
): Explanation<'offline'> {
  if (partition.leader >= 0) return explainFencedLeader(name, partition, cannotLead, lastResort);
  const summary = `Partition ${name} is offline: it has no leader, so clients cannot write to it or read from it.`;
  return { ...whyLeaderless(partition, cannotLead, lastResort), state: 'offline', summary };
}

function explainFencedLeader(
  name: string,
  { leader, isr }: PartitionRecord,
  cannotLead: HindranceOf,
  lastResort: string,
): Explanation<'offline'> {
  const successors = isr.filter((brokerId) => cannotLead(brokerId) === null);
  const why = successors.length === 0 ? 'no other replica is in sync' : 'the other replicas in sync have been sick too';
  const otherwise =
    successors.length === 0
      ? `If that cannot happen, ${lastResort}`
      : `To let ${brokers(successors, 'or').toLowerCase()} lead now, run: quorate brokers demote ${leader}`;
  return {
    state: 'offline',
    summary: `Partition ${name} is offline: its leader, broker ${leader}, is fenced, so clients cannot write to it or read from it.`,
    reason: `Broker ${leader} ${cannotLead(leader)?.fullText}. It may stay the leader until its session ends, because ${why}.`,
    remedy: `The partition is online again as soon as broker ${leader} serves. ${otherwise}`,
  };
}

function whyLeaderless(
  { isr, elr, lastKnownElr }: PartitionRecord,
  cannotLead: HindranceOf,
  lastResort: string,
): Pick<Explanation<string>, 'reason' | 'remedy'> {
  const otherwise = `If that cannot happen, ${lastResort}`;
  const complete = isr.length > 0 ? isr : elr;
  const list = complete.length > 0 ? complete : lastKnownElr;
  const away = list
    .map((id) => `Broker ${id} ${cannotLead(id)?.fullText ?? 'serves, and is about to lead'}.`)
    .join(' ');
  if (complete.length > 0) {
    const reason = `Only ${brokers(complete).toLowerCase()} is known to have every committed record. ${away}`;
    const several = `Of its replicas, ${brokers(complete).toLowerCase()} are known to have every committed record. ${away}`;
    const lost = complete.filter((id) => cannotLead(id)?.reason === 'failed-directory');
    const remedy =
      lost.length === complete.length
        ? `Repair the disk of ${brokers(lost, 'or').toLowerCase()} and restart the broker, and nothing is lost. If the disk is gone, then before you replace it, ${lastResort}`
        : `It gets a leader, and loses nothing, as soon as ${brokers(complete, 'or').toLowerCase()} serves again. ${otherwise}`;
    return { reason: complete.length > 1 ? several : reason, remedy };
  }
  const reason = `No replica is known to have every committed record. ${away}`.trim();
  if (list.length === 0) return { reason, remedy: `It gets no leader by itself. You can ${lastResort}` };
  const remedy = `It gets a leader as soon as ${brokers(list, 'or').toLowerCase()}, which led last, serves again; some records may be lost. ${otherwise}`;
  return { reason, remedy };
}

function preferredElection(
  context: QueryContext,
  partition: PartitionRecord,
  rules: ElectionRules,
  cannotLead: HindranceOf,
): ElectionForecast {
  const preferred = partition.replicas[0] ?? -1;
  const nothing = (why: string): ElectionForecast => noChange(`broker ${preferred}, the preferred leader, ${why}`);
  if (partition.leader === preferred)
    return nothing(cannotLead(preferred)?.reason === 'fenced' ? REASON_TEXTS.fenced : 'leads');
  const change = buildPartitionChange(partition, goalOf(partition, 'PREFERRED'), rules);
  if (change?.leader !== preferred)
    return nothing(cannotLead(preferred)?.text ?? `is ${markOf(context, preferred) ?? 'not in sync'}`);
  const from = partition.leader < 0 ? '' : ` in place of broker ${partition.leader}`;
  const words = `Broker ${preferred} would lead${from}. Nothing is lost; clients find the new leader by themselves.`;
  return { leader: preferred, mayLoseRecords: false, words };
}

function uncleanElection(
  context: QueryContext,
  topic: string,
  partition: PartitionRecord,
  rules: ElectionRules,
  replicas: readonly ReplicaLog[],
): ElectionForecast {
  const change = buildPartitionChange(partition, goalOfOffline(partition, 'UNCLEAN'), rules);
  const clean = change?.leader ?? -1;
  if (clean >= 0 && change?.leaderRecoveryState !== 'RECOVERING' && partition.leaderRecoveryState !== 'RECOVERING') {
    return {
      leader: clean,
      mayLoseRecords: false,
      words: `Broker ${clean} would lead. It has every committed record.`,
    };
  }
  const leader = uncleanLeader(context, topic, partition, replicas);
  if (leader === null) return noChange('no replica is on an unfenced broker');
  const loss = electionLoss(leader, replicas);
  if (loss !== null) return loss;
  const others = replicas.flatMap(({ brokerId, isAvailable }) =>
    isAvailable && brokerId !== leader ? [brokerId] : [],
  );
  const choice =
    others.length === 0
      ? ''
      : ` ${brokers(others, 'or')} could be designated instead: choose the one with the longest log.`;
  const cost =
    'Committed records that it lacks would be lost permanently on all replicas; controllers do not know how many.';
  return { leader, mayLoseRecords: true, words: `Broker ${leader} would lead. ${cost}${choice}` };
}

function noChange(why: string): ElectionForecast {
  return { leader: null, mayLoseRecords: false, words: `It would change nothing: ${why}.` };
}

/** For example "Broker 1", "Brokers 1 and 2" or "Broker 1, 2 or 3". */
function brokers(ids: readonly number[], word: 'and' | 'or' = 'and'): string {
  const list = ids.length < 2 ? ids.join('') : `${ids.slice(0, -1).join(', ')} ${word} ${ids.at(-1)}`;
  return `${ids.length > 1 && word === 'and' ? 'Brokers' : 'Broker'} ${list}`;
}
