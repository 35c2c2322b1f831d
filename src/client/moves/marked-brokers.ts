/** Describes brokers together with their mark as decommissioned. */
import { succeeded } from '../../base/error.ts';
import { MOVE_JOBS, QUORATE_VERSION } from '../../metadata/features.ts';
import type { BrokerDescription, DescribeMoveJobsCommand } from '../../schema/commands/commands.ts';
import type { AdminClient } from '../admin-client.ts';

export interface MarkedBroker extends BrokerDescription {
  readonly decommissioned: boolean;
}

/** `brokerIds` null: all brokers. */
export async function markedBrokers(
  admin: Pick<AdminClient, 'execute'>,
  brokerIds: readonly number[] | null,
): Promise<readonly MarkedBroker[]> {
  const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds });
  return withMarks(admin, brokers.map(succeeded), {});
}

/** If not, there are no jobs and no marks, and the controllers may be too old to know the query for them. */
export async function knowsJobs(
  admin: Pick<AdminClient, 'execute'>,
  query: Omit<DescribeMoveJobsCommand, 'kind'>,
): Promise<boolean> {
  const { features } = await admin.execute({ kind: 'DescribeFeatures', ...query });
  return features.some(({ name, level }) => name === QUORATE_VERSION && level >= MOVE_JOBS);
}

export async function withMarks(
  admin: Pick<AdminClient, 'execute'>,
  brokers: readonly BrokerDescription[],
  query: Omit<DescribeMoveJobsCommand, 'kind'>,
): Promise<readonly MarkedBroker[]> {
  const hasJobs = await knowsJobs(admin, query);
  const marked = hasJobs ? (await admin.execute({ kind: 'DescribeMoveJobs', ...query })).decommissionedBrokerIds : [];
  return brokers.map((broker) => ({ ...broker, decommissioned: marked.includes(broker.brokerId) }));
}
