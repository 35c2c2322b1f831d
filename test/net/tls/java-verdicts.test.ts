/** Each row is a verdict that Kafka's classes give too. `npm test -- tls` compares many more with them. */
import { expect, test } from 'vitest';
import type { JavaTls } from '../../../src/base/tls/java-tls.ts';
import type { TlsContext } from '../../../src/net/tls/tls-context.ts';
import { tryHandshake } from '../../../src/net/tls/try-handshake.ts';
import { type Content, issue, keyFor } from './any-certificate.ts';
import { RESTRICTED_CHAINS } from './restricted-chains.ts';
import { below, type Chain, ISSUER, NODE, nodeWith, ROOT, read, rootWith, verdictOn } from './test-chains.ts';

const NAMESAKE: Content = { ...ROOT, key: keyFor('RSA 1024', 'namesake'), period: 'longer' };
const USUAL = [issue(NODE, ROOT)];
const EXPIRED_ITSELF = nodeWith({ period: 'past' }, NODE);

test.each<[string, Chain, Chain]>([
  ['an expired authority', USUAL, rootWith({ period: 'past' })],
  ['an authority of the first version', USUAL, rootWith({ isFirstVersion: true })],
  ['the name constraints of a trusted authority', USUAL, rootWith({ permittedDomain: 'example.org' })],
  ['the path length of a trusted authority', below(), rootWith({ pathLength: 0 })],
  ['an authority with a key of 1024 bits', nodeWith({}, NAMESAKE), [issue(NAMESAKE)]],
  ['a signature with SHA-1', nodeWith({ hash: 'sha1' }), rootWith({})],
  ['an expired certificate that is itself trusted', EXPIRED_ITSELF, EXPIRED_ITSELF],
  [
    'the newer of two authorities with one name',
    nodeWith({}, NAMESAKE),
    [...rootWith({ hasKeyIds: false }), issue(NAMESAKE)],
  ],
  ['the older of them, without key ids', nodeWith({ hasKeyIds: false }), [issue(NAMESAKE), ...rootWith({})]],
])('a Kafka file lets a client in despite %s', async (_, chain, trusted) => {
  expect(await verdictOn(chain, trusted)).toBe('accepted');
});

test.each<[string, Chain, Chain]>([
  ['its certificate (CN=node) has expired on', nodeWith({ period: 'past' }), rootWith({})],
  ['its certificate (CN=node) has expired on', EXPIRED_ITSELF, nodeWith({ period: 'past' }, NODE)],
  ['its CA (CN=issuer), or one above it, has expired', below({ period: 'past' }), rootWith({})],
  [
    'its certificate (CN=node) is not from a trusted certificate authority: its issuer is CN=root',
    USUAL,
    [issue(NAMESAKE)],
  ],
  ['check the key usages and basic constraints', USUAL, rootWith({ isAuthority: undefined, usages: ['keyCertSign'] })],
  ['its CA (CN=issuer) is signed with an algorithm that Java refuses', below({ hash: 'md5' }), rootWith({})],
  ['lacks the key usage digitalSignature', nodeWith({ usages: ['keyAgreement'] }), rootWith({})],
  ['lacks the extended key usage clientAuth', nodeWith({ purposes: ['server'] }), rootWith({})],
  ["has its issuer's name, but has not signed it", [...nodeWith({}), issue(NAMESAKE)], rootWith({})],
  ['its chain is out of order', [issue(NODE, ISSUER), issue(ROOT), issue(ISSUER, ROOT)], rootWith({ period: 'past' })],
  [
    'its CA (CN=issuer) may not issue a certificate for node',
    [...nodeWith({ hosts: [] }, ISSUER), issue({ ...ISSUER, permittedDomain: 'example.com' }, ROOT)],
    rootWith({}),
  ],
])('a Kafka file keeps a client out, and says: %s', async (problem, chain, trusted) => {
  expect(await verdictOn(chain, trusted)).toContain(problem);
});

test.each(RESTRICTED_CHAINS)("a Kafka file gives Java's verdict on a chain with %s", async (_, chain, verdict) => {
  expect(await verdictOn(chain, rootWith({}))).toContain(verdict);
});

test('a cluster.yaml keeps its rules, and names the authority that has expired', async () => {
  expect(await verdictOn(USUAL, rootWith({ period: 'past' }), null)).toContain('its CA (CN=root) has expired on');
});

test.each([{}, null])('a chain with a key on a rare curve does not end the process (Java: %j)', async (java) => {
  const rare = { ...ISSUER, key: keyFor('secp256k1', 'issuer') };
  expect(await verdictOn([issue(NODE, rare), issue(rare)], rootWith({}), java)).toContain(
    'not from a trusted certificate authority',
  );
});

test.each([
  ['kafka-1.headless', '*.headless', true],
  ['KAFKA-1.example.com.', 'k*a-*.Example.com', true],
  ['kafka-1.zone.example.com', '*.example.com', false],
  ['example.com', '*.example.com', false],
  ['kafka-1', 'kafka-*', false],
  ['kafka_1', 'kafka_1', false],
  ['node', 'other', false],
  ['node', '10.0.0.1', true],
  ['10.0.0.1', '10.0.0.1', true],
])('whether the host %s matches a certificate for CN=node and %s: %s', async (host, name, matches) => {
  const { context } = read(nodeWith({ hosts: [name] }), rootWith({}));
  const failed = await tryHandshake({ client: context, server: context, host, mutual: false });
  expect(failed).toEqual(matches ? null : { atFault: 'server', problem: expect.stringContaining(`name ${host}`) });
});

test('signs a handshake with each type of key that Java has', async () => {
  for (const type of ['RSA 1024', 'P-384', 'P-521', 'Ed25519', 'Ed448'] as const) {
    const key = keyFor(type, 'node');
    const own = {
      cert: `${issue({ ...NODE, key }, ROOT)}`,
      key: key.privateKey.export({ type: 'pkcs8', format: 'pem' }),
    };
    const context = { ...read(USUAL, rootWith({})).context, ...own };
    expect(await tryHandshake({ client: context, server: context, host: null, mutual: true }), type).toBeNull();
  }
});

const GCM = 'TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384';

test.each<[Partial<JavaTls>, Partial<JavaTls>, boolean]>([
  [{ protocols: ['TLSv1.3'] }, {}, true],
  [{ protocols: ['TLSv1.3'] }, { protocols: ['TLSv1.2', 'TLSv1.1'] }, false],
  [{ protocols: ['TLSv1.3'] }, { protocol: 'TLSv1.2' }, false],
  [{ protocol: 'TLSv1.2' }, { protocols: ['TLSv1.3'] }, true],
  [{ cipherSuites: [GCM] }, {}, true],
  [{ cipherSuites: [GCM] }, { protocols: ['TLSv1.3'] }, false],
  [{ cipherSuites: [GCM] }, { cipherSuites: ['TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA'] }, false],
  [{ cipherSuites: ['TLS_AES_256_GCM_SHA384'] }, { cipherSuites: ['TLS_AES_128_GCM_SHA256', GCM] }, false],
])('whether a listener with %j serves a client with %j: %s', async (ofServer, ofClient, works) => {
  const contextOf = (java: Partial<JavaTls>): TlsContext => read(USUAL, rootWith({}), java).context;
  const failed = await tryHandshake({
    client: contextOf(ofClient),
    server: contextOf(ofServer),
    host: null,
    mutual: true,
  });
  expect(failed).toEqual(works ? null : { atFault: null, problem: expect.stringContaining('allow no connection') });
});

test.each<[Partial<JavaTls>, string]>([
  [
    { cipherSuites: ['ECDHE-RSA-AES256-GCM-SHA384'] },
    'suites has ECDHE-RSA-AES256-GCM-SHA384, which Java does not know',
  ],
  [{ protocols: ['TLSv1.1'] }, 'protocols has only values that Java has disabled'],
  [{ protocols: ['TLSv1.3'], cipherSuites: [GCM] }, 'suites has no suite for TLSv1.3, which protocols demands'],
])('refuses %j, and names the key', (java, message) => {
  expect(() => read(USUAL, rootWith({}), java)).toThrow(message);
});

test('presents the real authority with a single certificate, and reports the earliest date of the chain', () => {
  const root = issue({ ...ROOT, period: 'past' });
  const { context, certificate } = read(USUAL, [root]);
  expect(context.cert).toContain(String(root));
  expect(certificate?.authority).toEqual({ subject: 'CN=root', validTo: new Date(root.validTo).toISOString() });
  expect(read(USUAL, [root, ...rootWith({ period: 'longer' })]).certificate).not.toHaveProperty('authority');
});
