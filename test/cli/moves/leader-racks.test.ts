/** What the commands that plan, and healing, do for topics that prefer racks for their leaders. */
import { expect, test } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import { LEADER_RACKS, LeaderRacks } from '../../../src/base/settings/leader-racks.ts';
import type { BrokerLoad } from '../../../src/client/moves/broker-changes.ts';
import { rackLoadNotes, readLeaderPreference } from '../../../src/client/moves/leader-racks.ts';
import type { ControllerOptions } from '../../../src/controller/options.ts';
import type { Command, Replies } from '../../../src/schema/commands/commands.ts';
import { changeSettings } from '../../controller/requests.ts';
import { RepairCluster } from './repair-cluster.ts';

/** `racks`: a letter for each of the brokers 1, 2 and so on. `lists`: the replicas of topic t, such as "123 231". */
function clusterOf(
  racks: string,
  value: string,
  lists: string,
  options: Partial<ControllerOptions> = {},
): RepairCluster {
  const cluster = new RepairCluster(0, 3, options);
  for (const [at, rack] of [...racks].entries()) cluster.start(at + 1, rack);
  cluster.create('t', ...lists.split(' ').map((list) => [...list].map(Number)));
  changeSettings(cluster.world, { resourceType: 'BROKER', resourceName: '' }, { [LEADER_RACKS]: value });
  return cluster;
}

const listsOf = (cluster: RepairCluster): string =>
  cluster
    .partitions('t')
    .map(({ replicas }) => replicas.join(''))
    .join(' ');
const leadersOf = (cluster: RepairCluster): string =>
  cluster
    .partitions('t')
    .map(({ leader }) => leader)
    .join('');

async function outputOf(cluster: RepairCluster, line: string): Promise<string> {
  const { exitCode, out, err } = await cluster.run(line);
  expect(exitCode, err).toBe(0);
  return out + err;
}

test('a rebalance shows the load of the racks, and moves the leaders without a copy', async () => {
  const cluster = clusterOf('abc', 'b,a', '123 231 312');
  const output = await outputOf(cluster, 'partitions rebalance --yes');
  expect(output).toContain('rack b will lead 3 of 3 partitions (now 1)');
  expect(output).toContain('afterwards: t, with 3 preferred leaders per broker of rack b, and 3 replicas per broker');
  expect(output).toContain('copies nothing');
  expect(listsOf(cluster)).toBe('213 213 213');
  expect(leadersOf(cluster)).toBe('222');
  expect(await outputOf(cluster, 'partitions rebalance --yes')).toContain('No move would');
});

test('a rebalance counts the partitions that have no replica in the rack', async () => {
  const cluster = clusterOf('abc', 'a,c', '12 23 31');
  expect(await outputOf(cluster, 'partitions rebalance --yes')).toMatch(/will not lead 1 partition, .* t-1 in rack a/);
  expect(listsOf(cluster)).toBe('12 32 13');
});

test('a rebalance that ignores racks ignores the config too', async () => {
  const cluster = clusterOf('abc', 'a', '123 231 312');
  expect(await outputOf(cluster, 'partitions rebalance --yes --disable-rack-aware')).toContain('No move would');
});

test('a decommission keeps the leaders in the rack', async () => {
  const cluster = clusterOf('abca', 'a', '12 13 42 43');
  await outputOf(cluster, 'brokers decommission 1 --yes');
  expect(listsOf(cluster)).toBe('42 43 42 43');
});

test('a generated reassignment has the replicas in the order of the racks', async () => {
  const output = await outputOf(
    clusterOf('abc', 'c,b', '123 231 312'),
    'partitions reassign generate --topic t -o json',
  );
  expect(output.replace(/\s/g, '').match(/"replicas":\[3,2,1\]/g)).toHaveLength(3);
});

test('healing replaces a lost leader within the rack, and gives a new broker there its leaders', () => {
  const healing = { enabled: true, delayMs: 1_000, throttleBytesPerSecond: 0 };
  const cluster = clusterOf('abca', 'a', '12 13 42 43', { healing });
  cluster.kill(1);
  cluster.pass(30);
  expect(listsOf(cluster)).toBe('42 43 42 43');
  cluster.start(5, 'a');
  cluster.pass(30);
  expect([...leadersOf(cluster)].sort().join('')).toBe('4455');
});

test('the notes name what producers send to a rack, and a rack that has lost its last broker', () => {
  const load = (preferredLeaders: number): BrokerLoad => ({
    replicas: 4,
    preferredLeaders,
    bytes: 0,
    writtenBytesPerSecond: 4096,
    leaderBytesPerSecond: 1024 * preferredLeaders,
  });
  const brokers = [
    { brokerId: 1, rack: 'a', before: load(2), after: load(3) },
    { brokerId: 2, rack: 'b', before: load(2), after: load(1) },
  ];
  expect(rackLoadNotes({ racks: new LeaderRacks('a,x'), notes: [] }, brokers)).toEqual([
    "rack a will lead 3 of 4 partitions (now 2), and get 3.0 KiB/s of the producers' 4.0 KiB/s (now 2.0 KiB/s)",
    `no broker is in rack x any more; take it out of ${LEADER_RACKS}`,
  ]);
});

test('a plan says so if its user may not read the config', async () => {
  const result = failure('CLUSTER_AUTHORIZATION_FAILED', 'not allowed');
  const reply = { kind: 'DescribeConfigs', resources: [{ resourceType: 'BROKER', resourceName: '', result }] };
  const execute = async <C extends Command>(): Promise<Replies[C['kind']]> => reply as unknown as Replies[C['kind']];
  const { notes } = await readLeaderPreference({ execute }, [{ rack: 'a' }]);
  expect(notes).toEqual([expect.stringContaining('you need the permission DescribeConfigs')]);
});
