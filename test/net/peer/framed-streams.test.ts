import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { expect, test } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import { FramedStreams, type ServeStream } from '../../../src/net/peer/framed-streams.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';

const greeting = GREETINGS.peer;
const MESSAGE = Buffer.from('a message');

/**
 * Sends a greeting and a message of the stream `epoch` in one write. Returns what was served and what the client
 * received.
 */
async function served(
  refusal: string | null,
  serves = true,
  maxBytes = 1_000,
): Promise<{ readonly messages: readonly string[]; readonly reported: string }> {
  const streams = new FramedStreams();
  const server = createServer({ pauseOnConnect: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = connect((server.address() as { readonly port: number }).port, '127.0.0.1');
  const [socket] = (await once(server, 'connection')) as [Socket];
  client.write(Buffer.concat([Buffer.from(greeting), Buffer.from([0, 0, 0, MESSAGE.length, 1]), MESSAGE]));
  await once(socket, 'readable');
  let reported = '';
  client.on('data', (bytes: Buffer) => {
    reported += bytes.toString('latin1');
  });
  const messages: string[] = [];
  const serve: ServeStream = (name, call) => {
    call.on('data', (bytes: Buffer) => {
      messages.push(`${name}: ${bytes}`);
      call.end();
    });
    return serves;
  };
  const gone = once(client, 'close');
  const problem = refusal === null ? null : failure('CLUSTER_AUTHORIZATION_FAILED', refusal);
  streams.take(socket, { greeting, refusal: problem, serve, maxBytes });
  await gone;
  server.close();
  await streams.close(0);
  return { messages, reported };
}

test('serves the messages that an authorized client sends with its greeting', async () => {
  expect(await served(null)).toEqual({ messages: ['epoch: a message'], reported: greeting });
});

test('tells an unauthorized client why it is rejected, and serves none of its messages', async () => {
  const { messages, reported } = await served('this client is rejected');
  expect(reported).toContain('this client is rejected');
  expect(messages).toEqual([]);
});

test('returns an error for a stream that the greeting does not allow or a message that is too large', async () => {
  expect((await served(null, false)).reported).toContain('MALFORMED_MESSAGE: a connection that begins with QPR1');
  expect((await served(null, true, 8)).reported).toContain('MESSAGE_TOO_LARGE: a message has 9 bytes, the limit is 8');
});

test('does not queue up ping responses for a client that does not read them', () => {
  const socket = new Duplex({ read: () => {}, write: () => {} });
  Object.assign(socket, { setNoDelay: () => {}, setTimeout: () => {}, destroySoon: () => socket.destroy() });
  const streams = new FramedStreams();
  socket.push(greeting);
  streams.take(socket as Socket, { greeting, refusal: null, serve: () => true });
  const ping = Buffer.from([0, 0, 0, 0, 2]);
  socket.emit('data', Buffer.concat(Array.from({ length: 100_000 }, () => ping)));
  expect(socket.writableLength).toBeLessThan(2 * socket.writableHighWaterMark);
  void streams.close(0);
});
