/** The work of Quorate's controllers that Kafka's would not finish after a hand-back or an export. */

import { stateError } from '../../base/common-errors.ts';
import { demotedBrokerIds } from '../../metadata/demotions.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { decommissionedBrokerIds, runningJob } from '../../metadata/moves/move-tables.ts';
import { throttleRemovals } from '../../metadata/moves/throttles.ts';
import { fencedLeaderIds } from '../../metadata/partitions/offline-partitions.ts';
import { firstRestoredPartition } from '../../metadata/partitions/restored-partitions.ts';
import type { StateView } from '../../metadata/state-view.ts';

/** Throws STORAGE_STATE if Kafka's controllers would get a partition that still waits for its replicas' log ends. */
export function refuseRestoredPartitions(state: MetadataState): void {
  const waiting = firstRestoredPartition(state);
  if (waiting === null) return;
  const what = `partition ${waiting} has had no leader since a restore, and Kafka's controllers cannot compare its replicas`;
  throw stateError(`${what}: run Quorate until all partitions have leaders, then try again`);
}

/** Why Kafka's controllers must not get these fenced leaders, as part of a sentence. They fence no broker twice. */
export function fencedLeadersText(brokerIds: readonly number[]): string {
  const what = `broker ${brokerIds.join(', ')} is fenced, but still leads partitions`;
  return `${what}, and Kafka's controllers would elect no other leader for them while it stays away`;
}

/** Throws STORAGE_STATE if Kafka's controllers would get a fenced leader. */
export function refuseFencedLeaders(state: MetadataState): void {
  const brokerIds = fencedLeaderIds(state);
  if (brokerIds.length === 0) return;
  const todo = 'run Quorate until that broker is back, or has been stopped for a session, then try again';
  throw stateError(`${fencedLeadersText(brokerIds)}: ${todo}`);
}

/** For a hand-back that can no longer be refused. */
export function fencedLeaderWarnings(state: MetadataState): readonly string[] {
  const todo = 'If it does not return, remove it with kafka-cluster unregister once Kafka leads';
  return fencedLeaderIds(state).map((brokerId) => `warning: ${fencedLeadersText([brokerId])}. ${todo}.\n`);
}

/**
 * For a snapshot that no broker has seen. Kafka's controller gives an unfenced broker a session. If no heartbeat comes,
 * it fences the broker, and elects other leaders.
 */
export function unfenceLeaders(state: MetadataState): void {
  for (const broker of fencedLeaderIds(state).flatMap((brokerId) => state.brokers.get(brokerId) ?? []))
    state.brokers.put({ ...broker, fenced: false });
}

/** Warnings for the way to Kafka's controllers, which neither continue a job nor remove its throttles. */
export function unfinishedMoveWarnings(state: StateView): readonly string[] {
  const warnings: string[] = [];
  const job = runningJob(state);
  if (job !== null) {
    const what = `move job ${job.jobId} has not ended, and Kafka's controllers finish only the reassignments in progress`;
    warnings.push(`${what}. To avoid this, let the job end or cancel it first.`);
    const throttles = throttleRemovals(state, job).map(({ resourceType, resourceName, name, value }) => {
      const action = value === null ? `delete ${name}` : `set ${name} to ${value}`;
      return `  ${resourceType.toLowerCase()} ${resourceName}: ${action}`;
    });
    if (throttles.length > 0)
      warnings.push(`the job's throttles stay in effect. Remove them with kafka-configs:`, ...throttles);
  }
  const brokerIds = decommissionedBrokerIds(state);
  if (brokerIds.length > 0)
    warnings.push(`Kafka's controllers place new replicas on decommissioned brokers again: ${brokerIds.join(', ')}.`);
  const demoted = demotedBrokerIds(state);
  if (demoted.length > 0)
    warnings.push(`Kafka's controllers ignore demotions, and let these brokers lead again: ${demoted.join(', ')}.`);
  return warnings.map((line) => (line.startsWith(' ') ? `${line}\n` : `warning: ${line}\n`));
}
