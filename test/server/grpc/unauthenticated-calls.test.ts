import { once } from 'node:events';
import { connect } from 'node:net';
import { Client, credentials, type ServiceError, status as Status } from '@grpc/grpc-js';
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest';
import { ADMIN_SERVICE, type BytesMethod, HEALTH_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { callFailureOf } from '../../../src/net/channel/status.ts';
import { asBuffer } from '../../../src/net/channel/stream-writer.ts';
import { healthCheckRequest, healthCheckResponse } from '../../../src/schema/health-check.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { type Listener, quiet, startListener } from './fake-service.ts';
import { cancellation, http2Frame, OPENING, request } from './raw-http2.ts';

const WANTED = `Log in first. ${'Ä long explanation. '.repeat(30)}That is all.`;

let listener: Listener;
let client: Client;

beforeEach(async () => {
  const roles = { controller: [], broker: [], admin: [], readOnly: [] };
  const options = { acls: null, anonymous: null, needsLogin: true, wanted: WANTED };
  const authorizer = new Authorizer({ roles, principalRules: [], superUsers: [] }, quiet, options);
  listener = await startListener({ authorizer });
  const channel = { 'grpc.use_local_subchannel_pool': 1 };
  client = new Client(`127.0.0.1:${listener.port}`, credentials.createInsecure(), channel);
});
afterEach(() => {
  client.close();
  return listener.close(0);
});

function call({ path, requestSerialize, responseDeserialize }: BytesMethod, bytes: Uint8Array): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, asBuffer(bytes), (error, response) =>
      response === undefined ? reject(error) : resolve(response),
    );
  });
}

async function healthOf(service: string): Promise<string> {
  return healthCheckResponse.decode(await call(HEALTH_SERVICE.Check, healthCheckRequest.encode({ service }))).status;
}

/** All that the listener sends before it ends the connection. */
async function responseTo(bytes: Buffer): Promise<Buffer> {
  const socket = connect(listener.port, '127.0.0.1').on('error', quiet);
  onTestFinished(() => void socket.destroy());
  const chunks: Buffer[] = [];
  socket.on('data', (chunk: Buffer) => chunks.push(chunk)).write(bytes);
  await new Promise((resolve) => socket.once('close', resolve));
  return Buffer.concat(chunks);
}

test('gives a client without a login the reason in the status and in the trailers', async () => {
  const error: ServiceError = await call(ADMIN_SERVICE.ListTopics, new Uint8Array(1 << 20)).catch((thrown) => thrown);
  const message = `this client is rejected: it is not authenticated. ${WANTED}`;
  expect(error.code).toBe(Status.UNAUTHENTICATED);
  expect(error.details).toBe(`CLUSTER_AUTHORIZATION_FAILED: ${message}`);
  expect(callFailureOf(error).failure).toEqual({ code: 'CLUSTER_AUTHORIZATION_FAILED', message });
});

test('responds to health checks without a login, also to more than one connection serves', async () => {
  for (let checks = 0; checks < 120; checks++) expect(await healthOf('')).toBe('SERVING');
  listener.setServing('', false);
  expect(await healthOf('')).toBe('NOT_SERVING');
  await expect(healthOf('no.such.Service')).rejects.toMatchObject({ code: Status.NOT_FOUND });
});

test('survives frames after GOAWAY, at which the HTTP/2 library of Node 20 aborts the process', async () => {
  const END_STREAM = 1;
  const whole = (stream: number): Buffer => {
    const frame = request(stream, '/');
    frame.writeUInt8(frame.readUInt8(4) | END_STREAM, 4);
    return frame;
  };
  const socket = connect(listener.port, '127.0.0.1').on('error', quiet);
  onTestFinished(() => void socket.destroy());
  const goAway = http2Frame('GOAWAY', 0, Buffer.alloc(8));
  const priority = http2Frame('PRIORITY', 2, Buffer.of(0, 0, 0, 2, 0));
  const invalid = http2Frame('GOAWAY', 128, Buffer.alloc(0));
  socket.write(Buffer.concat([OPENING, whole(1), goAway, cancellation(1), whole(3), priority, invalid]));
  await once(socket, 'data');
  expect(await healthOf('')).toBe('SERVING');
});

test('ends the connection of a client that keeps calling', async () => {
  const calls = Array.from({ length: 500 }, (_, index) => request(2 * index + 1, ADMIN_SERVICE.ListTopics.path));
  const response = await responseTo(Buffer.concat([OPENING, ...calls]));
  expect(response.toString('latin1').match(/grpc-status/g)).toHaveLength(99);
});

test('ends the connection of a client that sends a large frame', async () => {
  const response = await responseTo(Buffer.concat([OPENING, http2Frame('HEADERS', 1, Buffer.alloc(1 << 20))]));
  expect(response.includes('grpc-status')).toBe(false);
});
