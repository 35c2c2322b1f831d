/** Every query and the probe at real brokers, with TLS and each kind of login. */

import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { SASL_MECHANISMS, type SaslMechanism } from '../../../src/base/sasl.ts';
import type { BrokerLogin } from '../../../src/brokers/broker-login.ts';
import { BrokerQueries } from '../../../src/brokers/broker-queries.ts';
import { probePort } from '../../../src/brokers/probe/probe-port.ts';
import { type Address, parseAddress } from '../../../src/config/address.ts';
import { KAFKA_VERSION, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { TIMEOUT_MS, until } from '../../e2e/until.ts';
import { logTo } from '../../fixtures/reported-logs.ts';
import { TestCertificates } from '../../net/tls/test-certificates.ts';
import { createTopic, newProducer, send, withClient } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const BROKER = 101;
const host = '127.0.0.1';

describe.skipIf(kafkaProblem() !== null).each([KAFKA_VERSION, '3.9.2'])('a broker of %s', (version) => {
  const queries = new BrokerQueries();
  let certificates: TestCertificates;
  let cluster: KafkaProcesses;
  let withCertificate: BrokerLogin;
  let passwordPort = 0;
  let certificatePort = 0;

  beforeAll(async () => {
    certificates = await TestCertificates.create();
    const { certificate, key } = await certificates.issue('broker');
    [passwordPort = 0, certificatePort = 0] = await freePorts(2);
    const users = [256, 512].flatMap((bits) => ['--add-scram', `SCRAM-SHA-${bits}=[name=alice,password=of-alice]`]);
    cluster = await KafkaProcesses.start(1, [], 'quorate', users);
    await cluster.startBroker(BROKER, {
      version,
      logDirs: 2,
      listeners: [`SASL_SSL://${host}:${passwordPort}`, `SSL://${host}:${certificatePort}`],
      properties: [
        'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,SSL:SSL',
        ...['ssl.keystore.type=PEM', `ssl.keystore.location=${certificates.write('broker.pem', key + certificate)}`],
        ...['ssl.truststore.type=PEM', `ssl.truststore.location=${certificates.path('ca.crt')}`],
        'listener.name.ssl.ssl.client.auth=required',
        `sasl.enabled.mechanisms=${SASL_MECHANISMS.join(',')}`,
        `listener.name.sasl_ssl.plain.sasl.jaas.config=${PLAIN} user_alice="of-alice";`,
        `listener.name.sasl_ssl.scram-sha-256.sasl.jaas.config=${SCRAM};`,
        `listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=${SCRAM};`,
        'log.retention.ms=123456789',
      ],
    });
    const context = { ca: readFileSync(certificates.path('ca.crt'), 'utf8'), cert: certificate, key };
    const brokers = [{ id: BROKER, host, port: certificatePort }];
    withCertificate = { brokers, tls: { context, checksHostName: true }, users: [] };
    await createTopic(cluster.brokers, 'orders', 1, 1);
    await cluster.untilBrokersHave('orders');
    await withClient(newProducer(cluster.brokers), (producer) => send(producer, 'orders', ['one', 'two']));
    // The first handshakes of a JVM on a busy machine can take longer than a query may.
    for (const login of [withCertificate, withPassword('SCRAM-SHA-512')])
      await until(async () => (await queries.ask(login, 'diskReports', null)).length > 0, 'the first response');
  }, 180_000);
  afterAll(async () => {
    await cluster?.destroy();
    certificates?.remove();
  });

  function withPassword(mechanism: SaslMechanism, password = 'of-alice'): BrokerLogin {
    const brokers = [{ id: BROKER, host, port: passwordPort }];
    return { brokers, tls: withCertificate.tls, users: [{ mechanism, name: 'alice', password }] };
  }

  test.each([...SASL_MECHANISMS, 'a certificate'] as const)('responds to every query with %s', async (kind) => {
    const login = kind === 'a certificate' ? withCertificate : withPassword(kind);
    const place = { topic: 'orders', partition: 0 };
    const hosted = await queries.ask(login, 'hostedReplicas', null);
    expect(hosted).toEqual([{ ...place, topicId: expect.any(String) }]);
    const requested = { ...place, topicId: must(hosted[0]?.topicId, 'the topic has an id') };
    expect(await queries.ask(login, 'logEnds', [{ ...requested, leaderEpoch: 0 }])).toEqual([logTo(2)]);
    expect(await queries.ask(login, 'logEnds', [{ ...requested, leaderEpoch: 1 }])).toEqual([
      { reason: 'the broker has not loaded this metadata yet', isPermanent: false },
    ]);

    const resources = ['orders', 'unknown'].map((resourceName) => ({ resourceType: 'TOPIC', resourceName }) as const);
    expect(await queries.ask(login, 'configs', { resources, names: ['retention.ms'] })).toMatchObject([
      { brokerId: BROKER, resources: [[{ value: '123456789', source: 'STATIC_BROKER_CONFIG', type: 'LONG' }], []] },
    ]);

    const [bytes] = await queries.ask(login, 'replicaSizes', [{ ...place, brokerId: BROKER }]);
    expect(bytes).toBeGreaterThan(0);
    expect((await queries.ask(login, 'disks', null)).replicas).toContainEqual(
      expect.objectContaining({ ...place, bytes }),
    );
    const [report] = await queries.ask(login, 'diskReports', null);
    expect(report?.replicas.get('orders-0')?.bytes).toBe(bytes);
    expect(report?.directories.map(({ freeBytes, totalBytes }) => freeBytes < totalBytes)).toEqual([true, true]);
    const partial = (...names: string[]) => queries.ask(login, 'partialReport', new Set(names));
    expect((await partial('orders-0', 'unknown-0')).replicas).toEqual(report?.replicas);
    expect((await partial('orders-1')).directories).toMatchObject([{ replicas: 0 }, { replicas: 0 }]);
  });

  test.each(SASL_MECHANISMS)('rejects a wrong password with %s', async (mechanism) => {
    const asked = queries.ask(withPassword(mechanism, 'wrong'), 'diskReports', null);
    await expect(asked).rejects.toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
  });

  test('is recognised at each of its ports, and its controller is not taken for it', async () => {
    const kindAt = async (address: Address | null, hasTls: boolean): Promise<string> =>
      (await probePort(must(address, 'a valid address'), { hasTls, timeoutMs: TIMEOUT_MS })).kind;
    expect(await kindAt(parseAddress(cluster.brokers[0] ?? ''), false)).toBe('broker');
    expect(await kindAt({ host, port: passwordPort }, true)).toBe('broker');
    expect(await kindAt({ host, port: passwordPort }, false)).toBe('tls-expected');
    expect(await kindAt({ host, port: certificatePort }, true)).toBe('tls-rejected');
    expect(await kindAt(parseAddress(cluster.controllers), false)).toBe('controller');
  });
});
