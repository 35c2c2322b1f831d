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

/** What a restore does to the job of the saved metadata, and which brokers it leaves decommissioned. */
export function restoredJobText(state: StateView): readonly string[] {
  const job = runningJob(state);
  const brokerIds = decommissionedBrokerIds(state);
  const lines: string[] = [];
  if (job !== null) {
    lines.push(
      `Move job ${job.jobId} (${job.reason}) had not ended. It is cancelled at the start, because its plan may be out of date.`,
      'Its reassignments in progress continue without a throttle. For the other moves, run its command again.',
    );
  }
  if (brokerIds.length > 0) lines.push(`These brokers are decommissioned: ${brokerIds.join(', ')}.`);
  return lines;
}
