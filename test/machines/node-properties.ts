/** The server.properties of a node. Quorate and Kafka get the same file. */
import { ALL_NODE_IDS, addressOf, CONTROLLER_IDS, NODE_IDS, type NodeId } from './addresses.ts';

/** Clients and replicas have separate listeners, so that a test can block one of them. */
export const LISTENER_PORTS = { CLIENTS: 9092, CONTROLLER: 9093, REPLICAS: 9094 } as const;
export const LISTENERS: readonly string[] = Object.keys(LISTENER_PORTS);
/** Quorate's console and metrics. */
export const HTTP_PORT = 9190;
/** Of the topic of the groups, and of that of the transactions. */
export const COORDINATOR_PARTITIONS = 3;

/** Three controllers have machines of their own, one in each of three racks. So many brokers are spread over those. */
const BROKERS_BESIDE_CONTROLLERS = { 'six-brokers': 6, 'six-plain-brokers': 6, 'four-brokers': 4 } as const;
const CONTROLLERS_IN_RACKS = [7, 8, 9] as const;
type InRacks = keyof typeof BROKERS_BESIDE_CONTROLLERS;

/** In `racks`, each of three racks has a combined node, and three nodes with only a broker. */
export type Layout = 'combined' | 'separate' | InRacks | 'racks';
/** `combined`: each of three nodes is broker and controller. `separate`: the controllers have three more machines. */
export const LAYOUTS: readonly Layout[] = [
  'combined',
  'separate',
  ...(Object.keys(BROKERS_BESIDE_CONTROLLERS) as InRacks[]),
];

export function hasControllersInRacks(layout: Layout): layout is InRacks {
  return layout in BROKERS_BESIDE_CONTROLLERS;
}

/** Whether Kafka's own script starts the brokers, also beside Quorate's controllers. */
export function hasPlainBrokers(layout: Layout): boolean {
  return layout === 'separate' || layout === 'six-plain-brokers';
}

export function votersOf(layout: Layout): readonly NodeId[] {
  if (hasControllersInRacks(layout)) return CONTROLLERS_IN_RACKS;
  return layout === 'separate' ? CONTROLLER_IDS : NODE_IDS;
}

export function brokersOf(layout: Layout): readonly NodeId[] {
  if (hasControllersInRacks(layout)) return ALL_NODE_IDS.slice(0, BROKERS_BESIDE_CONTROLLERS[layout]);
  return layout === 'racks' ? ALL_NODE_IDS : NODE_IDS;
}

export function nodesOfLayout(layout: Layout): readonly NodeId[] {
  return [...new Set([...brokersOf(layout), ...votersOf(layout)])];
}

export function rackOf(node: NodeId): string {
  return `rack-${((node - 1) % NODE_IDS.length) + 1}`;
}

/** The brokers and controllers in the node's rack. A combined node is a zone of its own. */
export function zoneOf(node: NodeId, layout: Layout): readonly NodeId[] {
  return nodesOfLayout(layout).filter((other) => rackOf(other) === rackOf(node));
}

export function rackMatesOf(node: NodeId, layout: Layout = 'racks'): readonly NodeId[] {
  return brokersOf(layout).filter((other) => rackOf(other) === rackOf(node));
}

/** Three brokers from `leader` on. Their racks differ. Among twelve brokers, the first two do not probe each other. */
export function replicasFrom(leader: NodeId, layout: Layout): readonly NodeId[] {
  const brokers = brokersOf(layout);
  const distance = layout === 'racks' ? 5 : 1;
  const ring = brokers.flatMap((_, at) => brokers[(brokers.indexOf(leader) + at * distance) % brokers.length] ?? []);
  return ring.filter((node, at) => ring.findIndex((other) => rackOf(other) === rackOf(node)) === at);
}

/** `settings`: more lines, as `key=value`. Each replaces an earlier line with the same key. */
export function nodeProperties(
  node: NodeId,
  logDir: string,
  settings: readonly string[],
  layout: Layout = 'combined',
): string {
  const host = addressOf(node);
  const voters = votersOf(layout);
  const [isBroker, isController] = [brokersOf(layout).includes(node), voters.includes(node)];
  const listeners = Object.entries(LISTENER_PORTS)
    .filter(([name]) => (name === 'CONTROLLER' ? isController : isBroker))
    .map(([name, port]) => `${name}://${host}:${port}`);
  const lines = [
    `process.roles=${[...(isBroker ? ['broker'] : []), ...(isController ? ['controller'] : [])].join()}`,
    `node.id=${node}`,
    ...(layout === 'combined' || layout === 'separate' ? [] : [`broker.rack=${rackOf(node)}`]),
    `log.dirs=${logDir}`,
    `controller.quorum.voters=${voters.map((id) => `${id}@${addressOf(id)}:${LISTENER_PORTS.CONTROLLER}`).join()}`,
    `listeners=${listeners.join()}`,
    `listener.security.protocol.map=${LISTENERS.map((name) => `${name}:PLAINTEXT`).join()}`,
    'controller.listener.names=CONTROLLER',
    'inter.broker.listener.name=REPLICAS',
    `quorate.http.listener=${host}:${HTTP_PORT}`,
    'default.replication.factor=3',
    'min.insync.replicas=2',
    // These let three brokers start quickly on one small host.
    'group.initial.rebalance.delay.ms=0',
    'log.cleaner.dedupe.buffer.size=2097152',
    `offsets.topic.num.partitions=${COORDINATOR_PARTITIONS}`,
    `transaction.state.log.num.partitions=${COORDINATOR_PARTITIONS}`,
    ...settings,
  ];
  const byKey = new Map(lines.map((line) => [line.split('=', 1)[0], line]));
  return `${[...byKey.values()].join('\n')}\n`;
}
