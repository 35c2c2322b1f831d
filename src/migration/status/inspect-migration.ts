/** Collects the facts about a migration, from Kafka's leader before the take-over and from Quorate's after it. */
import { type Failure, failure, QuorateError } from '../../base/error.ts';
import type { AcceptedTopics } from '../../client/health/harm-problems.ts';
import type { HealthAdmin } from '../../client/health/health-admin.ts';
import {
  describeBrokers,
  describeImpact,
  observeNodes,
  type StopCheckPorts,
} from '../../client/health/observe-nodes.ts';
import { type Address, addressText } from '../../config/address.ts';
import type { BrokerMinimum } from '../../metadata/min-isr.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { BrokerDescription, DescribeStopImpactReply } from '../../schema/commands/commands.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import type { KafkaLink } from '../kafka-link.ts';
import { migrationVerdict } from '../verdict.ts';
import type { VoterConfigs } from '../voter-configs.ts';
import type { MigrationStatus, ProbedNode } from './migration-description.ts';
import { type LeaderFindings, migrationStatus, takesPart } from './migration-status.ts';

const PROBE_TIMEOUT_MS = 2_000;

export type MigrationAdmin = Pick<HealthAdmin, 'execute' | 'describeQuorum'>;

/** A voter, or only an address at which one may be. */
export interface KnownNode {
  readonly id: number | null;
  readonly address: Address;
}

/** Kafka's quorum as a follower shows it. */
export interface FollowedKafka {
  readonly quorum: FollowedQuorum;
  readonly admin: MigrationAdmin;
  readonly voterConfigs: Pick<VoterConfigs, 'compare'>;
  /** Why the follower has stopped for good; null: it runs. */
  readonly failure: Failure | null;
}

export interface MigrationSources {
  readonly link: Pick<KafkaLink, 'probe'>;
  /** Where to begin. A leader's description replaces it. */
  readonly known: readonly KnownNode[];
  /** The voters in this node's files. It is called only if neither a leader nor the follower names them. */
  storedVoters?(): readonly KnownNode[];
  /** The name of the voters' endpoint for Kafka's protocol. */
  readonly listenerName: string;
  readonly accepted: AcceptedTopics;
  /** The node that the operator wants to take next. */
  readonly askedId?: number | undefined;
  kafka(): Promise<FollowedKafka>;
  /** Runs `work` with a client of Quorate's controllers at these addresses; null: there is no such client. */
  readonly withQuorate:
    | (<T>(addresses: readonly string[], work: (admin: MigrationAdmin) => Promise<T>) => Promise<T>)
    | null;
  isBrokerServing(broker: BrokerDescription): Promise<boolean>;
  /** The min.insync.replicas of each of these Kafka brokers. */
  requestMinimums(admin: MigrationAdmin, brokers: readonly BrokerDescription[]): Promise<readonly BrokerMinimum[]>;
  pause(ms: number): Promise<void>;
}

interface Led {
  readonly nodes: readonly ProbedNode[];
  readonly leader: LeaderFindings;
}

/** Throws only if Quorate's controllers reject the client. What is wrong with Kafka's is part of the verdict. */
export async function inspectMigration(sources: MigrationSources): Promise<MigrationStatus> {
  const probe = prober(sources.link);
  const done = await afterTakeOver(sources, probe, await probe(sources.known));
  if (done !== null) return done;
  const kafka = await sources.kafka();
  const led = kafka.failure ?? (await orFailure(() => askLeader(sources, probe, kafka.admin, 'kafka')));
  const status = kafka.quorum.status();
  const probeKnown = (): Promise<readonly ProbedNode[]> => {
    const voters = status.voters.length > 0 ? status.voters : (sources.storedVoters?.() ?? []);
    return probe(voters.length > 0 ? voters : sources.known);
  };
  const nodes = 'leader' in led ? led.nodes : await probeKnown();
  const leader = 'leader' in led ? led.leader : null;
  const caughtUpIds = leader?.caughtUpIds ?? null;
  const voterIds = nodes.flatMap(({ id }) => id ?? []);
  const comparable = status.voters.filter(
    ({ id }) => caughtUpIds?.includes(id) === true && nodes.some((node) => node.id === id && node.runs === 'kafka'),
  );
  const verdict = migrationVerdict({
    configs: leader === null ? null : await kafka.voterConfigs.compare(comparable),
    log: kafka.quorum.committed(),
    voterIds,
    minimums: leader?.minimums ?? [],
    // A change of the voters matters only to a stand-in that has seen it. The others report it as being blocked.
    haveVotersChanged: status.haveVotersChanged && status.isVoter,
    blockedIds: nodes.flatMap(({ id, runs, problem }) => (runs === 'stand-in' && problem !== null ? (id ?? []) : [])),
    failure: 'leader' in led ? null : led,
    lateVoterIds: nodes.flatMap(({ id, runs }) =>
      id !== null && runs !== 'quorate' && caughtUpIds?.includes(id) === false ? [id] : [],
    ),
  });
  return migrationStatus({ nodes, leader, verdict, accepted: sources.accepted }, sources.askedId);
}

/** null: Quorate has no leader. */
async function afterTakeOver(
  sources: MigrationSources,
  probe: Probe,
  nodes: readonly ProbedNode[],
): Promise<MigrationStatus | null> {
  const addresses = nodes.flatMap(({ runs, address }) => (runs === 'quorate' ? [address] : []));
  if (addresses.length === 0) return null;
  const { accepted } = sources;
  if (sources.withQuorate === null)
    return addresses.length >= majorityOf(nodes.length)
      ? migrationStatus({ nodes, leader: null, verdict: null, accepted })
      : null;
  const { withQuorate } = sources;
  const led = await orFailure(() => withQuorate(addresses, (admin) => askLeader(sources, probe, admin, 'quorate')));
  if ('leader' in led) return migrationStatus({ ...led, verdict: null, accepted });
  if (led.code === 'CLUSTER_AUTHORIZATION_FAILED' || led.code === 'INCONSISTENT_CLUSTER_ID')
    throw new QuorateError(led.code, led.message);
  return null;
}

async function orFailure<T>(work: () => Promise<T>): Promise<T | Failure> {
  try {
    return await work();
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    return failure(thrown.code, thrown.message);
  }
}

async function askLeader(
  sources: MigrationSources,
  probe: Probe,
  admin: MigrationAdmin,
  program: LeaderFindings['program'],
): Promise<Led> {
  const first = await admin.describeQuorum();
  const voterIds = first.voters.map(({ id }) => id);
  const [registered, nodes] = await Promise.all([describeBrokers(admin), probe(votersOf(first, sources))]);
  // Stopping a dedicated controller stops no broker, so the brokers are then left alone.
  const isCombined = registered.some(({ brokerId }) => voterIds.includes(brokerId));
  const respondingIds = nodes.flatMap(({ id, runs }) => (id !== null && takesPart(runs, program) ? [id] : []));
  const ports: StopCheckPorts = {
    admin,
    requestMinimums: (brokers) => sources.requestMinimums(admin, brokers),
    isBrokerServing: (broker) => sources.isBrokerServing(broker),
    pause: (ms) => sources.pause(ms),
  };
  const observed = await observeNodes(ports, {
    first,
    registered,
    awaitedIds: respondingIds,
    isNeeded: () => isCombined,
    probesBrokers: true,
    asksMinimums: true,
  });
  const findings = { ...observed, caughtUpIds: observed.caughtUpIds.filter((id) => respondingIds.includes(id)) };
  const impacts = new Map<number, DescribeStopImpactReply>();
  for (const id of voterIds) impacts.set(id, await describeImpact(admin, findings, [id]));
  const { underReplicatedPartitions } = await admin.execute({ kind: 'CheckHealth' });
  return { nodes, leader: { ...findings, program, impacts, underReplicatedPartitions } };
}

function votersOf({ voters }: QuorumDescription, { listenerName, known }: MigrationSources): readonly KnownNode[] {
  return voters.map(({ id, endpoints }) => {
    const endpoint = endpoints.find(({ name }) => name === listenerName) ?? endpoints[0];
    const address = endpoint ?? known.find((node) => node.id === id)?.address;
    if (address === undefined) throw new QuorateError('UNREACHABLE', `the address of voter ${id} is not known`);
    return { id, address };
  });
}

type Probe = (nodes: readonly KnownNode[]) => Promise<readonly ProbedNode[]>;

/** An address that is silent is asked only once in a check, so that its timeout is not waited for again. */
function prober(link: MigrationSources['link']): Probe {
  const silent = new Map<string, string>();
  const probe = ({ id, address: to }: KnownNode): Promise<ProbedNode> =>
    new Promise((resolve) => {
      const address = addressText(to);
      const problem = silent.get(address);
      if (problem !== undefined) return resolve({ id, address, runs: 'unreachable', problem });
      link.probe(to, PROBE_TIMEOUT_MS, (result) => {
        const node = { id, address, problem: null };
        if ('program' in result) {
          const runs = result.program === 'standIn' ? 'stand-in' : result.program;
          resolve({ ...node, runs, problem: result.isBlocked ? 'it would not take over' : null });
        } else if (result.failure === 'closed') resolve({ ...node, runs: 'down' });
        else {
          silent.set(address, result.message);
          resolve({ ...node, runs: 'unreachable', problem: result.message });
        }
      });
    });
  return (nodes) => Promise.all(nodes.map(probe));
}
