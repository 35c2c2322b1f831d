/**
 * Checks what the command line, the console and the metadata shell report with three controllers, with two, and with
 * one.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { AdminClient } from '../../src/client/admin-client.ts';
import type { BrokerList, ChangeResult, Elections, Overview, Quorum, Tick } from '../../src/server/console/api.ts';
import { eventsOf, getJson, postJson } from '../server/console/page-requests.ts';
import { Cluster, STEADY_LEADER } from './cluster.ts';
import { createTopic, PAPER_YAML, registerPaperBrokers } from './paper-broker.ts';
import { QUORATE, run, runJson } from './program.ts';
import { until } from './until.ts';

interface Health {
  readonly healthy: boolean;
  readonly leaderId: number;
  readonly leaderEpoch: number;
  readonly problems: readonly { readonly code: string; readonly message: string }[];
}

interface Change {
  readonly seenBy: number;
  readonly epoch: number;
  readonly from: string | null;
  readonly to: string;
  readonly leaderId: number | null;
  readonly cause: string;
}

let cluster: Cluster;
let admin: AdminClient;
let shell: ChildProcessWithoutNullStreams;
let shown = '';
/** The first leader, and a follower that runs until the end. */
let [first, watched] = [0, 0];

beforeAll(async () => {
  // For `doctor`: a limit that no disk of a test machine reaches.
  const yaml = `${PAPER_YAML}${STEADY_LEADER}  flushBoundMs: 60000\n`;
  cluster = await Cluster.create({ controllers: 3, http: true, yaml });
  admin = cluster.admin();
});
afterAll(async () => {
  shell?.kill('SIGKILL');
  await cluster.destroy();
});

const codeOf = async (...args: readonly string[]): Promise<number | null> =>
  (await run([...args, '-c', cluster.config])).code;
const at = (path: string): string => `${cluster.url(watched)}/api/${path}`;

/** Waits for the wanted result: the leader needs a moment to notice that a voter is silent, or has caught up. */
async function health(isWanted: (found: Health) => boolean): Promise<Health> {
  let last: Health | undefined;
  await until(async () => {
    last = JSON.parse((await run(['cluster', 'health', '--json', '-c', cluster.config])).stdout) as Health;
    return isWanted(last);
  }, 'the verdict on health to be as it should');
  if (last === undefined) throw new Error('no verdict');
  return last;
}

/** Repeats the line until the output contains this text. */
async function shows(line: string, wanted: string): Promise<void> {
  await until(async () => {
    shown = '';
    shell.stdin.write(`${line}\npwd\n`);
    await until(() => shown.endsWith('/\n'), 'an answer');
    return shown.includes(wanted);
  }, `${line} to show ${wanted}`);
}

/** Waits for an event of the console with a leader other than `notThis`. */
async function nextLeader(notThis: number | null): Promise<number> {
  const events = eventsOf<Tick>(at('events'));
  for await (const { leaderId } of events) if (leaderId !== null && leaderId !== notThis) return leaderId;
  throw new Error('no event names another leader');
}

test('three running controllers are healthy', async () => {
  expect(await codeOf('cluster', 'health')).toBe(3);
  expect(await codeOf('config', 'validate')).toBe(0);
  expect(await codeOf('doctor', '--node-id', '1')).toBe(0);
  cluster.startAll();
  await registerPaperBrokers(admin, cluster.clusterId, 1);
  const { leaderId, ...found } = await health(({ healthy }) => healthy);
  expect(found).toMatchObject({ canLose: 1, problems: [] });
  expect(await codeOf('cluster', 'health')).toBe(0);
  expect(await codeOf('doctor', '--node-id', `${leaderId}`)).toBe(0);
  first = leaderId;
  watched = cluster.ids.find((id) => id !== leaderId) ?? 0;
});

test("a follower's console shows all controllers, and forwards changes to the leader", async () => {
  expect(await nextLeader(null)).toBe(first);
  await until(async () => {
    const { body } = await getJson<Quorum>(at('quorum'));
    return body.problem === null && body.replicas.every(({ state, role }) => state !== 'silent' && role !== null);
  }, 'all three to be in step');
  const topic = { kind: 'create-topic', name: 't', partitions: 1, replicationFactor: 2, dryRun: true };
  const refused = await postJson<ChangeResult>(at('changes'), topic);
  expect(refused.body).toMatchObject({ code: 'INVALID_REPLICATION_FACTOR' });
  const { body } = await getJson<Elections>(at('elections'));
  expect(body.lanes.map(({ isSilent }) => isSilent)).toEqual([false, false, false]);
});

test('the metadata shell shows new partitions, brokers and controllers', async () => {
  await createTopic(admin, 'first', 3);
  shell = spawn(QUORATE, ['metadata', 'shell', '-c', cluster.config]);
  shell.stderr.resume();
  shell.stdout.setEncoding('utf8').on('data', (text: string) => {
    shown += text;
  });
  await shows('ls /image/topics/byName', 'first');
  await createTopic(admin, 'second', 1);
  await shows('ls /image/topics/byName', 'second');
  await shows('cat /image/topics/byName/first/2', 'replicas=[1001] isr=[1001] leader=1001');
  await shows('ls /image/cluster/brokers', '1001');
  await shows('cat /image/cluster/controllers/3', cluster.bootstrap[2]?.split(':')[1] ?? '?');
});

test('after the leader is killed, every tool shows the new leader and the problem', async () => {
  const next = nextLeader(first);
  await cluster.kill(first);
  const oneDown = await health(({ problems }) => problems.some(({ code }) => code === 'voter-silent'));
  expect(oneDown).toMatchObject({ healthy: false, canLose: 0 });
  const silent = oneDown.problems.find(({ code }) => code === 'voter-silent')?.message;
  expect(silent).toMatch(new RegExp(`voter ${first} has not fetched.*does not answer`));
  expect(await codeOf('cluster', 'health')).toBe(10);

  const { changes } = await runJson<{ changes: readonly Change[] }>(['quorum', 'history', '-c', cluster.config]);
  const survivors = cluster.ids.filter((id) => id !== first);
  expect([...new Set(changes.map(({ seenBy }) => seenBy))].sort()).toEqual(survivors);
  const lost = changes.find(({ from, to }) => from === 'follower' && to === 'prospective');
  expect(lost?.cause).toMatch(/^(connection-lost|fetch-timeout)$/);
  const won = changes.find(({ epoch, to }) => epoch === oneDown.leaderEpoch && to === 'leader');
  expect(won).toMatchObject({ seenBy: oneDown.leaderId, leaderId: oneDown.leaderId, cause: 'election-won' });

  expect(survivors).toContain(await next);
  await until(async () => {
    const { body } = await getJson<Overview>(at('overview'));
    const codes = body.verdict?.problems.map(({ code }) => code) ?? [];
    return body.leader !== null && codes.includes('voter-silent') && codes.includes('no-spare-voter');
  }, 'a verdict on two of three controllers');
  const { body: quorum } = await getJson<Quorum>(at('quorum'));
  expect(quorum.replicas.find(({ id }) => id === first)).toMatchObject({ state: 'silent', role: null });
  const lane = (await getJson<Elections>(at('elections'))).body.lanes.find(({ nodeId }) => nodeId === first);
  expect(lane?.isSilent).toBe(true);
  expect(lane?.changes.at(-1)).toMatchObject({ to: 'leader', leaderId: first });

  await createTopic(admin, 'third', 1);
  await shows('ls /image/topics/byName', 'third');
  const ended = new Promise((resolve) => shell.once('close', resolve));
  shell.stdin.write('exit\n');
  expect(await ended).toBe(0);
});

test('the restarted controller is healthy and keeps its election history', async () => {
  cluster.start(first);
  await health(({ healthy }) => healthy);
  const own = ['quorum', 'history', '--controller-id', `${first}`, '-c', cluster.config];
  const { changes } = await runJson<{ changes: readonly Change[] }>(own);
  expect(changes.filter(({ cause }) => cause === 'started').length).toBeGreaterThanOrEqual(2);
  expect(changes.some(({ to, leaderId }) => to === 'leader' && leaderId === first)).toBe(true);
});

test('every controller serves reads that include all acknowledged writes', async () => {
  const { leaderId } = await admin.describeQuorum();
  for (const [index, address] of cluster.bootstrap.entries()) {
    const only = AdminClient.connect({ bootstrap: [address], timeoutMs: 20_000 });
    const { readFrom, topics } = await only.listTopics();
    expect(readFrom?.nodeId).toBe(index + 1 === leaderId ? undefined : index + 1);
    expect(topics.map(({ name }) => name)).toEqual(['first', 'second', 'third']);
    await only.close();
  }
});

test('with one controller left, local reads work, other reads fail and the console says so', async () => {
  for (const id of cluster.ids) if (id !== watched) await cluster.kill(id);
  // It may have led, and then takes a moment to resign.
  await until(async () => (await getJson<Quorum>(at('quorum'))).body.leaderId === null, 'no leader');
  const only = ['--bootstrap-server', cluster.bootstrap[watched - 1] ?? ''];
  const local = await run(['brokers', 'list', '--json', '--consistency', 'local', ...only]);
  expect([local.code, JSON.parse(local.stdout)]).toMatchObject([0, [{ id: 1001, fenced: false }]]);
  const note = `^note: state of controller ${watched} at offset \\d+; it last heard from the leader \\d+ ms ago\\n$`;
  expect(local.stderr).toMatch(new RegExp(note));
  const linearizable = await run(['brokers', 'list', '--timeout', '2', ...only]);
  expect([linearizable.code, linearizable.stdout]).toEqual([124, '']);

  const problem = expect.stringContaining('no leader is known here');
  expect((await getJson<BrokerList>(at('brokers'))).body).toMatchObject({ total: 1, problem });
  const { body } = await getJson<Quorum>(at('quorum'));
  expect(body).toMatchObject({ problem });
  expect(body.replicas.find(({ id }) => id === watched)).toMatchObject({ state: 'unknown' });
  const name = ['metadata', 'shell', '--dir', cluster.controllerDir(watched), 'cat', '/topics/byName/third/name'];
  expect(await run(name)).toEqual({ code: 0, stdout: 'third\n', stderr: '' });
});
