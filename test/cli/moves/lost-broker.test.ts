/** A broker is lost for good, with a partition that had no other replica. */
import { describe, expect, test } from 'vitest';
import type { ControllerOptions } from '../../../src/controller/options.ts';
import { heartbeat, newIsr } from '../../controller/requests.ts';
import type { Outcome } from '../run-in-process.ts';
import { RepairCluster } from './repair-cluster.ts';

const HEALING = { healing: { enabled: true, delayMs: 30_000, throttleBytesPerSecond: 0 } };

function withLostBroker(options: Partial<ControllerOptions> = {}, nodes = 4, voters = 4): RepairCluster {
  const cluster = new RepairCluster(nodes, voters, options);
  cluster.create('orders', [1, 2, 3], [3, 1, 2]);
  cluster.create('scratch', [3], [1]);
  cluster.kill(3);
  return cluster;
}

/** The first command that a result advises. */
function adviceOf({ out }: Outcome, line = /./): string {
  const text = out.split('\n').filter((one) => line.test(one));
  return /: quorate ([^;\n]*?)\.?$/m.exec(text.join('\n'))?.[1] ?? `no advice in ${out}`;
}

async function expectRepaired(cluster: RepairCluster): Promise<void> {
  expect(await cluster.run('cluster health')).toMatchObject({
    exitCode: 0,
    out: expect.not.stringContaining('Remark'),
  });
  expect(cluster.replicas('orders')).toEqual(Array(2).fill([1, 2, 4]));
  expect([cluster.replicas('scratch').flat().length, cluster.brokerIds, cluster.voterIds]).toEqual([
    2,
    [1, 2, 4],
    [1, 2, 4],
  ]);
}

describe('the advice leads to a healthy cluster', () => {
  test('without healing', async () => {
    const cluster = withLostBroker();
    const remove = adviceOf(await cluster.run('cluster health'), /broker 3 is away/);
    const first = await cluster.run(remove);
    expect(first).toMatchObject({ exitCode: 10, out: expect.stringContaining('Job 1 is incomplete: 2 of 2 moves') });
    expect([cluster.replicas('orders').flat().includes(3), cluster.replicas('scratch')]).toEqual([false, [[3], [1]]]);
    expect((await cluster.run(adviceOf(first), { inputs: 'y' })).exitCode).toBe(0);
    expect(first.out).toContain('run the command again');
    expect((await cluster.run(remove)).exitCode).toBe(0);
    await expectRepaired(cluster);
  });

  test('with healing, which says beforehand when it will act', async () => {
    const cluster = withLostBroker(HEALING);
    const { out } = await cluster.run('cluster health');
    const dueMs = Date.parse(/the replicas of broker 3 will be replaced at (\S+Z)/.exec(out)?.[1] ?? '');
    cluster.pass((dueMs - cluster.world.now.wallMs) / 1000 - 1);
    expect((await cluster.run('jobs list')).out).not.toContain('replace the replicas');
    cluster.pass(15);
    expect(cluster.replicas('orders').flat()).not.toContain(3);
    const giveUp = adviceOf(await cluster.run('cluster health'), /healing waits/);
    expect((await cluster.run(giveUp, { inputs: 'y' })).exitCode).toBe(0);
    const remove = adviceOf(await cluster.run('cluster health'), /no partition needs it: .*, or run/);
    expect((await cluster.run(remove)).exitCode).toBe(0);
    await expectRepaired(cluster);
  });

  test('if the broker was unregistered first', async () => {
    const cluster = withLostBroker();
    const { err } = await cluster.run('brokers unregister 3');
    expect(err).toContain('node 3 is also a voter, and keeps its vote');
    await cluster.run('brokers decommission 3');
    const again = await cluster.run('brokers decommission 3');
    expect(again).toMatchObject({ exitCode: 10, err: expect.stringContaining('keeps its vote') });
    await cluster.run(adviceOf(again), { inputs: 'y' });
    await cluster.run(adviceOf(await cluster.run('cluster health'), /voter 3/));
    await expectRepaired(cluster);
  });

  test('of three nodes, once a broker is added', async () => {
    const cluster = withLostBroker({}, 3, 1);
    const before = cluster.world.endOffset;
    expect((await cluster.run('cluster remove-node 3')).err).toContain('add a broker');
    expect(cluster.world.endOffset).toBe(before);
    cluster.start(4);
    await cluster.run(adviceOf(await cluster.run('partitions explain scratch-0')), { inputs: 'y' });
    expect((await cluster.run('cluster remove-node 3')).exitCode).toBe(0);
    expect(cluster.replicas('orders')).toEqual(Array(2).fill([1, 2, 4]));
  });

  test('if a replica that is out of sync is left', async () => {
    const cluster = new RepairCluster(4, 4);
    cluster.create('pair', [3, 1]);
    cluster.world.run(newIsr(cluster.world, 3, 'pair', 0, { isr: [{ brokerId: 3, brokerEpoch: -1 }] }));
    cluster.world.run(heartbeat(cluster.world, 3, { wantFence: true }));
    cluster.kill(3);
    expect((await cluster.run('partitions give-up pair-0 --yes')).err).toContain('is not lost: you can elect');
    expect((await cluster.run(adviceOf(await cluster.run('cluster remove-node 3')))).exitCode).toBe(0);
    expect((await cluster.run('cluster remove-node 3')).exitCode).toBe(0);
    expect((await cluster.run('cluster health')).exitCode).toBe(0);
  });
});

test('the least even topic afterwards leaves out a broker that leaves but keeps a lost partition', async () => {
  const cluster = new RepairCluster(4, 4);
  cluster.create('orders', [1, 3], [2, 3], [4, 3]);
  cluster.create('scratch', [3], [1], [2], [4]);
  cluster.kill(3);
  const even = 'Least even topic afterwards: orders, with 1 preferred leader and 2 replicas per broker.';
  expect((await cluster.run('cluster remove-node 3')).err).toContain(even);
  cluster.start(5);
  expect((await cluster.run('brokers decommission 5 --dry-run')).out).toContain(even);
});

describe('partitions give-up', () => {
  const isWhole = ({
    replicas,
    isr,
    leader,
  }: {
    replicas: readonly number[];
    isr: readonly number[];
    leader: number;
  }) => leader >= 0 && !replicas.includes(3) && isr.length === replicas.length;

  test.each([
    ['scratch-0', {}, 2, 'To agree, add --yes'],
    ['scratch-0', { inputs: 'n' }, 2, 'The messages of 1 partition will be lost for good'],
    ['scratch-0 --dry-run', {}, 0, 'scratch-0 loses the messages that are on broker 3, and starts again on broker 4'],
    ['scratch-0 scratch-1 --yes', {}, 1, 'scratch-1 is not lost: broker 1 leads it'],
    ['scratch-0 scratch-7 --yes', {}, 4, 'there is no partition scratch-7'],
    ['--broker 1 --yes', {}, 0, 'No partition of this broker is lost'],
    ['--yes', {}, 2, 'either name partitions, or give --broker'],
  ])('changes nothing with %s and %j', async (flags, environment, code, text) => {
    const cluster = withLostBroker();
    const before = cluster.world.endOffset;
    const { exitCode, out, err } = await cluster.run(`partitions give-up ${flags}`, environment);
    expect([exitCode, out + err, cluster.world.endOffset]).toEqual([code, expect.stringContaining(text), before]);
  });

  test('rejects a partition whose broker is fenced but runs', async () => {
    const cluster = withLostBroker();
    cluster.world.run(heartbeat(cluster.world, 3, { wantFence: true }));
    expect((await cluster.run('partitions give-up scratch-0 --yes')).err).toContain('broker 3 was running');
  });

  test('keeps the number of replicas, and the other partitions', async () => {
    const cluster = new RepairCluster(5, 3);
    cluster.create('pairs', [3, 5], [1, 3]);
    for (const id of [5, 3]) cluster.kill(id);
    expect((await cluster.run('partitions give-up --broker 3 --yes')).exitCode).toBe(0);
    cluster.pass(1);
    expect(cluster.partitions('pairs').map(isWhole)).toEqual([true, false]);
    expect(cluster.replicas('pairs')).toEqual([
      [2, 4],
      [1, 3],
    ]);
  });

  test.each([
    [
      'eligible leader replicas',
      'features upgrade --feature metadata.version=23 --feature eligible.leader.replicas.version=1',
    ],
    ['unclean elections', 'configs alter --topic scratch --add-config unclean.leader.election.enable=true'],
  ])('works with %s', async (_, line) => {
    const cluster = new RepairCluster(4, 4);
    cluster.create('scratch', [3]);
    expect(await cluster.run(line)).toMatchObject({ exitCode: 0 });
    cluster.kill(3);
    expect((await cluster.run('partitions give-up scratch-0 --yes')).exitCode).toBe(0);
    expect(cluster.partitions('scratch').map(isWhole)).toEqual([true]);
  });

  test.each([1, 2])('goes on after it was killed before its change %d', async (killAt) => {
    const cluster = withLostBroker();
    cluster.killAt = killAt;
    expect((await cluster.run('partitions give-up --broker 3 --yes')).exitCode).toBe(3);
    cluster.pass(1);
    expect((await cluster.run('partitions give-up --broker 3 --yes')).exitCode).toBe(0);
    expect(cluster.partitions('scratch').map(isWhole)).toEqual([true, true]);
  });

  test('loses nothing if the broker returns before the election', async () => {
    const cluster = withLostBroker();
    cluster.killAt = 1;
    await cluster.run('partitions give-up scratch-0 --yes');
    cluster.start(3);
    expect(cluster.partitions('scratch')[0]).toMatchObject({ leader: 3, leaderRecoveryState: 'RECOVERED' });
  });
});
