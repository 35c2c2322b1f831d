import { once } from 'node:events';
import { readFileSync, rmSync } from 'node:fs';
import { request } from 'node:https';
import { connect } from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { TlsFiles } from '../../../src/net/tls/tls-files.ts';
import { type RunningController, startController } from '../../../src/server/runtime/start-controller.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { KEYS_TIMEOUT_MS, TestCertificates } from '../../net/tls/test-certificates.ts';
import { formattedNode, SILENT } from '../runtime/formatted-node.ts';

let certificates: TestCertificates | null = null;
let running: RunningController | null = null;
let dir = '';
let port = 0;

beforeAll(async () => {
  certificates = await TestCertificates.create();
  const own = await certificates.files('controller-1', 'controller-1', 5);
  const [grpcPort = 0, httpPort = 0] = await freePorts(2);
  port = httpPort;
  const yaml = `security:
  listeners:
    QUORATE:
      protocol: mtls
      certificateFile: ${own.certificateFile}
      keyFile: ${own.keyFile}
      caFile: ${own.caFile}
  roles: {controller: ["User:controller-1"], readOnly: ["User:prometheus"]}
`;
  const node = formattedNode([grpcPort], { httpPort, yaml });
  dir = node.dir;
  running = await startController({ config: node.config, logger: SILENT });
}, KEYS_TIMEOUT_MS);

afterAll(async () => {
  await running?.stop('a test');
  certificates?.remove();
  rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
});

/** The status and text for a client that presents these files. */
async function scrape({ certificateFile, keyFile, caFile }: TlsFiles): Promise<[number | undefined, string]> {
  const read = (file: string | null): Buffer | undefined => (file === null ? undefined : readFileSync(file));
  const shown = { cert: read(certificateFile), key: read(keyFile), ca: read(caFile) };
  return new Promise((resolve, reject) => {
    const asked = request({ host: '127.0.0.1', port, path: '/metrics', agent: false, ...shown }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (piece: string) => {
        text += piece;
      });
      response.on('end', () => resolve([response.statusCode, text]));
    });
    asked.on('error', reject).end();
  });
}

test('negotiates HTTP/1.1 over TLS with clients that also offer HTTP/2', async () => {
  const socket = connect({ host: '127.0.0.1', port, ALPNProtocols: ['h2', 'http/1.1'], rejectUnauthorized: false });
  await once(socket, 'secureConnect');
  expect(socket.alpnProtocol).toBe('http/1.1');
  // A probe shows no certificate.
  socket.write('GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n');
  const [response] = await once(socket.setEncoding('utf8'), 'data');
  expect(response).toMatch(/^HTTP\/1\.1 200 /);
  socket.destroy();
});

test("with mTLS, metrics need the read role and include the certificate's expiry", async () => {
  if (certificates === null) throw new Error('there are no certificates');
  const prometheus = await certificates.files('prometheus');
  const [status, text] = await scrape(prometheus);
  expect(status).toBe(200);
  const expiry = /^quorate_certificate_expiry_timestamp_seconds\{listener="QUORATE",subject="CN=[^"]+"\} (\d+)$/m.exec(
    text,
  );
  const daysLeft = (Number(expiry?.[1]) - Date.now() / 1000) / 86_400;
  expect(Math.round(daysLeft)).toBe(5);
  expect((await scrape(await certificates.files('stranger')))[0]).toBe(403);
  expect((await scrape({ ...prometheus, certificateFile: null, keyFile: null }))[0]).toBe(401);
});
