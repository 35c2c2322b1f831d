/** Checks whether the other controllers answer. */

import { lookup } from 'node:dns/promises';
import { messageOf } from '../../base/error.ts';
import { ONE_CLUSTER_ID } from '../../base/text/cluster-ids.ts';
import { knock } from '../../brokers/probe/dial.ts';
import type { Admin } from '../../client/admin.ts';
import { orWhy } from '../../client/health/survey.ts';
import { type Address, addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';

/** A larger difference between clocks makes logs and histories hard to compare. Nothing else depends on clocks. */
const SKEW_MS = 1_000;

export interface NetworkView {
  readonly config: NodeConfig;
  /** A string: why the other controllers cannot be asked. */
  readonly admin: Admin | string;
  /** The cluster that the directory belongs to; null: unknown. */
  readonly clusterId: string | null;
  readonly wallMs: () => number;
}

export async function examinePeers(view: NetworkView): Promise<readonly Finding[]> {
  const others = view.config.controllers.filter(({ id }) => id !== view.config.nodeId);
  const found = await Promise.all(others.map((controller) => examinePeer(view, controller)));
  return found.flat();
}

/** For a broker without a controller: whether the controllers in its file accept connections. */
export function examineControllers(addresses: readonly Address[], timeoutMs: number): Promise<readonly Finding[]> {
  return Promise.all(
    addresses.map(async (address) => {
      const who = `the controller at ${addressText(address)}`;
      const failure = await knock(address, timeoutMs);
      if (failure === null) return ok('peer', `${who} accepts connections`);
      const todo = 'start it, or check the address and the firewall';
      return warning('peer', `${who} does not answer: ${todo} (${failure.reason})`);
    }),
  );
}

async function examinePeer(
  view: NetworkView,
  { id, endpoints }: NodeConfig['controllers'][number],
): Promise<readonly Finding[]> {
  const endpoint = endpoints.find(({ name }) => name === 'QUORATE');
  if (endpoint === undefined) return [];
  const address = addressText(endpoint);
  const who = `controller ${id} at ${address}`;
  try {
    await lookup(endpoint.host);
  } catch (thrown) {
    return [
      problem('peer', `${who}: its name does not resolve (${messageOf(thrown)}): correct the name or its DNS entry`),
    ];
  }
  const { admin } = view;
  if (typeof admin === 'string')
    return [warning('peer', `${who} was not checked: ${admin}; use other files with --tls-cert and --tls-key`)];
  const status = await orWhy(() => admin.describeCluster({ address }));
  if (typeof status === 'string')
    return [warning('peer', `${who} does not answer: start it, or check the firewall (${status})`)];
  if (status.nodeId < 0)
    return [problem('peer', `${who}: a shadow answers at this address: correct the configuration`)];
  if (view.clusterId !== null && status.clusterId !== view.clusterId) {
    const what = `${who} belongs to cluster ${status.clusterId}, this node to ${view.clusterId}`;
    return [
      problem(
        'peer',
        `${what}: one of the two was formatted with a wrong id, or the address is wrong; ${ONE_CLUSTER_ID}`,
      ),
    ];
  }
  if (status.nodeId !== id)
    return [problem('peer', `${who}: controller ${status.nodeId} answers at this address: correct the configuration`)];
  if (status.followsKafka) return [ok('peer', `${who} answers: it stands in for Kafka's controller`)];
  return [
    ok('peer', `${who} answers: ${status.role}, epoch ${status.epoch}`),
    ...(await examineClock(admin, view.wallMs, who, address)),
  ];
}

async function examineClock(
  admin: Admin,
  wallMs: () => number,
  who: string,
  address: string,
): Promise<readonly Finding[]> {
  const beforeMs = wallMs();
  const history = await orWhy(() => admin.describeElectionHistory({ address }));
  if (typeof history === 'string') return [];
  return [checkClock(who, history.wallMs, beforeMs, wallMs())];
}

/** The other controller has read its clock at some time between `beforeMs` and `afterMs`. */
export function checkClock(who: string, otherMs: number, beforeMs: number, afterMs: number): Finding {
  const apartMs = Math.round(Math.max(otherMs - afterMs, beforeMs - otherMs));
  if (apartMs <= 0) return ok('clock', `the clock of ${who} agrees to within ${Math.ceil(afterMs - beforeMs)} ms`);
  const what = `the clock of ${who} is at least ${apartMs} ms ${otherMs < beforeMs ? 'behind' : 'ahead'}`;
  if (apartMs < SKEW_MS) return ok('clock', what);
  return warning('clock', `${what}: synchronise both with a time server, or logs are hard to compare`);
}
