/** Tests `brokers explain`, `partitions explain` and the warnings of elections against the real controller logic. */
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { heartbeat, newIsr, topic } from '../../controller/requests.ts';
import type { World } from '../../controller/world.ts';
import { runOn } from '../fake-admin.ts';
import { goldenTranscripts } from '../golden-transcripts.ts';
import { run } from '../run-in-process.ts';
import { createTopic, WorldAdmin, worldWith } from '../world-admin.ts';

let world: World;
beforeEach(() => {
  world = worldWith([null, null, null, null]);
  createTopic(world, 'orders', [
    [1, 2, 3],
    [2, 1, 4],
  ]);
  // Broker 3 falls behind on orders-0, then brokers 1 and 2 are lost.
  const isr = [1, 2].map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
  world.run(newIsr(world, 1, 'orders', 0, { isr }));
  for (let ms = 0; ms < 12_000; ms += 4_000) {
    for (const id of [3, 4]) world.run(heartbeat(world, id));
    world.nowMs += 4_000;
    while (world.tick() !== null);
  }
});

describe('transcripts of the explain commands', () => {
  goldenTranscripts(
    join(import.meta.dirname, '..', 'golden', 'explain.txt'),
    () => '{tmp}',
    () => ({ openAdmin: async () => new WorldAdmin(world) }),
  );
});

test('an unclean election at a terminal warns of data loss, and changes nothing if declined', async () => {
  const before = world.endOffset;
  const { exitCode, err } = await run(
    ['partitions', 'elect', '--type', 'unclean', '--topic', 'orders', '--partition', '0', '--bootstrap-server', 'x:1'],
    { openAdmin: async () => new WorldAdmin(world), inputs: 'n' },
  );
  expect(exitCode).toBe(2);
  expect(err).toContain('orders-0: Broker 3 would lead. Committed records that it lacks would be lost permanently');
  expect(err).toContain('This cannot be undone. Go on? [y/N]');
  expect(world.endOffset).toBe(before);
});

test('an unclean election of all partitions without a terminal names those that lose records', async () => {
  const { err } = await runOn(new WorldAdmin(world), 'partitions elect --type unclean --all');
  expect(err).toContain('orders-0: Broker 3 would lead. Committed records that it lacks would be lost permanently');
  expect(err).not.toContain('orders-1');
});

test('explain names a min.insync.replicas that exceeds the number of replicas', async () => {
  const assignments = [{ partition: 0, replicas: [3, 4] }];
  const configs = [{ name: 'min.insync.replicas', value: '9' }];
  world.run({ kind: 'CreateTopics', topics: [topic('strict', { assignments, configs })], validateOnly: false });
  const { out } = await runOn(new WorldAdmin(world), 'partitions explain strict-0');
  expect(out).toContain('min.insync.replicas is 9');
  expect(out).toContain('Give it more replicas, or lower min.insync.replicas.');
});
