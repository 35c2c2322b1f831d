/** Certificates that are made to end the process that reads them, or to pass for others. */
import { expect, test } from 'vitest';
import { encode } from '../../../src/net/tls/der.ts';
import { hostProblem } from '../../../src/net/tls/host-check.ts';
import { tryHandshake } from '../../../src/net/tls/try-handshake.ts';
import { extension, issue, keyFor, oid, sequence } from './any-certificate.ts';
import { ISSUER, NODE, nodeWith, ROOT, read, rootWith, verdictOn } from './test-chains.ts';
import { LONG_USAGE } from './test-extensions.ts';

test.each([{}, null])('refuses a client and a server with a very long key usage (Java: %j)', async (java) => {
  const chain = nodeWith({ extensions: [LONG_USAGE] }, NODE);
  expect(await verdictOn(chain, rootWith({}), java)).toContain('lacks the extended key usage clientAuth');
  const client = read(nodeWith({}), rootWith({}), java).context;
  const server = { ...client, cert: chain.join('') };
  const failed = await tryHandshake({ client, server, host: null, mutual: false });
  expect(failed?.problem).toContain('lacks the extended key usage serverAuth');
});

const UNREADABLE_KEY = sequence(sequence(oid('1.3.6.1.4.1.99999.2')), encode(0x03, Buffer.alloc(33)));

test('refuses a client that adds an authority whose key cannot be read', async () => {
  const chain = [...nodeWith({}), ...rootWith({ keyBytes: UNREADABLE_KEY })];
  expect(await verdictOn(chain, rootWith({}))).toContain('its certificates cannot be read');
});

test('does not even read the key of an authority that the client has made up', async () => {
  const chain = [...nodeWith({}), issue({ ...ROOT, keyBytes: UNREADABLE_KEY }, { ...ROOT, key: NODE.key })];
  expect(await verdictOn(chain, rootWith({}))).toContain('not a valid CA');
});

test.each([{}, null])(
  'does not take the hosts of a certificate that is text in an extension (Java: %j)',
  async (java) => {
    const inner = nodeWith({ hosts: ['kafka-2', '10.0.0.2'] }, NODE).join('');
    const extensions = [extension('1.3.6.1.4.1.99999.3', encode(0x16, Buffer.from(`\n${inner}`)))];
    const { context } = read(nodeWith({ extensions }), rootWith({}), java);
    const trial = { client: context, server: context, mutual: false };
    expect(await tryHandshake({ ...trial, host: 'kafka-1' })).toBeNull();
    for (const host of ['kafka-2', '10.0.0.2'])
      expect((await tryHandshake({ ...trial, host }))?.problem).toContain(`does not name ${host}, but kafka-1`);
  },
);

test.each([{}, null])('refuses a subject in BER whose unit has the bytes of a common name (Java: %j)', async (java) => {
  const unit = sequence(oid('2.5.4.11'), encode(0x0c, oid('2.5.4.3'), encode(0x0c, Buffer.from('admin'))));
  const subjectBytes = sequence(Buffer.from([0x31, 0x80]), unit, Buffer.from([0, 0]));
  expect(await verdictOn(nodeWith({ subjectBytes }), rootWith({}), java)).toBe('its certificate is not in DER form');
});

test.each([{}, null])('refuses a subject that would keep mapping rules busy (Java: %j)', async (java) => {
  const chain = nodeWith({ name: [[['CN', `a${' '.repeat(20_000)}b`]]] });
  expect(await verdictOn(chain, rootWith({}), java)).toContain('has a subject of more than 4096 bytes');
});

test('refuses a common name that is no text', async () => {
  const subjectBytes = sequence(encode(0x31, sequence(oid('2.5.4.3'), encode(0x03, Buffer.from('\0admin')))));
  expect(await verdictOn(nodeWith({ subjectBytes }), rootWith({}), null)).toContain(
    'has a common name that is no text',
  );
});

test('gives up the search among authorities that all sign each other', async () => {
  const copies = Array.from({ length: 8 }, () => issue(ISSUER));
  const chain = [issue(NODE, ISSUER), issue(ISSUER, ROOT), ...copies];
  expect(await verdictOn(chain, rootWith({}))).toContain('too many CAs');
});

test.each([{}, null])('accepts a client whatever else it adds after its chain (Java: %j)', async (java) => {
  const odd = rootWith({ key: keyFor('secp256k1', 'odd'), extensions: [LONG_USAGE] });
  const chain = [...nodeWith({}), ...rootWith({}), ...odd];
  expect(await verdictOn(chain, rootWith({}), java)).toBe('accepted');
});

test('a DNS name with a comma does not pass for two, and no control character reaches a message', () => {
  const { raw } = issue({ ...NODE, hosts: ['one, DNS:two', 'x\u001b[2J'] });
  expect(hostProblem('two', raw, {})).toBe('its certificate (CN=node) does not name two, but one, DNS:two, x?[2J');
});
