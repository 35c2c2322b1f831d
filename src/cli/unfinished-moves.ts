/** What the command that restores metadata says about a move job that has not ended, and marked brokers. */

import { demotedBrokerIds } from '../metadata/demotions.ts';
import { decommissionedBrokerIds, runningJob } from '../metadata/moves/move-tables.ts';
import type { StateView } from '../metadata/state-view.ts';

/** What a restore does to the job of the saved metadata, and which brokers it leaves decommissioned or demoted. */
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
  const demoted = demotedBrokerIds(state);
  if (demoted.length > 0) lines.push(`These brokers are demoted: ${demoted.join(', ')}.`);
  return lines;
}
