/** Asks the controllers whether they need a node: now, before its pod stops, or at all, before its pod is dropped. */
import { isFailure, QuorateError } from '../../../base/error.ts';
import type { Host } from '../../../base/host.ts';
import { counted } from '../../../base/text/sentences.ts';
import { isBrokerServing } from '../../../brokers/probe/is-serving.ts';
import { type Admin, type AdminAccess, withConnection } from '../../../client/admin.ts';
import { type BrokerClientAccess, requestMinimums } from '../../../client/broker-requests.ts';
import { checkStop } from '../../../client/health/check-stop.ts';
import { markedBrokers } from '../../../client/moves/marked-brokers.ts';
import { hostedReplicas } from '../../../client/partitions/hosted-replicas.ts';
import { type ConfigOptions, loadConfiguration, nodeOf } from '../../configured-node.ts';
import { connectionOf } from '../../own-connection.ts';

/**
 * Why the node that the options name must not stop now; null: it may, or waiting would not help. The outage of topics
 * without a replica to spare is accepted.
 */
export async function whyNotStop(
  io: Pick<Host, 'pause'> & AdminAccess & BrokerClientAccess,
  options: ConfigOptions,
): Promise<string | null> {
  const node = nodeOf(loadConfiguration(options), null);
  const { nodeId, file } = node;
  return withConnection(io, await connectionOf(node), async (admin) => {
    const { voters, observers } = await admin.describeQuorum();
    const { brokers } = await admin.execute({ kind: 'DescribeBrokers', brokerIds: [nodeId] });
    const isMember = [...voters, ...observers].some(({ id }) => id === nodeId);
    if (!isMember && brokers.every(isFailure)) return null;
    const { problems } = await checkStop(
      {
        admin,
        requestMinimums: (asked) => requestMinimums(io, admin, { config: file }, asked),
        isBrokerServing,
        pause: (ms) => io.pause(ms),
      },
      [nodeId],
      { acceptNoSpare: 'all' },
    );
    return problems.find(({ isLasting }) => !isLasting)?.message ?? null;
  });
}

export interface NodeNeed {
  readonly nodeId: number;
  /** What keeps it from being dropped, as clauses. Empty: nothing. */
  readonly reasons: readonly string[];
}

/** A broker without replicas counts as needed until it is decommissioned, because it could get some at any moment. */
export async function findNeeds(admin: Admin, nodeIds: readonly number[]): Promise<readonly NodeNeed[]> {
  const { voters } = await admin.describeQuorum();
  // The marks are read first: a marked broker that is empty afterwards stays empty.
  const brokers = await markedBrokers(admin, null);
  const needs: NodeNeed[] = [];
  for (const nodeId of nodeIds) {
    const hosted = await hostedReplicas(admin, nodeId);
    if (typeof hosted === 'string') throw new QuorateError('UNREACHABLE', `the replicas are not known: ${hosted}`);
    const reasons = voters.some(({ id }) => id === nodeId) ? ['is a voter'] : [];
    if (hosted.replicas.length > 0) reasons.push(`has ${counted(hosted.replicas.length, 'replica')}`);
    else if (brokers.some(({ brokerId, decommissioned }) => brokerId === nodeId && !decommissioned))
      reasons.push('can get replicas');
    needs.push({ nodeId, reasons });
  }
  return needs;
}
