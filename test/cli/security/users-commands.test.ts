/** Tests the requests and the output of `quorate users …`. */

import { createHmac, pbkdf2Sync } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { FakeAdmin, runOn } from '../fake-admin.ts';

const cluster = (): FakeAdmin =>
  new FakeAdmin({
    AlterUserScramCredentials: ({ upsertions, deletions }) => ({
      kind: 'AlterUserScramCredentials',
      results: [...upsertions, ...deletions].map(({ name }) => ({ user: name, failure: null })),
    }),
    DescribeUserScramCredentials: () => ({
      kind: 'DescribeUserScramCredentials',
      users: [{ user: 'alice', result: { credentials: [{ mechanism: 'SCRAM-SHA-512', iterations: 4096 }] } }],
    }),
  });

const BOTH = ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;
const dir = scratchForEachTest();

test('add sends only keys derived from the password, and prints neither', async () => {
  const file = join(dir, 'password');
  writeFileSync(file, 'alice-secret\n');
  const admin = cluster();
  const { out, err } = await runOn(admin, 'users add alice --password-file', file);
  expect([out, err]).toEqual(['User alice can authenticate with SCRAM-SHA-256 and SCRAM-SHA-512.\n', '']);
  const [command] = admin.asked;
  if (command?.kind !== 'AlterUserScramCredentials') throw new Error('nothing was asked');
  expect(command.upsertions).toMatchObject(BOTH.map((mechanism) => ({ name: 'alice', mechanism, iterations: 4096 })));
  const sent = command.upsertions.flatMap((each) => [each.salt, each.storedKey, each.serverKey]);
  expect(sent.map(({ length }) => length)).toEqual([32, 32, 32, 32, 64, 64]);
  expect(sent.some((bytes) => Buffer.from(bytes).includes('alice-secret'))).toBe(false);
});

test.each([
  ['a byte order mark', Buffer.from('\ufeffgeheim ä\r\n')],
  ['UTF-16', Buffer.from('\ufeffgeheim ä\r\n', 'utf16le')],
  ['big-endian UTF-16', Buffer.from('\ufeffgeheim ä', 'utf16le').swap16()],
  ['UTF-16 and no byte order mark', Buffer.from('geheim ä\n', 'utf16le')],
  ['CR line ends', Buffer.from('geheim ä\rsecond line\r')],
])('add sets the password that a person would type, from a file with %s', async (_, bytes) => {
  const file = join(dir, 'password');
  writeFileSync(file, bytes);
  const admin = cluster();
  await runOn(admin, 'users add alice --password-file', file);
  const [, sent] = admin.asked.flatMap((command) => ('upsertions' in command ? command.upsertions : []));
  const salted = pbkdf2Sync('geheim ä', sent?.salt ?? '', 4096, 64, 'sha512');
  expect(Buffer.from(sent?.serverKey ?? [])).toEqual(createHmac('sha512', salted).update('Server Key').digest());
});

test.each([
  ['Latin-1', Buffer.from('geheim ä', 'latin1')],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x61, 0, 0, 0])],
])('add rejects a password file in %s', async (_, bytes) => {
  const [file, admin] = [join(dir, 'password'), cluster()];
  writeFileSync(file, bytes);
  const { exitCode, err } = await runOn(admin, 'users add alice --password-file', file);
  expect([exitCode, err, admin.asked]).toEqual([2, expect.stringContaining('save it as UTF-8'), []]);
});

test.each([
  ['', BOTH],
  [' --mechanism SCRAM-SHA-256', ['SCRAM-SHA-256']],
])('users remove alice%s removes her passwords for %j', async (option, removed) => {
  const credentials = BOTH.map((mechanism) => ({ mechanism, iterations: 4096 }));
  const admin = new FakeAdmin({
    DescribeUserScramCredentials: () => ({
      kind: 'DescribeUserScramCredentials',
      users: [{ user: 'alice', result: { credentials } }],
    }),
    AlterUserScramCredentials: () => ({ kind: 'AlterUserScramCredentials', results: [] }),
  });
  expect((await runOn(admin, `users remove alice${option}`)).exitCode).toBe(0);
  expect(admin.asked.at(-1)).toMatchObject({ deletions: removed.map((mechanism) => ({ name: 'alice', mechanism })) });
});

test('lists and removes users', async () => {
  const admin = cluster();
  expect((await runOn(admin, 'users list')).out).toMatch(/alice +SCRAM-SHA-512 +4096/);
  expect((await runOn(admin, 'users remove alice')).exitCode).toBe(0);
  const deletions = [{ name: 'alice', mechanism: 'SCRAM-SHA-512' }];
  expect(admin.asked.at(-1)).toEqual({ kind: 'AlterUserScramCredentials', deletions, upsertions: [] });
});

test('a dry run checks whether the user has a password, and changes nothing', async () => {
  const file = join(dir, 'password');
  writeFileSync(file, 'secret\n');
  const admin = cluster();
  const add = `users add alice --password-file ${file} --dry-run`;
  expect((await runOn(admin, add)).out).toMatch(
    /can be given a password for SCRAM-SHA-256 and SCRAM-SHA-512, replacing/,
  );
  expect((await runOn(admin, `${add} --mechanism SCRAM-SHA-256`)).out).toMatch(/for SCRAM-SHA-256\.\n$/);
  expect((await runOn(admin, 'users remove alice --dry-run')).out).toMatch(/can be removed/);
  const other = `users remove alice --mechanism SCRAM-SHA-256 --dry-run`;
  expect((await runOn(admin, other)).exitCode).toBe(4);
  expect(new Set(admin.asked.map(({ kind }) => kind))).toEqual(new Set(['DescribeUserScramCredentials']));
});

test("the dry run of a new password shows the controller's refusal", async () => {
  const file = join(dir, 'password');
  writeFileSync(file, 'secret\n');
  const refusals = [failure('POLICY_VIOLATION', 'broker 1 authenticates as node')];
  const admin = new FakeAdmin({ PreviewChange: () => ({ kind: 'PreviewChange', losses: [], refusals }) });
  const { exitCode, err } = await runOn(admin, 'users add node --dry-run --password-file', file);
  expect([exitCode > 0, err]).toEqual([true, expect.stringContaining('broker 1 authenticates as node')]);
});

test('a missing or empty password file is a usage error', async () => {
  const file = join(dir, 'empty');
  writeFileSync(file, '\n');
  expect((await runOn(cluster(), 'users add a --password-file', file)).err).toMatch(/first line .* is empty/);
  const { exitCode, err } = await runOn(cluster(), 'users add a --password-file', join(dir, 'none'));
  expect([exitCode, err]).toEqual([2, expect.stringMatching(/cannot be read/)]);
});
