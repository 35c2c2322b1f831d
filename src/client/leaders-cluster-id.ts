import { QuorateError } from '../base/error.ts';
import type { AdminClient } from './admin-client.ts';

/** The caller tries again. So a controller that is down must not delay it for long. */
const TIMEOUT_MS = 2_000;

/**
 * The id of the cluster at these addresses. A controller that was formatted with another id follows no leader, so only
 * one that knows a leader counts. Rejects with NOT_CONTROLLER if none does.
 */
export async function leadersClusterId(
  admin: Pick<AdminClient, 'describeCluster'>,
  bootstrap: readonly string[],
): Promise<string> {
  const first = await admin.describeCluster();
  if (first.leader !== null) return first.clusterId;
  const noLeader = 'no controller knows a leader yet, so the id of the cluster is not certain';
  const ask = async (address: string): Promise<string> => {
    const { leader, clusterId } = await admin.describeCluster({ address, timeoutMs: TIMEOUT_MS });
    if (leader === null) throw new Error(`${address} knows no leader`);
    return clusterId;
  };
  return Promise.any(bootstrap.map(ask)).catch((cause: unknown) => {
    throw new QuorateError('NOT_CONTROLLER', noLeader, { cause });
  });
}
