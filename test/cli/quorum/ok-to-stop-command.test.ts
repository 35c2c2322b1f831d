import { expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import type { QuorumDescription } from '../../../src/schema/descriptions.ts';
import { heartbeat } from '../../controller/requests.ts';
import { QUORUM } from '../fake-admin.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { createTopic } from '../world-admin.ts';

const NOW_MS = 1_700_000_000_000;

/**
 * Node 2 leads. Its clock shows `elapsedMs`, and each voter has just fetched, but for the one that died at the start.
 */
function quorumAt(elapsedMs: number, deadId: number | null): QuorumDescription {
  const voters = QUORUM.voters.map((voter) => {
    const atMs = voter.id === deadId ? NOW_MS - 100 : NOW_MS + elapsedMs;
    return { ...voter, lastFetchTimestampMs: atMs, lastCaughtUpTimestampMs: atMs };
  });
  return { ...QUORUM, voters, observers: [] };
}

/**
 * Three combined nodes whose brokers have min.insync.replicas=2 in their files. The controllers have the default of 1.
 */
function threeNodes(deadId: number | null = null): KafkaWorld {
  const cluster = new KafkaWorld();
  let elapsedMs = 0;
  cluster.settingsOf = () => ({ 'min.insync.replicas': '2' });
  cluster.describeQuorum = async () => {
    elapsedMs += 100;
    return quorumAt(elapsedMs, deadId);
  };
  createTopic(cluster.world, 'orders', [
    [1, 2, 3],
    [2, 3, 1],
  ]);
  return cluster;
}

test('says yes if every partition and the quorum can do without the node', async () => {
  expect(await threeNodes().run('cluster ok-to-stop --id 1')).toEqual({
    exitCode: 0,
    out: 'OK to stop:  yes\nVoters left: 2, 3 (2 of 3 needed)\n',
    err: '',
  });
});

function withoutSpares(): KafkaWorld {
  const cluster = threeNodes();
  createTopic(cluster.world, 'pairs', [
    [2, 3],
    [1, 2],
  ]);
  createTopic(cluster.world, 'single', [[1], [2], [1]]);
  return cluster;
}

test('does not wait for topics that never have a replica to spare, and names the remedy', async () => {
  const { exitCode, out, err } = await withoutSpares().run('cluster ok-to-stop --id 1 --wait');
  expect([exitCode, err]).toEqual([10, '']);
  expect(out).toBe(`OK to stop:  no
Problem:     2 partitions would be offline, having no replica to spare
  To do:     Waiting does not help. Raise the replication factor, or accept the outage with --accept-no-spare pairs,single
Problem:     1 partition would refuse writes with acks=all, having no replica to spare
  To do:     Waiting does not help. Raise the replication factor above min.insync.replicas, or accept the outage with --accept-no-spare pairs,single
Voters left: 2, 3 (2 of 3 needed)
No writes:   topic pairs (min.insync.replicas=2), partition 1
Offline:     topic single, partition 0, 2
`);
});

test.each(['all', 'pairs,single', 'pairs --accept-no-spare single'])(
  'says yes with --accept-no-spare %s',
  async (value) => {
    const { exitCode, out } = await withoutSpares().run(`cluster ok-to-stop --id 1 --accept-no-spare ${value}`);
    expect([exitCode, out]).toEqual([0, expect.stringContaining('topic single, partition 0, 2 (accepted)')]);
  },
);

test('accepts only the topics that are named', async () => {
  const { out } = await withoutSpares().run('cluster ok-to-stop --id 1 --accept-no-spare single -o json');
  expect(JSON.parse(out)).toMatchObject({
    okToStop: false,
    problems: [{ topics: ['pairs'] }],
    acceptedTopics: ['single'],
  });
});

test.each([
  ['orders', 0, 'under-min-isr-partitions', [1, 2]],
  ['pairs', 1, 'offline-partitions', [1]],
])('waits for the degraded topic %s, although it is accepted', async (topic, partition, code, isr) => {
  const cluster = withoutSpares();
  cluster.setIsr(topic, partition, isr);
  for (const value of ['all', 'orders,pairs,single']) {
    const { out } = await cluster.run(`cluster ok-to-stop --id 1 --accept-no-spare ${value} -o json`);
    expect(JSON.parse(out)).toMatchObject({ okToStop: false, problems: [{ code, topics: [topic], isLasting: false }] });
  }
});

test('waits for a silent broker, although it has a topic with one replica', async () => {
  const cluster = threeNodes();
  createTopic(cluster.world, 'single', [[3]]);
  cluster.world.nowMs += 5_000;
  for (const id of [1, 2]) cluster.world.run(heartbeat(cluster.world, id));
  const { out } = await cluster.run('cluster ok-to-stop --id 1 --accept-no-spare all -o json');
  expect(JSON.parse(out).problems).toMatchObject([
    { code: 'offline-partitions', isLasting: false },
    { code: 'under-min-isr-partitions', isLasting: false },
  ]);
});

test('does not wait if too many nodes would stop together, and does not accept that', async () => {
  const { exitCode, out } = await threeNodes().run('cluster ok-to-stop --id 1 3 --accept-no-spare all --wait');
  expect(exitCode).toBe(10);
  expect(out).toMatch(/Stop fewer voters at a time[\s\S]*Stop fewer nodes at a time/);
});

test('rejects a pattern in place of the names of topics', async () => {
  const { exitCode, err } = await threeNodes().run('cluster ok-to-stop --id 1 --accept-no-spare tmp-*');
  expect([exitCode, err]).toEqual([2, expect.stringContaining('allowed: all, or names of topics')]);
});

test.each(['--id 1 3', '--id 1,3', '--id 1 --id 3'])('checks several nodes together with %s', async (ids) => {
  const { out } = await threeNodes().run(`cluster ok-to-stop ${ids} -o json`);
  expect(JSON.parse(out)).toMatchObject({
    okToStop: false,
    nodeIds: [1, 3],
    problems: [{ code: 'no-majority' }, { code: 'under-min-isr-partitions' }],
    voters: { all: [1, 2, 3], remaining: [2], majority: 2 },
  });
});

test('does not count on a voter that died a moment ago', async () => {
  const { exitCode, out } = await threeNodes(3).run('cluster ok-to-stop --id 1');
  expect(exitCode).toBe(10);
  expect(out).toContain('1 of 3 voters would be left, and the quorum needs 2');
});

test('does not count on a broker that has missed its heartbeats but is not fenced yet', async () => {
  const cluster = threeNodes();
  cluster.world.nowMs += 5_000;
  for (const id of [1, 2]) cluster.world.run(heartbeat(cluster.world, id));
  const { exitCode, out } = await cluster.run('cluster ok-to-stop --id 1');
  expect(exitCode).toBe(10);
  expect(out).toContain('broker 3 has missed its heartbeats');
});

test("says no if the brokers' min.insync.replicas is not known and could matter", async () => {
  const cluster = threeNodes();
  cluster.failure = new QuorateError('UNREACHABLE', 'connection refused');
  const { exitCode, out } = await cluster.run('cluster ok-to-stop --id 1');
  expect(exitCode).toBe(10);
  expect(out).toMatch(/Problem: +min.insync.replicas of broker 2, 3 is not known: connection refused/);
  expect((await cluster.run('cluster ok-to-stop --id 1 --min-insync-replicas 2')).exitCode).toBe(0);
  expect((await cluster.run('cluster ok-to-stop --id 1 --min-insync-replicas 3')).exitCode).toBe(10);
});

test('needs no login for the brokers if the controller knows their min.insync.replicas', async () => {
  const cluster = threeNodes();
  cluster.reportMinimums(() => 3);
  expect((await cluster.run('cluster ok-to-stop --id 1')).out).toContain('topic orders (min.insync.replicas=3)');
  expect(cluster.logins).toEqual([]);
});

test('rejects an unknown id at once, also with --wait', async () => {
  const { exitCode, err } = await threeNodes().run('cluster ok-to-stop --id 7 --wait');
  expect(exitCode).not.toBe(0);
  expect(err).toContain('no broker or controller has the id 7');
});
