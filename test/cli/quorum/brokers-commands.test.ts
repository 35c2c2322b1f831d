/** `quorate brokers …`, and what the commands say about a failed log directory. */
import { beforeEach, describe, expect, test } from 'vitest';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import { brokerEpochOf, heartbeat, named } from '../../controller/requests.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { createTopic } from '../world-admin.ts';

let cluster: KafkaWorld;
beforeEach(() => {
  cluster = new KafkaWorld();
  createTopic(cluster.world, 'orders', [
    [1, 2],
    [2, 1],
    [2, 3],
  ]);
});

test.each([
  ['brokers describe 2', 'brokers describe --id 2'],
  ['brokers explain 2', 'brokers explain --id 2'],
  ['brokers unregister 2 --dry-run', 'brokers unregister --id 2 --dry-run'],
  ['partitions explain orders-1', 'partitions explain --topic orders --partition 1'],
])('%s is the same as %s', async (one, other) => {
  const outcome = await cluster.run(one);
  expect(outcome.exitCode).toBe(0);
  expect(await cluster.run(other)).toEqual(outcome);
});

test.each(['brokers describe', 'brokers unregister 1 --id 2', 'partitions explain --topic orders'])(
  'rejects %s, which does not name exactly one target',
  async (line) => expect((await cluster.run(line)).exitCode).toBe(2),
);

describe('a failed log directory', () => {
  beforeEach(() => {
    const { world } = cluster;
    cluster.setIsr('orders', 1, [2]);
    const topicId = world.state.topics.byName('orders')?.id ?? ZERO_UUID;
    const directories = [
      { directoryId: named('2a'), topics: [{ topicId, partitions: [0, 1] }] },
      { directoryId: named('2b'), topics: [{ topicId, partitions: [2] }] },
    ];
    world.run({ kind: 'AssignReplicasToDirs', brokerId: 2, brokerEpoch: brokerEpochOf(world, 2), directories });
    world.run(heartbeat(world, 2, { offlineLogDirs: [named('2a')] }));
  });

  test('is reported by cluster health, with the steps to repair it', async () => {
    const { problems } = JSON.parse((await cluster.run('cluster health --json')).out);
    expect(problems).toContainEqual({
      code: 'log-directory-failed',
      message: expect.stringMatching(/^broker 2 has a failed log directory with 2 replicas: .* repair the disk/),
    });
  });

  test('appears only in the explanation of its own broker', async () => {
    const { out } = await cluster.run('brokers explain 2');
    expect(out).toMatch(/^Broker 2 serves only in part.*\nWhy: +A log directory has failed, with 2 replicas in it/);
    expect((await cluster.run('brokers explain 1')).out).toMatch(/^Broker 1 serves: /);
  });

  test('is named as the thing to repair when a partition is explained', async () => {
    expect((await cluster.run('partitions explain orders-0')).out).toContain(
      'What helps: For broker 2: find the directory',
    );
    expect((await cluster.run('partitions explain orders-1')).out).toContain('What helps: Repair the disk of broker 2');
  });

  test('is given as the reason for fencing a broker that has no other directory', async () => {
    cluster.world.run(heartbeat(cluster.world, 2, { offlineLogDirs: [named('2a'), named('2b')] }));
    const { out } = await cluster.run('brokers explain 2');
    expect(out).toContain('All of its log directories are offline');
    expect(out).toContain('repair the disk');
    expect(out).not.toContain('next heartbeat');
  });
});
