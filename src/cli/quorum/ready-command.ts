/** `quorate ready`: tells container platforms whether the controller on this machine can serve. */

import type { ServingQuestion } from '../../client/is-serving.ts';
import { addressText, isWildcardHost } from '../../config/address.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import type { CliContext } from '../cli-context.ts';
import { runs } from '../command.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { NODE, type NodeOptions } from '../options.ts';
import { readNode } from '../read-config.ts';

const DEFAULT_TIMEOUT_SECONDS = 5;

export const READY_COMMAND = runs([NODE], ready);

async function ready({ io, print, exitWith }: CliContext, options: NodeOptions): Promise<void> {
  const node = readNode(io, options);
  const timeoutMs = (options.timeout ?? DEFAULT_TIMEOUT_SECONDS) * 1000;
  const isReady = await io.isServing({ ...whereItListens(node), timeoutMs });
  print({ nodeId: node.nodeId, ready: isReady }, () => [
    isReady
      ? `controller ${node.nodeId} is ready`
      : `controller ${node.nodeId} is not ready: it knows no leader or is still catching up. \`quorate cluster health\` says more`,
  ]);
  if (!isReady) exitWith(EXIT_CODES.unhealthy);
}

/** With TLS, use the host name in the certificate. Otherwise avoid a DNS lookup. */
function whereItListens({ security, endpoints, ports: [bound] }: NodeConfig): Pick<ServingQuestion, 'address' | 'tls'> {
  const { protocol, caFile, checkHostName } = security.listeners.QUORATE;
  const reached = endpoints.find(({ name }) => name === QUORATE);
  if (protocol !== 'plaintext' && reached !== undefined)
    return { address: addressText(reached), tls: { caFile: security.client.caFile ?? caFile, checkHostName } };
  const host = bound === undefined || isWildcardHost(bound.host) ? '127.0.0.1' : bound.host;
  return { address: addressText({ host, port: bound?.port ?? 0 }), tls: null };
}
