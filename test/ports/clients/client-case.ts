/** One connection to a node: TLS, a login, and requests in one protocol. One of these layers breaks a rule or two. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { Draw } from '../generate/draw.ts';
import { HIDDEN, LOOPBACK, shown } from '../generate/values.ts';
import type { Depth, Outcome, Problem, Protocol } from '../subject.ts';
import { drawTlsPlan } from '../tls/tls-plan.ts';
import { Wire } from '../wire.ts';
import { framesScript } from './frames.ts';
import { grpcScript } from './grpc.ts';
import { httpScript } from './http.ts';
import { kafkaScript } from './kafka.ts';
import { Login, type Mechanism, USER, wrongCredentials } from './sasl.ts';
import { awaitResponses, deliver, disordered, PACES, type Standing } from './script.ts';

const SCRIPTS = { Kafka: kafkaScript, gRPC: grpcScript, frames: framesScript, HTTP: httpScript } as const;
export type Spoken = keyof typeof SCRIPTS;
export const OFFERED = { Kafka: null, gRPC: 'h2', frames: 'h2', HTTP: 'http/1.1' } as const;
const ENDS = [
  'closes',
  'closes',
  'closes',
  'closes',
  'resets',
  'closes at once',
  'resets at once',
  'half-closes',
] as const;
/** Limits for each address must not hit the second client. Only Linux has further loopback addresses by default. */
const SOURCE = process.platform === 'linux' ? '127.0.0.2' : LOOPBACK;

/** The ports of a node, and how they are protected. */
export interface Listeners {
  readonly port: number;
  readonly httpPort: number;
  readonly protocols: readonly Protocol[];
  /** Empty: clients are known by their certificates. */
  readonly mechanisms: readonly Mechanism[];
  readonly access: Standing['access'];
}

export async function runClientCase(draw: Draw, listeners: Listeners): Promise<Outcome> {
  const { port, httpPort, protocols, mechanisms, access } = listeners;
  const protocol = draw.pick(protocols);
  const carried = protocols.filter((name): name is Spoken => name in SCRIPTS);
  const spoken = protocol in SCRIPTS ? (protocol as Spoken) : draw.pick(carried);
  const isHttp = spoken === 'HTTP';
  const tls = protocols.includes('TLS') ? drawTlsPlan(draw, OFFERED[spoken], protocol === 'TLS') : null;
  const hasPassword = mechanisms.length > 0 && (protocol === 'SASL' || draw.chance(0.8));
  const hasSecondLogin = protocol === 'SASL' && draw.chance(0.3);
  const flawedLogins = hasSecondLogin ? [false, draw.chance(0.8)] : [protocol === 'SASL'];
  const logins = hasPassword && !isHttp ? flawedLogins.map((isBroken) => new Login(draw, mechanisms, isBroken)) : [];
  const basic = protocol === 'SASL' ? wrongCredentials(draw) : USER;
  const credentials = Buffer.from(`${basic.name}:${basic.password}`.slice(0, 5000)).toString('base64');
  const authorization = hasPassword && isHttp ? `Basic ${credentials}` : null;
  const hasUsersPassword = (authorization !== null && basic === USER) || logins.some((login) => login.mayBeUser);
  const mayBeUser = mechanisms.length > 0 ? hasUsersPassword : (tls?.mayBeUser ?? false);

  const breaks = protocol === spoken ? draw.pick([0, 1, 1, 1, 2, 2]) : 0;
  const script = SCRIPTS[spoken]({ draw, port, breaks, authorization });
  const isDisordered = protocol === spoken && breaks < 2 && draw.chance(0.35);
  const sent = isDisordered ? disordered(draw, script.steps) : script.steps;
  const [pace, end] = [draw.pick(PACES), draw.pick(ENDS)];

  const steps = [...(tls?.steps ?? [])];
  const depths: Depth[] = [];
  const socket = connect({ host: LOOPBACK, port: isHttp ? httpPort : port, localAddress: SOURCE, noDelay: true });
  try {
    const wire = (await hasConnected(socket)) ? await (tls?.open(socket) ?? Wire.of(socket)) : null;
    if (wire === null) return { protocol, steps, depths, problems: [] };
    if (tls !== null) depths.push('handshake passed');
    for (const login of logins) if (await login.run(wire, steps)) depths.push('logged in');
    steps.push(`${spoken}, ${pace}:`, ...sent.map(({ text }) => `  ${text}`), `the client ${end}`);
    await deliver(wire, sent, pace);
    if (end === 'half-closes') socket.end();
    if (!end.endsWith('at once'))
      await awaitResponses(wire, script, breaks === 0 && !isDisordered && spoken === protocol);
    if (script.countResponses(wire.bytes) > 0) depths.push('got a response');
    const grants = script.grantsIn(wire.bytes, { mayBeUser, access }, sent);
    return { protocol, steps, depths, problems: problemsOf(protocol, spoken, grants, Buffer.concat(wire.history)) };
  } finally {
    if (end.startsWith('resets') && socket.readyState === 'open') socket.resetAndDestroy();
    else socket.destroySoon();
  }
}

/** A node that has ended refuses the connection, which the next check reports. */
function hasConnected(socket: Socket): Promise<boolean> {
  socket.on('error', () => socket.destroy());
  return once(socket, 'connect').then(
    () => true,
    () => false,
  );
}

function problemsOf(broken: Protocol, spoken: Spoken, grants: readonly string[], received: Buffer): readonly Problem[] {
  // If the fault is below the requests, it does not matter which of them has shown it.
  const titleOf = (grant: string): string =>
    broken === spoken ? `${spoken} grants ${grant.split(' ')[0]}` : `a case of ${broken} gets a permission`;
  const problems = grants.map((grant) => ({ title: titleOf(grant), detail: grant }));
  const at = received.indexOf(HIDDEN);
  if (at < 0) return problems;
  const detail = shown(received.toString('latin1', Math.max(0, at - 100), at + 100));
  return [...problems, { title: `a case of ${broken} sees a secret or a hidden name`, detail }];
}
