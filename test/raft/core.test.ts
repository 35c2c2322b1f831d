import { expect, test } from 'vitest';
import { epoch, offset } from '../../src/base/ids.ts';
import { learnLeader } from '../../src/raft/transitions.ts';
import { endpointsOf } from './cluster.ts';
import { bootstrap, directoryOf } from './one-raft.ts';
import { hintOf, MOVED } from './peer-messages.ts';
import { coreOf, following, votersRecord } from './replica.ts';

test.each([
  ['another node', { votedId: 3 }],
  ['another disk', { votedDirectoryId: directoryOf(9) }],
])('stops before its vote goes to %s in the same epoch', (_name, change) => {
  const core = coreOf({ state: { votedId: 2, votedDirectoryId: directoryOf(2) } });
  expect(() => core.changeQuorumState({ ...core.quorumState, ...change })).toThrow('two votes');
});

test('takes a high watermark from 0 to the end of the log', () => {
  const core = coreOf();
  core.raiseHighWatermark(offset(0));
  expect(core.highWatermark).toBe(0);
  expect(() => core.raiseHighWatermark(offset(6))).toThrow('past the log end');
});

test('a removed voter may campaign until its removal is committed, and an observer never', () => {
  const mayCampaign = (before: number[], committed: number) => {
    const controlRecords = [...bootstrap(before), { offset: 4, record: votersRecord([2, 3]) }];
    return coreOf({ log: { controlRecords, committedOffset: offset(committed) } }).mayCampaign;
  };
  expect([mayCampaign([1, 2, 3], 4), mayCampaign([1, 2, 3], 5), mayCampaign([2], 4)]).toEqual([true, false, false]);
});

test('uses announced endpoints only for the leader', () => {
  const core = coreOf();
  learnLeader(core, epoch(3), 2, MOVED, 'it announced itself');
  expect([core.endpointsOf(2), core.endpointsOf(3)]).toEqual([MOVED, endpointsOf(3)]);
});

test.each([
  ['Fetch', MOVED],
  ['ReadOffset', endpointsOf(2)],
] as const)('after a failed %s, looks for the leader at %j', (kind, endpoints) => {
  const node = following({ options: { bootstrapPeers: [hintOf(2, MOVED)] } });
  node.raft.askReadOffset(0);
  expect(node.fail(2, kind).status.leader).toEqual(hintOf(2, endpoints));
});

test('names the next address of the leader as soon as a fetch has timed out', () => {
  const node = following({ options: { bootstrapPeers: [hintOf(2, MOVED)] } });
  expect(node.runTo(300).status.leader).toEqual(hintOf(2, MOVED));
});
