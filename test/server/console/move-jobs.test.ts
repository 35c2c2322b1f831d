/** Move jobs and healing through the console's API. The brokers copy nothing, so a job runs until it is cancelled. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type {
  ApiFailure,
  Audit,
  BrokerReplica,
  ChangeResult,
  Healing,
  Jobs,
  Page,
} from '../../../src/server/console/api.ts';
import { until } from '../../e2e/until.ts';
import { SmallConsole } from './small-console.ts';

const JOB = { throttle: 0, ignoresRacks: true };
const DECOMMISSION = { kind: 'decommission', brokerId: 101, ...JOB };

let shown: SmallConsole;

beforeAll(async () => {
  shown = await SmallConsole.start('timers:\n  brokerSessionTimeoutMs: 3600000\nhealing:\n  enabled: true\n');
  for (const broker of [101, 102, 103]) await shown.addBroker(broker);
  const topic = (name: string, lists: readonly (readonly number[])[]) => ({
    ...{ name, partitions: -1, replicationFactor: -1, configs: [{ name: 'min.insync.replicas', value: '2' }] },
    assignments: lists.map((replicas, partition) => ({ partition, replicas })),
  });
  const lists = [
    [101, 102],
    [102, 103],
    [103, 101],
  ];
  await shown.run({ kind: 'CreateTopics', validateOnly: false, topics: [topic('a.b', lists), topic('c', lists)] });
});
afterAll(() => shown.stop());

async function change(request: object, dryRun: boolean): Promise<ChangeResult & Partial<ApiFailure>> {
  return (await shown.post<ChangeResult>('/api/changes', { ...request, dryRun })).body;
}

const jobs = async (): Promise<Jobs> => (await shown.get<Jobs>('/api/jobs')).body;
const untilCancelled = (): Promise<unknown> =>
  until(async () => (await jobs()).jobs[0]?.state === 'CANCELLED', 'the job to end');

test('lists the partitions of a broker, a page at a time', async () => {
  const page = async (query: string): Promise<unknown> => {
    const { total, items } = (await shown.get<Page<BrokerReplica>>(`/api/replicas/${query}`)).body;
    return [total, ...items.map(({ topic, partition }) => `${topic}-${partition}`)];
  };
  expect(await page('101')).toEqual([4, 'a.b-0', 'a.b-2', 'c-0', 'c-2']);
  expect(await page('101?offset=1&limit=2')).toEqual([4, 'a.b-2', 'c-0']);
  expect(await page('101?offset=9')).toEqual([4]);
  expect(await page('999')).toEqual([0]);
});

test('shows a plan without changing anything, starts that plan, and takes it back', async () => {
  const { plan, command } = await change({ ...DECOMMISSION, throttle: 5000 }, true);
  expect(command).toContain('brokers decommission 101 --throttle 5000 --disable-rack-aware');
  expect(plan).toMatchObject({ partitions: 4, copiedReplicas: 4, copiedBytes: null });
  expect(plan?.brokers[0]).toMatchObject({ brokerId: 101, before: { replicas: 4 }, after: { replicas: 0 } });
  expect(await jobs()).toMatchObject({ jobs: [], decommissionedBrokerIds: [] });

  expect(await change({ ...DECOMMISSION, planId: plan?.id }, false)).toMatchObject({ code: 'RESOURCE_NOT_FOUND' });
  expect(await change({ ...DECOMMISSION, throttle: 5000, planId: plan?.id }, false)).toMatchObject({ jobId: 1 });
  const running = { state: 'RUNNING', plannedMoves: 4, throttleBytesPerSecond: 5000 };
  expect(await jobs()).toMatchObject({ jobs: [running], decommissionedBrokerIds: [101] });
  expect(await change({ kind: 'rebalance', ...JOB }, true)).toMatchObject({ code: 'REASSIGNMENT_IN_PROGRESS' });
  const { entries } = (await shown.get<Audit>('/api/audit?topic=c')).body;
  expect(entries).toContainEqual(
    expect.objectContaining({ command: 'StartMoveJob', detail: 'job 1, partitions 0, 2' }),
  );

  const recommission = { kind: 'recommission', brokerId: 101 };
  expect((await change(recommission, true)).message).toContain('Job 1 will be cancelled');
  expect((await jobs()).decommissionedBrokerIds).toEqual([101]);
  await change(recommission, false);
  await untilCancelled();
  expect((await jobs()).decommissionedBrokerIds).toEqual([]);
});

test('starts no plan after another job has run', async () => {
  const raise = { kind: 'set-replication-factor', topic: 'a.b', factor: 3, ...JOB };
  const { plan, command } = await change(raise, true);
  expect([plan?.partitions, command]).toEqual([3, expect.stringContaining("--topic 'a\\.b'")]);
  const moves = [{ topic: 'c', partition: 0, from: [101, 102], to: [101, 103], bytes: 0 }];
  const other = { type: 'REBALANCE', reason: '', brokerIds: [], throttleBytesPerSecond: 0, moves } as const;
  const { jobId } = await shown.run({ kind: 'StartMoveJob', ...other, validateOnly: false });
  await change({ kind: 'cancel-job', jobId }, true);
  expect((await jobs()).jobs[0]?.state).toBe('RUNNING');
  await change({ kind: 'cancel-job', jobId }, false);
  await untilCancelled();
  expect((await change({ ...raise, planId: plan?.id }, false)).message).toContain('another job has moved replicas');
});

test.each([
  [{ kind: 'rebalance', ...JOB }, 'No move would make the brokers more even'],
  [{ kind: 'rebalance', ...JOB, ignoresRacks: false }, 'has no rack, but others do'],
  [{ kind: 'rebalance', ...JOB, throttle: 5 }, 'at least 1024 bytes per second'],
  [{ ...DECOMMISSION, brokerId: 999 }, 'broker 999 is not registered'],
  [{ kind: 'set-replication-factor', topic: 'c', factor: 1, ...JOB }, 'has min.insync.replicas=2'],
  [{ kind: 'set-replication-factor', topic: 'c', factor: 4, ...JOB }, 'too few brokers'],
  [{ kind: 'set-replication-factor', topic: 'd', factor: 2, ...JOB }, "there is no topic 'd'"],
])('offers no plan for %j', async (request, why) => {
  const { message, plan } = await change(request, true);
  expect([message, plan]).toEqual([expect.stringContaining(why), undefined]);
});

test('pauses and resumes healing', async () => {
  const status = async (): Promise<unknown> => (await shown.get<Healing>('/api/healing')).body.status;
  await change({ kind: 'pause-healing', paused: true }, true);
  expect(await status()).toEqual({ enabled: true, paused: false, waitReason: null, setting: true, override: null });
  await change({ kind: 'pause-healing', paused: true }, false);
  expect(await status()).toMatchObject({ paused: true });
  await change({ kind: 'pause-healing', paused: false }, false);
  expect(await status()).toMatchObject({ paused: false });
});

test('turns healing off and on, as the command does', async () => {
  const status = async (): Promise<unknown> => (await shown.get<Healing>('/api/healing')).body.status;
  expect((await change({ kind: 'switch-healing', enabled: false }, true)).command).toContain('healing off');
  expect(await status()).toMatchObject({ enabled: true });
  await change({ kind: 'switch-healing', enabled: false }, false);
  expect(await status()).toMatchObject({ enabled: false, override: false, paused: false });
  await change({ kind: 'switch-healing', enabled: true }, false);
  expect(await status()).toMatchObject({ enabled: true });
});

test('says what becomes of a job when one of its reassignments is cancelled', async () => {
  const { jobId } = await change({ kind: 'set-replication-factor', topic: 'c', factor: 3, ...JOB }, false);
  await until(async () => (await jobs()).jobs[0]?.moving === 3, 'the moves to begin');
  const { message } = await change({ kind: 'move-partition', topic: 'c', partition: 0, replicas: null }, true);
  expect(message).toMatch(/Job \d+ \(replication factor 3 for topic c\) skips this partition. Its other moves go on/);
  await change({ kind: 'cancel-job', jobId }, false);
  await untilCancelled();
});
