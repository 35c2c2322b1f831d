import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { serve } from './served-routes.ts';

const REQUEST_PARSED = 'http.server.request.start';

test('parses only a few of the thousands of requests that a client sends at once', async () => {
  const { port } = await serve([]);
  let parsed = 0;
  const count = (): void => void parsed++;
  subscribe(REQUEST_PARSED, count);
  onTestFinished(() => void unsubscribe(REQUEST_PARSED, count));
  const socket = connect(port, '127.0.0.1').resume();
  // A connection that is closed with unread bytes is reset.
  socket.on('error', () => socket.destroy()).write('GET / HTTP/1.1\r\nHost: x\r\n\r\n'.repeat(2000));
  await new Promise((closed) => socket.once('close', closed));
  expect(parsed).toBeGreaterThan(16);
  expect(parsed).toBeLessThan(100);
});
