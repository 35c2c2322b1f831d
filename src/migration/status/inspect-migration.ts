/**
 * Collects the facts about a migration, from Kafka's leader before the take-over and from Quorate's after it.
 *
 * 1. Brokers are probed before the partitions are read. So the ISRs are not older than the process that responded.
 * 2. All descriptions of the quorum in one check come from the same epoch.
 */
import { type Failure, failure, QuorateError, succeeded } from '../../base/error.ts';
import { isSilent } from '../../client/health/check-stop.ts';
import type { HealthAdmin } from '../../client/health/health-admin.ts';
import { SILENT_MS } from '../../client/health/voter-states.ts';
import { type Address, addressText } from '../../config/address.ts';
import { brokerKindOf } from '../../metadata/brokers.ts';
import type { BrokerMinimum } from '../../metadata/min-isr.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { BrokerDescription, DescribeStopImpactReply } from '../../schema/commands/commands.ts';
import type { QuorumDescription } from '../../schema/descriptions.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import type { KafkaLink } from '../kafka-link.ts';
import { migrationVerdict } from '../verdict.ts';
import type { VoterConfigs } from '../voter-configs.ts';
import type { MigrationStatus, ProbedNode } from './migration-description.ts';
import {
  type BrokerFinding,
  caughtUpVoters,
  type LeaderFindings,
  migrationStatus,
  takesPart,
} from './migration-status.ts';

const PROBE_TIMEOUT_MS = 2_000;
const FETCH_POLL_MS = 100;
const NO_IMPACT: DescribeStopImpactReply = {
  kind: 'DescribeStopImpact',
  offlinePartitions: 0,
  underMinIsrPartitions: 0,
  topics: [],
};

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
  const caughtUpIds = leader === null ? null : caughtUpVoters(nodes, leader);
  const voterIds = nodes.flatMap(({ id }) => id ?? []);
  const comparable = status.voters.filter(
    ({ id }) => caughtUpIds?.includes(id) === true && nodes.some((node) => node.id === id && node.runs === 'kafka'),
  );
  const verdict = migrationVerdict({
    configs: leader === null ? null : await kafka.voterConfigs.compare(comparable),
    log: kafka.quorum.committed(),
    voterIds,
    // A change of the voters matters only to a stand-in that has seen it. The others report it as being blocked.
    haveVotersChanged: status.haveVotersChanged && status.isVoter,
    blockedIds: nodes.flatMap(({ id, runs, problem }) => (runs === 'stand-in' && problem !== null ? (id ?? []) : [])),
    failure: 'leader' in led ? null : led,
    lateVoterIds: nodes.flatMap(({ id, runs }) =>
      id !== null && runs !== 'quorate' && caughtUpIds?.includes(id) === false ? [id] : [],
    ),
  });
  return migrationStatus({ nodes, leader, verdict });
}

/** null: Quorate has no leader. */
async function afterTakeOver(
  sources: MigrationSources,
  probe: Probe,
  nodes: readonly ProbedNode[],
): Promise<MigrationStatus | null> {
  const addresses = nodes.flatMap(({ runs, address }) => (runs === 'quorate' ? [address] : []));
  if (addresses.length === 0) return null;
  if (sources.withQuorate === null)
    return addresses.length >= majorityOf(nodes.length)
      ? migrationStatus({ nodes, leader: null, verdict: null })
      : null;
  const { withQuorate } = sources;
  const led = await orFailure(() => withQuorate(addresses, (admin) => askLeader(sources, probe, admin, 'quorate')));
  if ('leader' in led) return migrationStatus({ ...led, verdict: null });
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
  const before = await admin.describeQuorum();
  const voterIds = before.voters.map(({ id }) => id);
  const registered = await describeBrokers(admin);
  // Stopping a dedicated controller stops no broker, so the brokers are then left alone.
  const isCombined = registered.some(({ brokerId }) => voterIds.includes(brokerId));
  const unfenced = isCombined ? registered.filter((broker) => !broker.fenced && brokerKindOf(broker) === 'kafka') : [];
  const [nodes, responses] = await Promise.all([
    probe(votersOf(before, sources)),
    Promise.all(unfenced.map((broker) => sources.isBrokerServing(broker))),
  ]);
  const silent = unfenced.filter((_, index) => responses[index] !== true).map(({ brokerId }) => brokerId);
  const serving = unfenced.filter(({ brokerId }) => !silent.includes(brokerId));
  const minimums = await sources.requestMinimums(admin, serving);
  const after = await untilFetched(sources, admin, nodes, { program, before });
  const brokers = (await describeBrokers(admin)).map((broker): BrokerFinding => {
    const { brokerId: id, fenced, inControlledShutdown } = broker;
    if (fenced || inControlledShutdown) return { id, state: fenced ? 'fenced' : 'stopping' };
    // A broker that was unfenced during the check has not been asked for its min.insync.replicas.
    const isUnasked = isCombined && brokerKindOf(broker) === 'kafka' && !serving.some((each) => each.brokerId === id);
    return { id, state: isUnasked || isSilent(broker, after) ? 'silent' : 'active' };
  });
  const impacts = new Map<number, DescribeStopImpactReply>();
  for (const id of voterIds) impacts.set(id, await impactOf(admin, id, brokers, minimums));
  const { underReplicatedPartitions } = await admin.execute({ kind: 'CheckHealth' });
  return { nodes, leader: { program, before, after, brokers, minimums, impacts, underReplicatedPartitions } };
}

/** Waits until each voter that responds is caught up, or has had the time for several fetches. */
async function untilFetched(
  sources: MigrationSources,
  admin: MigrationAdmin,
  nodes: readonly ProbedNode[],
  { program, before }: Pick<LeaderFindings, 'program' | 'before'>,
): Promise<QuorumDescription> {
  const expected = nodes.filter(({ runs }) => takesPart(runs, program)).length;
  for (let waitedMs = 0; ; waitedMs += FETCH_POLL_MS) {
    const after = await admin.describeQuorum();
    const [idsBefore, idsAfter] = [before, after].map(({ voters }) => voters.map(({ id }) => id).join());
    if (after.leaderEpoch !== before.leaderEpoch || idsAfter !== idsBefore)
      throw new QuorateError('NOT_CONTROLLER', 'the leader or the voters changed during the check');
    if (waitedMs >= SILENT_MS || caughtUpVoters(nodes, { program, before, after }).length === expected) return after;
    await sources.pause(FETCH_POLL_MS);
  }
}

async function impactOf(
  admin: MigrationAdmin,
  nodeId: number,
  brokers: readonly BrokerFinding[],
  minimums: readonly BrokerMinimum[],
): Promise<DescribeStopImpactReply> {
  if (!brokers.some(({ id }) => id === nodeId)) return NO_IMPACT;
  const stopping = brokers.filter(({ id, state }) => id === nodeId || state === 'silent');
  // The brokers that keep running will lead, so their values decide.
  const values = minimums.flatMap(([id, value]) => (id !== nodeId && typeof value === 'number' ? [value] : []));
  const brokerMinInsyncReplicas = Math.max(0, ...values);
  return admin.execute({
    kind: 'DescribeStopImpact',
    brokerIds: stopping.map(({ id }) => id),
    brokerMinInsyncReplicas,
  });
}

async function describeBrokers(admin: MigrationAdmin): Promise<readonly BrokerDescription[]> {
  return (await admin.execute({ kind: 'DescribeBrokers', brokerIds: null })).brokers.map(succeeded);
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
