/** The conditions under which healing does nothing, and what becomes of its job when one arises. */

import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import { SET_MINIMUM_FOR_ALL, unknownMinimumTexts } from '../../metadata/min-isr.ts';
import type { MoveJob } from '../../metadata/moves/move-records.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import { HEALING_PAUSED } from '../configs/broker-configs.ts';
import { brokerMinimums, type MinimumContext } from '../configs/known-minimums.ts';
import { MAX_PROBLEMS } from '../moves/move-round.ts';

export function isPaused({ configs }: ReadonlyState): boolean {
  return configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, HEALING_PAUSED)?.trim().toLowerCase() === 'true';
}

/**
 * Describes an outage in which copies could make things worse, or returns null. `holders`: the brokers that have
 * replicas. A third of the brokers counts as many, so that the replicas of one rack in three are not crowded into the
 * other two.
 */
export function outageOf({ brokers, partitions }: ReadonlyState, holders: ReadonlySet<number>): string | null {
  if (partitions.leaderless > 0) return 'partitions are offline';
  const away = [...holders].filter((brokerId) => !brokers.isActive(brokerId)).length;
  const all = away + brokers.active().length;
  return away > 1 && 3 * away >= all ? `${away} of ${all} brokers are away` : null;
}

/** The planner ignores racks unless all targets have one, and might then put a partition into fewer. */
export function missingRackOf({ brokers }: ReadonlyState, targets: readonly number[]): string | null {
  const rackless = targets.filter((brokerId) => brokers.get(brokerId)?.rack === null);
  if (rackless.length === 0 || rackless.length === targets.length) return null;
  return `broker ${rackless[0]} has no rack, but others do; set broker.rack`;
}

/** Without every broker's min.insync.replicas, a plan cannot tell which partitions would refuse writes. */
export function unknownMinimumOf(context: MinimumContext): string | null {
  const [unknown] = unknownMinimumTexts(brokerMinimums(context));
  return unknown === undefined ? null : `${unknown}; if that lasts, ${SET_MINIMUM_FOR_ALL}`;
}

/**
 * Skips the moves that have not begun. Copies in progress continue, because an outage is no time to discard a replica.
 */
export function* skipWaitingMoves(state: ReadonlyState, job: MoveJob, outage: string): Generator<MetadataRecord> {
  const waiting = [...state.plannedMoves.values()];
  for (const { topicId, partition } of waiting) yield { kind: 'RemovePlannedMove', topicId, partition };
  const reason = `healing stopped because ${outage}`;
  const problems = waiting.slice(0, MAX_PROBLEMS).map(({ topic, partition }) => ({ topic, partition, reason }));
  yield {
    kind: 'MoveJob',
    ...job,
    skippedMoves: job.skippedMoves + waiting.length,
    skippedBytes: waiting.reduce((sum, { bytes }) => sum + bytes, job.skippedBytes),
    problems: [...job.problems, ...problems].slice(0, MAX_PROBLEMS),
  };
}
