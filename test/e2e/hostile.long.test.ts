import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { Client, type ClientReadableStream, credentials, type ServiceError, status } from '@grpc/grpc-js';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import {
  ADMIN_SERVICE,
  BROKER_SERVICE,
  type BytesMethod,
  RAFT_SERVICE,
} from '../../src/net/channel/service-definitions.ts';
import { followRequest } from '../../src/schema/follow-messages.ts';
import { TEST_SEED } from '../seed.ts';
import type { Cluster } from './cluster.ts';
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
  const { running, ...rest } = await startCluster({ controllers: 1, brokers: 3 });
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

function memoryOf(id: number): number {
  const kib = /^VmRSS:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${cluster.pid(id)}/status`, 'utf8'))?.[1];
  return Number(kib) * 1024;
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
  const beforeBytes = memoryOf(1);
  const refusal = await refusalOf(client, ADMIN_SERVICE.CreateTopics, Buffer.alloc(100 * MIB, 1));
  expect(refusal?.code).toBe(status.RESOURCE_EXHAUSTED);
  expect(await finish()).toBeLessThan(TIMEOUT_MS);
  expect(memoryOf(1) - beforeBytes).toBeLessThan(80 * MIB);
});

test('limits its memory use while 300,000 partitions are created and followers never read', async () => {
  const same = (bytes: Buffer): Buffer => bytes;
  const streams: ClientReadableStream<Buffer>[] = [];
  for (let i = 0; i < 20; i++) {
    // Each has its own connection. For all 20 of them, the expanded records would need 400 MB.
    const client = rawClient({ 'grpc.use_local_subchannel_pool': 1 });
    const request = followRequest.encode({ position: null, followerName: `deaf-${i}`, unfolded: true });
    streams.push(client.makeServerStreamRequest(BROKER_SERVICE.Follow.path, same, same, Buffer.from(request)));
  }
  for (const stream of streams) stream.on('error', () => undefined);
  await Promise.all(streams.map((stream) => new Promise((resolve) => stream.once('metadata', resolve))));
  const finish = goOn('t');
  const beforeBytes = memoryOf(1);
  for (let i = 0; i < 6; i++) await createTopic(admin, `large-${i}`, 50_000, 3);
  await pause(1_000);
  const grownBytes = memoryOf(1) - beforeBytes;
  const longestMs = await finish();
  console.log(
    `20 deaf followers: memory grew by ${Math.round(grownBytes / MIB)} MiB, longest command ${Math.round(longestMs)} ms`,
  );
  expect(grownBytes).toBeLessThan(200 * MIB);
  expect(longestMs).toBeLessThan(TIMEOUT_MS);
  for (const stream of streams) stream.cancel();
});
