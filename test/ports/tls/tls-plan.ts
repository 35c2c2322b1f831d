/** How a client begins a connection to a port with TLS: its handshakes, their certificates, and what is wrong. */
import type { Socket } from 'node:net';
import { connect, createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { systemCodeOf } from '../../../src/base/error.ts';
import { NOTHING } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { detached, SOUND_WAIT_MS, Wire } from '../wire.ts';
import { type Chain, certificatePem, keyPem, oddChain, soundChain } from './chains.ts';
import { breakHello, usualHello } from './client-hello.ts';
import { drawMessageBreak, type HandshakePlan, shakeHands } from './handshake.ts';
import { Records } from './records.ts';

export interface TlsPlan {
  readonly steps: readonly string[];
  /** Whether one of its certificates may be that of the user without permissions. */
  readonly mayBeUser: boolean;
  /** null: the first handshake has failed. */
  open(socket: Socket): Promise<Wire | null>;
}

/** null: Node cannot load that chain. */
export function contextOf(chain: Chain | null, options: SecureContextOptions = {}): SecureContext | null {
  const files = chain && { cert: chain.certificates.map(certificatePem).join(''), key: keyPem(chain.key) };
  try {
    return createSecureContext({ ...files, ciphers: 'DEFAULT:@SECLEVEL=0', ...options });
  } catch (thrown) {
    if (thrown instanceof Error && ('library' in thrown || systemCodeOf(thrown)?.startsWith('ERR_OSSL'))) return null;
    throw thrown;
  }
}

/** `protocol`: the one to offer by ALPN. With `isBroken`, TLS itself is what the case tests. */
export function drawTlsPlan(draw: Draw, protocol: string | null, isBroken: boolean): TlsPlan {
  const flaw = isBroken ? draw.pick(['chain', 'chain', 'chain', 'hello', 'message', 'second', 'second']) : null;
  const chain = flaw === 'chain' ? oddChain(draw, 'client') : draw.chance(0.75) ? soundChain(draw) : null;
  const mayBeUser = chain?.mayBeValid ?? false;
  const presented = chain?.text ?? 'no certificate';
  const context = (flaw === null || flaw === 'chain') && draw.chance(0.5) ? contextOf(chain) : null;
  if (context !== null)
    return { steps: [`TLS 1.3 with ${presented}`], mayBeUser, open: (socket) => openInNode(socket, context, protocol) };

  const steps = [`TLS 1.2 with ${presented}`];
  const broken = flaw === 'message' ? drawMessageBreak(draw) : null;
  const first: HandshakePlan = { hello: usualHello(protocol), chain, broken };
  if (broken !== null) steps.push(broken.text);
  if (flaw === 'hello') steps.push(`ClientHello has ${breakHello(draw, first.hello)}`);
  const further = (flaw === 'second' ? draw.some(1, 2, () => drawFurther(draw, protocol)) : []).map((plan) => {
    steps.push(
      `another handshake with ${plan.chain?.text ?? 'no certificate'}`,
      ...(plan.broken ? [plan.broken.text] : []),
    );
    return plan;
  });
  return {
    steps,
    mayBeUser: mayBeUser || further.some((plan) => plan.chain?.mayBeValid),
    async open(socket) {
      const records = new Records(Wire.of(socket));
      let finished = await shakeHands(records, first, NOTHING);
      if (finished === null) return null;
      for (const plan of further) finished &&= await shakeHands(records, plan, finished);
      return records.data;
    },
  };
}

function drawFurther(draw: Draw, protocol: string | null): HandshakePlan {
  const chain = draw.chance(0.9) ? oddChain(draw, 'client') : null;
  return { hello: usualHello(protocol), chain, broken: draw.chance(0.1) ? drawMessageBreak(draw) : null };
}

function openInNode(socket: Socket, secureContext: SecureContext, protocol: string | null): Promise<Wire | null> {
  const offer = protocol === null ? {} : { ALPNProtocols: [protocol] };
  const secured = connect({ socket: detached(socket), secureContext, rejectUnauthorized: false, ...offer });
  const wire = Wire.of(secured);
  socket.setTimeout(SOUND_WAIT_MS, () => socket.destroy());
  return new Promise((resolve) => {
    secured.once('secureConnect', () => resolve(wire)).once('close', () => resolve(null));
  });
}
