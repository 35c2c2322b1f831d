/**
 * Plans a move job for what the operator asks. Rejects a request that cannot be carried out completely. Only a
 * decommission goes on without the partitions that have no leader, because the others must not wait for those.
 */

import { QuorateError } from '../../base/error.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import { counted } from '../../base/text/sentences.ts';
import type { Uuid } from '../../base/uuid.ts';
import { acceptsNewReplicas } from '../../metadata/brokers.ts';
import { bytesOfMoves } from '../../metadata/moves/move-tables.ts';
import { noLeaderText } from '../../metadata/partitions/lost-partitions.ts';
import { REASON_TEXTS, whyOffline } from '../../metadata/partitions/replica-availability.ts';
import type { Steps } from '../../planner/draft.ts';
import { type Plan, type PlanBroker, planMoves } from '../../planner/plan-moves.ts';
import type { PartitionDescription, PartitionMove } from '../../schema/commands/commands.ts';
import { MAX_MOVES_PER_JOB } from '../../schema/commands/move-jobs.ts';
import { sicknessText } from '../../schema/sickness-text.ts';
import type { AdminClient } from '../admin-client.ts';
import { allTopics } from '../partitions/all-topics.ts';
import { type BrokerChange, brokerChanges } from './broker-changes.ts';
import { type Choose, ClusterLayout, type SizesOf } from './cluster-layout.ts';
import { ClusterSpace, type DisksOf } from './cluster-space.ts';
import type { DirectoryChange } from './disk-changes.ts';
import { evenDisks, NO_DISK_MOVES } from './even-disks.ts';
import { leaderRacksIn, ledElsewhereNotes, rackLoadNotes, readLeaderPreference } from './leader-racks.ts';
import { type MarkedBroker, markedBrokers } from './marked-brokers.ts';
import { type WorstTopics, worstTopics } from './worst-topics.ts';
import { measureWrites, type WriteMeter } from './write-rates.ts';

const MOVES_PER_STEP = 500;

export type JobRequest = { readonly ignoresRacks: boolean } & (
  | { readonly type: 'DECOMMISSION'; readonly brokerIds: readonly number[] }
  | { readonly type: 'REBALANCE' }
  | { readonly type: 'REPLICATION_FACTOR'; readonly topics: readonly string[]; readonly factor: number }
);

export interface JobPlan {
  readonly moves: readonly PartitionMove[];
  /** Moves that are needed too, but do not fit into one job. */
  readonly movesLeftOut: number;
  readonly copiedReplicas: number;
  /** null: the brokers report no sizes. */
  readonly copiedBytes: number | null;
  readonly brokers: readonly BrokerChange[];
  /** The log directories of the brokers that move replicas between them. Absent: none does. */
  readonly disks?: readonly DirectoryChange[];
  readonly worstTopic: WorstTopics;
  /** What the operator should know before the job starts. */
  readonly notes: readonly string[];
}

type Brokers = ReadonlyMap<number, MarkedBroker>;

/** Why a partition cannot move now. */
type Obstacle = { readonly code: QuorateError['code']; readonly reason: string; readonly lacksLeader?: true };

export async function planJob(
  admin: Pick<AdminClient, 'execute'>,
  request: JobRequest,
  sizesOf: SizesOf,
  disksOf: DisksOf,
  meter: WriteMeter,
): Promise<JobPlan> {
  const described = await markedBrokers(admin, null);
  const brokers: Brokers = new Map(described.map((broker) => [broker.brokerId, broker]));
  const leaving = request.type === 'DECOMMISSION' ? request.brokerIds : [];
  const roles = planBrokers(brokers, leaving, request.ignoresRacks);

  const blocked = { count: 0, first: '' };
  const choose = chooser(request, brokers, (name, { code, reason, lacksLeader }) => {
    const isLeftOut = request.type === 'REBALANCE' || (request.type === 'DECOMMISSION' && lacksLeader === true);
    if (!isLeftOut) throw new QuorateError(code, `partition ${name} cannot move: ${reason}`);
    if (blocked.count++ === 0) blocked.first = `${name}: ${reason}`;
  });
  const isAboutAll = request.type === 'DECOMMISSION' || request.type === 'REBALANCE';
  const topics = allTopics(admin, {}, !isAboutAll);
  const cluster = await ClusterLayout.read(topics, sizesOf, choose, meter.monotonicMs);
  const { layout } = cluster;
  const unknown = leaving.find((id) => !brokers.has(id) && !layout.brokerIds.includes(id));
  if (unknown !== undefined)
    throw new QuorateError('BROKER_ID_NOT_REGISTERED', `broker ${unknown} is not registered, and has no replicas`);

  const writeNotes = await measureWrites(cluster, sizesOf, meter);
  const space = await ClusterSpace.read(admin, disksOf);
  const targetIds = roles.flatMap(({ brokerId, role }) => (role === 'target' ? brokerId : []));
  const onDisks = request.type === 'REBALANCE' ? await evenDisks(admin, disksOf, space, targetIds) : NO_DISK_MOVES;
  const withSpace = roles.map((role) => ({ ...role, space: space.of(role.brokerId) }));
  const preference = await readLeaderPreference(admin, roles);
  const leaderRacksOf = leaderRacksIn(cluster, preference);
  const plan = await inTurns(planMoves(layout, withSpace, { balance: request.type === 'REBALANCE', leaderRacksOf }));
  rejectIfIncomplete(cluster, plan, roles);
  space.rejectIfShort(plan.shortages);
  const { moves, targets, receivers, copiedReplicas, copiedBytes } = await inTurns(
    firstMoves(cluster, plan, MAX_MOVES_PER_JOB - onDisks.moves.length),
  );
  const movesLeftOut = plan.changed.length - moves.length;
  const decommissionedIds = described.filter((broker) => broker.decommissioned).map(({ brokerId }) => brokerId);
  const changes = await inTurns(brokerChanges(layout, described, targets));
  const notes = [
    ...preference.notes,
    ...rackLoadNotes(preference, changes),
    ...(await inTurns(ledElsewhereNotes(cluster, preference, roles, plan))),
    ...unusedBrokerNotes(brokers, roles),
    ...sizeNotes(cluster),
    ...writeNotes,
    ...onDisks.notes,
    ...space.uncheckedNotes(receivers),
    ...(request.type === 'REBALANCE' ? plan.tooFull : []).map(
      (brokerId) => `broker ${brokerId} lacks the disk space for some replicas that it would get`,
    ),
    ...(blocked.count === 0
      ? []
      : [`the plan leaves out ${counted(blocked.count, 'partition')}, such as ${blocked.first}`]),
    ...(movesLeftOut === 0 ? [] : [`${counted(movesLeftOut, 'more move')} must wait for another job`]),
  ];
  return {
    moves: [...onDisks.moves, ...moves],
    movesLeftOut,
    copiedReplicas: copiedReplicas + onDisks.moves.length,
    copiedBytes:
      cluster.unsized > 0 && cluster.unsized === layout.size ? null : copiedBytes + bytesOfMoves(onDisks.moves),
    ...(onDisks.changes.length > 0 && { disks: onDisks.changes }),
    brokers: changes,
    worstTopic: await inTurns(
      worstTopics(cluster, roles, targets, [...leaving, ...decommissionedIds], preference.racks),
    ),
    notes,
  };
}

interface FirstMoves extends Pick<JobPlan, 'moves' | 'copiedReplicas'> {
  readonly copiedBytes: number;
  /** The new replicas of each move, by the index of its partition. */
  readonly targets: ReadonlyMap<number, readonly number[]>;
  /** The brokers that get copies. */
  readonly receivers: ReadonlySet<number>;
}

/** As many moves as fit into one job. */
function* firstMoves(cluster: ClusterLayout, plan: Plan, maxMoves: number): Steps<FirstMoves> {
  const { layout } = cluster;
  const moves: PartitionMove[] = [];
  const targets = new Map<number, readonly number[]>();
  const receivers = new Set<number>();
  let [copiedReplicas, copiedBytes] = [0, 0];
  for (const index of plan.changed.slice(0, maxMoves)) {
    const [from, to] = [layout.replicasOf(index), plan.replicasOf(index)];
    const gained = without(to, from);
    for (const brokerId of gained) receivers.add(brokerId);
    const copies = gained.length;
    const bytes = copies * layout.bytesOf(index);
    const { topic, partition } = cluster.partitionAt(index);
    copiedReplicas += copies;
    copiedBytes += bytes;
    targets.set(index, to);
    if (moves.push({ topic, partition, from, to, bytes }) % MOVES_PER_STEP === 0) yield null;
  }
  return { moves, targets, receivers, copiedReplicas, copiedBytes };
}

/** Why a broker gets no new replicas; null: it may. */
export function whyNoTarget(broker: MarkedBroker): string | null {
  if (broker.decommissioned) return 'is decommissioned';
  if (broker.sickness !== undefined) return sicknessText(broker.sickness);
  const reason = whyOffline(broker);
  if (reason !== null) return REASON_TEXTS[reason];
  return acceptsNewReplicas(broker) ? null : 'has only cordoned log directories';
}

function planBrokers(brokers: Brokers, leaving: readonly number[], ignoresRacks: boolean): readonly PlanBroker[] {
  const roles = [...new Set([...brokers.keys(), ...leaving])].map((brokerId): PlanBroker => {
    const broker = brokers.get(brokerId);
    const rack = ignoresRacks ? null : (broker?.rack ?? null);
    if (broker === undefined || leaving.includes(brokerId)) return { brokerId, rack, role: 'drain' };
    return { brokerId, rack, role: whyNoTarget(broker) === null ? 'target' : 'keep' };
  });
  const targets = roles.filter(({ role }) => role === 'target');
  const rackless = targets.filter(({ rack }) => rack === null).map(({ brokerId }) => brokerId);
  if (rackless.length === 0 || rackless.length === targets.length) return roles;
  const message = `broker ${rackless.join(', ')} has no rack, but others do: set broker.rack, or ignore racks with --disable-rack-aware`;
  throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', message);
}

/** `onBlocked` is called for each partition that the request covers, but that cannot move. */
function chooser(request: JobRequest, brokers: Brokers, onBlocked: (name: string, why: Obstacle) => void): Choose {
  const leaving = request.type === 'DECOMMISSION' ? request.brokerIds : [];
  const topics = new Set(request.type === 'REPLICATION_FACTOR' ? request.topics : []);
  const onlineDirectories = new Map<Uuid | undefined, number>();
  return (name, partition) => {
    const replicas = without(partition.replicas, partition.removingReplicas);
    const factor = request.type === 'REPLICATION_FACTOR' && topics.has(name) ? request.factor : replicas.length;
    const isCovered =
      request.type === 'REBALANCE' ||
      factor !== replicas.length ||
      partition.replicas.some((id) => leaving.includes(id));
    if (!isCovered) return { replicas, fixed: true };
    // A move can keep an offline replica unless the factor falls. A rebalance is not urgent, and leaves it alone.
    const keepsOffline = request.type !== 'REBALANCE' && factor >= replicas.length;
    const offline = keepsOffline ? [] : offlineReplicas(partition, brokers, onlineDirectories);
    const obstacle =
      noLeader(name, partition, brokers) ?? obstacleOf(partition, offline[Math.max(0, replicas.length - factor)]);
    if (obstacle !== null) {
      onBlocked(`${name}-${partition.partition}`, obstacle);
      return { replicas, fixed: true };
    }
    if (offline.length === 0 && partition.isr.length === replicas.length) return { replicas, factor };
    // Offline replicas get here only if the factor falls, which drops them.
    const lost = offline.map(({ brokerId }) => brokerId);
    return { replicas, factor, lost, lagging: without(replicas, partition.isr) };
  };
}

function without(brokerIds: readonly number[], others: readonly number[]): readonly number[] {
  return others.length === 0 ? brokerIds : brokerIds.filter((id) => !others.includes(id));
}

interface OfflineReplica {
  readonly brokerId: number;
  readonly why: string;
}

/** `online` remembers the broker of each directory that was found online. */
function offlineReplicas(
  { replicas, directories }: PartitionDescription,
  brokers: Brokers,
  online: Map<Uuid | undefined, number>,
): readonly OfflineReplica[] {
  const offline: OfflineReplica[] = [];
  for (let position = 0; position < replicas.length; position++) {
    const brokerId = replicas[position] as number;
    const directory = directories[position];
    if (online.get(directory) === brokerId) continue;
    const reason = whyOffline(brokers.get(brokerId), directory);
    if (reason === null) online.set(directory, brokerId);
    else offline.push({ brokerId, why: REASON_TEXTS[reason] });
  }
  return offline;
}

function noLeader(topic: string, partition: PartitionDescription, brokers: Brokers): Obstacle | null {
  if (partition.leader >= 0) return null;
  return { code: 'INVALID_REPLICA_ASSIGNMENT', reason: noLeaderText(brokers, topic, partition), lacksLeader: true };
}

/** `offline`: a replica that would stay, and that the move must not keep. */
function obstacleOf(partition: PartitionDescription, offline: OfflineReplica | undefined): Obstacle | null {
  if (partition.addingReplicas.length + partition.removingReplicas.length > 0)
    return { code: 'REASSIGNMENT_IN_PROGRESS', reason: 'it is being moved already; wait for that, or cancel it' };
  if (offline === undefined) return null;
  const reason = `broker ${offline.brokerId} ${offline.why}; bring that broker back, or decommission it`;
  return { code: 'INVALID_REPLICA_ASSIGNMENT', reason };
}

function rejectIfIncomplete(cluster: ClusterLayout, plan: Plan, roles: readonly PlanBroker[]): void {
  const subject = (indexes: readonly number[]): string => {
    const { topic, partition } = cluster.partitionAt(indexes[0] ?? 0);
    return `partition ${topic}-${partition}${indexes.length > 1 ? ` (and ${indexes.length - 1} more)` : ''}`;
  };
  const targets = roles.filter(({ role }) => role === 'target');
  const [unplaced] = plan.unplaced;
  if (unplaced !== undefined) {
    const needs = `${subject(plan.unplaced)} needs ${counted(cluster.layout.factorOf(unplaced), 'broker')}`;
    const message = `too few brokers: ${needs}, but only ${targets.length} can take replicas; add a broker, or choose a lower replication factor (quorate topics alter --replication-factor)`;
    throw new QuorateError('INVALID_REPLICATION_FACTOR', message);
  }
  if (plan.fewerRacks.length === 0) return;
  const racks = [...new Set(targets.map(({ rack }) => rack))].sort().join(', ');
  const message = `too few racks: ${subject(plan.fewerRacks)} would be in fewer racks than now, because only rack ${racks} can take replicas; add a broker, or ignore racks with --disable-rack-aware`;
  throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', message);
}

function unusedBrokerNotes(brokers: Brokers, roles: readonly PlanBroker[]): readonly string[] {
  return roles.flatMap(({ brokerId, role }) => {
    const broker = brokers.get(brokerId);
    if (role !== 'keep' || broker === undefined) return [];
    return [`broker ${brokerId} ${whyNoTarget(broker)}, so it gets no replicas`];
  });
}

function sizeNotes({ unsized, sizeProblem }: ClusterLayout): readonly string[] {
  if (unsized === 0) return [];
  const why = sizeProblem ?? 'their leaders do not report them';
  return [`the plan counts ${counted(unsized, 'partition')} without sizes: ${why}`];
}
