/** A real broker with a controller that uses mtls: checks the rights of clients of Kafka's protocol. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { TestCertificates } from '../../net/tls/test-certificates.ts';
import { readInGroup } from './group-reader.ts';
import { createTopic, newProducer, send, withClient } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

describe.skipIf(kafkaProblem() !== null)('a real broker on a controller with mtls', () => {
  let certificates: TestCertificates;
  let cluster: KafkaProcesses;

  beforeAll(async () => {
    certificates = await TestCertificates.create();
    const QUORATE = { protocol: 'mtls', ...(await certificates.files('controller-1')) };
    const roles = { controller: ['User:controller-*'], broker: ['User:broker-{brokerId}'], admin: ['User:ANONYMOUS'] };
    cluster = await KafkaProcesses.startSecured(JSON.stringify({ listeners: { QUORATE }, roles }));
    await cluster.startBroker(101, { properties: await secured('broker-101') });
  }, 180_000);
  afterAll(async () => {
    await cluster?.destroy();
    certificates?.remove();
  });

  /** The settings of a broker that uses this certificate for controllers. */
  async function secured(name: string): Promise<readonly string[]> {
    const { certificate, key } = await certificates.issue(name);
    return [
      'listener.security.protocol.map=CONTROLLER:SSL,PLAINTEXT:PLAINTEXT',
      'ssl.keystore.type=PEM',
      `ssl.keystore.location=${certificates.write(`${name}.pem`, key + certificate)}`,
      'ssl.truststore.type=PEM',
      `ssl.truststore.location=${certificates.path('ca.crt')}`,
      'offsets.topic.replication.factor=1',
      'transaction.state.log.replication.factor=1',
    ];
  }

  const refusals = (): string[] =>
    cluster
      .log('controller-1')
      .split('\n')
      .filter((line) => line.includes('access-refused'));

  test('serves topics, a producer and a consumer group with its own certificate', async () => {
    await createTopic(cluster.brokers, 'orders', 1, 1);
    await cluster.untilBrokersHave('orders');
    await withClient(newProducer(cluster.brokers, { idempotent: true }), (producer) =>
      send(producer, 'orders', ['one']),
    );
    expect(await readInGroup(cluster.brokers, 'readers', 'orders', 1)).toEqual(['one']);
    expect(refusals()).toEqual([]);
  }, 180_000);

  test("cannot register with another broker's certificate, which the controller logs once", async () => {
    await cluster.launchBroker(102, { properties: await secured('broker-103') });
    const refused = 'returned error CLUSTER_AUTHORIZATION_FAILED';
    await until(() => cluster.log('broker-102').split(refused).length > 3, 'three refusals', 90_000);
    expect(refusals()).toEqual([expect.stringContaining('may act only for broker 103, not for broker 102')]);
    expect(cluster.isRunning('broker-101')).toBe(true);
  }, 180_000);
});
