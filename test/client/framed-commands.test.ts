import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { failure } from '../../src/base/error.ts';
import { AdminConnection } from '../../src/client/admin-connection.ts';
import { ChannelTls } from '../../src/net/channel/channel-tls.ts';
import { failedCall } from '../../src/net/channel/status.ts';
import { type FramedCall, FramedStreams } from '../../src/net/peer/framed-streams.ts';
import { GREETINGS } from '../../src/net/port/detect-protocol.ts';
import { decodeCommandFrame, encodeResultFrame } from '../../src/schema/command-frames.ts';

const streams = new FramedStreams();
const server = createServer({ pauseOnConnect: true });
afterEach(() => server.close());

/** Sends three commands to a server without gRPC, and returns the client's events until the connection is lost. */
async function heard(serve: (call: FramedCall, numbers: readonly number[]) => void): Promise<readonly string[]> {
  server.removeAllListeners('connection').listen(0, '127.0.0.1');
  server.on('connection', (socket: Socket) => {
    socket.once('readable', () =>
      streams.take(socket, {
        greeting: GREETINGS.client,
        refusal: null,
        serve: (_name, call) => {
          call.on('data', (bytes: Buffer) => {
            const commands = decodeCommandFrame('commands', bytes);
            serve(
              call,
              commands.map(({ number }) => number),
            );
          });
          return true;
        },
      }),
    );
  });
  await once(server, 'listening');
  const { port } = server.address() as { readonly port: number };
  const events: string[] = [];
  return new Promise((resolve) => {
    const connection = new AdminConnection(`127.0.0.1:${port}`, new ChannelTls(null), {
      open: () => {
        events.push('open');
        // Numbers on the wire have 32 bits.
        for (const number of [1, 2, 2 ** 32 + 1]) connection.send(number, { kind: 'ListTopics' });
      },
      onResult: (number, result) => events.push(`${number}: ${result.kind}`),
      lost: ({ code, message }) => resolve([...events, `${code}: ${message}`]),
    });
  });
}

test('commands travel as frames, and are answered until the controller closes the connection', async () => {
  const events = await heard((call, numbers) => {
    expect(numbers).toEqual([1, 2, 1]);
    const response = encodeResultFrame(2, { kind: 'reply', reply: { kind: 'ListTopics', topics: [] } });
    call.write(Buffer.from(response), () => call.end());
  });
  expect(events).toEqual(['open', '2: reply', 'UNREACHABLE: the other side ended the connection']);
});

test('the client gets the error code and message when the controller ends the stream', async () => {
  const events = await heard((call) => {
    call.emit('error', failedCall(failure('OVERLOADED', 'too many streams')));
  });
  expect(events).toEqual(['open', 'OVERLOADED: too many streams']);
});

test('falls back to gRPC if the server sends nothing for a second', async () => {
  const greetings: string[] = [];
  const silent = createServer((socket) => {
    socket.once('data', (bytes: Buffer) => {
      greetings.push(bytes.subarray(0, 4).toString());
      if (greetings.length > 1) socket.destroy();
    });
  }).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const { port } = silent.address() as { readonly port: number };
  const lost = await new Promise((resolve) => {
    const events = { open: () => {}, onResult: () => {}, lost: resolve };
    new AdminConnection(`127.0.0.1:${port}`, new ChannelTls(null), events);
  });
  expect(lost).toMatchObject({ code: 'UNREACHABLE' });
  expect(greetings.slice(0, 2)).toEqual([GREETINGS.client, 'PRI ']);
  silent.close();
});
