/**
 * Assesses the health of a cluster from the collected facts. Pure. A problem makes the cluster unhealthy; a remark is
 * useful information and does not.
 *
 * Invariants:
 * 1. Times of the quorum are compared only with the leader's clock, ages in a history only with the clock of its
 *    node.
 * 2. Counts are complete: nothing is left out.
 * 3. Whether a voter is to spare depends only on the voters, not on the controllers that a configuration names. A sole
 *    voter is not meant to have one.
 */

import { differingConfigsText } from '../../base/settings/differing-configs.ts';
import { counted } from '../../base/text/sentences.ts';
import { nodesText } from '../../metadata/restart-job.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { BrokerDescription, CheckHealthReply, DescribeMoveJobsReply } from '../../schema/commands/commands.ts';
import type { Sickness } from '../../schema/commands/sickness.ts';
import type { ElectionHistory, QuorumDescription, ReplicaDescription } from '../../schema/descriptions.ts';
import { DIRECTORY_REPAIR } from '../../schema/directory-repair.ts';
import { listenerFailureText } from '../../schema/listener-text.ts';
import { stateAlarmText } from '../../schema/state-alarm.ts';
import { records, seconds } from './amounts.ts';
import { differingClusterIds } from './cluster-ids.ts';
import { adviceWithoutLeader, directoryProblem, PEER_ADVICE, severalLeaders } from './directory-problem.ts';
import { lostRecordsMessages, missingFilesMessages, otherHistoryMessages } from './disks/forgotten.ts';
import { deadCopyMessages, pausedRetentionText } from './disks/move-leftovers.ts';
import { TOO_EARLY, undoEarlyAdoption } from './early-adoption.ts';
import { type HealthProblemCode, rankOf } from './health-problems.ts';
import { type CausedBy, KnownCauses } from './known-causes.ts';
import type { FoundListeners } from './listener-health.ts';
import { remarksOn } from './remarks.ts';
import { hasPassedDeadline } from './response-deadline.ts';
import { sickProblems } from './sick-brokers.ts';
import { onlyFollowKafka, type SurveyedController } from './survey.ts';
import { unreachableVoterMessages } from './unreachable-voters.ts';
import { lagOf, msSince, sharedAddresses, type VoterCondition, voterStates } from './voter-states.ts';

export { SILENT_MS } from './voter-states.ts';

/** A proposal that takes longer indicates a slow disk or network. */
export const SLOW_PROPOSAL_MS = 1_000;
/** The result of the proposal; null: there is no leader, so there was none. */
export type Proposal =
  /** `tookMs` null: no record was proposed, but another one was committed meanwhile. */
  { readonly tookMs: number | null; readonly counts: CheckHealthReply } | { readonly failed: string } | null;

export interface HealthFindings {
  readonly controllers: readonly SurveyedController[];
  /** The quorum after the proposal; a text: why there is none. */
  readonly quorum: QuorumDescription | string;
  readonly proposal: Proposal;
  /** null: not requested, since no leader answers; a text: why the leader returned none. */
  readonly brokers: readonly BrokerDescription[] | string | null;
  readonly histories: readonly ElectionHistory[];
  /** Left out unless a broker is fenced, a log directory has failed, or a disk needs space. */
  readonly jobs?: DescribeMoveJobsReply;
  /** Why the brokers cannot create the topics that they need themselves. */
  readonly internalTopics?: readonly string[];
  readonly listeners?: FoundListeners;
  /** The nodes that have their turn in a rolling restart, and what it does. Left out unless something is missing. */
  readonly turn?: { readonly nodeIds: readonly number[]; readonly activity: string | null };
}

export interface HealthProblem extends CausedBy {
  readonly code: HealthProblemCode;
  readonly message: string;
  /** Only `broker-sick` has these two. */
  readonly brokerId?: number;
  readonly sickness?: Sickness;
}

export interface HealthReport {
  readonly healthy: boolean;
  readonly problems: readonly HealthProblem[];
  readonly remarks: readonly string[];
  /** How many more voters can fail while a majority remains; null: not known without a leader. */
  readonly canLose: number | null;
  readonly voters: readonly VoterCondition[];
}

export function evaluateHealth(findings: HealthFindings): HealthReport {
  const { quorum } = findings;
  const states = typeof quorum === 'string' ? [] : voterStates(quorum);
  const canLose = typeof quorum === 'string' ? null : spare(states);
  const brokers = typeof findings.brokers === 'string' ? [] : (findings.brokers ?? []);
  const causes = new KnownCauses(brokers, findings.turn?.nodeIds ?? []);
  const problems: HealthProblem[] = [
    ...clusterIdProblems(findings.controllers),
    ...lossProblems(findings),
    ...sickProblems(brokers),
    ...listenerProblems(findings.listeners, states, new KnownCauses(brokers, [])),
    ...(typeof quorum === 'string'
      ? [noLeader(findings.controllers, quorum)]
      : [...voterProblems(findings, quorum, states, causes), ...addressProblems(quorum), ...stateProblems(quorum)]),
    ...unreachableVoterMessages(findings, states).map((message) => ({ code: 'voter-unreachable', message }) as const),
    ...leaderProblems(findings.controllers),
    ...findings.controllers.flatMap(pluginProblems),
    ...proposalProblems(findings.proposal, typeof quorum !== 'string' && quorum.ledByKafka === true),
    ...brokerProblems(findings.brokers ?? [], causes),
    ...startProblems(findings.proposal),
    ...startingProblems(findings),
    ...configProblems(brokers),
    ...partitionProblems(findings.proposal, causes),
    ...restoreProblems(findings.proposal),
    ...leftoverProblems(findings.proposal, brokers),
  ];
  problems.push(...turnProblems(findings, problems));
  problems.sort((a, b) => rankOf(a.code) - rankOf(b.code));
  return { healthy: problems.length === 0, problems, remarks: remarksOn(findings), canLose, voters: states };
}

function noLeader(controllers: readonly SurveyedController[], why: string): HealthProblem {
  if (onlyFollowKafka(controllers)) {
    const isHeard = controllers.some(({ status }) => typeof status !== 'string' && status.leader !== null);
    const todo = 'check that a majority of the voters run; during a migration, see quorate adopt --status';
    return { code: 'no-leader', message: isHeard ? why : `no leader of Kafka's controllers answers: ${todo}` };
  }
  if (differingClusterIds(controllers) !== null)
    return { code: 'no-leader', message: 'no leader: only controllers with the same cluster id vote for each other' };
  if (controllers.some(({ status }) => typeof status !== 'string' && status.lostRecords !== undefined))
    return {
      code: 'no-leader',
      message: 'no leader: committed records were lost, and a controller that has noticed this neither votes nor leads',
    };
  const reachable = controllers.filter(({ status }) => typeof status !== 'string').length;
  const all = controllers.length;
  const sum = `${reachable} of the ${all} controllers known here ${reachable === 1 ? 'answers' : 'answer'}`;
  // Without a majority, `why` would only add the details of a timeout.
  const what =
    reachable >= majorityOf(all)
      ? `no leader (${why}): ${sum}, enough to elect one`
      : `no leader: ${sum}, and a majority of the voters is needed`;
  return { code: 'no-leader', message: `${what}; ${adviceWithoutLeader(controllers)}` };
}

function lossProblems({ controllers, proposal }: HealthFindings): HealthProblem[] {
  const statuses = controllers.flatMap(({ status }) => (typeof status === 'string' ? [] : [status]));
  const canCommit = proposal !== null && !('failed' in proposal);
  return [
    ...lostRecordsMessages(statuses, canCommit).map((message) => ({ code: 'records-lost' as const, message })),
    ...otherHistoryMessages(statuses).map((message) => ({ code: 'broker-history-differs' as const, message })),
    ...missingFilesMessages(statuses).map((message) => ({ code: 'files-missing' as const, message })),
  ];
}

function clusterIdProblems(controllers: readonly SurveyedController[]): HealthProblem[] {
  const message = differingClusterIds(controllers);
  return message === null ? [] : [{ code: 'cluster-ids-differ', message }];
}

function leaderProblems(controllers: readonly SurveyedController[]): HealthProblem[] {
  const message = severalLeaders(controllers);
  return message === null ? [] : [{ code: 'several-leaders', message }];
}

function pluginProblems({ status }: SurveyedController): HealthProblem[] {
  if (typeof status === 'string' || status.pluginProblem === undefined) return [];
  const todo = 'requests that need it fail; see plugin-failed and plugin-output in the log of that node';
  return [{ code: 'plugin-failing', message: `controller ${status.nodeId}: ${status.pluginProblem}; ${todo}` }];
}

// --- voters --------------------------------------------------------------------------------------------------------

function spare(states: readonly VoterCondition[]): number {
  const counting = states.filter(({ state }) => state === 'leader' || state === 'in-step').length;
  return Math.max(0, counting - majorityOf(states.length));
}

function voterProblems(
  findings: HealthFindings,
  quorum: QuorumDescription,
  states: readonly VoterCondition[],
  causes: KnownCauses,
): HealthProblem[] {
  const problems: HealthProblem[] = [];
  for (const voter of quorum.voters) {
    const state = states.find(({ id }) => id === voter.id)?.state;
    const cause = causes.ofLag([voter]);
    if (state === 'silent')
      problems.push({ code: 'voter-silent', message: silentMessage(voter, quorum, findings), ...cause });
    if (state === 'behind') problems.push({ code: 'voter-behind', message: behindMessage(voter, quorum), ...cause });
  }
  // Invariant 3.
  if (spare(states) > 0 || states.length === 1) return problems;
  const needs = `the quorum needs ${majorityOf(states.length)} of its ${states.length} voters`;
  const add = quorum.ledByKafka
    ? 'add a third'
    : 'add a third: start a new node, and give it a vote (quorate quorum add-controller)';
  const message =
    problems.length > 0
      ? `no more voters can be lost: ${needs}, and only that many are caught up`
      : `no voter can be lost: ${needs}; ${add}`;
  const lagging = states.filter(({ state }) => state === 'silent' || state === 'behind');
  return [...problems, { code: 'no-spare-voter', message, ...causes.ofLag(lagging) }];
}

function silentMessage(
  voter: ReplicaDescription,
  quorum: QuorumDescription,
  { controllers, turn }: HealthFindings,
): string {
  const ms = msSince(voter.lastFetchTimestampMs, quorum);
  const since = ms === null ? `in epoch ${quorum.leaderEpoch}` : `for ${seconds(ms)}`;
  const what = `voter ${voter.id} has not fetched ${since}`;
  const queried = controllers.find(({ id }) => id === voter.id);
  if (quorum.ledByKafka) {
    const isAdopted = typeof queried?.status === 'object' && !queried.status.followsKafka;
    return isAdopted ? `voter ${voter.id} ${TOO_EARLY}: ${undoEarlyAdoption()}` : `${what}: start it, or see its log`;
  }
  if (turn?.nodeIds.includes(voter.id) && typeof queried?.status !== 'object') return `${what}: it is restarting`;
  if (queried === undefined) return `${what}, and its address is not known`;
  if (typeof queried.status === 'string') {
    const advice = hasPassedDeadline(queried.status)
      ? 'it may be paused, unreachable or down'
      : 'start it, or see its log';
    return `${what} and does not answer (${queried.status}): ${advice}; if it is gone for good, run: quorate cluster remove-node ${voter.id}`;
  }
  const where = `although its process answers at ${queried.address}`;
  if (queried.status.followsKafka) return `${what} ${where}: it is still a stand-in; see its log`;
  if (queried.status.clusterId !== quorum.clusterId) return `${what} ${where}: it has another cluster id`;
  if (queried.status.lostRecords !== undefined)
    return `${what}: it does not vote, because a leader lacks committed records`;
  const problem = directoryProblem(voter, queried.status);
  if (problem !== null) return `${what} ${where}: ${problem}`;
  if (queried.status.diskIsFull === true)
    return `${what} ${where}: its disk is full; free some space, and it resumes by itself`;
  if (queried.status.peerProblem !== undefined)
    return `${what} ${where}: it ${queried.status.peerProblem}; ${PEER_ADVICE}`;
  const kept = queried.status.logEndOffset - (voter.logEndOffset ?? 0);
  if (voter.logEndOffset !== null && kept > 0)
    return `${what} ${where}: its disk is slow, ${records(kept)} that it has received are not flushed; see its log`;
  return `${what} ${where}: its disk is slow, or it cannot reach the leader; see its log`;
}

function behindMessage(voter: ReplicaDescription, quorum: QuorumDescription): string {
  const ms = msSince(voter.lastCaughtUpTimestampMs, quorum);
  const since =
    ms === null ? `has never caught up in epoch ${quorum.leaderEpoch}` : `last caught up ${seconds(ms)} ago`;
  const lag = records(lagOf(voter, quorum));
  return `voter ${voter.id} is ${lag} behind the leader, ${since}: its disk or its network is too slow`;
}

function addressProblems({ voters }: QuorumDescription): HealthProblem[] {
  return sharedAddresses(voters).map((message) => ({ code: 'voters-share-address', message }));
}

// --- states ---------------------------------------------------------------------------------------------------------

function stateProblems({ stateAlarm, leaderId }: QuorumDescription): HealthProblem[] {
  if (stateAlarm === null) return [];
  const { hasMajority, suspects } = stateAlarm;
  const them = suspects.length === 1 ? 'it' : 'them, one at a time,';
  const does = suspects.includes(leaderId)
    ? `transfer leadership to a controller of the majority (quorate quorum transfer-leader --to), then repair ${them} from the new leader`
    : `repair ${them} from the leader`;
  const todo = hasMajority ? does : 'find out which state is right before you repair any controller';
  const message = `${stateAlarmText(stateAlarm, leaderId)}; ${todo} (docs/disaster.md, "A controller whose state differs")`;
  return [{ code: 'states-differ', message }];
}

// --- the rest ------------------------------------------------------------------------------------------------------

function proposalProblems(proposal: Proposal, ledByKafka: boolean): HealthProblem[] {
  if (proposal === null) return [];
  if ('failed' in proposal) {
    const what = ledByKafka ? "no commit of Kafka's leader was seen" : 'a proposal was not committed';
    return [{ code: 'proposal-failed', message: `${what}: ${proposal.failed}` }];
  }
  if (proposal.tookMs === null || proposal.tookMs <= SLOW_PROPOSAL_MS) return [];
  const took = `a proposal took ${seconds(proposal.tookMs)} to commit`;
  return [{ code: 'proposal-slow', message: `${took}: the network or the disks of most voters are slow` }];
}

/** A silent voter has its own problem. A restart excuses no listener, so `sick` knows only the sick brokers. */
function listenerProblems(
  listeners: FoundListeners,
  voters: readonly VoterCondition[],
  sick: KnownCauses,
): HealthProblem[] {
  if (typeof listeners === 'string')
    return [
      { code: 'listeners-unknown', message: `the leader did not describe the listeners: ${listeners}; try again` },
    ];
  const isSilent = (nodeId: number): boolean => voters.some(({ id, state }) => id === nodeId && state === 'silent');
  return (listeners ?? [])
    .filter(({ state, role, nodeId }) => state === 'FAILING' && (role === 'BROKER' || !isSilent(nodeId)))
    .map((one) => ({ code: 'listener-failing', message: listenerFailureText(one), ...sick.ofBroker(one.nodeId) }));
}

/** The one problem that stands for all that a turn has caused. */
function turnProblems({ turn }: HealthFindings, others: readonly HealthProblem[]): HealthProblem[] {
  if (turn === undefined || !others.some(({ causedBy }) => turn.nodeIds.some((id) => id === causedBy))) return [];
  const what = `a rolling restart is at ${nodesText(turn.nodeIds)}${turn.activity === null ? '' : ` (${turn.activity})`}`;
  return [{ code: 'node-restarting', message: `${what}: stop no other node; see: quorate cluster restart --status` }];
}

function brokerProblems(brokers: readonly BrokerDescription[] | string, causes: KnownCauses): HealthProblem[] {
  if (typeof brokers === 'string')
    return [{ code: 'brokers-unknown', message: `the leader did not describe the brokers: ${brokers}` }];
  return brokers
    .filter(({ fenced }) => fenced)
    .map(({ brokerId, fencedReason }) => ({
      code: 'broker-fenced',
      message: `broker ${brokerId} is fenced${fencedReason === null ? '' : `: ${fencedReason}`}`,
      ...causes.ofBroker(brokerId),
    }));
}

function configProblems(brokers: readonly BrokerDescription[]): HealthProblem[] {
  return brokers.flatMap(({ brokerId, configCheck }) =>
    configCheck?.state === 'DIFFERS'
      ? [{ code: 'configs-differ', message: differingConfigsText(brokerId, configCheck.names) }]
      : [],
  );
}

/** Such a broker may never have registered, so only its node knows of it. */
function startProblems(proposal: Proposal): HealthProblem[] {
  if (proposal === null || 'failed' in proposal) return [];
  const todo = 'The node keeps trying. If the cause is in its file or its variables, correct that and restart the node';
  return (proposal.counts.failedStarts ?? []).map(({ nodeId, problem }) => ({
    code: 'broker-not-starting',
    message: `on node ${nodeId}, ${problem}. ${todo}`,
  }));
}

/** A node that has just started may not have reported yet, but its controller knows about its broker. */
function startingProblems({ controllers, brokers, proposal }: HealthFindings): HealthProblem[] {
  if (proposal === null || 'failed' in proposal || brokers === null || typeof brokers === 'string') return [];
  const failing = (proposal.counts.failedStarts ?? []).map(({ nodeId }) => nodeId);
  const known = new Set([...brokers.map(({ brokerId }) => brokerId), ...failing]);
  return controllers.flatMap(({ status }): HealthProblem[] => {
    if (typeof status === 'string' || status.brokerProblem === undefined || known.has(status.nodeId)) return [];
    const what = `the broker of node ${status.nodeId} has not registered yet (${status.brokerProblem})`;
    return [{ code: 'broker-starting', message: `${what}; if that lasts, see its log` }];
  });
}

function partitionProblems(proposal: Proposal, causes: KnownCauses): HealthProblem[] {
  if (proposal === null || 'failed' in proposal) return [];
  const { offlinePartitions, underReplicatedPartitions, underMinIsrPartitions } = proposal.counts;
  const problems: HealthProblem[] = [];
  const add = (code: HealthProblemCode, count: number, what: string, cause: CausedBy = {}): void => {
    if (count > 0)
      problems.push({ code, message: `${count} ${count === 1 ? 'partition' : 'partitions'} ${what}`, ...cause });
  };
  add('offline-partitions', offlinePartitions, 'without a leader: quorate partitions explain says why');
  const fewer = 'with fewer in-sync replicas than min.insync.replicas: brokers may refuse writes with acks=all';
  add('under-min-isr-partitions', underMinIsrPartitions, `${fewer}; quorate partitions explain says what to do`);
  const cause = causes.ofMissingReplicas(proposal.counts);
  add('under-replicated-partitions', underReplicatedPartitions, 'with replicas out of sync', cause);
  for (const { brokerId, replicas } of proposal.counts.failedDirectories) {
    const what = `broker ${brokerId} has a failed log directory with ${replicas} ${replicas === 1 ? 'replica' : 'replicas'}`;
    problems.push({ code: 'log-directory-failed', message: `${what}: ${DIRECTORY_REPAIR}` });
  }
  return problems;
}

function leftoverProblems(proposal: Proposal, brokers: readonly BrokerDescription[]): HealthProblem[] {
  const pausedIds = proposal === null || 'failed' in proposal ? [] : (proposal.counts.pausedRetentionBrokerIds ?? []);
  return [
    ...brokers.flatMap(deadCopyMessages).map((message) => ({ code: 'dead-copy' as const, message })),
    ...pausedIds.map((brokerId) => ({ code: 'retention-paused' as const, message: pausedRetentionText(brokerId) })),
  ];
}

function restoreProblems(proposal: Proposal): HealthProblem[] {
  const count = proposal === null || 'failed' in proposal ? 0 : (proposal.counts.uncheckedRestores ?? 0);
  if (count === 0) return [];
  const what = `${counted(count, 'restored topic')} may lack messages or offsets, because the check has failed or has not finished`;
  return [{ code: 'restore-unchecked', message: `${what}: quorate topics kept says which, and what to do` }];
}
