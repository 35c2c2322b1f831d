/** Hostile or broken clients at the listener, on local sockets. */

import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { KafkaListener } from '../../../src/server/kafka/listener.ts';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { ownNode } from './own-node.ts';
import { voteOf } from './quorum-requests.ts';

const TIMEOUT_MS = 100;
const VERSIONS = framed(
  encodeRequest('ApiVersions', 3, 1, 'test', { clientSoftwareName: 'a', clientSoftwareVersion: '1' }),
);
const PERMITTED = framed(encodeRequest('Vote', 1, 1, null, voteOf({ id: 2, epoch: 0, clusterId: 'another' })));

let cluster: SmallCluster;
let server: Server;
let listener: KafkaListener;
let lines: string[];
let sockets: Socket[];

beforeEach(async () => {
  // Timeouts expire only when a test says so. No work takes time, so no client waits for a timer of the budget.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  lines = [];
  sockets = [];
  cluster = new SmallCluster([1], []);
  listener = new KafkaListener({
    service: cluster.driver(1),
    node: ownNode(),
    listenerName: 'CONTROLLER',
    maxRequestBytes: 8 * 1024 * 1024,
    log: (_level, _event, detail) => lines.push(String(detail.message)),
    maxConnections: 50,
    timeoutMs: TIMEOUT_MS,
  });
  server = createServer((socket) => listener.take(socket, null)).listen(0, '127.0.0.1');
  await once(server, 'listening');
});

afterEach(async () => {
  for (const socket of sockets) socket.destroy();
  listener.close();
  server.close();
  vi.useRealTimers();
  await once(server, 'close');
});

function framed(frame: Uint8Array): Uint8Array {
  const bytes = new Uint8Array(4 + frame.length);
  new DataView(bytes.buffer).setInt32(0, frame.length);
  bytes.set(frame, 4);
  return bytes;
}

function sizeOnly(size: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setInt32(0, size);
  return bytes;
}

async function client(bytes: Uint8Array | null): Promise<Socket> {
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  sockets.push(socket);
  // A client that is disconnected may see that as an error.
  socket.on('error', () => {});
  await once(socket, 'connect');
  if (bytes !== null) socket.write(bytes);
  return socket;
}

async function closed(socket: Socket): Promise<void> {
  socket.resume();
  if (!socket.closed) await once(socket, 'close');
}

/** Lets timeouts expire until the sockets are closed. */
async function timeOut(slow: readonly Socket[]): Promise<void> {
  const clock = setInterval(() => vi.advanceTimersByTime(TIMEOUT_MS), 1);
  await Promise.all(slow.map(closed)).finally(() => clearInterval(clock));
}

async function isServed(socket: Socket, request: Uint8Array = VERSIONS): Promise<void> {
  socket.write(request);
  const [response] = (await once(socket, 'data')) as [Buffer];
  expect(response.readInt32BE(4)).toBe(1);
}

test.each([
  ['a size of 2 GB', sizeOnly(0x7fff_ffff), 'a request has 2147483647 bytes'],
  ['a negative size', sizeOnly(-5), 'a request has -5 bytes'],
  ['nothing', sizeOnly(0), 'a request has 0 bytes'],
  ['an unknown API', framed(Uint8Array.of(77, 77, 0, 0, 0, 0, 0, 1)), 'the API key 19789 is not known'],
  ['an unknown version', framed(Uint8Array.of(0, 62, 0, 99, 0, 0, 0, 1)), 'BrokerRegistration request, version 99'],
  ['half of a header', framed(Uint8Array.of(0, 1, 0)), 'a request'],
])('closes each connection that sends %s, logs the reason once, and serves others', async (_what, bytes, why) => {
  const healthy = await client(null);
  await isServed(healthy);
  for (let i = 0; i < 5; i++) await closed(await client(bytes));
  expect(lines).toEqual([expect.stringContaining(why)]);
  await isServed(healthy);
});

test("refuses an Envelope that is too large, and keeps its broker's connection", async () => {
  const fields = {
    requestData: new Uint8Array(9_000_000),
    requestPrincipal: null,
    clientHostAddress: new Uint8Array(4),
  };
  const broker = await client(framed(encodeRequest('Envelope', 0, 5, null, fields)));
  const [response] = (await once(broker, 'data')) as [Buffer];
  expect(decodeResponse('Envelope', 0, response.subarray(4))).toMatchObject({
    correlationId: 5,
    body: { errorCode: 42 },
  });
  await isServed(broker);
  await closed(await client(framed(encodeRequest('SaslAuthenticate', 2, 5, null, { authBytes: fields.requestData }))));
});

test('logs each controller of Kafka that is left over once, with what to do', async () => {
  cluster.until('a leader', () => cluster.leader !== null);
  for (const id of [2, 2, 3, 2])
    await once(await client(framed(encodeRequest('Vote', 1, 1, null, voteOf({ id, epoch: 0 })))), 'data');
  expect(lines).toEqual([2, 3].map((id) => expect.stringMatching(`^node ${id} still runs Kafka.*adopt --rolling`)));
});

test('disconnects a client that never finishes a request, but not an idle one', async () => {
  const silent = await client(null);
  await isServed(silent);
  await timeOut([await client(VERSIONS.subarray(0, 9)), await client(VERSIONS.subarray(0, 2))]);
  expect(lines).toEqual(['a client has not sent a whole request in time']);
  await isServed(silent);
});

test('closes an idle connection for each one above the limit, and logs that once', async () => {
  const active = await client(null);
  await isServed(active, PERMITTED);
  lines = [];
  const idle = [];
  for (let i = 0; i < 49; i++) idle.push(await client(null));
  for (let i = 0; i < 3; i++) await isServed(await client(null));
  await Promise.all(idle.slice(0, 3).map(closed));
  expect(lines).toEqual(['the limit of 50 connections is reached']);
  await isServed(active);
});

test('serves requests that are split at any byte', async () => {
  const socket = (await client(null)).setNoDelay(true);
  for (let cut = 1; cut < VERSIONS.length; cut++) {
    await new Promise((written) => socket.write(VERSIONS.subarray(0, cut), written));
    await setImmediate();
    await setImmediate();
    socket.write(VERSIONS.subarray(cut));
    const [response] = (await once(socket, 'data')) as [Buffer];
    expect(response.readInt32BE(4)).toBe(1);
  }
});
