/** The conditions under which healing does nothing, and what becomes of its job when one arises. */

import { isTrue } from '../../../base/settings/config-values.ts';
import { counted } from '../../../base/text/sentences.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../../metadata/configs.ts';
import { SET_MINIMUM_FOR_ALL, unknownMinimumTexts } from '../../../metadata/min-isr.ts';
import type { MoveJob } from '../../../metadata/moves/move-records.ts';
import { removalOf, withWaitingDiskMoves } from '../../../metadata/moves/move-tables.ts';
import { noLeaderText } from '../../../metadata/partitions/lost-partitions.ts';
import { servingLeaderAt } from '../../../metadata/partitions/offline-partitions.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import { HEALING_PAUSED } from '../../../schema/commands/move-jobs.ts';
import { isLargeOutage } from '../../brokers/common-faults.ts';
import { brokerMinimums, type MinimumContext } from '../../configs/known-minimums.ts';
import { partitionAt } from '../../lookups.ts';
import type { Decision } from '../context.ts';
import { MAX_PROBLEMS } from '../moves/move-round.ts';
import type { HealingGoal } from './plan-healing.ts';
import type { Survey } from './survey.ts';

export function isPaused({ configs }: ReadonlyState): boolean {
  return isTrue(configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, HEALING_PAUSED));
}

/**
 * Describes an outage in which copies could make things worse, or returns null. `gone`: what has been missing for the
 * whole delay. Partitions that are offline only because of that may never return, so the others do not wait for them.
 */
export function outageOf(state: ReadonlyState, survey: Survey, gone: readonly string[]): string | null {
  const recent = [...survey.offline.absences].find((absence) => !gone.includes(absence));
  return largeOutageOf(state, survey) ?? (recent === undefined ? null : `partitions are offline since ${recent} went`);
}

export function largeOutageOf({ brokers }: ReadonlyState, { holders }: Survey): string | null {
  const away = [...holders].filter((brokerId) => !brokers.isActive(brokerId)).length;
  const all = away + brokers.active().length;
  return isLargeOutage(away, all) ? `${away} of ${all} brokers are away` : null;
}

/** Names a partition that cannot be repaired because it has no leader, and the ways out; null: there is none. */
export function offlinePartitionOf(state: ReadonlyState, { offline: { count, firstRow } }: Survey): string | null {
  const { brokers, partitions, topics } = state;
  // The survey is some steps old.
  if (count === 0 || !partitions.isLive(firstRow) || servingLeaderAt(state, firstRow) >= 0) return null;
  const topic = topics.byNumber(partitions.topicNumberOf(firstRow));
  if (topic === undefined) return null;
  const partition = partitionAt(state, topic, firstRow);
  const name = `${topic.name}-${partition.partition}`;
  const what = count === 1 ? `${name} is offline` : `${counted(count, 'partition')} are offline, such as ${name}`;
  return `${what}: ${noLeaderText(brokers, topic.name, partition)}`;
}

/** The planner ignores racks unless all targets have one, and might then put a partition into fewer. */
export function missingRackOf({ brokers }: ReadonlyState, targets: readonly number[]): string | null {
  const rackless = targets.filter((brokerId) => brokers.get(brokerId)?.rack === null);
  if (rackless.length === 0 || rackless.length === targets.length) return null;
  return `broker ${rackless[0]} has no rack, but others do; set broker.rack`;
}

/** Two plans at once would undo each other's moves. */
export function otherMoverOf({ otherMovers, now }: Decision, { gone, newBrokerIds }: HealingGoal): string | null {
  if (gone.length > 0 && otherMovers.isRepairing(now.monotonicMs))
    return 'another client is replacing missing replicas';
  return newBrokerIds.length > 0 && otherMovers.isMoving(now.monotonicMs) ? 'another client is moving replicas' : null;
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
  for (const move of waiting) yield removalOf(move);
  const reason = `healing stopped because ${outage}`;
  const problems = waiting.slice(0, MAX_PROBLEMS).map(({ topic, partition }) => ({ topic, partition, reason }));
  yield {
    kind: 'MoveJob',
    ...withWaitingDiskMoves(job, 0),
    skippedMoves: job.skippedMoves + waiting.length,
    skippedBytes: waiting.reduce((sum, { bytes }) => sum + bytes, job.skippedBytes),
    problems: [...job.problems, ...problems].slice(0, MAX_PROBLEMS),
  };
}
