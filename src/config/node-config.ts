/** Extracts the settings of one node from the configuration of a cluster. */

import { QuorateError } from '../base/error.ts';
import type { NodeId } from '../base/ids.ts';
import type { ClientLogin, JavaLogin } from '../base/sasl.ts';
import type { Endpoint } from '../raft/membership/voters.ts';
import { type Address, addressText, isLoopbackHost, isWildcardHost } from './address.ts';
import {
  asksForCertificate,
  type Config,
  type ControllerConfig,
  type NodeConfig,
  type PortConfig,
  QUORATE,
  type SecurityConfig,
} from './config.ts';
import { NODE_ID } from './environment/environment-names.ts';
import { mappingProblems } from './kafka/mapping-rules/read-rules.ts';
import { kafkaListenerName, mapFiles, mapListeners } from './listeners.ts';
import { deepFreeze } from './plain-data.ts';

/**
 * The configuration of controller `nodeId`; null: the one that the configuration names, or its only one. Throws
 * INVALID_ARGUMENT.
 */
export function nodeConfig(config: Config, nodeId: number | null): NodeConfig {
  const [first, ...others] = config.controllers;
  const id = nodeId ?? ownIdOf(config) ?? (others.length === 0 ? (first?.id ?? null) : null);
  const ids = config.controllers.map((controller) => controller.id).join(', ');
  if (id === null)
    throw wrongId(`the id of this controller is not known: give --node-id or ${NODE_ID}; ${config.file} has ${ids}`);
  if (config.nodeId !== null && nodeId !== null && nodeId !== config.nodeId)
    throw wrongId(`--node-id ${nodeId}, but ${config.file} says node.id=${config.nodeId}: leave one of them out`);
  const controller = config.controllers.find((candidate) => candidate.id === id);
  if (controller === undefined || controller.dir === null)
    throw wrongId(`${config.file} has no controller with id ${id}; it has ${ids}`);
  // File names may have `{nodeId}`, so that one cluster.yaml works for all nodes.
  const withId = (name: string): string => name.replaceAll('{nodeId}', String(id));
  const security = mapListeners(config.security, (files) => mapFiles(files, withId));
  const ports = portsOf(controller, security);
  const { file, clusterId, nodeId: _, ownNodeId: __, controllers, bootstrapServers, ...sections } = config;
  return deepFreeze({
    file,
    clusterId,
    nodeId: id,
    dir: controller.dir,
    ports,
    http: controller.http,
    endpoints: controller.endpoints,
    kafkaListenerName: kafkaListenerName(controller.endpoints),
    controllers: controllers.map(({ id: otherId, endpoints }) => ({ id: otherId, endpoints })),
    bootstrapServers: bootstrapServers.filter((server) => !isOwnAddress(server, controller.endpoints, ports)),
    ...sections,
    security,
  });
}

function wrongId(message: string): QuorateError {
  return new QuorateError('INVALID_ARGUMENT', message);
}

/** The controller that the configuration names as its own; null: none. */
export function ownIdOf(config: Config): NodeId | null {
  return config.nodeId ?? config.ownNodeId;
}

export type WithLogin = Pick<Config, 'file' | 'security' | 'kafkaOriginals'>;

/** How a controller logs in to others; null: it uses its certificate, or no login. */
export function ownLogin(config: WithLogin): ClientLogin | null {
  const { protocol, sasl } = config.security.listeners.QUORATE;
  return protocol === 'mtls' ? null : (sasl?.controller ?? ownJavaLogin(config));
}

/** null: the nodes' mechanism needs no Java. */
export function ownJavaLogin({ file, security, kafkaOriginals: properties }: WithLogin): JavaLogin | null {
  const java = security.listeners.QUORATE.sasl?.java;
  return java?.ofNodes && properties ? { mechanism: java.ofNodes, file, listener: java.listener, properties } : null;
}

function isOwnAddress({ host, port }: Address, endpoints: readonly Endpoint[], ports: readonly PortConfig[]): boolean {
  return (
    endpoints.some((endpoint) => endpoint.port === port && endpoint.host.toLowerCase() === host.toLowerCase()) ||
    (isLoopbackHost(host) && ports.some((bound) => bound.port === port && acceptsLoopback(bound.host, host)))
  );
}

/** Several nodes of one machine can have the same port, each at a loopback address of its own. */
function acceptsLoopback(boundHost: string, loopbackHost: string): boolean {
  const addressesOf = (host: string): readonly string[] =>
    host.toLowerCase() === 'localhost' ? ['127.0.0.1', '::1'] : [host];
  return isWildcardHost(boundHost) || addressesOf(boundHost).some((each) => addressesOf(loopbackHost).includes(each));
}

/** Each address once, with the names of its listeners. */
function portsOf({ listeners }: ControllerConfig, security: SecurityConfig): readonly PortConfig[] {
  const ports = new Map<string, PortConfig>();
  for (const { name, host, port } of listeners) {
    const address = addressText({ host, port });
    const protection = security.listeners[name] ?? security.listeners.QUORATE;
    const { names, ...known } = ports.get(address) ?? { names: [], host, port, security: protection };
    ports.set(address, { ...known, names: [...names, name] });
  }
  return [...ports.values()];
}

/**
 * The extended key usages that the certificate of a port needs. With mtls, controllers also use it as a client
 * certificate.
 */
export function certificatePurposes(
  { controllers, bootstrapServers }: Pick<NodeConfig, 'controllers' | 'bootstrapServers'>,
  { names, security }: Pick<PortConfig, 'names' | 'security'>,
): readonly ('server' | 'client')[] {
  const hasPeers = controllers.length > 1 || bootstrapServers.length > 0;
  return hasPeers && names.includes(QUORATE) && asksForCertificate(security) ? ['server', 'client'] : ['server'];
}

/** Whether the file lists the voters. A cluster.yaml always does. */
export function hasStaticVoters({ hasKafkaKey }: NodeConfig): boolean {
  return hasKafkaKey?.('controller.quorum.voters') ?? true;
}

/** A line for each setting that the controller starts with, but does not obey as Kafka's would. */
export function unobeyedSettingsOf({ security, unobeyedSettings }: NodeConfig): readonly string[] {
  return [...mappingProblems(security), ...(unobeyedSettings?.() ?? [])];
}
