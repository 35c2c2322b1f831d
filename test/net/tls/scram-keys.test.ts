/** Keys of passwords: the example of RFC 7677. */
import { pbkdf2Sync } from 'node:crypto';
import { expect, test } from 'vitest';
import { keysOf, newKeys } from '../../../src/net/sasl/scram-keys.ts';

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');

test('derives the keys that the standard gives for the password "pencil"', () => {
  const salted = pbkdf2Sync('pencil', Buffer.from('W22ZaJ0SNY7soEsUEjb6gQ==', 'base64'), 4096, 32, 'sha256');
  const { storedKey, serverKey } = keysOf('SCRAM-SHA-256', salted);
  expect(base64(storedKey)).toBe('WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=');
  expect(base64(serverKey)).toBe('wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=');
});

test('uses a new salt each time, so the same password gives different keys', async () => {
  const [a, b] = await Promise.all([1, 2].map(() => newKeys('SCRAM-SHA-512', 'secret', 4096)));
  expect(a?.storedKey).toHaveLength(64);
  expect(a?.storedKey).not.toEqual(b?.storedKey);
  const salted = pbkdf2Sync('secret', a?.salt ?? '', 4096, 64, 'sha512');
  expect(keysOf('SCRAM-SHA-512', salted)).toEqual({ storedKey: a?.storedKey, serverKey: a?.serverKey });
});
