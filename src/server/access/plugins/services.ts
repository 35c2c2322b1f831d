/** The options with which the services of `java/authorization` start. */
import { must } from '../../../base/assert.ts';
import { ZERO_UUID } from '../../../base/uuid.ts';
import type { NodeConfig, PluginListener, PortConfig } from '../../../config/config.ts';
import { listItems } from '../../../config/plain-data.ts';
import type { ServiceSpec } from '../../../jvm/java-service.ts';
import { CLUSTER_RESOURCE } from '../../../metadata/security/security-records.ts';
import { type Action, apiKeyFor, type RequestContext } from './request-context.ts';

/** The services that a controller needs, for a trial. */
export function accessServices(config: NodeConfig): readonly ServiceSpec[] {
  return [builderService(config), authorizerService(config)].filter((spec) => spec !== null);
}

export function builderService(config: NodeConfig): ServiceSpec | null {
  const { authorizer = null, listeners = [] } = config.security.plugins ?? {};
  const withBuilder = listeners.filter(({ principalBuilder }) => principalBuilder !== null);
  if (withBuilder.length === 0) return null;
  const classes = new Set(withBuilder.map(({ principalBuilder }) => principalBuilder));
  return {
    className: 'quorate.PrincipalService',
    title: `the principal builder ${[...classes].join(', ')}`,
    options: () => ({ configs: config.kafkaOriginals?.(), listeners: withBuilder }),
    // Earlier releases run such a file without Java. That works if the builder keeps Kafka's format.
    isOptional: authorizer === null && withBuilder.every(({ protocol }) => protocol === 'PLAINTEXT'),
  };
}

/** `running` returns the options that only a running node knows. */
export function authorizerService(config: NodeConfig, running: () => object = () => ({})): ServiceSpec | null {
  const className = config.security.plugins?.authorizer ?? null;
  if (className === null) return null;
  const options = (): object => {
    const configs = config.kafkaOriginals?.() ?? {};
    const early = configs['early.start.listeners'] ?? configs['controller.listener.names'] ?? '';
    return {
      className,
      configs,
      nodeId: config.nodeId,
      clusterId: config.clusterId ?? ZERO_UUID,
      listeners: config.ports.map((port) => ({ ...listenerAt(config, port), host: port.host, port: port.port })),
      earlyStartListeners: listItems(early.toUpperCase(), ','),
      warmUp: { ...ownContext(config, 'User:quorate-warm-up'), actions: [UNLOGGED_CLUSTER_ACTION] },
      ...running(),
    };
  };
  return { className: 'quorate.AuthorizerService', title: `the authorizer ${className}`, options };
}

/** A port without a name of Kafka's, such as that of a shadow, has the protection of the main listener. */
export function listenerAt({ security }: NodeConfig, { names }: Pick<PortConfig, 'names'>): PluginListener {
  const listeners = security.plugins?.listeners ?? [];
  return must(listeners.find(({ name }) => names.includes(name)) ?? listeners[0], 'plug-ins need a listener');
}

export const UNLOGGED_CLUSTER_ACTION: Action = {
  operation: 'CLUSTER_ACTION',
  resourceType: 'CLUSTER',
  resourceName: CLUSTER_RESOURCE,
  logIfAllowed: false,
  logIfDenied: false,
};

/** For a verdict that the node asks for by itself. */
export function ownContext(config: NodeConfig, name: string): RequestContext {
  const listener = listenerAt(config, config.ports[0] ?? { names: [] }).name;
  const request = { api: 'Fetch', apiKey: apiKeyFor('Fetch'), clientId: 'quorate' };
  return { ...request, principal: { name, bytes: null }, listener, host: '127.0.0.1', peer: '127.0.0.1:0' };
}
