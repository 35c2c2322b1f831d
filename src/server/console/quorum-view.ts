/**
 * GET /api/quorum: the progress of each controller, which the leader knows. Each controller reports its own role.
 * Without a leader, the page still shows every controller that answers.
 */

import { orWhy } from '../../client/health/survey.ts';
import { msSince, replicaState } from '../../client/health/voter-states.ts';
import { addressText } from '../../config/address.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import type { ControllerDescription, QuorumDescription, ReplicaDescription } from '../../schema/descriptions.ts';
import type { Quorum, QuorumReplica } from './api.ts';
import { withCommandLine } from './command-line.ts';
import type { ConsoleReader } from './console-client.ts';
import { leaderOf } from './console-node.ts';
import { shared } from './shared-result.ts';

const FRESH_MS = 1_000;

interface StatusResults {
  readonly quorum: QuorumDescription;
  /** Why `quorum` does not come from the leader; null: it does. */
  readonly problem: string | null;
  /** This node's clock when the leader answered. */
  readonly wallMs: number;
  /** The controllers that answered. */
  readonly controllers: ReadonlyMap<number, ControllerDescription>;
}

export function quorumView(client: ConsoleReader): () => Promise<Quorum> {
  const sharedStatus = shared(FRESH_MS, () => ask(client), client.node.history);
  return async () => {
    const statuses = await sharedStatus();
    const { quorum, problem } = statuses;
    const leaderEnd = quorum.voters.find(({ id }) => id === quorum.leaderId)?.logEndOffset ?? null;
    const describe = (isVoter: boolean) => (replica: ReplicaDescription) =>
      describeReplica(replica, isVoter, leaderEnd, statuses);
    return {
      leaderId: quorum.leaderId === -1 ? null : quorum.leaderId,
      epoch: quorum.leaderEpoch,
      logEndOffset: leaderEnd ?? client.node.driver.inspect().raft.logEndOffset,
      highWatermark: quorum.highWatermark,
      problem,
      replicas: [...quorum.voters.map(describe(true)), ...quorum.observers.map(describe(false))],
      ...withCommandLine(client.node, 'quorum', 'describe', '--replication', '--human-readable'),
    };
  };
}

async function ask(client: ConsoleReader): Promise<StatusResults> {
  const described = await quorumOf(client);
  const wallMs = Date.now();
  // Kafka's controllers do not report their own role.
  const members = described.quorum.ledByKafka ? [] : [...described.quorum.voters, ...described.quorum.observers];
  const found = await Promise.all(members.map((member) => statusOf(client, member)));
  const reachable = found.flatMap((status) => (status === null ? [] : [[status.nodeId, status] as const]));
  return { ...described, wallMs, controllers: new Map(reachable) };
}

async function quorumOf(client: ConsoleReader): Promise<Pick<StatusResults, 'quorum' | 'problem'>> {
  const quorum = await orWhy(() => client.describeQuorum());
  if (typeof quorum !== 'string' && quorum.leaderId !== -1) return { quorum, problem: null };
  const here = await client.describeQuorumHere();
  // The leader may have failed during the request. Then report that, and not how the request failed.
  const failure = typeof quorum === 'string' ? quorum : 'leadership has just changed';
  const leader = leaderOf(client.node);
  const why = leader === null ? 'no leader is known here' : failure;
  const problem = `The leader does not answer (${why}): this page shows what this ${here.ledByKafka ? 'node' : 'controller'} knows.`;
  return { quorum: { ...here, leaderId: leader?.id ?? -1 }, problem };
}

/** null: it does not answer. */
async function statusOf(
  client: ConsoleReader,
  { id, endpoints }: ReplicaDescription,
): Promise<ControllerDescription | null> {
  const [address] = quorateAddresses(endpoints);
  if (address === undefined) return null;
  const status = await orWhy(() => client.describeCluster({ address }));
  // Another controller may answer at this address.
  return typeof status === 'string' || status.nodeId !== id ? null : status;
}

function describeReplica(
  replica: ReplicaDescription,
  isVoter: boolean,
  leaderEnd: number | null,
  { quorum, problem, wallMs, controllers }: StatusResults,
): QuorumReplica {
  const { id, directoryId, endpoints, lastFetchTimestampMs, lastCaughtUpTimestampMs } = replica;
  const own = controllers.get(id) ?? null;
  // Only the leader knows what the controller has flushed. Without a leader, use what the controller reports.
  const logEndOffset = replica.logEndOffset ?? (problem === null ? null : (own?.logEndOffset ?? null));
  const hereMs = (timestampMs: number | null): number | null => {
    const ago = msSince(timestampMs, quorum);
    return ago === null ? null : wallMs - ago;
  };
  return {
    id,
    directoryId,
    isVoter,
    state: problem === null ? replicaState(replica, quorum) : own === null && !quorum.ledByKafka ? 'silent' : 'unknown',
    role: own === null ? null : isVoter || own.role !== 'follower' ? own.role : 'observer',
    epoch: own?.epoch ?? null,
    logEndOffset,
    lag: leaderEnd === null || logEndOffset === null ? null : Math.max(0, leaderEnd - logEndOffset),
    lastFetchMs: hereMs(lastFetchTimestampMs),
    lastCaughtUpMs: hereMs(lastCaughtUpTimestampMs),
    flushP99Ms: own?.flushP99Ms ?? null,
    endpoints: endpoints.map((endpoint) => `${endpoint.name}://${addressText(endpoint)}`),
  };
}
