/** Which elections the active controller reports as unclean, for the metric and the alert. */
import { expect, test } from 'vitest';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import { named, registration, topic } from '../../controller/requests.ts';
import { heartbeatCommand } from '../../fixtures/records.ts';
import { CLUSTER_ID, SmallCluster } from './small-cluster.ts';

const FEATURES = [
  { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
  { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  { name: ELR_FEATURE, minVersion: 0, maxVersion: 1 },
];

test('reports the return of a crashed last leader only for the partition that has another replica', () => {
  const cluster = new SmallCluster([1], []);
  const start = (brokerId: number, incarnation: string): void => {
    const own = { incarnationId: named(incarnation), logDirs: [named(`directory ${brokerId}`)] };
    const fields = { brokerKind: 'kafka', clusterId: CLUSTER_ID, features: FEATURES, ...own } as const;
    const { brokerEpoch } = cluster.run(registration(brokerId, fields));
    cluster.run(heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset: 1_000 }));
  };
  start(102, 'the follower');
  cluster.advance(1_000);
  start(101, 'the leader');
  const updates = [
    { feature: 'metadata.version', maxVersionLevel: 25, upgradeType: 'UPGRADE' },
    { feature: ELR_FEATURE, maxVersionLevel: 1, upgradeType: 'UPGRADE' },
  ] as const;
  cluster.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
  const topics = [[101], [101, 102]].map((replicas) =>
    topic(`factor-${replicas.length}`, { assignments: [{ partition: 0, replicas }] }),
  );
  cluster.run({ kind: 'CreateTopics', topics, validateOnly: false });
  cluster.advance(10_000);
  start(101, 'after the crash');

  const { partitions } = cluster.driver(1).inspect().state;
  expect([0, 1].map((row) => partitions.isRecovering(row))).toEqual([true, true]);
  const logged = cluster.events(1).filter(({ event }) => event === 'unclean-elections');
  expect(logged).toEqual([{ event: 'unclean-elections', detail: { partitions: 1 } }]);
});
