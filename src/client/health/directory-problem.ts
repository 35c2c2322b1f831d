/**
 * Finds problems of the quorum from the directories that controllers report: an empty one, another one than the
 * voter's, two leaders. Pure.
 */

import { ONE_CLUSTER_ID } from '../../base/text/cluster-ids.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { ControllerDescription, ReplicaDescription } from '../../schema/descriptions.ts';
import { hasPassedDeadline } from './response-deadline.ts';
import type { SurveyedController } from './survey.ts';

const EMPTIED = 'docs/disaster.md, "A majority was emptied"';
export const PEER_ADVICE =
  "check the addresses, and that its certificate or credentials are valid and have a node's permissions";

interface ReachableController {
  readonly address: string;
  readonly status: ControllerDescription;
}

function reachable(controllers: readonly SurveyedController[]): ReachableController[] {
  return controllers.flatMap(({ address, status }) => (typeof status === 'string' ? [] : [{ address, status }]));
}

/** What to do if the quorum has no leader. */
export function adviceWithoutLeader(controllers: readonly SurveyedController[]): string {
  const statuses = reachable(controllers).map(({ status }) => status);
  const empty = statuses.filter(({ logEndOffset }) => logEndOffset === 0);
  const full = statuses.filter(({ logEndOffset }) => logEndOffset > 0);
  if (empty.length > 0 && full.length > 0) {
    const have = full.map(({ nodeId, logEndOffset }) => `${nodeId} (up to offset ${logEndOffset})`);
    const what = `${named(empty)} ${empty.length === 1 ? 'is' : 'are'} empty, and only ${have.join(' and ')} ${full.length === 1 ? 'has' : 'have'} a log of this cluster`;
    return `${what}: empty controllers elect no leader while another one has a log; see ${EMPTIED}`;
  }
  const silent = controllers.filter(({ status }) => typeof status === 'string');
  const advice = 'try again in a moment; if there is still no leader, look for quorum-stands-still in their logs';
  // With one address, this is the only sign of a controller with another cluster id.
  const refused = statuses.find(({ peerProblem }) => peerProblem?.includes(ONE_CLUSTER_ID));
  if (refused !== undefined) return `controller ${refused.nodeId} ${refused.peerProblem}`;
  if (silent.length === 0) return `all are running: ${advice}`;
  if (full.length >= majorityOf(controllers.length)) return `an election takes a moment: ${advice}`;
  const first = 'they elect a first leader once the others have been silent for 10 s';
  const isNew = full.length === 0 ? `; those that answer are empty, as in a new cluster: ${first}` : '';
  const names = silent.map(({ id, address }) => (id === null ? address : `${id} (${address})`)).join(' and ');
  const mayRun = silent.some(({ status }) => typeof status === 'string' && hasPassedDeadline(status));
  return mayRun ? `check ${names}, which may be paused, unreachable or down${isNew}` : `start ${names}${isNew}`;
}

/** Why a voter does not fetch although its process answers, if its directory shows that; null: it does not. */
export function directoryProblem(voter: ReplicaDescription, status: ControllerDescription): string | null {
  const { directoryId, id } = voter;
  if (directoryId === null && status.logEndOffset > 0) {
    const what = `it has another log under this cluster id, up to offset ${status.logEndOffset}`;
    return `${what}: one of the two clusters was formed again from empty directories; see ${EMPTIED}`;
  }
  if (directoryId === null || directoryId === status.directoryId) return null;
  const what = `it runs on directory ${status.directoryId}, but the voter's directory is ${directoryId}`;
  return `${what}: check that its disk is mounted; if that one is lost, quorum replace-controller --controller-id ${id} gives its vote to the new one`;
}

/** Reports two quorums with one cluster id; null: there is at most one leader. */
export function severalLeaders(controllers: readonly SurveyedController[]): string | null {
  const leaders = reachable(controllers).filter(({ status }) => status.active);
  if (leaders.length < 2) return null;
  const they = leaders.map(({ address, status }) => `${status.nodeId} (${address}) in epoch ${status.epoch}`);
  const what = `controllers ${they.join(' and ')} lead at the same time`;
  return `${what}: if this lasts more than a few seconds, two clusters share one cluster id; stop the one that was started by mistake`;
}

function named(statuses: readonly ControllerDescription[]): string {
  const ids = statuses.map(({ nodeId }) => nodeId);
  return `${ids.length === 1 ? 'controller' : 'controllers'} ${ids.join(' and ')}`;
}
