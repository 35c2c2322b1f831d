/**
 * Reads the controllers in a Kafka file: the one that the file belongs to, and the voters. The file has one address for
 * each controller. Other controllers use it, and so do Kafka brokers, for the first of controller.listener.names.
 */
import { join } from 'node:path';
import {
  ADDRESS_ALLOWED,
  type Address,
  addressText,
  isLoopbackHost,
  isWildcardHost,
  parseAddress,
} from '../address.ts';
import { QUORATE } from '../config.ts';
import { shown } from '../config-problem.ts';
import type { HostEnvironment } from '../host-environment.ts';
import type { ListenerAddresses } from '../listeners.ts';
import type { ControllerEntry } from '../schema.ts';
import { FOLDER_BESIDE_BROKER, readDirectories } from './kafka-directories.ts';
import type { KafkaFile } from './kafka-file.ts';
import { HTTP_KEY } from './kafka-keys.ts';
import { listenerName } from './kafka-listeners.ts';

export interface KafkaControllers {
  readonly controllers: readonly ControllerEntry[];
  readonly bootstrapServers: readonly Address[];
  /** The listeners of the file's own controller. Other controllers of Quorate use the first one. */
  readonly listenerNames: readonly string[];
}

export interface Voter {
  readonly id: number;
  readonly address: Address;
}

/** `nodeId` null: it is invalid. */
export function readKafkaControllers(file: KafkaFile, nodeId: number | null, host: HostEnvironment): KafkaControllers {
  const id = nodeId ?? 0;
  const bootstrapServers = readBootstrapServers(file);
  const voters = readVoters(file);
  const listeners = readOwnListeners(file);
  const listenerNames = Object.keys(listeners);
  const advertised = readAdvertised(file, listenerNames, host.hostname);
  const own: ControllerEntry = {
    id,
    dir: readDir(file, nodeId, host),
    http: readHttp(file),
    listeners,
    advertised: whereReached(file, listeners, advertised, voters.find((voter) => voter.id === id)?.address ?? null, {
      bootstrapServers,
      hostname: host.hostname,
    }),
  };
  if (voters.length === 0) {
    file.setBy('controllers[0].id', 'node.id');
    return { controllers: [own], bootstrapServers, listenerNames };
  }
  if (nodeId !== null && !voters.some((voter) => voter.id === id)) {
    const ids = voters.map((voter) => voter.id).join(', ');
    file.refuse('node.id', `${id} is not among controller.quorum.voters; allowed: one of ${ids}`);
  }
  const kafkaName = file.controllerListeners.find((name) => name !== QUORATE);
  const controllers = voters.map((voter, index): ControllerEntry => {
    file.setBy(`controllers[${index}].id`, 'controller.quorum.voters');
    if (voter.id === id) {
      const [main = QUORATE] = listenerNames;
      if (own.advertised[main] === addressText(voter.address))
        file.setBy(`controllers[${index}].advertised.${main}`, 'controller.quorum.voters');
      return own;
    }
    const address = addressText(voter.address);
    const names = kafkaName === undefined ? [QUORATE] : [QUORATE, kafkaName];
    for (const name of names) file.setBy(`controllers[${index}].listeners.${name}`, 'controller.quorum.voters');
    const addresses = Object.fromEntries(names.map((name) => [name, address]));
    return { id: voter.id, dir: null, http: null, listeners: addresses, advertised: {} };
  });
  return { controllers, bootstrapServers, listenerNames };
}

function readHttp(file: KafkaFile): string | null {
  file.setBy('controllers[0].http', HTTP_KEY);
  const text = file.value(HTTP_KEY);
  if (text === null || parseAddress(text) !== null) return text;
  file.refuse(HTTP_KEY, `${shown(text)} is not an address; allowed: ${ADDRESS_ALLOWED}`);
  return null;
}

/** The controller's own listeners, in the order of controller.listener.names. */
function readOwnListeners(file: KafkaFile): ListenerAddresses {
  const order = file.controllerListeners;
  const listeners = readListenerList(file, 'listeners');
  if (file.isForBroker && order.length === 0)
    file.refuse('controller.listener.names', "is missing; allowed: the name of the controller's listener in listeners");
  else if (listeners.length === 0 && (file.isForBroker || file.value('listeners') === null)) {
    const name = order[0] ?? 'CONTROLLER';
    const what = file.isSet('listeners') ? `has no ${name}` : 'is missing';
    file.refuse('listeners', `${what}; allowed: ${name}://host:port, at which this controller is reached`);
  }
  for (const [name] of listeners) {
    if (order.length === 0 || order.includes(name)) continue;
    const message = `${name} is not among controller.listener.names (${order.join(', ')}); allowed: those`;
    file.refuse('listeners', message);
  }
  const sorted = listeners.toSorted(([a], [b]) => order.indexOf(a) - order.indexOf(b));
  return Object.fromEntries(sorted.map(([name, address]) => [name, addressText(address)]));
}

/** Parses `NAME://host:port,…`, without the listeners of a broker. */
function readListenerList(file: KafkaFile, key: string): readonly [string, Address][] {
  const seen = new Set<string>();
  return file.list(key).flatMap((item): [string, Address][] => {
    if (file.isForBroker && !file.controllerListeners.includes(listenerName(item))) return [];
    const [, name, rest] = /^([\w.-]+):\/\/(.+)$/.exec(item) ?? [];
    const address = parseAddress(rest ?? '');
    if (name === undefined || address === null) {
      file.refuse(key, `${shown(item)} is not a listener; allowed: NAME://${ADDRESS_ALLOWED}`);
      return [];
    }
    const upper = name.toUpperCase();
    if (seen.has(upper)) file.refuse(key, `${upper} appears twice; allowed: each name once`);
    seen.add(upper);
    return [[upper, address]];
  });
}

/** The advertised addresses of the controller's listeners. Those of others are ignored, as in Kafka. */
function readAdvertised(file: KafkaFile, listenerNames: readonly string[], hostname: string): ListenerAddresses {
  const all = readListenerList(file, 'advertised.listeners');
  for (const [name] of all) {
    if (!listenerNames.includes(name) && !file.isForBroker)
      file.warn('advertised.listeners', `there is no listener ${name}, so its address is ignored`);
  }
  const own = all.filter(([name]) => listenerNames.includes(name));
  // Without a host, Kafka advertises the name of the machine.
  return Object.fromEntries(own.map(([name, { host, port }]) => [name, addressText({ host: host || hostname, port })]));
}

/**
 * The addresses at which others reach the listeners, if they are not the bound ones. For the listener that other
 * controllers use, the list of voters counts, as in Kafka, whatever the file advertises. For other listeners, it is the
 * advertised address, or else the name of this machine.
 */
function whereReached(
  file: KafkaFile,
  listeners: ListenerAddresses,
  advertised: ListenerAddresses,
  voter: Address | null,
  around: { readonly bootstrapServers: readonly Address[]; readonly hostname: string },
): ListenerAddresses {
  const reached: Record<string, string> = { ...advertised };
  const [first] = Object.keys(listeners);
  const main = listeners[QUORATE] === undefined ? first : QUORATE;
  for (const [name, text] of Object.entries(listeners)) {
    const bound = parseAddress(text);
    if (bound === null) continue;
    const advertisedAddress = parseAddress(advertised[name] ?? '');
    if (name === main && voter !== null) {
      reached[name] = addressText(voterOrAdvertised(file, voter, advertisedAddress));
      if (advertisedAddress === null && bound.port !== voter.port) {
        const message = `names port ${voter.port} for this node, but its listener ${name} binds ${bound.port}: check that the port is forwarded`;
        file.warn('controller.quorum.voters', message);
      }
    } else if (advertisedAddress !== null) {
      if (!isLoopbackHost(advertisedAddress.host) || around.bootstrapServers.every(({ host }) => isLoopbackHost(host)))
        continue;
      const what = `names ${addressText(advertisedAddress)}, which other machines cannot reach`;
      file.warn('advertised.listeners', `${what}; use this machine's host name`);
    } else if (isWildcardHost(bound.host)) {
      reached[name] = addressText({ host: voter?.host ?? ownHost(bound, around), port: bound.port });
      if (voter !== null) continue;
      const message = `${name} binds every interface, so others connect to ${reached[name]}; to change this, set advertised.listeners`;
      file.warn('listeners', message);
    }
  }
  return reached;
}

function voterOrAdvertised(file: KafkaFile, voter: Address, advertisedAddress: Address | null): Address {
  // In Kubernetes, the voter's host is often the advertised one followed by the domain of the cluster.
  if (
    advertisedAddress === null ||
    (advertisedAddress.port === voter.port && `${voter.host}.`.startsWith(`${advertisedAddress.host}.`))
  )
    return voter;
  // If the list of voters has a loopback address, others can use only the advertised address.
  const used = isLoopbackHost(voter.host) && !isLoopbackHost(advertisedAddress.host) ? advertisedAddress : voter;
  const what = `names ${addressText(advertisedAddress)}, but controller.quorum.voters has ${addressText(voter)} for this node`;
  file.warn('advertised.listeners', `${what}: others connect to ${addressText(used)}`);
  return used;
}

/** The host name of this machine, in the form that controller.quorum.bootstrap.servers has. */
function ownHost(
  { port }: Address,
  { bootstrapServers, hostname }: { readonly bootstrapServers: readonly Address[]; readonly hostname: string },
): string {
  const listed = bootstrapServers.find(
    (server) => server.port === port && server.host.toLowerCase().startsWith(`${hostname.toLowerCase()}.`),
  );
  return listed?.host ?? hostname;
}

function readDir(file: KafkaFile, nodeId: number | null, host: HostEnvironment): string {
  const { home, logDirs, metadataDir } = readDirectories(file, nodeId, host);
  if (file.isForBroker) return join(home, FOLDER_BESIDE_BROKER);
  if (logDirs.length > 1 && metadataDir === null)
    file.warn('log.dirs', `a controller has one directory: only ${home} is used`);
  return home;
}

export function readVoters(file: KafkaFile): readonly Voter[] {
  const items = file.list('controller.quorum.voters');
  return items.flatMap((item): Voter[] => {
    const [, id, rest] = /^\+?(\d{1,10})@(?:[\w.-]*:\/\/)?(.+)$/.exec(item) ?? [];
    const address = parseAddress(rest ?? '');
    // Single-node files often name the wildcard address. A connection to that address reaches the local machine.
    if (id !== undefined && address !== null && isWildcardHost(address.host) && items.length === 1)
      return [{ id: Number(id), address: { host: 'localhost', port: address.port } }];
    if (id !== undefined && address !== null && address.host !== '') return [{ id: Number(id), address }];
    file.refuse('controller.quorum.voters', `${shown(item)} is not a voter; allowed: id@host:port,…`);
    return [];
  });
}

function readBootstrapServers(file: KafkaFile): readonly Address[] {
  return file.list('controller.quorum.bootstrap.servers').flatMap((item) => {
    const address = parseAddress(item.replace(/^[\w.-]*:\/\//, ''));
    if (address !== null && address.host !== '') return [address];
    file.refuse('controller.quorum.bootstrap.servers', `${shown(item)} is not an address; allowed: ${ADDRESS_ALLOWED}`);
    return [];
  });
}
