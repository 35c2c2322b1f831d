/** The errors for oversized streaming requests and oversized responses. */
import { connect } from 'node:http2';
import { setTimeout } from 'node:timers/promises';
import { Client, credentials } from '@grpc/grpc-js';
import { afterEach, expect, test } from 'vitest';
import type { Failure } from '../../../src/base/error.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { GrpcLimits } from '../../../src/net/channel/options.ts';
import { ADMIN_SERVICE, BROKER_SERVICE, HEALTH_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { callFailureOf } from '../../../src/net/channel/status.ts';
import { asBuffer } from '../../../src/net/channel/stream-writer.ts';
import { decodeRequestFrame } from '../../../src/net/peer/raft-messages.ts';
import { decodeCommandFrame, decodeResultFrame, encodeCommandFrame } from '../../../src/schema/command-frames.ts';
import { followRequest } from '../../../src/schema/follow-messages.ts';
import { sent } from '../../schema/proto.ts';
import { FakeService, type Listener, startListener } from './fake-service.ts';

const NAME = 'x'.repeat(5000);
const FOLLOW = followRequest.encode({ position: null, followerName: NAME, unfolded: false });
const WATCH = sent('grpc.health.v1.HealthCheckRequest', { service: NAME });

const LISTED = { kind: 'ListTopics', topics: [{ name: 't', topicId: ZERO_UUID, partitions: 1 }] } as const;

const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

async function running(
  limits: Partial<GrpcLimits> = {},
): Promise<{ service: FakeService; client: Client; server: Listener }> {
  const service = new FakeService();
  const server = await startListener({ service, limits });
  const client = new Client(`127.0.0.1:${server.port}`, credentials.createInsecure());
  cleanUps.push(
    () => server.close(0),
    () => client.close(),
  );
  return { service, client, server };
}

test.each([
  ['to follow the log', BROKER_SERVICE.Follow, FOLLOW],
  ['to watch the health status', HEALTH_SERVICE.Watch, WATCH],
])('rejects an oversized request %s', async (_what, { path, requestSerialize, responseDeserialize }, request) => {
  const { service, client } = await running();
  const stream = client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, asBuffer(request));
  const outcome = await new Promise((resolve) => {
    stream.on('data', () => resolve('served'));
    stream.on('error', (error) => resolve(callFailureOf(error as never).failure.code));
  });
  expect(outcome).toBe('INVALID_REQUEST');
  expect(service.follows).toEqual([]);
});

test('says that the command was applied if its response is too large to send', async () => {
  const { service, client } = await running({ maxResponseBytes: 200 });
  const partitions = Array.from({ length: 300 }, () => ({ topic: 't', partition: 1, failure: null }));
  service.respond = () => ({ kind: 'reply', reply: { kind: 'ElectLeaders', partitions } });
  const done = { code: 'MESSAGE_TOO_LARGE', message: expect.stringContaining('was applied') };

  const { path, requestSerialize, responseDeserialize } = ADMIN_SERVICE.Commands;
  const stream = client.makeBidiStreamRequest<Buffer, Buffer>(path, requestSerialize, responseDeserialize);
  const response = new Promise<Buffer>((resolve) => stream.on('data', resolve));
  const elect = { kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: null } as const;
  stream.write(asBuffer(encodeCommandFrame(1, elect)));
  expect(decodeResultFrame('commands', await response)).toMatchObject([{ result: { kind: 'failed', failure: done } }]);
  stream.end();

  const request = sent('ElectLeadersRequest', { electionType: 1 });
  const failed = await new Promise<Failure | null>((resolve) => {
    const { path, requestSerialize, responseDeserialize } = ADMIN_SERVICE.ElectLeaders;
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, asBuffer(request), (error) =>
      resolve(error === null ? null : callFailureOf(error).failure),
    );
  });
  expect(failed).toMatchObject(done);
});

/** So many empty items that the request is rejected before its lists are decoded. */
const EMPTY_ITEMS = Buffer.from(new Uint8Array(2 * 2_000_001).map((_, i) => (i % 2 === 0 ? 0x0a : 0)));

test('rejects a request with millions of empty items before reading them, on every call and stream', async () => {
  const { service, client } = await running();
  const { path, requestSerialize, responseDeserialize } = ADMIN_SERVICE.CreateTopics;
  const outcome = await new Promise<string>((resolve) =>
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, EMPTY_ITEMS, (error) =>
      resolve(error === null ? 'served' : callFailureOf(error).failure.code),
    ),
  );
  expect(outcome).toBe('MESSAGE_TOO_LARGE');
  expect(service.submitted).toEqual([]);
  for (const read of [
    () => decodeCommandFrame('commands', EMPTY_ITEMS),
    () => decodeCommandFrame('session', EMPTY_ITEMS),
    () => decodeRequestFrame('fetch', EMPTY_ITEMS),
    () => decodeRequestFrame('epoch', EMPTY_ITEMS),
  ]) {
    expect(read).toThrow(expect.objectContaining({ code: 'MESSAGE_TOO_LARGE' }));
  }
});

test('returns OVERLOADED while unread unary responses exceed the byte limit, until the client leaves', async () => {
  const service = new FakeService();
  const topics = Array.from({ length: 3000 }, (_, i) => ({ name: `topic-${i}`, topicId: ZERO_UUID, partitions: 1 }));
  service.respond = () => ({ kind: 'reply', reply: { kind: 'ListTopics', topics } });
  const server = await startListener({ service, limits: { maxUnaryResponseBytes: 300_000 } });
  const session = connect(`http://127.0.0.1:${server.port}`, { settings: { initialWindowSize: 0 } });
  session.on('error', () => {});
  cleanUps.push(
    () => server.close(0),
    () => session.destroy(),
  );
  await new Promise((resolve) => session.once('remoteSettings', resolve));
  const use = () => server.bounds().find(({ name }) => name === 'unary_answer_bytes');
  for (let calls = 0; calls < 20; calls++) {
    const head = { ':method': 'POST', ':path': ADMIN_SERVICE.ListTopics.path, 'content-type': 'application/grpc' };
    const call = session.request({ ...head, te: 'trailers' });
    call.on('error', () => {});
    call.end(Buffer.alloc(5));
  }
  while (service.submitted.length < 20 || (use()?.refused ?? 0) < 10) await setTimeout(1);
  expect(use()?.inUse).toBeGreaterThan(100_000);
  expect(use()?.inUse).toBeLessThanOrEqual(300_000);
  session.destroy();
  while (use()?.inUse !== 0) await setTimeout(1);
});

test('a unary response stops counting against the limit once it is read', async () => {
  const { service, client, server } = await running();
  service.respond = () => ({ kind: 'reply', reply: LISTED });
  const { path, requestSerialize, responseDeserialize } = ADMIN_SERVICE.ListTopics;
  await new Promise((resolve) =>
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, Buffer.alloc(0), resolve),
  );
  while (server.bounds().find(({ name }) => name === 'unary_answer_bytes')?.inUse !== 0) await setTimeout(1);
  expect(service.submitted).toHaveLength(1);
});

test('the response to a cancelled unary call does not count against the limit', async () => {
  const { service, client, server } = await running();
  const { path, requestSerialize, responseDeserialize } = ADMIN_SERVICE.ListTopics;
  const given = new Promise((resolve) => {
    const call = client.makeUnaryRequest(path, requestSerialize, responseDeserialize, Buffer.alloc(0), resolve);
    void (async () => {
      while (service.submitted.length === 0) await setTimeout(1);
      call.cancel();
    })();
  });
  await given;
  await setTimeout(50);
  service.submitted[0]?.done({ kind: 'reply', reply: LISTED });
  const use = (name: string) => server.bounds().find((use) => use.name === name)?.inUse;
  while (use('unary_answer_bytes') !== 0) await setTimeout(1);
  expect(use('unary_calls')).toBe(0);
});
