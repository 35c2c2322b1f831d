import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect, test } from 'vitest';
import { PeerTimeout } from '../../../src/base/io/peer-timeout.ts';
import { blockThread } from '../../fixtures/block-thread.ts';

test('leaves the peer several turns of the event loop after a pause that is longer than the timeout', async () => {
  const { promise, resolve } = Promise.withResolvers<void>();
  let ticks = 0;
  const clock = setInterval(() => ticks++, 1);
  new PeerTimeout(40, resolve);
  blockThread(50);
  await promise;
  clearInterval(clock);
  expect(ticks).toBeGreaterThanOrEqual(3);
});

test('reads a response that has arrived before it gives up', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const [[peer]] = (await Promise.all([once(server, 'connection'), once(client, 'connect')])) as [[Socket], unknown];
  const events: string[] = [];
  client.on('data', () => events.push('response'));
  let steps = 0;
  // This timer runs right before each step of the timeout. The response is sent before the last one.
  const sender = setInterval(() => ++steps === 4 && peer.write('x'), 5);
  await new Promise((resolve) => new PeerTimeout(20, () => resolve(events.push('timeout'))));
  clearInterval(sender);
  client.destroy();
  peer.destroy();
  server.close();
  expect(events).toEqual(['response', 'timeout']);
});
