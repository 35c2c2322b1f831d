import { describe, expect, test } from 'vitest';
import { type KafkaBroker, readKafkaBroker } from '../../../src/config/kafka/kafka-broker.ts';
import { brokerValues } from '../broker-values.ts';

const COMBINED = [
  'process.roles=broker,controller',
  'node.id=1',
  'controller.quorum.voters=1@c1:9093,2@c2:9093',
  'listeners=PLAINTEXT://:9092,CONTROLLER://:9093,SSL://[::1]:9094',
  'advertised.listeners=PLAINTEXT://c1:9092,CONTROLLER://c1:9093,SSL://c1:9094',
  'controller.listener.names=CONTROLLER',
  'log.dirs=data/a,/b',
  'listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL',
];

function read(lines: readonly string[], environment: Readonly<Record<string, string>> = {}): KafkaBroker | null {
  const text = lines.join('\n');
  return readKafkaBroker('/etc/kafka/server.properties', Buffer.from(text, 'latin1'), text, {
    hostname: 'c1',
    environment,
    workingDirectory: '/etc/kafka',
  });
}

describe('the broker in a server.properties', () => {
  test('on a combined node, runs only as a broker and connects to the controllers', () => {
    const broker = read(COMBINED);
    expect(broker).toMatchObject({
      nodeId: 1,
      hasController: true,
      dirs: ['/etc/kafka/data/a', '/b'],
      listeners: [
        { host: '', port: 9092 },
        { host: '::1', port: 9094 },
      ],
    });
    expect(brokerValues(broker)).toEqual({
      'process.roles': 'broker',
      'node.id': '1',
      'replica.fetch.backoff.ms': '200',
      'controller.quorum.voters': '',
      'controller.quorum.bootstrap.servers': 'c1:9093,c2:9093',
      listeners: 'PLAINTEXT://:9092,SSL://[::1]:9094',
      'advertised.listeners': 'PLAINTEXT://c1:9092,SSL://c1:9094',
      'controller.listener.names': 'CONTROLLER',
      'log.dirs': '/etc/kafka/data/a,/b',
      'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL',
    });
  });

  test('keeps the backoff for followers that the file sets', () => {
    expect(brokerValues(read([...COMBINED, 'replica.fetch.backoff.ms=1000']))['replica.fetch.backoff.ms']).toBe('1000');
  });

  test('keeps the other values of the file, whatever its last line is', () => {
    const secret = 'ssl.key.password=p\\u00e4\u00df=\\\\#';
    expect(brokerValues(read([...COMBINED, secret]))['ssl.key.password']).toBe('p\u00e4\u00df=\\#');
    expect(brokerValues(read([...COMBINED, 'ssl.cipher.suites=a,\\']))['process.roles']).toBe('broker');
  });

  test('on a broker-only node, has only its directories rewritten', () => {
    const broker = read([
      'process.roles=broker',
      'node.id=7',
      'log.dir=x',
      'metadata.log.dir=/m',
      'controller.listener.names=CONTROLLER',
      'controller.quorum.bootstrap.servers=c1:9093',
    ]);
    expect(broker).toMatchObject({
      hasController: false,
      dirs: ['/m', '/etc/kafka/x'],
      listeners: [{ host: '', port: 9092 }],
    });
    expect(brokerValues(broker)).toMatchObject({ 'log.dirs': '/etc/kafka/x', 'metadata.log.dir': '/m' });
    expect(brokerValues(broker)['controller.quorum.voters']).toBeUndefined();
  });

  test('takes environment variables in preference to the file', () => {
    const broker = read(COMBINED, { QUORATE_NODE_ID: '2', QUORATE_LOG_DIRS: '/elsewhere' });
    expect(broker).toMatchObject({ nodeId: 2, dirs: ['/elsewhere'] });
    expect(brokerValues(broker)).toMatchObject({ 'node.id': '2', 'log.dirs': '/elsewhere' });
  });

  test("is absent from a controller's file, and is rejected if it has no listener", () => {
    expect(read(['process.roles=controller', 'node.id=1'])).toBeNull();
    const lines = COMBINED.map((line) => line.replace(/^listeners=.*/, 'listeners=CONTROLLER://:9093'));
    expect(() => read(lines)).toThrow('server.properties:4:11 listeners: has no listener for the broker');
  });
});
