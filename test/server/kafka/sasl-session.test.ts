/** SASL logins at the listener, on local sockets. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import type { SaslMechanism, SaslUser } from '../../../src/base/sasl.ts';
import { KEEPALIVE } from '../../../src/client/pipeline.ts';
import { PluginError } from '../../../src/jvm/plugin-error.ts';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import type { ApiName, RequestFields, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { FramedConnection } from '../../../src/net/peer/framed-connection.ts';
import { GREETINGS } from '../../../src/net/port/detect-protocol.ts';
import { authenticateOn } from '../../../src/net/sasl/authenticate-socket.ts';
import { javaExchange, type ServerStep } from '../../../src/net/sasl/java-exchange.ts';
import { KnownUsers } from '../../../src/net/sasl/known-users.ts';
import { plainMessage } from '../../../src/net/sasl/plain-exchange.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { KafkaListener } from '../../../src/server/kafka/listener.ts';
import { type LoginOptions, PEER_GRACE_MS, PEER_RECOVERY_MS } from '../../../src/server/kafka/sasl-session.ts';
import { PROCESS_TURNS } from '../../../src/server/kafka/turns.ts';
import { FakeService } from '../grpc/fake-service.ts';
import { ownNode } from './own-node.ts';

const ALICE: SaslUser = { mechanism: 'PLAIN', name: 'alice', password: 'secret' };
const WRONG: SaslUser = { ...ALICE, password: 'guessed' };
const ROLES = { controller: [], broker: [], admin: [], readOnly: ['User:alice'] };

/** What the service behind the listener returns to an authenticated client. */
const NOT_CONTROLLER = 41;

let server: Server;
let listener: KafkaListener;
let lines: string[];
let sockets: Socket[];
let maxSessionMs: number;
let failureDelayMs: number;
/** Whether the client is authenticated by a token. */
let byToken: boolean;
/** Whether the token of such a client is still valid. */
let isCurrent: boolean;
/** Takes the place of the JVM; null: the login does not need it. */
let checkInJava: ((method?: string, args?: unknown, user?: unknown) => Promise<ServerStep>) | null;
let java: { isDown: boolean };
/** Whether the server keeps a connection that has left Kafka's protocol. */
let staysOpen: boolean;
let outages: number;
let maxSessionMsOf: Record<string, number>;

beforeEach(async () => {
  [lines, sockets, maxSessionMs, failureDelayMs, byToken, isCurrent] = [[], [], 0, 0, false, true];
  [checkInJava, java, outages, maxSessionMsOf] = [null, { isDown: false }, 0, {}];
  staysOpen = false;
  listener = new KafkaListener({
    service: new FakeService(),
    node: ownNode(),
    listenerName: 'CONTROLLER',
    maxRequestBytes: 1 << 30,
    log: (_level, event, detail) => lines.push(`${event}: ${detail.message}`),
    timeoutMs: 3_600_000,
  });
  const users = new KnownUsers([ALICE, { name: 'bob', password: 'bobs' }], null, () => ({
    scramCredentials: { of: () => null },
  }));
  const authorizer = new Authorizer({ roles: ROLES, principalRules: [], superUsers: [] }, () => {});
  const callerOf = (user: string | null): ReturnType<Authorizer['callerOf']> =>
    authorizer.callerOf({
      peer: '10.0.0.1:1',
      certificate: null,
      certificateProblem: 'it is not authenticated',
      ...(user !== null && { user }),
    });
  server = createServer((socket) => {
    sockets.push(socket);
    const login: LoginOptions = {
      mechanisms: ['PLAIN', 'SCRAM-SHA-256'],
      exchange: (mechanism: SaslMechanism, principal = null) => {
        if (checkInJava !== null)
          return javaExchange(
            Object.assign(java, { call: checkInJava }),
            mechanism,
            { address: '', principal, tls: null },
            () => outages++,
          );
        const identity = { user: ALICE.name, validForMs: 60_000, byToken: true, isCurrent: () => isCurrent } as const;
        const accepted = { kind: 'accepted', bytes: new Uint8Array(), identity } as const;
        return byToken ? { next: () => accepted } : users.exchange(mechanism);
      },
      callerOf: ({ user }) => callerOf(user),
      failureDelayMs,
      maxSessionMs,
      maxSessionMsOf,
    };
    listener.take(socket, callerOf(null), {
      login,
      inGrpc: (left, { user }) => left[staysOpen ? 'write' : 'end'](`hello ${user}`),
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
});

afterEach(async () => {
  for (const socket of sockets) socket.destroy();
  listener.close();
  server.close();
  await once(server, 'close');
});

async function client(): Promise<Socket> {
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  sockets.push(socket);
  socket.on('error', () => {});
  await once(socket, 'connect');
  return socket;
}

/** null: the connection ended without a response. */
async function ask<A extends ApiName>(
  socket: Socket,
  api: A,
  version: number,
  fields: RequestFields<A>,
): Promise<ResponseBody<A> | null> {
  const response = await sent(socket, encodeRequest(api, version, 1, 'test', fields));
  return response === null ? null : decodeResponse(api, version, response).body;
}

/** The next frame after this one; null: the connection ended. */
function sent(socket: Socket, frame: Uint8Array): Promise<Buffer | null> {
  const size = Buffer.alloc(4);
  size.writeInt32BE(frame.length);
  socket.write(Buffer.concat([size, frame]));
  return new Promise((resolve) => {
    const done = (response: Buffer | null): void => {
      socket.off('readable', read).off('close', gone);
      resolve(response);
    };
    const gone = (): void => done(null);
    let length: number | null = null;
    const read = (): void => {
      length ??= (socket.read(4) as Buffer | null)?.readInt32BE() ?? null;
      const whole: Buffer | null = length === null ? null : length === 0 ? Buffer.alloc(0) : socket.read(length);
      if (whole !== null) done(whole);
    };
    socket.on('readable', read).on('close', gone);
    if (socket.destroyed) gone();
    else read();
  });
}

const quorum = (socket: Socket): Promise<ResponseBody<'DescribeQuorum'> | null> =>
  ask(socket, 'DescribeQuorum', 2, { topics: [] });
const report = (socket: Socket, { name, password }: SaslUser): Promise<ResponseBody<'SaslAuthenticate'> | null> =>
  ask(socket, 'SaslAuthenticate', 2, { authBytes: plainMessage(name, password) });
const choose = (socket: Socket, mechanism: string, version = 1): Promise<ResponseBody<'SaslHandshake'> | null> =>
  ask(socket, 'SaslHandshake', version, { mechanism });

test('a user has no identity before the login and a role after it', async () => {
  const socket = await client();
  const versions = await ask(socket, 'ApiVersions', 3, { clientSoftwareName: 'x', clientSoftwareVersion: '1' });
  expect(versions?.apiKeys).toContainEqual(expect.objectContaining({ apiKey: 17, minVersion: 0, maxVersion: 1 }));
  expect(await quorum(socket)).toMatchObject({
    errorCode: 31,
    errorMessage: expect.stringContaining('it is not authenticated'),
  });
  expect(await report(socket, ALICE)).toMatchObject({ errorCode: 34 });
  expect(await choose(socket, 'PLAIN')).toEqual({ errorCode: 0, mechanisms: ['PLAIN', 'SCRAM-SHA-256'] });
  expect(await report(socket, ALICE)).toMatchObject({ errorCode: 0, sessionLifetimeMs: 0 });
  expect(await quorum(socket)).toMatchObject({ errorCode: NOT_CONTROLLER });
  expect(await choose(socket, 'PLAIN')).toMatchObject({ errorCode: 34 });
  expect(lines).toEqual([]);
});

test('a wrong password and an unknown user get the same error and a closed connection, logged once', async () => {
  const heard: unknown[] = [];
  for (const user of [WRONG, WRONG, { ...WRONG, name: 'nobody' }]) {
    const socket = await client();
    await choose(socket, 'PLAIN');
    heard.push(await report(socket, user));
    expect(await quorum(socket)).toBeNull();
  }
  expect(heard[0]).toMatchObject({ errorCode: 58, errorMessage: expect.stringContaining('wrong') });
  expect(heard.every((response) => JSON.stringify(response) === JSON.stringify(heard[0]))).toBe(true);
  expect(lines).toEqual([
    'authentication-failed: User:alice failed to authenticate with PLAIN: the password is wrong',
    'authentication-failed: User:nobody failed to authenticate with PLAIN: there is no such user for PLAIN',
  ]);
});

test('delays a failed login without delaying other clients', async () => {
  failureDelayMs = 60_000;
  const slow = await client();
  await choose(slow, 'PLAIN');
  let hasReplied = false;
  void report(slow, WRONG).then(() => {
    hasReplied = true;
  });
  const other = await client();
  await choose(other, 'PLAIN');
  expect(await report(other, ALICE)).toMatchObject({ errorCode: 0 });
  expect(hasReplied).toBe(false);
});

test('rejects an unsupported mechanism and lists the supported ones', async () => {
  const mechanisms = ['PLAIN', 'SCRAM-SHA-256'];
  expect(await choose(await client(), 'GSSAPI')).toEqual({ errorCode: 33, mechanisms });
  expect(await choose(await client(), 'SCRAM-SHA-512')).toEqual({ errorCode: 33, mechanisms });
  expect(lines).toHaveLength(2);
});

test('only the same user can re-authenticate an expiring session', async () => {
  maxSessionMs = 60_000;
  const socket = await client();
  await choose(socket, 'PLAIN');
  expect(await report(socket, ALICE)).toMatchObject({ errorCode: 0, sessionLifetimeMs: 60_000 });
  await choose(socket, 'PLAIN');
  expect(await report(socket, ALICE)).toMatchObject({ errorCode: 0 });
  expect(await quorum(socket)).toMatchObject({ errorCode: NOT_CONTROLLER });
  await choose(socket, 'PLAIN');
  expect(await report(socket, { ...ALICE, name: 'bob', password: 'bobs' })).toMatchObject({ errorCode: 58 });
  expect(lines).toEqual([expect.stringContaining('the connection belongs to alice')]);
});

test.each([0, 1])('limits the messages of a second login like the first, in handshake version %i', async (version) => {
  maxSessionMs = 60_000;
  const socket = await client();
  await authenticateOn(socket, ALICE);
  await choose(socket, 'PLAIN', version);
  const long = { ...ALICE, name: 'x'.repeat(5000) };
  expect(await (version === 0 ? sent(socket, plainMessage(long.name, '')) : report(socket, long))).toBeNull();
  expect(lines).toEqual([expect.stringContaining('only 1 to 4096 are allowed')]);
});

test('closes the connection on any other request after the session has expired', async () => {
  maxSessionMs = 1;
  const socket = await client();
  await choose(socket, 'PLAIN');
  await report(socket, ALICE);
  let response = await quorum(socket);
  while (response !== null) response = await quorum(socket);
  expect(lines).toEqual([expect.stringContaining('must authenticate again: its session has expired')]);
});

test("Quorate's client can switch to gRPC only after logging in, and keeps its identity", async () => {
  const socket = await client();
  await authenticateOn(socket, ALICE);
  socket.write('PRI * HTTP/2.0');
  const [greeting] = await once(socket, 'data');
  expect(String(greeting)).toBe('hello alice');
  await expect(authenticateOn(await client(), WRONG)).rejects.toThrow('the user or the password is wrong');
  const browser = await client();
  browser.write('PRI * HTTP/2.0');
  await once(browser, 'close');
});

test('a client with a delegation token or an expired session cannot switch to gRPC', async () => {
  const goOn = async (): Promise<void> => {
    const socket = await client();
    const heard: unknown[] = [];
    await authenticateOn(socket, ALICE);
    const endsAtMs = performance.now() + maxSessionMs;
    while (performance.now() < endsAtMs);
    socket.on('data', (bytes) => heard.push(bytes)).write('PRI * HTTP/2.0');
    await once(socket, 'close');
    expect(heard).toEqual([]);
  };
  byToken = true;
  await goOn();
  expect(lines).toEqual([expect.stringContaining('delegation tokens are not accepted')]);
  [byToken, maxSessionMs] = [false, 1];
  await goOn();
});

test('after a version 0 handshake, SASL messages have no headers and later requests do', async () => {
  const socket = await client();
  expect(await choose(socket, 'PLAIN', 0)).toMatchObject({ errorCode: 0 });
  expect(await sent(socket, plainMessage(ALICE.name, ALICE.password))).toEqual(Buffer.alloc(0));
  expect(await quorum(socket)).toMatchObject({ errorCode: NOT_CONTROLLER });

  const refused = await client();
  await choose(refused, 'PLAIN', 0);
  expect(await sent(refused, plainMessage(WRONG.name, WRONG.password))).toBeNull();
  expect(lines).toEqual(['authentication-failed: User:alice failed to authenticate with PLAIN: the password is wrong']);
});

test('closes both active and idle connections when their password is revoked', async () => {
  byToken = true;
  const [asking, silent] = [await client(), await client()];
  for (const socket of [asking, silent]) {
    await choose(socket, 'PLAIN');
    await report(socket, ALICE);
    expect(await quorum(socket)).toMatchObject({ errorCode: NOT_CONTROLLER });
  }
  isCurrent = false;
  expect(await quorum(asking)).toBeNull();
  silent.resume();
  if (!silent.closed) await once(silent, 'close');
});

describe('a login that Java checks', () => {
  function accept(fields: { expiryMs?: number; maxSessionMs?: number }, name = 'User:alice'): void {
    const usual = { bytes: '', isOwn: false, byToken: false, expiryMs: null };
    maxSessionMsOf = { PLAIN: fields.maxSessionMs ?? 0 };
    checkInJava = async () => ({ kind: 'accepted', principal: { name, bytes: '' }, ...usual, ...fields });
  }

  test('may have a large message, and lasts until its token expires or its listener ends it', async () => {
    accept({ expiryMs: Date.now() + 3_600_000 });
    const lifetimeMs = await authenticateOn(await client(), { ...ALICE, password: 'x'.repeat(60_000) });
    expect(lifetimeMs).toBeCloseTo(3_600_000, -5);
    accept({ expiryMs: Date.now() + 3_600_000, maxSessionMs: 5_000 });
    expect(await authenticateOn(await client(), ALICE)).toBe(5_000);
  });

  test('shares the JVM by its address the first time, and by its principal the second time', async () => {
    accept({ maxSessionMs: 60_000 });
    const check = vi.fn(must(checkInJava, 'there is no check'));
    checkInJava = check;
    const socket = await client();
    await authenticateOn(socket, ALICE);
    await choose(socket, 'PLAIN');
    await report(socket, ALICE);
    expect(check.mock.calls.map(([, , user]) => user)).toMatchObject([
      { principal: null },
      { principal: 'User:alice' },
    ]);
  });

  test('allows no request with a token that has expired', async () => {
    accept({ expiryMs: Date.now() - 1 });
    const socket = await client();
    await authenticateOn(socket, ALICE);
    expect(await quorum(socket)).toBeNull();
  });

  test('may take longer than a controller waits for a connection', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    onTestFinished(() => void vi.useRealTimers());
    accept({});
    const check = must(checkInJava, 'there is no check');
    checkInJava = () => {
      vi.advanceTimersByTime(5_000);
      return check();
    };
    const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const outcome = await new Promise((resolve) => {
      const connection = new FramedConnection(GREETINGS.peer, address, new ChannelTls(null, ALICE), 50, KEEPALIVE, {
        ready: () => resolve('logged in'),
        frame: () => {},
        ended: (_wasAccepted, reason) => resolve(reason),
        // The server of these tests does not repeat the greeting.
        unknown: () => resolve('logged in'),
      });
      onTestFinished(() => connection.close());
    });
    expect(outcome).toBe('logged in');
  });

  test('cannot be repeated as a principal of another type', async () => {
    accept({ maxSessionMs: 60_000 });
    const socket = await client();
    await authenticateOn(socket, ALICE);
    await authenticateOn(socket, ALICE);
    accept({}, 'Group:alice');
    await expect(authenticateOn(socket, ALICE)).rejects.toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
  });

  test('fails without the JVM, with an error after which clients try again', async () => {
    checkInJava = () => Promise.reject(new PluginError('its JVM has ended'));
    java.isDown = true;
    const socket = await client();
    await expect(authenticateOn(socket, ALICE)).rejects.toMatchObject({ code: 'UNKNOWN_SERVER_ERROR' });
    expect(await quorum(socket)).toBeNull();
    expect([outages, ...lines]).toEqual([1, expect.stringContaining('its JVM has ended')]);
  });

  test('that fails while the JVM is alive is no outage, and only the log gets the reason', async () => {
    checkInJava = () => Promise.reject(new PluginError('it has failed', 'ldap://admin:secret@directory', 'thrown'));
    await expect(authenticateOn(await client(), ALICE)).rejects.toThrow(
      /^the controller cannot check these credentials now/,
    );
    expect([outages, ...lines]).toEqual([0, expect.stringContaining('admin:secret')]);
  });

  test("ends with its session, except a controller's while the plug-in is down, and for a limited time", async () => {
    accept({ maxSessionMs: 60_000 });
    const [first, tool] = [await withFrames(GREETINGS.peer), await withFrames(GREETINGS.client)];
    accept({ maxSessionMs: 120_000 });
    const second = await withFrames(GREETINGS.peer);
    const skip = skipTime();
    java.isDown = true;
    skip(60_000);
    await once(tool, 'close');
    expect([first, second].map(isServed)).toEqual([true, true]);
    skip(PEER_GRACE_MS);
    await once(first, 'close');
    expect(isServed(second)).toBe(true);
    java.isDown = false;
    skip(PEER_RECOVERY_MS);
    await once(second, 'close');
  });
});

test.each(['peer', 'client'] as const)('ends the frames of a %s with the session of its password', async (kind) => {
  maxSessionMs = 60_000;
  const socket = await withFrames(GREETINGS[kind]);
  skipTime()(maxSessionMs);
  await once(socket, 'close');
});

async function withFrames(greeting: string): Promise<Socket> {
  staysOpen = true;
  const socket = await client();
  await authenticateOn(socket, ALICE);
  socket.write(greeting);
  await once(socket.resume(), 'data');
  return socket;
}

function isServed({ localPort }: Socket): boolean {
  return sockets.find(({ remotePort }) => remotePort === localPort)?.destroyed === false;
}

/** Returns the function that moves the clock of the sessions forward. */
function skipTime(): (ms: number) => void {
  let skippedMs = 0;
  const clock = vi.spyOn(PROCESS_TURNS, 'nowMs').mockImplementation(() => performance.now() + skippedMs);
  onTestFinished(() => clock.mockRestore());
  return (ms) => {
    skippedMs += ms;
  };
}
