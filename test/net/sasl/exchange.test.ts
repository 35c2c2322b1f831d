/** Both sides of PLAIN and SCRAM: against the example of RFC 7677, and against each other. */
import { pbkdf2Sync } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import type { SaslMechanism } from '../../../src/base/sasl.ts';
import type { ScramCredential, ScramMechanism } from '../../../src/metadata/security/security-records.ts';
import { authenticate } from '../../../src/net/sasl/client-exchange.ts';
import type { Identity, SaslExchange, SaslStep } from '../../../src/net/sasl/exchange.ts';
import { KnownUsers } from '../../../src/net/sasl/known-users.ts';
import { plainExchange } from '../../../src/net/sasl/plain-exchange.ts';
import { ScramExchange, type ScramUser } from '../../../src/net/sasl/scram-exchange.ts';
import { keysOf, newCredential } from '../../../src/net/sasl/scram-keys.ts';

const NONCE = 'rOprNGfwEbeRWgbNEkqO';
const SERVER_NONCE = '%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0';
const SALT = Buffer.from('W22ZaJ0SNY7soEsUEjb6gQ==', 'base64');
const FINAL = `c=biws,r=${NONCE}${SERVER_NONCE},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`;

const pencil = (): ScramUser => {
  const keys = keysOf('SCRAM-SHA-256', pbkdf2Sync('pencil', SALT, 4096, 32, 'sha256'));
  return { user: 'user', secret: { salt: SALT, iterations: 4096, ...keys }, validForMs: null };
};
const standard = (): ScramExchange => new ScramExchange('SCRAM-SHA-256', () => pencil(), SERVER_NONCE);
const said = (exchange: SaslExchange, text: string): SaslStep => exchange.next(Buffer.from(text));
const textOf = (step: SaslStep): string => ('bytes' in step ? Buffer.from(step.bytes).toString() : step.why);

describe('SCRAM', () => {
  test('produces the messages of the example in RFC 7677', () => {
    const exchange = standard();
    expect(textOf(said(exchange, `n,,n=user,r=${NONCE}`))).toBe(
      `r=${NONCE}${SERVER_NONCE},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096`,
    );
    const last = said(exchange, FINAL);
    expect(last).toMatchObject({ kind: 'accepted', identity: { user: 'user', validForMs: null } });
    expect(textOf(last)).toBe('v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=');
  });

  test.each([
    ['a wrong proof', FINAL.replace('dHzb', 'eHzb'), 'the password is wrong'],
    ['a shorter proof', FINAL.replace(/p=.*/, 'p=dHzb'), 'the password is wrong'],
    ['the nonce of another exchange', FINAL.replace('hNlF', 'hNlG'), 'its proof belongs to another exchange'],
    ['channel binding', FINAL.replace('biws', 'cD10bHM='), 'its proof belongs to another exchange'],
    ['nothing', '', 'it sent an invalid final SCRAM-SHA-256 message'],
  ])('rejects a final message with %s', (_, text, why) => {
    const exchange = standard();
    said(exchange, `n,,n=user,r=${NONCE}`);
    expect(said(exchange, text)).toEqual({ kind: 'refused', user: 'user', why });
  });

  test.each([
    '',
    'n,,n=user',
    `p=tls-unique,,n=user,r=${NONCE}`,
    `n,,n=us=er,r=${NONCE}`,
    `n,,m=ext,n=user,r=${NONCE}`,
    `n,,n=,r=${NONCE}`,
  ])('rejects the first message %j', (text) => {
    expect(said(standard(), text)).toMatchObject({ kind: 'refused', user: null });
  });

  test('rejects a client that wants to act as another user', () => {
    const why = 'it wants to act as another user';
    expect(said(standard(), `n,a=root,n=user,r=${NONCE}`)).toEqual({ kind: 'refused', user: 'user', why });
  });

  test('gives an unknown user a stable challenge and rejects it only at the end', () => {
    const first = [1, 2].map(() => {
      const exchange = new ScramExchange('SCRAM-SHA-256', () => null, SERVER_NONCE);
      const text = textOf(said(exchange, `n,,n=nobody,r=${NONCE}`));
      expect(said(exchange, FINAL)).toMatchObject({ kind: 'refused', user: 'nobody' });
      return text;
    });
    expect(first[0]).toMatch(/^r=.*,s=[\w+/]{43}=,i=4096$/);
    expect(first[0]).toBe(first[1]);
  });

  test('looks the name up as a token id if tokenauth is set', () => {
    const asked: unknown[] = [];
    const of = (extensions: string): void => {
      const find = (...args: unknown[]): null => {
        asked.push(args);
        return null;
      };
      said(new ScramExchange('SCRAM-SHA-512', find), `n,,n=a=2Cb=3Dc,r=${NONCE}${extensions}`);
    };
    of(',tokenauth=true');
    of('');
    of(',tokenauth=trueish');
    expect(asked).toEqual([true, false, false].map((isToken) => ['a,b=c', 'SCRAM-SHA-512', isToken]));
  });
});

describe('PLAIN', () => {
  const step = (text: string): SaslStep =>
    said(
      plainExchange((user) => (user === 'alice' ? ['secret'] : [])),
      text,
    );
  test('accepts the right password, also if the authorization id repeats the user name', () => {
    for (const text of ['\0alice\0secret', 'alice\0alice\0secret'])
      expect(step(text)).toMatchObject({ kind: 'accepted', identity: { user: 'alice' } });
  });
  test.each([
    ['\0alice\0Secret', 'the password is wrong'],
    ['\0bob\0secret', 'there is no such user for PLAIN'],
    ['\0alice\0', 'the user name or the password is empty'],
    ['root\0alice\0secret', 'it wants to act as another user'],
    ['alice\0secret', 'it sent an invalid PLAIN message'],
    ['\0alice\0sec\0ret', 'it sent an invalid PLAIN message'],
  ])('rejects %j because %s', (text, why) => {
    expect(step(text)).toMatchObject({ kind: 'refused', why });
  });
});

/** Runs our client against our server, as on a connection. */
async function meet(
  users: KnownUsers,
  mechanism: SaslMechanism,
  name: string,
  password: string,
): Promise<SaslStep | null> {
  const exchange = users.exchange(mechanism);
  let last: SaslStep | null = null;
  await authenticate({ mechanism, name, password }, async (message) => {
    last = exchange.next(message);
    if (last.kind === 'refused') throw new Error(last.why);
    return last.bytes;
  });
  return last;
}

describe('client and server', () => {
  const credentials = new Map<string, Awaited<ReturnType<typeof newCredential>>>();
  const source = {
    scramCredentials: {
      of: (name: string, mechanism: ScramMechanism) => credentials.get(`${mechanism} ${name}`) ?? null,
    },
  };
  const controller = { mechanism: 'SCRAM-SHA-512', name: 'controller', password: 'of controllers' } as const;

  test('any user can log in with the right password by each mechanism', async () => {
    const text = fc.string({ unit: 'grapheme', minLength: 1, maxLength: 20 }).filter((made) => !made.includes('\0'));
    await fc.assert(
      fc.asyncProperty(text, text, async (name, password) => {
        const users = new KnownUsers([{ name, password }], null, () => source);
        for (const mechanism of ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)
          credentials.set(`${mechanism} ${name}`, await newCredential({ name, mechanism }, password));
        for (const mechanism of ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const) {
          expect(await meet(users, mechanism, name, password)).toMatchObject({ identity: { user: name } });
          await expect(meet(users, mechanism, name, `${password}x`)).rejects.toThrow('the password is wrong');
        }
      }),
      { numRuns: 10 },
    );
  });

  test("the controllers' user can log in by SCRAM whatever the metadata holds, or without metadata", async () => {
    const users = new KnownUsers([], controller, () => source);
    const mechanism = 'SCRAM-SHA-512';
    expect(await meet(users, mechanism, controller.name, controller.password)).toMatchObject({ kind: 'accepted' });
    credentials.set(`${mechanism} controller`, await newCredential({ name: 'controller', mechanism }, 'other'));
    expect(await meet(users, mechanism, controller.name, controller.password)).toMatchObject({ kind: 'accepted' });
    await expect(meet(users, mechanism, controller.name, 'other')).rejects.toThrow('the password is wrong');
  });

  test('the client rejects a server that cannot prove that it knows the password', async () => {
    const exchange = standard();
    const responses = authenticate(
      { mechanism: 'SCRAM-SHA-256', name: 'user', password: 'pencil' },
      async (message) => {
        const step = exchange.next(message);
        if (step.kind === 'refused') throw new Error(step.why);
        return step.kind === 'accepted' ? Buffer.from('v=AAAA') : step.bytes;
      },
    );
    await expect(responses).rejects.toThrow('it could not prove that it knows the password');
  });
});

describe('a password in the metadata', () => {
  const mechanism = 'SCRAM-SHA-256';
  const credentialOf = (password: string) => newCredential({ name: 'alice', mechanism }, password);

  /** Logs in with the password "old". The metadata has `atProof` from the server's challenge on. */
  async function logIn(atStart: ScramCredential | null, atProof: ScramCredential | null): Promise<Identity> {
    let stored = atStart;
    const exchange = new KnownUsers([], null, () => ({ scramCredentials: { of: () => stored } })).exchange(mechanism);
    const identities: Identity[] = [];
    await authenticate({ mechanism, name: 'alice', password: 'old' }, async (message) => {
      const step = exchange.next(message);
      stored = atProof;
      if (step.kind === 'refused') throw new Error(step.why);
      if (step.kind === 'accepted') identities.push(step.identity);
      return step.bytes;
    });
    return must(identities[0], 'the login succeeded');
  }

  test('is rejected if it is changed during authentication', async () => {
    const login = logIn(await credentialOf('old'), await credentialOf('new'));
    await expect(login).rejects.toThrow('the password was changed during authentication');
  });

  test('is rejected if it is removed during the login', async () => {
    await expect(logIn(await credentialOf('old'), null)).rejects.toThrow('there is no such user');
  });

  test('gives an identity that names its version, and cannot be changed', async () => {
    const [first, second] = [await credentialOf('old'), await credentialOf('old')];
    const identity = await logIn(first, { ...first });
    expect(identity.secretVersion).toBe((await logIn(first, first)).secretVersion);
    expect(identity.secretVersion).not.toBe((await logIn(second, second)).secretVersion);
    expect(() => Object.assign(identity, { user: 'admin' })).toThrow(TypeError);
    expect(() => Object.assign(must(identity.password, 'it is stored'), { user: 'admin' })).toThrow(TypeError);
  });
});
