/**
 * Finds a controller that should be the active one instead. A broker whose link to the active controller's node is
 * broken learns of no new leaders, and holds its clients. It learns of them from a controller that both nodes reach.
 */
import type { ControllerContext } from '../context.ts';
import { isSilent, SILENT_MS } from './circumstances.ts';
import { isDelayed } from './node-reports.ts';

export interface BetterLeader {
  readonly nodeId: number;
  /** The node that this controller has lost contact with. */
  readonly cutOffId: number;
}

/** null: there is none, or no need for one. */
export function findBetterLeader(context: ControllerContext, nowMs: number): BetterLeader | null {
  const { sickness } = context;
  const broken = [...sickness.cases.values()].filter(
    ({ stage, finding, dependents }) =>
      stage === 'SIDELINED' && finding.symptom === 'LINK_BROKEN' && dependents !== null,
  );
  if (broken.length === 0) return null;
  const voters = context.otherControllers().filter(({ isVoter }) => isVoter);
  const inContact = voters.filter(({ msSinceLastFetch }) => (msSinceLastFetch ?? SILENT_MS) < SILENT_MS);
  const ends = new Set(broken.flatMap(({ brokerId, finding }) => [brokerId, ...finding.peers]));
  const cutOff = voters.find((voter) => ends.has(voter.id) && !inContact.includes(voter));
  if (cutOff === undefined || !isSilent(context, cutOff.id, nowMs)) return null;
  const better = sickness.reports
    .current(nowMs)
    .filter(({ nodeId }) => !ends.has(nodeId) && inContact.some(({ id }) => id === nodeId))
    .find(({ brokers }) =>
      brokers.some((each) => each.brokerId === cutOff.id && each.hasResponded && !isDelayed(each)),
    );
  return better === undefined ? null : { nodeId: better.nodeId, cutOffId: cutOff.id };
}
