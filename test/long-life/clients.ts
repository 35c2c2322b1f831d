/** Clients of each protocol that connect to a controller, use it, and leave. Some leave in the middle of a stream. */
import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { AdminClient } from '../../src/client/admin-client.ts';
import { ChannelTls } from '../../src/net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { LASTING_TOPIC } from './changes.ts';
import type { ServerProcess } from './server-process.ts';

const PATHS = [
  '/metrics',
  '/api/overview',
  '/api/quorum',
  '/api/brokers',
  '/api/topics',
  `/api/topics/${LASTING_TOPIC}`,
  '/api/jobs',
  '/api/elections',
  '/api/audit',
  '/api/log',
  '/api/kafka/disks/1',
];
/** The first bytes of a client that then goes away: frames, HTTP/2 and Kafka's protocol. */
const BEGINNINGS = ['', 'QPC1\0\0', 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n', '\0\0\0\x40\0\x12'];

type Client = (node: ServerProcess, round: number) => Promise<void>;

export const CLIENTS: Readonly<Record<string, Client>> = {
  async 'frames and gRPC'({ address }, round) {
    const admin = AdminClient.connect({ bootstrap: [address], systemUser: `operator-${round}` });
    try {
      await admin.checkHealth();
      for await (const _ of admin.follow({ fromBeginning: true })) break;
    } finally {
      await admin.close();
    }
  },
  async "Kafka's protocol"({ address }, round) {
    const done = new AbortController();
    try {
      const connection = await OutgoingConnection.open(new ChannelTls(null), address, `client-${round}`, done.signal);
      await connection.request('DescribeCluster', { endpointType: 2 });
    } finally {
      done.abort();
    }
  },
  async HTTP({ url }, round) {
    await text(await open(`${url}${PATHS[round % PATHS.length]}`));
  },
  async 'the events of the console'({ url }) {
    for await (const _ of await open(`${url}/api/events`)) break;
  },
  'half a request': ({ address }, round) => leaveEarly(address, round),
};

export async function leaveEarly(address: string, round: number): Promise<void> {
  const socket = connect(Number(address.split(':')[1]), '127.0.0.1');
  await once(socket.end(BEGINNINGS[round % BEGINNINGS.length] ?? ''), 'finish');
  socket.destroy();
}

async function open(url: string): Promise<IncomingMessage> {
  const [response] = (await once(get(url, { agent: false }), 'response')) as [IncomingMessage];
  if (response.statusCode !== 200) throw new Error(`${url}: ${response.statusCode} ${await text(response)}`);
  return response;
}
