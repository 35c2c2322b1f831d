/** The work of Quorate's controllers that Kafka's would not finish after a hand-back or an export. */

import { stateError } from '../../base/common-errors.ts';
import { demotedBrokerIds } from '../../metadata/demotions.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { decommissionedBrokerIds, runningJob } from '../../metadata/moves/move-tables.ts';
import { throttleRemovals } from '../../metadata/moves/throttles.ts';
import { firstRestoredPartition } from '../../metadata/partitions/restored-partitions.ts';
import type { StateView } from '../../metadata/state-view.ts';

/** Throws STORAGE_STATE if Kafka's controllers would get a partition that still waits for its replicas' log ends. */
export function refuseRestoredPartitions(state: MetadataState): void {
  const waiting = firstRestoredPartition(state);
  if (waiting === null) return;
  const what = `partition ${waiting} has had no leader since a restore, and Kafka's controllers cannot compare its replicas`;
  throw stateError(`${what}: run Quorate until all partitions have leaders, then try again`);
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
      return `\n  ${resourceType.toLowerCase()} ${resourceName}: ${action}`;
    });
    if (throttles.length > 0)
      warnings.push(`the job's throttles stay in effect. Remove them with kafka-configs:${throttles.join('')}`);
  }
  const brokerIds = decommissionedBrokerIds(state);
  if (brokerIds.length > 0)
    warnings.push(`Kafka's controllers place new replicas on decommissioned brokers again: ${brokerIds.join(', ')}.`);
  const demoted = demotedBrokerIds(state);
  if (demoted.length > 0)
    warnings.push(`Kafka's controllers ignore demotions, and let these brokers lead again: ${demoted.join(', ')}.`);
  return warnings.map((warning) => `warning: ${warning}\n`);
}
