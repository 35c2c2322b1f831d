import { createServer, type Socket } from 'node:net';
import { expect, test } from 'vitest';
import { ClientSecurity } from '../../../../src/client/client-tls.ts';
import { addressText } from '../../../../src/config/address.ts';
import { ChannelTls } from '../../../../src/net/channel/channel-tls.ts';
import { GREETINGS } from '../../../../src/net/port/detect-protocol.ts';
import { connectToVoter } from '../../../../src/node/watch/voters/connect-to-voter.ts';
import type { ConnectFailure } from '../../../../src/schema/commands/reports/voter-checks.ts';
import { listening } from '../../../brokers/mock-broker.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { until } from '../../../e2e/until.ts';

const PLAIN_TEXT = new ChannelTls(null);

async function serving(onData: (socket: Socket, data: Buffer) => void): Promise<string> {
  const server = createServer((socket) => socket.on('data', (data: Buffer) => onData(socket, data)));
  return addressText(await listening(server));
}

function attempt(address: string, tls: ChannelTls = PLAIN_TEXT, timeoutMs?: number): Promise<ConnectFailure | null> {
  return new Promise((resolve) => connectToVoter(address, tls, resolve, timeoutMs));
}

test('sends only the greeting, and closes a connection that works', async () => {
  let received = '';
  let isClosed = false;
  const address = await serving((socket, data) => {
    received += data.toString();
    socket.once('close', () => {
      isClosed = true;
    });
    socket.write(data);
  });
  expect(await attempt(address)).toBeNull();
  await until(() => isClosed, 'the end of the connection');
  expect(received).toBe(GREETINGS.client);
});

test('names a refused connection', async () => {
  const [port] = await freePorts(1);
  expect(await attempt(`127.0.0.1:${port}`)).toMatchObject({ cause: 'REFUSED' });
});

test('names a timeout', async () => {
  expect(await attempt(await serving(() => {}), PLAIN_TEXT, 50)).toMatchObject({ cause: 'TIMEOUT' });
});

test('names a connection that is closed, with or without a login', async () => {
  const address = await serving((socket) => socket.end());
  expect(await attempt(address)).toMatchObject({ cause: 'CLOSED' });
  const withLogin = new ChannelTls(null, { mechanism: 'PLAIN', name: 'node', password: 'of nodes' });
  expect(await attempt(address, withLogin)).toMatchObject({ cause: 'CLOSED' });
});

test('names a failed TLS handshake', async () => {
  const security = new ClientSecurity({ tls: {} }, (error) => expect.unreachable(error.message));
  const address = await serving((socket) => socket.write('this port does not speak TLS'));
  const failure = await attempt(address, security.channels);
  security.close();
  expect(failure).toMatchObject({ cause: 'TLS' });
});

test('keeps the text of any other error', async () => {
  const names = { addressesOf: () => Promise.reject(new Error('the name is unknown')) };
  const failure = await attempt('voter.invalid:9093', new ChannelTls(null, null, names));
  expect(failure).toEqual({ cause: 'OTHER', detail: 'the name is unknown' });
});
