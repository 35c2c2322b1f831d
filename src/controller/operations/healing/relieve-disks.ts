/** Plans the healing job that moves replicas away from nearly full disks, and says why some disks stay so. */
import { DISK_RESERVE } from '../../../base/disk-reserve.ts';
import { DISK_MOVES, QUORATE_VERSION } from '../../../metadata/features.ts';
import type { PartitionMove } from '../../../metadata/moves/move-records.ts';
import { diskMove, jobsNewestFirst, splitPartitionName } from '../../../metadata/moves/move-tables.ts';
import { maskSize } from '../../../metadata/partitions/isr-mask.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { partitionOf, rowOf } from '../../../metadata/topics.ts';
import { runningCopies } from '../../../planner/copy-pace.ts';
import type { Steps } from '../../../planner/draft.ts';
import { brokerObstacle, planDiskRelief } from '../../../planner/plan-disks.ts';
import { planRelief, type ReliefBroker, TARGET_MARGIN_PERCENT, type Unrelieved } from '../../../planner/plan-relief.ts';
import { leaderRacksOf } from '../../configs/leader-racks.ts';
import { isSameList } from '../moves/move-checks.ts';
import type { HealingDisks } from './healing-disks.ts';
import { type HealingContext, type HealingPlan, MAX_MOVES, refusalCheck } from './plan-healing.ts';
import { targetIds } from './survey.ts';

const NEEDS_LEVEL = `its other disks have space, but healing uses them only after: quorate features upgrade --feature ${QUORATE_VERSION}=${DISK_MOVES}`;

/**
 * `brokerIds`: those that have had a nearly full disk for long enough. Their own disks come first, because that needs
 * no network. Healing does not raise quorate.version for this, because no operator would have agreed.
 */
export function* relieveDisks(
  context: HealingContext,
  brokerIds: readonly number[],
  disks: HealingDisks,
): Steps<HealingPlan> {
  const { state } = context;
  const moves = yield* movesToOwnDisks(state, brokerIds, disks);
  const hasLevel = state.features.levelOf(QUORATE_VERSION) >= DISK_MOVES;
  const isCut = moves.length > MAX_MOVES;
  const onOwnDisks = { moves: moves.slice(0, MAX_MOVES), isCut, lacksBrokers: false, spaceProblem: null };
  const canUseOwnDisks = hasLevel && moves.length > 0;
  // If brokers reject such moves, that must not keep healing from the other way.
  const [last] = jobsNewestFirst(state);
  if (canUseOwnDisks && !(last?.type === 'HEALING' && last.state === 'INCOMPLETE')) return onOwnDisks;
  const plan = yield* relieveByOtherBrokers(context, brokerIds, disks);
  if (plan.moves.length > 0 || moves.length === 0) return plan;
  return canUseOwnDisks ? onOwnDisks : { ...plan, spaceProblem: NEEDS_LEVEL };
}

function* movesToOwnDisks(
  state: ReadonlyState,
  brokerIds: readonly number[],
  disks: HealingDisks,
): Steps<PartitionMove[]> {
  const moves: PartitionMove[] = [];
  for (const brokerId of brokerIds) {
    const report = disks.reportOf(brokerId);
    if (
      report === undefined ||
      report.directories.length === 1 ||
      runningCopies(report).size > 0 ||
      brokerObstacle(report) !== null
    )
      continue;
    for (const { name, toPath: path, bytes } of yield* planDiskRelief(report, disks.reservePercent)) {
      const { row, ...partition } = partitionNamed(state, name);
      // A job would skip a replica that has a dead copy.
      if (row >= 0 && state.partitions.isReplica(row, brokerId) && report.futures?.has(name) !== true)
        moves.push(diskMove(partition, { brokerId, path }, bytes));
    }
  }
  return moves;
}

function* relieveByOtherBrokers(
  context: HealingContext,
  brokerIds: readonly number[],
  disks: HealingDisks,
): Steps<HealingPlan> {
  const { state } = context;
  const { partitions } = state;
  const { reservePercent } = disks;
  const refusesWrites = refusalCheck(context);
  const leaderRacks = leaderRacksOf(state);
  const plan = yield* planRelief({
    brokers: reliefBrokers(context, brokerIds, disks),
    reservePercent,
    rackOf: (brokerId) => state.brokers.get(brokerId)?.rack ?? null,
    leaderRacksOf: (name) => leaderRacks.of(partitionNamed(state, name).topic),
    movable: (name) => {
      const { row } = partitionNamed(state, name);
      if (row < 0 || !isSettled(state, row) || refusesWrites(row)) return null;
      const bytes = disks.sizeOf(partitions.leaderOf(row), name);
      return bytes === null ? null : { replicas: partitions.replicasOf(row), bytes };
    },
  });
  const moves = plan.moves.slice(0, MAX_MOVES).flatMap(({ name, from, to, bytes }): PartitionMove[] => {
    // It may have changed while the plan was made.
    const { topic, partition, row } = partitionNamed(state, name);
    return row >= 0 && isSameList(partitions.replicasOf(row), from) ? [{ topic, partition, from, to, bytes }] : [];
  });
  const [first] = plan.unrelieved;
  const isMissingReport = brokerIds.some((brokerId) => disks.reportOf(brokerId) === undefined);
  const unknown = first !== undefined || isMissingReport ? disks.problem : null;
  const spaceProblem = unknown ?? (first === undefined ? null : unrelievedText(first, reservePercent));
  return { moves, isCut: plan.moves.length > MAX_MOVES, lacksBrokers: false, spaceProblem };
}

function reliefBrokers(context: HealingContext, sources: readonly number[], disks: HealingDisks): ReliefBroker[] {
  const { partitions, topics } = context.state;
  const brokers = new Map<number, ReliefBroker & { readonly incoming: Map<string, number> }>();
  for (const brokerId of new Set([...sources, ...targetIds(context)])) {
    const report = disks.reportOf(brokerId);
    const role = sources.includes(brokerId) ? 'source' : 'target';
    if (report !== undefined) brokers.set(brokerId, { report, role, incoming: new Map() });
  }
  for (const row of partitions.rowsWithExtras()) {
    const topic = partitions.isLive(row) ? topics.byNumber(partitions.topicNumberOf(row)) : undefined;
    if (topic === undefined) continue;
    const name = `${topic.name}-${partitionOf(topic, row)}`;
    for (const brokerId of partitions.addingOf(row))
      brokers.get(brokerId)?.incoming.set(name, disks.sizeOf(partitions.leaderOf(row), name) ?? 0);
    // Another reassignment is making space there already. How much more is needed shows when it has ended.
    for (const brokerId of partitions.removingOf(row)) if (sources.includes(brokerId)) brokers.delete(brokerId);
  }
  return [...brokers.values()];
}

/** `row` −1: there is no such partition. */
function partitionNamed({ topics }: ReadonlyState, name: string): { topic: string; partition: number; row: number } {
  const { topic, partition } = splitPartitionName(name);
  const found = topics.byName(topic);
  return { topic, partition, row: found === undefined ? -1 : rowOf(found, partition) };
}

/** Whether all replicas are in sync, and none is being added or removed. */
function isSettled({ partitions }: ReadonlyState, row: number): boolean {
  if (partitions.addingOf(row).length + partitions.removingOf(row).length > 0) return false;
  return maskSize(partitions.isrMaskOf(row)) === partitions.replicaCountOf(row);
}

function unrelievedText({ brokerId, path, cause }: Unrelieved, reservePercent: number): string {
  const disk = `${path} of broker ${brokerId}`;
  const keptPercent = reservePercent + TARGET_MARGIN_PERCENT;
  const remedy = 'lower the retention of large topics, enlarge the disk, or add a broker';
  const texts: Record<Unrelieved['cause'], string> = {
    'no-broker': `no other broker can take the replicas in ${disk}, because it has them already or is in the wrong rack; ${remedy}`,
    'no-space': `no other broker would keep ${keptPercent}% free with the replicas in ${disk}; ${remedy}`,
    'no-replicas': `too little of what fills ${disk} can move, because it is no replica, out of sync, or the broker's last replica; delete other files, enlarge the disk, or lower ${DISK_RESERVE}`,
  };
  return texts[cause];
}
