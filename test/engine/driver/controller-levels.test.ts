/** The feature levels that the leader knows for other controllers, and their effect on UpdateFeatures. */
import { expect, test } from 'vitest';
import { ControllerLevels } from '../../../src/engine/driver/controller-levels.ts';
import { resolveRaftOptions } from '../../../src/raft/options.ts';
import { directoryOf, fetchRequest, raftOf, restored } from '../../raft/one-raft.ts';
import { defaultDependencies } from './context.ts';
import { SmallCluster } from './small-cluster.ts';

const RAISE = {
  kind: 'UpdateFeatures',
  updates: [{ feature: 'metadata.version', maxVersionLevel: 33, upgradeType: 'UPGRADE' }],
  validateOnly: false,
} as const;

test('does not raise a feature level until every controller has fetched from this leader', () => {
  const cluster = new SmallCluster([1, 2, 3], []);
  cluster.until('a leader', () => cluster.leader !== null);
  const first = cluster.leader ?? 0;
  cluster.kill(first);
  cluster.until('another leader', () => cluster.leader !== null);
  expect(() => cluster.run(RAISE)).toThrow(`controller ${first} has not contacted the leader`);
});

test('raises a feature level once all controllers have fetched', () => {
  const cluster = new SmallCluster([1, 2, 3], []);
  cluster.until('a leader', () => cluster.leader !== null);
  cluster.advance(500);
  cluster.run(RAISE);
  const { levels } = cluster.driver(cluster.leader ?? 0).finalizedFeatures();
  expect(levels).toContainEqual(['metadata.version', 33]);
});

test("trusts only members' feature ranges from the current epoch, and assumes level 21 if none is sent", () => {
  const raft = raftOf(1, restored([1, 2, 3]));
  const reported = {
    ledEpoch: fetchRequest(2).epoch,
    describe: (nowMs: number) => raft.describe(nowMs),
    hasVoter: (id: number) => raft.hasVoter(id),
  };
  const clock = { monotonicMs: () => 0, wallMs: () => 0 };
  const raftOptions = resolveRaftOptions({
    self: { id: 1, directoryId: directoryOf(1) },
    clusterId: 'c',
    endpoints: [],
  });
  const levels = new ControllerLevels({ ...defaultDependencies(), raftOptions, raft: reported, clock });
  const newest = (): unknown => levels.others().map(({ id, newestMetadataVersion }) => [id, newestMetadataVersion]);
  levels.heard(fetchRequest(2, { newestMetadataVersion: 33, newestQuorateVersion: 1 }));
  levels.heard(fetchRequest(3));
  levels.heard(fetchRequest(4, { newestMetadataVersion: 33 }));
  expect(newest()).toEqual([
    [2, 33],
    [3, 21],
  ]);
  expect(levels.others().map(({ newestQuorateVersion }) => newestQuorateVersion)).toEqual([1, 0]);
  expect([2, 4].map((id) => levels.isMember(id))).toEqual([true, false]);
  reported.ledEpoch++;
  expect(newest()).toEqual([
    [2, null],
    [3, null],
  ]);
});
