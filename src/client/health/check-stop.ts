/** Collects the facts that decide whether nodes may be stopped, for `quorate cluster ok-to-stop` and its HTTP route. */

import { QuorateError, succeeded } from '../../base/error.ts';
import { brokerKindOf } from '../../metadata/brokers.ts';
import type { BrokerMinimum } from '../../metadata/min-isr.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { HealthAdmin } from './health-admin.ts';
import { evaluateStop, type StopVerdict } from './stop-verdict.ts';
import { msSince, replicaState } from './voter-states.ts';

/** Two of Kafka's default heartbeat intervals, and some slack. */
const BROKER_SILENT_MS = 4_500;
const FETCH_POLL_MS = 25;

export interface StopCheckPorts {
  readonly admin: Pick<HealthAdmin, 'execute' | 'describeQuorum'>;
  /** Asks these Kafka brokers for their min.insync.replicas. */
  requestMinimums(brokers: readonly BrokerDescription[]): Promise<readonly BrokerMinimum[]>;
  /** Whether a Kafka broker responds at its own listeners. Called only while Kafka's controllers lead. */
  isBrokerServing(broker: BrokerDescription): Promise<boolean>;
  pause(ms: number): Promise<void>;
}

/**
 * With `givenMinimum`, the brokers are not asked for their min.insync.replicas. Throws INVALID_ARGUMENT for an id that
 * no broker or controller has, and the client's error if no leader responds.
 */
export async function checkStop(
  ports: StopCheckPorts,
  nodeIds: readonly number[],
  givenMinimum?: number,
): Promise<StopVerdict> {
  const { admin } = ports;
  const quorum = await admin.describeQuorum();
  const known = await describeBrokers(admin);
  rejectUnknownIds(nodeIds, quorum, known);
  const stopsBroker = known.some(({ brokerId }) => nodeIds.includes(brokerId));
  // The brokers that keep running will lead, so their values decide.
  const staying = known.filter(
    (broker) => !nodeIds.includes(broker.brokerId) && !broker.fenced && !isSilent(broker, quorum),
  );
  const ledByKafka = quorum.ledByKafka === true;
  const kafkaBrokers = stopsBroker ? staying.filter((broker) => brokerKindOf(broker) === 'kafka') : [];
  const toAsk = ledByKafka ? await servingOf(ports, kafkaBrokers) : kafkaBrokers;
  const minimums = givenMinimum === undefined ? await ports.requestMinimums(toAsk) : [];
  const { remainingVoterIds, last } = await remainingVoters(ports, quorum, nodeIds);
  const isUnconfirmed = ({ brokerId, fenced }: BrokerDescription): boolean =>
    ledByKafka && !fenced && !toAsk.some((asked) => asked.brokerId === brokerId);
  // A broker may have fallen silent while the requests above waited.
  const silent = (await describeBrokers(admin))
    .filter((broker) => isSilent(broker, last) || isUnconfirmed(broker))
    .map(({ brokerId }) => brokerId);
  const silentBrokerIds = silent.filter((id) => stopsBroker && !nodeIds.includes(id));
  const impact = await admin.execute({
    kind: 'DescribeStopImpact',
    brokerIds: [...nodeIds, ...silentBrokerIds],
    brokerMinInsyncReplicas: Math.max(
      givenMinimum ?? 0,
      ...minimums.map(([, value]) => (typeof value === 'number' ? value : 0)),
    ),
  });
  const voterIds = quorum.voters.map(({ id }) => id);
  return evaluateStop({ nodeIds, voterIds, remainingVoterIds, silentBrokerIds, minimums, impact, ledByKafka });
}

/** A fetch under a broker's id may come from a stand-in or from its next process, while the broker is gone. */
async function servingOf(
  ports: StopCheckPorts,
  brokers: readonly BrokerDescription[],
): Promise<readonly BrokerDescription[]> {
  const responses = await Promise.all(brokers.map((broker) => ports.isBrokerServing(broker)));
  return brokers.filter((_, index) => responses[index]);
}

async function describeBrokers(admin: StopCheckPorts['admin']): Promise<readonly BrokerDescription[]> {
  return (await admin.execute({ kind: 'DescribeBrokers', brokerIds: null })).brokers.map(succeeded);
}

/**
 * A frozen broker stays in its ISRs until its session expires. A new active controller may not have heard from it at
 * all. Kafka's leader does not report heartbeats, but when each broker last fetched the metadata.
 */
export function isSilent(
  { brokerId, fenced, msSinceLastContact }: BrokerDescription,
  quorum: QuorumDescription,
): boolean {
  const silentMs = quorum.ledByKafka ? msSinceFetch(brokerId, quorum) : msSinceLastContact;
  return !fenced && (silentMs === null || silentMs > BROKER_SILENT_MS);
}

/** A combined node fetches as a voter. A broker with a new directory is listed twice for a while. */
function msSinceFetch(id: number, quorum: QuorumDescription): number | null {
  const replicas = [...quorum.voters, ...quorum.observers].filter((replica) => replica.id === id);
  const ages = replicas.flatMap(({ lastFetchTimestampMs }) => msSince(lastFetchTimestampMs, quorum) ?? []);
  return ages.length === 0 ? null : Math.min(...ages);
}

function rejectUnknownIds(
  nodeIds: readonly number[],
  quorum: QuorumDescription,
  brokers: readonly BrokerDescription[],
): void {
  const controllerIds = [...quorum.voters, ...quorum.observers].map(({ id }) => id);
  const known = new Set([...controllerIds, ...brokers.map(({ brokerId }) => brokerId)]);
  const unknown = nodeIds.find((id) => !known.has(id));
  if (unknown === undefined) return;
  throw new QuorateError(
    'INVALID_ARGUMENT',
    `no broker or controller has the id ${unknown}; see 'quorate brokers list' and 'quorate quorum describe'`,
  );
}

/**
 * A voter that died a moment ago still looks healthy. So this waits until each one has fetched again or counts as
 * silent, which takes at most two seconds.
 */
async function remainingVoters(
  ports: StopCheckPorts,
  first: QuorumDescription,
  nodeIds: readonly number[],
): Promise<{ readonly remainingVoterIds: readonly number[]; readonly last: QuorumDescription }> {
  const beganAtMs = first.voters.find(({ id }) => id === first.leaderId)?.lastFetchTimestampMs ?? null;
  for (;;) {
    const quorum = await ports.admin.describeQuorum();
    if (quorum.leaderEpoch !== first.leaderEpoch)
      throw new QuorateError('NOT_CONTROLLER', 'the leader changed during the check; try again');
    const candidates = quorum.voters.filter(
      (voter) => !nodeIds.includes(voter.id) && ['leader', 'in-step'].includes(replicaState(voter, quorum)),
    );
    const checkAgeMs = msSince(beganAtMs, quorum) ?? 0;
    const haveFetched = candidates.every(
      ({ lastFetchTimestampMs }) => (msSince(lastFetchTimestampMs, quorum) ?? 0) <= checkAgeMs,
    );
    if (haveFetched) return { remainingVoterIds: candidates.map(({ id }) => id), last: quorum };
    await ports.pause(FETCH_POLL_MS);
  }
}
