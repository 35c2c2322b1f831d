import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect as connectHttp2 } from 'node:http2';
import { checkServerIdentity, connect, type TLSSocket } from 'node:tls';
import { Client, credentials, type ServiceError, status as Status } from '@grpc/grpc-js';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { Log } from '../../../src/base/log.ts';
import { AdminConnection } from '../../../src/client/admin-connection.ts';
import { channelCredentials } from '../../../src/net/channel/channel-credentials.ts';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import {
  ADMIN_SERVICE,
  BROKER_SERVICE,
  type BytesMethod,
  HEALTH_SERVICE,
  RAFT_SERVICE,
  REFLECTION_SERVICE,
} from '../../../src/net/channel/service-definitions.ts';
import { callFailureOf } from '../../../src/net/channel/status.ts';
import { asBuffer } from '../../../src/net/channel/stream-writer.ts';
import { RaftStreams } from '../../../src/net/peer/raft-streams.ts';
import type { TlsFiles } from '../../../src/net/tls/tls-files.ts';
import { TlsSource } from '../../../src/net/tls/tls-source.ts';
import { decodeResultFrame, encodeCommandFrame } from '../../../src/schema/command-frames.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { AccessRules } from '../../../src/server/access/principals.ts';
import { until } from '../../e2e/until.ts';
import { issued, KEYS_TIMEOUT_MS, newAuthority, TestCertificates } from '../../net/tls/test-certificates.ts';
import { REPLY } from '../../node/reports/fake-controllers.ts';
import { sent } from '../../schema/proto.ts';
import { FakeService, type Listener, startListener } from './fake-service.ts';

const RULES: AccessRules = {
  roles: {
    controller: ['User:controller-*'],
    broker: ['User:broker', 'User:broker-{brokerId}'],
    admin: ['User:admin'],
    readOnly: ['User:reader'],
  },
  principalRules: [],
  superUsers: ['User:root'],
};
const EMPTY = new Uint8Array(0);
const LIST: Command = { kind: 'ListTopics' };
const DELETE: Command = { kind: 'DeleteTopics', topics: [] };

function heartbeat(brokerId: number): Command {
  const rest = { metadataEndOffset: 0, wantFence: false, wantShutDown: false, offlineLogDirs: [] };
  return { kind: 'BrokerHeartbeat', brokerId, brokerEpoch: 1, ...rest } as Command;
}

describe('a listener with mTLS', () => {
  let certificates: TestCertificates;
  let server: Listener;
  let source: TlsSource;
  let service: FakeService;
  let lines: { readonly event: string; readonly detail: Readonly<Record<string, unknown>> }[];
  let own: TlsFiles;
  const clients = new Map<string, TlsFiles>();
  const cleanUps: (() => unknown)[] = [];

  beforeAll(async () => {
    certificates = await TestCertificates.create();
    own = await certificates.files('server', 'controller-1');
    for (const name of ['controller-2', 'broker', 'broker-7', 'admin', 'reader', 'root', 'nobody']) {
      clients.set(name, await certificates.files(name));
    }
    clients.set('none', {
      certificateFile: null,
      keyFile: null,
      keyPassword: null,
      caFile: certificates.path('ca.crt'),
    });
    clients.set('expired', await certificates.files('expired', 'admin', -1));
    clients.set('foreign', certificates.put('foreign', await issued(await newAuthority('Foreign authority'), 'admin')));
  }, KEYS_TIMEOUT_MS);
  afterAll(() => certificates.remove());

  beforeEach(async () => {
    lines = [];
    const log: Log = (_level, event, detail) => lines.push({ event, detail: detail ?? {} });
    service = new FakeService();
    service.respond = ({ kind }) =>
      kind === 'BrokerHeartbeat'
        ? { kind: 'reply', reply: { kind, isCaughtUp: true, isFenced: false, shouldShutDown: false } }
        : { kind: 'reply', reply: { kind: kind as 'ListTopics', topics: [] } };
    source = new TlsSource(
      own,
      { reloaded: () => lines.push({ event: 'reloaded', detail: {} }), refused: () => {} },
      5,
    );
    const security = { tls: source, access: RULES };
    server = await startListener({ service, raft: new RaftStreams(log), log, security });
  });
  afterEach(async () => {
    for (const cleanUp of cleanUps.splice(0).reverse()) cleanUp();
    await server.close(0);
    source.close();
  });

  /** The result for an AdminClient with this certificate: the response's code, or why the connection was lost. */
  function framed(name: string): Promise<string> {
    const ours = new TlsSource(clients.get(name) ?? own, { reloaded: () => {}, refused: () => {} });
    return new Promise((resolve) => {
      const connection = new AdminConnection(`127.0.0.1:${server.port}`, new ChannelTls(ours), {
        open: () => connection.send(1, DELETE),
        lost: ({ code }) => resolve(`lost: ${code}`),
        onResult: (_number, result) => resolve(result.kind === 'reply' ? 'OK' : result.failure.code),
      });
      cleanUps.push(() => {
        connection.close();
        ours.close();
      });
    });
  }

  test('applies the same certificate roles to commands sent as frames', async () => {
    expect(await framed('admin')).toBe('OK');
    expect(await framed('reader')).toBe('CLUSTER_AUTHORIZATION_FAILED');
    expect(service.submitted.map(({ command }) => command.kind)).toEqual(['DeleteTopics']);
    // gRPC itself reports that the certificate is unknown.
    expect(await framed('nobody')).toBe('lost: CLUSTER_AUTHORIZATION_FAILED');
    expect(await framed('foreign')).toBe('lost: CLUSTER_AUTHORIZATION_FAILED');
  });

  const refusals = (): string[] =>
    lines.flatMap(({ event, detail }) => (event === 'access-refused' ? [String(detail.message)] : []));

  /** With the certificate of that name, whether our own client would use it or not. */
  function client(name: string): Client {
    const { certificateFile, keyFile, caFile } = clients.get(name) ?? own;
    const read = (file: string | null): Buffer | null => (file === null ? null : readFileSync(file));
    const made = new Client(
      `127.0.0.1:${server.port}`,
      // The library would send the address as the server's name, which TLS does not allow.
      credentials.createSsl(read(caFile), read(keyFile), read(certificateFile), {
        checkServerIdentity: (_name, certificate) => checkServerIdentity('127.0.0.1', certificate),
      }),
      { 'grpc.use_local_subchannel_pool': 1, 'grpc.ssl_target_name_override': 'localhost' },
    );
    cleanUps.push(() => made.close());
    return made;
  }

  /** null: it was answered. */
  function unary(from: Client, method: BytesMethod, request: Uint8Array = EMPTY): Promise<ServiceError | null> {
    const { path, requestSerialize, responseDeserialize } = method;
    return new Promise((resolve) => {
      from.makeUnaryRequest(path, requestSerialize, responseDeserialize, asBuffer(request), (error) => resolve(error));
    });
  }

  /** How a stream with one request ends, or null when it is answered. */
  function stream(from: Client, method: BytesMethod, frame: Uint8Array): Promise<ServiceError | null> {
    const call = from.makeBidiStreamRequest(method.path, method.requestSerialize, method.responseDeserialize);
    return new Promise((resolve) => {
      call.on('error', (error: ServiceError) => resolve(error));
      call.on('data', () => resolve(null));
      call.write(asBuffer(frame));
      cleanUps.push(() => call.cancel());
    });
  }

  /** The responses to commands on one stream: OK, or the code of the failure. */
  function commands(name: string, which: 'session' | 'commands', ...all: Command[]): Promise<string[]> {
    const method = which === 'session' ? BROKER_SERVICE.Session : ADMIN_SERVICE.Commands;
    const call = client(name).makeBidiStreamRequest(method.path, method.requestSerialize, method.responseDeserialize);
    const responses: string[] = [];
    return new Promise((resolve, reject) => {
      call.on('error', reject);
      call.on('data', (bytes: Buffer) => {
        for (const { number, result } of decodeResultFrame(which, bytes))
          responses[number] = result.kind === 'reply' ? 'OK' : result.failure.code;
        if (responses.length === all.length && !responses.includes(undefined as never)) resolve(responses);
      });
      for (const [number, command] of all.entries()) call.write(asBuffer(encodeCommandFrame(number, command)));
      cleanUps.push(() => call.cancel());
    });
  }

  test.each([
    ['none', 'it presented no certificate'],
    ['foreign', 'its certificate (CN=admin) is not from a trusted certificate authority'],
    ['expired', 'its certificate (CN=admin) has expired'],
  ])('rejects calls and streams without a valid certificate (%s) and logs the reason once', async (name, why) => {
    const from = client(name);
    const ends = [
      await unary(from, ADMIN_SERVICE.ListTopics),
      await stream(from, ADMIN_SERVICE.Commands, encodeCommandFrame(0, LIST)),
      await stream(from, BROKER_SERVICE.Session, encodeCommandFrame(0, heartbeat(1))),
      await stream(from, RAFT_SERVICE.Fetch, EMPTY),
      await unary(client(name), ADMIN_SERVICE.DescribeCluster),
    ];
    for (const error of ends) {
      expect(error).toMatchObject({ code: Status.UNAUTHENTICATED });
      expect(error && callFailureOf(error).failure).toMatchObject({
        code: 'CLUSTER_AUTHORIZATION_FAILED',
        message: expect.stringContaining(`this client is rejected: ${why}`),
      });
    }
    expect(refusals()).toEqual([expect.stringContaining(why)]);
    expect(service.submitted).toEqual([]);
  });

  test('denies admin methods to a broker and logs it once per method', async () => {
    const from = client('broker');
    for (let attempt = 0; attempt < 3; attempt++) {
      const error = await unary(from, ADMIN_SERVICE.CreateTopics);
      expect(error).toMatchObject({ code: Status.PERMISSION_DENIED });
      expect(error?.details).toContain('User:broker has the role broker, but CreateTopics needs admin');
    }
    await unary(from, ADMIN_SERVICE.DeleteTopics);
    expect(refusals()).toHaveLength(2);
    expect(service.submitted).toEqual([]);
  });

  test.each([
    ['controller-2', { raft: true, broker: false, admin: false, read: true }],
    ['broker', { raft: false, broker: true, admin: false, read: true }],
    ['admin', { raft: false, broker: false, admin: true, read: true }],
    ['reader', { raft: false, broker: false, admin: false, read: true }],
    ['nobody', { raft: false, broker: false, admin: false, read: false }],
    ['root', { raft: true, broker: true, admin: true, read: true }],
  ])('the client %s may do exactly what its role allows', async (name, allowed) => {
    const from = client(name);
    const isLetIn = (error: ServiceError | null): boolean => error?.code !== Status.PERMISSION_DENIED;
    const request = sent('BrokerHeartbeatRequest', { brokerId: 7 });
    const reflection = sent('grpc.reflection.v1.ServerReflectionRequest', { listServices: '' });
    // No raft inbox is attached, so a client that is admitted gets an error that says so.
    expect(isLetIn(await stream(from, RAFT_SERVICE.Fetch, EMPTY))).toBe(allowed.raft);
    expect(isLetIn(await stream(from, RAFT_SERVICE.Epoch, EMPTY))).toBe(allowed.raft);
    expect(isLetIn(await unary(from, BROKER_SERVICE.BrokerHeartbeat, request))).toBe(allowed.broker);
    expect(isLetIn(await unary(from, ADMIN_SERVICE.DeleteTopics))).toBe(allowed.admin);
    expect(isLetIn(await unary(from, ADMIN_SERVICE.ListTopics))).toBe(allowed.read);
    expect(isLetIn(await stream(from, REFLECTION_SERVICE.ServerReflectionInfo, reflection))).toBe(allowed.read);
  });

  test('each command on a stream needs the role of its method', async () => {
    const responses = await commands('reader', 'commands', LIST, DELETE, LIST);
    expect(responses).toEqual(['OK', 'CLUSTER_AUTHORIZATION_FAILED', 'OK']);
    expect(await commands('admin', 'commands', LIST, DELETE)).toEqual(['OK', 'OK']);
    expect(service.submitted.map(({ command }) => command.kind)).toEqual([
      ...['ListTopics', 'ListTopics', 'ListTopics', 'DeleteTopics'],
    ]);
  });

  test('a certificate bound to a broker can act only for that broker, on streams and in unary calls', async () => {
    const refused = 'CLUSTER_AUTHORIZATION_FAILED';
    expect(await commands('broker-7', 'session', heartbeat(7), heartbeat(8))).toEqual(['OK', refused]);
    expect(await commands('broker', 'session', heartbeat(7), heartbeat(8))).toEqual(['OK', 'OK']);
    const incarnationId = new Uint8Array(16).fill(1);
    const request = sent('RegisterBrokerRequest', { brokerId: 8, incarnationId });
    const error = await unary(client('broker-7'), BROKER_SERVICE.RegisterBroker, request);
    expect(error?.details).toContain('User:broker-7 may act only for broker 7, not for broker 8');
  });

  test('a node may report with the certificate of its controller, or of its own broker', async () => {
    const refused = 'CLUSTER_AUTHORIZATION_FAILED';
    const report = (nodeId: number): Command => ({
      ...{ kind: 'ReportNode', nodeId, hasBroker: true, isOverloaded: false },
      ...{ disks: [], brokers: [] },
    });
    service.respond = () => ({ kind: 'reply', reply: REPLY });
    expect(await commands('controller-2', 'commands', report(2))).toEqual(['OK']);
    expect(await commands('broker-7', 'commands', report(7), report(8))).toEqual(['OK', refused]);
    expect(await commands('reader', 'commands', report(7))).toEqual([refused]);
  });

  test('answers health checks without a certificate', async () => {
    expect(await unary(client('none'), HEALTH_SERVICE.Check)).toBeNull();
  });

  test('rejects a large request without a certificate before reading it, and reads it with one', async () => {
    const ca = readFileSync(certificates.path('ca.crt'));
    const session = connectHttp2(`https://127.0.0.1:${server.port}`, { ca });
    session.on('error', () => {});
    cleanUps.push(() => session.destroy());
    const headers = { ':method': 'POST', 'content-type': 'application/grpc', te: 'trailers' };
    const call = session.request({ ...headers, ':path': ADMIN_SERVICE.CreateTopics.path });
    const [size, head] = [1024 * 1024, Buffer.alloc(5)];
    head.writeUInt32BE(size, 1);
    call.write(head);
    const [response] = await once(call, 'response');
    expect(response['grpc-status']).toBe(String(Status.UNAUTHENTICATED));
    const read = await unary(client('admin'), ADMIN_SERVICE.CreateTopics, Buffer.alloc(size, 255));
    expect(read).toMatchObject({ code: Status.INVALID_ARGUMENT });
  });

  test('new connections use a replaced certificate while old ones stay open', async () => {
    const old = client('admin');
    expect(await unary(old, ADMIN_SERVICE.ListTopics)).toBeNull();
    expect(await shownBy(server.port)).toBe('controller-1');
    await certificates.files('server', 'controller-renewed');
    await until(() => lines.some(({ event }) => event === 'reloaded'), 'a reload');
    expect(await shownBy(server.port)).toBe('controller-renewed');
    expect(await unary(old, ADMIN_SERVICE.ListTopics)).toBeNull();
    await certificates.files('server', 'controller-1');
  });

  test('an outgoing connection uses the certificate that is current when it is opened', async () => {
    const files = await certificates.files('tool', 'nobody');
    const reloads: string[] = [];
    const tool = new TlsSource(files, { reloaded: () => reloads.push('reloaded'), refused: () => {} }, 5);
    cleanUps.push(() => tool.close());
    const tls = new ChannelTls(tool);
    const address = `127.0.0.1:${server.port}`;
    const call = (): Promise<ServiceError | null> => {
      const options = { 'grpc.use_local_subchannel_pool': 1 };
      const from = new Client(address, channelCredentials(tls, address), options);
      cleanUps.push(() => from.close());
      return unary(from, ADMIN_SERVICE.ListTopics);
    };
    expect(await call()).toMatchObject({ code: Status.PERMISSION_DENIED });
    await certificates.files('tool', 'reader');
    await until(() => reloads.length > 0, 'a reload');
    expect(await call()).toBeNull();
  });

  test('fails a plaintext client in the handshake, logs it once, and serves others', async () => {
    const plain = new Client(`127.0.0.1:${server.port}`, credentials.createInsecure());
    cleanUps.push(() => plain.close());
    expect(await unary(plain, ADMIN_SERVICE.ListTopics)).toMatchObject({ code: Status.UNAVAILABLE });
    const handshakes = lines.filter(({ event }) => event === 'tls-handshake-failed');
    expect(handshakes).toHaveLength(1);
    expect(handshakes[0]?.detail.message).toBe('a client sent plaintext, but this listener requires TLS');
    expect(await unary(client('admin'), ADMIN_SERVICE.ListTopics)).toBeNull();
  });

  /** The common name of the server that a new connection meets. */
  function shownBy(port: number): Promise<string> {
    const ca = readFileSync(certificates.path('ca.crt'));
    return new Promise((resolve, reject) => {
      const socket: TLSSocket = connect({ host: '127.0.0.1', port, ca, ALPNProtocols: ['h2'] }, () => {
        resolve(String(socket.getPeerCertificate().subject.CN));
        socket.destroy();
      });
      socket.on('error', reject);
    });
  }
});
