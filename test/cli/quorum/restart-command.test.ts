import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { planRestart, type RestartPlan } from '../../../src/client/health/plan-restart.ts';
import { newestRestart } from '../../../src/metadata/restart-job.ts';
import type { ReportNodeReply } from '../../../src/schema/commands/commands.ts';
import type { StartRestartReply } from '../../../src/schema/commands/restarts.ts';
import { checkRestartStop } from '../../../src/server/runtime/restart-checks.ts';
import { QUORUM } from '../fake-admin.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { createTopic, WorldAdmin } from '../world-admin.ts';

const COMPARED = { differences: ['num.io.threads: 8 -> 4'], warnings: ['a key is ignored'] };

/** Three nodes that report before each command. Another operator cancels a restart as soon as it is followed. */
function threeNodes(isCancelled = true): KafkaWorld {
  const cluster = new KafkaWorld();
  const { world } = cluster;
  const execute = world.run.bind(world);
  const voters = QUORUM.voters.map((voter) => ({
    ...voter,
    logEndOffset: QUORUM.highWatermark,
    lastFetchTimestampMs: 1,
    lastCaughtUpTimestampMs: 1,
  }));
  cluster.settingsOf = () => ({ 'min.insync.replicas': '2' });
  cluster.describeQuorum = async () => ({ ...QUORUM, voters, observers: [] });
  world.run = (command) => {
    for (const nodeId of [1, 2, 3]) {
      const run = { runId: 'first', changes: [], problem: null, isStopping: false, hasFailedStart: false, check: null };
      const report = {
        kind: 'ReportNode',
        nodeId,
        hasBroker: true,
        isOverloaded: false,
        disks: [],
        brokers: [],
      } as const;
      const { checkId = 0 } = execute({ ...report, run }).reply as ReportNodeReply;
      execute({ ...report, run: { ...run, check: { checkId, problem: null, maxMetadataVersion: 0, ...COMPARED } } });
    }
    if (command.kind === 'DescribeRestart' && isCancelled) execute({ kind: 'CancelRestart', validateOnly: false });
    return execute(command);
  };
  createTopic(world, 'orders', [[2, 1, 3]]);
  createTopic(world, 'single', [[2]]);
  return cluster;
}

test('names a partition with one replica, and does not begin until its outage is accepted', async () => {
  const cluster = threeNodes();
  const { exitCode, out } = await cluster.run('cluster restart --yes');
  expect(exitCode).toBe(10);
  expect(out).toMatch(
    /offline without node 2: single \(partition 0\)\n.*--accept-no-spare single\nNo node was restarted/,
  );
  expect((await cluster.run('cluster restart --accept-no-spare single --dry-run')).exitCode).toBe(0);
  expect(newestRestart(cluster.world.state)).toBeNull();
});

test("gives the job the operator's terms, by which the controller checks each stop", async () => {
  const cluster = threeNodes();
  expect(await cluster.run('cluster restart --id 2,3 --accept-no-spare single')).toMatchObject({
    exitCode: 10,
    out: expect.stringContaining(
      'cancelled with 0 of 2 nodes done.\nFor the rest, run: quorate cluster restart --id 2,3 --accept-no-spare single',
    ),
  });
  const { terms } = must(newestRestart(cluster.world.state), 'the job has begun');
  const admin = new WorldAdmin(cluster.world);
  admin.describeQuorum = must(cluster.describeQuorum, 'the quorum is described');
  const check = (changed: object): Promise<unknown> =>
    checkRestartStop(admin, { nodeIds: [2], runningIds: [2], terms: { ...terms, ...changed } });
  expect(await check({})).toEqual({ kind: 'yes', movablePartitions: 1 });
  expect(await check({ acceptedTopics: [] })).toMatchObject({ kind: 'no', isLasting: true });
  expect(await check({ assumedMinimum: 0 })).toMatchObject({ kind: 'no', isLasting: false });
});

test('says that the nodes are checking, and shows each change and warning once', async () => {
  const { out, err } = await threeNodes().run('cluster restart --dry-run');
  expect(err).toContain('checking the files and the installation of nodes');
  expect(out).toContain('Change:   nodes 1, 2, 3: num.io.threads: 8 -> 4\nWarning:  nodes 1, 2, 3: a key is ignored\n');
});

test('waits for checks that take longer than the timeout together, but not for one that hangs', async () => {
  const planWith = (checkMs: number): Promise<RestartPlan> => {
    const cluster = threeNodes();
    const admin = new WorldAdmin(cluster.world);
    admin.describeQuorum = must(cluster.describeQuorum, 'the quorum is described');
    const execute = cluster.world.run.bind(cluster.world);
    let waitedMs = 0;
    cluster.world.run = (command) => {
      const result = execute(command);
      if (command.kind !== 'StartRestart') return result;
      const reply = result.reply as StartRestartReply;
      const nodes = reply.nodes.map((node) => ({ ...node, isAwaited: waitedMs < node.nodeId * checkMs }));
      return { ...result, reply: { ...reply, nodes } };
    };
    const pause = async (ms: number): Promise<void> => {
      waitedMs += ms;
    };
    const ports = { admin, pause, requestMinimums: async () => [], isBrokerServing: async () => true };
    return planRestart(ports, { minInsyncReplicas: 2 }, () => {});
  };
  expect((await planWith(200_000)).groups).toHaveLength(3);
  await expect(planWith(400_000)).rejects.toMatchObject({ code: 'REQUEST_TIMED_OUT' });
});

test('rejects a cancellation of single nodes, or of nothing', async () => {
  expect((await threeNodes().run('cluster restart --cancel --id 1')).exitCode).toBe(2);
  expect((await threeNodes().run('cluster restart --cancel')).exitCode).toBe(4);
});

test("describes an operator's demotion as the manual's loop expects it", async () => {
  const cluster = threeNodes();
  await cluster.run('brokers demote 1 --wait 0');
  expect((await cluster.run('brokers describe 1 -o json')).out).toContain('"by":"OPERATOR"');
  expect((await cluster.run('brokers describe 2 -o json')).out).not.toContain('"by":"OPERATOR"');
});

test('is listed among the jobs while it runs', async () => {
  const cluster = threeNodes(false);
  const terms = { acceptsAllTopics: true, acceptedTopics: [], assumedMinimum: 0 };
  const start = { kind: 'StartRestart', nodeIds: [], byRack: false, terms, checksAgain: false } as const;
  for (const validateOnly of [true, false]) cluster.world.run({ ...start, validateOnly });
  expect((await cluster.run('jobs list')).out).toMatch(/^A rolling restart runs/);
  await cluster.run('cluster restart --cancel');
  expect((await cluster.run('jobs list')).out).toMatch(/^There are no jobs/);
});
