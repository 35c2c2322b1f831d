/** The programs that people run beside Kafka. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { MigratingCluster, RARE_SNAPSHOTS } from './migrating-cluster.ts';
import { destroyAfterTest, MIGRATION_TIMEOUT } from './migration-fixture.ts';
import { Pipelines } from './pipelines.ts';
import { RollingMigration } from './rolling-migration.ts';

const LINES_PER_STEP = 10;

describe.skipIf(kafkaProblem() !== null)('Connect, MirrorMaker and Streams', MIGRATION_TIMEOUT, () => {
  test('lose nothing and need no restart, through a migration and a lost node before and after it', async () => {
    const cluster = await MigratingCluster.start({
      quorum: 'static',
      lines: [RARE_SNAPSHOTS, 'min.insync.replicas=2'],
    });
    destroyAfterTest(cluster);
    const [pipelines, migration] = [new Pipelines(cluster), new RollingMigration(cluster)];
    onTestFinished(({ task }) => {
      if (task.result?.state === 'fail') console.error(pipelines.logTails);
      pipelines.kill();
    });
    const outlast = async (step: string): Promise<void> =>
      console.info(`${step}: a line took up to ${await pipelines.untilThrough(LINES_PER_STEP)} ms`);
    await pipelines.start();
    await outlast('the start');

    const first = await cluster.leader();
    await cluster.stop(first, 'SIGKILL');
    await outlast("the loss of the node with Kafka's active controller");
    await cluster.startKafka(first);

    for (const id of cluster.ids) await migration.migrateNode(id);
    await migration.untilMigrated();
    await outlast('the migration');

    await cluster.stop(await cluster.leader(), 'SIGKILL');
    await outlast("the loss of the node with Quorate's active controller");

    pipelines.stopFeeding();
    await pipelines.untilThrough(0);
    const all = Array.from({ length: pipelines.written }, (_, at) => at + 1);
    expect(await pipelines.taskStates()).toEqual(new Array(4).fill('RUNNING'));
    expect(pipelines.runningPrograms).toEqual(['connect', 'mirror', 'streams']);
    expect(new Set(pipelines.numbersIn('a.lines'))).toEqual(new Set(all));
    expect(pipelines.numbersIn('counts').at(-1)).toBe(all.length);
  });
});
