import { expect, test } from 'vitest';
import { claimedUser } from '../../../src/net/sasl/claimed-user.ts';

const jwt = (claims: object): string => `e30.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.c2ln`;
const bearer = (token: string): string => `n,,\x01auth=Bearer ${token}\x01\x01`;

test.each([
  ['PLAIN', '\0alice\0one', '\0alice\0two', '\0bob\0one'],
  ['SCRAM-SHA-256', 'n,,n=alice,r=one', 'n,,n=alice,r=two', 'n,,n=bob,r=one'],
  ['OAUTHBEARER', ...[{ sub: 'alice', exp: 1 }, { sub: 'alice', exp: 2 }, { sub: 'bob' }].map(jwt).map(bearer)],
  ['OAUTHBEARER', ...['opaque', 'opaque', 'another'].map(bearer)],
])('finds out which logins by %s are of the same user', (mechanism, ...messages) => {
  const [first, again, other] = messages.map((message) => claimedUser(mechanism, Buffer.from(message)));
  expect([again === first, other === first]).toEqual([true, false]);
});
