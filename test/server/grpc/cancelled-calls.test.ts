import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { HEALTH_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { until } from '../../e2e/until.ts';
import { startListener } from './fake-service.ts';
import { cancellation, OPENING, request } from './raw-http2.ts';

test.each([
  ['that is not gRPC', HEALTH_SERVICE.Check.path, 'text/plain'],
  ['of an unknown method', '/no.such/Method', 'application/grpc'],
  ['of a known method', HEALTH_SERVICE.Check.path, 'application/grpc'],
])('goes on serving a client that cancels a call %s within its first bytes', async (_what, path, type) => {
  const listener = await startListener({});
  onTestFinished(() => listener.close(0));
  const socket = connect(listener.port, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  const types: number[] = [];
  let unread = Buffer.alloc(0);
  socket.on('data', (chunk: Buffer) => {
    unread = Buffer.concat([unread, chunk]);
    while (unread.length >= 9 && unread.length >= 9 + unread.readUIntBE(0, 3)) {
      if (unread.readUInt32BE(5) === 3) types.push(unread.readUInt8(3));
      unread = unread.subarray(9 + unread.readUIntBE(0, 3));
    }
  });
  socket.write(Buffer.concat([OPENING, request(1, path, type), cancellation(1), request(3, '/no.such/Method')]));
  await until(() => types.length > 0, 'the response to the second call');
  const HEADERS = 1;
  expect(types[0]).toBe(HEADERS);
});
