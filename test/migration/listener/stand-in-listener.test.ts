/** A stand-in behind the ports of a node, on local sockets. A small server plays Kafka's leader. */

import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { epoch, offset } from '../../../src/base/ids.ts';
import type { Log } from '../../../src/base/log.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig, ownLogin } from '../../../src/config/node-config.ts';
import { KafkaConnections } from '../../../src/migration/kafka-link.ts';
import { StandInListener } from '../../../src/migration/listener/stand-in-listener.ts';
import { ShadowServers } from '../../../src/migration/shadow/shadow-servers.ts';
import { askVoters } from '../../../src/migration/stand-in/ask-voters.ts';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../../src/net/kafka/outgoing-connection.ts';
import { decodeRequest, encodeResponse, type Request } from '../../../src/net/kafka/wire/frames.ts';
import { TlsSource } from '../../../src/net/tls/tls-source.ts';
import { KafkaListener } from '../../../src/server/kafka/listener.ts';
import type { Interceptor } from '../../../src/server/kafka/serving.ts';
import { ControllerPorts } from '../../../src/server/runtime/controller-ports.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { TIMEOUT_MS, until } from '../../e2e/until.ts';
import { CLUSTER_ID, SmallCluster } from '../../engine/driver/small-cluster.ts';
import { KEYS_TIMEOUT_MS, TestCertificates } from '../../net/tls/test-certificates.ts';
import { ownNode } from '../../server/kafka/own-node.ts';
import { fetchOf, heartbeatOf, voteOf } from '../../server/kafka/quorum-requests.ts';
import { ALIAS, EPOCH, fetchResponse, KAFKA_APIS, NODE, ScriptedFollower } from './scripted-follower.ts';

const { NOT_CONTROLLER, CLUSTER_AUTHORIZATION_FAILED } = ERROR_NUMBERS;
const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const USERS = ['node', 'admin', 'nobody'].map((user) => `user_${user}="${user}-secret"`).join(' ');
const ACLS = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';
const WITH_PASSWORDS = [
  'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,OTHER:PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN',
  'sasl.mechanism.controller.protocol=PLAIN',
  `listener.name.controller.plain.sasl.jaas.config=${PLAIN} username="node" password="node-secret" ${USERS};`,
  ACLS,
];
const OPEN = ['listener.security.protocol.map=CONTROLLER:PLAINTEXT,OTHER:PLAINTEXT'];

const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** Opens the ports of a node with these lines in its file, and returns those of its two listeners. */
async function openNode(id: number, lines: readonly string[], log: Log, listenerOf: Listening) {
  const [port = 0, otherPort = 0] = await freePorts(2);
  const file = [
    ...[
      'process.roles=controller',
      `node.id=${id}`,
      'log.dirs=/not/used',
      `controller.quorum.voters=${id}@127.0.0.1:${port}`,
    ],
    ...[
      `listeners=CONTROLLER://127.0.0.1:${port},OTHER://127.0.0.1:${otherPort}`,
      'controller.listener.names=CONTROLLER,OTHER',
    ],
    ...lines,
  ];
  const config = { ...nodeConfig(parseConfig('server.properties', file.join('\n')).config, id), http: null };
  const ports = new ControllerPorts(config, log);
  const tls = new ChannelTls(ports.first.tls, ownLogin(config));
  const quorum = new CaughtUpFollower();
  const servers = new ShadowServers({
    quorum,
    link: new KafkaConnections(tls),
    config,
    ports,
    log,
    program: 'standIn',
  });
  const kafka = listenerOf(config, tls, servers.service);
  cleanUps.push(
    () => servers.close(),
    () => kafka.close(),
    () => ports.close(),
  );
  await ports.open({ grpc: servers.grpc, http: servers.http, kafka }, servers.metadata);
  return { port, otherPort, kafka, config };
}

/** It has applied all that its leader has committed, so its ACLs count. */
class CaughtUpFollower extends ScriptedFollower {
  override status(): ReturnType<ScriptedFollower['status']> {
    return { ...super.status(), highWatermark: 1 };
  }

  override committed(): ReturnType<ScriptedFollower['committed']> {
    return { ...super.committed(), end: { offset: offset(1), epoch: epoch(EPOCH) } };
  }
}

type Listening = (
  config: ReturnType<typeof nodeConfig>,
  tls: ChannelTls,
  queries: ShadowServers['service'],
) => KafkaListener;

/** A stand-in, and a leader with the same protection that notes each request with its principal. */
async function start(lines: readonly string[]) {
  const atLeader: { readonly principal: string | null; readonly request: Request }[] = [];
  const interceptor: Interceptor = {
    handlers: { ApiVersions: (_request, _context, respond) => respond({ errorCode: 0, apiKeys: KAFKA_APIS }) },
    route: (request, frame, { origin }, done, serveHere) => {
      const { api, apiVersion, correlationId } = request;
      if (api !== 'Fetch' && api !== 'BrokerHeartbeat') return serveHere();
      atLeader.push({ principal: origin.principal, request: decodeRequest(frame) });
      done(encodeResponse(api, apiVersion, correlationId, api === 'Fetch' ? fetchResponse(2) : { errorCode: 0 }));
    },
    close: () => {},
  };
  const controller = { service: new SmallCluster([2], []).driver(2), node: ownNode(), listenerName: 'CONTROLLER' };
  const leaderOf: Listening = () =>
    new KafkaListener({ ...controller, maxRequestBytes: 1 << 20, log: () => {}, intercept: () => interceptor });
  const leader = await openNode(2, lines, () => {}, leaderOf);
  const follower = new ScriptedFollower();
  follower.voters = [{ id: 2, address: { host: '127.0.0.1', port: leader.port } }];
  const messages: string[] = [];
  const log: Log = (_level, _event, { message }) => void messages.push(String(message));
  const standIn = await openNode(
    NODE,
    lines,
    log,
    (config, relay, queries) => new StandInListener({ config, clusterId: CLUSTER_ID, follower, relay, queries, log }),
  );
  return { ...standIn, leader, follower, atLeader, messages };
}

async function client(port: number, tls = new ChannelTls(null)): Promise<OutgoingConnection> {
  const abort = new AbortController();
  cleanUps.push(() => abort.abort());
  return await OutgoingConnection.open(tls, `127.0.0.1:${port}`, 'test', abort.signal);
}

function user(name: string): ChannelTls {
  return new ChannelTls(null, { mechanism: 'PLAIN', name, password: `${name}-secret` });
}

/** The error of a heartbeat of the node's own broker. */
async function heartbeatAt(...args: Parameters<typeof client>): Promise<number> {
  return (await (await client(...args)).request('BrokerHeartbeat', heartbeatOf(NODE))).errorCode;
}

test("relays the node's broker, and closes all connections at the take-over", async () => {
  const { port, kafka, leader, atLeader } = await start(OPEN);
  const broker = await client(port);
  expect(broker.program).toBe('standIn');
  const response = await broker.request('Fetch', fetchOf({ id: NODE, epoch: EPOCH }));
  expect(response.nodeEndpoints).toMatchObject([{ nodeId: ALIAS, host: '127.0.0.1', port }]);
  expect(atLeader).toMatchObject([{ request: { body: { replicaState: { replicaId: -1 } } } }]);
  kafka.close();
  await until(() => !broker.isUsable && leader.kafka.bounds()[0]?.inUse === 0, 'the connections to end');
});

test('describes its own configs, but only to a client that may see them', async () => {
  const { port } = await start([...WITH_PASSWORDS, 'super.users=User:node;User:admin', 'num.io.threads=4']);
  const resources = [{ resourceType: 4, resourceName: `${NODE}`, configurationKeys: ['num.io.threads'] }];
  const describeAs = async (name: string) =>
    (await (await client(port, user(name))).request('DescribeConfigs', { resources })).results;
  expect(await describeAs('admin')).toMatchObject([{ errorCode: 0, configs: [{ value: '4' }] }]);
  expect(await describeAs('nobody')).toMatchObject([{ errorCode: CLUSTER_AUTHORIZATION_FAILED, configs: [] }]);
});

test("relays only for the node's own user, and only on the listener between the controllers", async () => {
  const { port, otherPort, atLeader } = await start([
    ...WITH_PASSWORDS,
    'super.users=User:node;User:admin;User:ANONYMOUS',
  ]);
  expect(await heartbeatAt(port, user('admin'))).toBe(NOT_CONTROLLER);
  expect(await heartbeatAt(port, user('nobody'))).toBe(NOT_CONTROLLER);
  expect(await heartbeatAt(port)).toBe(CLUSTER_AUTHORIZATION_FAILED);
  expect(await heartbeatAt(otherPort)).toBe(NOT_CONTROLLER);
  expect(atLeader).toEqual([]);
  expect(await heartbeatAt(port, user('node'))).toBe(0);
  expect(atLeader).toMatchObject([{ principal: 'User:node' }]);
});

test("does not relay for the node's own principal if no ACL lets it act as a broker", async () => {
  const { port, atLeader } = await start([...OPEN, ACLS]);
  expect(await heartbeatAt(port)).toBe(NOT_CONTROLLER);
  expect(atLeader).toEqual([]);
});

test('lets only a client with CLUSTER_ACTION ask for a vote', async () => {
  const { port, follower } = await start([...WITH_PASSWORDS, 'super.users=User:node;User:admin']);
  const vote = async (tls?: ChannelTls): Promise<number> =>
    (await (await client(port, tls)).request('Vote', voteOf({ id: 3, epoch: EPOCH }))).errorCode;
  expect(await Promise.all([vote(user('nobody')), vote()])).toEqual([
    CLUSTER_AUTHORIZATION_FAILED,
    CLUSTER_AUTHORIZATION_FAILED,
  ]);
  expect(follower.calls).toEqual([]);
  expect([await vote(user('admin')), follower.calls]).toEqual([0, ['vote']]);
});

test("relays only for the node's own certificate", { timeout: KEYS_TIMEOUT_MS }, async () => {
  const certificates = await TestCertificates.create();
  cleanUps.push(() => certificates.remove());
  const own = await certificates.issue('node');
  const { port, otherPort, atLeader } = await start([
    'listener.security.protocol.map=CONTROLLER:SSL,OTHER:PLAINTEXT',
    ...['ssl.client.auth=required', 'ssl.keystore.type=PEM', 'ssl.truststore.type=PEM'],
    `ssl.keystore.location=${certificates.write('node.pem', own.key + own.certificate)}`,
    `ssl.truststore.location=${certificates.path('ca.crt')}`,
  ]);
  const withCertificate = async (name: string): Promise<ChannelTls> => {
    const source = new TlsSource(await certificates.files(name), { reloaded: () => {}, refused: () => {} });
    cleanUps.push(() => source.close());
    return new ChannelTls(source);
  };
  expect(await heartbeatAt(port, await withCertificate('other'))).toBe(NOT_CONTROLLER);
  expect(await heartbeatAt(otherPort)).toBe(NOT_CONTROLLER);
  expect(atLeader).toEqual([]);
  expect(await heartbeatAt(port, await withCertificate('node'))).toBe(0);
  expect(atLeader).toMatchObject([{ principal: 'User:CN=node' }]);
});

test('names a client by the mapping rules of the listener that it uses', { timeout: KEYS_TIMEOUT_MS }, async () => {
  const certificates = await TestCertificates.create();
  cleanUps.push(() => certificates.remove());
  const own = await certificates.issue('node');
  const { port, otherPort } = await start([
    'listener.security.protocol.map=CONTROLLER:SSL,OTHER:SSL',
    'ssl.client.auth=required',
    `ssl.keystore.location=${certificates.write('node.pem', own.key + own.certificate)}`,
    `ssl.truststore.location=${certificates.path('ca.crt')}`,
    'listener.name.other.ssl.principal.mapping.rules=RULE:^CN=(.*)$/partner-$1/',
    'super.users=User:CN=node',
    ACLS,
  ]);
  const source = new TlsSource(await certificates.files('node'), { reloaded: () => {}, refused: () => {} });
  cleanUps.push(() => source.close());
  const voteAt = async (at: number): Promise<number> =>
    (await (await client(at, new ChannelTls(source))).request('Vote', voteOf({ id: 3, epoch: EPOCH }))).errorCode;
  expect(await voteAt(port)).toBe(0);
  expect(await voteAt(otherPort)).toBe(CLUSTER_AUTHORIZATION_FAILED);
});

test('disconnects a client that announces an oversized request, and goes on serving', async () => {
  const { port, messages } = await start(OPEN);
  const socket: Socket = connect(port, '127.0.0.1', () => socket.write(Uint8Array.of(1, 0, 0, 1)));
  await once(socket.resume(), 'close');
  expect(messages).toContainEqual(expect.stringContaining('a request has 16777217 bytes'));
  expect(await heartbeatAt(port)).toBe(0);
});

test('tells a node that wants to become a stand-in whether its login has CLUSTER_ACTION', async () => {
  const responseWith = async (superUser: string): Promise<unknown> => {
    const { port, config } = await start([...WITH_PASSWORDS, `super.users=User:${superUser}`]);
    const addresses = [{ host: '127.0.0.1', port }];
    return (await askVoters({ config, clusterId: CLUSTER_ID, addresses, timeoutMs: TIMEOUT_MS }))[0];
  };
  expect(await responseWith('node')).toMatchObject({ kind: 'accepted', isStandIn: true });
  expect(await responseWith('admin')).toMatchObject({
    kind: 'rejected',
    message: expect.stringContaining('CLUSTER_ACTION'),
  });
});
