/** GET /api/jobs and /api/healing. */
import { orWhy } from '../../../client/health/survey.ts';
import type { Healing, Jobs } from '../api.ts';
import { withCommandLine } from '../command-line.ts';
import type { ConsoleReader } from '../console-client.ts';

/** Only the active controller knows the state of healing. */
export async function healingView(client: ConsoleReader): Promise<Healing> {
  const reply = await orWhy(() => client.execute({ kind: 'DescribeMoveJobs' }));
  const found = typeof reply === 'string' ? { status: null, problem: reply } : { status: reply.healing, problem: null };
  return { ...found, ...withCommandLine(client.node, 'jobs', 'list') };
}

/** The move jobs and the decommissioned brokers, from this controller's own state. */
export async function jobsView(client: ConsoleReader): Promise<Jobs> {
  const reply = await client.executeHere({ kind: 'DescribeMoveJobs', consistency: 'local' });
  const jobs = reply.jobs.map(({ movesInProgress, ...job }) => ({ ...job, moving: movesInProgress.length }));
  const { decommissionedBrokerIds } = reply;
  return { jobs, decommissionedBrokerIds, ...withCommandLine(client.node, 'jobs', 'list') };
}
