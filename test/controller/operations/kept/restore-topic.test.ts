import { expect, test } from 'vitest';
import { failure } from '../../../../src/base/error.ts';
import { ONE_UUID, ZERO_UUID } from '../../../../src/base/uuid.ts';
import type { ControllerService } from '../../../../src/engine/driver/ports.ts';
import type { Reply } from '../../../../src/schema/commands/commands.ts';
import type { RestoreTopicReply } from '../../../../src/schema/commands/kept-topics.ts';
import type { KeptCopy } from '../../../../src/schema/commands/reports/kept-reports.ts';
import { withPolicies } from '../../../../src/server/policies/with-policies.ts';
import { startBroker } from '../../requests.ts';
import { activeWorld } from '../../world.ts';
import { jobOf } from '../moves/move-world.ts';
import { KeptCluster, restoreCommand } from './kept-cluster.ts';

const CREATED = { stage: 'CREATED' };
const PURGE = { kind: 'PurgeTopic', name: 'orders', topicId: null, validateOnly: false } as const;

/** Node 3 has begun to stage `orders`, and does not finish. */
function stuckCluster(): KeptCluster {
  const cluster = new KeptCluster();
  cluster.nodes[2].finishesStaging = false;
  expect(cluster.restore(restoreCommand(), 3_000)).toMatchObject({ waitsFor: 'node 3 to put the files in place' });
  cluster.nodes[2].finishesStaging = true;
  return cluster;
}

test('a Java policy that refuses the new topic refuses its restore, before anything is staged', async () => {
  const cluster = new KeptCluster();
  const submit: ControllerService['submit'] = (command, done) =>
    done({ kind: 'reply', reply: cluster.world.run(command).reply as Reply });
  const service = withPolicies({ submit }, { submit }, async (asked) =>
    asked.kind === 'topic' && asked.name === 'copy' ? failure('POLICY_VIOLATION', 'no copies') : null,
  );
  const send = (newName: string) => new Promise((done) => service.submit(restoreCommand(newName), done));
  expect(cluster.gaps()).toEqual([]);
  expect(await send('copy')).toMatchObject({ reply: { code: 'POLICY_VIOLATION', message: 'no copies' } });
  cluster.pass(1_000);
  expect(cluster.nodes[0].stageOrders).toEqual([]);
  await send('orders');
  cluster.pass(1_000);
  expect(await send('orders')).toMatchObject({ reply: CREATED });
});

test('plans again if a node begins a new session while it stages, because it has forgotten the task', () => {
  const cluster = stuckCluster();
  cluster.nodes[2].sessionId = ZERO_UUID;
  expect(cluster.restore(restoreCommand())).toMatchObject(CREATED);
});

test('gives up the staging of a client that has died, although another one waits with another name', () => {
  expect(stuckCluster().restore(restoreCommand('copy'), 30_000)).toMatchObject(CREATED);
});

test('keeps the name reserved for a while if a broker with staged folders is fenced, because it may only be paused', () => {
  const cluster = stuckCluster();
  cluster.stop(cluster.nodes[2]);
  cluster.failOver();
  cluster.pass(15_000);
  expect(cluster.create('orders', [[1, 2]])).toMatchObject({ topics: [{ result: { code: 'TOPIC_ALREADY_EXISTS' } }] });
  cluster.pass(7_000);
  expect(cluster.restore(restoreCommand())).toMatchObject(CREATED);
});

test('gives an empty partition whose brokers are all down a leader that runs', () => {
  const cluster = new KeptCluster([
    [1, 2],
    [2, 3],
  ]);
  cluster.stop(cluster.nodes[1], cluster.nodes[2]);
  expect(cluster.restore(restoreCommand('orders', cluster.gaps()))).toMatchObject(CREATED);
  const { topics, partitions } = cluster.world.state;
  const row = topics.byName('orders')?.rowOf(1) ?? -1;
  expect([partitions.leaderOf(row), partitions.isrOf(row), partitions.replicasOf(row)]).toEqual([1, [1], [1, 2]]);
});

test.each([
  [1, []],
  [2, [expect.stringContaining('It will be aborted')]],
])('with %i of three replicas of the transaction log unread, the plan has the gaps %j', (unread, gaps) => {
  const cluster = new KeptCluster();
  cluster.create('__transaction_state', [[1, 2, 3]]);
  const producer = { producerId: 7, producerEpoch: 0 };
  for (const node of cluster.nodes) {
    node.log = { openTransactions: [producer] };
    const runs = [{ firstEpoch: 0, lastEpoch: 0, end: 'COMMIT' } as const];
    const producers = [{ producerId: 7, runs, logOffset: 1, startedMs: 1 }];
    node.coordinators = node.id <= unread ? null : { offsets: [], producers, transactions: [] };
  }
  expect(cluster.gaps()).toEqual(gaps);
});

test('finds the topic that it has restored, and does not restore the same files twice', () => {
  const cluster = new KeptCluster();
  expect(cluster.restore(restoreCommand())).toMatchObject(CREATED);
  cluster.failOver();
  expect(cluster.restore(restoreCommand())).toMatchObject({ stage: 'EXISTS' });
  const message = expect.stringContaining('broker 1 has given its files to the topic that was restored');
  expect(cluster.restore(restoreCommand('copy'))).toMatchObject({ code: 'UNKNOWN_TOPIC_OR_PARTITION', message });
});

test('restores a topic a second time by its name alone, after it was restored and deleted again', () => {
  const cluster = new KeptCluster();
  expect(cluster.restoreAndCheck(restoreCommand())).toMatchObject({ stage: 'CREATED' });
  cluster.pass(2_000);
  cluster.world.run({ kind: 'DeleteTopics', topics: [{ name: 'orders' }] });
  cluster.pass(2_000);
  expect(cluster.restore(restoreCommand())).toMatchObject({ stage: 'CREATED' });
});

test('passes a purge on through nodes that had forgotten it, to one that was down during a fail-over', () => {
  const cluster = new KeptCluster();
  const [one, two, three] = cluster.nodes;
  cluster.stop(three);
  expect(cluster.world.run(PURGE).reply).toMatchObject({ remainingBrokerIds: [1, 2], silentBrokerIds: [3] });
  cluster.pass(1_000);
  for (const restarted of [one, two]) {
    restarted.copies.clear();
    restarted.sessionId = ZERO_UUID;
  }
  cluster.pass(3_000);
  cluster.failOver();
  cluster.resume(three);
  cluster.pass(2_000);
  expect([...three.copies.values()]).toMatchObject([{ state: 'PURGED' }]);
});

test('refuses a purge that no node could remember', () => {
  const cluster = new KeptCluster();
  cluster.stop(...cluster.nodes);
  expect(cluster.world.run(PURGE).reply).toMatchObject({ code: 'BROKER_NOT_AVAILABLE' });
});

test('promises no kept topics in a cluster of native brokers', () => {
  const world = activeWorld();
  startBroker(world, 1);
  // A new controller first waits for the nodes' reports.
  world.nowMs += 60_000;
  expect(JSON.stringify(world.run(restoreCommand()).reply)).toContain('this cluster has native ones');
});

test('counts the open files on the brokers that get their replicas back', () => {
  const restoreWith = (used: number): unknown => {
    const cluster = new KeptCluster(new Array(30).fill([1]));
    const [node] = cluster.nodes;
    const report = node.report.bind(node);
    node.report = () => ({ ...report(), brokerFiles: { name: 'broker-files', used, limit: 1_000 } });
    cluster.pass(1_000);
    return cluster.restore({ ...restoreCommand(), validateOnly: true });
  };
  expect(restoreWith(930)).toMatchObject({ message: expect.stringContaining('broker 1 would get 30 new replicas') });
  expect(restoreWith(920)).toMatchObject({ stage: 'PLANNED' });
});

test('restores a topic with three replicas although one of three brokers is decommissioned', () => {
  const cluster = new KeptCluster();
  const updates = [{ feature: 'quorate.version', maxVersionLevel: 1, upgradeType: 'UPGRADE' }] as const;
  cluster.world.run({ kind: 'UpdateFeatures', updates, validateOnly: false });
  expect(cluster.world.run(jobOf([], { type: 'DECOMMISSION', brokerIds: [3] })).reply).toMatchObject({ jobId: 1 });
  expect(cluster.restore(restoreCommand())).toMatchObject({ stage: 'CREATED' });
});

test('keeps the files until a client has checked the restored topic, also across a fail-over', () => {
  const cluster = new KeptCluster();
  const keptPartitions = (): readonly number[] =>
    cluster.nodes.map(({ copies }) => [...copies.values()].flatMap(({ partitions }) => partitions).length);
  const partitions = [{ partition: 0, startOffset: 0, endOffset: 10, lastEpoch: 1, isExpiring: false }];
  expect(cluster.restore(restoreCommand())).toMatchObject({ ...CREATED, unchecked: { partitions } });
  cluster.failOver();
  cluster.pass(60_000);
  expect(keptPartitions()).toEqual([1, 1, 1]);
  expect(cluster.restore({ ...restoreCommand(), checkedTopicId: ONE_UUID })).toMatchObject({
    code: 'UNKNOWN_TOPIC_ID',
  });
  expect(cluster.restoreAndCheck(restoreCommand())).toMatchObject({ stage: 'EXISTS', unchecked: { partitions } });
  expect(keptPartitions()).toEqual([0, 0, 0]);
  expect(cluster.restore(restoreCommand())).toMatchObject({ stage: 'EXISTS', unchecked: null });
});

test('restores a topic again once the one that has failed its check is deleted', () => {
  const cluster = new KeptCluster();
  const { topic } = cluster.restore(restoreCommand()) as RestoreTopicReply;
  const again = { ...restoreCommand('copy'), topicId: topic?.topicId ?? null };
  expect(cluster.restore(again)).toMatchObject({ message: expect.stringContaining('first delete the topic orders') });
  cluster.world.run({ kind: 'DeleteTopics', topics: [{ name: 'orders' }] });
  expect(cluster.restore(again)).toMatchObject(CREATED);
});

test('takes consent by the codes of the gaps, although their words have changed, and by the words', () => {
  const plan = { ...restoreCommand(), validateOnly: true };
  for (const field of ['gapCodes', 'gaps'] as const) {
    const cluster = new KeptCluster();
    cluster.stop(cluster.nodes[0]);
    const accepted = (cluster.restore(plan) as RestoreTopicReply)[field];
    expect(cluster.restore(restoreCommand('orders', ['no-leader-log:1']))).toMatchObject({
      gapCodes: ['no-leader-log:0'],
    });
    if (field === 'gapCodes') cluster.world.run({ kind: 'UnregisterBroker', brokerId: 1 });
    expect(cluster.restore(restoreCommand('orders', accepted))).toMatchObject(CREATED);
  }
});

test('says how to get a name back that a running client has created again', () => {
  const cluster = new KeptCluster();
  cluster.create('orders', [[1]]);
  const [topicId] = cluster.nodes[0].copies.keys();
  const message = expect.stringContaining(
    `stop them, delete the new topic, and restore the old one with --topic-id=${topicId}`,
  );
  expect(cluster.restore(restoreCommand())).toMatchObject({ code: 'TOPIC_ALREADY_EXISTS', message });
});

test('reports a purge as done only when the files are gone, and says why they are not', () => {
  const cluster = new KeptCluster();
  cluster.world.run(PURGE);
  cluster.pass(1_000);
  const { copies } = cluster.nodes[1];
  const change = (fields: Partial<KeptCopy>): unknown => {
    for (const [topicId, copy] of copies) copies.set(topicId, { ...copy, ...fields });
    cluster.pass(1_000);
    return cluster.world.run(PURGE).reply;
  };
  expect(change({ isRemoving: true })).toMatchObject({ remainingBrokerIds: [2] });
  expect(change({ removalError: 'EPERM' })).toMatchObject({ message: expect.stringMatching(/node 2 .*: EPERM/) });
});
