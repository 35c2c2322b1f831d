import { once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import { createServer, type TLSSocket, type TlsOptions } from 'node:tls';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { acceptedChain, checkPeer } from '../../../src/net/tls/peer-verdict.ts';
import { connectForCheck } from '../../../src/net/tls/tls-client.ts';
import { secureContextOf, type TlsContext } from '../../../src/net/tls/tls-context.ts';
import { issue } from './any-certificate.ts';
import { type Chain, ISSUER, NODE, nodeWith, ROOT, read, rootWith, verdictOn } from './test-chains.ts';

const MINUTE_MS = 60_000;

afterEach(() => {
  vi.restoreAllMocks();
});

/** The client's end and the server's, after the handshake. */
async function connected(context: TlsContext | null, ofServer: TlsOptions): Promise<readonly [TLSSocket, TLSSocket]> {
  const server = createServer(ofServer).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const plain = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const client = connectForCheck(plain, 'kafka-1', context && secureContextOf(context));
  const [[served]] = await Promise.all([once(server, 'secureConnection'), once(client, 'secureConnect')]);
  onTestFinished(() => {
    client.destroy();
    served.destroy();
    server.close();
  });
  return [client, served];
}

/** Only Quorate's clock moves. For OpenSSL, the certificates stay current. */
function verdictAt(nowMs: number, chain: Chain, trusted: Chain): Promise<string> {
  vi.spyOn(Date, 'now').mockReturnValue(nowMs);
  return verdictOn(chain, trusted);
}

test('an exception in a verdict is a refusal', async () => {
  const { context } = read(nodeWith({}), rootWith({}));
  const [client] = await connected(context, context);
  vi.spyOn(client, 'getCipher').mockImplementation(() => {
    throw new Error('broken');
  });
  expect(checkPeer(client, context, 'server')).toBe('its certificates cannot be read (broken)');
  expect(client.authorized).toBe(false);
  expect(acceptedChain(client)).toEqual([]);
});

test("with a cluster.yaml, the accepted chain is the peer's own certificate", async () => {
  const own = issue(NODE, ROOT);
  const { context } = read([own], rootWith({}), null);
  const [, served] = await connected(context, { ...context, requestCert: true });
  expect(checkPeer(served, context, 'client')).toBeNull();
  expect(acceptedChain(served)).toEqual([own.raw]);
});

test('a known chain stands for another one only until one of its certificates expires', async () => {
  const startMs = Date.now();
  const trusted = rootWith({});
  const own = issue(NODE, ISSUER);
  const sound = [own, issue({ ...ISSUER, period: { untilMs: startMs + 10 * MINUTE_MS } }, ROOT)];
  const weak = [own, issue({ ...ISSUER, hash: 'md5' }, ROOT)];
  expect(await verdictAt(startMs, sound, trusted)).toBe('accepted');
  expect(await verdictAt(startMs + 9 * MINUTE_MS, weak, trusted)).toBe('accepted');
  expect(await verdictAt(startMs + 11 * MINUTE_MS, weak, trusted)).toContain('such as MD5');
});

test('the longer a chain has been refused, the later a corrected one is read', async () => {
  const startMs = Date.now();
  const trusted = rootWith({});
  const own = issue(NODE, ISSUER);
  const sound = [own, issue(ISSUER, ROOT)];
  const weak = [own, issue({ ...ISSUER, hash: 'md5' }, ROOT)];
  expect(await verdictAt(startMs, weak, trusted)).toContain('such as MD5');
  expect(await verdictAt(startMs + 40 * MINUTE_MS, weak, trusted)).toContain('such as MD5');
  expect(await verdictAt(startMs + 49 * MINUTE_MS, sound, trusted)).toContain('such as MD5');
  expect(await verdictAt(startMs + 51 * MINUTE_MS, sound, trusted)).toBe('accepted');
});

test.each([true, false])('a client refuses a second handshake (with certificates: %s)', async (hasContext) => {
  const { context } = read(nodeWith({}), rootWith({}));
  const [client, served] = await connected(hasContext ? context : null, { ...context, maxVersion: 'TLSv1.2' });
  const outcome = await new Promise<string>((resolve) => {
    for (const end of [client, served]) end.on('error', ({ message }) => resolve(message)).resume();
    served.on('_tlsError', ({ message }) => resolve(message));
    served.renegotiate({}, (error) => resolve(error?.message ?? 'renegotiated'));
  });
  expect(outcome).toMatch(/no renegotiation|handshake failure/);
});
