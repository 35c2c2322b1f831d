/** The console's move of one partition, on three Kafka brokers. The topic `t` has 10 GiB on broker 1. */
import { expect, test } from 'vitest';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { ChangeContext } from '../../../src/server/console/change-context.ts';
import { movePartition } from '../../../src/server/console/maintenance/partition-move.ts';
import { createTopic, WorldAdmin } from '../../cli/world-admin.ts';
import { heartbeat, startKafkaBroker } from '../../controller/requests.ts';
import { activeWorld } from '../../controller/world.ts';
import { diskReport } from '../../fixtures/disks.ts';

function cluster() {
  const world = activeWorld();
  for (const id of [1, 2, 3]) startKafkaBroker(world, id);
  createTopic(world, 't', [[1]]);
  const admin = new WorldAdmin(world);
  const node = {
    driver: { inspect: () => ({ state: world.state }) },
    config: { defaults: {} },
    metrics: { survey: { minimums: () => ({ byBroker: new Map(), highest: 1 }) } },
  };
  const context = {
    client: { node },
    execute: (command: Command) => admin.execute(command),
    disksOf: async () => [diskReport(1, 50, { 't-0': 10 }), diskReport(2, 15)],
    line: () => '',
  } as unknown as ChangeContext;
  const moveTo = (brokerId: number, dryRun: boolean) =>
    movePartition({ kind: 'move-partition', topic: 't', partition: 0, replicas: [brokerId], dryRun }, context);
  return { world, moveTo };
}

test.each([true, false])('is refused if the copy does not fit (dry run: %s)', async (dryRun) => {
  const { world, moveTo } = cluster();
  await expect(moveTo(2, dryRun)).rejects.toThrow('does not fit: broker 2 lacks 5.0 GiB');
  expect(world.state.partitions.assignedTo(2)).toBe(0);
});

test('warns of a broker that is fenced, and whose free space is not known', async () => {
  const { world, moveTo } = cluster();
  world.run(heartbeat(world, 3, { wantFence: true }));
  expect((await moveTo(3, false)).message).toMatch(
    /broker 3 is fenced.*not checked against the free space of broker 3/,
  );
  expect(world.state.partitions.assignedTo(3)).toBe(1);
});
