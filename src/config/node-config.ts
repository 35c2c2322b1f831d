/** Extracts the settings of one node from the configuration of a cluster. */
import { QuorateError } from '../base/error.ts';
import type { NodeId } from '../base/ids.ts';
import type { SaslUser } from '../base/sasl.ts';
import type { Endpoint } from '../raft/voters.ts';
import { type Address, addressText, isLoopbackHost } from './address.ts';
import {
  type Config,
  type ControllerConfig,
  type ListenerSecurity,
  type NodeConfig,
  type PortConfig,
  QUORATE,
  type SecurityConfig,
} from './config.ts';
import { NODE_ID } from './environment-names.ts';
import { kafkaListenerName } from './listeners.ts';

/** The configuration of controller `nodeId`; null: the one that the configuration names, or its only one. Throws INVALID_ARGUMENT. */
export function nodeConfig(config: Config, nodeId: number | null): NodeConfig {
  const [first, ...others] = config.controllers;
  const id = nodeId ?? ownIdOf(config) ?? (others.length === 0 ? (first?.id ?? null) : null);
  const ids = config.controllers.map((controller) => controller.id).join(', ');
  if (id === null) {
    throw new QuorateError(
      'INVALID_ARGUMENT',
      `the id of this controller is not known: give --node-id or ${NODE_ID}; ${config.file} has ${ids}`,
    );
  }
  if (config.nodeId !== null && nodeId !== null && nodeId !== config.nodeId) {
    const message = `--node-id ${nodeId}, but ${config.file} says node.id=${config.nodeId}: leave one of them out`;
    throw new QuorateError('INVALID_ARGUMENT', message);
  }
  const controller = config.controllers.find((candidate) => candidate.id === id);
  if (controller === undefined || controller.dir === null) {
    throw new QuorateError('INVALID_ARGUMENT', `${config.file} has no controller with id ${id}; it has ${ids}`);
  }
  const security = ownFiles(config.security, id);
  const ports = portsOf(controller, security);
  const { file, clusterId, nodeId: _, ownNodeId: __, controllers, bootstrapServers, ...sections } = config;
  return Object.freeze({
    file,
    clusterId,
    nodeId: id,
    dir: controller.dir,
    ports,
    http: controller.http,
    endpoints: controller.endpoints,
    kafkaListenerName: kafkaListenerName(controller.endpoints),
    controllers: Object.freeze(controllers.map(({ id: otherId, endpoints }) => ({ id: otherId, endpoints }))),
    bootstrapServers: bootstrapServers.filter((server) => !isOwnAddress(server, controller.endpoints, ports)),
    ...sections,
    security,
  });
}

/** The controller that the configuration names as its own; null: none. */
export function ownIdOf(config: Config): NodeId | null {
  return config.nodeId ?? config.ownNodeId;
}

/** The user as which a controller logs in to others; null: it uses its certificate, or no login. */
export function ownUser({ listeners }: SecurityConfig): SaslUser | null {
  const { protocol, sasl } = listeners.QUORATE;
  return protocol === 'mtls' ? null : (sasl?.controller ?? null);
}

function isOwnAddress({ host, port }: Address, endpoints: readonly Endpoint[], ports: readonly PortConfig[]): boolean {
  return (
    endpoints.some((endpoint) => endpoint.port === port && endpoint.host.toLowerCase() === host.toLowerCase()) ||
    (isLoopbackHost(host) && ports.some((bound) => bound.port === port))
  );
}

/** Each address once, with the names of its listeners. */
function portsOf({ listeners }: ControllerConfig, security: SecurityConfig): readonly PortConfig[] {
  const ports = new Map<string, PortConfig>();
  for (const { name, host, port } of listeners) {
    const address = addressText({ host, port });
    const { names, ...known } = ports.get(address) ?? {
      names: [],
      host,
      port,
      security: security.listeners[name] ?? security.listeners.QUORATE,
    };
    ports.set(address, Object.freeze({ ...known, names: Object.freeze([...names, name]) }));
  }
  return Object.freeze([...ports.values()]);
}

/** Replaces `{nodeId}` in file names, so that one cluster.yaml works for all nodes. */
function ownFiles(security: SecurityConfig, id: number): SecurityConfig {
  const own = (file: string | null): string | null => file?.replaceAll('{nodeId}', String(id)) ?? null;
  const listener = (given: ListenerSecurity): ListenerSecurity =>
    Object.freeze({
      ...given,
      certificateFile: own(given.certificateFile),
      keyFile: own(given.keyFile),
      caFile: own(given.caFile),
    });
  const listeners = Object.entries(security.listeners).map(([name, given]) => [name, listener(given)] as const);
  return Object.freeze({
    ...security,
    listeners: Object.freeze({ QUORATE: listener(security.listeners.QUORATE), ...Object.fromEntries(listeners) }),
  });
}

/** The extended key usages that the certificate of a port needs. */

export type CertificatePurpose = 'server' | 'client';

/** With mtls, controllers also use the certificate of their listener as a client certificate. */
export function certificatePurposes(
  { controllers, bootstrapServers }: Pick<NodeConfig, 'controllers' | 'bootstrapServers'>,
  { names, security }: Pick<PortConfig, 'names' | 'security'>,
): readonly CertificatePurpose[] {
  const hasPeers = controllers.length > 1 || bootstrapServers.length > 0;
  return hasPeers && names.includes(QUORATE) && security.protocol === 'mtls' ? ['server', 'client'] : ['server'];
}
