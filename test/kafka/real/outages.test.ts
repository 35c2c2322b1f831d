/** Real brokers under load while brokers and controllers are killed, stopped and paused. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { pause, until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { expectNumbers, NumberedLoad } from './numbered-load.ts';

const BROKERS = [101, 102, 103];
const NAMES = BROKERS.map((id) => `broker-${id}`);

describe.skipIf(kafkaProblem() !== null)('real brokers of 4.4.0 and 3.9.2 under load', () => {
  let cluster: KafkaProcesses;
  let load: NumberedLoad;

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(3, ['default.replication.factor=3', 'min.insync.replicas=2']);
    const properties = ['min.insync.replicas=2'];
    const [first = 0, second = 0, third = 0] = BROKERS;
    await Promise.all([
      cluster.startBroker(first, { properties }),
      cluster.startBroker(second, { properties, version: '3.9.2' }),
      cluster.startBroker(third, { properties, discovery: 'voters' }),
    ]);
    await cluster.createTopic('load', 6);
    load = new NumberedLoad(cluster.brokers, 'load', 6);
    await load.goesOn();
  }, 240_000);
  afterAll(async () => {
    await load?.stop();
    await cluster?.destroy();
  });

  const fullIsrs = (): Promise<void> =>
    until(
      async () => {
        const topics = await cluster.describeTopics(['load']);
        return topics.every(({ partitions }) => partitions.every(({ leader, isr }) => leader >= 0 && isr.length === 3));
      },
      'full ISRs',
      120_000,
    );

  test("a killed broker's partitions get new leaders, and it rejoins their ISRs after a restart", async () => {
    await cluster.kill('broker-101');
    await load.goesOn();
    await cluster.startBroker(101);
    await fullIsrs();
  });

  test('brokers follow the new active controller after each of five kills', async () => {
    for (let i = 0; i < 5; i++) {
      const active = await cluster.activeController();
      await cluster.kill(`controller-${active}`);
      await load.goesOn(200);
      await cluster.createTopic(`while-${i}`);
      cluster.startController(active);
    }
    await fullIsrs();
  });

  test('brokers keep serving while all controllers are down for 30 s, and reconnect afterwards', async () => {
    await Promise.all(cluster.controllerIds.map((id) => cluster.kill(`controller-${id}`, 'SIGTERM')));
    await pause(30_000);
    for (const id of cluster.controllerIds) cluster.startController(id);
    await cluster.createTopic('after-the-outage');
    await load.goesOn();
    await fullIsrs();
  });

  test('an active controller that pauses for 20 s is replaced, and then follows the new one', async () => {
    const active = await cluster.activeController();
    cluster.signal(`controller-${active}`, 'SIGSTOP');
    await cluster.createTopic('during-the-pause');
    await pause(20_000);
    cluster.signal(`controller-${active}`, 'SIGCONT');
    await load.goesOn();
    await fullIsrs();
  });

  test('after all outages, no acknowledged message is lost and no broker has exited', async () => {
    await load.stop();
    const acknowledged = load.acknowledged();
    expect(acknowledged.size).toBeGreaterThan(2000);
    await expectNumbers(cluster.brokers, 'load', acknowledged);
    expect(NAMES.filter((name) => !cluster.isRunning(name))).toEqual([]);
    expect(NAMES.filter((name) => /FATAL|Exiting Kafka/.test(cluster.log(name)))).toEqual([]);
  });
});
