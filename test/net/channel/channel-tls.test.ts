/** The check of host names. The server's certificate names localhost, and clients connect to 127.0.0.1. */
import { once } from 'node:events';
import { createSecureServer, type Http2SecureServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo, Socket } from 'node:net';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { referenceToStore } from '../../../src/base/file-reference.ts';
import { ClientSecurity, type ClientTls } from '../../../src/client/client-tls.ts';
import { isServing } from '../../../src/client/is-serving.ts';
import { readTlsFiles } from '../../../src/net/tls/tls-files.ts';

const store = (name: string): string => referenceToStore(`test/net/tls/stores/${name}`, 'changeit');
const RESPONSE = 'the handshake has succeeded';
let server: Http2SecureServer;
let address: string;
const sockets: Socket[] = [];

beforeAll(async () => {
  const own = store('keytool-ec.p12');
  const { context } = readTlsFiles({ certificateFile: own, keyFile: own, keyPassword: null, caFile: null }, Date.now());
  server = createSecureServer({ ...context, allowHTTP1: true });
  server.on('stream', (stream: ServerHttp2Stream) =>
    stream.respond(
      { 'content-type': 'application/grpc', 'grpc-status': 9, 'grpc-message': RESPONSE },
      { endStream: true },
    ),
  );
  server.on('connection', (socket) => sockets.push(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(async () => {
  server.close();
  for (const socket of sockets) socket.destroy();
  await once(server, 'close');
});

async function connectFramed(tls: ClientTls): Promise<string> {
  const security = new ClientSecurity({ tls }, () => {});
  const done = new AbortController();
  try {
    return await security.channels.open(address, done.signal, () => {}).then(() => RESPONSE, String);
  } finally {
    done.abort();
    security.close();
  }
}

function connectByGrpc(tls: ClientTls): Promise<string> {
  return isServing({ address, timeoutMs: 60_000, tls }).then(String, String);
}

describe.each([
  ['a framed connection', connectFramed],
  ['a gRPC channel', connectByGrpc],
])('%s', (_kind, connect) => {
  test('rejects a certificate that does not name the host', async () => {
    expect(await connect({ caFile: store('truststore-ec.p12') })).toContain('does not name 127.0.0.1');
  });

  test('accepts a certificate for another host if host name verification is off', async () => {
    expect(await connect({ caFile: store('truststore-ec.p12'), checkHostName: false })).toContain(RESPONSE);
  });

  test('still rejects a certificate of another authority', async () => {
    expect(await connect({ caFile: store('truststore-rsa.p12'), checkHostName: false })).toContain(
      'is not from a trusted certificate authority',
    );
  });
});
