/** What health says about the loss of a rack, and whether its remedies work. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { rackRemarks } from '../../../src/client/health/rack-remarks.ts';
import type { BrokerDescription, CheckHealthReply } from '../../../src/schema/commands/commands.ts';
import { changeSettings } from '../../controller/requests.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { RepairCluster } from './repair-cluster.ts';

/** `racks`: a letter for each broker; "-": it has none. */
function clusterOf(racks: string, minIsr: number, ...replicas: readonly (readonly number[])[]): RepairCluster {
  const cluster = new RepairCluster(0, 3, { maxScanRowsPerStep: 64 });
  for (const [at, rack] of [...racks].entries()) cluster.start(at + 1, rack === '-' ? null : rack);
  cluster.create('t', ...replicas);
  changeSettings(cluster.world, { resourceType: 'TOPIC', resourceName: 't' }, { 'min.insync.replicas': `${minIsr}` });
  return cluster;
}

async function remarksOf(cluster: RepairCluster): Promise<readonly string[]> {
  const { exitCode, out } = await cluster.run('cluster health -o json', { isSlow: false });
  expect(exitCode).toBe(0);
  return (JSON.parse(out) as { remarks: string[] }).remarks.filter((remark) => remark.includes('rack'));
}

test.each(['---', 'aaa', 'abc'])('says nothing about three replicas in the racks %s', async (racks) => {
  expect(await remarksOf(clusterOf(racks, 2, [1, 2, 3]))).toEqual([]);
});

test.each([
  ['ab-', 2, [1, 2], /is not known: broker 3 has no rack, but others do/],
  ['abc', 1, [2], /rack b: 1 would be offline; run .* --replication-factor 2,/],
  ['aabb', 2, [1, 2, 3], /rack a: 1 would be under min ISR; run .* --replication-factor 4,/],
  ['aab', 2, [1, 2, 3], /rack a: 1 would be under min ISR; .* add one in a new rack/],
])('has a remark for the racks %s, a minimum of %d and the replicas %j', async (racks, minIsr, replicas, text) => {
  expect(await remarksOf(clusterOf(racks, minIsr, replicas))).toEqual([expect.stringMatching(text)]);
});

test('names partitions and racks, and does not count on a replica that is being added', async () => {
  const cluster = clusterOf('aaabbc', 2, [1, 2, 3], [1, 4, 6], [4, 5, 6]);
  const topics = [{ name: 't', partitions: [{ partition: 0, replicas: [1, 4, 6] }] }];
  cluster.world.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: false });
  expect(await remarksOf(cluster)).toEqual([
    'each of 2 partitions (t-0, t-2) depends on one of the racks a, b: without their own rack, 1 would be offline, and 1 would be under min ISR; run quorate partitions rebalance',
  ]);
});

test('counts what the loss of each rack would harm, and its commands leave no such partition', async () => {
  const layouts = fc.stringMatching(/^ab[abc]{2,5}$/).chain((racks) =>
    fc.integer({ min: 1, max: 4 }).chain((factor) => {
      const replicas = fc.shuffledSubarray(
        [...racks].map((_, at) => at + 1),
        { minLength: factor, maxLength: factor },
      );
      return fc.tuple(
        fc.constant(racks),
        fc.integer({ min: 1, max: Math.min(2, factor) }),
        fc.array(replicas, { minLength: 1, maxLength: 5 }),
      );
    }),
  );
  const seen = new Set<string>();
  const property = fc.asyncProperty(layouts, async ([racks, minIsr, lists]) => {
    const cluster = clusterOf(racks, minIsr, ...lists);
    const leftWithFewer = (than: number): number =>
      cluster
        .replicas('t')
        .filter((ids) => [...racks].some((lost) => ids.filter((id) => racks[id - 1] !== lost).length < than)).length;
    const [risk] = (cluster.world.run({ kind: 'CheckHealth' }).reply as CheckHealthReply).rackRisks ?? [];
    expect(risk?.offlinePartitions ?? 0).toBe(leftWithFewer(1));
    expect(risk?.underMinIsrPartitions ?? 0).toBe(leftWithFewer(minIsr) - leftWithFewer(1));
    if (risk === undefined) return;
    seen.add(risk.remedy);
    if (risk.remedy === 'MORE_RACKS') cluster.start(racks.length + 1, 'new');
    for (const [, command = ''] of (await remarksOf(cluster)).join().matchAll(/quorate ([^,]+)/g))
      expect(await cluster.run(`${command.replace('NAME', 't')} --yes`)).toMatchObject({ exitCode: 0 });
    expect(leftWithFewer(minIsr)).toBe(0);
  });
  await fc.assert(property, {
    numRuns: 12,
    examples: [[['aaab', 2, [[1, 2, 4]]]], [['aabb', 1, [[1, 2]]]], [['aabb', 1, [[1]]]]],
  });
  expect(seen.size).toBe(3);
});

test.each([
  ['abc', [1, 2, 3], []],
  ['aaa', [1, 2, 3], []],
  ['aab', [1, 2, 3], ['rack a: it has 2 of 3 voters (1, 2)']],
  ['aab', [1, 2, 3, 9], ['rack a: it has 2 of 4 voters (1, 2)']],
  ['aab', [1, 2, 3, 8, 9], []],
  ['aab', [7, 8, 9], []],
])('checks the quorum with the racks %s and the voters %j', (racks, voterIds, texts) => {
  const { reply } = new KafkaWorld().world.run({ kind: 'DescribeBrokers', brokerIds: null });
  const brokers = (reply as { brokers: BrokerDescription[] }).brokers.map((broker, at) => ({
    ...broker,
    rack: racks.charAt(at),
  }));
  expect(rackRemarks(brokers, voterIds, {})).toEqual(texts.map((text) => expect.stringContaining(text)));
});

test.each([
  ['abc', []],
  ['aab', ['rack a: it has 2 of 3 voters (7, 8)']],
  ['a', []],
])('checks a quorum whose controllers name the racks %s', (racks, texts) => {
  const { reply } = new KafkaWorld().world.run({ kind: 'DescribeBrokers', brokerIds: null });
  const brokers = (reply as { brokers: BrokerDescription[] }).brokers.map((one, at) => ({ ...one, rack: `${at}` }));
  const controllerRacks = [...racks].map((rack, at) => ({ nodeId: 7 + at, rack }));
  const remarks = rackRemarks(brokers, [7, 8, 9], { controllerRacks });
  expect(remarks).toEqual(texts.map((text) => expect.stringContaining(text)));
});
