/** Runs the commands for move jobs against the real controller logic. New replicas catch up while the command waits. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { QuorateError } from '../../../src/base/error.ts';
import type { ReplicaPlace } from '../../../src/brokers/readings.ts';
import type { CliIo } from '../../../src/cli/cli-io.ts';
import { rowOf } from '../../../src/metadata/topics.ts';
import type { Command, Replies } from '../../../src/schema/commands/commands.ts';
import { partitionsNamed } from '../../controller/operations/moves/move-world.ts';
import { changeSettings, heartbeat, newIsr, startBroker } from '../../controller/requests.ts';
import { activeWorld, type World } from '../../controller/world.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { jsonLines, type Outcome, type RunEnvironment, run } from '../run-in-process.ts';
import { createTopic, WorldAdmin } from '../world-admin.ts';

const GIB = 1024 ** 3;

class Cluster extends WorldAdmin {
  /** The next command of this kind fails with the error. `isApplied`: it takes effect all the same. */
  fault: { kind: Command['kind']; error: QuorateError; isApplied?: true } | null = null;

  override async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    const { fault } = this;
    if (fault?.kind !== command.kind || ('validateOnly' in command && command.validateOnly))
      return super.execute(command);
    this.fault = null;
    if (fault.isApplied) await super.execute(command);
    throw fault.error;
  }

  run(line: string, environment: RunEnvironment = {}): Promise<Outcome> {
    const args = [...line.split(' '), '--bootstrap-server', 'controller:1'];
    return run(args, { openAdmin: async () => this, onPause: () => this.advance(), ...environment });
  }

  /** Lets a second pass in which no replica catches up. */
  round(): void {
    this.world.nowMs += 1_000;
    for (const { brokerId } of this.world.state.brokers.active()) this.world.run(heartbeat(this.world, brokerId));
    while (this.world.tick() !== null);
  }

  /** Lets a second pass. */
  advance(): void {
    const { world } = this;
    world.nowMs += 1_000;
    if (world.nowMs > 60_000) throw new Error('the job does not end');
    const active = world.state.brokers.active().map(({ brokerId }) => brokerId);
    for (const brokerId of active) world.run(heartbeat(world, brokerId));
    const { topics } = world.run({ kind: 'ListPartitionReassignments', topics: null })
      .reply as Replies['ListPartitionReassignments'];
    for (const { name, partitions } of topics) {
      for (const { partition, replicas } of partitions) {
        const isr = replicas.filter((id) => active.includes(id)).map((brokerId) => ({ brokerId, brokerEpoch: -1 }));
        const leader = world.state.partitions.leaderOf(rowOf(must(world.state.topics.byName(name), name), partition));
        world.run(newIsr(world, leader, name, partition, { isr }));
      }
    }
    while (world.tick() !== null);
  }

  async replicas(name = 'orders'): Promise<readonly (readonly number[])[]> {
    const { topics } = await this.execute({ kind: 'DescribeTopics', topics: [{ name }] });
    return topics.flatMap((topic) => ('partitions' in topic ? topic.partitions.map(({ replicas }) => replicas) : []));
  }
}

const ORDERS = [
  [1, 2],
  [2, 3],
  [3, 1],
  [1, 3],
];

/** Brokers 1, 2, … with these racks, of a release that knows move jobs. */
function worldWith(racks: readonly (string | null)[]): World {
  const world = activeWorld();
  const features = [
    { name: 'metadata.version', minVersion: 1, maxVersion: 30 },
    { name: 'quorate.native', minVersion: 1, maxVersion: 1 },
    { name: 'quorate.version', minVersion: 0, maxVersion: 1 },
    { name: 'eligible.leader.replicas.version', minVersion: 0, maxVersion: 1 },
    { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  ];
  for (const [index, rack] of racks.entries()) startBroker(world, index + 1, { rack, features });
  return world;
}

function clusterOf(world: World = worldWith([null, null, null, null])): Cluster {
  createTopic(world, 'orders', ORDERS);
  return new Cluster(world);
}

const fence = ({ world }: Cluster, id: number): unknown => world.run({ ...heartbeat(world, id), wantFence: true });

describe('brokers decommission', () => {
  const dir = scratchForAllTests();

  test('shows the plan, asks, empties the broker and marks it', async () => {
    const cluster = clusterOf();
    const { exitCode, out, err } = await cluster.run('brokers decommission 1', { inputs: 'y' });
    expect(err).toMatch(/^1 +- +3 -> 0 +2 -> 0 +-$/m);
    expect(err).toContain(
      'The plan changes 3 partitions and copies 3 replicas without a throttle of its own. The job raises quorate.version for good',
    );
    expect(err.match(/quorate.version.*/g)).toEqual([expect.stringContaining('this cluster. Go on? [y/N]')]);
    expect(out).toMatch(/^Job 1 is complete: 3 of 3 moves in \d s.\nBroker 1 has no replicas, and can be stopped/);
    expect(exitCode).toBe(0);
    expect((await cluster.replicas()).flat()).not.toContain(1);
    expect((await cluster.run('brokers list')).out).toMatch(/^1 .* unfenced,decommissioned .*\n2 .* unfenced {2}/m);
    expect(JSON.parse((await cluster.run('brokers describe 1 -o json')).out).decommissioned).toBe(true);
    const { proposed } = JSON.parse((await cluster.run('partitions reassign generate --topic orders -o json')).out);
    expect(proposed.partitions.flatMap(({ replicas }: { replicas: number[] }) => replicas)).not.toContain(1);
  });

  test('changes nothing in a dry run, or if the answer is no', async () => {
    const cluster = clusterOf();
    const before = cluster.world.endOffset;
    const { plan } = JSON.parse((await cluster.run('brokers decommission 1 --dry-run -o json')).out);
    expect(plan.moves[0]).toEqual({ topic: 'orders', partition: 0, from: [1, 2], to: [4, 2], bytes: 0 });
    expect((await cluster.run('brokers decommission 1', { inputs: 'n' })).exitCode).toBe(2);
    expect(cluster.world.endOffset).toBe(before);
  });

  test('makes partitions reassign reject the broker, also in a dry run', async () => {
    const cluster = clusterOf();
    await cluster.run('brokers decommission 4');
    const file = join(dir, 'plan.json');
    writeFileSync(
      file,
      JSON.stringify({ version: 1, partitions: [{ topic: 'orders', partition: 0, replicas: [1, 4] }] }),
    );
    for (const line of [
      'generate --topic orders --broker-list 1,4',
      `execute --reassignment-json-file ${file} --dry-run`,
    ])
      expect((await cluster.run(`partitions reassign ${line}`)).err).toContain('broker 4 is decommissioned');
  });

  test('empties a broker that is gone', async () => {
    const cluster = clusterOf();
    fence(cluster, 1);
    cluster.world.run({ kind: 'UnregisterBroker', brokerId: 1 });
    expect((await cluster.run('brokers decommission 1')).exitCode).toBe(0);
    expect((await cluster.replicas()).flat()).not.toContain(1);
  });

  test('empties a broker whose partitions keep a replica on a fenced one', async () => {
    const cluster = clusterOf();
    fence(cluster, 2);
    expect((await cluster.run('brokers decommission 1')).exitCode).toBe(0);
    const replicas = await cluster.replicas();
    expect([replicas.flat().includes(1), replicas[0]?.[1]]).toEqual([false, 2]);
  });

  test('does not count the unknown rack of an unregistered broker as one that is lost', async () => {
    const world = worldWith(['east', 'west', 'east', 'east']);
    createTopic(world, 'orders', [[1, 2, 3]]);
    world.run({ kind: 'UnregisterBroker', brokerId: 3 });
    const cluster = new Cluster(world);
    expect((await cluster.run('brokers decommission 3 --yes')).exitCode).toBe(0);
    expect(await cluster.replicas()).toEqual([[1, 2, 4]]);
  });

  test('is undone by recommission, which also cancels the job', async () => {
    const cluster = clusterOf();
    await cluster.run('brokers decommission 1 --no-follow');
    expect((await cluster.run('brokers recommission 1 --dry-run')).out).toContain('Job 1 would be cancelled');
    expect((await cluster.run('brokers recommission 1')).out).toContain('Job 1 is being cancelled');
    expect(await cluster.run('jobs follow')).toMatchObject({
      exitCode: 10,
      out: expect.stringContaining('was cancelled'),
    });
    expect((await cluster.run('brokers list')).out).not.toContain('decommissioned');
  });
});

describe('partitions rebalance', () => {
  test('gives a new broker its share, and then has nothing to do', async () => {
    const cluster = clusterOf();
    const { exitCode, out, err } = await cluster.run('partitions rebalance -o json');
    expect([exitCode, err, JSON.parse(out)]).toMatchObject([0, '', { jobId: 1, job: { state: 'COMPLETED' } }]);
    expect((await cluster.replicas()).flat().sort()).toEqual([1, 1, 2, 2, 3, 3, 4, 4]);
    expect((await cluster.run('partitions rebalance')).out).toBe('No move would make the brokers more even.\n');
  });

  test("weighs partitions by the sizes that Kafka's brokers report, and passes the throttle on", async () => {
    const { world } = new KafkaWorld();
    createTopic(world, 'orders', [[1], [1], [2], [2], [3], [3]]);
    const ask = async (_login: unknown, query: string, places: readonly ReplicaPlace[]): Promise<number[]> =>
      query !== 'replicaSizes' ? [] : places.map(({ partition }) => ([6, 6, 1, 1, 2, 2][partition] ?? 0) * GIB);
    const openBrokers = async () => ({ ask }) as Awaited<ReturnType<CliIo['openBrokers']>>;
    const cluster = new Cluster(world);
    const { err } = await cluster.run('partitions rebalance --throttle 1.5MiB/s', { openBrokers });
    expect(err).toMatch(/^1 .* 12.0 GiB -> 7.0 GiB$/m);
    expect(err).toMatch(/at up to 1.5 MiB\/s per broker.*\nJob 1: 0 of \d moves, 0 B of \d.0 GiB/);
    expect((await cluster.run('jobs describe')).out).toContain('Throttle:  1.5 MiB/s per broker');
  });

  test('spreads the leaders of each topic, not only their sum, and shows the least even topic', async () => {
    const world = worldWith([null, null, null, null]);
    const names = ['a', 'b', 'c', 'd'];
    const lists = Array.from({ length: 12 }, (_, at) => [0, 1, 2].map((position) => 1 + ((at + position) % 3)));
    for (const name of names) createTopic(world, name, lists);
    const cluster = new Cluster(world);
    const { exitCode, err } = await cluster.run('partitions rebalance');
    expect(err).toContain('Least even topic now: a, with 0 to 4 preferred leaders and 0 to 12 replicas per broker.');
    expect(err).toContain('Least even topic afterwards: a, with 3 preferred leaders and 9 replicas per broker.');
    expect(exitCode).toBe(0);
    for (const name of names)
      expect((await cluster.replicas(name)).map(([leader]) => leader).sort()).toEqual([
        1, 1, 1, 2, 2, 2, 3, 3, 3, 4, 4, 4,
      ]);
  });

  test('gives a demoted broker its share of the preferred leaders, but lets it lead none', async () => {
    const { world } = new KafkaWorld();
    createTopic(world, 'orders', Array(6).fill([1, 2]));
    world.run({ kind: 'DemoteBrokers', brokerIds: [3], reason: '', force: false, validateOnly: false });
    const cluster = new Cluster(world);
    const openBrokers = async () => ({ ask: async () => [] }) as unknown as Awaited<ReturnType<CliIo['openBrokers']>>;
    expect((await cluster.run('partitions rebalance', { openBrokers })).exitCode).toBe(0);
    const partitions = partitionsNamed(world, 'orders');
    expect(partitions.map(({ replicas }) => replicas[0]).sort()).toEqual([1, 1, 2, 2, 3, 3]);
    expect(partitions.map(({ leader }) => leader)).not.toContain(3);
  });

  test('leaves out fenced brokers and their partitions, and says so', async () => {
    const cluster = clusterOf();
    fence(cluster, 2);
    const { exitCode, err } = await cluster.run('partitions rebalance');
    expect(err).toContain('note: broker 2 is fenced, so it gets no replicas');
    expect(err).toContain('note: the plan leaves out 2 partitions, such as orders-0: broker 2 is fenced');
    expect([exitCode, (await cluster.replicas()).slice(0, 2)]).toEqual([0, ORDERS.slice(0, 2)]);
  });
});

describe('topics alter --replication-factor', () => {
  test('raises and lowers the factor of the named topic, and keeps its preferred leaders', async () => {
    const cluster = clusterOf();
    createTopic(cluster.world, 'other', [[1, 2]]);
    await cluster.run('topics alter --topic orders --replication-factor 3');
    expect((await cluster.replicas()).map((ids) => [ids.length, ...ids.slice(0, 2)])).toEqual(
      ORDERS.map((ids) => [3, ...ids]),
    );
    await cluster.run('topics alter --topic orders --replication-factor 1');
    expect([await cluster.replicas(), await cluster.replicas('other')]).toEqual([[[1], [2], [3], [1]], [[1, 2]]]);
    expect((await cluster.run('topics alter --topic none --replication-factor 1 --if-exists')).exitCode).toBe(0);
  });

  test('raises the factor while a replica is offline', async () => {
    const cluster = clusterOf();
    fence(cluster, 2);
    expect((await cluster.run('topics alter --topic orders --replication-factor 3')).exitCode).toBe(0);
    expect((await cluster.replicas()).map((ids) => ids.length)).toEqual([3, 3, 3, 3]);
  });

  test('drops the replica on a fenced broker first', async () => {
    const cluster = clusterOf();
    fence(cluster, 1);
    expect((await cluster.run('topics alter --topic orders --replication-factor 1')).exitCode).toBe(0);
    expect(await cluster.replicas()).toEqual([[2], [2], [3], [3]]);
  });

  test('warns that a topic below its min.insync.replicas refuses writes while it is copied', async () => {
    const cluster = clusterOf();
    createTopic(cluster.world, 'single', [[1]]);
    for (const topic of ['orders', 'single'])
      await cluster.run(`configs alter --topic ${topic} --add-config min.insync.replicas=2`);
    const { out } = await cluster.run('topics alter --topic orders,single --replication-factor 3 --dry-run');
    expect(out).toContain('note: topic single has fewer replicas than min.insync.replicas');
  });

  test("says in the plan that the brokers' min.insync.replicas is only assumed", async () => {
    const cluster = new KafkaWorld();
    createTopic(cluster.world, 'orders', [[1, 2]]);
    const { out } = await cluster.run('topics alter --topic orders --replication-factor 1 --dry-run');
    expect(out).toMatch(/note: min.insync.replicas of broker 1, 2, 3 is not known: .*; 1 is assumed/);
  });

  test("rejects a factor below the min.insync.replicas in the brokers' files", async () => {
    const cluster = new KafkaWorld();
    cluster.settingsOf = (id) => ({ 'min.insync.replicas': id === 3 ? '2' : '1' });
    createTopic(cluster.world, 'orders', [[1, 2]]);
    const { exitCode, err } = await cluster.run('topics alter --topic orders --replication-factor 1');
    expect([exitCode, err]).toEqual([1, expect.stringContaining('topic orders has min.insync.replicas=2')]);
  });
});

describe('a command that starts a job', () => {
  const moveByHand = ({ world }: Cluster): unknown =>
    world.run({
      kind: 'AlterPartitionReassignments',
      topics: [{ name: 'orders', partitions: [{ partition: 1, replicas: [2, 1] }] }],
      allowReplicationFactorChange: true,
    });
  const mostlyOffline = (cluster: Cluster): void => {
    createTopic(cluster.world, 'wide', [[1, 3, 4]]);
    for (const id of [3, 4]) fence(cluster, id);
  };
  type Case = [line: string, message: string, racks?: (string | null)[], prepare?: (cluster: Cluster) => unknown];
  const NONE = [null, null, null, null];

  test.each<Case>([
    ['brokers decommission 9', 'broker 9 is not registered'],
    ['brokers decommission 1 2 3', 'too few brokers: partition orders-0 (and 3 more) needs 2 brokers, but only 1'],
    ['brokers decommission 1', 'too few racks: partition orders-0 (and 2 more)', ['a', 'b', 'b', 'b']],
    ['topics alter --topic wide --replication-factor 2', 'wide-0 cannot move: broker 4 is fenced', NONE, mostlyOffline],
    ['brokers decommission 1', 'orders-1 cannot move: it is being moved already', NONE, moveByHand],
    [
      'topics alter --topic orders --replication-factor 1',
      'orders-0 cannot move: it has no leader',
      NONE,
      (one) => [fence(one, 2), fence(one, 1)],
    ],
    [
      'brokers decommission 1',
      'only one job runs at a time',
      NONE,
      (one) => one.run('partitions rebalance --no-follow'),
    ],
    ['partitions rebalance', 'broker 4 has no rack, but others do', ['a', 'b', 'c', null]],
    ['partitions rebalance --throttle 5Mbit', 'allowed: at least 1024 bytes per second'],
    ['topics alter --topic orders --replication-factor 5', 'needs 5 brokers, but only 4'],
    ['topics alter --topic none --replication-factor 2', 'none'],
    ['topics alter --topic orders --replication-factor 3 --partitions 9', 'cannot be used with --partitions'],
    ['topics alter --topic orders --partitions 9 --throttle 1MB', 'need --replication-factor'],
    ['topics alter --topic orders', 'give --partitions or --replication-factor'],
  ])('rejects %s before anything moves, also in a dry run: %s', async (...[line, message, racks, prepare]) => {
    const cluster = clusterOf(worldWith(racks ?? NONE));
    await prepare?.(cluster);
    const before = cluster.world.endOffset;
    for (const flag of ['--dry-run', '--yes']) {
      const { exitCode, err } = await cluster.run(`${line} ${flag}`);
      expect(err).toContain(message);
      expect(exitCode).not.toBe(0);
    }
    expect(cluster.world.endOffset).toBe(before);
  });

  test('accepts fewer racks with --disable-rack-aware', async () => {
    const cluster = clusterOf(worldWith(['a', 'b', 'b', 'b']));
    expect((await cluster.run('brokers decommission 1 --disable-rack-aware')).exitCode).toBe(0);
  });

  test('finds its job if the reply is lost, and follows it while no controller answers', async () => {
    const cluster = clusterOf();
    cluster.fault = { kind: 'StartMoveJob', error: new QuorateError('OUTCOME_UNKNOWN', 'lost'), isApplied: true };
    const onPause = (): void => {
      if (cluster.world.nowMs === 0)
        cluster.fault = { kind: 'DescribeMoveJobs', error: new QuorateError('UNREACHABLE', 'no answer') };
      cluster.advance();
    };
    const { exitCode, err } = await cluster.run('partitions rebalance', { onPause });
    expect([exitCode, err]).toEqual([0, expect.stringContaining('waiting: no answer\n')]);
  });

  test('leaves the job running after Ctrl-C, and says so', async () => {
    const cluster = clusterOf();
    const user = new AbortController();
    const { exitCode, err } = await cluster.run('partitions rebalance', {
      interrupted: user.signal,
      onPause: () => user.abort(),
    });
    expect([exitCode, err]).toEqual([
      10,
      expect.stringContaining("job 1 keeps running. Follow it with 'quorate jobs follow 1'"),
    ]);
    expect((await cluster.run('jobs list')).out).toMatch(/^1 +running .* rebalance$/m);
    const lines = jsonLines((await cluster.run('jobs follow 1 -o json')).out);
    expect([lines[0], lines.at(-1)]).toMatchObject([{ completedMoves: 0 }, { state: 'COMPLETED' }]);
  });
});

describe('partitions reassign cancel beside a job', () => {
  /** Broker 1 leads all eight partitions, so only some of them move at a time. */
  async function withRunningJob(): Promise<{ cluster: Cluster; cancel: (flags: string) => Promise<Outcome> }> {
    const cluster = clusterOf();
    createTopic(cluster.world, 'wide', Array(8).fill([1]));
    await cluster.run('topics alter --topic wide --replication-factor 2 --no-follow');
    cluster.round();
    const onPause = (): void => cluster.round();
    return { cluster, cancel: (flags) => cluster.run(`partitions reassign cancel ${flags}`, { onPause }) };
  }

  test.each(['--all', '--topic wide'])('%s cancels the job too, so that no further move starts', async (flags) => {
    const { cluster, cancel } = await withRunningJob();
    const before = cluster.world.endOffset;
    expect((await cancel(`${flags} --dry-run`)).err).toContain('Job 1 would be cancelled.');
    expect(cluster.world.endOffset).toBe(before);
    expect(await cancel(flags)).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/^Successfully cancelled partition reassignments for: wide-\d,/),
      err: expect.stringContaining('Job 1 was cancelled.'),
    });
    cluster.round();
    expect(await cluster.replicas('wide')).toEqual(Array(8).fill([1]));
  });

  test('--all cancels a job that has not begun a move yet', async () => {
    const cluster = clusterOf();
    await cluster.run('brokers decommission 1 --no-follow');
    const { err } = await cluster.run('partitions reassign cancel --all');
    expect(err).toContain('Job 1 was cancelled.\nBroker 1 stays decommissioned');
    expect(await cluster.replicas()).toEqual(ORDERS);
  });

  test('names the job that goes on after one of its moves is cancelled', async () => {
    const { cluster, cancel } = await withRunningJob();
    const partition = (await cluster.replicas('wide')).findIndex((ids) => ids.length === 2);
    expect((await cancel(`--topic wide --partition ${partition}`)).err).toContain('note: job 1 keeps running');
    cluster.round();
    expect((await cluster.run('jobs describe')).out).toMatch(/State: +running/);
  });

  test('list --watch does not report a cancelled move as completed', async () => {
    const { cluster } = await withRunningJob();
    cluster.world.run({ kind: 'CancelMoveJob', jobId: 1, validateOnly: false });
    const { out } = await cluster.run('partitions reassign list --watch -o json', { onPause: () => cluster.round() });
    expect(jsonLines(out).at(-1)).toMatchObject({ state: 'other-replicas' });
  });
});

describe('a throttle that another client has set', () => {
  const LIST = 'leader.replication.throttled.replicas';
  const RATE = 'leader.replication.throttled.rate';

  function withThrottle(list: string, broker = '1'): Cluster {
    const cluster = clusterOf();
    changeSettings(cluster.world, { resourceType: 'TOPIC', resourceName: 'orders' }, { [LIST]: list });
    changeSettings(cluster.world, { resourceType: 'BROKER', resourceName: broker }, { [RATE]: '2048' });
    return cluster;
  }

  test('is named by the plan, the job and the explanation, with a command that removes it', async () => {
    const cluster = withThrottle('0:1,0:2');
    const limit = 'broker 1 sends at most 2.0 KiB/s';
    expect((await cluster.run('brokers decommission 1 --no-follow')).err).toContain(`topic orders: ${limit}`);
    cluster.round();
    expect((await cluster.run('jobs describe')).out).toContain(`topic orders: ${limit}`);
    const { out } = await cluster.run('partitions explain orders-0');
    expect(out).toContain(`A throttle limits the copy: ${limit}.`);
    expect((await cluster.run(/run: quorate (.*)/.exec(out)?.[1] ?? '')).exitCode).toBe(0);
    for (const line of ['jobs describe', 'partitions explain orders-0'])
      expect((await cluster.run(line)).out).not.toContain('at most');
  });

  test.each([
    { list: '*', broker: '', isNamed: true },
    { list: '1:1', broker: '1', isNamed: false },
    { list: '*', broker: '4', isNamed: false },
  ])('counts only where a listed replica has a rate: %j', async ({ list, broker, isNamed }) => {
    const { out } = await withThrottle(list, broker).run('brokers decommission 1 --dry-run');
    expect(out.includes('sends at most')).toBe(isNamed);
  });

  test("is named by a plan with its own throttle, and the job's own is not taken for another's", async () => {
    const cluster = withThrottle('1:3');
    const { err } = await cluster.run('brokers decommission 1 --throttle 1MiB --no-follow');
    expect(err).toContain('note: topic orders already lists throttled replicas');
    expect(err).toContain('note: broker 1 already has a throttled rate');
    cluster.round();
    cluster.round();
    expect((await cluster.run('jobs describe')).out).not.toContain('Note:');
    expect((await cluster.run('partitions explain orders-0')).out).toContain('Job 1 throttles this move.');
  });
});

test('a job whose copy does not gain says so, and gives the advice once', async () => {
  const { world } = new KafkaWorld({ brokerSessionTimeoutMs: 1e9 });
  createTopic(world, 'orders', [[1]]);
  const cluster = new Cluster(world);
  const user = new AbortController();
  // The new replica has more than the plan expected, but the leader grows faster.
  const ask = async (_login: unknown, query: string, places: readonly ReplicaPlace[]): Promise<number[]> =>
    query === 'replicaSizes'
      ? places.map(({ brokerId }) => (brokerId === 1 ? 1000 + 2 * world.nowMs : world.nowMs))
      : [];
  const { err } = await cluster.run('brokers decommission 1 --throttle 1KiB', {
    openBrokers: async () => ({ ask }) as Awaited<ReturnType<CliIo['openBrokers']>>,
    interrupted: user.signal,
    monotonicMs: () => world.nowMs,
    onPause: () => (world.nowMs < 50_000 ? cluster.round() : user.abort()),
  });
  expect(err).toMatch(/the copy of orders-0 on broker \d is .* behind and does not gain on its leader/);
  expect(err.match(/warning: the job cannot end .* quorate jobs throttle 1 RATE/g)).toHaveLength(1);
  expect(err).not.toContain(' left');
});

test('jobs throttle changes the rates of the running job', async () => {
  const cluster = clusterOf();
  const rate = (): string | null =>
    cluster.world.state.configs.valueOf('BROKER', '4', 'follower.replication.throttled.rate');
  await cluster.run('brokers decommission 1 --throttle 1MiB --no-follow');
  cluster.round();
  await cluster.run('jobs throttle 1 2MiB --dry-run');
  expect((await cluster.run('jobs throttle 1 fast')).exitCode).toBe(2);
  expect((await cluster.run('jobs throttle 2 2MiB')).err).toContain('there is no job 2');
  expect(rate()).toBe('1048576');
  expect((await cluster.run('jobs throttle 1 2MiB')).out).toBe(
    'Throttle of job 1: 2.0 MiB/s per broker (before: 1.0 MiB/s per broker).\n',
  );
  expect(rate()).toBe('2097152');
  await cluster.run('jobs throttle 1 none');
  expect(rate()).toBeNull();
  expect((await cluster.run('jobs follow')).exitCode).toBe(0);
  expect((await cluster.run('jobs throttle 1 2MiB')).err).toContain('job 1 has ended already');
});

test('healing is turned on, off and back to the setting, and the status says which is in force', async () => {
  const cluster = clusterOf();
  const status = async (): Promise<string> => (await cluster.run('healing status')).out;
  const bySetting = "Healing is off.\nIn force: the active controller's setting quorate.healing.enabled=false.\n";
  await cluster.run('configs alter --broker-defaults --add-config quorate.healing.paused=true');
  expect((await cluster.run('healing on --dry-run')).out).toContain('Healing would be on.');
  expect((await cluster.run('healing on', { inputs: 'n' })).err).toMatch(/raises quorate.version for good.*Go on\?/);
  expect(await status()).toBe(bySetting);
  await cluster.run('healing on');
  expect(await status()).toMatch(/^Healing is on.\nIn force: 'quorate healing on'. It overrides .*enabled=false/);
  await cluster.run('healing off');
  expect(await status()).toMatch(/^Healing is off.\nIn force: 'quorate healing off'/);
  await cluster.run('healing reset');
  expect(await status()).toBe(bySetting);
});

test('jobs cancel undoes the moves in progress, and says that the broker stays decommissioned', async () => {
  const cluster = clusterOf();
  expect((await cluster.run('jobs cancel 1')).exitCode).toBe(4);
  await cluster.run('brokers decommission 1 --no-follow');
  cluster.advance();
  await cluster.run('jobs cancel 1 --dry-run');
  expect((await cluster.run('jobs describe 1')).out).toMatch(/State: +running\n.*Moving: +orders-0 from 1,2 to 4,2/s);
  expect((await cluster.run('jobs cancel 1')).out).toContain('Broker 1 stays decommissioned');
  cluster.world.nowMs += 1_000;
  while (cluster.world.tick() !== null);
  expect(await cluster.replicas()).toEqual(ORDERS);
});
