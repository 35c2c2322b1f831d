/** Java 25 has turned off key exchange by RSA, and SHA-1 in handshakes. The other end here is an old program. */
import { once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { createServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import type { JavaTls } from '../../../src/base/tls/java-tls.ts';
import { startTls } from '../../../src/brokers/probe/probe-port.ts';
import { hasOnlyRsaKeyExchange } from '../../../src/net/tls/java/cipher-suites.ts';
import { secureContextOf, type TlsContext } from '../../../src/net/tls/tls-context.ts';
import { tryHandshake } from '../../../src/net/tls/try-handshake.ts';
import { issue, keyFor } from './any-certificate.ts';
import { JAVA_DEFAULTS } from './test-certificates.ts';
import { NODE, ROOT, read, rootWith } from './test-chains.ts';

const KEY = keyFor('RSA 2048', 'node');
const RSA_SUITE = 'TLS_RSA_WITH_AES_128_GCM_SHA256';
const PEERS = {
  'ECDHE and SHA-256': { ciphers: 'ECDHE-RSA-AES128-SHA:AES128-SHA:@SECLEVEL=0', sigalgs: 'RSA+SHA1:RSA+SHA256' },
  'only key exchange by RSA': { ciphers: 'AES128-GCM-SHA256' },
  'only SHA-1': { ciphers: 'ECDHE-RSA-AES128-GCM-SHA256:@SECLEVEL=0', sigalgs: 'RSA+SHA1' },
} as const;

/** `java` null: from a cluster.yaml, or from the options of a command. */
function ownContext(java: Partial<JavaTls> | null): TlsContext {
  const key = KEY.privateKey.export({ type: 'pkcs8', format: 'pem' });
  return {
    ...read([issue(NODE, ROOT)], rootWith({}), java).context,
    cert: `${issue({ ...NODE, key: KEY }, ROOT)}`,
    key,
  };
}

function oldProgram(kind: keyof typeof PEERS): TlsContext {
  return { ...ownContext(null), maxVersion: 'TLSv1.2', ...PEERS[kind] };
}

test.each<[keyof typeof PEERS, Partial<JavaTls> | null, boolean]>([
  ['ECDHE and SHA-256', {}, true],
  ['ECDHE and SHA-256', null, true],
  ['only key exchange by RSA', {}, false],
  ['only key exchange by RSA', null, false],
  ['only key exchange by RSA', { cipherSuites: [RSA_SUITE] }, true],
  ['only SHA-1', {}, false],
  ['only SHA-1', null, false],
])(
  'whether a peer with %s is accepted by the settings %j, as a client and as a server: %s',
  async (kind, java, works) => {
    const [own, old] = [ownContext(java), oldProgram(kind)];
    const results = [
      await tryHandshake({ client: old, server: own, host: null, mutual: false }),
      await tryHandshake({ client: own, server: old, host: null, mutual: false }),
    ];
    expect(results.map((failed) => failed === null)).toEqual([works, works]);
  },
);

test.each([{}, null])('a probe with the settings %j reaches a listener that has only suites with RSA', async (java) => {
  const server = createServer(oldProgram('only key exchange by RSA'), (socket) => socket.end()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const socket = startTls(connect(port, '127.0.0.1'), '127.0.0.1', secureContextOf(ownContext(java)));
  onTestFinished(() => void socket.destroy());
  await once(socket, 'secureConnect');
  expect(socket.getCipher().standardName).toBe(RSA_SUITE);
});

test.each<[Partial<JavaTls>, boolean]>([
  [{}, false],
  [{ cipherSuites: [RSA_SUITE] }, true],
  [{ cipherSuites: [RSA_SUITE, 'TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384'] }, false],
  [{ cipherSuites: [RSA_SUITE, 'TLS_AES_256_GCM_SHA384'] }, false],
  [{ cipherSuites: [RSA_SUITE, 'TLS_AES_256_GCM_SHA384'], protocols: ['TLSv1.2'] }, true],
])('foresees whether a node with %j is locked out by a controller with the defaults: %s', async (java, isLockedOut) => {
  const failed = await tryHandshake({ client: ownContext(java), server: ownContext({}), host: null, mutual: false });
  expect([hasOnlyRsaKeyExchange({ ...JAVA_DEFAULTS, ...java }), failed !== null]).toEqual([isLockedOut, isLockedOut]);
});
