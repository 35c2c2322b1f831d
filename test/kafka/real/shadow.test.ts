/** `quorate shadow` beside Kafka's own controllers. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { type Outcome, Program, run } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { findChromium, TestBrowser, takePicture, violations } from '../../server/console/browser.ts';
import { factsOfQuorate, factsOfShell } from './metadata-facts.ts';
import { CLUSTER_ID, MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { expectUnharmed, MIGRATION_TIMEOUT, startForMigration } from './migration-fixture.ts';

const SHAPES = [
  { version: '4.4.0', quorum: 'dynamic', tools: 'org.apache.kafka.tools' },
  { version: '3.9.2', quorum: 'static', tools: 'kafka.admin' },
] as const;
/** Kafka takes snapshots often, and deletes old parts of its log at its next check, which comes once a minute. */
const SHORT_LOG = [
  'metadata.log.max.snapshot.interval.ms=2000',
  'metadata.log.segment.ms=2000',
  'metadata.max.retention.ms=20000',
];
const PAGES = [
  ...['', 'quorum', 'quorum?view=features', 'brokers', 'brokers/1', 'brokers/1?view=settings', 'topics'],
  ...[
    'topics/orders',
    'topics/orders/0',
    'groups',
    'access',
    'access?view=acls',
    'topics?view=jobs',
    'migration',
    'move',
  ],
];

interface RunningShadow {
  readonly program: Program;
  readonly admin: AdminClient;
  readonly url: string;
  readonly token: string;
  quorate(line: string): Promise<Outcome>;
}

async function startShadow(args: readonly string[]): Promise<RunningShadow> {
  const [listen = '', http = ''] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
  const program = Program.quorate(['shadow', ...args, '--listen', listen, '--http', http]);
  onTestFinished(async () => void (await program.stop('SIGKILL')));
  await program.prints(/Can move: +yes/);
  await until(() => program.stderr.includes('Commands:'), 'the token');
  const [, token = '', file = ''] = /\?token=(\S+)\n.*--command-config (\S+)/.exec(program.stderr) ?? [];
  onTestFinished(() => rmSync(dirname(file), { recursive: true, force: true }));
  const sasl = { mechanism: 'PLAIN', name: 'shadow', password: token } as const;
  const admin = AdminClient.connect({ bootstrap: [listen], timeoutMs: STEP_MS, sasl });
  onTestFinished(() => admin.close());
  const quorate = (line: string): Promise<Outcome> =>
    run([...line.split(' '), '--bootstrap-server', listen, '--command-config', file]);
  return { program, admin, url: `http://${http}`, token, quorate };
}

function runTool(cluster: MigratingCluster, name: string, line: string): Promise<string> {
  return cluster.tool(name, '--bootstrap-server', cluster.brokers, ...line.split(' '));
}

/** The offsets in the names of a node's metadata files, with the files, in ascending order. */
function filesOf(cluster: MigratingCluster, id: number, ending: string): readonly (readonly [number, string])[] {
  const dir = join(cluster.logDir(id), '__cluster_metadata-0');
  const names = readdirSync(dir).filter((name) => name.endsWith(ending));
  return names.sort().map((name) => [Number.parseInt(name, 10), join(dir, name)]);
}

/** What Kafka's shell shows for a snapshot that is taken from now on. */
async function nextSnapshot(
  cluster: MigratingCluster,
  version: string,
  { admin }: RunningShadow,
): Promise<readonly string[]> {
  const { highWatermark, leaderId } = await admin.describeQuorum();
  const newest = () => must(filesOf(cluster, leaderId, '.checkpoint').at(-1), 'a snapshot');
  await until(() => newest()[0] >= (highWatermark ?? Number.POSITIVE_INFINITY), 'a new snapshot');
  // The shell refuses a directory that is in use.
  const dir = join(cluster.dir, 'copy', 'metadata');
  mkdirSync(dir, { recursive: true });
  copyFileSync(newest()[1], join(dir, 'copy.checkpoint'));
  return factsOfShell(version, join(dir, 'copy.checkpoint'));
}

/** Opens pages of the console. None may offer a change or have an error. */
async function visitConsole({ url, token }: RunningShadow, name: string, paths: readonly string[]): Promise<void> {
  const chromium = findChromium();
  if (chromium === null) return;
  const browser = await TestBrowser.launch(chromium);
  try {
    const page = await (await browser.context(1280)).newPage();
    for (const path of paths) {
      // The first page gets the token, and the browser keeps it for the others.
      await page.goto(path === '' ? `${url}/?token=${token}` : `${url}/${path}`);
      await page.getByText("This cluster runs on Kafka's controllers.").waitFor();
      await page.locator('.verdict.well, .verdict.ill').waitFor();
      await page.locator('main :is(table, dl, .lead, p)').first().waitFor();
      await page.getByText('Checking…').waitFor({ state: 'detached' });
      await takePicture(page, `shadow-${name}-${path.replace(/\W+/g, '-') || 'overview'}`);
      expect.soft(await page.locator('dialog').count(), path).toBe(0);
      expect.soft(await violations(page), path).toEqual([]);
    }
    expect.soft(browser.errors).toEqual([]);
  } finally {
    await browser.close();
  }
}

describe.skipIf(kafkaProblem() !== null)('a shadow', MIGRATION_TIMEOUT, () => {
  test.each(SHAPES)('needs two rights for its console beside Kafka $version', async ({ version, quorum, tools }) => {
    const cluster = await MigratingCluster.start({ version, quorum, voters: 1, isSecured: true });
    onTestFinished(() => cluster.destroy());
    const right = (line: string): Promise<string> =>
      runTool(cluster, `${tools}.AclCommand`, `--force --cluster --allow-principal User:reader ${line}`);
    const check = (): Promise<Outcome> => run(['shadow', '--check', ...cluster.atControllers('reader')]);
    await right('--add --operation Describe');
    expect(await check()).toMatchObject({
      code: 10,
      stdout: expect.stringMatching(/needs the permission CLUSTER_ACTION/),
    });
    await Promise.all([right('--remove --operation Describe'), right('--add --operation ClusterAction')]);
    expect(await check()).toMatchObject({ code: 10, stdout: expect.stringMatching(/the operation Describe/) });
    const create = runTool(cluster, 'org.apache.kafka.tools.TopicCommand', '--create --topic orders --partitions 3');
    await Promise.all([create, right('--add --operation Describe')]);
    const shadow = await startShadow(cluster.atControllers('reader'));
    expect(await shadow.quorate('cluster health --wait')).toMatchObject({ code: 0 });
    await visitConsole(shadow, version, PAGES);
  });

  test.each(SHAPES)('has the metadata of Kafka $version', async ({ version, quorum, tools }) => {
    const { cluster, applications } = await startForMigration({ version, quorum, isSecured: true, lines: SHORT_LOG });
    const configs = (line: string): Promise<string> => runTool(cluster, `${tools}.ConfigCommand`, `--alter ${line}`);
    const topics = (line: string): Promise<string> => runTool(cluster, 'org.apache.kafka.tools.TopicCommand', line);
    const rights = '--cluster --allow-principal User:reader --operation ClusterAction --operation Describe';
    await Promise.all([
      runTool(cluster, `${tools}.AclCommand`, `--add ${rights}`),
      topics('--create --topic gone --partitions 2 --replication-factor 3'),
      topics(
        '--create --topic grown --replication-factor 3 --config retention.ms=7200000 --config cleanup.policy=compact',
      ),
      configs('--user alice --add-config SCRAM-SHA-256=[password=alice-secret]'),
    ]);
    const asReader = [...cluster.atControllers('reader'), '--cluster-id', CLUSTER_ID];
    const [steady, paused] = await Promise.all([startShadow(asReader), startShadow(asReader)]);
    paused.program.signal('SIGSTOP');
    const pausedAt = (await steady.admin.describeQuorum()).highWatermark ?? 0;
    await Promise.all([
      topics('--delete --topic gone'),
      topics('--alter --topic grown --partitions 4'),
      configs('--topic grown --delete-config retention.ms'),
      configs('--broker 2 --add-config log.cleaner.backoff.ms=20000'),
      configs('--user alice --add-config producer_byte_rate=1024,request_percentage=12.5'),
    ]);

    const leaderId = await applications.untilBalanced();
    const [otherId = 0] = cluster.voterIds.filter((id) => id !== leaderId);
    expect.soft(await steady.quorate('cluster health --wait')).toMatchObject({ code: 0 });
    expect.soft(await steady.quorate(`cluster ok-to-stop --id ${leaderId} --wait`)).toMatchObject({ code: 0 });
    expect.soft(await steady.quorate('topics create --topic refused')).toMatchObject({ code: 5 });

    await cluster.stop(leaderId);
    await steady.program.prints(new RegExp(`voters are down.*: ${leaderId}`));
    const health = await steady.quorate('cluster health');
    expect
      .soft(health)
      .toMatchObject({ code: 10, stdout: expect.stringContaining(`voter ${leaderId} has not fetched`) });
    expect.soft(health.stdout).toContain(`broker ${leaderId} is fenced`);
    const okToStop = await steady.quorate(`cluster ok-to-stop --id ${otherId}`);
    expect.soft(okToStop).toMatchObject({ code: 10, stdout: expect.stringContaining('1 of 3 voters would be left') });
    expect.soft(okToStop.stdout).toMatch(/No writes: +topic orders/);
    expect.soft((await steady.quorate('partitions explain orders-0')).stdout).toContain('is fenced');
    await visitConsole(steady, `${version}-down`, ['', 'quorum']);
    await cluster.startKafka(leaderId);
    await applications.untilBalanced();
    await steady.program.prints(/voters are down[\s\S]*Can move: +yes/);

    const isDeleted = (id: number): boolean => (filesOf(cluster, id, '.log')[0]?.[0] ?? 0) > pausedAt + 10;
    await until(() => cluster.voterIds.every(isDeleted), 'Kafka to delete the beginning of its log', STEP_MS);
    paused.program.signal('SIGCONT');
    const late = await startShadow(asReader);
    await expectUnharmed(applications);

    const expected = await nextSnapshot(cluster, version, steady);
    const kinds = new Set(expected.map((fact) => fact.split(' ')[0]));
    expect([...kinds]).toEqual(['acl', 'broker', 'config', 'feature', 'partition', 'quota', 'topic', 'user']);
    for (const { admin } of [steady, paused, late]) expect(await factsOfQuorate(admin)).toEqual(expected);
    console.info(`${expected.length} facts are the same in three shadows and in the shell of Kafka ${version}`);
    expect((await steady.admin.describeQuorum()).observers).toEqual([]);
    expect(await steady.program.stop()).toEqual({ code: 0, signal: null });
  });

  test('names what is wrong with its address or its login, and ends when Quorate takes over', async () => {
    const cluster = await MigratingCluster.start({ quorum: 'static', voters: 1, separateBrokers: 1, isSecured: true });
    onTestFinished(() => cluster.destroy());
    const [, , , file = ''] = cluster.atControllers();
    const shadowWith = (change: (text: string) => string): Promise<Outcome> => {
      writeFileSync(`${file}.changed`, change(readFileSync(file, 'utf8')));
      return run(['shadow', '--bootstrap-controller', cluster.controllers, '--command-config', `${file}.changed`]);
    };
    const failing = (code: number, text: string) => ({ code, stderr: expect.stringContaining(text) });
    expect(await shadowWith(() => '')).toMatchObject(failing(3, 'expects TLS'));
    expect(await shadowWith((text) => text.replace(/ssl.trust.*/g, ''))).toMatchObject(failing(3, 'TLS failed'));
    expect(await shadowWith((text) => text.replace('node-secret', 'wrong'))).toMatchObject(
      failing(5, 'authentication failed'),
    );
    expect(await shadowWith((text) => text.replace('SASL_SSL', 'SSL'))).toMatchObject(
      failing(5, 'requires authentication'),
    );
    expect(await run(['shadow', '--bootstrap-controller', cluster.brokers])).toMatchObject(failing(2, 'of a broker'));
    const other = await run(['shadow', ...cluster.atControllers(), '--cluster-id', 'A'.repeat(22), '--json']);
    expect(other.code).toBe(10);
    expect(JSON.parse(other.stdout)).toMatchObject({ canMove: false, obstacles: [{ code: 'other-cluster' }] });

    const shadow = await startShadow(cluster.atControllers());
    expect((await shadow.quorate('cluster id')).stdout).toContain(CLUSTER_ID);
    expect(await shadow.quorate('cluster ok-to-stop --id 101')).toMatchObject({ code: 0 });
    await cluster.stop(1);
    await shadow.program.prints(/hears no leader/);
    expect(await shadow.quorate('cluster health')).toMatchObject({ code: 10 });
    await visitConsole(shadow, 'no-leader', ['', 'quorum', 'topics']);
    await cluster.quorate('adopt', cluster.file(1));
    cluster.launchQuorate(1);
    expect(await shadow.program.ended).toEqual({ code: 0, signal: null });
    expect(shadow.program.stderr).toContain('have taken over');
    expect(await run(['shadow', ...cluster.atControllers()])).toMatchObject(failing(2, 'Quorate already runs'));
  });
});
