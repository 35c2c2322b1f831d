import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import { FramedConnection } from '../../../src/net/peer/framed-connection.ts';
import { PeerFrames } from '../../../src/net/peer/peer-frames.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { blockThread } from '../../fixtures/block-thread.ts';

const TIMES = { keepaliveIntervalMs: 40, keepaliveTimeoutMs: 40, greetingTimeoutMs: 40 };
const PAUSE_MS = 100;

type Moment = 'before the greeting' | 'while idle' | 'before the pong';

/** The peer responds to three pings and no more. Returns why the connection has ended, and the pongs until then. */
async function outcome(pauseAt: Moment): Promise<string> {
  let pongs = 0;
  const pauseIf = (moment: Moment): void => blockThread(moment === pauseAt && pongs === 0 ? PAUSE_MS : 0);
  const server = createServer((socket) =>
    socket.once('data', (greeting) => {
      pauseIf('before the greeting');
      socket.write(greeting);
      const frames: PeerFrames = new PeerFrames(socket, {
        frame: () => {
          if (pongs === 3) return;
          pauseIf('before the pong');
          pongs++;
          frames.send('pong', new Uint8Array());
        },
        closed: () => {},
      });
    }),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return new Promise((resolve) => {
    new FramedConnection(GREETINGS.client, address, new ChannelTls(null), 60_000, TIMES, {
      ready: () => pauseIf('while idle'),
      frame: () => {},
      ended: (_wasAccepted, reason) => resolve(`${reason} after ${pongs} pongs`),
      unknown: () => resolve('no greeting'),
    });
  });
}

test.each<Moment>(['before the greeting', 'while idle', 'before the pong'])(
  'ends only at an unanswered ping, although this process pauses %s',
  async (moment) => {
    expect(await outcome(moment)).toBe('the peer does not respond to pings after 3 pongs');
  },
);
