/** Follows the documented steps to repair a log that is damaged in the middle, on real processes. */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LOG_DIRECTORY } from '../../src/engine/storage/layout.ts';
import { createTopic } from './paper-broker.ts';
import { run, runJson } from './program.ts';
import { startCluster } from './start-cluster.ts';
import { until } from './until.ts';

test('a follower with a corrupt log votes again after a repair, so the cluster survives another loss', async () => {
  const { running: cluster, admin } = await startCluster({ brokers: 3 });
  for (const name of ['a', 'b', 'c']) await createTopic(admin, name, 4, 3);
  const { leaderId } = await admin.describeQuorum();
  const id = cluster.ids.find((each) => each !== leaderId) ?? 0;
  const config = ['-c', cluster.config];
  const repair = (...flags: string[]): string[] => ['storage', 'repair', ...config, '--node-id', `${id}`, ...flags];
  expect(await run(repair('--dry-run'))).toMatchObject({ code: 5, stderr: expect.stringContaining('is in use') });

  await cluster.kill(id);
  const log = join(cluster.controllerDir(id), LOG_DIRECTORY);
  const [segment = ''] = readdirSync(log).filter((name) => name.endsWith('.log'));
  const bytes = readFileSync(join(log, segment));
  bytes.fill(0xaa, 700, 716);
  writeFileSync(join(log, segment), bytes);
  const refused = await run(['controller', ...config, '--node-id', `${id}`]);
  expect(refused.code).toBeGreaterThan(0);
  expect(`${refused.stdout}${refused.stderr}`).toContain(segment);

  await createTopic(admin, 'd', 1, 3);
  const plan = await run(repair('--dry-run'));
  expect(plan).toMatchObject({ code: 0, stdout: expect.stringContaining(`damaged: ${LOG_DIRECTORY}/${segment}`) });
  const done = await runJson<{ newDirectoryId: string; asideDirectory: string }>(repair('--yes'));
  const aside = join(cluster.controllerDir(id), done.asideDirectory, LOG_DIRECTORY, segment);
  // `toEqual` would compare a large segment number by number.
  expect(readFileSync(aside).equals(bytes)).toBe(true);

  cluster.start(id);
  await until(async () => {
    const { code } = await run(['quorum', 'replace-controller', ...config, '--controller-id', `${id}`]);
    return code === 0;
  }, `controller ${id} to vote again`);
  const { voters } = await admin.describeQuorum();
  expect(voters.find((voter) => voter.id === id)?.directoryId).toBe(done.newDirectoryId);
  const other = cluster.ids.find((each) => each !== leaderId && each !== id) ?? 0;
  await cluster.kill(other);
  await createTopic(admin, 'e', 1, 3);
  expect((await admin.listTopics()).topics.map(({ name }) => name)).toEqual(['a', 'b', 'c', 'd', 'e']);
});
