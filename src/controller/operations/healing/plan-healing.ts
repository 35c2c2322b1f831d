/** Plans the moves of one healing job. Where brokers report no sizes, it balances the number of replicas. */

import { counted } from '../../../base/text/sentences.ts';
import type { PartitionMove } from '../../../metadata/moves/move-records.ts';
import { servingLeaderAt } from '../../../metadata/partitions/offline-partitions.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import { partitionOf } from '../../../metadata/topics.ts';
import { type BrokerSpace, shortageText } from '../../../planner/broker-space.ts';
import type { Steps } from '../../../planner/draft.ts';
import { Layout, type LayoutPartition } from '../../../planner/layout.ts';
import { type Plan, type PlanBroker, planMoves } from '../../../planner/plan-moves.ts';
import { knownDefaults, RowMinimums } from '../../configs/known-minimums.ts';
import { leaderRacksOf } from '../../configs/leader-racks.ts';
import type { ControllerContext } from '../context.ts';
import { isSameList } from '../moves/move-checks.ts';
import type { HealingDisks } from './healing-disks.ts';
import { absenceAt, eachRow, type TargetContext, targetIds } from './survey.ts';

/** A job is checked in one step. A larger plan takes several jobs. */
export const MAX_MOVES = 5000;
const CHANGES_PER_STEP = 500;
/** How many partitions a text names. */
const MAX_NAMED = 5;

export type HealingContext = TargetContext & Pick<ControllerContext, 'options' | 'fileMinimums'>;

/** If `gone` has entries, the other lists are empty. */
export interface HealingGoal {
  /** The brokers and log directories whose replicas are copied elsewhere. */
  readonly gone: readonly string[];
  /** The brokers that get their share. */
  readonly newBrokerIds: readonly number[];
  /** The brokers whose nearly full disks are relieved. */
  readonly fullBrokerIds: readonly number[];
}

export interface HealingPlan {
  readonly moves: readonly PartitionMove[];
  /** More moves are needed than fit into one job. */
  readonly isCut: boolean;
  /** Whether there are too few brokers for some partitions. */
  readonly lacksBrokers: boolean;
  /** Why the disks keep the plan from reaching its goal; null: they do not. */
  readonly spaceProblem: string | null;
}

/** `disks` null: disk space is not checked. */
export function* planHealing(
  context: HealingContext,
  goal: Omit<HealingGoal, 'fullBrokerIds'>,
  disks: HealingDisks | null = null,
): Steps<HealingPlan> {
  const { state } = context;
  const targets = new Set(targetIds(context));
  const spaces = disks?.spaces() ?? new Map<number, BrokerSpace>();
  const brokers = state.brokers.all().map(({ brokerId, rack }): PlanBroker => {
    const space = spaces.get(brokerId);
    const isTarget = targets.has(brokerId) && (disks === null || space !== undefined);
    return { brokerId, rack, role: isTarget ? 'target' : 'keep', space };
  });
  const gone = new Set(goal.gone);
  const layout = new Layout(state.partitions.rowEnd);
  const rows: number[] = [];
  const balance = goal.newBrokerIds.length > 0;
  const refusesWrites = refusalCheck(context);
  yield* eachRow(state, (row) => {
    const bytes = disks === null ? 0 : disks.measure(state, row, spaces);
    const partition = layoutOf(state, row, gone, bytes ?? 0);
    const isFixed = bytes === null || (balance && refusesWrites(row));
    // The rows of a topic that has grown may lie apart. Each of its parts is then spread on its own.
    rows[layout.add(isFixed ? { ...partition, fixed: true } : partition, state.partitions.topicNumberOf(row))] = row;
  });
  const leaderRacks = leaderRacksOf(state);
  const racksAt = (index: number): readonly string[] => {
    const row = rows[index] as number;
    // The topic may have been deleted meanwhile.
    const topic = state.partitions.isLive(row) ? state.topics.byNumber(state.partitions.topicNumberOf(row)) : undefined;
    return topic === undefined ? [] : leaderRacks.of(topic.name);
  };
  const plan = yield* planMoves(layout, brokers, { balance, leaderRacksOf: racksAt });

  const lacksBrokers = plan.unplaced.length > 0;
  const spaceProblem = disks === null ? null : (unfitText(state, plan, rows, disks) ?? disks.problem);
  const moves: PartitionMove[] = [];
  for (const [at, index] of plan.changed.entries()) {
    if ((at + 1) % CHANGES_PER_STEP === 0) yield null;
    const [from, to] = [layout.replicasOf(index), plan.replicasOf(index)];
    // An uneven load among the other brokers may be what the operator wants.
    if (balance && !goal.newBrokerIds.some((brokerId) => to.includes(brokerId) && !from.includes(brokerId))) continue;
    if (moves.length === MAX_MOVES) return { moves, isCut: true, lacksBrokers, spaceProblem };
    const move = moveAt(state, rows[index] as number, from, to, layout.bytesOf(index));
    if (move !== null) moves.push(move);
  }
  const full = moves.length > 0 ? undefined : goal.newBrokerIds.find((brokerId) => plan.tooFull.includes(brokerId));
  const noShare = full === undefined ? null : `broker ${full} has no space for any; free some, or add a disk`;
  return { moves, isCut: false, lacksBrokers, spaceProblem: spaceProblem ?? noShare };
}

function unfitText(
  { partitions, topics }: ReadonlyState,
  { unfit, shortages }: Plan,
  rows: readonly number[],
  { reservePercent }: HealingDisks,
): string | null {
  if (unfit.length === 0) return null;
  const names = unfit.slice(0, MAX_NAMED).flatMap((index) => {
    const row = rows[index] as number;
    const topic = topics.byNumber(partitions.topicNumberOf(row));
    return topic === undefined ? [] : [`${topic.name}-${partitionOf(topic, row)}`];
  });
  const what = `${counted(unfit.length, 'partition')} (${names.join(', ')}${unfit.length > MAX_NAMED ? ', …' : ''})`;
  return `there is no space for ${what}: ${shortageText(shortages, reservePercent)}`;
}

/**
 * Whether the partition in a row would refuse writes while it is copied. Kafka's brokers cap min.insync.replicas at the
 * number of replicas, which a move raises.
 */
export function refusalCheck(context: HealingContext): (row: number) => boolean {
  const minimums = new RowMinimums(context.state, knownDefaults(context));
  return (row) => context.state.partitions.replicaCountOf(row) < minimums.highestAt(row);
}

function layoutOf(state: ReadonlyState, row: number, gone: ReadonlySet<string>, bytes: number): LayoutPartition {
  const { partitions } = state;
  const replicas = partitions.replicasOf(row);
  const lost: number[] = [];
  const isMoving = partitions.addingOf(row).length + partitions.removingOf(row).length > 0;
  let fixed = isMoving || servingLeaderAt(state, row) < 0;
  for (const [position, brokerId] of replicas.entries()) {
    const absence = absenceAt(state, row, position);
    if (absence === null) continue;
    if (gone.has(absence)) lost.push(brokerId);
    // A repair does not wait for the other missing replicas, but a new broker's share does.
    else if (gone.size === 0) fixed = true;
  }
  return { replicas, bytes, lost, fixed };
}

/** null: the partition has changed while the plan was made. */
function moveAt(
  { partitions, topics }: ReadonlyState,
  row: number,
  from: readonly number[],
  to: readonly number[],
  size: number,
): PartitionMove | null {
  if (!partitions.isLive(row) || !isSameList(partitions.replicasOf(row), from)) return null;
  const topic = topics.byNumber(partitions.topicNumberOf(row));
  const bytes = size * to.filter((brokerId) => !from.includes(brokerId)).length;
  return topic === undefined ? null : { topic: topic.name, partition: partitionOf(topic, row), from, to, bytes };
}
