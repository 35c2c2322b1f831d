/**
 * Collects the facts for a stop, for `check-stop.ts` and for the status of a migration. `counted-nodes.ts` has the
 * rules.
 *
 * Invariants:
 * 1. Brokers are checked before the partitions are read. So the ISRs are not older than the process that responded.
 * 2. All descriptions of the quorum in one check have the same epoch and the same voters.
 * 3. A check begins after the wait for heartbeats. So a voter that dies during that wait does not count.
 */
import { HEARTBEATS_MISSED_MS } from '../../base/brokers/broker-silence.ts';
import { QuorateError, succeeded } from '../../base/error.ts';
import { brokerKindOf } from '../../metadata/brokers.ts';
import type { BrokerMinimum } from '../../metadata/min-isr.ts';
import type { BrokerDescription, DescribeStopImpactReply } from '../../schema/commands/commands.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import { hasSymptom } from '../../schema/sickness-text.ts';
import {
  brokerFinding,
  caughtUpVoterIds,
  hasMissedHeartbeats,
  impactQuery,
  isUnheard,
  type NodeFindings,
} from './counted-nodes.ts';
import type { HealthAdmin } from './health-admin.ts';
import { SILENT_MS } from './voter-states.ts';

const FETCH_POLL_MS = 50;
const HEARTBEAT_POLL_MS = 250;
const NO_IMPACT: DescribeStopImpactReply = {
  kind: 'DescribeStopImpact',
  offlinePartitions: 0,
  underMinIsrPartitions: 0,
  topics: [],
  sickBrokerIds: [],
};

type Admin = Pick<HealthAdmin, 'execute' | 'describeQuorum'>;

export interface StopCheckPorts {
  readonly admin: Admin;
  /** Asks these Kafka brokers for their min.insync.replicas. */
  requestMinimums(brokers: readonly BrokerDescription[]): Promise<readonly BrokerMinimum[]>;
  /** Whether a Kafka broker responds at its own listeners. */
  isBrokerServing(broker: BrokerDescription): Promise<boolean>;
  pause(ms: number): Promise<void>;
}

/** The quorum and the brokers when the check began. */
export interface Beginning {
  readonly first: QuorumDescription;
  readonly registered: readonly BrokerDescription[];
}

export interface Observation extends Beginning {
  /** The voters that get some time to catch up. */
  readonly awaitedIds: readonly number[];
  /** Whether the verdict may depend on this broker. Others are left alone. */
  isNeeded(brokerId: number): boolean;
  /** Whether Kafka's brokers must respond at their own listeners. Otherwise their heartbeats are enough. */
  readonly probesBrokers: boolean;
  readonly asksMinimums: boolean;
}

/**
 * After a change of the active controller, this waits until the brokers that `needed` selects have sent a heartbeat, or
 * have missed two (invariant 3).
 */
export async function beginCheck(
  { admin, pause }: StopCheckPorts,
  needed: (registered: readonly BrokerDescription[]) => readonly BrokerDescription[],
): Promise<Beginning> {
  for (let waitedMs = 0; ; waitedMs += HEARTBEAT_POLL_MS) {
    const first = await admin.describeQuorum();
    const registered = await describeBrokers(admin);
    const isAwaited = needed(registered).some((broker) => isUnheard(broker, first));
    if (!isAwaited || waitedMs >= HEARTBEATS_MISSED_MS) return { first, registered };
    await pause(HEARTBEAT_POLL_MS);
  }
}

/** Throws NOT_CONTROLLER if the quorum changes meanwhile (invariant 2). */
export async function observeNodes(ports: StopCheckPorts, observation: Observation): Promise<NodeFindings> {
  const { first, registered, isNeeded, probesBrokers, asksMinimums } = observation;
  // A sick broker does not count, and a request to it may hang.
  const isChecked = (broker: BrokerDescription): boolean =>
    isNeeded(broker.brokerId) && brokerKindOf(broker) === 'kafka' && !hasSymptom(broker.sickness);
  const unfenced = registered.filter((broker) => isChecked(broker) && !broker.fenced);
  const signs = await Promise.all(
    unfenced.map((broker) => (probesBrokers ? ports.isBrokerServing(broker) : !hasMissedHeartbeats(broker, first))),
  );
  const serving = unfenced.filter((_, index) => signs[index]);
  const minimums = asksMinimums ? await ports.requestMinimums(serving) : [];
  const quorum = await untilCaughtUp(ports, observation);
  // Meanwhile a broker may have fallen silent. Or it was unfenced, and has not been asked for its min.insync.replicas.
  const servingIds = new Set(serving.map(({ brokerId }) => brokerId));
  const brokers = (await describeBrokers(ports.admin)).map((broker) =>
    brokerFinding(broker, quorum, isChecked(broker) && !servingIds.has(broker.brokerId)),
  );
  return { quorum, caughtUpIds: caughtUpVoterIds(first, quorum), brokers, minimums };
}

/** The partitions that would be harmed if these nodes stopped. `givenMinimum`: a min.insync.replicas to assume. */
export async function describeImpact(
  admin: Admin,
  findings: NodeFindings,
  nodeIds: readonly number[],
  givenMinimum = 0,
): Promise<DescribeStopImpactReply> {
  const query = impactQuery(findings, nodeIds, givenMinimum);
  return query === null ? NO_IMPACT : admin.execute(query);
}

export async function describeBrokers(admin: Admin): Promise<readonly BrokerDescription[]> {
  return (await admin.execute({ kind: 'DescribeBrokers', brokerIds: null })).brokers.map(succeeded);
}

/** A voter that died a moment ago still looks healthy. So this waits for new fetches, at most two seconds. */
async function untilCaughtUp(ports: StopCheckPorts, { first, awaitedIds }: Observation): Promise<QuorumDescription> {
  const idsOf = ({ voters }: QuorumDescription): string => voters.map(({ id }) => id).join();
  for (let waitedMs = 0; ; waitedMs += FETCH_POLL_MS) {
    const last = await ports.admin.describeQuorum();
    if (last.leaderEpoch !== first.leaderEpoch || idsOf(last) !== idsOf(first))
      throw new QuorateError('NOT_CONTROLLER', 'the leader or the voters changed during the check; try again');
    const caughtUpIds = caughtUpVoterIds(first, last);
    if (waitedMs >= SILENT_MS || awaitedIds.every((id) => caughtUpIds.includes(id))) return last;
    await ports.pause(FETCH_POLL_MS);
  }
}
