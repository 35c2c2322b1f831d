/** Delegation tokens: who gets them, who may change them, how long they last. */

import { beforeEach, expect, test } from 'vitest';
import { type Failure, isFailure } from '../../../src/base/error.ts';
import type {
  CreateDelegationTokenCommand,
  CreateDelegationTokenReply,
  ExpireDelegationTokenReply,
  Requester,
  TokenSelector,
} from '../../../src/schema/commands/tokens.ts';
import { activeWorld, type World } from '../world.ts';

const MAX_MS = 10_000;
const EXPIRY_MS = 1_000;
const CHECK_MS = 500;
const signToken = (tokenId: string): Uint8Array => new TextEncoder().encode(`signed ${tokenId}`);
const of = (name: string, mayAll = false): Requester => ({ principal: `User:${name}`, mayAll });

let world: World;
beforeEach(() => {
  world = activeWorld({
    signToken,
    tokenMaxLifetimeMs: MAX_MS,
    tokenExpiryTimeMs: EXPIRY_MS,
    tokenExpiryCheckIntervalMs: CHECK_MS,
  });
});

function create(given: Partial<CreateDelegationTokenCommand> = {}): CreateDelegationTokenReply | Failure {
  const asked = { owner: null, renewers: ['User:bob'], maxLifetimeMs: null, validateOnly: false };
  const command = { kind: 'CreateDelegationToken', ...asked, requester: of('alice'), ...given } as const;
  return world.run(command).reply as CreateDelegationTokenReply | Failure;
}

function created(given?: Partial<CreateDelegationTokenCommand>): CreateDelegationTokenReply {
  const reply = create(given);
  if (isFailure(reply)) throw new Error(reply.message);
  return reply;
}

function change(
  kind: 'RenewDelegationToken' | 'ExpireDelegationToken',
  token: TokenSelector,
  periodMs: number | null,
  requester: Requester = of('alice'),
  validateOnly = false,
): string | number {
  const { reply } = world.run({ kind, token, periodMs, validateOnly, requester });
  const { result } = reply as ExpireDelegationTokenReply;
  return isFailure(result) ? result.code : result.expiryTimestampMs - world.now.wallMs;
}
const renew = change.bind(null, 'RenewDelegationToken');
const expire = change.bind(null, 'ExpireDelegationToken');

/** Runs all periodic work that is due. */
function tickAll(): void {
  while (world.controller.nextDeadlineMs() <= world.nowMs) world.tick();
}

test('returns a new token with its secret, and stores it without the secret', () => {
  const { token, hmac } = created();
  const now = world.now.wallMs;
  expect(token).toEqual({
    tokenId: expect.stringMatching(/^[\w-]{22}$/),
    owner: 'User:alice',
    requester: 'User:alice',
    renewers: ['User:bob'],
    issueTimestampMs: now,
    expiryTimestampMs: now + EXPIRY_MS,
    maxTimestampMs: now + MAX_MS,
  });
  expect(hmac).toEqual(signToken(token.tokenId));
  expect([...world.state.delegationTokens.values()]).toEqual([token]);
});

test.each([
  [100, 100, 100],
  [5_000, EXPIRY_MS, 5_000],
  [MAX_MS + 1, EXPIRY_MS, MAX_MS],
  [null, EXPIRY_MS, MAX_MS],
])('a token requested for %s ms expires after %s ms and can be renewed up to %s ms', (maxLifetimeMs, expiry, max) => {
  const { token } = created({ maxLifetimeMs });
  expect(token.expiryTimestampMs - token.issueTimestampMs).toBe(expiry);
  expect(token.maxTimestampMs - token.issueTimestampMs).toBe(max);
});

test('a token created for another user belongs to that user and records the requester', () => {
  // Brokers may name principals of other types too.
  for (const owner of ['User:carol', 'Group:x'])
    expect(created({ owner }).token).toMatchObject({ owner, requester: 'User:alice' });
});

test.each([
  [{ owner: 'alice' }, 'INVALID_PRINCIPAL_TYPE'],
  [{ renewers: ['Group:x'] }, 'INVALID_PRINCIPAL_TYPE'],
  [{ owner: 'User:' }, 'INVALID_PRINCIPAL_TYPE'],
  [{ owner: `User:${'x'.repeat(10_000)}` }, 'INVALID_REQUEST'],
  [{ renewers: ['bob'] }, 'INVALID_PRINCIPAL_TYPE'],
  [{ renewers: Array.from({ length: 11 }, () => `User:${'x'.repeat(9_995)}`) }, 'INVALID_REQUEST'],
  [{ requester: of('ANONYMOUS') }, 'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED'],
  [{ requester: of('ANONYMOUS', true) }, 'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED'],
])('rejects a token request with %j as %s', (given, code) => {
  expect(create(given)).toMatchObject({ code });
  expect(world.state.delegationTokens.size).toBe(0);
});

test('without a secret key, rejects all token requests but still removes leftover tokens', () => {
  const { token } = created();
  const other = activeWorld({ tokenExpiryCheckIntervalMs: CHECK_MS });
  const asked = { owner: null, renewers: [], maxLifetimeMs: null, validateOnly: false, requester: of('alice') };
  expect(other.run({ kind: 'CreateDelegationToken', ...asked }).reply).toMatchObject({
    code: 'DELEGATION_TOKEN_AUTH_DISABLED',
  });
  other.state.apply({ kind: 'DelegationToken', ...token }, other.endOffset++);
  other.nowMs = MAX_MS + 1;
  other.tick();
  expect(other.state.delegationTokens.size).toBe(0);
});

test('the owner and renewers can renew a token by id or secret, up to its maximum lifetime', () => {
  const { token, hmac } = created();
  world.nowMs = 900;
  expect(renew({ hmac }, null)).toBe(EXPIRY_MS);
  expect(renew({ tokenId: token.tokenId }, 500, of('bob'))).toBe(500);
  expect(renew({ hmac }, 10 * EXPIRY_MS, of('bob'))).toBe(EXPIRY_MS);
  expect(renew({ hmac }, null, of('carol'))).toBe('DELEGATION_TOKEN_OWNER_MISMATCH');
  expect(renew({ hmac }, null, of('root', true))).toBe(EXPIRY_MS);
  expect(renew({ hmac: signToken('x') }, null)).toBe('DELEGATION_TOKEN_NOT_FOUND');
  expect(renew({ hmac: new Uint8Array(0) }, null)).toBe('DELEGATION_TOKEN_NOT_FOUND');
  for (; world.nowMs < MAX_MS - 400; world.nowMs += 900) renew({ hmac }, null);
  expect(renew({ hmac }, null)).toBe(MAX_MS - world.nowMs);
  world.nowMs = MAX_MS + 1;
  expect(renew({ hmac }, null)).toBe('DELEGATION_TOKEN_EXPIRED');
});

test('authorized users can expire a token early or at once, and a dry run changes nothing', () => {
  const { token, hmac } = created();
  expect(expire({ hmac }, 300, of('bob'))).toBe(300);
  expect(expire({ hmac }, 2 * MAX_MS)).toBe(MAX_MS);
  expect(expire({ hmac }, null, of('carol'))).toBe('DELEGATION_TOKEN_OWNER_MISMATCH');
  expect(expire({ hmac }, null, of('alice'), true)).toBe(0);
  expect(world.state.delegationTokens.size).toBe(1);
  expect(expire({ tokenId: token.tokenId }, null)).toBe(0);
  expect(world.state.delegationTokens.size).toBe(0);
  expect(expire({ hmac }, null)).toBe('DELEGATION_TOKEN_NOT_FOUND');
});

test('the periodic check removes expired tokens and keeps the others', () => {
  created({ maxLifetimeMs: 100 });
  const { token } = created();
  world.nowMs = 101 + CHECK_MS;
  tickAll();
  expect([...world.state.delegationTokens.values()]).toEqual([token]);
  world.nowMs = EXPIRY_MS + CHECK_MS + 1;
  tickAll();
  expect(world.state.delegationTokens.size).toBe(0);
});

test('a new active controller finds thousands of existing tokens by secret and expires them', () => {
  const all = Array.from({ length: 4_000 }, () => created().hmac);
  world.controller.deactivate();
  const next = activeWorld({ signToken, tokenMaxLifetimeMs: MAX_MS, tokenExpiryTimeMs: EXPIRY_MS });
  for (const token of world.state.delegationTokens.values()) {
    next.state.apply({ kind: 'DelegationToken', ...token }, next.endOffset++);
  }
  world = next;
  for (const hmac of all.slice(-2)) expect(renew({ hmac }, null)).toBe(EXPIRY_MS);
  world.nowMs = EXPIRY_MS + 1;
  tickAll();
  expect(world.state.delegationTokens.size).toBe(0);
});

test('describes the tokens that a user owns or may renew, sorted by owner and age', () => {
  const owners = ['User:b', 'User:a'].map((owner) => created({ owner }).token.owner);
  const ask = (asked: readonly string[] | null) => {
    const { reply } = world.run({ kind: 'DescribeDelegationToken', owners: asked });
    return (reply as { tokens: readonly { owner: string }[] }).tokens.map(({ owner }) => owner);
  };
  expect(ask(null)).toEqual(owners.toReversed());
  expect(ask(['User:b'])).toEqual(['User:b']);
  expect(ask(['User:bob'])).toEqual(['User:a', 'User:b']);
  expect(ask([])).toEqual([]);
});

test('limits the tokens of each owner, until one of them is removed', () => {
  world = activeWorld({ signToken, maxTokensPerOwner: 2 });
  const { tokenId } = created().token;
  created();
  renew({ tokenId }, null);
  const message = expect.stringMatching(/User:alice.*quorate tokens expire.*limits\.maxTokensPerOwner/);
  expect(create()).toMatchObject({ code: 'POLICY_VIOLATION', message });
  expect(create({ validateOnly: true })).toMatchObject({ code: 'POLICY_VIOLATION' });
  expect(created({ requester: of('bob') }).token.owner).toBe('User:bob');
  expire({ tokenId }, null);
  expect(created().token.owner).toBe('User:alice');
});

test('counts a token with many renewers as several', () => {
  world = activeWorld({ signToken, maxTokensPerOwner: 100 });
  const renewers = new Array<string>(2_000).fill('User:b');
  created({ renewers });
  expect(create({ renewers })).toMatchObject({ code: 'POLICY_VIOLATION' });
  expect(created().token.owner).toBe('User:alice');
});
