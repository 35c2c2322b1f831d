import { expect, test } from 'vitest';
import { RepairCluster } from './repair-cluster.ts';

function clusterOf(voters: number): RepairCluster {
  const cluster = new RepairCluster(4, voters);
  cluster.create('orders', [1, 2, 3], [3, 1, 2]);
  return cluster;
}

/** What node 3 still has. */
function partsOf(cluster: RepairCluster): readonly string[] {
  return [
    ...(cluster.replicas('orders').flat().includes(3) ? ['replicas'] : []),
    ...(cluster.voterIds.includes(3) ? ['vote'] : []),
    ...(cluster.brokerIds.includes(3) ? ['registration'] : []),
  ];
}

test('empties a running node, takes its vote, and unregisters it once it is stopped', async () => {
  const cluster = clusterOf(4);
  const seen = new Set<string>();
  const onPause = (): void => {
    seen.add(partsOf(cluster).join());
    if (cluster.world.nowMs > 20_000) cluster.kill(3);
    else cluster.pass(1);
  };
  const { exitCode, out, err } = await cluster.run('cluster remove-node 3', { onPause, inputs: 'y' });
  expect([exitCode, out]).toEqual([0, expect.stringContaining('Node 3 is removed.')]);
  expect(err).toContain('waiting: stop node 3 now');
  expect(err).not.toContain('warning');
  expect([...seen].filter((parts) => parts !== 'vote,registration')).toEqual([
    'replicas,vote,registration',
    'registration',
  ]);
  expect(partsOf(cluster)).toEqual([]);
  expect(await cluster.run('cluster remove-node 3')).toMatchObject({
    exitCode: 0,
    out: 'Node 3 has no replicas, no vote and no registration.\n',
  });
});

test('rejects an id that the cluster does not know, unless --if-exists is given', async () => {
  const cluster = clusterOf(3);
  const { exitCode, err } = await cluster.run('cluster remove-node 33');
  expect([exitCode, err]).toEqual([4, expect.stringContaining('the nodes are 1, 2, 3, 4')]);
  expect((await cluster.run('cluster remove-node 33 --if-exists')).exitCode).toBe(0);
});

test.each([
  ['broker', 3, 4],
  ['controller', 5, 5],
])('succeeds again for a node with only a %s that it has removed', async (_role, voters, id) => {
  const cluster = clusterOf(voters);
  cluster.kill(id);
  expect((await cluster.run(`cluster remove-node ${id}`)).out).toContain('is removed');
  expect((await cluster.run(`cluster remove-node ${id}`)).exitCode).toBe(0);
});

test('takes the vote of a lost node first', async () => {
  const cluster = clusterOf(4);
  cluster.kill(3);
  const { exitCode, out } = await cluster.run('cluster remove-node 3 --no-follow -o json');
  expect([exitCode, JSON.parse(out).stepsLeft]).toEqual([10, ['move-replicas', 'unregister']]);
  expect(partsOf(cluster)).toEqual(['replicas', 'registration']);
});

test.each([
  ['--dry-run', {}],
  ['--wait 0', { inputs: 'n' }],
])('shows its steps, warns of two voters, and changes nothing with %s and %j', async (flags, environment) => {
  const cluster = clusterOf(3);
  const before = cluster.world.endOffset;
  const { out, err } = await cluster.run(`cluster remove-node 3 ${flags}`, environment);
  expect(out + err).toMatch(
    /1\. Move its replicas.*\n.*2\. Take its vote.*\n.*3\. Wait.*\n.*4\. Unregister.*\nwarning: two voters will be left/,
  );
  expect([cluster.world.endOffset, cluster.voterIds]).toEqual([before, [1, 2, 3]]);
});

test('moves nothing if the quorum needs the vote', async () => {
  const cluster = clusterOf(3);
  cluster.start(5);
  cluster.kill(1);
  const before = cluster.world.endOffset;
  expect((await cluster.run('cluster remove-node 3')).exitCode).toBe(5);
  expect(cluster.world.endOffset).toBe(before);
});

test.each([0, 1, 2])('goes on after it was killed before its change %d', async (killAt) => {
  const cluster = clusterOf(4);
  cluster.kill(3);
  cluster.killAt = killAt;
  expect((await cluster.run('cluster remove-node 3')).exitCode).toBe(3);
  expect((await cluster.run('cluster remove-node 3')).exitCode).toBe(0);
  expect(partsOf(cluster)).toEqual([]);
});

test('follows the job of an earlier run, and leaves a running broker registered', async () => {
  const cluster = clusterOf(4);
  await cluster.run('cluster remove-node 3 --no-follow');
  expect(await cluster.run('cluster remove-node 3 --wait 3')).toMatchObject({
    exitCode: 10,
    err: expect.stringContaining('Wait for job 1'),
    out: expect.stringContaining('Stop node 3, and run the command again.'),
  });
  expect(partsOf(cluster)).toEqual(['registration']);
});

test('leaves a broker registered that was recommissioned meanwhile', async () => {
  const cluster = clusterOf(4);
  const onPause = (): void => {
    cluster.pass(1);
    if (cluster.voterIds.includes(3) || !cluster.world.state.brokers.isActive(3)) return;
    cluster.world.run({ kind: 'RecommissionBroker', brokerId: 3, validateOnly: false });
    cluster.kill(3);
  };
  expect((await cluster.run('cluster remove-node 3', { onPause })).err).toContain('broker 3 was recommissioned');
  expect(partsOf(cluster)).toEqual(['registration']);
});

test('keeps the vote if another voter was removed while the replicas moved', async () => {
  const cluster = clusterOf(4);
  const onPause = (): void => {
    cluster.quorum = { ...cluster.quorum, voters: cluster.quorum.voters.filter(({ id }) => id !== 4) };
    cluster.pass(1);
  };
  expect((await cluster.run('cluster remove-node 3', { onPause })).err).toContain('the voters have changed');
  expect(partsOf(cluster)).toEqual(['vote', 'registration']);
});

test('remove-controller warns and asks only before it leaves fewer than three voters', async () => {
  const cluster = clusterOf(4);
  expect(await cluster.run('quorum remove-controller --controller-id 4', { inputs: 'n' })).toMatchObject({ err: '' });
  for (const flags of ['', ' --dry-run']) {
    const { err } = await cluster.run(`quorum remove-controller --controller-id 3${flags}`, { inputs: 'n' });
    expect(err).toContain('warning: two voters will be left');
  }
  expect(cluster.voterIds).toEqual([1, 2, 3]);
});
