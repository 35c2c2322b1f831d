/** A bug in the code that serves a client ends only that client's connection. One in the core stops the controller. */
import { rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { broken } from '../../../src/base/assert.ts';
import { ONE_UUID } from '../../../src/base/uuid.ts';
import { ControllerCore } from '../../../src/controller/controller.ts';
import { ConnectedBroker } from '../../../src/engine/driver/connected-broker.ts';
import { HeldElections } from '../../../src/engine/driver/held-elections.ts';
import { ADMIN_SERVICE, HEALTH_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { RaftStreams } from '../../../src/net/peer/raft-streams.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { failedConnectionCount } from '../../../src/net/port/failed-connections.ts';
import { encodeCommandFrame } from '../../../src/schema/command-frames.ts';
import { CommandStreams } from '../../../src/server/grpc/command-streams.ts';
import { Health } from '../../../src/server/grpc/health.ts';
import { MessageMeter } from '../../../src/server/grpc/metered-streams.ts';
import { EncodedParts } from '../../../src/server/grpc/reply-parts.ts';
import { HttpListener } from '../../../src/server/http/http-listener.ts';
import { BrokerFollower } from '../../../src/server/kafka/broker-follower.ts';
import { FrameHandler } from '../../../src/server/kafka/frame-handler.ts';
import { NodeMetrics } from '../../../src/server/runtime/node-metrics.ts';
import { type RunningController, startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { http2Frame, OPENING, request } from '../grpc/raw-http2.ts';
import { formattedNode, SILENT } from './formatted-node.ts';

let running: RunningController;
let dir: string;
let ports: { readonly main: number; readonly http: number };
let reasons: unknown[];

beforeEach(async () => {
  const [main = 0, http = 0] = await freePorts(2);
  ports = { main, http };
  reasons = [];
  const node = formattedNode([main], { httpPort: http });
  dir = node.dir;
  const log: typeof SILENT.log = (_level, event, detail) => {
    if (event === 'connection-failed') reasons.push(detail?.reason);
  };
  running = await startController({ config: node.config, logger: { ...SILENT, log } });
  await until(() => running.service.status().active, 'an active controller');
});
afterEach(async () => {
  vi.restoreAllMocks();
  await running.stop('a test');
  rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
});

function behindLength(bytes: Uint8Array, between: readonly number[] = []): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(bytes.length);
  return Buffer.concat([length, Buffer.from(between), bytes]);
}

function unaryCall(path: string): Buffer {
  return Buffer.concat([OPENING, request(1, path), http2Frame('DATA', 1, Buffer.alloc(5), 1)]);
}

const COMMANDS_FRAME = 5;
const FETCH_FRAME = 0;
const CREATION = {
  topics: [{ name: 'orders', numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }],
  timeoutMs: 1000,
};
const METADATA_LOG = {
  topic: '__cluster_metadata',
  topicId: ONE_UUID,
  partitions: [
    { partition: 0, currentLeaderEpoch: 1, fetchOffset: 0, lastFetchedEpoch: 0, partitionMaxBytes: 1 << 20 },
  ],
};
const BYTES = {
  kafka: behindLength(encodeRequest('CreateTopics', 7, 1, 'test', CREATION)),
  fetch: behindLength(encodeRequest('Fetch', 13, 1, 'test', { maxWaitMs: 5000, minBytes: 0, topics: [METADATA_LOG] })),
  health: unaryCall(HEALTH_SERVICE.Check.path),
  unary: unaryCall(ADMIN_SERVICE.ListTopics.path),
  commands: Buffer.concat([
    Buffer.from(GREETINGS.client),
    behindLength(encodeCommandFrame(0, { kind: 'ListTopics' }), [COMMANDS_FRAME]),
  ]),
  raft: Buffer.concat([Buffer.from(GREETINGS.peer), behindLength(Buffer.alloc(0), [FETCH_FRAME])]),
  http: Buffer.from('GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n'),
};

function send(what: keyof typeof BYTES): Socket {
  const socket = connect(what === 'http' ? ports.http : ports.main, '127.0.0.1').on('error', () => {});
  onTestFinished(() => void socket.destroy());
  socket.resume().write(BYTES[what]);
  return socket;
}

function bug(): never {
  throw new TypeError('a planted bug');
}

/** The follower calls back in a later turn of its own. */
function plantInFollower(): void {
  const { next } = BrokerFollower.prototype;
  vi.spyOn(BrokerFollower.prototype, 'next').mockImplementation(function (this: BrokerFollower, position, maxBytes) {
    next.call(this, position, maxBytes, bug);
  });
}

const plant =
  <T extends object>(target: T, method: keyof T, fault = bug) =>
  (): void =>
    void vi.spyOn(target as Record<keyof T, () => void>, method as never).mockImplementation(fault as never);

test.each([
  ["the handler of Kafka's protocol", 'kafka', plant(FrameHandler.prototype, 'serve')],
  ["a Kafka response, within the driver's turn", 'kafka', plant(ConnectedBroker.prototype, 'noteResult')],
  ['the response to a Fetch', 'fetch', plantInFollower],
  ['an event of an HTTP/2 stream', 'health', plant(MessageMeter.prototype, 'push')],
  ['a handler of gRPC', 'health', plant(Health.prototype, 'check')],
  ["a gRPC response, within the driver's turn", 'unary', plant(EncodedParts.prototype, 'end')],
  ['the handler of frames with commands', 'commands', plant(CommandStreams.prototype, 'serve')],
  ["a frame's response, within the driver's turn", 'commands', plant(EncodedParts.prototype, 'end')],
  ['the handler of frames of controllers', 'raft', plant(RaftStreams.prototype, 'serve')],
  ['a route of HTTP', 'http', plant(NodeMetrics.prototype, 'text')],
  ['the listener of HTTP', 'http', plant(HttpListener.prototype, 'take')],
] as const)('a bug in %s ends only its connections, and is logged once', async (_where, what, plantBug) => {
  const other = send('commands');
  await until(() => other.bytesRead > GREETINGS.client.length, 'a response to another client');
  const failedBefore = failedConnectionCount();
  plantBug();
  for (let attempt = 0; attempt < 3; attempt++) {
    const socket = send(what);
    await until(() => socket.destroyed, 'the end of the connection');
  }
  vi.restoreAllMocks();
  expect(reasons).toEqual(['a planted bug']);
  expect(failedConnectionCount() - failedBefore).toBe(3);
  const readBefore = other.bytesRead;
  other.write(BYTES.commands.subarray(GREETINGS.client.length));
  await until(() => other.bytesRead > readBefore, 'a further response to the other client');
  expect(running.service.status().active).toBe(true);
});

const brokenInvariant = (): never => broken('a planted invariant');

test.each([
  ['decides', plant(ControllerCore.prototype, 'execute', brokenInvariant)],
  ['takes', plant(HeldElections.prototype, 'hold', brokenInvariant)],
])("a broken invariant stops the controller while it %s a client's command", async (_when, plantBug) => {
  plantBug();
  send('kafka');
  expect(await running.stopped).toMatchObject({ exitCode: 1 });
});
