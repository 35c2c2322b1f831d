/** Checks whether nodes may be stopped, for `quorate cluster ok-to-stop`, its HTTP route and the console. */
import { QuorateError } from '../../base/error.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { AcceptedTopics } from './harm-problems.ts';
import { beginCheck, describeImpact, observeNodes, type StopCheckPorts } from './observe-nodes.ts';
import { evaluateStop, type StopVerdict } from './stop-verdict.ts';
import { voterStates } from './voter-states.ts';

export interface StopOptions {
  /** The value in the brokers' files, so that they are not asked for it. */
  readonly minInsyncReplicas?: number | undefined;
  readonly acceptNoSpare?: AcceptedTopics | undefined;
}

interface CheckOptions extends StopOptions {
  /** False: the caller repeats the check, so it need not wait until a new active controller has heard the brokers. */
  readonly awaitsHeartbeats?: boolean;
}

/** Throws INVALID_ARGUMENT for an id that no broker or controller has, and the client's error if no leader responds. */
export async function checkStop(
  ports: StopCheckPorts,
  nodeIds: readonly number[],
  { minInsyncReplicas: givenMinimum, acceptNoSpare, awaitsHeartbeats = true }: CheckOptions = {},
): Promise<StopVerdict> {
  const { admin } = ports;
  const stops = ({ brokerId }: BrokerDescription): boolean => nodeIds.includes(brokerId);
  const { first, registered } = await beginCheck(ports, (all) =>
    awaitsHeartbeats && all.some(stops) ? all.filter((broker) => !stops(broker)) : [],
  );
  rejectUnknownIds(nodeIds, first, registered);
  const stopsBroker = registered.some(stops);
  const findings = await observeNodes(ports, {
    first,
    registered,
    awaitedIds: voterStates(first).flatMap(({ id, state }) => (state === 'silent' || nodeIds.includes(id) ? [] : [id])),
    isNeeded: (brokerId) => stopsBroker && !nodeIds.includes(brokerId),
    // Kafka's leader reports only fetches, which may come from a stand-in or from the broker's next process.
    probesBrokers: first.ledByKafka === true,
    asksMinimums: givenMinimum === undefined,
  });
  return evaluateStop(findings, nodeIds, await describeImpact(admin, findings, nodeIds, givenMinimum), acceptNoSpare);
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
