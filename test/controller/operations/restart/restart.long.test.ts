import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withoutHidden } from '../../../../src/controller/access/hidden-topics.ts';
import { MAX_ERROR_MS } from '../../../../src/controller/operations/restart/node-proof.ts';
import { MAX_SILENCE_MS } from '../../../../src/controller/operations/restart/restart-turn.ts';
import { demotedBrokerIds, demotionOf } from '../../../../src/metadata/demotions.ts';
import type { DescribeRestartReply } from '../../../../src/schema/commands/commands.ts';
import { hiding } from '../../access/clients.ts';
import { changeSettings, demotion } from '../../requests.ts';
import { partitionsNamed } from '../moves/move-world.ts';
import { IDS, RestartWorld } from './restart-world.ts';

const NOT_YET = { kind: 'no', why: 'a replica lags', isLasting: false } as const;
const saying = (text: string): object => ({ message: expect.stringContaining(text) });
const demoted = (nodes: RestartWorld): number[] => demotedBrokerIds(nodes.world.state);

function started(): RestartWorld {
  const nodes = new RestartWorld();
  expect(nodes.start()).toMatchObject({ restartId: 1, raisesQuorateVersion: true });
  return nodes;
}

test('stops each node once, without leaderships and while all are in sync, through fail-overs and delays', async () => {
  const event = fc.record({
    seconds: fc.nat(12),
    failsOver: fc.boolean(),
    isSafe: fc.boolean(),
    catchesUp: fc.boolean(),
  });
  const property = fc.property(fc.array(event, { maxLength: 12 }), (events) => {
    const nodes = started();
    for (const { seconds, failsOver, isSafe, catchesUp } of events) {
      if (failsOver) nodes.failOver();
      Object.assign(nodes, { catchesUp, refusal: isSafe ? null : NOT_YET }).pass(seconds);
      expect(demoted(nodes).length).toBeLessThan(2);
    }
    Object.assign(nodes, { catchesUp: true, refusal: null }).pass(100, () => nodes.job?.state !== 'RUNNING');
    expect(nodes.stops).toEqual([1, 3, 4, 2].map((id) => ({ id, leads: 0, lagging: [], wasAllowed: true })));
    expect([nodes.job?.state, demoted(nodes)]).toEqual(['COMPLETED', []]);
  });
  await fc.assert(property, { numRuns: 25 });
});

test('restarts the nodes of a rack together, and gives the leaderships back', () => {
  const nodes = new RestartWorld();
  nodes.start({ byRack: true });
  nodes.pass(60);
  expect(nodes.stops.map(({ id, lagging }) => [id, ...lagging].join())).toEqual(['1', '3,1', '2', '4,2']);
  expect(partitionsNamed(nodes.world, 't').map(({ leader }) => leader)).toEqual(IDS);
});

test('restarts the rest of a rack in which one node has restarted by itself, and leads again', () => {
  const nodes = new RestartWorld();
  nodes.start({ byRack: true });
  nodes.node(3).run = { ...nodes.node(3).run, runId: 'by hand' };
  nodes.pass(60);
  expect([nodes.job?.state, nodes.stopped]).toEqual(['COMPLETED', [1, 2, 4]]);
});

test("keeps an operator's demotion, whether it came before or during the turn", () => {
  const nodes = started();
  nodes.world.run(demotion([3], { reason: 'bad fan' }));
  nodes.pass(20, () => demoted(nodes).includes(1));
  nodes.world.run(demotion([1]));
  nodes.pass(100);
  expect([nodes.job?.state, demoted(nodes)]).toEqual(['COMPLETED', [1, 3]]);
  expect(demotionOf(nodes.world.state, 3)?.reason).toBe('bad fan');
});

test('does not begin unless every node has said that it could start', () => {
  const nodes = new RestartWorld();
  expect(nodes.send()).toMatchObject(saying('node 1 has not said yet'));
  nodes.pass(1);
  nodes.node(3).check.problem = 'line 7 is wrong';
  expect(nodes.start()).toMatchObject(saying('node 3 would not start again: line 7 is wrong'));
  nodes.node(3).check = { problem: null, maxMetadataVersion: 7 };
  expect(nodes.start()).toMatchObject(saying('install a newer Kafka'));
  nodes.node(3).isSilent = true;
  nodes.pass(10);
  expect(nodes.start()).toMatchObject(saying('node 3 does not report'));
  expect(nodes.start({ nodeIds: [9] })).toMatchObject({ code: 'RESOURCE_NOT_FOUND' });
  expect(nodes.job).toBeNull();
  expect(nodes.start({ nodeIds: [1] })).toMatchObject({ restartId: 1 });
  expect(nodes.start({ nodeIds: [4] })).toMatchObject(saying('runs already'));
});

test.each<[string, number[], (nodes: RestartWorld) => unknown]>([
  ['node 3 would not start again: bad', [1], (nodes) => Object.assign(nodes.node(3).check, { problem: 'bad' })],
  [
    'node 3 does not start: bad',
    [1, 3],
    (nodes) => Object.assign(nodes.node(3).nextRun, { problem: 'bad', hasFailedStart: true }),
  ],
  ['node 4 has not reported', [1], (nodes) => Object.assign(nodes.node(4), { isSilent: true })],
  ['node 1 may not stop', [], (nodes) => Object.assign(nodes, { refusal: { ...NOT_YET, isLasting: true } })],
])('ends with "%s", and touches no other node', (problem, stopped, harm) => {
  const nodes = started();
  harm(nodes);
  nodes.pass(MAX_SILENCE_MS / 1_000 + 30);
  expect(nodes.job).toMatchObject({ state: 'FAILED', problem: expect.stringContaining(problem) });
  expect([nodes.stopped, demoted(nodes)]).toEqual([stopped, stopped.slice(1)]);
});

test('waits while another node is stopping, and does not restart that one again', () => {
  const nodes = started();
  const other = nodes.node(4);
  other.run = { ...other.run, isStopping: true };
  nodes.pass(30);
  expect(nodes.world.run({ kind: 'DescribeRestart' }).reply).toMatchObject({
    activity: 'waiting, because node 4 is stopping',
  });
  other.run = { ...other.run, isStopping: false, runId: 'by hand' };
  nodes.pass(100);
  expect([nodes.job?.state, nodes.stopped]).toEqual(['COMPLETED', [1, 3, 2]]);
});

test('removes its demotion and stops no node after a cancellation', () => {
  const nodes = started();
  nodes.pass(20, () => demoted(nodes).includes(1));
  nodes.world.run({ kind: 'CancelRestart', validateOnly: false });
  nodes.pass(30);
  expect([nodes.job?.state, nodes.stopped, demoted(nodes)]).toEqual(['CANCELLED', [], []]);
});

test('keeps a broker demoted if the cancellation comes after its stop, and refuses a job without it', () => {
  const nodes = started();
  nodes.pass(60, () => nodes.stopped.includes(3));
  nodes.world.run({ kind: 'CancelRestart', validateOnly: false });
  nodes.pass(5);
  expect(demoted(nodes)).toEqual([3]);
  expect(nodes.start({ nodeIds: [4, 2] })).toMatchObject(saying('quorate brokers promote 3'));
  nodes.start();
  nodes.pass(100);
  expect([nodes.job?.state, nodes.stopped, demoted(nodes)]).toEqual(['COMPLETED', [1, 3, 3, 1, 4, 2], []]);
});

test('promotes such a broker when it has passed the checks, also after a fail-over', () => {
  const nodes = started();
  nodes.pass(60, () => nodes.stopped.includes(3));
  nodes.world.run({ kind: 'CancelRestart', validateOnly: false });
  nodes.failOver();
  nodes.pass(30);
  expect([nodes.stopped, demoted(nodes)]).toEqual([[1, 3], []]);
});

test("quotes the broker's error while it does not catch up, and then ends the job", () => {
  const nodes = started();
  nodes.node(1).nextRun = { peerError: 'Authentication failed' };
  nodes.catchesUp = false;
  nodes.pass(MAX_ERROR_MS / 1_000);
  const cause = 'its broker keeps logging "Authentication failed"';
  expect(nodes.world.run({ kind: 'DescribeRestart' }).reply).toMatchObject({ activity: `catching up; ${cause}` });
  nodes.pass(120);
  expect([nodes.job?.problem, demoted(nodes)]).toEqual([`node 1 does not catch up: ${cause}`, [1]]);
});

test('gives a broker that logs no error any time to catch up', () => {
  const nodes = started();
  nodes.catchesUp = false;
  nodes.pass(400);
  expect([nodes.job?.state, nodes.stopped]).toEqual(['RUNNING', [1]]);
});

test("sends a node its broker's stored cordon for the check of a plan", () => {
  const nodes = new RestartWorld();
  const updates = [{ feature: 'metadata.version', maxVersionLevel: 30, upgradeType: 'UPGRADE' } as const];
  nodes.world.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
  const broker = { resourceType: 'BROKER', resourceName: '2' } as const;
  expect(changeSettings(nodes.world, broker, { 'cordoned.log.dirs': '/disk/b' })).toBeNull();
  nodes.start({ acceptedKeys: [], validateOnly: true });
  expect(nodes.node(2).cordonedLogDirs).toBe('/disk/b');
  expect(nodes.node(1).cordonedLogDirs).toBeUndefined();
});

test('accepts a risky change through a fail-over, but not because of an earlier dry run', () => {
  const nodes = new RestartWorld();
  const acceptedKeys = ['super.users'];
  nodes.node(3).riskyKey = 'super.users';
  nodes.start({ acceptedKeys, validateOnly: true });
  expect(nodes.send()).toMatchObject(saying('has not said yet'));
  expect(nodes.start()).toMatchObject(saying('node 3 must not restart: super.users'));
  nodes.start({ acceptedKeys });
  nodes.failOver();
  nodes.pass(100);
  expect(nodes.job?.state).toBe('COMPLETED');
});

test('hides the accepted topics that a client may not describe', () => {
  const nodes = new RestartWorld();
  nodes.start({ terms: { acceptsAllTopics: false, acceptedTopics: ['t', 'secret'], assumedMinimum: 0 } });
  const reply = nodes.world.run({ kind: 'DescribeRestart' }).reply as DescribeRestartReply;
  expect(withoutHidden(reply, hiding('secret')).job?.terms.acceptedTopics).toEqual(['t']);
});
