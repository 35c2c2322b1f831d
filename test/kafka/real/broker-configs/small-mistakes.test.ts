/** Mistakes after which a real broker runs, but does not serve. */
import { describe, expect, test } from 'vitest';
import { KAFKA_VERSION, kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { until } from '../../../e2e/until.ts';
import { SingleNode } from './single-node.ts';

describe.skipIf(kafkaProblem() !== null)('a real broker', () => {
  test.each([KAFKA_VERSION, '3.9.2'])(
    'of Kafka %s that is unregistered is restarted if it has replicas',
    async (version) => {
      const node = await SingleNode.create(version);
      const run = async (line: string): Promise<void> =>
        expect(await node.quorate(line)).toMatchObject({ exitCode: 0 });
      await run('topics create --topic orders');
      await run('brokers unregister 1 --yes');
      await node.untilLogged('kafka-broker-ready', 2);
      await expect.poll(async () => (await node.quorate('cluster health')).exitCode, { timeout: 30_000 }).toBe(0);

      await run('topics delete --topic orders --yes');
      await run('brokers unregister 1 --yes');
      node.log = '';
      await until(() => node.log.includes('STALE_BROKER_EPOCH'), 'a rejected heartbeat');
      await node.stop();
      expect(node.log).toContain('ended with exit code 143');
      expect(node.log).not.toMatch(/kafka-broker-(unregistered|started|killed)/);
    },
  );

  test('at its limit of connections is healthy again after the command that health shows', async () => {
    const node = await SingleNode.create(KAFKA_VERSION);
    const health = async (): Promise<string> => (await node.quorate('cluster health')).out;
    // A listener that has never worked raises no alarm.
    await until(async () => /Listeners: +2 working/.test(await health()), 'the first check of the listeners');
    await node.quorate('configs alter --broker-defaults --add-config max.connections=1');
    const advice = /its limit max.connections=1\. To lift that, run `quorate ([^`]+)`/;
    let output = '';
    await until(
      async () => {
        output = await health();
        return advice.test(output);
      },
      'the advice',
      120_000,
    );
    console.info(output);
    expect(await node.quorate(advice.exec(output)?.[1] ?? '')).toMatchObject({ exitCode: 0 });
    await expect.poll(health, { timeout: 60_000, interval: 1_000 }).toMatch(/Healthy: +yes/);
  });
});
