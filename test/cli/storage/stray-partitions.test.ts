import { mkdirSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { StrayScan } from '../../../src/node/broker-data/stray-scan.ts';
import { scratchForEachTest } from '../../fixtures/scratch.ts';
import { KafkaWorld } from '../kafka-world.ts';

const dir = scratchForEachTest();

async function healthAfter(scan: StrayScan, nowMs: number, cluster = new KafkaWorld()): Promise<string> {
  await scan.tick(nowMs, 1);
  const report = { nodeId: 2, hasBroker: true, isOverloaded: false, disks: [], brokers: [] };
  cluster.world.run({ kind: 'ReportNode', ...report, ...(scan.found && { strayPartitions: scan.found }) });
  return (await cluster.run('cluster health')).out.replace(/\s+/g, ' ');
}

test('health names the partitions in stray folders until they are removed', async () => {
  const strays = Array.from({ length: 12 }, (_, index) => join(dir, `my.orders-${index}.4be0c1-stray`));
  for (const path of [...strays, join(dir, 'a-1.b-stray-0'), join(dir, 'old-0.4be0c1-delete')]) mkdirSync(path);
  const [cluster, log] = [new KafkaWorld(), vi.fn()];
  const scan = new StrayScan([join(dir, 'failed'), dir], log, () => true);
  expect(await healthAfter(scan, 0, cluster)).toMatch(/broker 2 .* 12 partitions in .*: my.orders-0, .* and 2 more/);
  for (const path of strays) rmdirSync(path);
  expect(await healthAfter(scan, 60_000, cluster)).not.toContain('stray');
  expect(log).toHaveBeenCalledOnce();
});

test('health says that no topic needs the stray folders only if all are of deleted topics', async () => {
  for (const topicId of ['a', 'b']) {
    mkdirSync(join(dir, `orders-0.${topicId}-stray`));
    writeFileSync(join(dir, `orders-0.${topicId}-stray`, 'partition.metadata'), `version: 0\ntopic_id: ${topicId}`);
  }
  const deleted = new Set(['a']);
  const scan = new StrayScan([dir], vi.fn(), (topicId) => deleted.has(topicId));
  expect(await healthAfter(scan, 0)).toContain('Before you remove them');
  deleted.add('b');
  expect(await healthAfter(scan, 1)).toContain('old copies of orders-0. That is normal, and no topic needs them');
  expect(await healthAfter(scan, 1)).toContain('that frees nothing until you also run quorate topics purge');
});
