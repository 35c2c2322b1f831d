/** Asks the node on this machine whether it serves. */

import { caught, QuorateError } from '../../base/error.ts';
import type { ServingProbe } from '../../client/is-serving.ts';
import { addressText, isWildcardHost } from '../../config/address.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import { hostEnvironmentOf } from '../../config/host-environment.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { loadConfigOrDefault } from '../../config/load-config.ts';
import type { ConfigOptions } from '../configured-node.ts';
import type { NodeHost } from '../node-host.ts';
import { readNode } from '../read-config.ts';
import { isListening } from '../supervisor/broker/broker-listeners.ts';
import { readBrokerStatus } from '../supervisor/broker/broker-status.ts';

export interface NodeReadiness {
  readonly nodeId: number;
  /** What was asked. */
  readonly kind: 'controller' | 'broker' | 'node';
  /** Why it is not ready; null: it is. */
  readonly problem: string | null;
}

export function askReadiness(io: NodeHost, options: ConfigOptions, timeoutMs: number): Promise<NodeReadiness> {
  const broker = findBroker(options);
  if (broker !== null && !broker.hasController) return askBroker(broker);
  return askController(io, readNode(io, options), broker, timeoutMs);
}

/** `quorate controller` also runs on a file whose broker is wrong, so such a file counts as that of a controller. */
function findBroker(options: ConfigOptions): KafkaBroker | null {
  const around = hostEnvironmentOf(options);
  const broker = caught(() => loadKafkaBroker(options.config, around));
  if (!(broker instanceof QuorateError)) return broker;
  if (caught(() => loadConfigOrDefault(options.config, around)) instanceof QuorateError) throw broker;
  return null;
}

/** Under `quorate server`, the controller responds for its broker too. The broker's status only adds the reason. */
async function askController(
  io: NodeHost,
  node: NodeConfig,
  broker: KafkaBroker | null,
  timeoutMs: number,
): Promise<NodeReadiness> {
  const isReady = await io.isServing({ ...whereItListens(node), timeoutMs });
  const status = broker === null ? null : caught(() => readBrokerStatus(broker));
  const verdict = { nodeId: node.nodeId, kind: status === null ? 'controller' : 'node' } as const;
  if (isReady) return { ...verdict, problem: null };
  if (status instanceof QuorateError) return { ...verdict, problem: `the reason is not known (${status.message})` };
  const ofController = 'it knows no leader or is still catching up. `quorate cluster health` says more';
  return { ...verdict, problem: status?.problem ?? ofController };
}

async function askBroker(broker: KafkaBroker): Promise<NodeReadiness> {
  const { problem } = readBrokerStatus(broker) ?? { problem: '`quorate server` is not running it on this machine' };
  const verdict = { nodeId: broker.nodeId, kind: 'broker' } as const;
  if (problem !== null || (await isListening(broker))) return { ...verdict, problem };
  return { ...verdict, problem: 'the broker accepts no connections' };
}

/** With TLS, use the host name in the certificate. Otherwise avoid a DNS lookup. */
function whereItListens({ security, endpoints, ports: [bound] }: NodeConfig): Pick<ServingProbe, 'address' | 'tls'> {
  const { protocol, caFile, checkHostName, java } = security.listeners.QUORATE;
  const reached = endpoints.find(({ name }) => name === QUORATE);
  if (protocol !== 'plaintext' && reached !== undefined)
    return {
      address: addressText(reached),
      tls: { caFile: security.client.caFile ?? caFile, checkHostName, ...(java && { java }) },
    };
  const host = bound === undefined || isWildcardHost(bound.host) ? '127.0.0.1' : bound.host;
  return { address: addressText({ host, port: bound?.port ?? 0 }), tls: null };
}
