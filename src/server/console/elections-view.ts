/**
 * GET /api/elections: the role changes of all controllers. Each controller records its own. The last answers are kept
 * here, so that a controller that is down still has its lane.
 */

import { orWhy } from '../../client/health/survey.ts';
import type { ElectionLane, Elections } from './api.ts';
import { withCommandLine } from './command-line.ts';
import type { ConsoleClient } from './console-client.ts';
import type { Query } from './query.ts';
import { shared } from './shared-result.ts';

const FRESH_MS = 1_000;
/** Smaller differences between clocks cannot be measured with a request and its response. */
const CLOCK_ERROR_MS = 50;

/** Parameters `from`, `to`: times by this node's clock. */
export function electionsView(client: ConsoleClient): (query: Query) => Promise<Elections> {
  const lanes = new Map<number, ElectionLane>();
  const update = shared(FRESH_MS, () => updateLanes(client, lanes), client.node.history);
  return async (query) => {
    const from = query.number('from') ?? 0;
    const to = query.number('to') ?? Number.POSITIVE_INFINITY;
    await update();
    const all = [...lanes.values()].sort((a, b) => a.nodeId - b.nodeId);
    return { lanes: all.map((lane) => between(lane, from, to)), ...withCommandLine(client.node, 'quorum', 'history') };
  };
}

/** Asks all controllers. Those that do not answer keep their last changes. */
async function updateLanes(client: ConsoleClient, lanes: Map<number, ElectionLane>): Promise<void> {
  const found = await Promise.all(client.client.addresses().map((address) => laneAt(client, address)));
  const { voters } = client.node.driver.inspect().raft;
  for (const nodeId of [...voters.map(({ id }) => id), ...lanes.keys()])
    lanes.set(nodeId, { nodeId, clockAheadMs: 0, changes: [], ...lanes.get(nodeId), isSilent: true });
  for (const lane of found) if (lane !== null) lanes.set(lane.nodeId, lane);
}

/** null: no response from this address. */
async function laneAt(client: ConsoleClient, address: string): Promise<ElectionLane | null> {
  const startMs = Date.now();
  const history = await orWhy(() => client.describeElectionHistory({ address }));
  if (typeof history === 'string') return null;
  const aheadMs = Math.round(history.wallMs - (startMs + Date.now()) / 2);
  const clockAheadMs = Math.abs(aheadMs) < CLOCK_ERROR_MS ? 0 : aheadMs;
  const changes = history.changes.map((change) => ({ ...change, wallMs: change.wallMs - clockAheadMs }));
  return { nodeId: history.nodeId, clockAheadMs, isSilent: false, changes };
}

/** Includes the last change before `from`, which gives the role at that time. */
function between(lane: ElectionLane, from: number, to: number): ElectionLane {
  const first = lane.changes.findLastIndex(({ wallMs }) => wallMs < from);
  return { ...lane, changes: lane.changes.slice(Math.max(0, first)).filter(({ wallMs }) => wallMs <= to) };
}
