/** A server on the loopback that poses as a controller in every protocol, and breaks what its conduct says. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { createSecureContext, TLSSocket } from 'node:tls';
import { APIS } from '../../../src/net/kafka/wire/apis.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { LOOPBACK } from '../generate/values.ts';
import { oddChain, validPem } from '../tls/chains.ts';
import { contextOf } from '../tls/tls-plan.ts';
import { detached, FRAMINGS, Wire } from '../wire.ts';
import type { Conduct } from './conduct.ts';
import { serveFrames } from './frames-server.ts';
import { serveGrpc } from './grpc-server.ts';
import { respondInKafka } from './kafka-responses.ts';
import type { Link } from './link.ts';
import { SaslServer } from './sasl-server.ts';

const VALID = validPem('controller-2');
const VALID_CONTEXT = createSecureContext({ cert: VALID.certificate, key: VALID.key });
/** Node cannot load every drawn chain. */
const MAX_CHAINS = 10;

export class MockServer {
  conduct: Conduct;
  port = 0;
  readonly #server: Server = createServer({ noDelay: true }, (socket) => this.#accept(socket));
  readonly #sockets = new Set<Socket>();
  readonly #hasTls: boolean;

  static async start(conduct: Conduct, hasTls: boolean): Promise<MockServer> {
    const mock = new MockServer(conduct, hasTls);
    await once(mock.#server.listen(0, LOOPBACK), 'listening');
    mock.port = (mock.#server.address() as AddressInfo).port;
    return mock;
  }

  private constructor(conduct: Conduct, hasTls: boolean) {
    this.conduct = conduct;
    this.#hasTls = hasTls;
  }

  get address(): string {
    return `${LOOPBACK}:${this.port}`;
  }

  disconnect(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  async stop(): Promise<void> {
    this.disconnect();
    await once(this.#server.close(), 'close');
  }

  #accept(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on('error', () => socket.destroy()).once('close', () => this.#sockets.delete(socket));
    const [stream, forged] = this.#hasTls ? this.#secure(socket) : [socket, null];
    const link = {
      wire: Wire.of(stream),
      port: this.port,
      conduct: () => this.conduct,
      close: () => void stream.end(),
    };
    // An exception in a mock is a bug of the suite, and ends the run.
    void this.#serve(link, forged);
  }

  /** Returns the connection, and the words for its chain if no client may accept that. */
  #secure(socket: Socket): readonly [TLSSocket, string | null] {
    const { conduct } = this;
    const chains = conduct.tryBreak('TLS', 1) ? MAX_CHAINS : 0;
    let [secureContext, forged] = [VALID_CONTEXT, null as string | null];
    for (let attempt = 0; attempt < chains && secureContext === VALID_CONTEXT; attempt++) {
      const chain = oddChain(conduct.draw, 'server');
      const context = contextOf(chain, { maxVersion: conduct.draw.pick(['TLSv1.2', 'TLSv1.3']) });
      if (context === null) continue;
      [secureContext, forged] = [context, chain.mayBeValid ? null : chain.text];
      conduct.note(`TLS with ${chain.text}`);
    }
    const secured = new TLSSocket(detached(socket), { isServer: true, secureContext, ALPNProtocols: ['h2'] });
    secured.once('secure', () => conduct.depths.add('handshake passed')).on('error', () => socket.destroy());
    return [secured, forged];
  }

  async #serve(link: Link, forged: string | null): Promise<void> {
    const { wire } = link;
    const sasl = new SaslServer();
    while (await wire.until(() => wire.bytes.length >= 4)) {
      const { problems } = this.conduct;
      // A probe asks any server for its versions, only to see that it is alive.
      const isProbe = wire.bytes.length >= 6 && wire.bytes.readInt16BE(4) === APIS.ApiVersions.key;
      if (forged !== null && !isProbe) problems.push({ title: 'it trusts a forged certificate', detail: forged });
      if (sasl.hasWithheldProof) problems.push({ title: 'it trusts a server without the proof of SCRAM', detail: '' });
      const first = wire.bytes.toString('latin1', 0, 4);
      if (first === 'PRI ') return serveGrpc(link);
      if (first === GREETINGS.client || first === GREETINGS.peer) return serveFrames(link);
      const frame = await wire.next(FRAMINGS.kafka);
      if (frame === null) return;
      this.conduct.requestCount++;
      await respondInKafka(frame.subarray(4), link, sasl);
    }
  }
}
