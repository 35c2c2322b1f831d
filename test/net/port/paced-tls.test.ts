/** What a port lets OpenSSL work on. */
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { connect as connectTcp, type Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { type ConnectionOptions, connect, createSecureContext, TLSSocket } from 'node:tls';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { accountOf } from '../../../src/net/budget/connection-budget.ts';
import { type Arrival, Port } from '../../../src/net/port/port.ts';
import { encode } from '../../../src/net/tls/der.ts';
import { TlsSource } from '../../../src/net/tls/tls-source.ts';
import { SUITE, Tls13 } from '../../ports/tls/tls13.ts';
import { extension, type Holder, issue, keyFor, sequence } from '../tls/any-certificate.ts';
import { KEYS_TIMEOUT_MS, TestCertificates } from '../tls/test-certificates.ts';

const REQUEST = '\x00\x00\x00\x20 and so on';
const VERSIONS: readonly (readonly [string, ConnectionOptions])[] = [
  ['TLS 1.2', { maxVersion: 'TLSv1.2' }],
  ...['TLS_AES_128_GCM_SHA256', 'TLS_AES_256_GCM_SHA384', 'TLS_CHACHA20_POLY1305_SHA256'].map(
    (ciphers) => [ciphers, { ciphers }] as const,
  ),
  ['a second ClientHello', { ecdhCurve: 'ffdhe4096:P-256', minVersion: 'TLSv1.3' }],
];

let certificates: TestCertificates;
let source: TlsSource;

beforeAll(async () => {
  certificates = await TestCertificates.create();
  source = new TlsSource(await certificates.files('server'), { reloaded: () => {}, refused: () => {} });
}, KEYS_TIMEOUT_MS);
afterAll(() => {
  source.close();
  certificates.remove();
});

/** A port that echoes. */
async function open(): Promise<{ port: number; lines: unknown[] }> {
  const lines: unknown[] = [];
  const kafka = ({ socket }: Arrival): void => void socket.pipe(socket);
  const log = (_level: unknown, _event: unknown, detail?: { message?: unknown }): void =>
    void lines.push(detail?.message);
  const port = await Port.open({ host: '127.0.0.1', port: 0, tls: source, mutual: true, handlers: { kafka }, log });
  onTestFinished(() => port.close());
  return { port: port.number, lines };
}

/** A chain that the port does not trust. */
function chainOf(length: number, extensions: readonly Buffer[] = []): ConnectionOptions {
  const key = keyFor('P-256', 'long chain');
  const holderAt = (at: number): Holder => ({ name: [[['CN', `link ${at}`]]], key });
  const chain = Array.from({ length }, (_, at) =>
    issue({ ...holderAt(at), isAuthority: at > 0, extensions }, holderAt(at + 1)),
  );
  return { cert: chain.join(''), key: key.privateKey.export({ type: 'pkcs8', format: 'pem' }) };
}

function clientAt(port: number, options: ConnectionOptions = {}): TLSSocket {
  const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false, ...options });
  onTestFinished(() => void socket.destroy());
  return socket;
}

function outcomeOf(socket: Socket, bytes: Uint8Array | string = REQUEST): Promise<'served' | 'closed'> {
  // A connection that is closed with unread bytes is reset.
  socket.on('error', () => socket.destroy()).write(bytes);
  return new Promise((resolve) => socket.once('data', () => resolve('served')).once('close', () => resolve('closed')));
}

test.each(VERSIONS)('passes ten certificates on to OpenSSL, but not eleven, with %s', async (_name, version) => {
  const { port, lines } = await open();
  expect(await outcomeOf(clientAt(port, { ...version, ...chainOf(10) }))).toBe('served');
  expect(await outcomeOf(clientAt(port, { ...version, ...chainOf(11) }))).toBe('closed');
  expect(lines).toEqual([expect.stringContaining('its chain has more than 10 certificates')]);
});

test.each(VERSIONS)(
  'passes a chain of several records on, but not one above 32 KiB, with %s',
  async (_name, version) => {
    const { port, lines } = await open();
    const padded = (bytes: number): ConnectionOptions => chainOf(3, [extension('1.2.3.4', Buffer.alloc(bytes))]);
    expect(await outcomeOf(clientAt(port, { ...version, ...padded(10_000) }))).toBe('served');
    expect(await outcomeOf(clientAt(port, { ...version, ...padded(11_000) }))).toBe('closed');
    expect(lines).toEqual([expect.stringContaining('only 32768 are allowed')]);
  },
);

test('passes on hundreds of name constraints, but not together with thousands of names', async () => {
  const { port, lines } = await open();
  const times = (length: number, item: Buffer): Buffer => Buffer.concat(Array.from({ length }, () => item));
  const dnsName = (name: string): Buffer => encode(0x82, Buffer.from(name));
  const withNames = (names: number): ConnectionOptions =>
    chainOf(1, [
      extension('2.5.29.17', sequence(times(names, dnsName('a')))),
      extension('2.5.29.30', sequence(encode(0xa1, times(300, sequence(dnsName('branch.example.com')))))),
    ]);
  expect(await outcomeOf(clientAt(port, withNames(100)))).toBe('served');
  expect(await outcomeOf(clientAt(port, withNames(8000)))).toBe('closed');
  expect(lines).toEqual([expect.stringContaining('too many name constraints')]);
});

test('refuses a ClientHello in the format of SSL 2, behind which it could not count certificates', async () => {
  const { port, lines } = await open();
  expect(await outcomeOf(connectTcp(port, '127.0.0.1'), Buffer.from('802e010303', 'hex'))).toBe('closed');
  expect(lines).toEqual([expect.stringContaining('its handshake cannot be read')]);
});

test('ends a connection for a flood of key updates, but not for some between its requests', async () => {
  const { port, lines } = await open();
  const socket = connectTcp(port, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  const tls = must(await Tls13.open(socket, createSecureContext({ ciphers: SUITE }), null), 'the handshake must pass');
  const isServedAfter = async (length: number): Promise<boolean> => {
    const updates = Array.from({ length }, () => tls.keyUpdate(true));
    socket.write(Buffer.concat([...updates, tls.records(Buffer.from(REQUEST))]));
    await tls.data.until(() => tls.data.bytes.length >= REQUEST.length);
    return tls.data.take(REQUEST.length).toString() === REQUEST;
  };
  // A connection that is closed with unread bytes is reset.
  socket.on('error', () => socket.destroy());
  for (let round = 0; round < 6; round++) expect(await isServedAfter(1000)).toBe(true);
  expect(await isServedAfter(3000)).toBe(false);
  expect(lines).toEqual([expect.stringContaining('without any part of a request')]);
});

test('passes on megabytes that directly follow a short chain', async () => {
  const { port } = await open();
  const bytes = Buffer.concat([Buffer.from(REQUEST), Buffer.alloc(3_000_000, 'abc')]);
  const client = clientAt(port, chainOf(1));
  client.write(bytes);
  let received = 0;
  client.on('data', ({ length }: Buffer) => {
    received += length;
    if (received === bytes.length) client.end();
  });
  await once(client, 'close');
  expect(received).toBe(bytes.length);
});

test("gives a handler the client's address, and the bytes that came with the end of the connection", async () => {
  const arrived = Promise.withResolvers<{ readonly socket: Socket; readonly peer: string }>();
  const kafka = ({ socket, identity: { peer } }: Arrival): void => arrived.resolve({ socket, peer });
  const options = { host: '127.0.0.1', port: 0, tls: source, mutual: false, handlers: { kafka }, log: () => {} };
  const port = await Port.open(options);
  onTestFinished(() => port.close());
  const client = clientAt(port.number).resume();
  await once(client, 'secureConnect');
  const { localPort } = client;
  await new Promise<void>((ended) => client.end(REQUEST, ended));
  const { socket, peer } = await arrived.promise;
  expect([peer, socket.localAddress, socket instanceof TLSSocket]).toEqual([
    `127.0.0.1:${localPort}`,
    '127.0.0.1',
    true,
  ]);
  expect(Buffer.concat(await socket.toArray()).toString()).toBe(REQUEST);
});

test('keeps the order of bytes that have waited, for a library that takes the socket over', async () => {
  const [paths, accepted]: [unknown[], Socket[]] = [[], []];
  const server = createHttpServer(({ url }, response) => response.end(String(paths.push(url))));
  const port = await Port.open({
    host: '127.0.0.1',
    port: 0,
    tls: source,
    mutual: false,
    handlers: { http: ({ socket }) => server.emit('connection', socket) },
    checksFor: (socket) => {
      accepted.push(socket);
      return { beforeHandshake: (proceed) => proceed(), beforeServing: (_socket, proceed) => proceed() };
    },
    log: () => {},
  });
  onTestFinished(() => port.close());
  const client = clientAt(port.number, { maxVersion: 'TLSv1.2' }).setNoDelay(true);
  await once(client, 'secureConnect');
  const socket = must(accepted[0], 'the port must have accepted it');
  // After a long step, the queue rests until this test moves the time on.
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  let nowMs = performance.now() + 60_000;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => {
    clock.mockRestore();
    vi.useRealTimers();
  });
  const longStep = vi.fn(() => {
    nowMs += 100;
    return false;
  });
  const whenever = async (isDone: () => boolean): Promise<void> => {
    while (!isDone()) await setImmediate();
  };
  accountOf(socket).run(longStep);
  await whenever(() => longStep.mock.calls.length > 0);
  client.write('GET /first HTTP/1.1\r\nHost: x\r\n\r\n');
  await whenever(() => socket.isPaused());
  client.write('GET /second HTTP/1.1\r\nHost: x\r\n\r\n');
  await whenever(() => socket.readableLength > 0);
  nowMs += 100;
  vi.runOnlyPendingTimers();
  await whenever(() => paths.length === 2);
  expect(paths).toEqual(['/first', '/second']);
});
