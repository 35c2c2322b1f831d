/** A command whose file has the id of another cluster changes nothing. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';
import { LocalCluster, newUuid } from '../../src/index.ts';
import { otherClusterRefusal } from '../../src/schema/request-context.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';

const dir = scratchForEachTest();

test('refuses the file of another cluster, and accepts the same addresses with the right id', async () => {
  const cluster = await LocalCluster.start();
  onTestFinished(() => cluster.stop());
  const { clusterId } = await cluster.admin.describeQuorum();
  const run = (id: string, line: string): Promise<unknown> => {
    const controllers = cluster.bootstrap.map((QUORATE, at) => ({ id: at + 1, dir: `${at}`, listeners: { QUORATE } }));
    writeFileSync(join(dir, 'cluster.yaml'), JSON.stringify({ clusterId: id, controllers }));
    return promisify(execFile)('bin/quorate', [...line.split(' '), '-c', join(dir, 'cluster.yaml')]);
  };
  const quotas = async (): Promise<number> =>
    (await cluster.admin.execute({ kind: 'DescribeClientQuotas', filter: { parts: [], strict: false } })).entries
      .length;
  const change = 'quotas alter --user alice --add-config producer_byte_rate=1';
  const other = newUuid();
  const stderr = expect.stringContaining(
    `belong to cluster ${clusterId}, but the client's configuration is for cluster ${other}`,
  );
  for (const line of [change, 'quorum transfer-leader', 'cluster health'])
    await expect(run(other, line), line).rejects.toMatchObject({ stderr });
  expect(await quotas()).toBe(0);
  await run(clusterId, change);
  expect(await quotas()).toBe(1);
}, 60_000);

test('a controller that follows no leader lets the client go on, because its own id may be the wrong one', () => {
  expect(otherClusterRefusal('right', { clusterId: 'wrong', leader: null })).toBeNull();
});
