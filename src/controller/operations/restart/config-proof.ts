/** What the stored configs of a broker mean for its restart. */

import { differingConfigsText } from '../../../base/settings/differing-configs.ts';
import type { ConfigCheck } from '../../../schema/commands/configs.ts';
import type { PlannedNode } from '../../../schema/commands/restarts.ts';
import type { Decision } from '../context.ts';
import type { ListenerProof } from '../listeners/listener-proof.ts';

function checkOf({ state, configChecks }: Decision, nodeId: number): ConfigCheck | null {
  const broker = state.brokers.get(nodeId);
  return (broker && configChecks?.of(state.configs, broker)) ?? null;
}

/**
 * Before the restart. A config that a running broker cannot apply may keep it from starting. But a restart with another
 * file may also be the cure, so the operator can accept the difference.
 */
export function withConfigCheck(decision: Decision, node: PlannedNode, acceptedKeys: readonly string[]): PlannedNode {
  const check = checkOf(decision, node.nodeId);
  if (check === null || node.problem !== null) return node;
  if (check.state === 'PENDING') return { ...node, isAwaited: true };
  if (check.names.every((name) => acceptedKeys.includes(name))) return node;
  const wayOut = `The broker may not start again with it. If the restart is meant to fix that, add --accept-change ${check.names.join()}`;
  return { ...node, problem: `${differingConfigsText(node.nodeId, check.names)}. ${wayOut}` };
}

/** After the restart. A broker that cannot be asked does not hold up the job. */
export function proveConfigs(decision: Decision, nodeId: number): ListenerProof {
  const check = checkOf(decision, nodeId);
  if (check?.state === 'PENDING') return { kind: 'wait', activity: 'comparing its configs with the stored ones' };
  if (check?.state === 'DIFFERS') return { kind: 'fail', problem: differingConfigsText(nodeId, check.names) };
  return { kind: 'proven' };
}
