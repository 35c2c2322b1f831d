/** The connections of one costly case. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import { must } from '../../../src/base/assert.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import type { Listeners } from '../clients/client-case.ts';
import { sized } from '../generate/bytes.ts';
import type { Draw } from '../generate/draw.ts';
import { LOOPBACK } from '../generate/values.ts';
import type { Depth, Protocol } from '../subject.ts';
import { type Chain, soundChain } from '../tls/chains.ts';
import { contextOf } from '../tls/tls-plan.ts';
import { SUITE, Tls13 } from '../tls/tls13.ts';
import { FRAMINGS, type Wire } from '../wire.ts';

/** A request that needs no login. Its response shows that the node has got through all that was sent before. */
export const PING: Buffer = sized(
  4,
  encodeRequest('ApiVersions', 0, 1, 'ports', { clientSoftwareName: '', clientSoftwareVersion: '' }),
);

const SILENCE_MS = 200;

export interface Plan {
  /** What the case does, in words. */
  readonly text: string;
  readonly protocol: Protocol;
  readonly connections: number;
  /** Runs for each connection. It must end when the connection does. */
  run(visit: Visit, index: number): Promise<void>;
}

export type DrawPlan = (draw: Draw, listeners: Listeners) => Plan;

/** `group`: the only one to offer for the key exchange. */
export function tls13Context(chain: Chain | null, group = 'X25519'): SecureContext {
  const options = { ciphers: `${SUITE}:DEFAULT:@SECLEVEL=0`, minVersion: 'TLSv1.3', ecdhCurve: group } as const;
  return must(contextOf(chain, options), 'Node cannot load the chain or the group');
}

/** With the certificate of the user without permissions, or with none. */
export function usualContext(draw: Draw, hasCertificate: boolean): SecureContext {
  return tls13Context(hasCertificate ? soundChain(draw) : null);
}

/** One connection. */
export class Visit {
  readonly depths: Set<Depth> = new Set();
  /** Lets the time of the case begin again, because the client itself has used it up. */
  readonly extendCase: () => void;
  readonly #listeners: Listeners;
  readonly #address: string;
  #socket: Socket | null = null;

  /** `address`: its own, on the loopback. */
  constructor(listeners: Listeners, address: string, extendCase: () => void) {
    this.extendCase = extendCase;
    this.#listeners = listeners;
    this.#address = address;
  }

  /** null: the node has refused it. */
  async connect(isHttp = false): Promise<Socket | null> {
    const port = isHttp ? this.#listeners.httpPort : this.#listeners.port;
    const socket = connect({ host: LOOPBACK, port, localAddress: this.#address, noDelay: true });
    this.#socket = socket.on('error', () => socket.destroy());
    await Promise.race([once(socket, 'connect'), once(socket, 'close')]).catch(() => undefined);
    return socket.destroyed ? null : socket;
  }

  /** null: the handshake has failed. */
  async secure(context: SecureContext, protocol: 'h2' | 'http/1.1' | null = null): Promise<Tls13 | null> {
    const socket = await this.connect(protocol === 'http/1.1');
    const tls = socket && (await Tls13.open(socket, context, protocol));
    if (tls !== null) this.depths.add('handshake passed');
    return tls;
  }

  write(bytes: Buffer): void {
    if (this.#socket?.writable === true) this.#socket.write(bytes);
  }

  async awaitResponse(wire: Wire): Promise<void> {
    if (await wire.until(() => wire.bytes.length > 0)) this.depths.add('got a response');
  }

  /** Reads responses for as long as they keep coming. */
  async awaitSilence(wire: Wire): Promise<void> {
    while (await wire.until(() => wire.bytes.length > 0, SILENCE_MS)) wire.take(wire.bytes.length);
  }

  /** Sends the first message of a login. Returns the server's next one; null: it has refused. */
  async beginLogin(wire: Wire, mechanism: string, authBytes: Buffer): Promise<Uint8Array | null> {
    wire.send(sized(4, encodeRequest('SaslHandshake', 1, 1, 'ports', { mechanism })));
    if ((await wire.next(FRAMINGS.kafka)) === null) return null;
    wire.send(sized(4, encodeRequest('SaslAuthenticate', 1, 2, 'ports', { authBytes })));
    const frame = await wire.next(FRAMINGS.kafka);
    if (frame === null) return null;
    const { body } = decodeResponse('SaslAuthenticate', 1, frame.subarray(4));
    return body.errorCode === 0 ? body.authBytes : null;
  }

  /** With a reset, so that the node gets nothing further from the buffers of this machine. */
  end(): void {
    if (this.#socket?.readyState === 'open') this.#socket.resetAndDestroy();
    else this.#socket?.destroy();
  }
}
