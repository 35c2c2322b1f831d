import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { Client, type ClientReadableStream, credentials, type ServiceError, status } from '@grpc/grpc-js';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { resolveGrpcLimits } from '../../src/net/channel/options.ts';
import {
  ADMIN_SERVICE,
  BROKER_SERVICE,
  type BytesMethod,
  RAFT_SERVICE,
} from '../../src/net/channel/service-definitions.ts';
import { decodeFollowFrame, followRequest } from '../../src/schema/follow-messages.ts';
import { TEST_SEED } from '../seed.ts';
import type { Cluster } from './cluster.ts';
import { DIAGNOSE_WITHOUT_GARBAGE, diagnoseOne } from './diagnostics.ts';
import { createTopic } from './paper-broker.ts';
import { startCluster } from './start-cluster.ts';
import { pause, until } from './until.ts';

const MIB = 1024 * 1024;
/**
 * Time limit for a command of a well-behaved client. It must not wait until the connections of others are closed (20
 * s).
 */
const TIMEOUT_MS = 10_000;

let cluster: Cluster;
let admin: AdminClient;
const sockets: Socket[] = [];
const clients: Client[] = [];

beforeEach(async () => {
  const { running, ...rest } = await startCluster({ controllers: 1, brokers: 3, nodeFlags: DIAGNOSE_WITHOUT_GARBAGE });
  cluster = running;
  admin = rest.admin;
});

afterEach(() => {
  for (const socket of sockets.splice(0)) socket.destroy();
  for (const client of clients.splice(0)) client.close();
});

function rawClient(options: Record<string, number> = {}): Client {
  const client = new Client(`127.0.0.1:${cluster.ports[0]}`, credentials.createInsecure(), options);
  clients.push(client);
  return client;
}

/** The well-behaved client: creates topics until it is stopped. Returns the longest time that one took. */
function goOn(prefix: string): () => Promise<number> {
  let stopping = false;
  let longestMs = 0;
  const done = (async (): Promise<void> => {
    for (let i = 0; !stopping; i++) {
      const startMs = performance.now();
      await createTopic(admin, `${prefix}-${i}`, 1);
      longestMs = Math.max(longestMs, performance.now() - startMs);
      await pause(2);
    }
  })();
  // If the test fails earlier, it reports its own error, and closes the client.
  done.catch(() => undefined);
  return async () => {
    stopping = true;
    await done;
    return longestMs;
  };
}

function residentBytesOf(id: number): number {
  const kib = /^VmRSS:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${cluster.pid(id)}/status`, 'utf8'))?.[1];
  return Number(kib) * 1024;
}

/**
 * The objects and buffers that a controller still uses. After much work, half of its resident memory can be garbage,
 * depending on the release of Node and on the time of the last collection.
 */
async function keptBytesOf(id: number): Promise<number> {
  const { heapUsedBytes, arrayBuffersBytes } = await diagnoseOne(cluster, id);
  return heapUsedBytes + arrayBuffersBytes;
}

/** Sends a request and returns the error; null: it succeeded. */
function refusalOf(client: Client, { path }: BytesMethod, request: Buffer): Promise<ServiceError | null> {
  return new Promise((resolve) => {
    const same = (bytes: Buffer): Buffer => bytes;
    client.makeUnaryRequest(path, same, same, request, { deadline: Date.now() + 20_000 }, resolve);
  });
}

test('drops connections that send random bytes, and keeps serving other clients', async () => {
  const finish = goOn('t');
  const preface = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  const random = new SeededRandom(TEST_SEED, 'port');
  let closed = 0;
  for (let i = 0; i < 60; i++) {
    const bytes = random.bytes(1 + random.nextInt(5_000));
    const socket = connect(cluster.ports[0] ?? 0, '127.0.0.1');
    sockets.push(socket);
    socket.on('error', () => undefined).on('close', () => closed++);
    // Half of them begin with valid HTTP/2. All of them end their side of the connection.
    socket.resume().end(i % 2 === 0 ? bytes : Buffer.concat([preface, bytes]));
  }
  await until(() => closed === 60, 'all connections to be closed');
  expect(await finish()).toBeLessThan(TIMEOUT_MS);
  expect(cluster.isRunning(1)).toBe(true);
});

test('responds to random messages on every method, and keeps serving other clients', async () => {
  const client = rawClient();
  const finish = goOn('t');
  const methods = [ADMIN_SERVICE, BROKER_SERVICE, RAFT_SERVICE].flatMap((service) =>
    Object.values<BytesMethod>(service),
  );
  const random = new SeededRandom(TEST_SEED, 'methods');
  for (let i = 0; i < 10; i++) {
    await Promise.all(
      methods.map(async (method) => {
        const bytes = random.bytes(300);
        const refusal = await refusalOf(client, method, Buffer.concat([Buffer.from([0xff]), bytes]));
        // Some requests have no fields, so nothing in them can be wrong.
        const code = refusal?.code ?? status.OK;
        expect([status.UNAVAILABLE, status.DEADLINE_EXCEEDED], `${method.path}: ${refusal}`).not.toContain(code);
      }),
    );
  }
  expect(await finish()).toBeLessThan(TIMEOUT_MS);
  expect(cluster.isRunning(1)).toBe(true);
});

test('rejects a request of 100 MB with RESOURCE_EXHAUSTED and limited memory use', async () => {
  const client = rawClient({ 'grpc.max_send_message_length': -1 });
  const finish = goOn('t');
  const beforeBytes = residentBytesOf(1);
  const refusal = await refusalOf(client, ADMIN_SERVICE.CreateTopics, Buffer.alloc(100 * MIB, 1));
  expect(refusal?.code).toBe(status.RESOURCE_EXHAUSTED);
  expect(await finish()).toBeLessThan(TIMEOUT_MS);
  expect(residentBytesOf(1) - beforeBytes).toBeLessThan(80 * MIB);
});

/** Follows the log as single records, on a connection of its own. */
async function follow(followerName: string): Promise<ClientReadableStream<Buffer>> {
  const same = (bytes: Buffer): Buffer => bytes;
  const client = rawClient({ 'grpc.use_local_subchannel_pool': 1 });
  const request = Buffer.from(followRequest.encode({ position: null, followerName, unfolded: true }));
  const stream = client.makeServerStreamRequest(BROKER_SERVICE.Follow.path, same, same, request);
  // Its cancellation is reported as an error.
  stream.on('error', () => undefined);
  onTestFinished(() => stream.cancel());
  await once(stream, 'metadata');
  // Before the first read, grpc-js takes all that arrives. After it, it takes only a few frames ahead.
  stream.read(0);
  return stream;
}

async function readPartitions(stream: ClientReadableStream<Buffer>, wanted: number): Promise<void> {
  let count = 0;
  for await (const frame of stream) {
    const event = decodeFollowFrame(frame);
    if (event.kind === 'records') count += event.records.filter(({ record }) => record.kind === 'Partition').length;
    if (count >= wanted) return;
  }
  throw new Error(`the stream has ended after ${count} partitions`);
}

test('limits its memory use while 300,000 partitions are created and followers never read', async () => {
  const deafFollowers = 20;
  await Promise.all(Array.from({ length: deafFollowers }, (_, i) => follow(`deaf-${i}`)));
  const reader = await follow('reader');
  const beforeBytes = await keptBytesOf(1);
  const finish = goOn('t');
  for (let i = 0; i < 6; i++) await createTopic(admin, `large-${i}`, 50_000, 3);
  // The streams take turns. So without a limit, the controller would by then have expanded as much for each of them.
  await readPartitions(reader, 300_000);
  const longestMs = await finish();
  const grownBytes = (await keptBytesOf(1)) - beforeBytes;
  console.log(
    `deaf followers: memory grew by ${Math.round(grownBytes / MIB)} MiB, longest command ${Math.round(longestMs)} ms`,
  );
  // The partitions, their log and the small topics need about half of the 50 MiB.
  expect(grownBytes).toBeLessThan(deafFollowers * resolveGrpcLimits().maxPendingBytes + 50 * MIB);
  expect(longestMs).toBeLessThan(TIMEOUT_MS);
});
