import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect as connectTcp, type Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import { connect } from 'node:tls';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { accountOf } from '../../../src/net/budget/connection-budget.ts';
import { type Arrival, Port, type PortOptions } from '../../../src/net/port/port.ts';
import { TlsSource } from '../../../src/net/tls/tls-source.ts';
import {
  issued,
  issuingAuthority,
  KEYS_TIMEOUT_MS,
  madeElsewhere,
  newAuthority,
  TestCertificates,
} from '../tls/test-certificates.ts';

/** Short timeouts, for tests in which a client is disconnected. */
const SHORT_TIMEOUT_MS = 100;

let certificates: TestCertificates;
let source: TlsSource;
const ports: Port[] = [];
let lines: unknown[] = [];

beforeAll(async () => {
  certificates = await TestCertificates.create();
  source = new TlsSource(await certificates.files('server'), { reloaded: () => {}, refused: () => {} });
}, KEYS_TIMEOUT_MS);
afterAll(() => {
  source.close();
  certificates.remove();
});
afterEach(() => {
  for (const port of ports.splice(0)) port.close();
  lines = [];
});

/** What a handler received: its name, the client, and all bytes. */
interface Taken {
  readonly handler: 'grpc' | 'kafka';
  readonly certificateProblem: string | null;
  readonly text: string;
}

/** A port that reports each connection with its first bytes. */
async function open(options: Partial<PortOptions> = {}): Promise<{ port: Port; taken: Promise<Taken> }> {
  let notify: (taken: Taken) => void = () => {};
  const taken = new Promise<Taken>((resolve) => {
    notify = resolve;
  });
  const take =
    (handler: Taken['handler']) =>
    ({ socket, identity: { certificateProblem } }: Arrival): void => {
      let text = '';
      socket.on('data', (bytes: Buffer) => {
        text += bytes.toString('latin1');
        if (text.length >= HTTP2.length) notify({ handler, certificateProblem, text });
      });
    };
  const port = await Port.open({
    host: '127.0.0.1',
    port: 0,
    tls: null,
    mutual: false,
    handlers: { grpc: take('grpc'), kafka: take('kafka') },
    log: (_level, _event, detail) => void lines.push(detail),
    ...options,
  });
  ports.push(port);
  return { port, taken };
}

async function connected(port: Port, host = '127.0.0.1'): Promise<Socket> {
  const socket = connectTcp(port.number, host);
  await new Promise((resolve, reject) => socket.once('connect', resolve).once('error', reject));
  return socket;
}

/** Everything that the other side sends until it closes. */
function end(socket: Socket): Promise<string> {
  let text = '';
  socket
    .on('error', () => {})
    .on('data', (bytes: Buffer) => {
      text += bytes.toString('latin1');
    });
  return new Promise((resolve) => socket.once('close', () => resolve(text)));
}

const KAFKA = '\x00\x00\x00\x20\x00\x12\x00\x05 and so on, for long';
const HTTP2 = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';

const HAS_IPV6 = Object.values(networkInterfaces())
  .flat()
  .some((each) => each?.address === '::1');

describe('a plaintext port', () => {
  test.runIf(HAS_IPV6).each(['127.0.0.1', '::1'])('at 0.0.0.0 accepts a client of %s, as in Java', async (host) => {
    const { port, taken } = await open({ host: '0.0.0.0' });
    (await connected(port, host)).end(KAFKA);
    expect((await taken).handler).toBe('kafka');
  });

  test.each([
    ['grpc', HTTP2],
    ['kafka', KAFKA],
  ] as const)('hands a client that speaks %s to its handler with all bytes received so far', async (handler, text) => {
    const { port, taken } = await open();
    (await connected(port)).write(text, 'latin1');
    expect(await taken).toEqual({ handler, certificateProblem: null, text });
  });

  test('waits for the first bytes if they arrive one by one', async () => {
    const { port, taken } = await open();
    const socket = await connected(port);
    socket.setNoDelay(true);
    for (const letter of HTTP2) {
      await new Promise((resolve) => socket.write(letter, () => setImmediate(resolve)));
    }
    expect(await taken).toEqual({ handler: 'grpc', certificateProblem: null, text: HTTP2 });
  });

  test('disconnects a silent client after the timeout', async () => {
    const { port } = await open({ timeoutMs: SHORT_TIMEOUT_MS });
    expect(await end(await connected(port))).toBe('');
  });

  test('releases a client that disconnects after two bytes', async () => {
    const { port } = await open();
    const socket = await connected(port);
    const ended = end(socket);
    socket.end('PR');
    expect(await ended).toBe('');
  });

  test('tells a browser which protocols the port speaks', async () => {
    const { port } = await open();
    const socket = await connected(port);
    socket.write('GET / HTTP/1.1\r\nHost: x\r\n\r\n');
    expect(await end(socket)).toMatch(/^HTTP\/1\.1 400 [\s\S]*gRPC and Kafka's protocol/);
  });

  test('disconnects a TLS client and logs it once', async () => {
    const { port } = await open();
    for (let i = 0; i < 2; i++) await end(connect({ port: port.number, host: '127.0.0.1' }));
    expect(lines).toEqual([expect.objectContaining({ code: 'TLS_ON_PLAIN_PORT' })]);
  });

  test('binds every address of a host name', async () => {
    const { port } = await open({ host: 'localhost' });
    (await connected(port, '127.0.0.1')).destroy();
  });

  test('reports a port that is in use with its address', async () => {
    const { port } = await open();
    await expect(open({ port: port.number })).rejects.toThrow(
      `cannot listen on 127.0.0.1:${port.number}: the address is in use`,
    );
  });
});

describe('a TLS port', () => {
  const trusting = (): { ca: Buffer } => ({ ca: readFileSync(certificates.path('ca.crt')) });

  test('hands over a Kafka client that lacks a required certificate, along with the problem', async () => {
    const { port, taken } = await open({ tls: source, mutual: true });
    connect({ port: port.number, host: '127.0.0.1', ...trusting() }).write(KAFKA, 'latin1');
    expect(await taken).toEqual({ handler: 'kafka', certificateProblem: 'it presented no certificate', text: KAFKA });
  });

  test(
    'hands over a client with a server-only certificate, along with the problem',
    async () => {
      const authority = await newAuthority('Authority');
      const usage = [{ name: 'extKeyUsage', serverAuth: true }];
      const { certificate, key } = await madeElsewhere(authority, [{ name: 'commonName', value: 'x' }], usage);
      const files = {
        ...certificates.put('own', await issued(authority, 'own')),
        caFile: certificates.write('authority.crt', authority.own.certificate),
      };
      const own = new TlsSource(files, { reloaded: () => {}, refused: () => {} });
      onTestFinished(() => own.close());
      const { port, taken } = await open({ tls: own, mutual: true });
      const client = { ...own.context, cert: certificate, key };
      connect({ port: port.number, host: '127.0.0.1', ...client }).write(KAFKA, 'latin1');
      expect((await taken).certificateProblem).toBe('its certificate (CN=x) lacks the extended key usage clientAuth');
    },
    KEYS_TIMEOUT_MS,
  );

  test(
    'both sides accept each other if they trust only the intermediate authority',
    async () => {
      const issuing = await issuingAuthority(await newAuthority('Root'));
      const files = {
        ...certificates.put('issued', await issued(issuing, 'issued')),
        caFile: certificates.write('issuing.crt', issuing.own.certificate),
      };
      const own = new TlsSource(files, { reloaded: () => {}, refused: () => {} });
      onTestFinished(() => own.close());
      const { port, taken } = await open({ tls: own, mutual: true });
      connect({ port: port.number, host: '127.0.0.1', ...own.context }).write(KAFKA, 'latin1');
      expect(await taken).toEqual({ handler: 'kafka', certificateProblem: null, text: KAFKA });
    },
    KEYS_TIMEOUT_MS,
  );

  test('accepts a gRPC client without a certificate if none is required', async () => {
    const { port, taken } = await open({ tls: source });
    connect({ port: port.number, host: '127.0.0.1', ALPNProtocols: ['h2'], ...trusting() }).write(HTTP2);
    expect(await taken).toEqual({ handler: 'grpc', certificateProblem: null, text: HTTP2 });
  });

  test.each([
    ['Kafka', KAFKA],
    ['gRPC', HTTP2],
  ])('disconnects a %s client whose certificate was not accepted, but no other', async (_protocol, firstBytes) => {
    const { port, taken } = await open({ tls: source, mutual: true, timeoutMs: 2_000 });
    const address = { port: port.number, host: '127.0.0.1' };
    const accepted = connect({ ...address, ...source.context });
    onTestFinished(() => void accepted.destroy());
    accepted.resume().write(firstBytes, 'latin1');
    expect((await taken).certificateProblem).toBeNull();
    const rejected = connect({ ...address, ...trusting() });
    rejected.write(firstBytes, 'latin1');
    await end(rejected);
    expect(accepted.readyState).toBe('open');
  });

  test('keeps a client without a certificate that has logged in with a password', async () => {
    const kafka = ({ socket }: Arrival): void => accountOf(socket).notePrincipal('User:alice');
    const { port } = await open({ tls: source, mutual: true, timeoutMs: 1_000, handlers: { kafka, grpc: () => {} } });
    const address = { port: port.number, host: '127.0.0.1', ...trusting() };
    const user = connect(address).resume();
    onTestFinished(() => void user.destroy());
    await new Promise((resolve) => user.write(KAFKA, 'latin1', resolve));
    const rejected = connect(address);
    rejected.write(HTTP2);
    await end(rejected);
    expect(user.readyState).toBe('open');
  });

  test('refuses a second handshake, in which a client could change its certificate', async () => {
    const { port } = await open({ tls: source, mutual: true });
    const socket = connect({ port: port.number, host: '127.0.0.1', ...source.context, maxVersion: 'TLSv1.2' });
    onTestFinished(() => void socket.destroy());
    await once(socket, 'secureConnect');
    const outcome = await new Promise((resolve) => {
      socket.once('error', resolve).resume();
      socket.renegotiate({}, () => resolve('the handshake was repeated'));
    });
    expect(outcome).toMatchObject({ code: 'ERR_SSL_NO_RENEGOTIATION' });
  });

  test('disconnects a silent client after the timeout', async () => {
    const { port } = await open({ tls: source, timeoutMs: SHORT_TIMEOUT_MS });
    await end(await connected(port));
    expect(lines).toEqual([expect.objectContaining({ code: 'ERR_TLS_HANDSHAKE_TIMEOUT' })]);
  });

  test('closing the port ends a handshake in progress', async () => {
    const { port } = await open({ tls: source });
    const socket = await connected(port);
    port.close();
    await end(connect({ socket, host: '127.0.0.1', ...trusting() }));
    expect(lines).toEqual([]);
  });
});
