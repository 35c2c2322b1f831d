/** The commands about the disks of broker 1, which has three of 100 GiB. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { BrokerLogin } from '../../../src/brokers/broker-login.ts';
import type { CliIo } from '../../../src/cli/cli-io.ts';
import { CORDONED_LOG_DIRS } from '../../../src/metadata/configs.ts';
import type { DirectoryOrder, DiskReport, LogDirectory } from '../../../src/planner/broker-space.ts';
import type { Command, Replies } from '../../../src/schema/commands/commands.ts';
import type { KeptTopic } from '../../../src/schema/commands/kept-topics.ts';
import { JbodWorld } from '../../controller/operations/moves/jbod-world.ts';
import { partitionsNamed } from '../../controller/operations/moves/move-world.ts';
import { heartbeat } from '../../controller/requests.ts';
import type { World } from '../../controller/world.ts';
import type { TestDisk } from '../../fixtures/broker-disks.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { TOPIC_ID } from '../fake-admin.ts';
import { type Outcome, run } from '../run-in-process.ts';
import { WorldAdmin } from '../world-admin.ts';

const scratch = scratchForAllTests();
const MAX_PAUSES = 100;
const FULL: TestDisk = { path: '/a', replicas: { 't-0': 20, 't-1': 30, 't-2': 25, 't-3': 18 } };

class AdminWithKept extends WorldAdmin {
  readonly #kept: readonly KeptTopic[];

  constructor(world: World, kept: readonly KeptTopic[]) {
    super(world);
    this.#kept = kept;
  }

  override async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    const reply = await super.execute(command);
    return command.kind === 'ListKeptTopics' ? { ...reply, topics: this.#kept, isComplete: true } : reply;
  }
}

/** Time passes while a command waits. */
function clusterWith(...others: readonly TestDisk[]) {
  const cluster = new JbodWorld([FULL, ...(others.length > 0 ? others : [{ path: '/b' }, { path: '/c' }])]);
  cluster.gibPerStep = 1;
  let pauses = 0;
  const announced: DirectoryOrder[] = [];
  /** What broker 1 says about its own file. Empty: it does not respond to that request. */
  const file = new Map<string, string | null>();
  /** What its configs add to the report of broker 1, by path. */
  const configured = new Map<string, Partial<LogDirectory>>();
  const withConfigs = (report: DiskReport): DiskReport => ({
    ...report,
    directories: report.directories.map((each) => ({ ...each, ...configured.get(each.path) })),
  });
  const kept: KeptTopic[] = [];
  const admin = new AdminWithKept(cluster.world, kept);
  const ask = async ({ brokers }: BrokerLogin, query: string, args: readonly DirectoryOrder[]): Promise<unknown> => {
    const asked = cluster.brokers.filter(({ brokerId }) => brokers.some(({ id }) => id === brokerId));
    if (query === 'diskReports') return asked.map((broker) => withConfigs(broker.report()));
    if (query === 'replicaSizes') return args.map(() => null);
    if (query === 'configs' && file.size > 0)
      return [{ brokerId: 1, resources: [[...file].map(([name, value]) => ({ name, value }))] }];
    if (query !== 'orderDirectories') return [];
    announced.push(...args);
    return asked[0]?.report(args);
  };
  const quorate = (line: string): Promise<Outcome> =>
    run([...line.split(' '), '--bootstrap-server', 'controller:1'], {
      openAdmin: async () => admin,
      openBrokers: async () => ({ ask }) as Awaited<ReturnType<CliIo['openBrokers']>>,
      onPause: () => {
        if (++pauses > MAX_PAUSES) throw new Error('the command does not end');
        cluster.pass(1_000);
      },
    });
  return { cluster, quorate, announced, file, configured, kept };
}

function untilCopying(cluster: JbodWorld): void {
  for (let step = 0; step < 600 && cluster.broker.futures.size === 0; step++) cluster.pass(100);
  cluster.pass(200);
  expect(cluster.broker.futures.size).toBeGreaterThan(0);
}

test('brokers disks shows no move for a copy that lies beside its replica', async () => {
  const { cluster, quorate } = clusterWith();
  cluster.broker.futures.set('t-2', { path: '/a', gib: 1 });
  expect((await quorate('brokers disks 1')).out).not.toContain('->');
});

test('brokers disks lists the largest replicas first, with their directories', async () => {
  const { cluster, quorate } = clusterWith();
  cluster.broker.order('t-2', '/b');
  const { out } = await quorate('brokers disks 1');
  expect(out).toMatch(/^\/a +4 +93.0 GiB +7.0 GiB \(7%\)$/m);
  expect(out).toMatch(/t-1 +30.0 GiB +\/a\nt-2 +25.0 GiB +\/a -> \/b\nt-0 /);
});

describe('the disk with the metadata', () => {
  test.for([
    ['the first of log.dirs', null, '/b/,/a,/c'],
    ['metadata.log.dir', '/b', '/a,/b,/c'],
    ["the directory around the broker's copy on a combined node", '/b/__cluster_metadata-3', '/a,/b,/c'],
  ] as const)('is %s', async ([_what, metadataDir, logDirs]) => {
    const { quorate, file } = clusterWith();
    file.set('metadata.log.dir', metadataDir).set('log.dirs', logDirs);
    expect((await quorate('brokers disks 1')).out).toContain("The node's metadata is in /b.");
    expect(JSON.parse((await quorate('brokers disks 1 --json')).out)).toMatchObject({ metadataDirectory: '/b' });
    expect((await quorate('brokers empty-disk 1 /b --yes')).out).toContain("The node's metadata is still in /b.");
    expect((await quorate('brokers empty-disk 1 /c --yes')).out).not.toContain('metadata');
  });

  test('can be any if the broker does not say, so the text names the folders of all kinds of node', async () => {
    const { quorate } = clusterWith();
    expect((await quorate('brokers disks 1')).out).toMatch(/does not say where .* any folder __cluster_metadata-\*/);
  });
});

describe('the advice for a nearly full disk', () => {
  test('names the other disk if that has space', async () => {
    const { cluster, quorate } = clusterWith({ path: '/b', other: 50 }, { path: '/c', other: 20 });
    cluster.pass(2_000);
    expect((await quorate('brokers explain 1')).out).toMatch(/80.0 GiB \(80%\) free in \/c; to move\s+replicas there/);
  });

  test('does not name one that is cordoned, or nearly as full', async () => {
    const { cluster, quorate } = clusterWith({ path: '/b', other: 86 }, { path: '/c' });
    await quorate('features upgrade --feature metadata.version=33 --yes');
    await quorate(`configs alter --broker 1 --add-config ${CORDONED_LOG_DIRS}=/c --yes`);
    cluster.pass(2_000);
    expect((await quorate('brokers explain 1')).out).toMatch(/lower the retention/i);
  });
});

describe('a rebalance', () => {
  test('shows what each directory gets, and asks before it raises quorate.version', async () => {
    const { cluster, quorate } = clusterWith();
    const { out } = await quorate('partitions rebalance --measure 0 --dry-run');
    expect(out).toMatch(/^1 +\/a +4 -> 2 +93.0 GiB -> 38.0 GiB +93% -> 38%$/m);
    expect(out).toContain('note: the first move between disks raises quorate.version to 4');
    expect(cluster.job).toBeUndefined();
  });

  test('evens out the disks before it copies to another broker', async () => {
    const { cluster, quorate } = clusterWith();
    const isReassigning = (): boolean =>
      partitionsNamed(cluster.world, 't').some(({ replicas }) => replicas.includes(2));
    await quorate('partitions rebalance --measure 0 --yes --no-follow');
    for (let step = 0; step < 200 && !isReassigning(); step++) cluster.pass(100);
    expect(isReassigning()).toBe(true);
    expect(new Set(Object.values(cluster.broker.places))).toEqual(new Set(['/a', '/b', '/c']));
  });

  test('goes on without the disks if the controller cannot ask the broker', async () => {
    const { cluster, quorate } = clusterWith();
    cluster.pass(0);
    for (const { broker } of cluster.world.take('requestSpace'))
      cluster.world.controller.noteSpace(broker, { reason: 'no login' }, cluster.world.nowMs);
    const { out } = await quorate('partitions rebalance --measure 0 --dry-run');
    expect(out).toMatch(/note: the plan does not even out the disks of each broker: .*no login/);
    expect(out).toContain('The plan changes 2 partitions');
  });
});

describe('brokers empty-disk', () => {
  test('cordons the disk, empties it, and prints the steps that remove it', async () => {
    const { cluster, quorate } = clusterWith();
    await quorate('features upgrade --feature metadata.version=33 --yes');
    await quorate('brokers empty-disk 1 /a/ --dry-run');
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBeNull();
    const { out, exitCode } = await quorate('brokers empty-disk 1 /a/ --yes');
    expect(exitCode).toBe(0);
    expect(out).toContain('quorate storage ok-to-remove /a -c server.properties --lift-cordon');
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBe('/a');
    expect(Object.values(cluster.broker.places)).not.toContain('/a');
  });

  test('names the kept topics on that disk, and those of a node that does not say where they are', async () => {
    const { quorate, kept } = clusterWith();
    const sizes = { partitions: 1, keptPartitions: 1, bytes: 1, deletedMs: 0, expiresMs: 0, isRestored: false };
    const keep = (name: string, brokerId: number, path?: string): unknown =>
      kept.push({
        ...sizes,
        name,
        topicId: TOPIC_ID,
        brokerIds: [brokerId],
        ...(path && { directories: [{ brokerId, path }] }),
      });
    keep('here', 1, '/b');
    keep('other-disk', 1, '/c');
    keep('other-broker', 2, '/b');
    keep('unknown', 1);
    expect((await quorate('brokers empty-disk 1 /b --yes')).out).toContain(
      'kept there, and do not move: here, unknown.',
    );
  });

  test('says so if a replica has come since the plan, on brokers without cordons', async () => {
    const { cluster, quorate } = clusterWith();
    const copy = cluster.broker.copy.bind(cluster.broker);
    cluster.broker.copy = (gib) => {
      cluster.broker.logs.set('new-0', { path: '/a', gib: 0 });
      copy(gib);
    };
    const { out, err, exitCode } = await quorate('brokers empty-disk 1 /a --yes');
    expect(err).toContain('these brokers cannot cordon a directory');
    expect(out).toContain('Broker 1 still has 1 replica in /a. Run the command again.');
    expect(exitCode).toBe(10);
  });

  test.for([
    ['1 /a', 'broker 1 lacks 3.0 GiB in /b'],
    ['1 /x', 'has no working log directory /x; choose one of /a, /b'],
    ['1 a', 'has no working log directory a; choose one of /a, /b'],
    ['1 /a /b', 'quorate brokers decommission 1'],
    ['2 /data', 'has no other log directory'],
    ['9 /a', 'not registered'],
  ])('rejects %s, and changes nothing', async ([args, message]) => {
    const { cluster, quorate } = clusterWith({ path: '/b' });
    const { endOffset } = cluster.world;
    const { exitCode, err } = await quorate(`brokers empty-disk ${args} --yes`);
    expect(exitCode).not.toBe(0);
    expect(err).toContain(message);
    expect(cluster.world.endOffset).toBe(endOffset);
  });
});

describe('a cordon', () => {
  async function cordoned(stored: string | null, ...others: readonly TestDisk[]) {
    const parts = clusterWith(...others);
    await parts.quorate('features upgrade --feature metadata.version=33 --yes');
    if (stored !== null)
      await parts.quorate(`configs alter --broker 1 --add-config ${CORDONED_LOG_DIRS}=${stored} --yes`);
    return parts;
  }

  test('that the broker ignores is shown as such, and empty-disk renews it', async () => {
    const { cluster, quorate, configured } = await cordoned('/c');
    configured.set('/c', { isCordoned: false, isCordonIgnored: true });
    const { out } = await quorate('brokers disks 1');
    expect(out).toMatch(/^\/c .* not in force$/m);
    expect(out).toContain('To renew the cordon, run: quorate brokers empty-disk 1 /c');
    await quorate('brokers empty-disk 1 /c --yes');
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBe('/c ');
  });

  test.for([
    ['is stored, but not in force', '/c', { isCordoned: false }],
    ["is only in the broker's file", null, { isCordoned: false, isCordonIgnored: true }],
  ] as const)('that %s stays when another directory is emptied', async ([_what, stored, report]) => {
    const { cluster, quorate, configured } = await cordoned(stored);
    configured.set('/c', report);
    const { out } = await quorate('brokers empty-disk 1 /b --dry-run');
    expect(out).toContain("To undo it, run: quorate configs alter --broker 1 --add-config 'cordoned.log.dirs=[/c]'");
    await quorate('brokers empty-disk 1 /b --yes');
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBe('/c,/b');
  });

  test('is spelled like log.dirs, and orders are spelled like the report', async () => {
    const { cluster, quorate, configured } = await cordoned(null, { path: '/b' }, { path: '/work/./c' });
    configured.set('/work/./c', { configuredAs: './c' }).set('/b', { configuredAs: '/b/' });
    const file = join(scratch, 'spelling.json');
    const partitions = [{ topic: 't', partition: 1, replicas: [1], log_dirs: ['/work/./c'] }];
    writeFileSync(file, JSON.stringify({ partitions }));
    await quorate(`partitions reassign execute --yes --reassignment-json-file ${file}`);
    expect((await quorate(`partitions reassign verify --watch --reassignment-json-file ${file}`)).exitCode).toBe(0);
    expect(cluster.broker.places['t-1']).toBe('/work/./c');
    const { err, exitCode } = await quorate('brokers empty-disk 1 /work/c/ --yes');
    expect([exitCode, cluster.broker.places['t-1']]).toEqual([0, '/b']);
    expect(err).toContain('ignore the cordon of a directory that log.dirs spells as ./c');
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBe('./c');
  });

  test('that a job has shortened is set again, although the broker has restarted meanwhile', async () => {
    const { cluster, quorate } = await cordoned('/c', { path: '/b', size: 200 }, { path: '/c' });
    await quorate('brokers empty-disk 1 /a --yes --no-follow');
    untilCopying(cluster);
    const { world } = cluster;
    world.run({ kind: 'CancelMoveJob', jobId: 1, validateOnly: false });
    cluster.pass(100);
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBe('/c');
    for (const wantFence of [true, false]) world.run(heartbeat(world, 1, { wantFence }));
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBe('/c ');
    cluster.pass(5_000);
    expect([cluster.job?.state, cluster.configOf(CORDONED_LOG_DIRS)]).toEqual(['CANCELLED', '/c,/a']);
  });
});

describe('a plan with log_dirs', () => {
  function planFile(name: string, replicas: readonly number[], logDirs: readonly string[]): string {
    const file = join(scratch, `${name}.json`);
    writeFileSync(file, JSON.stringify({ partitions: [{ topic: 't', partition: 1, replicas, log_dirs: logDirs }] }));
    return `--reassignment-json-file ${file}`;
  }

  test('is carried out by a job, verified, and can be undone', async () => {
    const { cluster, quorate } = clusterWith();
    const file = planFile('local', [1], ['/c']);
    expect(await quorate(`partitions reassign verify ${file}`)).toMatchObject({
      exitCode: 10,
      out: expect.stringContaining('it is in /a rather than /c'),
    });
    expect((await quorate(`partitions reassign execute --yes ${file}`)).out).toContain('job 1 keeps running');
    expect((await quorate(`partitions reassign verify --watch ${file}`)).exitCode).toBe(0);
    expect(cluster.broker.places['t-1']).toBe('/c');
    expect(readFileSync(join(scratch, 'local.rollback.json'), 'utf8')).toContain('"log_dirs":["/a"]');
  });

  test('can be undone into the directory that a replica has left for another broker', async () => {
    const { quorate } = clusterWith();
    await quorate(`partitions reassign execute --yes ${planFile('leaving', [2], ['any'])}`);
    expect(readFileSync(join(scratch, 'leaving.rollback.json'), 'utf8')).toContain('"replicas":[1],"log_dirs":["/a"]');
  });

  test('is cancelled with its file', async () => {
    const { cluster, quorate } = clusterWith();
    const file = planFile('cancelled', [1], ['/c']);
    await quorate(`partitions reassign execute --yes ${file} --replica-alter-log-dirs-throttle 1MiB`);
    untilCopying(cluster);
    expect((await quorate(`partitions reassign cancel --yes ${file}`)).err).toContain(
      'If broker 1 runs Kafka 4.1 or older',
    );
    expect(cluster.job).toMatchObject({ state: 'CANCELLED', throttleBytesPerSecond: 2 ** 20, completedMoves: 0 });
    expect(cluster.broker.futures.size).toBe(0);
  });

  test('names the directory of a new replica to its broker', async () => {
    const { quorate, announced } = clusterWith();
    await quorate(`partitions reassign execute --yes ${planFile('new', [1, 2], ['any', '/data'])}`);
    expect(announced).toEqual([{ topic: 't', partition: 1, path: '/data' }]);
  });

  test.for([
    [['/b'], 'the plan does not fit: broker 1 lacks 10.0 GiB in /b'],
    [['/x'], 'has no working log directory /x'],
    [['b'], 'give an absolute path'],
    [['/b', '/b'], 'give one for each'],
  ] as const)('is rejected with %j, and changes nothing', async ([logDirs, message]) => {
    const { cluster, quorate } = clusterWith({ path: '/b', other: 70 });
    const { endOffset } = cluster.world;
    expect((await quorate(`partitions reassign execute --yes ${planFile('bad', [1], logDirs)}`)).err).toContain(
      message,
    );
    expect(cluster.world.endOffset).toBe(endOffset);
  });
});
