/** A list of delegation tokens has those that Kafka's brokers would show. */
import { expect, test } from 'vitest';
import { succeeded } from '../../../src/base/error.ts';
import { authorizeCommand } from '../../../src/controller/access/authorize-command.ts';
import type { Client } from '../../../src/controller/access/client.ts';
import { UNDECIDED } from '../../../src/controller/access/plugin-rights.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import { accessState, allow, client, plugin } from './clients.ts';

const LIST = { kind: 'DescribeDelegationToken', owners: null } as const;
const OF_BOB = { owner: 'User:bob', requester: 'User:bob', renewers: [] };
const TOKENS = [
  { ...OF_BOB, tokenId: 'own', owner: 'User:alice' },
  { ...OF_BOB, tokenId: 'requested', requester: 'User:alice' },
  { ...OF_BOB, tokenId: 'renewable', renewers: ['User:alice'] },
  { ...OF_BOB, tokenId: 'of-bob' },
  { ...OF_BOB, tokenId: 'of-carol', owner: 'User:carol' },
].map((token) => ({ issueTimestampMs: 0, maxTimestampMs: 2, expiryTimestampMs: 1, ...token }));
const HERS = ['own', 'requested', 'renewable'];

function verdictFor(caller: Client, acls: readonly Acl[]) {
  const state = { ...accessState([allow('DESCRIBE', null), ...acls]), delegationTokens: { values: () => TOKENS } };
  return authorizeCommand(caller, state, LIST);
}

function listedFor(caller: Client, ...acls: Acl[]): readonly string[] {
  const complete = succeeded(verdictFor(caller, acls)).completion();
  return complete({ kind: LIST.kind, tokens: TOKENS }).tokens.map(({ tokenId }) => tokenId);
}

test('Describe on the cluster shows only the tokens that a user owns, has requested or may renew', () => {
  expect(listedFor(client('alice'))).toEqual(HERS);
  expect(listedFor(client('root', { isSuper: true }))).toHaveLength(TOKENS.length);
});

test('an ACL on a token or on its owner shows it', () => {
  const onToken = allow('DESCRIBE', 'of-bob', { resourceType: 'DELEGATION_TOKEN' });
  const onOwner = allow('DESCRIBE_TOKENS', 'User:carol', { resourceType: 'USER' });
  expect(listedFor(client('alice'), onToken)).toEqual([...HERS, 'of-bob']);
  expect(listedFor(client('alice'), onOwner)).toEqual([...HERS, 'of-carol']);
});

test('a Java authorizer is asked about each token before the list is made', () => {
  const rules = plugin((action) => action === 'DESCRIBE kafka-cluster' || action === 'DESCRIBE of-bob');
  expect(listedFor(client('alice', { rules }))).toEqual([...HERS, 'of-bob']);
  const unasked = plugin((action) => (action === 'DESCRIBE kafka-cluster' ? true : null));
  expect(verdictFor(client('alice', { rules: unasked }), [])).toBe(UNDECIDED);
});
