/** An unclean election for which the command asks the brokers itself. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { LogEndResult } from '../../../src/metadata/partitions/log-end.ts';
import { heartbeat } from '../../controller/requests.ts';
import { logFrom, logTo } from '../../fixtures/reported-logs.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { createTopic } from '../world-admin.ts';

const dir = scratchForEachTest();

test.each<[string, LogEndResult, LogEndResult, number]>([
  ['a log that continues that of the first replica', logTo(50), logFrom(0, { 0: 50, 1: 60 }), 3],
  ['the first replica if it has deleted what a longer log has', logFrom(105), logTo(120), 2],
  ['the first replica if it does not report', { reason: 'it timed out', isPermanent: false }, logTo(120), 2],
])('the command elects %s', async (_, first, second, leader) => {
  const cluster = new KafkaWorld();
  createTopic(cluster.world, 'orders', [[1, 2, 3]]);
  cluster.setIsr('orders', 0, [1]);
  cluster.world.run(heartbeat(cluster.world, 1, { wantFence: true }));
  cluster.logOf = (brokerId) => (brokerId === 2 ? first : second);
  const file = join(dir, 'client.properties');
  writeFileSync(file, 'security.protocol=PLAINTEXT\n');
  await cluster.run(
    `partitions elect --type unclean --topic orders --partition 0 --yes --broker-command-config ${file}`,
  );
  expect((await cluster.run('topics describe --topic orders')).out).toContain(`Leader: ${leader}`);
});
