/** Logging in with a delegation token, as Kafka's clients do with `tokenauth="true"`. */
import { createHash, createHmac } from 'node:crypto';
import { beforeEach, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { DelegationTokenTable } from '../../../src/metadata/entity-tables.ts';
import type { SaslStep } from '../../../src/net/sasl/exchange.ts';
import { KnownTokens } from '../../../src/net/sasl/known-tokens.ts';
import { KnownUsers } from '../../../src/net/sasl/known-users.ts';
import { salted } from '../../../src/net/sasl/scram-keys.ts';
import { tokenSigner } from '../../../src/net/sasl/token-signer.ts';

const ID = 'tbxQsAZZS_mF1CNrPQw4cA';
const sign = tokenSigner('of all brokers and controllers') as (tokenId: string) => Uint8Array;
const HMAC = Buffer.from(sign(ID)).toString('base64');

let nowMs: number;
let delegationTokens: DelegationTokenTable;
let users: KnownUsers;

beforeEach(() => {
  nowMs = 1_000;
  delegationTokens = new DelegationTokenTable();
  delegationTokens.put({
    tokenId: ID,
    owner: 'User:alice',
    requester: 'User:root',
    renewers: [],
    issueTimestampMs: 0,
    expiryTimestampMs: 5_000,
    maxTimestampMs: 9_000,
  });
  const source = { scramCredentials: { of: () => null }, delegationTokens };
  const tokens = new KnownTokens(
    sign,
    () => source,
    () => nowMs,
  );
  users = new KnownUsers([], null, () => source, tokens);
});

async function logIn(
  name: string,
  password: string,
  extension = ',tokenauth=true',
  beforeProof: () => void = () => {},
): Promise<SaslStep> {
  const exchange = users.exchange('SCRAM-SHA-256');
  const bare = `n=${name},r=abc${extension}`;
  const first = exchange.next(Buffer.from(`n,,${bare}`));
  if (first.kind !== 'challenge') return first;
  const challenge = Buffer.from(first.bytes).toString();
  const [, nonce = '', salt = '', iterations = ''] = /^r=(.+),s=(.+),i=(\d+)$/.exec(challenge) ?? [];
  const key = await salted('SCRAM-SHA-256', password, Buffer.from(salt, 'base64'), Number(iterations));
  const clientKey = createHmac('sha256', key).update('Client Key').digest();
  const withoutProof = `c=biws,r=${nonce}`;
  const storedKey = createHash('sha256').update(clientKey).digest();
  const signature = createHmac('sha256', storedKey).update(`${bare},${challenge},${withoutProof}`).digest();
  const proof = Buffer.from(clientKey.map((byte, at) => byte ^ (signature[at] ?? 0))).toString('base64');
  beforeProof();
  return exchange.next(Buffer.from(`${withoutProof},p=${proof}`));
}

test("a token id and secret log in as the token's owner until it expires", async () => {
  const identity = { user: 'alice', validForMs: 4_000, byToken: true };
  expect(await logIn(ID, HMAC)).toMatchObject({ kind: 'accepted', identity });
  expect(await logIn(ID, HMAC)).toMatchObject({ kind: 'accepted', identity });
});

test('rejects a wrong secret, an unknown, expired or deleted token, and a token sent as a user', async () => {
  const refused = { kind: 'refused' };
  expect(await logIn(ID, `${HMAC}x`)).toMatchObject({ ...refused, why: 'the password is wrong' });
  expect(await logIn('nobody', HMAC)).toMatchObject(refused);
  expect(await logIn(ID, HMAC, '')).toMatchObject(refused);
  nowMs = 5_000;
  expect(await logIn(ID, HMAC)).toMatchObject(refused);
  nowMs = 1_000;
  const token = delegationTokens.get(ID);
  if (token === undefined) throw new Error('the token is gone');
  delegationTokens.put({ ...token, owner: 'Group:alice' });
  expect(await logIn(ID, HMAC)).toMatchObject(refused);
  delegationTokens.remove({ tokenId: ID });
  expect(await logIn(ID, HMAC)).toMatchObject(refused);
});
test("a slow login gets only the token's remaining lifetime, and fails after it expires", async () => {
  const waitUntil = (ms: number) => (): void => {
    nowMs = ms;
  };
  expect(await logIn(ID, HMAC, undefined, waitUntil(4_000))).toMatchObject({ identity: { validForMs: 1_000 } });
  nowMs = 1_000;
  expect(await logIn(ID, HMAC, undefined, waitUntil(5_000))).toMatchObject({ kind: 'refused' });
});

function expireAt(expiryTimestampMs: number): void {
  delegationTokens.put({ ...must(delegationTokens.get(ID), 'the token exists'), expiryTimestampMs });
}

test('a login fails if its token is removed before the proof, and succeeds if it is renewed', async () => {
  expect(await logIn(ID, HMAC, undefined, () => expireAt(8_000))).toMatchObject({ identity: { validForMs: 7_000 } });
  const remove = (): void => delegationTokens.remove({ tokenId: ID });
  expect(await logIn(ID, HMAC, undefined, remove)).toMatchObject({ kind: 'refused' });
});

test('a session ends at the earlier time to which its token is set to expire', async () => {
  const step = await logIn(ID, HMAC);
  if (step.kind !== 'accepted') throw new Error('the login failed');
  expireAt(2_000);
  expect(step.identity.isCurrent?.()).toBe(true);
  nowMs = 2_000;
  expect(step.identity.isCurrent?.()).toBe(false);
});
