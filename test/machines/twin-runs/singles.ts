/** Draws cases with one fault that Kafka sits out, because it is over before a session ends. */
import { must } from '../../../src/base/assert.ts';
import { Draw } from '../../../src/checker/faults/draw.ts';
import type { Failure } from '../failure.ts';
import { LISTENER_PORTS, nodesOfLayout } from '../node-properties.ts';
import { cuts } from '../zone-failures.ts';
import { type Case, ROLES, type Target } from './cases.ts';
import { type Event, INTERRUPTIONS } from './interruptions.ts';
import { BUSY_IDEMPOTENT, BUSY_MIXED, type Load } from './loads.ts';

const MARGIN_MS = 1000;
/**
 * Quorate calls a broker sick after 3 s, and a session can end after 7 s. TCP repeats a lost packet after about 3.3 s
 * and 6.5 s. If a fault ended near one of those times, chance would decide which twin waits for 3 s longer.
 */
const LENGTH_MS = [4000, 5500] as const;

const FAULTS: readonly Event[] = [
  ...INTERRUPTIONS,
  { title: 'a machine pauses', failures: pausedMachine },
  { title: 'a device hangs', failures: ({ node }) => [{ kind: 'hung-device', node }] },
  blockedPort('replicas', LISTENER_PORTS.REPLICAS),
  blockedPort('clients', LISTENER_PORTS.CLIENTS),
];

const APPLICATIONS: readonly { readonly title: string; readonly loads: readonly Load[] }[] = [
  { title: 'every acks', loads: BUSY_MIXED },
  { title: 'only idempotent producers', loads: BUSY_IDEMPOTENT },
  {
    title: 'every acks and two replicas',
    loads: BUSY_MIXED.map((load) => ({ ...load, replicas: 2, topicConfigs: ['min.insync.replicas=1'] })),
  },
];

/** The number alone decides what happens. Ten numbers in a row have each fault once, and share a cluster. */
export function drawSingle(number: number): Case {
  const group = Math.floor((number - 1) / FAULTS.length);
  const applications = must(APPLICATIONS[group % APPLICATIONS.length], 'the number is positive');
  const faults = new Draw(group, 'group of singles').shuffled(FAULTS);
  const fault = must(faults[(number - 1) % FAULTS.length], 'the number is positive');
  const draw = new Draw(number, 'single');
  return {
    role: draw.pick(ROLES),
    ...fault,
    name: `single-${number}`,
    title: `${fault.title}, with ${applications.title}`,
    lengthMs: draw.between(...LENGTH_MS),
    drawnMarginMs: MARGIN_MS,
    moreLoads: applications.loads,
    device: 'ext4',
    hasFixedCoordinators: true,
  };
}

/** Its kernel acknowledges no packet either. */
function pausedMachine({ node, layout }: Target): readonly Failure[] {
  const others = nodesOfLayout(layout).filter((other) => other !== node);
  return [{ kind: 'frozen-jvm', node }, { kind: 'frozen-program', node }, ...cuts([node], [...others, 'clients'])];
}

function blockedPort(users: string, port: number): Event {
  return { title: `the port for ${users} is blocked`, failures: ({ node }) => [{ kind: 'blocked-port', node, port }] };
}
