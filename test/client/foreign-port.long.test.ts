/** Tests clients that are given the address of another program. */
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer, type Server as NetServer } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { Server as GrpcServer, ServerCredentials } from '@grpc/grpc-js';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import type { SaslUser } from '../../src/base/sasl.ts';
import { AdminClient } from '../../src/client/admin-client.ts';
import type { ClientTls } from '../../src/client/client-tls.ts';
import { silentPort } from '../../src/client/foreign-port.ts';
import { AS_CONTROLLER, mockBroker } from '../brokers/mock-broker.ts';
import { KEYS_TIMEOUT_MS, newAuthority, TestCertificates } from '../net/tls/test-certificates.ts';

/** Far longer than the test may take, so that a client that waits for this timeout fails the test. */
const TIMEOUT_MS = 3_600_000;

describe('a client that connects to the wrong kind of port', () => {
  const cleanUps: (() => unknown)[] = [];
  let certificates: TestCertificates;

  beforeAll(async () => {
    certificates = await TestCertificates.create();
  }, KEYS_TIMEOUT_MS);

  afterAll(() => certificates.remove());

  afterEach(async () => {
    for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
  });

  async function listening(server: NetServer): Promise<number> {
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    cleanUps.push(() => server.close());
    return (server.address() as AddressInfo).port;
  }

  function grpcServer(credentials: ServerCredentials): Promise<number> {
    const server = new GrpcServer();
    cleanUps.push(() => server.forceShutdown());
    return new Promise((resolve, reject) => {
      server.bindAsync('127.0.0.1:0', credentials, (error, port) => (error === null ? resolve(port) : reject(error)));
    });
  }

  async function withTls(): Promise<ServerCredentials> {
    const { certificate, key } = await certificates.issue('server');
    return ServerCredentials.createSsl(null, [{ cert_chain: Buffer.from(certificate), private_key: Buffer.from(key) }]);
  }

  async function whyNot(port: number, tls?: ClientTls, sasl?: SaslUser): Promise<unknown> {
    const admin = AdminClient.connect({
      bootstrap: [`127.0.0.1:${port}`],
      timeoutMs: TIMEOUT_MS,
      unreachableAfterMs: TIMEOUT_MS,
      ...(tls === undefined ? {} : { tls }),
      ...(sasl === undefined ? {} : { sasl }),
    });
    cleanUps.push(() => admin.close());
    const topic = { name: 't', partitions: 1, replicationFactor: 1, assignments: null, configs: [] };
    return admin.createTopics([topic]).catch((thrown: unknown) => thrown);
  }

  function reports(what: string): unknown {
    return expect.objectContaining({ code: 'UNREACHABLE', message: expect.stringContaining(what) });
  }

  test('recognises a web server at once', async () => {
    const port = await listening(createHttpServer((_, response) => response.end('hello')));
    expect(await whyNot(port)).toEqual(reports(`127.0.0.1:${port}: this port does not speak gRPC`));
  });

  test('recognises a web server that closes the connection, as the console does', async () => {
    const server = createHttpServer((_, response) => response.end('hello'));
    server.on('clientError', (_, socket) => socket.destroy());
    expect(await whyNot(await listening(server))).toEqual(reports('this port does not speak gRPC'));
  });

  test("says that an address is a Kafka broker's, and which one to give", async () => {
    const why = await whyNot(await listening(createServer(mockBroker())));
    expect(why).toEqual(reports('this is a Kafka broker'));
    expect(why).toEqual(reports('controller.quorum.bootstrap.servers'));
  });

  test('recognises a Kafka broker that has accepted its login', async () => {
    const broker = mockBroker({
      SaslHandshake: () => ({ errorCode: 0, mechanisms: ['PLAIN'] }),
      SaslAuthenticate: () => ({ errorCode: 0, errorMessage: null, authBytes: new Uint8Array(), sessionLifetimeMs: 0 }),
    });
    const user = { mechanism: 'PLAIN', name: 'alice', password: 'secret' } as const;
    const why = await whyNot(await listening(createServer(broker)), undefined, user);
    expect(why).toEqual(reports('this is a Kafka broker'));
  });

  test('recognises a Kafka broker with TLS, whether or not the client has TLS', async () => {
    const { certificate, key } = await certificates.issue('broker');
    const port = await listening(createTlsServer({ cert: certificate, key }, mockBroker()));
    expect(await whyNot(port)).toEqual(reports('this is a Kafka broker'));
    expect(await whyNot(port, { caFile: certificates.path('ca.crt') })).toEqual(reports('this is a Kafka broker'));
  });

  test('does not mistake a controller that answers ApiVersions for a broker', async () => {
    const port = await listening(createServer(mockBroker(AS_CONTROLLER)));
    expect(await silentPort(`127.0.0.1:${port}`, false)).toBeNull();
  });

  test('recognises another gRPC server at once, and does not report an unknown outcome', async () => {
    const port = await grpcServer(ServerCredentials.createInsecure());
    expect(await whyNot(port)).toEqual(reports('a gRPC server that is not Quorate'));
  });

  test('says at once that the port needs TLS', async () => {
    const port = await grpcServer(await withTls());
    expect(await whyNot(port)).toEqual(reports('this port has TLS: give the CA certificate with --tls-ca'));
  });

  test('says at once that another CA has signed the certificate, and what to check', async () => {
    const port = await grpcServer(await withTls());
    const caFile = certificates.write('other.crt', (await newAuthority('Another authority')).own.certificate);
    expect(await whyNot(port, { caFile })).toEqual(reports('the trusted ones are in --tls-ca'));
  });

  test("says at once that the controller's certificate has expired, and what to do", async () => {
    const { certificate, key } = await certificates.issue('late', -1, new Date(Date.now() - 3 * 86_400_000));
    const pair = [{ cert_chain: Buffer.from(certificate), private_key: Buffer.from(key) }];
    const port = await grpcServer(ServerCredentials.createSsl(null, pair));
    const caFile = certificates.path('ca.crt');
    expect(await whyNot(port, { caFile })).toEqual(reports('its certificate (CN=late) has expired on'));
  });

  test('says at once that the port does not use TLS', async () => {
    const port = await listening(
      createServer((socket) => socket.on('error', () => {}).end('HTTP/1.1 400 Bad Request\r\n\r\n')),
    );
    expect(await whyNot(port, { caFile: certificates.path('ca.crt') })).toEqual(reports('this port has no TLS'));
  });
});
