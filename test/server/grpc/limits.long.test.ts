/** Exceeds each limit of the gRPC listener and of connections to peers, and checks the error code and the counters. */
import { Client, type ClientDuplexStream, credentials, type ServiceError } from '@grpc/grpc-js';
import { afterEach, describe, expect, test } from 'vitest';
import type { BoundUse } from '../../../src/base/limiter.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { GrpcLimits } from '../../../src/net/channel/options.ts';
import {
  ADMIN_SERVICE,
  type BytesMethod,
  HEALTH_SERVICE,
  RAFT_SERVICE,
} from '../../../src/net/channel/service-definitions.ts';
import { callFailureOf } from '../../../src/net/channel/status.ts';
import { asBuffer } from '../../../src/net/channel/stream-writer.ts';
import { PeerTransport } from '../../../src/net/peer/peer-transport.ts';
import { encodeRequestFrame } from '../../../src/net/peer/raft-messages.ts';
import { decodeResultFrame, encodeCommandFrame } from '../../../src/schema/command-frames.ts';
import { controllerDescription } from '../../../src/schema/descriptions.ts';
import { someBatches } from '../../net/peer/arbitraries.ts';
import { sent } from '../../schema/proto.ts';
import {
  correlation,
  FakeInbox,
  FakeService,
  FETCH,
  FETCHED,
  type Listener as GrpcListener,
  laterRequestFrame,
  startListener,
  VOTE,
} from './fake-service.ts';

const FETCH_FRAME = encodeRequestFrame(1, FETCH);
const LIST = encodeCommandFrame(1, { kind: 'ListTopics' });
const WATCH = sent('grpc.health.v1.HealthCheckRequest', { service: '' });

const cleanUps: (() => unknown)[] = [];

afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** A listener with one client. */
class Listener {
  readonly service = new FakeService();
  readonly inbox = new FakeInbox();
  readonly transport: PeerTransport;
  readonly server: GrpcListener;
  readonly client: Client;

  static async start(limits: Partial<GrpcLimits>): Promise<Listener> {
    const transport = new PeerTransport({ log: () => {} });
    const inbox = new FakeInbox();
    transport.attach(inbox);
    const service = new FakeService();
    const bounds = () => transport.bounds();
    const server = await startListener({ service, bounds, raft: transport.incoming, limits });
    cleanUps.push(() => server.close(0));
    cleanUps.push(() => transport.close());
    return new Listener(service, inbox, transport, server);
  }

  private constructor(service: FakeService, inbox: FakeInbox, transport: PeerTransport, server: GrpcListener) {
    this.service = service;
    this.inbox = inbox;
    this.transport = transport;
    this.server = server;
    this.client = new Client(`127.0.0.1:${server.port}`, credentials.createInsecure());
    cleanUps.push(() => this.client.close());
  }

  use(name: string): BoundUse | undefined {
    return this.server.bounds().find((use) => use.name === name);
  }

  /** Opens a stream and sends these frames. */
  open(method: BytesMethod, frames: readonly Uint8Array[]): Opened {
    const { path, requestSerialize, responseDeserialize } = method;
    const stream = this.client.makeBidiStreamRequest<Buffer, Buffer>(path, requestSerialize, responseDeserialize);
    const ended = new Promise<string>((resolve) =>
      stream.on('error', (error: ServiceError) => resolve(callFailureOf(error).failure.code)),
    );
    for (const frame of frames) stream.write(asBuffer(frame));
    return { stream, ended };
  }

  /** Sends a frame many times and reads one response. Resolves when the listener has reached its limit. */
  async askDeaf(method: BytesMethod, frame: Uint8Array, times: number): Promise<void> {
    const { stream, ended } = this.open(method, []);
    stream.once('data', () => stream.pause());
    for (let i = 0; i < times; i++) stream.write(asBuffer(frame));
    await until(() => this.use('raft_requests_per_stream')?.refused === 1);
    stream.resume();
    expect(await ended).toBe('OVERLOADED');
  }

  /** Makes one call. Returns the code of its failure, or 'ok'. */
  call(method: BytesMethod, request: Uint8Array): Promise<string> {
    const { path, requestSerialize, responseDeserialize } = method;
    return new Promise((resolve) => {
      this.client.makeUnaryRequest(path, requestSerialize, responseDeserialize, asBuffer(request), (error) => {
        resolve(error === null ? 'ok' : callFailureOf(error).failure.code);
      });
    });
  }

  /** Watches the health. Returns the error code if that is rejected. */
  watch(): Promise<string> {
    const { path, requestSerialize, responseDeserialize } = HEALTH_SERVICE.Watch;
    const stream = this.client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, asBuffer(WATCH));
    stream.resume();
    return new Promise((resolve) =>
      stream.on('error', (error: ServiceError) => resolve(callFailureOf(error).failure.code)),
    );
  }
}

interface Opened {
  readonly stream: ClientDuplexStream<Buffer, Buffer>;
  /** The code of the error with which it ends. */
  readonly ended: Promise<string>;
}

/** Codes of the responses on a stream, as they come. */
function responsesOn({ stream }: Opened): string[] {
  const codes: string[] = [];
  stream.on('data', (bytes: Buffer) => {
    for (const { result } of decodeResultFrame('commands', bytes))
      codes.push(result.kind === 'failed' ? result.failure.code : 'ok');
  });
  return codes;
}

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 1));
}

interface Case {
  readonly name: string;
  readonly limits: Partial<GrpcLimits>;
  /** Makes three requests, and returns the code of the rejected one. */
  readonly askForThree: (listener: Listener) => Promise<string>;
  /** How many are in use afterwards. A raft stream with too many requests is closed. */
  readonly inUse?: number;
}

const CASES: readonly Case[] = [
  {
    name: 'command_streams',
    limits: { maxCommandStreams: 2 },
    askForThree: async (listener) => {
      const three = [1, 2, 3].map(() => listener.open(ADMIN_SERVICE.Commands, [LIST]));
      return Promise.race(three.map(({ ended }) => ended));
    },
  },
  {
    name: 'commands_per_stream',
    limits: { maxCommandsPerStream: 2 },
    askForThree: async (listener) => {
      const codes = responsesOn(listener.open(ADMIN_SERVICE.Commands, [LIST, LIST, LIST]));
      await until(() => codes.length > 0);
      return codes.join();
    },
  },
  {
    name: 'unary_calls',
    limits: { maxUnaryCalls: 2 },
    askForThree: (listener) =>
      Promise.race([1, 2, 3].map(() => listener.call(ADMIN_SERVICE.ListTopics, new Uint8Array()))),
  },
  {
    name: 'health_watchers',
    limits: { maxHealthWatchers: 2 },
    askForThree: (listener) => Promise.race([1, 2, 3].map(() => listener.watch())),
  },
  {
    name: 'raft_streams',
    limits: { maxRaftStreams: 2 },
    askForThree: (listener) =>
      Promise.race([1, 2, 3].map(() => listener.open(RAFT_SERVICE.Fetch, [FETCH_FRAME]).ended)),
  },
  {
    name: 'raft_requests_per_stream',
    limits: { maxRaftRequestsPerStream: 2 },
    askForThree: (listener) => listener.open(RAFT_SERVICE.Fetch, [FETCH_FRAME, FETCH_FRAME, FETCH_FRAME]).ended,
    inUse: 0,
  },
];

describe('limits of the listener', () => {
  test.each(CASES)(
    '$name rejects and counts requests beyond its limit with OVERLOADED',
    async ({ name, limits, askForThree, inUse = 2 }) => {
      const listener = await Listener.start(limits);
      expect(listener.use(name)).toEqual({ name, inUse: 0, limit: 2, refused: 0 });
      expect(await askForThree(listener)).toBe('OVERLOADED');
      await until(() => listener.use(name)?.inUse === inUse);
      expect(listener.use(name)).toEqual({ name, inUse, limit: 2, refused: 1 });
    },
  );

  test.each([
    ['command_streams', ADMIN_SERVICE.Commands, LIST],
    ['raft_streams', RAFT_SERVICE.Fetch, FETCH_FRAME],
  ] as const)('%s frees a slot when one of them ends', async (name, method, frame) => {
    const listener = await Listener.start({ maxCommandStreams: 1, maxRaftStreams: 1 });
    const first = listener.open(method, [frame]);
    await until(() => listener.use(name)?.inUse === 1);
    expect(await listener.open(method, [frame]).ended).toBe('OVERLOADED');
    first.stream.cancel();
    await until(() => listener.use(name)?.inUse === 0);
    listener.open(method, [frame]);
    await until(() => listener.use(name)?.inUse === 1);
    expect(listener.use(name)).toEqual({ name, inUse: 1, limit: 1, refused: 1 });
  });

  test('rejects and counts reads with OVERLOADED when a client leaves too many responses unread', async () => {
    const name = 'answer_bytes_per_stream';
    const listener = await Listener.start({
      maxWaitingResponseBytes: 100_000,
      maxPendingBytes: 1_000,
      maxReadsPerStream: 30,
    });
    const { service } = listener;
    const opened = listener.open(ADMIN_SERVICE.Commands, new Array(30).fill(LIST));
    await until(() => service.submitted.length === 30);
    const topics = Array.from({ length: 300 }, (_, i) => ({ name: `t${i}`, topicId: ZERO_UUID, partitions: 1 }));
    for (const { done } of service.submitted) done({ kind: 'reply', reply: { kind: 'ListTopics', topics } });
    const { inUse = 0, limit, refused } = listener.use(name) ?? {};
    expect(limit).toBe(100_000);
    expect(inUse).toBeGreaterThan(90_000);
    const codes = responsesOn(opened);
    await until(() => codes.length === 30);
    expect(codes.filter((code) => code === 'OVERLOADED')).toHaveLength(refused ?? -1);
    expect(refused).toBeGreaterThan(0);
    await until(() => listener.use(name)?.inUse === 0);
  });

  test('disconnects a peer that sends raft requests without reading the responses, but not one that reads', async () => {
    const listener = await Listener.start({ maxRaftRequestsPerStream: 4 });
    const { inbox, transport } = listener;
    const batches = someBatches(20_000).map(({ bytes }) => bytes);
    inbox.onRequest = (replyTo) => transport.respond(replyTo, FETCHED, batches);
    const good = listener.open(RAFT_SERVICE.Fetch, []);
    let responses = 0;
    good.stream.on('data', () => {
      responses++;
    });
    for (let i = 1; i <= 20; i++) {
      good.stream.write(asBuffer(FETCH_FRAME));
      await until(() => responses === i);
    }
    expect(listener.use('raft_requests_per_stream')?.refused).toBe(0);
    const asked = inbox.count('request');
    await listener.askDeaf(RAFT_SERVICE.Fetch, FETCH_FRAME, 100);
    expect(inbox.count('request') - asked).toBeLessThan(100);
    expect(listener.use('raft_streams')?.inUse).toBe(1);
  });

  test('counts unknown raft requests with unread responses against the limit too', async () => {
    const listener = await Listener.start({ maxRaftRequestsPerStream: 4 });
    await listener.askDeaf(RAFT_SERVICE.Epoch, laterRequestFrame(1), 20_000);
    expect(listener.use('raft_streams')?.inUse).toBe(0);
  });

  test('fails and counts requests to a peer beyond the limit at once', async () => {
    const listener = await Listener.start({});
    const inbox = new FakeInbox();
    const transport = new PeerTransport({ log: () => {}, maxRequestsPerPeer: 2 });
    transport.attach(inbox);
    cleanUps.push(() => transport.close());
    const endpoints = [{ name: 'QUORATE', host: '127.0.0.1', port: listener.server.port }];
    const failed = inbox.next('requestFailed');
    for (const id of [1, 2, 3]) transport.request(2, endpoints, correlation(id), VOTE);
    expect(await failed).toMatchObject({ correlationId: 3 });
    expect(transport.bounds()).toEqual([{ name: 'requests_per_peer', inUse: 2, limit: 2, refused: 1 }]);
  });

  test('DescribeCluster reports all limits of the listener', async () => {
    const listener = await Listener.start({ maxHealthWatchers: 7 });
    const { path, requestSerialize, responseDeserialize } = ADMIN_SERVICE.DescribeCluster;
    const bytes = await new Promise<Buffer>((resolve, reject) => {
      listener.client.makeUnaryRequest(
        path,
        requestSerialize,
        responseDeserialize,
        Buffer.alloc(0),
        (error, response) => (error === null && response !== undefined ? resolve(response) : reject(error)),
      );
    });
    const { bounds } = controllerDescription.decode(bytes);
    expect(bounds.map(({ name }) => name)).toEqual(listener.server.bounds().map(({ name }) => name));
    expect(bounds.find(({ name }) => name === 'health_watchers')?.limit).toBe(7);
  });
});
