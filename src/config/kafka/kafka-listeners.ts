/** Reads the listeners of the broker in a Kafka file, and rejects those with which Kafka does not start. */
import { isIP } from 'node:net';
import { type Address, isWildcardHost } from '../address.ts';
import { shown } from '../config-problem.ts';
import type { KafkaFile } from './kafka-file.ts';
import { PROTOCOLS } from './kafka-keys.ts';

const MAP = 'listener.security.protocol.map';
const ADVERTISED = 'advertised.listeners';
const NAMES = 'controller.listener.names';
const INTER_BROKER_NAME = 'inter.broker.listener.name';
const INTER_BROKER_PROTOCOL = 'security.inter.broker.protocol';
export const EARLY_START = 'early.start.listeners';
const DEFAULT_LISTENER: KafkaListener = { name: 'PLAINTEXT', host: '', port: 9092 };

/** Port 0 stands for any free port. */
export interface KafkaListener extends Address {
  readonly name: string;
}

/** The name in `NAME://host:port`, in capital letters. */
export function listenerName(item: string): string {
  return item.replace(/:\/\/.*$/s, '').toUpperCase();
}

/** The items of a key without those of the controller. */
export function brokerItems(file: KafkaFile, key: string): readonly string[] {
  return file.list(key).filter((item) => !file.controllerListeners.includes(listenerName(item)));
}

/** The listeners that the broker binds. */
export function readBrokerListeners(file: KafkaFile, hasController: boolean): readonly KafkaListener[] {
  const all = file.has('listeners') ? parseListeners(file, 'listeners') : [DEFAULT_LISTENER];
  const own = all.filter(({ name }) => !file.controllerListeners.includes(name));
  if (file.controllerListeners.length === 0)
    file.refuse(NAMES, "is missing or empty; allowed: the name of the controllers' listener, such as CONTROLLER");
  else if (file.has('listeners') && brokerItems(file, 'listeners').length === 0)
    file.refuse(
      'listeners',
      "has no listener for the broker; allowed: PLAINTEXT://host:9092 in addition to the controller's listener",
    );
  else if (hasController && own.length === all.length && file.problems.length === 0)
    file.refuse(
      NAMES,
      `is ${shown(file.value(NAMES))}, but listeners has no such name; allowed: one of ${namesOf(all)}`,
    );
  else if (!hasController && own.length < all.length)
    file.refuse(
      'listeners',
      `has a listener of ${NAMES}, but this node is only a broker; allowed: only listeners of the broker`,
    );
  checkPorts(file, all, own);
  // If a value needs a provider that only Kafka has, the broker checks it.
  const keys = [MAP, ADVERTISED, INTER_BROKER_NAME, INTER_BROKER_PROTOCOL, EARLY_START];
  if (file.problems.length > 0 || !keys.every((key) => file.canRead(key))) return own;
  checkProtocols(file, own);
  checkAdvertised(file, own);
  for (const name of file.list(EARLY_START)) {
    if (all.some((listener) => listener.name === listenerName(name))) continue;
    file.refuse(EARLY_START, `${shown(name)} is not a listener; allowed: ${namesOf(all)}`);
  }
  return own;
}

function parseListeners(file: KafkaFile, key: string): readonly KafkaListener[] {
  const listeners: KafkaListener[] = [];
  // Kafka drops an item that is repeated exactly.
  for (const item of new Set(file.list(key))) {
    const [, host, port] = /^.*:\/\/\[?([\w%.:-]*)\]?:(\d{1,5})$/.exec(item) ?? [];
    const name = listenerName(item);
    if (host === undefined || Number(port) > 65_535)
      file.refuse(key, `${shown(item)} is not a listener; allowed: NAME://host:port`);
    else if (listeners.some((other) => other.name === name))
      file.refuse(key, `${name} appears twice; allowed: each name once`);
    else listeners.push({ name, host, port: Number(port) });
  }
  return listeners;
}

function checkPorts(file: KafkaFile, all: readonly KafkaListener[], own: readonly KafkaListener[]): void {
  const collide = (a: KafkaListener, b: KafkaListener): boolean => {
    if (a.port !== b.port || a.port === 0 || isIP(a.host) + isIP(b.host) === 4 + 6) return false;
    if (own.includes(a) === own.includes(b)) return own.includes(a);
    return a.host === b.host || isWildcardHost(a.host) || isWildcardHost(b.host);
  };
  for (const [index, listener] of all.entries()) {
    const other = all.slice(0, index).find((earlier) => collide(earlier, listener));
    if (other !== undefined)
      file.refuse('listeners', `${listener.name} has the port of ${other.name}; allowed: a port for each listener`);
  }
}

function checkProtocols(file: KafkaFile, own: readonly KafkaListener[]): void {
  const names = [...own.map(({ name }) => name), ...file.controllerListeners];
  // Without a map, the listeners of controllers are PLAINTEXT, unless a listener is named after a secure protocol.
  const isOpen = !names.some((name) => name !== 'PLAINTEXT' && PROTOCOLS.includes(name));
  const mapped = file.has(MAP) ? [] : [...PROTOCOLS, ...(isOpen ? file.controllerListeners : [])];
  for (const item of file.list(MAP)) {
    const [, name = '', protocol = ''] = /^(.*?)\s*:\s*([^:]*)$/.exec(item.toUpperCase()) ?? [];
    mapped.push(name);
    if (!PROTOCOLS.includes(protocol))
      file.refuse(MAP, `${shown(item)} names no protocol; allowed: NAME:PROTOCOL with one of ${PROTOCOLS.join(', ')}`);
  }
  const missing = names.filter((name) => !mapped.includes(name));
  if (missing.length === 0 || file.problems.length > 0) return;
  const what = file.has(MAP) ? `does not name ${missing.join(', ')}` : `is missing, but ${missing.join(', ')} needs it`;
  file.refuse(MAP, `${what}; allowed: a protocol for each listener, such as ${missing[0]}:PLAINTEXT`);
}

function checkAdvertised(file: KafkaFile, own: readonly KafkaListener[]): void {
  const key = file.has(ADVERTISED) ? ADVERTISED : 'listeners';
  const all = key === ADVERTISED ? parseListeners(file, key) : own;
  const advertised = all.filter(({ name }) => !file.controllerListeners.includes(name));
  if (advertised.length === 0) {
    if (all.length === new Set(file.list(key)).size)
      file.refuse(key, `has no address for the broker; allowed: an address for ${namesOf(own)}`);
    return;
  }
  for (const { name, host } of advertised) {
    if (!own.some((listener) => listener.name === name))
      file.refuse(key, `${name} is not among listeners; allowed: ${namesOf(own)}`);
    else if (host === '0.0.0.0')
      file.refuse(key, `clients cannot reach ${name} at 0.0.0.0; allowed: a host name for it in ${ADVERTISED}`);
  }
  const named = file.has(INTER_BROKER_PROTOCOL) ? INTER_BROKER_PROTOCOL : INTER_BROKER_NAME;
  const name = file.value(named)?.toUpperCase() ?? null;
  if (file.has(INTER_BROKER_PROTOCOL) && file.has(INTER_BROKER_NAME))
    file.refuse(INTER_BROKER_PROTOCOL, `is set together with ${INTER_BROKER_NAME}; allowed: one of the two`);
  else if (!advertised.some((listener) => listener.name === (name ?? 'PLAINTEXT'))) {
    const what = name === null ? 'is missing, which means PLAINTEXT' : `is ${shown(name)}`;
    file.refuse(named, `${what}, but the broker advertises no such listener; allowed: ${namesOf(advertised)}`);
  }
}

function namesOf(listeners: readonly KafkaListener[]): string {
  return listeners.map(({ name }) => name).join(', ');
}
