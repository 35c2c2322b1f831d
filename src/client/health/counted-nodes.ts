/**
 * Decides on which voters and brokers a stop may count. Pure. `cluster ok-to-stop`, the console and `adopt --status`
 * all use these rules.
 *
 * Invariants:
 * 1. A voter counts only if it has fetched since the check began, and has all that was committed then.
 * 2. A voter does not count while its broker is shutting down, because the node is about to end as a whole.
 * 3. A broker counts only if it is active, and has neither failed a check nor fallen silent.
 * 4. No healthy node may stop while another broker is sick or recovering.
 */
import { HEARTBEATS_MISSED_MS } from '../../base/brokers/broker-silence.ts';
import { whyInactive } from '../../metadata/brokers.ts';
import type { BrokerMinimum } from '../../metadata/min-isr.ts';
import type { BrokerDescription, DescribeStopImpactCommand } from '../../schema/commands/commands.ts';
import type { Sickness } from '../../schema/commands/sickness.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import { hasSymptom } from '../../schema/sickness-text.ts';
import { msSince, replicaState } from './voter-states.ts';

export interface BrokerFinding {
  readonly id: number;
  /** `silent`: it is not fenced yet, but does not respond. */
  readonly state: 'active' | 'silent' | 'stopping' | 'fenced';
  /** Left out: it is well. */
  readonly sickness?: Sickness;
}

/** What one check has found out about the nodes. */
export interface NodeFindings {
  /** The leader's description at the end of the check. */
  readonly quorum: QuorumDescription;
  readonly caughtUpIds: readonly number[];
  readonly brokers: readonly BrokerFinding[];
  readonly minimums: readonly BrokerMinimum[];
}

/** Invariant 1. `first` and `last` are the leader's descriptions at the beginning and at the end, in one epoch. */
export function caughtUpVoterIds(first: QuorumDescription, last: QuorumDescription): readonly number[] {
  const beganAtMs = first.voters.find(({ id }) => id === first.leaderId)?.lastFetchTimestampMs ?? null;
  const committed = first.highWatermark;
  if (beganAtMs === null || committed === null) return [];
  return last.voters.flatMap((voter) => {
    const state = replicaState(voter, last);
    const hasFetched = state !== 'silent' && (voter.lastFetchTimestampMs ?? -1) >= beganAtMs;
    return state === 'leader' || (hasFetched && (voter.logEndOffset ?? -1) >= committed) ? [voter.id] : [];
  });
}

/** The voters that count after these nodes have stopped (invariant 2). */
export function remainingVoterIds({ caughtUpIds, brokers }: NodeFindings, nodeIds: readonly number[]): number[] {
  const leavingIds = [...nodeIds, ...brokers.flatMap(({ id, state }) => (state === 'stopping' ? [id] : []))];
  return caughtUpIds.filter((id) => !leavingIds.includes(id));
}

/** Invariant 3. `isUnconfirmed`: the check needed a sign that the broker serves, and got none. */
export function brokerFinding(
  broker: BrokerDescription,
  quorum: QuorumDescription,
  isUnconfirmed: boolean,
): BrokerFinding {
  const { brokerId: id, sickness } = broker;
  const known = { id, ...(sickness !== undefined && { sickness }) };
  const reason = whyInactive(broker);
  if (reason !== null) return { ...known, state: reason === 'shutting-down' ? 'stopping' : 'fenced' };
  return { ...known, state: isUnconfirmed || hasMissedHeartbeats(broker, quorum) ? 'silent' : 'active' };
}

/** The brokers that must be well before these nodes stop (invariant 4). A sick node may stop: that often cures it. */
export function awaitedBrokers(
  { brokers }: NodeFindings,
  nodeIds: readonly number[],
): readonly Required<BrokerFinding>[] {
  const isSick = (nodeId: number): boolean => hasSymptom(brokers.find(({ id }) => id === nodeId)?.sickness);
  if (nodeIds.every(isSick)) return [];
  return brokers.flatMap(({ id, state, sickness }) =>
    sickness === undefined || nodeIds.includes(id) ? [] : [{ id, state, sickness }],
  );
}

/**
 * The other brokers that count as stopped. They matter only if one of these nodes has a broker. The active controller
 * leaves out the sick ones itself.
 */
export function silentBrokerIds(findings: NodeFindings, nodeIds: readonly number[]): readonly number[] {
  if (!stopsBroker(findings, nodeIds)) return [];
  return findings.brokers.flatMap(({ id, state, sickness }) =>
    state === 'silent' && !hasSymptom(sickness) && !nodeIds.includes(id) ? [id] : [],
  );
}

/** The brokers that keep running will lead, so their values decide. */
export function remainingMinimums(findings: NodeFindings, nodeIds: readonly number[]): readonly BrokerMinimum[] {
  return stopsBroker(findings, nodeIds) ? findings.minimums.filter(([id]) => !nodeIds.includes(id)) : [];
}

/** The query for the partitions that the stop would harm; null: none of these nodes has a broker. */
export function impactQuery(
  findings: NodeFindings,
  nodeIds: readonly number[],
  givenMinimum: number,
): DescribeStopImpactCommand | null {
  if (!stopsBroker(findings, nodeIds)) return null;
  const values = remainingMinimums(findings, nodeIds).map(([, value]) => (typeof value === 'number' ? value : 0));
  const silentIds = silentBrokerIds(findings, nodeIds);
  return {
    kind: 'DescribeStopImpact',
    brokerIds: [...nodeIds, ...silentIds],
    silentBrokerIds: silentIds,
    brokerMinInsyncReplicas: Math.max(givenMinimum, ...values),
  };
}

function stopsBroker({ brokers }: NodeFindings, nodeIds: readonly number[]): boolean {
  return brokers.some(({ id }) => nodeIds.includes(id));
}

/**
 * A frozen broker stays in its ISRs until its session expires. A new active controller may not have heard from it at
 * all. Kafka's leader does not report heartbeats, but when each broker last fetched the metadata.
 */
export function hasMissedHeartbeats(
  { brokerId, fenced, msSinceLastContact }: BrokerDescription,
  quorum: QuorumDescription,
): boolean {
  const silentMs = quorum.ledByKafka ? msSinceFetch(brokerId, quorum) : msSinceLastContact;
  return !fenced && (silentMs === null || silentMs > HEARTBEATS_MISSED_MS);
}

/** A new active controller knows nothing about a broker until its next heartbeat. */
export function isUnheard({ fenced, msSinceLastContact }: BrokerDescription, quorum: QuorumDescription): boolean {
  return !quorum.ledByKafka && !fenced && msSinceLastContact === null;
}

/** A combined node fetches as a voter. A broker with a new directory is listed twice for a while. */
function msSinceFetch(id: number, quorum: QuorumDescription): number | null {
  const replicas = [...quorum.voters, ...quorum.observers].filter((replica) => replica.id === id);
  const ages = replicas.flatMap(({ lastFetchTimestampMs }) => msSince(lastFetchTimestampMs, quorum) ?? []);
  return ages.length === 0 ? null : Math.min(...ages);
}
