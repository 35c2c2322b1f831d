/** Both ends of a connection, set up by Quorate from a controller's file. They talk as those of `KafkaEnds.java`. */
import type { Socket } from 'node:net';
import { must } from '../../../src/base/assert.ts';
import { caught, messageOf, type QuorateError } from '../../../src/base/error.ts';
import { asksForCertificate, type NodeConfig, type PortConfig } from '../../../src/config/config.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import { tryVoter } from '../../../src/net/kafka/try-voter.ts';
import { type Arrival, Port } from '../../../src/net/port/port.ts';
import { TlsSource } from '../../../src/net/tls/tls-source.ts';
import { Principals } from '../../../src/server/access/principals.ts';
import { ownProblem } from '../../../src/server/runtime/try-certificates.ts';
import type { Result } from './kafka-ends.ts';
import type { NodeFiles } from './node-files.ts';

export const ANONYMOUS = 'User:ANONYMOUS';
const REQUEST = Buffer.from([0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0xff, 0xff]);
const LOOPBACK = '127.0.0.1';

export class QuorateNode {
  readonly #config: NodeConfig;
  readonly #listener: PortConfig;
  readonly #tls: TlsSource;
  #port: Port | null = null;

  /** The error is why Quorate refuses the files. */
  static load({ properties, defaultTrustStore }: NodeFiles): QuorateNode | QuorateError {
    const environment = { KAFKA_OPTS: `-Djavax.net.ssl.trustStore=${defaultTrustStore}` };
    return caught(
      () => new QuorateNode(nodeConfig(loadConfig(properties, { hostname: 'host', environment }).config, 1)),
    );
  }

  private constructor(config: NodeConfig) {
    this.#config = config;
    this.#listener = must(config.ports[0], 'the controller has a listener');
    this.#tls = new TlsSource(this.#listener.security, { reloaded: () => {}, refused: () => {} });
  }

  /** What `adopt` and `doctor` find without any other node. */
  ownProblem(): Promise<string | null> {
    return ownProblem(this.#config, this.#listener, this.#tls.context, false);
  }

  /** What they find at a running voter. No name resolves here, so the host is not checked. */
  async voterProblem(port: number): Promise<string | null> {
    const certificates = { context: this.#tls.context, checkHostName: false };
    const finding = await tryVoter({ address: `${LOOPBACK}:${port}`, certificates, isMutual: false });
    return finding?.hasFailed ? finding.message : null;
  }

  /** Returns the port. */
  async serve(): Promise<number> {
    const principals = new Principals(this.#config.security);
    const kafka = ({ socket, identity: { certificate, certificateProblem } }: Arrival): void => {
      const name = certificate === null ? ANONYMOUS : principals.of(certificate).name;
      // As with a real controller, the request of a rejected client gets no result.
      socket.resume().end(certificateProblem === null ? String(name) : '');
    };
    const mutual = asksForCertificate(this.#listener.security);
    this.#port = await Port.open({
      host: LOOPBACK,
      port: 0,
      tls: this.#tls,
      mutual,
      handlers: { kafka },
      log: () => {},
    });
    return this.#port.number;
  }

  async connect(host: string, port: number): Promise<Result> {
    const ending = new AbortController();
    const channel = new ChannelTls(this.#tls);
    try {
      const plain = await new ChannelTls(null).connect(`${LOOPBACK}:${port}`, ending.signal, () => {});
      const text = await responseOn(await channel.secure(plain, host));
      return text === '' ? { isOk: false, text: 'no response' } : { isOk: true, text };
    } catch (thrown) {
      return { isOk: false, text: messageOf(thrown).trim() };
    } finally {
      ending.abort();
    }
  }

  close(): void {
    this.#port?.close();
    this.#tls.close();
  }
}

function responseOn(socket: Socket): Promise<string> {
  return new Promise((resolve, reject) => {
    socket.once('data', (bytes) => resolve(String(bytes)));
    socket.once('close', () => resolve(''));
    socket.on('error', reject);
    socket.write(REQUEST);
  });
}
