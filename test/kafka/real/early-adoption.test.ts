/** An operator forgets `--rolling` in the middle of a rolling migration. */
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { run as runInProcess } from '../../cli/run-in-process.ts';
import { type Outcome, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { MIGRATION_TIMEOUT } from './migration-fixture.ts';
import { RollingMigration } from './rolling-migration.ts';

const WAY_OUT = /run `quorate adopt --back \S+`, then `quorate adopt --rolling \S+`/;

describe.skipIf(kafkaProblem() !== null)('a forgotten --rolling', MIGRATION_TIMEOUT, () => {
  test('is refused, and a node that was adopted all the same finds its way back into the migration', async () => {
    const cluster = await MigratingCluster.start({ quorum: 'static' });
    vi.stubEnv('KAFKA_HOME', cluster.environment.KAFKA_HOME);
    onTestFinished(async ({ task }) => {
      vi.unstubAllEnvs();
      if (task.result?.state === 'fail') for (const id of cluster.ids) console.error(cluster.logTail(id));
      await cluster.destroy();
    });
    const migration = new RollingMigration(cluster);
    const leader = await cluster.leader();
    const [first, early] = cluster.voterIds.filter((id) => id !== leader);
    const id = must(early, 'there are three voters');
    const file = cluster.file(id);
    const quorate = (line: string): Promise<Outcome> => run([...line.split(' '), file]);
    await migration.migrateNode(must(first, 'there are three voters'));
    await migration.untilMayStop(id);
    await cluster.stop(id);
    expect(await quorate('adopt')).toMatchObject({ code: 5, stderr: expect.stringContaining('is a stand-in') });

    // In this process no other voter responds, as behind a firewall.
    expect(await runInProcess(['adopt', file])).toMatchObject({ exitCode: 0 });
    expect(await quorate('adopt --status')).toMatchObject({ code: 10, stdout: expect.stringMatching(WAY_OUT) });
    cluster.launchQuorate(id);
    await until(() => WAY_OUT.test(cluster.log(id)), 'the advice in the log', STEP_MS);
    await until(async () => WAY_OUT.test((await quorate('ready')).stdout), 'the advice of `quorate ready`');
    for (const line of ['ready', 'doctor', 'cluster health -c', 'adopt --status'])
      expect.soft(await quorate(line), line).toMatchObject({ code: 10, stdout: expect.stringMatching(WAY_OUT) });
    for (const line of ['adopt', 'adopt --rolling'])
      expect.soft(await quorate(line), line).toMatchObject({ code: 5, stderr: expect.stringMatching(WAY_OUT) });
    expect(await migration.status(leader)).toMatch(WAY_OUT);

    await cluster.stop(id);
    expect(await quorate('adopt --back')).toMatchObject({ code: 0, stdout: expect.stringContaining('--rolling') });
    await migration.adoptAndStart(id);
    await migration.untilSettled();
    await migration.migrateNode(leader);
    await migration.untilMigrated();
  });
});
