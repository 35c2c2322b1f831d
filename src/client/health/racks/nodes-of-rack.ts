/** Finds the brokers and voters of a rack, for a check of whether they may stop together. */
import { stateError, usageError } from '../../../base/common-errors.ts';
import { firstNames } from '../../../base/text/sentences.ts';
import { nodesText } from '../../../metadata/restart-job.ts';
import { describeBrokers, type StopCheckPorts } from '../observe-nodes.ts';
import { rackOfVoter } from '../rack-remarks.ts';
import { voterStates } from '../voter-states.ts';

/** A new active controller learns the racks of the other controllers from their next reports. */
const REPORT_WAIT_MS = 3_000;
const POLL_MS = 500;
const MAX_NAMED = 10;

type Ports = Pick<StopCheckPorts, 'admin' | 'pause'>;

interface PlacedNode {
  readonly id: number;
  /** null: it is not known. */
  readonly rack: string | null;
}

/** In ascending order. Throws if no node is in this rack, or if a node whose rack is not known could be there. */
export async function nodesOfRack(ports: Ports, rack: string): Promise<readonly number[]> {
  const nodes = await untilPlaced(ports);
  const idsIn = (name: string | null): readonly number[] =>
    [...new Set(nodes.flatMap((node) => (node.rack === name ? node.id : [])))].sort((a, b) => a - b);
  const unplacedIds = idsIn(null);
  if (unplacedIds.length > 0) {
    const todo = 'Set broker.rack there, also for a controller, or name all nodes that stop with --id';
    throw stateError(`the rack of ${nodesText(unplacedIds)} is not known. ${todo}`);
  }
  const ids = idsIn(rack);
  if (ids.length > 0) return ids;
  const racks = [...new Set(nodes.flatMap((node) => node.rack ?? []))].sort();
  throw usageError(`no node is in rack '${rack}'. The racks are: ${firstNames(racks, MAX_NAMED)}`);
}

/** Leaves out a silent voter whose rack is not known, because no stop counts on it. */
async function untilPlaced({ admin, pause }: Ports): Promise<readonly PlacedNode[]> {
  const brokers = await describeBrokers(admin);
  const states = voterStates(await admin.describeQuorum());
  // The health check needs a further permission, so it is sent only for separate controllers.
  const needsReports = states.some(({ id }) => rackOfVoter(id, brokers, []) === null);
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    const named = needsReports ? ((await admin.execute({ kind: 'CheckHealth' })).controllerRacks ?? []) : [];
    const voters = states
      .map(({ id, state }) => ({ id, state, rack: rackOfVoter(id, brokers, named) }))
      .filter(({ state, rack }) => rack !== null || state !== 'silent');
    if (waitedMs >= REPORT_WAIT_MS || voters.every(({ rack }) => rack !== null))
      return [...voters, ...brokers.map(({ brokerId, rack }) => ({ id: brokerId, rack }))];
    await pause(POLL_MS);
  }
}
