/** Kills one process at each step of a rolling migration of three combined nodes. */
import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { QUORATE } from '../../e2e/program.ts';
import { pause, until } from '../../e2e/until.ts';
import { killedAfter } from './killed-after.ts';
import { type ClusterShape, type MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { expectUnharmed, MIGRATION_TIMEOUT, type MigrationFixture, startForMigration } from './migration-fixture.ts';

const SHAPES: readonly ClusterShape[] = [
  { version: '4.4.0', quorum: 'dynamic' },
  { version: '3.9.2', quorum: 'static' },
];
/** Kafka's leader appends a record every 500 ms, and resigns after 3 s without a majority. */
const FOUR_RECORDS_MS = 2_000;
/** Kafka then deletes the beginning of its log at its next check, which comes once a minute. */
const SHORT_LOG = ['metadata.log.segment.ms=1000', 'metadata.max.retention.ms=1', 'metadata.max.retention.bytes=1'];

function untilEnded(cluster: MigratingCluster, id: number): Promise<void> {
  return until(() => !cluster.isRunning(id), `node ${id} to be killed`, STEP_MS);
}

/** Returns Kafka's leader, and then the other voters. */
async function roles({ cluster, applications }: MigrationFixture): Promise<readonly [number, number, number]> {
  const leader = await applications.untilBalanced();
  const [first, second] = cluster.voterIds.filter((id) => id !== leader);
  return [leader, must(first, 'a follower'), must(second, 'another follower')];
}

/** Kills a node, starts it again, and waits until the cluster has recovered. */
async function crash(
  { cluster, migration }: MigrationFixture,
  id: number,
  program: 'kafka' | 'quorate',
): Promise<void> {
  await cluster.stop(id, 'SIGKILL');
  if (program === 'kafka') await cluster.startKafka(id);
  else cluster.launchQuorate(id);
  await migration.untilSettled();
}

/** The base offsets of the segments in a folder of Kafka's metadata log, in order. */
function segmentsIn(folder: string): readonly number[] {
  return readdirSync(folder).flatMap((name) => (name.endsWith('.log') ? [Number.parseInt(name, 10)] : []));
}

describe.skipIf(kafkaProblem() !== null).for(SHAPES)('a rolling migration of $version ($quorum)', (shape) => {
  test('survives a kill at each step before the take-over', MIGRATION_TIMEOUT, async () => {
    const fixture = await startForMigration(shape);
    const { cluster, applications, migration } = fixture;
    const [leader, first, second] = await roles(fixture);

    // Another node dies while the first is down, and `adopt` is killed when it has moved Kafka's folder.
    await cluster.stop(first);
    await cluster.stop(second, 'SIGKILL');
    const env = { ...cluster.environment, ...killedAfter('rename .*/kafka/__cluster_metadata-0$') };
    const adopting = promisify(execFile)(QUORATE, ['adopt', '--rolling', cluster.file(first)], { env });
    await expect(adopting).rejects.toMatchObject({ signal: 'SIGKILL' });
    await migration.adoptAndStart(first);
    await cluster.startKafka(second);
    await migration.untilSettled();

    // One stand-in: it dies, then Kafka's follower, then Kafka's leader.
    await crash(fixture, first, 'quorate');
    const kafkaNodes = async (): Promise<readonly [number, number]> =>
      (await applications.untilBalanced()) === leader ? [leader, second] : [second, leader];
    await crash(fixture, (await kafkaNodes())[1], 'kafka');
    await crash(fixture, (await kafkaNodes())[0], 'kafka');

    // The leader dies while the stand-in is ahead of Kafka's follower. Nobody can be elected until it is back.
    const [lost, behind] = await kafkaNodes();
    cluster.signal(behind, 'SIGSTOP');
    await pause(FOUR_RECORDS_MS);
    await cluster.stop(lost, 'SIGKILL');
    cluster.signal(behind, 'SIGCONT');
    expect(await migration.status(first)).toMatch(new RegExp(`[Ss]tart .*node ${lost}`));
    await cluster.startKafka(lost);
    await migration.untilSettled();

    // Two stand-ins: one of them dies.
    const [last, follower] = await kafkaNodes();
    await migration.migrateNode(follower);
    await migration.untilSettled();
    await crash(fixture, follower, 'quorate');

    // Kafka's last node is frozen, not dead. When it wakes, it follows Quorate.
    cluster.signal(last, 'SIGSTOP');
    await migration.untilTakenOver();
    cluster.signal(last, 'SIGCONT');
    await migration.migrateNode(last);
    await migration.untilMigrated();
    await expectUnharmed(applications);
  });

  test('survives a kill at each step of the take-over', MIGRATION_TIMEOUT, async () => {
    const fixture = await startForMigration(shape);
    const { cluster, applications, migration } = fixture;
    const [last, first, second] = await roles(fixture);
    await migration.migrateNode(first);
    await migration.untilMayStop(second);
    await cluster.stop(second);
    await migration.adoptAndStart(second, killedAfter('rename .*/incomplete/'));
    await migration.untilSettled();

    // Kafka's last node dies. Then one stand-in dies while it converts its log.
    await cluster.stop(last, 'SIGKILL');
    await untilEnded(cluster, second);
    cluster.launchQuorate(second);
    await migration.untilTakenOver();

    // One of the two controllers dies, and Kafka is started again on the last node.
    await cluster.stop(first, 'SIGKILL');
    cluster.launchQuorate(first);
    await cluster.startKafka(last);
    expect(await migration.status(second)).toContain(`adopt --rolling`);
    await migration.migrateNode(last);
    await migration.untilMigrated();

    await crash(fixture, await applications.untilBalanced(), 'quorate');
    await expectUnharmed(applications);
  });

  test('survives a kill while a stand-in cuts its log or installs a snapshot', MIGRATION_TIMEOUT, async () => {
    const fixture = await startForMigration({ ...shape, lines: SHORT_LOG });
    const { cluster, applications, migration } = fixture;
    const [first, ...others] = await roles(fixture);

    // The leader appends records that nobody else gets.
    for (const id of others) cluster.signal(id, 'SIGSTOP');
    await pause(FOUR_RECORDS_MS);
    await cluster.stop(first, 'SIGKILL');
    for (const id of others) cluster.signal(id, 'SIGCONT');
    await migration.adoptAndStart(first, killedAfter('truncate'));
    await untilEnded(cluster, first);

    const logOf = (id: number): string => join(cluster.logDir(id), '__cluster_metadata-0');
    const end = Math.max(...others.flatMap((id) => segmentsIn(logOf(id))));
    const haveDropped = (): boolean => others.every((id) => Math.min(...segmentsIn(logOf(id))) > end + 10);
    await until(haveDropped, 'the others to delete the beginning of their logs', STEP_MS);
    cluster.launchQuorate(first, killedAfter('rename .*/kafka/__cluster_metadata-0/.*\\.checkpoint$'));
    await untilEnded(cluster, first);
    cluster.launchQuorate(first);

    // Kafka can go on with these files.
    await migration.untilSettled();
    await migration.handBack(first);
    for (const id of [...others, first]) await migration.migrateNode(id);
    await migration.untilMigrated();
    await expectUnharmed(applications);
  });
});
