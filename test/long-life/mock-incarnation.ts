/** A mock broker from its start to its end. It registers, follows the log, sends heartbeats and responds to probes. */
import { createServer, type Socket } from 'node:net';
import { randomUuid, type Uuid } from '../../src/base/uuid.ts';
import { systemRandom } from '../../src/client/system-random.ts';
import type { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { mockBroker } from '../brokers/mock-broker.ts';
import { pause } from '../e2e/until.ts';
import { LeaderLink } from './leader-link.ts';
import type { LogPosition } from './log-position.ts';
import { CLUSTER_ID } from './server-process.ts';
import { waitFor } from './wait.ts';

const HEARTBEAT_MS = { usual: 500, whileChanging: 20 };
const DISK = { errorCode: 0, logDir: '/data', topics: [], totalBytes: 2 ** 40, usableBytes: 2 ** 39 };

export interface IncarnationOptions {
  readonly brokerId: number;
  readonly port: number;
  readonly directoryId: Uuid;
  readonly controllers: readonly string[];
  readonly position: LogPosition;
  /** -1: the last one has crashed. */
  readonly previousBrokerEpoch: number;
}

export class MockIncarnation {
  readonly #options: IncarnationOptions;
  readonly #incarnationId = randomUuid(systemRandom);
  readonly #ended = new AbortController();
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer((socket) => this.#accept(socket));
  #brokerEpoch = -1;
  #phase: 'starting' | 'serving' | 'stopping' | 'stopped' = 'starting';
  #isSilent = false;

  constructor(options: IncarnationOptions) {
    const { controllers, position } = options;
    this.#options = options;
    void new LeaderLink(controllers, this.#ended.signal).repeat((leader) => position.fetch(leader));
    void new LeaderLink(controllers, this.#ended.signal).repeat((leader) =>
      this.#brokerEpoch < 0 ? this.#register(leader) : this.#sendHeartbeat(leader),
    );
  }

  untilServing(): Promise<void> {
    return waitFor(() => this.#server.listening, `broker ${this.#options.brokerId} to be unfenced`);
  }

  /** Its port responds no more, but its heartbeats go on. */
  silence(): void {
    this.#isSilent = true;
    for (const socket of this.#sockets) socket.pause();
  }

  /** Carries out a controlled shutdown, and returns the broker's epoch. */
  async shutDown(): Promise<number> {
    this.#phase = 'stopping';
    await waitFor(() => this.#phase === 'stopped', `broker ${this.#options.brokerId} to shut down`);
    return this.#brokerEpoch;
  }

  end(): void {
    this.#ended.abort();
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #accept(socket: Socket): void {
    const { brokerId: nodeId, port } = this.#options;
    this.#sockets.add(socket.on('close', () => this.#sockets.delete(socket)));
    mockBroker({
      Metadata: () => ({ clusterId: CLUSTER_ID, brokers: [{ nodeId, host: '127.0.0.1', port }], topics: [] }),
      DescribeLogDirs: () => ({ results: [DISK] }),
    })(socket);
    if (this.#isSilent) socket.pause();
  }

  async #register(leader: OutgoingConnection): Promise<boolean> {
    const { brokerId, port, directoryId, previousBrokerEpoch } = this.#options;
    const { errorCode, brokerEpoch } = await leader.request('BrokerRegistration', {
      brokerId,
      previousBrokerEpoch,
      clusterId: CLUSTER_ID,
      incarnationId: this.#incarnationId,
      listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port, securityProtocol: 0 }],
      features: leader.versions.supportedFeatures.map(({ name, minVersion, maxVersion }) => ({
        name,
        minSupportedVersion: minVersion,
        maxSupportedVersion: maxVersion,
      })),
      rack: null,
      logDirs: [directoryId],
    });
    this.#brokerEpoch = brokerEpoch;
    return errorCode === 0;
  }

  async #sendHeartbeat(leader: OutgoingConnection): Promise<boolean> {
    const { brokerId, port, position } = this.#options;
    const { errorCode, isFenced, shouldShutDown } = await leader.request('BrokerHeartbeat', {
      brokerId,
      brokerEpoch: this.#brokerEpoch,
      currentMetadataOffset: position.endOffset - 1,
      wantFence: false,
      wantShutDown: this.#phase === 'stopping' || this.#phase === 'stopped',
    });
    if (errorCode !== 0) return false;
    if (shouldShutDown) this.#phase = 'stopped';
    if (this.#phase === 'starting' && !isFenced) {
      this.#phase = 'serving';
      this.#server.listen(port, '127.0.0.1');
    }
    await pause(this.#phase === 'serving' ? HEARTBEAT_MS.usual : HEARTBEAT_MS.whileChanging);
    return true;
  }
}
