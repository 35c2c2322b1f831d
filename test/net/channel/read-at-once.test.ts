import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { readAtOnce } from '../../../src/net/channel/read-at-once.ts';

test("ends only the session if a server's invalid bytes wait in several chunks", async () => {
  const server = createServer((socket) => socket.on('error', () => undefined).resume()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  await once(socket, 'connect');
  for (let chunks = 0; chunks < 3; chunks++) socket.unshift(Buffer.alloc(100, 0xff));
  const session = connectHttp2('http://127.0.0.1', { createConnection: () => readAtOnce(socket) });
  const [error] = await once(session, 'error');
  expect(error).toMatchObject({ code: expect.stringMatching(/^ERR_HTTP2_/) });
});
