import { expect } from 'vitest';
import { randomUuid } from '../../../src/base/uuid.ts';
import type { ApiName, RequestFields, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import type { OwnNode } from '../../../src/server/kafka/own-node.ts';
import { CLUSTER_ID, type SmallCluster } from '../../engine/driver/small-cluster.ts';
import { describeState } from '../../metadata/describe-state.ts';
import { LogClient, type LogClientOptions } from '../../sim/kafka/log-client.ts';
import { ownNode } from './own-node.ts';
import { ServedConnection } from './served-connection.ts';

const RETRY_MS = 50;
const ROUND_TRIP_MS = 1;
/** One connection with a controller of a small cluster. `release`: the broker's Kafka version; '': it reports none. */
export class TestConnection extends ServedConnection {
  constructor(cluster: SmallCluster, node: number, release = '', own: OwnNode = ownNode()) {
    super(cluster.driver(node), cluster.turns, release, own);
  }
}

/** Sends one request, and waits for the response. */
export function ask<A extends ApiName>(
  cluster: SmallCluster,
  api: A,
  version: number,
  fields: RequestFields<A>,
  node?: number,
  own?: OwnNode,
): ResponseBody<A> {
  cluster.until('a leader', () => cluster.leader !== null);
  const connection = new TestConnection(cluster, node ?? cluster.leader ?? 0, '', own);
  const responses: (Uint8Array | null)[] = [];
  connection.send(encodeRequest(api, version, 7, 'test', fields), (frame) => responses.push(frame));
  cluster.until(`an answer to ${api}`, () => responses.length > 0);
  connection.close();
  const [frame] = responses;
  if (frame === null || frame === undefined) throw new Error(`${api}: the connection was closed`);
  return decodeResponse(api, version, frame).body;
}

/** A broker that fetches continuously, as real ones do. */
export class FollowingBroker {
  readonly client: LogClient;
  #cluster: SmallCluster;
  #connection: { readonly node: number; readonly link: TestConnection } | null = null;
  #isStopped = false;
  /** The number of responses that it has processed. */
  responses = 0;
  largestResponseBytes = 0;
  /** Stops after this many responses, as if the connection had broken there. */
  pauseAfter: number = Number.POSITIVE_INFINITY;

  constructor(cluster: SmallCluster, options: Partial<LogClientOptions> = {}) {
    this.#cluster = cluster;
    this.client = new LogClient({
      brokerId: 101,
      clusterId: CLUSTER_ID,
      fetchVersion: 18,
      maxBytes: 1 << 20,
      ...options,
    });
    this.#ask();
  }

  /** Breaks the connection. The broker reconnects to the same leader and keeps its state. */
  reconnect(): void {
    this.#close();
    this.#isStopped = false;
    this.#ask();
  }

  /** Its controllers have another log now, under the same cluster id. */
  moveTo(cluster: SmallCluster): void {
    this.#disconnect();
    this.#cluster = cluster;
    this.#ask();
  }

  restart(): void {
    this.#close();
    this.client.restart();
    this.#isStopped = false;
    this.#ask();
  }

  stop(): void {
    this.#isStopped = true;
    this.#close();
  }

  /** Runs until the broker has the whole stable log. */
  catchUp(): void {
    const end = (): number | null => this.#cluster.driver(this.#cluster.leader ?? 0).status().highWatermark;
    this.#cluster.until('a leader', () => this.#cluster.leader !== null);
    this.#cluster.until(`broker ${this.client.options.brokerId} has caught up`, () => this.client.logEnd === end());
  }

  /** The broker's metadata and the leader's. */
  images(): readonly [unknown, unknown] {
    this.catchUp();
    const { state } = this.#cluster.driver(this.#cluster.leader ?? 0).inspect();
    return [this.client.image.describe(), describeState(state)];
  }

  #close(): void {
    this.#connection?.link.close();
    this.#connection = null;
  }

  /** There is no response, so it looks for the leader again. */
  #disconnect(): void {
    this.#close();
    this.client.disconnected();
  }

  #ask(): void {
    if (this.#isStopped) return;
    const link = this.#link();
    if (link === null) {
      this.#later();
      return;
    }
    link.send(this.client.nextRequest(), (frame) => {
      if (frame === null) {
        this.#disconnect();
        this.#later();
        return;
      }
      this.client.handleResponse(frame);
      this.responses++;
      this.largestResponseBytes = Math.max(this.largestResponseBytes, frame.length);
      if (this.responses >= this.pauseAfter) this.stop();
      else this.#cluster.turns.after(ROUND_TRIP_MS, () => this.#ask());
    });
  }

  #later(): void {
    this.#cluster.turns.after(RETRY_MS, () => this.#ask());
  }

  /** Connects to the known leader, or else to any controller; null: none is reachable. */
  #link(): TestConnection | null {
    const { nodes } = this.#cluster;
    const ids = [...nodes.keys()];
    const node = this.client.leaderId ?? ids[this.responses % Math.max(1, ids.length)];
    if (node === undefined || !nodes.has(node)) {
      this.#disconnect();
      return null;
    }
    if (this.#connection?.node !== node) {
      this.#connection?.link.close();
      this.#connection = { node, link: new TestConnection(this.#cluster, node) };
    }
    return this.#connection.link;
  }
}

export function registration(
  cluster: SmallCluster,
  brokerId: number,
  clusterId = CLUSTER_ID,
): RequestFields<'BrokerRegistration'> {
  return {
    brokerId,
    clusterId,
    incarnationId: randomUuid(cluster.random),
    listeners: [{ name: 'PLAINTEXT', host: 'localhost', port: 9092, securityProtocol: 0 }],
    features: [
      { name: 'metadata.version', minSupportedVersion: 1, maxSupportedVersion: 25 },
      { name: 'kraft.version', minSupportedVersion: 0, maxSupportedVersion: 1 },
    ],
    rack: null,
    logDirs: [randomUuid(cluster.random)],
  };
}

/** Registers a Kafka broker and gives its epoch. */
export function register(cluster: SmallCluster, brokerId: number): number {
  const { errorCode, brokerEpoch } = ask(cluster, 'BrokerRegistration', 4, registration(cluster, brokerId));
  expect(errorCode).toBe(0);
  return brokerEpoch;
}

export function unfence(cluster: SmallCluster, brokerId: number): number {
  const brokerEpoch = register(cluster, brokerId);
  const response = ask(cluster, 'BrokerHeartbeat', 1, {
    brokerId,
    brokerEpoch,
    currentMetadataOffset: brokerEpoch + 100,
    wantFence: false,
    wantShutDown: false,
    offlineLogDirs: [],
  });
  expect(response).toMatchObject({ errorCode: 0, isFenced: false });
  return brokerEpoch;
}
