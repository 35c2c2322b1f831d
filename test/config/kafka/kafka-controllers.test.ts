/** Controllers as Kafka's files describe them: what is bound, what is published, and under which names. */
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import type { NodeConfig } from '../../../src/config/config.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';

const KAFKA = [
  'process.roles=controller',
  'node.id=1',
  'listeners=CONTROLLER://127.0.0.1:9093',
  'controller.listener.names=CONTROLLER',
  'log.dirs=data/1',
];

function node(lines: readonly string[], hostname = 'this-machine'): NodeConfig {
  return nodeConfig(parseConfig('controller.properties', lines.join('\n'), { hostname, environment: {} }).config, null);
}
const both = (host: string, port = 9093) => ['QUORATE', 'CONTROLLER'].map((name) => ({ name, host, port }));

test("publishes the port of Kafka's default controller.properties under both listener names", () => {
  const config = node([...KAFKA, 'controller.quorum.bootstrap.servers=127.0.0.1:9093,other:9093']);
  expect(config).toMatchObject({
    nodeId: 1,
    dir: resolve('data/1'),
    kafkaListenerName: 'CONTROLLER',
    bootstrapServers: [{ host: 'other', port: 9093 }],
  });
  expect(config.ports).toMatchObject([{ host: '127.0.0.1', port: 9093, names: ['QUORATE', 'CONTROLLER'] }]);
  expect(config.endpoints).toEqual(both('127.0.0.1'));
});

test('gives each voter both listener names at its one address', () => {
  const config = node([...KAFKA, 'controller.quorum.voters=1@127.0.0.1:9093,2@c2:9093']);
  expect(config.controllers).toEqual([
    { id: 1, endpoints: both('127.0.0.1') },
    { id: 2, endpoints: both('c2') },
  ]);
});

test('a controller that binds every interface takes its full host name from the bootstrap servers', () => {
  const [roles = '', id = '', , ...rest] = KAFKA;
  const wildcard = [roles, id, 'listeners=CONTROLLER://:9093', ...rest];
  const servers = 'controller.quorum.bootstrap.servers=kafka-1.ctl.svc:9093,kafka-10.ctl.svc:9093';
  expect(node([...wildcard, servers], 'kafka-1').endpoints).toEqual(both('kafka-1.ctl.svc'));
  expect(node([...wildcard, servers], 'kafka-2').endpoints).toEqual(both('kafka-2'));
  const voters = 'controller.quorum.voters=1@c1:9093';
  expect(node([...wildcard, voters]).endpoints).toEqual(both('c1'));
});

test('the voter list overrides the advertised address, as in Kafka', () => {
  const shipped = (id: number) => [
    'process.roles=controller',
    `node.id=${id}`,
    'controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093',
    'listeners=CONTROLLER://:9093',
    'advertised.listeners=CONTROLLER://localhost:9093',
    'controller.listener.names=CONTROLLER',
    'log.dirs=/x',
  ];
  expect(node(shipped(1)).endpoints).toEqual(both('c1'));
  expect(node(shipped(2)).endpoints).toEqual(both('c2'));
  const { warnings } = parseConfig('controller.properties', shipped(1).join('\n'));
  expect(warnings).toEqual([
    'controller.properties:5:22 advertised.listeners: names localhost:9093, but controller.quorum.voters has c1:9093 for this node: others connect to c1:9093',
  ]);
});

test('warns about an advertised address that other machines cannot reach', () => {
  const own = [
    'controller.quorum.bootstrap.servers=c1:9093,c2:9093',
    'advertised.listeners=CONTROLLER://localhost:9093',
  ];
  const { warnings } = parseConfig('controller.properties', [...KAFKA, ...own].join('\n'));
  expect(warnings).toEqual([
    "controller.properties:7:22 advertised.listeners: names localhost:9093, which other machines cannot reach; use this machine's host name",
  ]);
});

test('the advertised address overrides a voter list that has only local addresses', () => {
  const own = ['controller.quorum.voters=1@localhost:9093', 'advertised.listeners=CONTROLLER://c1:9093'];
  expect(node([...KAFKA, ...own]).endpoints).toEqual(both('c1'));
});

test('accepts the older name of the secret key for delegation tokens', () => {
  const older = 'delegation.token.master.key=old';
  expect(node([...KAFKA, older]).security.tokenSecretKey).toBe('old');
  expect(node([...KAFKA, older, 'delegation.token.secret.key=new']).security.tokenSecretKey).toBe('new');
});

test('with several listeners, Kafka brokers look up the first of controller.listener.names', () => {
  const config = node([
    'process.roles=controller',
    'node.id=1',
    'listeners=Second://c1:9094,first://c1:9093',
    'controller.listener.names=FIRST,SECOND',
    'log.dirs=/x',
  ]);
  expect(config.kafkaListenerName).toBe('FIRST');
  expect(config.ports.map(({ port, names }) => [port, names])).toEqual([
    [9093, ['QUORATE', 'FIRST']],
    [9094, ['SECOND']],
  ]);
});

test('reads delete.topic.enable and unclean.leader.election.enable', () => {
  const config = node([...KAFKA, 'delete.topic.enable=false', 'unclean.leader.election.enable=true']);
  expect(config.defaults).toMatchObject({ deleteTopicEnable: false, uncleanLeaderElection: true });
});

test('a port takes its TLS settings from its listener', () => {
  const { ports, security } = node([
    ...KAFKA,
    'listener.security.protocol.map=CONTROLLER:SSL',
    'listener.name.controller.ssl.keystore.type=PEM',
    'listener.name.controller.ssl.keystore.location=/certs/one.pem',
  ]);
  expect(ports).toMatchObject([{ security: { protocol: 'tls', certificateFile: '/certs/one.pem' } }]);
  expect(security.listeners.QUORATE).toEqual(ports[0]?.security);
});

test('Kafka brokers look up the listener QUORATE if cluster.yaml names no other', () => {
  const text = 'controllers: [{id: 1, dir: d, listeners: {QUORATE: "127.0.0.1:19091"}}]';
  // The only controller need not be named.
  const { kafkaListenerName, endpoints } = nodeConfig(parseConfig('cluster.yaml', text).config, null);
  expect(kafkaListenerName).toBe('QUORATE');
  expect(endpoints).toEqual([{ name: 'QUORATE', host: '127.0.0.1', port: 19_091 }]);
});

test('each port in cluster.yaml can have its own security settings', () => {
  const text = `
controllers: [{id: 1, dir: d, listeners: {QUORATE: "h:1", KAFKA: "h:2", OTHER: "h:3"}}]
security:
  listeners:
    QUORATE: {protocol: tls, certificateFile: /a.crt, keyFile: /a.key}
    KAFKA: {protocol: plaintext}
`;
  const { ports } = nodeConfig(parseConfig('cluster.yaml', text).config, 1);
  expect(ports.map(({ names, security }) => [...names, security.protocol])).toEqual([
    ['QUORATE', 'tls'],
    ['KAFKA', 'plaintext'],
    ['OTHER', 'tls'],
  ]);
});
