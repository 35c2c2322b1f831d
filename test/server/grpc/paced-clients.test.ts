/** Clients that may not change the cluster get HTTP/2 in turns. */
import { once } from 'node:events';
import { type ClientHttp2Session, connect as connectHttp2 } from 'node:http2';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import zlib from 'node:zlib';
import { status as Status } from '@grpc/grpc-js';
import { expect, onTestFinished, test, vi } from 'vitest';
import { PacedSocket } from '../../../src/net/budget/paced-socket.ts';
import { HEALTH_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { quiet, startListener } from './fake-service.ts';

async function sessionOf(name: string): Promise<ClientHttp2Session> {
  const roles = { controller: [], broker: [], admin: ['User:admin'], readOnly: [] };
  const rules = { roles, principalRules: [], superUsers: [] };
  const listener = await startListener({ authorizer: new Authorizer(rules, quiet, { acls: null, anonymous: name }) });
  onTestFinished(() => listener.close(0));
  const session = connectHttp2(`http://127.0.0.1:${listener.port}`).on('error', quiet);
  onTestFinished(() => session.destroy());
  await once(session, 'remoteSettings');
  return session;
}

test.each([
  ['User:bob', 250],
  ['User:admin', 1000],
])('allows %s %i calls at a time on a connection', async (name, calls) => {
  expect((await sessionOf(name)).remoteSettings.maxConcurrentStreams).toBe(calls);
});

test('inflates one message at a time for a client without permissions, and responds to each', async () => {
  const session = await sessionOf('User:bob');
  const { createGunzip } = zlib;
  const inflating = { now: 0, max: 0 };
  const spy = vi.spyOn(zlib, 'createGunzip').mockImplementation(() => {
    inflating.max = Math.max(inflating.max, ++inflating.now);
    return createGunzip().once('end', () => inflating.now--);
  });
  onTestFinished(() => spy.mockRestore());
  const compressed = zlib.gzipSync(Buffer.alloc(0));
  const message = Buffer.concat([Buffer.of(1, 0, 0, 0, compressed.length), compressed]);
  const head = { ':method': 'POST', ':path': HEALTH_SERVICE.Check.path, 'content-type': 'application/grpc' };
  const check = async (): Promise<number> => {
    const call = session.request({ ...head, 'grpc-encoding': 'gzip' });
    const [trailers] = await once(call.resume().end(message), 'trailers');
    return Number(trailers['grpc-status']);
  };
  expect(new Set(await Promise.all(Array.from({ length: 20 }, check)))).toEqual(new Set([Status.OK]));
  expect(inflating.max).toBe(1);
});

test('passes the bytes of a connection on in small pieces, in both directions, and then its end', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const paced = new PacedSocket(await new Promise<Socket>((resolve) => server.once('connection', resolve)));
  let largestPiece = 0;
  paced.on('data', (piece: Buffer) => {
    largestPiece = Math.max(largestPiece, piece.length);
  });
  paced.pipe(paced);
  const sent = Buffer.from(Array.from({ length: 300_000 }, (_, index) => index % 251));
  client.write(sent);
  const received: Buffer[] = [];
  for await (const chunk of client) if (received.push(chunk) && Buffer.concat(received).length >= sent.length) break;
  expect(Buffer.concat(received).equals(sent)).toBe(true);
  expect(largestPiece).toBeLessThanOrEqual(2048);
  await once(paced, 'close');
});
