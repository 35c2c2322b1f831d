import { execFileSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { secretInKey } from '../fixtures/planted-secrets.ts';
import { STEADY_LEADER } from './cluster.ts';
import { createTopic } from './paper-broker.ts';
import { type Outcome, run } from './program.ts';
import { startCluster } from './start-cluster.ts';

test('examines a cluster, and writes the archive even when the majority is down', async () => {
  const { running, admin } = await startCluster({ brokers: 1, yaml: STEADY_LEADER });
  const doctor = (...args: readonly string[]): Promise<Outcome> => run(['doctor', '-c', running.config, ...args]);
  await createTopic(admin, 'orders', 1);
  const { code, stdout } = await doctor('--cluster');
  expect(code).toBe(10);
  expect(stdout).toMatch(/nodes 1, 2, 3: listener \w+ requires no authentication.*topic orders: with 1 replica/s);
  expect(stdout).not.toContain('not checked');

  const leader = await running.activeController(admin);
  const [other = 0, left] = [1, 2, 3].filter((id) => id !== leader);
  for (const id of [other, leader]) await running.kill(id, 'SIGKILL');
  const archive = join(running.dir, 'report.tar.gz');
  const read = (name: string): string => execFileSync('tar', ['-xzOf', archive, `quorate-report/${name}`]).toString();
  expect((await doctor('--cluster', '--archive', archive)).stdout.match(/was not checked/g)).toHaveLength(2);
  expect(await doctor('--cluster', '--archive', archive)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('exists already'),
  });
  expect(statSync(archive).mode & 0o777).toBe(0o600);
  expect(read(`node-${left}.log`)).toContain('role-changed');
  expect(JSON.parse(read('topics.json'))).toMatchObject([{ name: 'orders', replicationFactor: 1 }]);
  expect(await doctor('--archive', archive)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('add --cluster'),
  });
});

test('no secret of a dynamic config reaches any file of the archive', async () => {
  const { running, admin } = await startCluster({ brokers: 1, yaml: STEADY_LEADER });
  const planted = await fc.sample(secretInKey, { numRuns: 50 });
  for (const { name, value } of planted) {
    const resources = [{ resourceType: 'BROKER', resourceName: '', configs: [{ name, value }] }] as const;
    await admin.execute({ kind: 'AlterConfigs', resources, validateOnly: false });
  }
  const archive = join(running.dir, 'report.tar.gz');
  await run(['doctor', '-c', running.config, '--cluster', '--archive', archive]);
  const text = execFileSync('tar', ['-xzOf', archive], { maxBuffer: 2 ** 24 }).toString();
  expect(planted.filter(({ name, secret }) => !text.includes(name) || text.includes(secret))).toEqual([]);
});
