/** Browsers and Prometheus at a listener that takes passwords. */
import { once } from 'node:events';
import { Agent, get, type IncomingMessage } from 'node:http';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { SaslMechanism } from '../../../src/base/sasl.ts';
import type { ScramCredential, ScramMechanism } from '../../../src/metadata/security/security-records.ts';
import type { SaslOutcome } from '../../../src/net/sasl/exchange.ts';
import { KnownUsers } from '../../../src/net/sasl/known-users.ts';
import { newCredential } from '../../../src/net/sasl/scram-keys.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { HttpListener } from '../../../src/server/http/http-listener.ts';
import { json } from '../../../src/server/http/json-response.ts';
import type { LoginOptions } from '../../../src/server/kafka/sasl-session.ts';
import { Logins } from '../../../src/server/runtime/logins.ts';

const ROLES = { controller: [], broker: [], admin: [], readOnly: ['User:alice', 'User:carol'] };

let server: Server;
let http: HttpListener;
let login: LoginOptions;
let lines: string[];
/** The SCRAM users in the metadata. */
let users: Map<string, ScramCredential>;
/** How many passwords are being checked now, and the maximum so far. */
let checked: { now: number; max: number };
/** Logins begin when it resolves. */
let begun: Promise<void>;

beforeEach(async () => {
  [lines, checked, begun] = [[], { now: 0, max: 0 }, Promise.resolve()];
  const carol = await newCredential({ name: 'carol', mechanism: 'SCRAM-SHA-512' }, 'of: carol');
  users = new Map([['carol SCRAM-SHA-512', carol]]);
  const of = (name: string, mechanism: ScramMechanism): ScramCredential | null =>
    users.get(`${name} ${mechanism}`) ?? null;
  const plain = ['alice', 'bob'].map((name) => ({ name, password: `of ${name}` }));
  const known = new KnownUsers(plain, null, () => ({ scramCredentials: { of } }));
  const authorizer = new Authorizer({ roles: ROLES, principalRules: [], superUsers: [] }, () => {});
  const callerOf = (user: string | null): ReturnType<Authorizer['callerOf']> =>
    authorizer.callerOf({
      peer: '10.0.0.1:1',
      certificate: null,
      certificateProblem: 'it is not authenticated',
      ...(user !== null && { user }),
    });
  login = {
    mechanisms: ['PLAIN', 'SCRAM-SHA-512'],
    exchange: (mechanism: SaslMechanism) => {
      const exchange = known.exchange(mechanism);
      checked.max = Math.max(checked.max, ++checked.now);
      return {
        next: (message) => {
          const step = exchange.next(message);
          if (step.kind !== 'challenge') checked.now--;
          return step;
        },
      };
    },
    callerOf: ({ user }) => callerOf(user),
    failureDelayMs: 1,
    maxSessionMs: 0,
  };
  http = new HttpListener({
    routes: [
      {
        method: 'GET',
        path: '/who',
        role: 'readOnly',
        needs: () => [],
        handle: ({ principal }) => json({ principal }),
      },
    ],
    names: new Set(),
    log: () => undefined,
  });
  const logins = new Logins();
  const failed = (message: string): void => void lines.push(message);
  server = createServer((socket) =>
    http.take(socket, callerOf(null), async (name, password) => {
      await begun;
      return logins.login(login, name, password, failed);
    }),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
});

afterEach(async () => {
  http.close();
  server.close();
  await once(server, 'close');
});

async function who(credentials: string | null): Promise<readonly [status: number, principal: unknown, asked: string]> {
  const authorization = `Basic ${Buffer.from(credentials ?? '').toString('base64')}`;
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/who`;
  const response = await fetch(url, credentials === null ? {} : { headers: { authorization } });
  const { principal = null } = (await response.json()) as { principal?: string };
  return [response.status, principal, response.headers.get('www-authenticate') ?? ''];
}

test('authenticates each request separately, for both PLAIN and SCRAM users', async () => {
  expect(await who('alice:of alice')).toEqual([200, 'User:alice', '']);
  expect(await who('carol:of: carol')).toEqual([200, 'User:carol', '']);
  expect(await who('bob:of bob')).toEqual([403, null, '']);
  expect(lines).toEqual([]);
});

test('asks for a password if it is missing or wrong, and logs a wrong one', async () => {
  const asked = [401, null, expect.stringContaining('Basic')];
  expect(await who(null)).toEqual(asked);
  expect(await who('alice:of bob')).toEqual(asked);
  expect(await who('dave:of dave')).toEqual(asked);
  expect(lines).toEqual([
    'User:alice was rejected over HTTP: the password is wrong; there is no such user for SCRAM-SHA-512',
    expect.stringContaining('User:dave was rejected over HTTP: there is no such user for PLAIN'),
  ]);
});

test('rejects a revoked password even on a connection that stays open', async () => {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  const status = async (): Promise<number | undefined> => {
    const { port } = server.address() as AddressInfo;
    const request = get({ agent, host: '127.0.0.1', port, path: '/who', auth: 'carol:of: carol' });
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    await once(response.resume(), 'end');
    return response.statusCode;
  };
  expect(await status()).toBe(200);
  users.clear();
  expect(await status()).toBe(401);
  agent.destroy();
});

test('checks concurrent passwords one at a time', async () => {
  let begin = (): void => {};
  begun = new Promise((resolve) => {
    begin = resolve;
  });
  const guesses = Array.from({ length: 8 }, (_, at) => who(`carol:${at}`));
  const inUse = (): number | undefined => http.bounds().find(({ name }) => name === 'http_logins')?.inUse;
  await expect.poll(inUse, { timeout: 30_000 }).toBe(4);
  begin();
  expect(new Set((await Promise.all(guesses)).map(([status]) => status))).toEqual(new Set([401]));
  expect(checked.max).toBe(1);
  expect(await who('alice:of alice')).toEqual([200, 'User:alice', '']);
});

test('checks other passwords while a login waits for a slow handler in Java', async () => {
  let respond = (_outcome: SaslOutcome): void => {};
  const waiting = new Promise<SaslOutcome>((resolve) => {
    respond = resolve;
  });
  const inJava = { ...login, mechanisms: ['PLAIN'], exchange: () => ({ next: () => waiting }) };
  const logins = new Logins();
  const slow = logins.login(inJava, 'dave', 'of dave', () => {});
  expect(await logins.login(login, 'alice', 'of alice', () => {})).toMatchObject({ caller: { name: 'User:alice' } });
  respond({ kind: 'refused', user: null, why: 'the directory does not know him' });
  expect(await slow).toBeNull();
});
