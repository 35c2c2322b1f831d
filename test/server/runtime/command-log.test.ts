import { expect, onTestFinished, test, vi } from 'vitest';
import { failure } from '../../../src/base/error.ts';
import type { Command, Reply } from '../../../src/schema/commands/commands.ts';
import { Measures } from '../../../src/server/metrics/measures.ts';
import { withCommandLog } from '../../../src/server/runtime/command-log.ts';
import { FakeService } from '../grpc/fake-service.ts';

const ORIGIN = { principal: 'User:alice', address: '10.0.0.7:4711' };
const SENDER = { ...ORIGIN, client: null };
const ADDED = { topicId: 'AAAAAAAAAAAAAAAAAAAAAQ', partitions: 1, replicationFactor: 1 } as const;

/** The log lines for a command with this reply. */
async function linesOf(command: Partial<Command>, reply: unknown): Promise<unknown[]> {
  const lines: unknown[] = [];
  const service = new FakeService();
  service.respond = () => ({ kind: 'reply', reply: reply as Reply });
  const logged = withCommandLog(service, (_level, event, detail) => void lines.push([event, detail]));
  await new Promise<void>((resolve) => logged.submit(command as Command, () => resolve(), SENDER));
  return lines;
}

test('logs created topics with the user and address, and rejected ones on a separate line', async () => {
  const topics = [
    { name: 'orders', result: ADDED },
    { name: 'old', result: failure('TOPIC_ALREADY_EXISTS', 'x') },
  ];
  expect(await linesOf({ kind: 'CreateTopics', validateOnly: false }, { kind: 'CreateTopics', topics })).toEqual([
    ['topics-created', { names: ['orders'], ...ORIGIN }],
    ['change-refused', { command: 'CreateTopics', codes: ['TOPIC_ALREADY_EXISTS'], names: ['old'], ...ORIGIN }],
  ]);
  expect(await linesOf({ kind: 'CreateTopics', validateOnly: true }, { kind: 'CreateTopics', topics })).toEqual([]);
});

test('lets a stream send its reply before the change is logged', async () => {
  const order: string[] = [];
  const service = new FakeService();
  const reply = { kind: 'CreateTopics', topics: [{ name: 'orders', result: ADDED }] } as unknown as Reply;
  service.respond = () => ({ kind: 'reply', reply });
  const logged = withCommandLog(service, (_level, event) => void order.push(event));
  const send = (): void => queueMicrotask(() => order.push('reply'));
  logged.submit({ kind: 'CreateTopics', topics: [], validateOnly: false }, send, SENDER);
  await expect.poll(() => order).toHaveLength(2);
  logged.finishLog();
  expect(order).toEqual(['reply', 'topics-created']);
});

test('logs the deletion of a hundred topics in one short line', async () => {
  const topics = Array.from({ length: 100 }, (_, index) => ({ name: `t${index}`, failure: null }));
  const [[event, detail] = []] = (await linesOf({ kind: 'DeleteTopics' }, { kind: 'DeleteTopics', topics })) as [
    [string, { readonly names: readonly string[]; readonly more: number }],
  ];
  expect([event, detail?.names.length, detail?.more]).toEqual(['topics-deleted', 20, 80]);
});

test('logs which resources had their configs changed, but never the values', async () => {
  const configs = [{ name: 'ssl.keystore.password', operation: 'SET', value: 'geheim' }] as const;
  const resource = { resourceType: 'BROKER', resourceName: '101' } as const;
  const command = {
    kind: 'IncrementalAlterConfigs',
    resources: [{ ...resource, configs }],
    validateOnly: false,
  } as const;
  const reply = { kind: 'IncrementalAlterConfigs', resources: [{ ...resource, failure: null }] };
  expect(await linesOf(command, reply)).toEqual([['configs-altered', { names: ['BROKER 101'], ...ORIGIN }]]);
});

test('logs a leadership transfer with its target and requester, but not a dry run', async () => {
  const lines: unknown[] = [];
  const service = new FakeService();
  service.transferLeadership = (to, _dryRun, done) => done({ to: to ?? 3 });
  const logged = withCommandLog(service, (_level, event, detail) => void lines.push([event, detail]));
  for (const dryRun of [true, false]) logged.transferLeadership(null, dryRun, () => {}, SENDER);
  expect(lines).toEqual([['leadership-transferred', { to: 3, ...ORIGIN }]]);
});

test('logs a rejected config change with its code, but not the message, which has the value', async () => {
  const resource = { resourceType: 'TOPIC', resourceName: 't' } as const;
  const command = { kind: 'AlterConfigs', resources: [{ ...resource, configs: [] }], validateOnly: false } as const;
  const refused = { ...resource, failure: failure('INVALID_CONFIG', "'geheim' is no value") };
  expect(await linesOf(command, { kind: 'AlterConfigs', resources: [refused] })).toEqual([
    ['change-refused', { command: 'AlterConfigs', codes: ['INVALID_CONFIG'], names: ['TOPIC t'], ...ORIGIN }],
  ]);
});

test('logs reassigned partitions, but not an election that was not needed', async () => {
  const partitions = [{ partition: 3, failure: null }];
  const moved = { kind: 'AlterPartitionReassignments', topics: [{ name: 't', partitions }] } as const;
  expect(await linesOf({ kind: 'AlterPartitionReassignments' }, moved)).toEqual([
    ['command-done', { command: 'AlterPartitionReassignments', names: ['t-3'], ...ORIGIN }],
  ]);
  const elected = [{ topic: 't', partition: 3, failure: failure('ELECTION_NOT_NEEDED', 'broker 1 leads') }];
  expect(await linesOf({ kind: 'ElectLeaders' }, { kind: 'ElectLeaders', partitions: elected })).toEqual([]);
});

test('logs ten lines for a client that keeps failing, and counts the rest', async () => {
  const lines: unknown[] = [];
  const service = new FakeService();
  const wrong = failure('BROKER_ID_NOT_REGISTERED', 'broker 7 is not registered');
  service.respond = () => ({ kind: 'failed', failure: wrong, leader: null });
  const logged = withCommandLog(service, (_level, event) => void lines.push(event));
  const command = { kind: 'UnregisterBroker', brokerId: 7 } as const;
  const asked = Array.from({ length: 500 }, () => new Promise((done) => logged.submit(command, done, SENDER)));
  await Promise.all(asked);
  expect(lines.length).toBeGreaterThanOrEqual(10);
  expect(lines.length).toBeLessThan(100);
});

test("logs a client's first small change at once and sums up the rest, separately per client", async () => {
  vi.useFakeTimers();
  try {
    const lines: [string, Readonly<Record<string, unknown>>][] = [];
    const service = new FakeService();
    const logged = withCommandLog(service, (_level, event, detail) => void lines.push([event, detail]));
    const create = (name: string, origin = ORIGIN): void => {
      service.respond = () => ({
        kind: 'reply',
        reply: { kind: 'CreateTopics', topics: [{ name, result: ADDED }] } as unknown as Reply,
      });
      logged.submit({ kind: 'CreateTopics', topics: [], validateOnly: false }, () => {}, { ...origin, client: null });
    };
    for (let at = 0; at < 31; at++) create(`t${at}`);
    create('other', { ...ORIGIN, principal: 'User:bob' });
    await vi.advanceTimersByTimeAsync(0);
    expect(lines.map(([, { names }]) => names)).toEqual([['t0'], ['other']]);
    await vi.advanceTimersByTimeAsync(1000);
    expect(lines.slice(2)).toEqual([
      ['topics-created', { names: Array.from({ length: 20 }, (_, at) => `t${at + 1}`), more: 10, ...ORIGIN }],
    ]);
    create('late');
    create('last');
    await vi.advanceTimersByTimeAsync(0);
    logged.finishLog();
    expect(lines.slice(3).map(([, { names }]) => names)).toEqual([['late'], ['last']]);
  } finally {
    vi.useRealTimers();
  }
});

test('logs rejected quota and credential changes with their subject and code', async () => {
  const entity = [{ type: 'user', name: 'alice' }];
  const refused = failure('INVALID_REQUEST', 'geheim');
  const quota = { kind: 'AlterClientQuotas', entries: [{ entity, ops: [] }], validateOnly: false } as never;
  expect(await linesOf(quota, { kind: 'AlterClientQuotas', results: [{ failure: refused }] })).toEqual([
    ['change-refused', { command: 'AlterClientQuotas', codes: ['INVALID_REQUEST'], names: ['user alice'], ...ORIGIN }],
  ]);
  const kind = 'AlterUserScramCredentials';
  const results = [{ user: 'bob', failure: refused }];
  expect(await linesOf({ kind, deletions: [], upsertions: [] }, { kind, results })).toEqual([
    ['change-refused', { command: kind, codes: ['INVALID_REQUEST'], names: ['bob'], ...ORIGIN }],
  ]);
});

test('logs which client is throttled and for how long', async () => {
  const client = { user: 'alice', clientId: 'app', isStrict: false };
  const topics = [{ name: 'orders', failure: null }];
  const lines = await linesOf({ kind: 'DeleteTopics', client }, { kind: 'DeleteTopics', topics, throttleMs: 700 });
  const held = { command: 'DeleteTopics', user: 'alice', clientId: 'app', waitMs: 700, ...ORIGIN };
  expect(lines).toEqual([
    ['topics-deleted', { names: ['orders'], ...ORIGIN }],
    ['client-held-back', held],
  ]);
  const measures = new Measures({ monotonicMs: () => 0, wallMs: () => 0 });
  for (let at = 0; at < 102; at++)
    measures.logged('client-held-back', { ...held, user: `user ${Math.floor(at / 2) * 2}` });
  expect(measures.heldBack.series()).toHaveLength(51);
  for (let at = 0; at < 100; at++) measures.logged('client-held-back', { ...held, user: `more ${at}` });
  expect(measures.heldBack.series().at(-1)).toEqual([{ user: '(others)' }, 51]);
});

test('logs a rejected registration with its reason, but not one that was sent to a standby', async () => {
  const lines: unknown[] = [];
  const service = new FakeService();
  const logged = withCommandLog(service, (level, event, detail) => void lines.push([level, event, detail]));
  const reason = 'the cluster has kraft.version at level 1, this broker supports 0 to 0';
  for (const code of ['NOT_CONTROLLER', 'UNSUPPORTED_VERSION'] as const) {
    service.respond = () => ({ kind: 'failed', failure: failure(code, reason), leader: null });
    const command = { kind: 'RegisterBroker', brokerId: 7 } as Command;
    await new Promise<void>((resolve) => logged.submit(command, () => resolve(), SENDER));
  }
  expect(lines).toEqual([
    ['warn', 'broker-registration-rejected', { brokerId: 7, code: 'UNSUPPORTED_VERSION', reason, ...ORIGIN }],
  ]);
});

test('logs three rejected registrations of a host, however many ids and ports it uses, and still those of others', async () => {
  const loggedIds: unknown[] = [];
  const service = new FakeService();
  const logged = withCommandLog(service, (_level, _event, detail) => void loggedIds.push(detail?.brokerId));
  service.respond = () => ({ kind: 'failed', failure: failure('INCONSISTENT_CLUSTER_ID', 'a test'), leader: null });
  const register = (brokerId: number, address: string): Promise<unknown> =>
    new Promise((resolve) =>
      logged.submit({ kind: 'RegisterBroker', brokerId } as Command, resolve, { ...SENDER, address }),
    );
  for (let id = 100; id < 1_100; id++) await register(id, `10.0.0.9:${id}`);
  await register(7, '10.0.0.7:100');
  expect(loggedIds).toEqual([100, 101, 102, 7]);
});

test("logs only a few of one user's changes of tokens, and still those of another user", async () => {
  const principals: unknown[] = [];
  const service = new FakeService();
  service.respond = () => ({ kind: 'failed', failure: failure('POLICY_VIOLATION', 'too many tokens'), leader: null });
  const logged = withCommandLog(service, (_level, _event, { principal }) => void principals.push(principal));
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  for (const principal of [...Array.from({ length: 100 }, () => 'User:bob'), 'User:alice']) {
    nowMs += 1000;
    const command = { kind: 'CreateDelegationToken' } as Command;
    await new Promise((resolve) => logged.submit(command, resolve, { ...SENDER, principal }));
  }
  await expect.poll(() => principals.at(-1)).toBe('User:alice');
  expect(principals).toHaveLength(31);
});
