/** The configuration of a shadow. Its addresses come from the command line, never from the file of another node. */

import { QuorateError } from '../../base/error.ts';
import { type Address, isWildcardHost } from '../../config/address.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import { parseConfig } from '../../config/load-config.ts';
import { nodeConfig, unobeyedSettingsOf } from '../../config/node-config.ts';

/** The smallest configuration, for the defaults of all settings. */
const NO_SETTINGS = 'controllers: [{ id: 0, dir: unused, listeners: { QUORATE: "localhost:1" } }]';

export interface ShadowAddresses {
  readonly listen: Address;
  readonly http: Address;
  readonly clusterId: string | null;
}

/** A node with the defaults of all settings. */
export function defaultNode(): NodeConfig {
  return nodeConfig(parseConfig('shadow.yaml', NO_SETTINGS, { hostname: 'localhost', environment: {} }).config, null);
}

/** The shadow has the settings of `node`, above all its protection. Throws INVALID_ARGUMENT if it cannot obey one. */
export function shadowConfig(node: NodeConfig, { listen, http, clusterId }: ShadowAddresses): NodeConfig {
  const problems = unobeyedSettingsOf(node);
  if (problems.length > 0) throw new QuorateError('INVALID_ARGUMENT', problems.join('\n'));
  return {
    ...node,
    nodeId: -1,
    clusterId: clusterId ?? node.clusterId,
    ports: [{ ...listen, names: [QUORATE], security: node.security.listeners.QUORATE }],
    endpoints: [{ name: QUORATE, host: isWildcardHost(listen.host) ? 'localhost' : listen.host, port: listen.port }],
    http,
    kafkaListenerName: 'CONTROLLER',
    controllers: [],
    bootstrapServers: [],
    // A shadow signs no delegation tokens, so it cannot show their secrets.
    security: { ...node.security, tokenSecretKey: null },
  };
}
