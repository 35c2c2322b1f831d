/** Brokers without processes. They register and send heartbeats in Kafka's protocol, to any kind of controller. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { QuorateError, systemCodeOf } from '../../src/base/error.ts';
import { uuidFromBytes } from '../../src/base/uuid.ts';
import { ChannelTls } from '../../src/net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { CLUSTER_ID } from '../../test/kafka/real/migrating-cluster.ts';

export const PAPER_BROKER_IDS: readonly number[] = [201, 202, 203];
const HEARTBEAT_MS = 2_000;
const RETRY_MS = 100;
const NOT_CONTROLLER = 41;

export function connectTo(address: string, signal: AbortSignal): Promise<OutgoingConnection> {
  return OutgoingConnection.open(new ChannelTls(null), address, 'bench', signal);
}

export class PaperBrokers {
  /** Rejects if a heartbeat fails before the end. */
  readonly failed: Promise<never>;

  /** Resolves when all are unfenced. They send heartbeats until `ended`. */
  static async register(controllers: readonly string[], ended: AbortSignal): Promise<PaperBrokers> {
    // Quorate fences a broker whose port is closed.
    const listener = createServer((socket) => socket.on('error', () => socket.destroy()).resume());
    await once(listener.listen({ host: '127.0.0.1', port: 0, signal: ended }), 'listening');
    const { port } = listener.address() as AddressInfo;
    const epochs = await Promise.all(
      PAPER_BROKER_IDS.map((id) =>
        atLeader(controllers, ended, (leader) => registration(leader, CLUSTER_ID, id, port)),
      ),
    );
    const heartbeats = async (): Promise<void> => {
      for (const [index, { brokerEpoch }] of epochs.entries()) {
        const state = { currentMetadataOffset: Number.MAX_SAFE_INTEGER, wantFence: false, wantShutDown: false };
        const request = { brokerId: PAPER_BROKER_IDS[index] ?? -1, brokerEpoch, ...state };
        await atLeader(controllers, ended, (leader) => leader.request('BrokerHeartbeat', request));
      }
    };
    await heartbeats();
    return new PaperBrokers(heartbeats, ended);
  }

  private constructor(heartbeats: () => Promise<void>, ended: AbortSignal) {
    const run = async (): Promise<void> => {
      while (!ended.aborted) await Promise.all([heartbeats(), sleep(HEARTBEAT_MS)]);
    };
    this.failed = new Promise((_, reject) => run().catch(reject));
    // A failure after the end of the measurement means nothing.
    this.failed.catch(() => undefined);
  }
}

export function registration(
  leader: OutgoingConnection,
  clusterId: string,
  brokerId: number,
  port: number,
): Promise<{ readonly errorCode: number; readonly brokerEpoch: number }> {
  const features = leader.versions.supportedFeatures.map(({ name, minVersion, maxVersion }) => ({
    name,
    minSupportedVersion: minVersion,
    maxSupportedVersion: maxVersion,
  }));
  return leader.request('BrokerRegistration', {
    ...{ brokerId, clusterId, features, rack: null },
    incarnationId: uuidFromBytes(randomBytes(16)),
    listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port, securityProtocol: 0 }],
    logDirs: [uuidFromBytes(randomBytes(16))],
  });
}

/** Sends a request to one controller after the other, until the active one answers. */
async function atLeader<T extends { readonly errorCode: number }>(
  controllers: readonly string[],
  signal: AbortSignal,
  send: (connection: OutgoingConnection) => Promise<T>,
): Promise<T> {
  for (;;) {
    for (const address of controllers) {
      const response = await sendOnce(address, send);
      if (response?.errorCode === 0) return response;
      if (response !== null && response.errorCode !== NOT_CONTROLLER)
        throw new Error(`${address} has answered a broker with the error ${response.errorCode}`);
    }
    await sleep(RETRY_MS, undefined, { signal });
  }
}

/** null: the controller cannot be reached. */
async function sendOnce<T>(address: string, send: (connection: OutgoingConnection) => Promise<T>): Promise<T | null> {
  const done = new AbortController();
  try {
    return await send(await connectTo(address, done.signal));
  } catch (thrown) {
    if (thrown instanceof QuorateError || systemCodeOf(thrown) !== null) return null;
    throw thrown;
  } finally {
    done.abort();
  }
}
