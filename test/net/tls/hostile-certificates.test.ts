/** Certificates that are made to end the process that reads them, or to pass for others. */
import { expect, test } from 'vitest';
import { encode, TAGS } from '../../../src/net/tls/der.ts';
import { tryHandshake } from '../../../src/net/tls/try-handshake.ts';
import { extension, oid, sequence } from './any-certificate.ts';
import { NODE, nodeWith, read, rootWith, verdictOn } from './test-chains.ts';

/** OpenSSL cannot print an object identifier of this length. */
const LONG_USAGE = extension('2.5.29.37', sequence(encode(TAGS.oid, Buffer.alloc(1000, 7))));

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
