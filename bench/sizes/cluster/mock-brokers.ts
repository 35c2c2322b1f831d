/** Brokers without data. They register and send heartbeats in Kafka's protocol, and report disks, logs and configs. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { extname } from 'node:path';
import { Worker } from 'node:worker_threads';
import { must } from '../../../src/base/assert.ts';
import { newUuid } from '../../../src/embedded/new-uuid.ts';
import type { OutgoingConnection } from '../../../src/net/kafka/outgoing-connection.ts';
import type { RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import { mockBroker } from '../../../test/brokers/mock-broker.ts';
import { listOf } from '../shapes.ts';
import { bytesOf, handlersOf, type MockBroker } from './broker-responses.ts';
import type { HeartbeatOrder } from './heartbeat-thread.ts';
import type { Quorum } from './leader.ts';
import type { MetadataCopy } from './metadata-copy.ts';

export const FIRST_BROKER_ID = 101;
/** One broker sends heartbeats far more often than Kafka's, so that no delay of the controller goes unnoticed. */
const HEARTBEAT_MS = { usual: 2_000, frequent: 20 };
const FREQUENT_SENDER_ID = FIRST_BROKER_ID + 1;

export class MockBrokers {
  readonly all: MockBroker[] = [];
  readonly #copy: MetadataCopy;
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  readonly #thread: Worker;
  readonly #waiting = new Map<number, (waitMs: number) => void>();
  #orders = 0;

  constructor({ addresses, isSecure }: Quorum, copy: MetadataCopy) {
    this.#copy = copy;
    const file = new URL(`heartbeat-thread${extname(import.meta.url)}`, import.meta.url);
    this.#thread = new Worker(file, { workerData: { addresses, isSecure } satisfies Quorum });
    this.#thread.on('message', ({ number, waitMs }: { readonly number: number; readonly waitMs: number }) => {
      this.#waiting.get(number)?.(waitMs);
      this.#waiting.delete(number);
    });
  }

  get(id: number): MockBroker {
    return must(this.all[id - FIRST_BROKER_ID], `there is a broker ${id}`);
  }

  /** Opens the port of another broker, which is not registered yet. */
  async add(rack: string, diskCount: number): Promise<MockBroker> {
    const server = createServer();
    this.#servers.push(server);
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const disks = listOf(diskCount, (n) => ({ id: newUuid(), path: `/data/disk-${n}`, replicas: new Map(), bytes: 0 }));
    const { port } = server.address() as AddressInfo;
    const broker: MockBroker = { id: FIRST_BROKER_ID + this.all.length, rack, port, disks, epoch: -1 };
    this.all.push(broker);
    server.on('connection', mockBroker(handlersOf(broker, this.all, this.#copy)));
    server.on('connection', (socket) => this.#sockets.add(socket.on('close', () => this.#sockets.delete(socket))));
    return broker;
  }

  /** Spreads each broker's replicas over its disks. */
  placeReplicas(): void {
    const counts = new Map<number, number>();
    for (const disk of this.all.flatMap(({ disks }) => disks)) {
      disk.replicas.clear();
      disk.bytes = 0;
    }
    for (const partition of this.#copy.partitionsWhere(() => true)) {
      for (const id of partition.replicas) {
        const [{ disks }, count] = [this.get(id), counts.get(id) ?? 0];
        const disk = must(disks[count % disks.length], 'each broker has a disk');
        disk.replicas.getOrInsertComputed(partition.topic.name, () => []).push(partition);
        disk.bytes += bytesOf(partition);
        counts.set(id, count + 1);
      }
    }
  }

  async startHeartbeats(broker: MockBroker): Promise<void> {
    const intervalMs = broker.id === FREQUENT_SENDER_ID ? HEARTBEAT_MS.frequent : HEARTBEAT_MS.usual;
    await this.order({ kind: 'start', heartbeat: heartbeatOf(broker), intervalMs });
  }

  order(order: HeartbeatOrder): Promise<number> {
    const number = ++this.#orders;
    this.#thread.postMessage({ number, order });
    return new Promise((resolve) => this.#waiting.set(number, resolve));
  }

  async destroy(): Promise<void> {
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets) socket.destroy();
    await this.#thread.terminate();
  }
}

export function registrationOf(
  { id, rack, port, disks }: MockBroker,
  clusterId: string,
  { versions }: OutgoingConnection,
): RequestFields<'BrokerRegistration'> {
  return {
    ...{ brokerId: id, clusterId, rack, incarnationId: newUuid() },
    listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port, securityProtocol: 0 }],
    logDirs: disks.map((disk) => disk.id),
    features: versions.supportedFeatures.map(({ name, minVersion, maxVersion }) => ({
      name,
      minSupportedVersion: minVersion,
      maxSupportedVersion: maxVersion,
    })),
  };
}

/** The broker says that it has all records. */
export function heartbeatOf({ id, epoch }: MockBroker): RequestFields<'BrokerHeartbeat'> {
  return { brokerId: id, brokerEpoch: epoch, currentMetadataOffset: 2 ** 50, wantFence: false, wantShutDown: false };
}
