/** What a standby controller tells node 1, which has lost the active controller. */
import { expect, test } from 'vitest';
import { standbyReply } from '../../../../../src/controller/operations/sickness/network/standby-reply.ts';
import type { ReportNodeCommand, ReportNodeReply } from '../../../../../src/schema/commands/commands.ts';
import { SickScene } from '../scene.ts';

const REPORT: ReportNodeCommand = {
  kind: 'ReportNode',
  clusterId: 'test',
  nodeId: 1,
  hasBroker: true,
  isOverloaded: false,
  disks: [],
  brokers: [],
};

/** The node's last contact was just before these brokers were fenced. */
function replyAfterFencing(ids: readonly number[], fields: Partial<ReportNodeCommand> = {}): ReportNodeReply | null {
  const scene = new SickScene();
  const unfencedAtOffset = scene.endOffset;
  for (const id of ids) scene.fence(id);
  return standbyReply(scene.state, 'test', { ...REPORT, unfencedAtOffset, ...fields });
}

test('says that a fenced broker is replaced while one other broker serves', () => {
  expect(replyAfterFencing([1, 2])?.fencing).toBe('REPLACED');
});

test('says so if all brokers are fenced', () => {
  expect(replyAfterFencing([1, 2, 3])?.fencing).toBe('ALL_FENCED');
});

test('says nothing while the broker is unfenced', () => {
  expect(replyAfterFencing([2, 3])).toBeNull();
});

test.each<[string, Partial<ReportNodeCommand>]>([
  ['that has not asked', { unfencedAtOffset: undefined }],
  ['of another cluster', { clusterId: 'another' }],
  ['whose broker is not registered', { nodeId: 9 }],
])('says nothing to a node %s', (_, fields) => {
  expect(replyAfterFencing([1], fields)).toBeNull();
});

test('says nothing about an old fencing if it has not applied the unfencing that the node knows of', () => {
  const scene = new SickScene();
  scene.fence(1);
  const unfencedAtOffset = scene.endOffset + 1;
  expect(standbyReply(scene.state, 'test', { ...REPORT, unfencedAtOffset })).toBeNull();
});
