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

export async function withMarks(
  admin: Pick<AdminClient, 'execute'>,
  brokers: readonly BrokerDescription[],
  query: Omit<DescribeMoveJobsCommand, 'kind'>,
): Promise<readonly MarkedBroker[]> {
  const { features } = await admin.execute({ kind: 'DescribeFeatures', ...query });
  // Below this level there are no marks, and the controllers may be too old to know the question.
  const hasJobs = features.some(({ name, level }) => name === QUORATE_VERSION && level >= MOVE_JOBS);
  const marked = hasJobs ? (await admin.execute({ kind: 'DescribeMoveJobs', ...query })).decommissionedBrokerIds : [];
  return brokers.map((broker) => ({ ...broker, decommissioned: marked.includes(broker.brokerId) }));
}
