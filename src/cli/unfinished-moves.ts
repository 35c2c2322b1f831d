/** What the commands that export or restore metadata say about a move job that has not ended. */

import { decommissionedBrokerIds, runningJob } from '../metadata/moves/move-tables.ts';
import { throttleRemovals } from '../metadata/moves/throttles.ts';
import type { StateView } from '../metadata/state-view.ts';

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
  return warnings.map((warning) => `warning: ${warning}\n`);
}

/** After a restore, the controller continues the job of the saved metadata. */
export function restoredJobText(state: StateView): readonly string[] {
  const job = runningJob(state);
  if (job === null) return [];
  return [
    `Move job ${job.jobId} had not ended. It continues, skips partitions that have changed, and then removes its throttles.`,
  ];
}
