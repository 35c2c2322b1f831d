/** Draws cases with two faults: a hidden one, which does no harm on Kafka, and then a hiccup or a failure. */
import { Draw } from '../../../src/checker/faults/draw.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import type { Failure } from '../failure.ts';
import { brokersOf, votersOf, zoneOf } from '../node-properties.ts';
import { REPLICA_PASSWORD, REPLICA_USER } from '../replica-login.ts';
import { cuts } from '../zone-failures.ts';
import { type Case, type HiddenFault, LASTING_MS, ROLES, type Target } from './cases.ts';
import { type Event, INTERRUPTIONS } from './interruptions.ts';

const MARGIN_MS = 3000;
const NO_LIMIT = 2 ** 31 - 1;
/** Around the time from which Quorate calls a broker sick. */
const HICCUP_MS = [1500, 3000] as const;

/** A broker, by its place in the failure. */
interface Place {
  readonly title: string;
  readonly find: (target: Target) => NodeId;
}

const VICTIM: Place = { title: 'the failing broker', find: ({ node }) => node };
const OTHERS: readonly Place[] = [
  { title: 'its peer', find: ({ peer }) => peer },
  { title: 'a third broker', find: ({ node, peer }) => NODE_IDS.find((id) => id !== node && id !== peer) ?? peer },
];

const HIDDEN_FAULTS: readonly ((draw: Draw) => HiddenFault)[] = [
  (draw) => noNewConnections('a firewall drops new connections to', draw, ['to']),
  // The nodes know each other by their addresses, so this stands for a failed DNS.
  (draw) => noNewConnections('no new connection can be opened by', draw, ['from']),
  (draw) => noNewConnections('the conntrack table is full at', draw, ['to', 'from']),
  () => ({
    title: 'the listener for replicas is at max.connections',
    store: ({ java }, isFaulty) =>
      java.execute('configure-brokers', 'listener.name.replicas.max.connections', isFaulty ? 1 : NO_LIMIT),
  }),
  // An expired certificate has the same effect: a new connection opens, and fails before its first request.
  () => ({
    title: 'the password between the brokers was changed',
    store: ({ java }, isFaulty) => java.execute('password', REPLICA_USER, isFaulty ? 'another' : REPLICA_PASSWORD),
  }),
  (draw) => {
    const { title, find } = draw.pick(OTHERS);
    return {
      title: `${title} is in maintenance`,
      failures: (target) => [{ kind: 'stopped-node', node: find(target) }],
    };
  },
  () => ({ title: 'a firewall keeps the brokers from a standby controller', failures: firewallBeforeStandby }),
];

const CRASHES: readonly Event[] = [
  { title: 'a JVM is killed', failures: ({ node }) => [{ kind: 'killed-jvm', node }] },
  {
    title: 'the active controller is killed',
    role: 'active',
    failures: ({ voter }) => [{ kind: 'killed-node', node: voter }],
  },
];

/** The number alone decides what happens. It needs a layout with controllers in racks. */
export function drawPair(number: number): Case {
  const draw = new Draw(number, 'pair');
  const hiddenFault = draw.pick(HIDDEN_FAULTS)(draw);
  const isHiccup = draw.chance(2);
  const event = draw.pick(isHiccup ? INTERRUPTIONS : [...INTERRUPTIONS, ...CRASHES]);
  return {
    role: draw.pick(ROLES),
    ...event,
    name: `pair-${number}`,
    title: `${hiddenFault.title}, and ${event.title}`,
    hiddenFault,
    drawnMarginMs: MARGIN_MS,
    lengthMs: isHiccup ? draw.between(...HICCUP_MS) : LASTING_MS,
    hasReplicaLogin: true,
    hasFixedCoordinators: true,
    slower: 2,
  };
}

function noNewConnections(words: string, draw: Draw, directions: readonly ('to' | 'from')[]): HiddenFault {
  const { title, find } = draw.pick([VICTIM, ...OTHERS]);
  return {
    title: `${words} ${title}`,
    failures: (target) =>
      directions.map((direction) => ({ kind: 'no-new-connections', node: find(target), direction })),
  };
}

/** The peer's zone never has the active controller. */
function firewallBeforeStandby({ peer, layout }: Target): readonly Failure[] {
  const standby = votersOf(layout).filter((voter) => zoneOf(peer, layout).includes(voter));
  return cuts(standby, brokersOf(layout));
}
