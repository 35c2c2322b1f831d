/** `quorate ready`: tells container platforms and restart scripts whether the node on this machine serves. */

import { caught, QuorateError } from '../../base/error.ts';
import type { ServingProbe } from '../../client/is-serving.ts';
import { addressText, isWildcardHost } from '../../config/address.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import { hostEnvironmentOf } from '../../config/host-environment.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { loadConfigOrDefault } from '../../config/load-config.ts';
import { isListening } from '../../node/broker/broker-listeners.ts';
import { readBrokerStatus } from '../../node/broker/broker-status.ts';
import type { ConfigOptions } from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { runs } from '../command.ts';
import { CONFIG_FILE, OVERRIDE, withFile } from '../config-options.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { type GlobalOptions, NODE } from '../options.ts';
import { readNode } from '../read-config.ts';

const DEFAULT_TIMEOUT_SECONDS = 5;

export const READY_COMMAND = runs([CONFIG_FILE, NODE, OVERRIDE], ready);

interface Verdict {
  readonly nodeId: number;
  /** What was asked. */
  readonly kind: 'controller' | 'broker' | 'node';
  /** Why it is not ready; null: it is. */
  readonly problem: string | null;
}

async function ready(
  { io, print, exitWith }: CliContext,
  given: ConfigOptions & GlobalOptions,
  named?: string,
): Promise<void> {
  const options = withFile(given, named);
  const broker = findBroker(options);
  const { nodeId, kind, problem } =
    broker === null || broker.hasController ? await askController(io, options, broker) : await askBroker(broker);
  const reason = problem === null || kind === 'controller' ? {} : { reason: problem };
  print({ nodeId, ready: problem === null, ...reason }, () => [
    `${kind} ${nodeId} is ${problem === null ? 'ready' : `not ready: ${problem}`}`,
  ]);
  if (problem !== null) exitWith(EXIT_CODES.unhealthy);
}

/** `quorate controller` also runs on a file whose broker is wrong, so such a file counts as that of a controller. */
function findBroker(options: ConfigOptions & GlobalOptions): KafkaBroker | null {
  const around = hostEnvironmentOf(options);
  const broker = caught(() => loadKafkaBroker(options.config, around));
  if (!(broker instanceof QuorateError)) return broker;
  if (caught(() => loadConfigOrDefault(options.config, around)) instanceof QuorateError) throw broker;
  return null;
}

/** Under `quorate server`, the controller responds for its broker too. The broker's status only adds the reason. */
async function askController(
  io: CliIo,
  options: ConfigOptions & GlobalOptions,
  broker: KafkaBroker | null,
): Promise<Verdict> {
  const node = readNode(io, options);
  const timeoutMs = (options.timeout ?? DEFAULT_TIMEOUT_SECONDS) * 1000;
  const isReady = await io.isServing({ ...whereItListens(node), timeoutMs });
  const status = broker === null ? null : caught(() => readBrokerStatus(broker));
  const verdict = { nodeId: node.nodeId, kind: status === null ? 'controller' : 'node' } as const;
  if (isReady) return { ...verdict, problem: null };
  if (status instanceof QuorateError) return { ...verdict, problem: `the reason is not known (${status.message})` };
  const ofController = 'it knows no leader or is still catching up. `quorate cluster health` says more';
  return { ...verdict, problem: status?.problem ?? ofController };
}

async function askBroker(broker: KafkaBroker): Promise<Verdict> {
  const { problem } = readBrokerStatus(broker) ?? { problem: '`quorate server` is not running it on this machine' };
  const verdict = { nodeId: broker.nodeId, kind: 'broker' } as const;
  if (problem !== null || (await isListening(broker))) return { ...verdict, problem };
  return { ...verdict, problem: 'the broker accepts no connections' };
}

/** With TLS, use the host name in the certificate. Otherwise avoid a DNS lookup. */
function whereItListens({ security, endpoints, ports: [bound] }: NodeConfig): Pick<ServingProbe, 'address' | 'tls'> {
  const { protocol, caFile, checkHostName } = security.listeners.QUORATE;
  const reached = endpoints.find(({ name }) => name === QUORATE);
  if (protocol !== 'plaintext' && reached !== undefined)
    return { address: addressText(reached), tls: { caFile: security.client.caFile ?? caFile, checkHostName } };
  const host = bound === undefined || isWildcardHost(bound.host) ? '127.0.0.1' : bound.host;
  return { address: addressText({ host, port: bound?.port ?? 0 }), tls: null };
}
