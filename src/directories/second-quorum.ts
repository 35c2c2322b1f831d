/** Keeps a directory from being formatted as the first voter of a cluster that already has a quorum. */

import type { AdminAccess } from '../client/admin.ts';
import type { CredentialOptions } from '../client/credentials.ts';
import type { NodeConfig } from '../config/config.ts';
import type { QuorumDescription } from '../schema/descriptions.ts';
import type { FormatOptions, FormatPlan } from './format-plan.ts';
import { refuseIfLed } from './live-quorum.ts';

/** First voters from the configuration join a quorum that already works. Those from options would form a second one. */
export async function refuseSecondQuorum(
  io: AdminAccess,
  flags: FormatOptions & CredentialOptions,
  node: NodeConfig,
  plan: FormatPlan,
): Promise<void> {
  if (flags.standalone !== true && flags.initialControllers === undefined) return;
  await refuseIfLed(io, flags, node, {
    clusterId: plan.clusterId,
    todo: 'this controller would create a second quorum with the same cluster id. To let it join, format it with --no-initial-controllers (docs/change-the-quorum.md)',
    expects: (quorum) => isAwaited(quorum, plan),
  });
}

/** Whether the quorum waits for this directory: it belongs to one of the first voters, which has not fetched yet. */
function isAwaited({ voters }: QuorumDescription, { nodeId, directoryId }: FormatPlan): boolean {
  return voters.some(
    (voter) => voter.id === nodeId && voter.directoryId === directoryId && voter.lastFetchTimestampMs === null,
  );
}
