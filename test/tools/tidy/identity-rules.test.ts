import { expect, test } from 'vitest';
import { strayIdentities } from '../../../tools/tidy/identity-rules.mjs';
import { parseSource } from '../../../tools/tidy/source.mjs';

test.each([
  ['src/node/a.ts', 'new X509Certificate(der);'],
  ['src/client/a.ts', 'socket.getPeerCertificate();'],
  ['src/server/grpc/a.ts', 'call.getAuthContext();'],
  ['src/server/grpc/a.ts', 'peerCertificateOf(socket);'],
  ['src/server/kafka/a.ts', 'socket.authorized;'],
  ['src/server/grpc/a.ts', 'logins.get(call.getPeer());'],
  ['src/net/port/a.ts', 'logins.set(clientOf(socket), login);'],
])('rejects in %s: %s', (file, code) => {
  expect(strayIdentities(parseSource(file, code))).toHaveLength(1);
});

test.each([
  ['src/net/tls/read-certificates.ts', 'new X509Certificate(pem);'],
  ['src/net/port/client-identity.ts', 'peerCertificateOf(socket);'],
  ['src/node/a.ts', 'checkPeer(socket, context, "server");'],
  ['src/server/grpc/a.ts', 'log({ peer: call.getPeer() });'],
])('allows in %s: %s', (file, code) => {
  expect(strayIdentities(parseSource(file, code))).toEqual([]);
});
