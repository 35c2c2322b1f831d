/** GET /api/jobs: the move jobs and the decommissioned brokers, from this controller's own state. */
import type { Jobs } from './api.ts';
import { withCommandLine } from './command-line.ts';
import type { ConsoleReader } from './console-client.ts';

export async function jobsView(client: ConsoleReader): Promise<Jobs> {
  const reply = await client.executeHere({ kind: 'DescribeMoveJobs', consistency: 'local' });
  const jobs = reply.jobs.map(({ movesInProgress, ...job }) => ({ ...job, moving: movesInProgress.length }));
  const { decommissionedBrokerIds } = reply;
  return { jobs, decommissionedBrokerIds, ...withCommandLine(client.node, 'jobs', 'list') };
}
