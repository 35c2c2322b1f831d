/** The files of a deleted topic are in a directory that is being emptied. */
import { expect, test } from 'vitest';
import type { RestorePlan } from '../../../../src/client/kept/restore-topic.ts';
import { cordonLines } from '../../../../src/client/kept/result-texts.ts';
import type { RestoreTopicReply } from '../../../../src/schema/commands/kept-topics.ts';
import { heartbeat, named } from '../../requests.ts';
import { KeptCluster, restoreCommand } from './kept-cluster.ts';

test('a restore into a cordoned directory needs consent, and its result names the broker', () => {
  const cluster = new KeptCluster([
    [1, 2],
    [2, 3],
    [1, 3],
  ]);
  const { world } = cluster;
  const updates = [{ feature: 'metadata.version', maxVersionLevel: 30, upgradeType: 'UPGRADE' }] as const;
  world.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
  for (const node of cluster.nodes) node.log = { directoryId: named(`directory of ${node.id}`) };
  expect(cluster.gaps()).toEqual([]);
  world.run(heartbeat(world, 2, { cordonedLogDirs: [named('directory of 2')] }));
  const { stage, gaps, gapCodes } = cluster.restore(restoreCommand()) as RestoreTopicReply;
  expect([stage, gapCodes]).toEqual(['PLANNED', ['cordoned:2:0', 'cordoned:2:1']]);
  expect(gaps).toEqual([expect.stringContaining('will return to a cordoned log directory of broker 2')]);
  expect(cluster.restore(restoreCommand('orders', gapCodes))).toMatchObject({ stage: 'CREATED' });
  expect(cordonLines({ gapCodes, request: { newName: 'orders' } } as RestorePlan)).toEqual([
    expect.stringContaining('Broker 2 now has replicas of orders in a cordoned log directory'),
  ]);
});

test('the list of kept topics has the directories that the nodes report', () => {
  const cluster = new KeptCluster([[1, 2]]);
  const { copies } = cluster.nodes[1];
  for (const [topicId, copy] of copies) copies.set(topicId, { ...copy, directories: ['/b'] });
  cluster.pass(500);
  expect(cluster.world.run({ kind: 'ListKeptTopics' }).reply).toMatchObject({
    topics: [{ brokerIds: [1, 2], directories: [{ brokerId: 2, path: '/b' }] }],
  });
});
