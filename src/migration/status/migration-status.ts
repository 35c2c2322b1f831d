/**
 * Says where a migration from Kafka's controllers to Quorate's stands. Pure.
 *
 * 1. A node may be stopped only if a leader is known, a majority that runs and is caught up remains, and no partition
 *    goes offline or refuses writes, except those without a replica to spare whose outage the operator accepts.
 * 2. A voter is caught up only if it responds with the leader's protocol, and meets the rule of `counted-nodes.ts`.
 * 3. A Kafka node may not be stopped while something stands in the way of the migration, because it could not be
 *    adopted.
 */

import { counted, firstNames } from '../../base/text/sentences.ts';
import { type NodeFindings, remainingVoterIds } from '../../client/health/counted-nodes.ts';
import type { AcceptedTopics } from '../../client/health/harm-problems.ts';
import { evaluateStop, type StopProblem } from '../../client/health/stop-verdict.ts';
import { lagOf } from '../../client/health/voter-states.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { DescribeStopImpactReply } from '../../schema/commands/commands.ts';
import { isLasting, type MigrationVerdict } from '../verdict.ts';
import { adviceFor } from './migration-advice.ts';
import type {
  MigrationPhase,
  MigrationStatus,
  NodeProgram,
  NodeStatus,
  ProbedNode,
  StopObjection,
} from './migration-description.ts';

/** What a leader and the brokers have reported. */
export interface LeaderFindings extends NodeFindings {
  readonly program: 'kafka' | 'quorate';
  /** For each voter. Silent brokers count as stopped in it. */
  readonly impacts: ReadonlyMap<number, DescribeStopImpactReply>;
  readonly underReplicatedPartitions: number;
}

export interface MigrationFindings {
  readonly nodes: readonly ProbedNode[];
  /** null: no leader has described the quorum. */
  readonly leader: LeaderFindings | null;
  /** null: Quorate has taken over. */
  readonly verdict: MigrationVerdict | null;
  readonly accepted: AcceptedTopics;
}

/** `askedId`: the node that the operator wants to take next. Kafka's leader stays the last one. */
export function migrationStatus(findings: MigrationFindings, askedId?: number): MigrationStatus {
  const { leader, verdict } = findings;
  const nodes = findings.nodes.map((node) => nodeStatus(node, findings));
  const kafkaNodes = nodes.filter(({ runs }) => runs === 'kafka');
  const rank = ({ id, isLeader, okToStop }: NodeStatus): number =>
    isLeader ? 3 : !okToStop ? 2 : id === askedId ? 0 : 1;
  const pending = pendingOf(nodes, findings);
  const phase = phaseOf(findings);
  // A node that was adopted too early comes before the next adoption.
  const hasNext = leader !== null && (leader.program === 'quorate' || nodes.every(({ runs }) => runs !== 'quorate'));
  const status = {
    phase,
    leaderId: leader?.quorum.leaderId ?? null,
    epoch: leader?.quorum.leaderEpoch ?? null,
    nodes,
    nextId: hasNext ? (kafkaNodes.sort((a, b) => rank(a) - rank(b))[0]?.id ?? null) : null,
    isSettled: pending.length === 0,
    pending,
    verdict: phase === 'taking-over' ? null : verdict,
  };
  return { ...status, advice: adviceFor(status) };
}

/** Whether a node counts for a leader that runs `program`. */
export function takesPart(runs: NodeProgram, program: LeaderFindings['program']): boolean {
  return runs === program || (runs === 'stand-in' && program === 'kafka');
}

function phaseOf({ nodes, leader, verdict }: MigrationFindings): MigrationPhase {
  const count = (program: NodeProgram): number => nodes.filter(({ runs }) => runs === program).length;
  if (verdict === null) return 'done';
  if (leader === null && count('quorate') > 0) return 'taking-over';
  const hasMajority = nodes.every(({ id }) => id !== null) && count('stand-in') >= majorityOf(nodes.length);
  if (leader === null && count('kafka') === 0 && hasMajority) return 'taking-over';
  if (count('stand-in') + count('quorate') > 0) return 'moving';
  return count('kafka') > 0 ? 'not-started' : 'unknown';
}

function nodeStatus(node: ProbedNode, findings: MigrationFindings): NodeStatus {
  const { leader, verdict, nodes, accepted } = findings;
  const voter = leader?.quorum.voters.find(({ id }) => id === node.id);
  const impact = voter === undefined ? undefined : leader?.impacts.get(voter.id);
  if (leader === null || voter === undefined || impact === undefined) {
    const objections = [
      { code: 'no-leader', message: 'no leader has described the quorum', isLasting: false } as const,
    ];
    const unknown = { isLeader: false, lag: null, isCaughtUp: false, broker: null };
    return { ...node, ...unknown, okToStop: false, objections, acceptedTopics: [], startsTakeOver: false };
  }
  const broker = leader.brokers.find(({ id }) => id === voter.id)?.state ?? null;
  const programOf = (id: number): NodeProgram | undefined => nodes.find((each) => each.id === id)?.runs;
  const staying = remainingVoterIds(leader, [voter.id]);
  const isLast =
    node.runs === 'kafka' && leader.program === 'kafka' && !staying.some((id) => programOf(id) === 'kafka');
  // Nodes that have already converted their log do not count for Kafka, but they do after the take-over.
  const converted = isLast ? nodes.flatMap(({ id, runs }) => (runs === 'quorate' && id !== null ? [id] : [])) : [];
  const stop = evaluateStop(
    { ...leader, caughtUpIds: [...leader.caughtUpIds, ...converted] },
    [voter.id],
    impact,
    accepted,
  );
  const objections = [...(node.runs === 'kafka' ? obstaclesOf(verdict) : []), ...stop.problems.map(objectionOf)];
  return {
    ...node,
    isLeader: voter.id === leader.quorum.leaderId,
    lag: voter.logEndOffset === null || !takesPart(node.runs, leader.program) ? null : lagOf(voter, leader.quorum),
    isCaughtUp: leader.caughtUpIds.includes(voter.id),
    broker,
    okToStop: objections.length === 0,
    objections,
    acceptedTopics: stop.acceptedTopics,
    startsTakeOver: isLast && stop.voters.remaining.length >= stop.voters.majority,
  };
}

/** Invariant 3. Whether voters that are behind matter is decided by the rule of the majority. */
function obstaclesOf(verdict: MigrationVerdict | null): readonly StopObjection[] {
  return (verdict?.obstacles ?? [])
    .filter(({ code }) => code !== 'voters-behind')
    .map((obstacle) => ({ code: 'cannot-move', message: obstacle.problem, isLasting: isLasting(obstacle) }));
}

const MAX_NAMED_TOPICS = 3;

/** The advice has the remedy for a missing majority. Partitions that only have to catch up need none. */
function objectionOf({ code, message, remedy, isLasting, topics }: StopProblem): StopObjection {
  const named = topics === undefined || topics.length === 0 ? '' : ` (${firstNames(topics, MAX_NAMED_TOPICS)})`;
  const needsRemedy = code !== 'no-majority' && (topics === undefined || isLasting);
  return { code, message: `${message}${named}${needsRemedy ? `. ${remedy.replace(/\.$/, '')}` : ''}`, isLasting };
}

function pendingOf(nodes: readonly NodeStatus[], { leader }: MigrationFindings): readonly string[] {
  if (leader === null) return ['no leader has described the quorum'];
  const pending = nodes.flatMap(({ id, runs, isCaughtUp, broker }) => {
    if (runs === 'down' || runs === 'unreachable') return [`node ${id} is ${runs}`];
    if (!takesPart(runs, leader.program))
      return [leader.program === 'quorate' ? `node ${id} has not joined yet` : `node ${id} was adopted too early`];
    if (!isCaughtUp) return [`node ${id} has not caught up`];
    return broker === null || broker === 'active' ? [] : [`the broker of node ${id} is ${broker}`];
  });
  const isVoter = (id: number): boolean => nodes.some((node) => node.id === id);
  for (const { id, state } of leader.brokers)
    if (!isVoter(id) && (state === 'silent' || state === 'stopping')) pending.push(`broker ${id} is ${state}`);
  const count = leader.underReplicatedPartitions;
  return count === 0 ? pending : [...pending, `replicas of ${counted(count, 'partition')} are not in sync`];
}
