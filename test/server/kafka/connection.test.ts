import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { KafkaConnection } from '../../../src/server/kafka/connection.ts';
import { until } from '../../e2e/until.ts';

test('passes a socket on to gRPC only when its last response has been written', async () => {
  const writes: (() => void)[] = [];
  const stream = new Duplex({ read: () => {}, write: (_bytes, _encoding, done) => void writes.push(done) });
  const socket = Object.assign(stream, { setNoDelay: () => {}, setKeepAlive: () => {} }) as unknown as Socket;
  onTestFinished(() => void socket.destroy());
  const handedOver: unknown[] = [];
  new KafkaConnection(socket, {
    serve: (frame, respond) => respond(frame),
    timeoutMs: 60_000,
    admit: (bytes) => bytes,
    tooSlow: () => {},
    leave: (left) =>
      handedOver.push({ unwritten: left.writableLength, unread: String(left.read(left.readableLength)) }) > 0,
    closed: () => {},
  });
  stream.push('\0\0\0\x01xPRI * HTTP/2.0');
  await until(() => writes.length > 0, 'the response');
  // The connection reads on in the turn after a response.
  await setImmediate();
  await until(() => {
    writes.shift()?.();
    return handedOver.length > 0;
  }, 'the hand-over');
  expect(handedOver).toEqual([{ unwritten: 0, unread: 'PRI * HTTP/2.0' }]);
});
