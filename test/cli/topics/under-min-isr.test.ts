import { expect, test } from 'vitest';
import { KafkaWorld } from '../kafka-world.ts';
import { createTopic } from '../world-admin.ts';

test('lists a partition as under its minimum only if the brokers refuse writes to it', async () => {
  const cluster = new KafkaWorld();
  cluster.settingsOf = () => ({ 'min.insync.replicas': '2' });
  createTopic(cluster.world, 'orders', [[1, 2]]);
  createTopic(cluster.world, 'lone', [[2]]);
  const listed = async (): Promise<readonly string[]> =>
    (await cluster.run('topics describe --under-min-isr-partitions')).out.match(/Topic: \w+/g) ?? [];
  expect(await listed()).toEqual([]);
  cluster.setIsr('orders', 0, [1]);
  expect(await listed()).toEqual(['Topic: orders']);
});
