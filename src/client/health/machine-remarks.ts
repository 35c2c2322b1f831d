/** Names the limits of machines that are near. Such a node still works, so they are no problems. Pure. */
import { firstNames } from '../../base/text/sentences.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import { limitWarning, nearLimitsOf } from '../../schema/machine-limits.ts';
import type { SurveyedController } from './survey.ts';

/** How many nodes get remarks of their own. */
const MAX_NAMED = 5;
const MAX_LISTED = 20;

export function machineRemarks(
  controllers: readonly SurveyedController[],
  brokers: readonly BrokerDescription[],
): string[] {
  // A node with both roles reports the same in both ways.
  const byNode = new Map(brokers.map(({ brokerId, nearLimits = [] }) => [brokerId, nearLimitsOf(nearLimits)]));
  for (const { status } of controllers) {
    if (typeof status !== 'string' && status.nearLimits !== undefined)
      byNode.set(status.nodeId, nearLimitsOf(status.nearLimits));
  }
  const nodes = [...byNode].filter(([, uses]) => uses.length > 0).sort(([a], [b]) => a - b);
  const remarks = nodes
    .slice(0, MAX_NAMED)
    .flatMap(([nodeId, uses]) => uses.map((use) => `node ${nodeId} is near a limit: ${limitWarning(use)}`));
  const others = nodes.slice(MAX_NAMED).map(([nodeId]) => String(nodeId));
  if (others.length === 0) return remarks;
  return [...remarks, `more nodes are near a limit: ${firstNames(others, MAX_LISTED)}; run quorate doctor there`];
}
