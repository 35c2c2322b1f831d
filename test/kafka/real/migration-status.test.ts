/**
 * `quorate adopt --status` through a migration of combined nodes, with SASL over TLS and logins that end after seconds.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { MigrationStatus } from '../../../src/migration/status/migration-description.ts';
import { run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { RollingMigration } from './rolling-migration.ts';

/** A dead broker stays unfenced for this long. */
const SESSION_MS = 40_000;
const LINES = ['min.insync.replicas=2', 'connections.max.reauth.ms=10000', `broker.session.timeout.ms=${SESSION_MS}`];

describe.skipIf(kafkaProblem() !== null)('the status of a migration with real Kafka', { timeout: 2 * STEP_MS }, () => {
  let cluster: MigratingCluster;
  let migration: RollingMigration;

  const status = async (
    file: string,
    ...args: readonly string[]
  ): Promise<MigrationStatus & { code: number | null }> => {
    const { code, stdout, stderr } = await run(['adopt', '--status', file, '--json', ...args]);
    if (stdout === '') throw new Error(stderr);
    return { ...JSON.parse(stdout), code };
  };
  const changedFile = (change: (text: string) => string): string => {
    const file = join(cluster.dir, 'changed.properties');
    writeFileSync(file, change(readFileSync(cluster.file(1), 'utf8')));
    return file;
  };
  const codes = ({ verdict }: MigrationStatus): readonly string[] => verdict?.obstacles.map(({ code }) => code) ?? [];

  beforeAll(async () => {
    cluster = await MigratingCluster.start({ quorum: 'dynamic', isSecured: true, lines: LINES });
    migration = new RollingMigration(cluster);
    const topic = ['--create', '--topic', 'orders', '--partitions', '3', '--replication-factor', '3'];
    await cluster.tool('org.apache.kafka.tools.TopicCommand', '--bootstrap-server', cluster.brokers, ...topic);
    await migration.untilSettled();
  }, 2 * STEP_MS);
  afterAll(() => cluster?.destroy());

  test('names a missing right, a wrong password and another cluster', async () => {
    const asReader = await status(cluster.file(1), ...cluster.atControllers('reader').slice(2), '--wait');
    expect([asReader.code, codes(asReader)]).toEqual([10, ['missing-right']]);
    const guessed = await status(changedFile((text) => text.replaceAll('node-secret', 'guess')));
    expect([guessed.code, guessed.nodes[0]?.problem]).toEqual([
      3,
      expect.stringContaining('the authentication failed'),
    ]);
    expect(guessed.nodes.map(({ id }) => id)).toEqual(cluster.voterIds);
    const dir = join(cluster.dir, 'other');
    mkdirSync(dir);
    writeFileSync(join(dir, 'meta.properties'), 'version=1\nnode.id=1\ncluster.id=MkU3OEVBNTcwNTJENDM2Qk\n');
    const other = await status(
      changedFile((text) => text.replace(cluster.logDir(1), dir)),
      '--wait',
    );
    expect([other.code, codes(other)]).toEqual([10, ['other-cluster']]);
  });

  test('works with the file of a node that has only a broker', async () => {
    const file = changedFile((text) => text.replace('broker,controller', 'broker').replace(/,CONTROLLER:\/\/.*/, ''));
    expect(await status(file)).toMatchObject({ code: 0, phase: 'not-started', verdict: { canMove: true } });
  });

  test('allows no other stop while a killed broker is not back, although it is not fenced', async () => {
    const id = must((await status(cluster.file(1))).nextId, 'a node is next');
    await cluster.stop(id, 'SIGKILL');
    await migration.adoptAndStart(id);
    let found = await status(cluster.file(1));
    await until(async () => {
      found = await status(cluster.file(1));
      return found.nodes[id - 1]?.isCaughtUp === true;
    }, 'the stand-in to catch up');
    expect(found.nodes[id - 1]).toMatchObject({ runs: 'stand-in', broker: 'silent' });
    const others = found.nodes.filter((node) => node.id !== id);
    expect(others.map(({ objections }) => objections[0]?.code)).toEqual(Array(2).fill('under-min-isr-partitions'));
    expect(await migration.untilSettled()).toContain('1 of 3 nodes adopted');
  });

  test('leads through the rest of the migration, and then says that it is done', async () => {
    await migration.migrateNode(must((await status(cluster.file(1))).nextId, 'a node is next'));
    await migration.untilSettled();
    const last = await status(cluster.file(1));
    expect(last.nodes.filter((node) => node.startsTakeOver)).toMatchObject([{ id: last.nextId, isLeader: true }]);
    await migration.migrateNode(must(last.nextId, 'a node is next'));
    expect(await migration.untilSettled()).toContain('The migration is done');
  });

  test('names the voters from the files when all nodes are down', async () => {
    await Promise.all(cluster.ids.map((id) => cluster.stop(id, 'SIGKILL')));
    const nodes = cluster.voterIds.map((id) => ({ id, runs: 'down' }));
    expect(await status(cluster.file(1))).toMatchObject({ code: 3, nodes });
  });
});
