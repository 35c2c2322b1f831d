/** Sends requests to the leader of Kafka's controllers, on several connections, and fetches its committed log. */
import { QuorateError, systemCodeOf } from '../../../../../src/base/error.ts';
import type { OffsetAndEpoch } from '../../../../../src/base/ids.ts';
import { ChannelTls } from '../../../../../src/net/channel/channel-tls.ts';
import { checkBatches } from '../../../../../src/net/kafka/log/checked-batch.ts';
import { fetchRequest, LOG_TOPIC } from '../../../../../src/net/kafka/log/metadata-partition.ts';
import { type DecodedKafkaBatch, readBatches } from '../../../../../src/net/kafka/log/read-batches.ts';
import { OutgoingConnection, type PeerVersions } from '../../../../../src/net/kafka/outgoing-connection.ts';
import { APIS, type ApiName, type RequestFields, type ResponseBody } from '../../../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../../../src/net/kafka/wire/frames.ts';
import { encodePrincipal } from '../../../../../src/net/kafka/wire/principal.ts';
import { pause, TIMEOUT_MS } from '../../../../e2e/until.ts';
import { CLUSTER_ID, VOTER_IDS } from '../run-plan.ts';
import type { Controllers } from './controllers.ts';

/** Kafka handles one request of a connection at a time. With several, one batch gets the records of many requests. */
export const CONNECTIONS = 32;
/** Kafka leaves a request without a response if it cannot write one. */
const RESPONSE_TIMEOUT_MS = 10_000;
export const CLIENT_ID = 'random-log';
const SEARCH_BACKOFF_MS = 100;
const QUORUM = { topics: [{ topicName: LOG_TOPIC, partitions: [{ partitionIndex: 0 }] }] };

type Quorum = ResponseBody<'DescribeQuorum'>['topics'][number]['partitions'][number];

export class LeaderClient {
  readonly id: number;
  readonly #epoch: number;
  readonly #connections: readonly OutgoingConnection[];
  #sent = 0;

  /** Waits until a controller leads. */
  static async find(controllers: Controllers): Promise<LeaderClient> {
    for (const deadline = performance.now() + TIMEOUT_MS; performance.now() < deadline;) {
      controllers.checkRunning();
      for (const id of VOTER_IDS) {
        const client = await unlessDisconnected(LeaderClient.#connect(controllers.addressOf(id)));
        if (client !== null) return client;
      }
      await pause(SEARCH_BACKOFF_MS);
    }
    throw new Error(`none of Kafka's controllers leads after ${TIMEOUT_MS} ms`);
  }

  /** null: this controller does not lead. */
  static async #connect(address: string): Promise<LeaderClient | null> {
    const open = (): Promise<OutgoingConnection> =>
      OutgoingConnection.open(new ChannelTls(null), address, CLIENT_ID, new AbortController().signal);
    const first = await open();
    const quorum = quorumIn(await first.request('DescribeQuorum', QUORUM));
    if (quorum !== null)
      return new LeaderClient(quorum, [first, ...(await Promise.all(Array.from({ length: CONNECTIONS - 1 }, open)))]);
    first.close();
    return null;
  }

  private constructor({ leaderId, leaderEpoch }: Quorum, connections: readonly OutgoingConnection[]) {
    this.id = leaderId;
    this.#epoch = leaderEpoch;
    this.#connections = connections;
  }

  get isConnected(): boolean {
    return this.#connections.every(({ isUsable }) => isUsable);
  }

  get supportedFeatures(): PeerVersions['supportedFeatures'] {
    return this.#next().versions.supportedFeatures;
  }

  send<A extends ApiName>(api: A, body: RequestFields<A>): Promise<ResponseBody<A>> {
    const connection = this.#next();
    const timer = setTimeout(() => connection.close(), RESPONSE_TIMEOUT_MS);
    return connection.request(api, body).finally(() => clearTimeout(timer));
  }

  /** Sends a request as a broker does for a user who has logged in. null: the envelope was rejected. */
  async forward<A extends ApiName>(user: string, api: A, body: RequestFields<A>): Promise<ResponseBody<A> | null> {
    const version = APIS[api].versions[1];
    const { responseData } = await this.send('Envelope', {
      requestData: encodeRequest(api, version, 1, CLIENT_ID, body),
      requestPrincipal: encodePrincipal({ type: 'User', name: user, tokenAuthenticated: false }),
      clientHostAddress: Uint8Array.of(127, 0, 0, 1),
    });
    return responseData === null || responseData.length === 0 ? null : decodeResponse(api, version, responseData).body;
  }

  /** The committed batches after `end`. null: this controller does not lead any more. */
  async fetch(end: OffsetAndEpoch): Promise<readonly DecodedKafkaBatch[] | null> {
    const fetcher = { clusterId: CLUSTER_ID, self: null, epoch: this.#epoch, maxBytes: 2 ** 23 };
    const partition = (await this.send('Fetch', fetchRequest(fetcher, end, null, 0))).responses[0]?.partitions[0];
    if (partition?.errorCode !== 0) return null;
    const batches = checkBatches(partition.records ?? new Uint8Array());
    if (typeof batches === 'string') throw new Error(`Kafka has sent a damaged batch: ${batches}`);
    return batches.flatMap(({ endOffset, bytes }) => (endOffset <= partition.highWatermark ? readBatches(bytes) : []));
  }

  /** Whether every voter has the log up to this offset. */
  async haveAllVoters(offset: number): Promise<boolean> {
    const quorum = quorumIn(await this.send('DescribeQuorum', QUORUM));
    return quorum?.currentVoters.every(({ logEndOffset }) => logEndOffset >= offset) ?? false;
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
  }

  #next(): OutgoingConnection {
    return this.#connections[this.#sent++ % CONNECTIONS] as OutgoingConnection;
  }
}

/** null: the connection has ended, as it does when a controller stops. */
export async function unlessDisconnected<T>(exchange: Promise<T>): Promise<T | null> {
  try {
    return await exchange;
  } catch (thrown) {
    if (thrown instanceof QuorateError ? thrown.code === 'UNREACHABLE' : systemCodeOf(thrown) !== null) return null;
    throw thrown;
  }
}

function quorumIn({ topics }: ResponseBody<'DescribeQuorum'>): Quorum | null {
  const quorum = topics[0]?.partitions[0];
  return quorum?.errorCode === 0 ? quorum : null;
}
