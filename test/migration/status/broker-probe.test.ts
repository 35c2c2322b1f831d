import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isBrokerServing } from '../../../src/brokers/broker-probe.ts';
import type { SecurityProtocol } from '../../../src/metadata/records.ts';
import { decodeRequest, encodeResponse } from '../../../src/net/kafka/wire/frames.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { issued, newAuthority } from '../../net/tls/test-certificates.ts';

async function listening(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

function probe(...listeners: readonly (readonly [SecurityProtocol, number])[]): Promise<boolean> {
  return isBrokerServing({
    listeners: listeners.map(([securityProtocol, port]) => ({ name: 'L', host: '127.0.0.1', port, securityProtocol })),
  });
}

describe('the probe of a broker', () => {
  it('finds a broker at any of its listeners, without a login', async () => {
    const apis: string[] = [];
    const server = createServer((socket) =>
      socket.on('data', (bytes: Buffer) => {
        const { api, apiVersion, correlationId } = decodeRequest(bytes.subarray(4));
        apis.push(api);
        const frame = encodeResponse('ApiVersions', apiVersion, correlationId, { errorCode: 0, apiKeys: [] });
        socket.write(Buffer.concat([Buffer.of(0, 0, 0, frame.length), frame]));
      }),
    );
    const [closed = 0] = await freePorts(1);
    expect(await probe(['PLAINTEXT', closed], ['SASL_PLAINTEXT', await listening(server)])).toBe(true);
    expect(apis).toEqual(['ApiVersions']);
  });

  it.each(['TLSv1.2', 'TLSv1.3'] as const)('finds a broker that demands a certificate with %s', async (maxVersion) => {
    const { certificate: cert, key } = await issued(await newAuthority('authority'), 'broker');
    const server = createTlsServer({ cert, key, maxVersion, requestCert: true });
    expect(await probe(['SSL', await listening(server)])).toBe(true);
  });

  it('does not count a closed port, or a proxy that only accepts the connection', async () => {
    const [closed = 0] = await freePorts(1);
    const proxy = await listening(createServer((socket) => socket.destroy()));
    expect(await probe(['PLAINTEXT', closed], ['SSL', closed], ['PLAINTEXT', proxy], ['SASL_SSL', proxy])).toBe(false);
  });
});
