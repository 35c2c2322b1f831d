import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type {
  ApiFailure,
  Audit,
  BrokerDetail,
  BrokerList,
  ChangeResult,
  Elections,
  ExplainedBroker,
  ExplainedPartition,
  FeatureList,
  Jobs,
  LogPage,
  Move,
  Overview,
  Page,
  PartitionMap,
  Quorum,
  Setting,
  SettingList,
  SnapshotState,
  StopCheck,
  Tick,
  TopicDetail,
  TopicRow,
  UserRow,
} from '../../../src/server/console/api.ts';
import { BackwardReader } from '../../../src/server/console/backward-reader.ts';
import { until } from '../../e2e/until.ts';
import { SmallConsole } from './small-console.ts';

let shown: SmallConsole;
const epochs = new Map<number, number>();
const SECRET = 'geheim-4711';

beforeAll(async () => {
  // The brokers send no heartbeats.
  shown = await SmallConsole.start('timers:\n  brokerSessionTimeoutMs: 3600000\n');
  for (const broker of [101, 102]) epochs.set(broker, await shown.addBroker(broker));
  await shown.addBroker(103, true);
  const assignment = (replicas: readonly number[]) => ({
    partitions: -1,
    replicationFactor: -1,
    assignments: [replicas, replicas].map((list, partition) => ({ partition, replicas: list })),
  });
  await shown.run({
    kind: 'CreateTopics',
    validateOnly: false,
    topics: [
      { name: 'payments', ...assignment([101, 102]), configs: [{ name: 'retention.ms', value: '1000' }] },
      { name: 'Orders.eu', ...assignment([101, 103]), configs: [] },
      { name: 'orders.us', ...assignment([102]), configs: [] },
    ],
  });
  const password = { name: 'ssl.keystore.password', operation: 'SET', value: SECRET } as const;
  await shown.run({
    kind: 'IncrementalAlterConfigs',
    resources: [{ resourceType: 'BROKER', resourceName: '101', configs: [password] }],
    validateOnly: false,
  });
});
afterAll(() => shown.stop());

async function get<T>(path: string): Promise<T> {
  const { status, body } = await shown.get<T>(path);
  expect(status, JSON.stringify(body)).toBe(200);
  return body;
}

describe('maintenance', () => {
  test('says with status 200 that a broker may not be stopped, and names the topics', async () => {
    const { okToStop, reasons, topics } = await get<StopCheck>('/api/stop-check/102');
    expect([okToStop, topics.includes('orders.us')]).toEqual([false, true]);
    expect(reasons).toContainEqual(expect.stringContaining('would be offline'));
  });

  test('says that a broker may stop if the outage of a topic with one replica is accepted', async () => {
    // The check does not count on a broker that has been silent for some seconds.
    for (const [broker, epoch] of epochs) await shown.heartbeat(broker, epoch, {});
    const { reasons, command } = await get<StopCheck>('/api/stop-check/102');
    expect(reasons).toContainEqual(expect.stringContaining('nothing else stands in the way'));
    expect(command).toContain('--accept-no-spare all');
    const statuses = ['', 'orders.us', 'a*'].map(
      async (value) => (await shown.get(`/api/ok-to-stop?id=102&accept-no-spare=${value}`)).status,
    );
    expect(await Promise.all(statuses)).toEqual([503, 200, 400]);
  });

  test('lists no jobs and no decommissioned brokers in a new cluster', async () => {
    expect(await get<Jobs>('/api/jobs')).toMatchObject({ jobs: [], decommissionedBrokerIds: [] });
    expect(await get('/api/job-pace')).toMatchObject({ jobId: null, secondsLeft: null });
  });

  test('finds no changes of an unknown topic, and says how far back the audit log reaches', async () => {
    const expected = { entries: [], warnings: [], sinceMs: expect.any(Number) };
    expect(await get<Audit>('/api/audit?topic=unknown')).toMatchObject(expected);
  });
});

describe('overview, quorum and elections', () => {
  test('the event stream sends a status at once and then periodically', async () => {
    const ticks: Tick[] = [];
    for await (const tick of shown.events<Tick>('/api/events')) if (ticks.push(tick) === 2) break;
    const [first, second] = ticks;
    expect(first).toMatchObject({ nodeId: 1, leaderId: 1, role: 'leader', msSinceLeader: 0 });
    expect(first?.changes).toBeGreaterThan(0);
    expect(second?.wallMs).toBeGreaterThan(first?.wallMs ?? Number.POSITIVE_INFINITY);
  });

  test('the overview counts brokers, topics and partitions, and names the leader and its start time', async () => {
    const body = await get<Overview>('/api/overview');
    expect(body).toMatchObject({ voters: 1, topics: 3, brokers: { registered: 3, fenced: 1, fencedIds: [103] } });
    expect(body.partitions).toMatchObject({ total: 6, offline: 0 });
    expect(body.leader).toMatchObject({ id: 1, epoch: body.asOf.epoch });
    expect(body.leader?.sinceMs).toBeLessThanOrEqual(body.asOf.wallMs);
    expect(body.command).toMatch(/^quorate cluster health --bootstrap-server 127\.0\.0\.1:\d+$/);
  });

  test('opening the overview starts a health check that names the problems', async () => {
    let verdict: Overview['verdict'] = null;
    const isMade = async (): Promise<boolean> => {
      verdict = (await get<Overview>('/api/overview')).verdict;
      return verdict !== null;
    };
    await until(isMade, 'a verdict');
    const codes = (verdict as Overview['verdict'])?.problems.map(({ code }) => code);
    // A busy machine adds a slow proposal.
    expect(codes?.filter((code) => code !== 'proposal-slow')).toEqual(['under-replicated-partitions', 'broker-fenced']);
    expect(verdict).toMatchObject({ healthy: false, canLose: 0 });
  });

  test('the quorum view shows the responding leader at the end of the log', async () => {
    const body = await get<Quorum>('/api/quorum');
    expect(body).toMatchObject({ leaderId: 1, problem: null });
    expect(body.replicas).toHaveLength(1);
    expect(body.replicas[0]).toMatchObject({ id: 1, isVoter: true, state: 'leader', role: 'leader', lag: 0 });
  });

  test('the election history shows the role changes of a sole controller with their causes', async () => {
    const { lanes } = await get<Elections>('/api/elections');
    expect(lanes).toHaveLength(1);
    const [first, last] = [lanes[0]?.changes[0], lanes[0]?.changes.at(-1)];
    expect([first?.cause, last?.to, last?.leaderId]).toEqual(['started', 'leader', 1]);
    const later = await get<Elections>(`/api/elections?from=${Date.now() + 1000}`);
    expect(later.lanes[0]?.changes.map(({ to }) => to)).toEqual(['leader']);
  });
});

describe('brokers', () => {
  test('shows why a broker is fenced, and finds it by state and by text', async () => {
    const { items, total, problem } = await get<BrokerList>('/api/brokers?state=fenced&text=host103');
    expect([total, problem]).toEqual([1, null]);
    expect(items[0]).toMatchObject({ id: 103, state: 'fenced', rack: null, leads: 0, kind: 'native', directories: 1 });
    expect(items[0]?.reason).toBe('it has caught up and asks to stay fenced');
  });

  test('shows the details of an active broker and an error for an unknown one', async () => {
    const { broker, features } = await get<BrokerDetail>('/api/brokers/101');
    expect(broker).toMatchObject({
      state: 'unfenced',
      reason: null,
      leads: 4,
      listeners: ['PLAINTEXT://host101:0'],
    });
    expect(features).toContainEqual({ name: 'quorate.native', min: 1, max: 1 });
    expect((await shown.get<ApiFailure>('/api/brokers/7')).body.code).toBe('BROKER_ID_NOT_REGISTERED');
  });
});

describe('topics', () => {
  const names = async (search: string): Promise<readonly string[]> =>
    (await get<Page<TopicRow>>(`/api/topics${search}`)).items.map(({ name }) => name);

  test('lists topics in order, one page at a time', async () => {
    expect(await names('')).toEqual(['Orders.eu', 'orders.us', 'payments']);
    const page = await get<Page<TopicRow>>('/api/topics?offset=1&limit=1');
    expect([page.total, page.items.map(({ name }) => name)]).toEqual([3, ['orders.us']]);
  });

  test('searches topics case-insensitively, and shows a command that finds the same ones', async () => {
    const page = await get<Page<TopicRow>>('/api/topics?text=orders.');
    expect(page.items.map(({ name }) => name)).toEqual(['Orders.eu', 'orders.us']);
    const [, pattern = ''] = /--topic '([^']+)'/.exec(page.command) ?? [];
    const found = ['Orders.eu', 'orders.us', 'ordersXeu'].filter((name) => new RegExp(`^(?:${pattern})$`).test(name));
    expect(found).toEqual(['Orders.eu', 'orders.us']);
    expect(await names('?text=nothing')).toEqual([]);
  });

  test('shows the problems and config overrides of topics', async () => {
    await until(async () => (await names('?only=under-replicated')).length === 1, 'partitions to be counted');
    expect(await names('?only=under-replicated')).toEqual(['Orders.eu']);
    expect(await names('?only=offline')).toEqual([]);
    const [payments] = (await get<Page<TopicRow>>('/api/topics?only=with-overrides')).items;
    expect(payments).toMatchObject({ name: 'payments', partitions: 2, replicationFactor: 2, underReplicated: 0 });
    expect(payments?.configs).toEqual([{ name: 'retention.ms', value: '1000' }]);
  });

  test('explains a broker and a partition in the same words as the command line', async () => {
    const broker = await get<ExplainedBroker>('/api/explain/brokers/103');
    expect(broker).toMatchObject({ state: 'fenced', reason: 'It has caught up and asks to stay fenced.' });
    expect(broker.command).toMatch(/^quorate brokers explain 103 --bootstrap-server/);
    const partition = await get<ExplainedPartition>('/api/explain/partitions/Orders.eu/1');
    expect(partition).toMatchObject({ topic: 'Orders.eu', partition: 1, state: 'under-replicated' });
    expect(partition.replicas.map(({ brokerId, standing }) => [brokerId, standing])).toEqual([
      [101, 'leader'],
      [103, 'out-of-sync'],
    ]);
    expect((await shown.get<ApiFailure>('/api/explain/partitions/nobody/0')).status).toBe(404);
    expect((await shown.get<ApiFailure>('/api/explain/partitions/payments/one')).status).toBe(400);
  });

  test('shows the partitions of a topic and the brokers that host them', async () => {
    const topic = await get<TopicDetail>('/api/topics/Orders.eu?only=under-replicated&offset=1');
    expect([topic.total, topic.topic.underReplicated]).toEqual([2, 2]);
    expect(topic.items).toMatchObject([
      { partition: 1, leader: 101, replicas: [101, 103], isr: [101], trouble: 'underReplicated' },
    ]);
    expect(topic.brokers).toEqual([
      { id: 101, isFenced: false },
      { id: 103, isFenced: true },
    ]);
    expect((await shown.get<ApiFailure>('/api/topics/nobody')).status).toBe(404);
  });

  test('the map of a small cluster has one cell per partition, in topic order', async () => {
    const { cells, total } = await get<PartitionMap>('/api/partitions/map');
    expect([total, cells.length]).toEqual([6, 6]);
    expect(cells[1]).toMatchObject({
      topic: 'Orders.eu',
      firstPartition: 1,
      topics: 0,
      partitions: 1,
      underReplicated: 1,
    });
  });
});

/** Joins the pages, because one ends early when its time is up. */
async function wholeLog(query: string): Promise<LogPage> {
  let whole = await get<LogPage>(`/api/log?${query}`);
  while (whole.startOffset > whole.logStartOffset) {
    const { records, startOffset } = await get<LogPage>(`/api/log?${query}&before=${whole.startOffset}`);
    whole = { ...whole, startOffset, records: [...whole.records, ...records] };
  }
  return whole;
}

test('lists the log newest first without no-op records, and neither shows nor finds secrets', async () => {
  const { records, logStartOffset } = await wholeLog('');
  expect(logStartOffset).toBe(0);
  expect(records[0]).toMatchObject({ type: 'Config', summary: 'broker 101: ssl.keystore.password=(hidden)' });
  expect(records.map(({ type }) => type)).not.toContain('NoOp');
  expect(JSON.stringify(records)).not.toContain(SECRET);
  expect((await wholeLog(`text=${SECRET}`)).records).toEqual([]);
});

test('filters the log by topic and groups the records that were committed together', async () => {
  const { records } = await wholeLog('text=payments');
  expect(records.map(({ type }) => type)).toEqual(['Partitions', 'Config', 'Topic']);
  expect(records[0]?.summary).toBe('payments: partitions 0 to 1, replication factor 2');
  expect(new Set(records.map(({ batchOffset }) => batchOffset)).size).toBe(1);
});

test('paging through the log returns every record once', async () => {
  const all = await wholeLog('noOps=true&limit=1000');
  const found: number[] = [];
  for (let before = all.endOffset; before > 0;) {
    const page = await get<LogPage>(`/api/log?noOps=true&limit=2&before=${before}`);
    found.push(...page.records.map(({ offset }) => offset));
    expect(page.startOffset).toBeLessThan(before);
    before = page.startOffset;
  }
  expect(found).toEqual(all.records.map(({ offset }) => offset));
  const newer = await get<LogPage>(`/api/log?noOps=true&after=${all.endOffset - 1}&before=${all.endOffset}`);
  expect(newer.records.map(({ offset }) => offset)).toEqual([all.endOffset - 1]);
});

test('a page of the log has records even if the first read takes all of its time', async () => {
  const { endOfBatch } = BackwardReader.prototype;
  const slow = vi.spyOn(BackwardReader.prototype, 'endOfBatch');
  onTestFinished(() => slow.mockRestore());
  slow.mockImplementation(async function (this: BackwardReader, offset) {
    const endMs = performance.now() + 100;
    await until(() => performance.now() > endMs, "the page's time limit");
    return endOfBatch.call(this, offset);
  });
  expect((await get<LogPage>('/api/log?noOps=true&limit=1')).records).toHaveLength(1);
});

describe('changes', () => {
  const change = (body: object) => shown.post<ChangeResult & ApiFailure>('/api/changes', body);

  test('creates a topic after a dry run, and logs who asked and from where', async () => {
    const topic = { kind: 'create-topic', name: 'new', partitions: 3, replicationFactor: 2 };
    const tried = await change({ ...topic, dryRun: true });
    expect(tried.body.message).toBe('Topic new gets 3 partitions of 2 replicas each: 6 replicas in all.');
    expect((await shown.get('/api/topics/new')).status).toBe(404);
    const withUnit = await change({ ...topic, configs: [{ name: 'retention.ms', value: '7d' }], dryRun: true });
    expect([withUnit.status, withUnit.body.message]).toEqual([422, expect.stringContaining('retention.ms')]);
    const { body } = await change({ ...topic, configs: [{ name: 'retention.ms', value: '77000000' }], dryRun: false });
    expect(body.command).toMatch(
      /^quorate topics create --topic new --partitions 3 --replication-factor 2 --config retention.ms=77000000 --boot/,
    );
    expect(JSON.stringify((await shown.get('/api/topics/new')).body)).toContain('77000000');
    const [, detail] = shown.lines.findLast(([event]) => event === 'topics-created') ?? [];
    expect(detail).toMatchObject({
      names: ['new'],
      principal: null,
      address: expect.stringMatching(/^127\.0\.0\.1:\d+$/),
    });
  });

  test('an election changes nothing if all leaders are preferred', async () => {
    const { body } = await change({ kind: 'elect-leaders', topic: 'payments', partition: null, dryRun: true });
    expect(body.message).toBe('No partition would get another leader.');
    expect(body.command).toMatch(/^quorate partitions elect --type preferred --topic payments --bootstrap-server/);
  });

  test('adds and removes a user without the password appearing in a response or log line', async () => {
    const user = { kind: 'set-password', user: 'alice', password: SECRET };
    expect((await change({ ...user, dryRun: true })).body.message).toBe(
      'User alice gets a password for SCRAM-SHA-256 and SCRAM-SHA-512.',
    );
    expect((await get<Page<UserRow>>('/api/users')).total).toBe(0);
    await change({ ...user, dryRun: false });
    const { items } = await get<Page<UserRow>>('/api/users?text=ALI');
    expect(items).toEqual([{ name: 'alice', mechanisms: ['SCRAM-SHA-256', 'SCRAM-SHA-512'] }]);
    expect((await change({ ...user, dryRun: true })).body.message).toContain('in place of the old one');
    await change({ kind: 'remove-user', user: 'alice', dryRun: false });
    expect((await get<Page<UserRow>>('/api/users')).total).toBe(0);
    expect((await change({ kind: 'remove-user', user: 'alice', dryRun: true })).status).toBe(404);
    expect(JSON.stringify(shown.lines)).not.toContain(SECRET);
  });

  test('checks, adds and removes an ACL', async () => {
    const who = { principal: 'User:alice', host: '10.0.0.1', operation: 'READ', permissionType: 'ALLOW' };
    const acl = { resourceType: 'TOPIC', resourceName: 'orders', patternType: 'PREFIXED', ...who };
    const { message, command } = (await change({ kind: 'add-acl', acl, dryRun: true })).body;
    expect(message).toContain('User:alice may READ on TOPIC names that begin with orders from 10.0.0.1');
    expect(command).toContain('--resource-pattern-type prefixed --allow-principal User:alice --allow-host 10.0.0.1');
    expect((await get<Page<Acl>>('/api/acls')).items).toEqual([]);
    await change({ kind: 'add-acl', acl, dryRun: false });
    expect((await get<Page<Acl>>('/api/acls?text=alice')).items).toEqual([acl]);
    await change({ kind: 'remove-acl', acl, dryRun: false });
    expect((await change({ kind: 'remove-acl', acl, dryRun: true })).body.code).toBe('RESOURCE_NOT_FOUND');
  });

  test('reassigns a partition and cancels the reassignment', async () => {
    const move = { kind: 'move-partition', topic: 'orders.us', partition: 0 };
    const { body } = await change({ ...move, replicas: [101], dryRun: true });
    expect(body.message).toBe(
      'Partition orders.us-0 moves from broker 102 to broker 101. The data is copied to broker 101 first.',
    );
    expect((await change({ ...move, replicas: null, dryRun: true })).body.code).toBe('NO_REASSIGNMENT_IN_PROGRESS');
    expect((await change({ ...move, replicas: [999], dryRun: true })).body.message).toBe(
      'partition orders.us-0: broker 999 is not registered',
    );
    await change({ ...move, replicas: [101], dryRun: false });
    expect((await get<Page<Move>>('/api/moves')).items).toMatchObject([
      { topic: 'orders.us', adding: [101], removing: [102] },
    ]);
    expect((await get<TopicDetail>('/api/topics/orders.us')).topic.underReplicated).toBe(0);
    await change({ ...move, replicas: null, dryRun: false });
    expect((await get<Page<Move>>('/api/moves')).total).toBe(0);
  });

  test('shows the moves of several topics page by page', async () => {
    const names = ['orders.us-0', 'orders.us-1', 'payments-0', 'payments-1'];
    const moveAll = async (replicas: readonly number[] | null): Promise<void> => {
      const partitions = [0, 1].map((partition) => ({ partition, replicas }));
      const topics = ['orders.us', 'payments'].map((name) => ({ name, partitions }));
      await shown.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
    };
    await moveAll([103]);
    for (const offset of [0, 1, 2, 3, 4]) {
      const { total, items } = await get<Page<Move>>(`/api/moves?offset=${offset}&limit=2`);
      const found = items.map(({ topic, partition }) => `${topic}-${partition}`);
      expect([total, found]).toEqual([4, names.slice(offset, offset + 2)]);
    }
    await moveAll(null);
  });

  test('a dry run of a config or feature change alters nothing, and an invalid value is rejected', async () => {
    const setting = { kind: 'set-setting', resourceType: 'TOPIC', resourceName: 'orders.us', name: 'retention.ms' };
    const retention = async (): Promise<Setting | undefined> =>
      (await get<SettingList>('/api/settings/topics/orders.us')).items.find(({ name }) => name === 'retention.ms');
    const before = await retention();
    const tried = await change({ ...setting, value: '5000', dryRun: true });
    expect(tried.body.message).toContain('Warning: retention of orders.us: 7 days to 5 seconds.');
    expect(await retention()).toEqual(before);
    await change({ ...setting, value: '5000', dryRun: false });
    expect(await retention()).toMatchObject({ value: '5000', source: 'this topic', isChanged: true });
    const { entries } = await get<Audit>('/api/audit?topic=orders.us');
    expect(entries.at(-1)?.effects?.revert).toBe(
      'quorate configs alter --topic orders.us --delete-config retention.ms',
    );
    await change({ ...setting, value: null, dryRun: false });
    expect(await retention()).toEqual(before);
    expect((await change({ ...setting, value: 'soon', dryRun: true })).body.code).toBe('INVALID_CONFIG');
    const { items } = await get<FeatureList>('/api/features');
    const version = items.find(({ name }) => name === 'metadata.version');
    expect(version?.levels.map(({ name }) => name)).toContain('3.9-IV0');
    const level = { kind: 'set-feature', feature: 'metadata.version', level: 99 };
    expect((await change({ ...level, dryRun: true })).status).toBeGreaterThanOrEqual(400);
  });

  test('explains why leadership cannot be transferred without another voter', async () => {
    const { status, body } = await change({ kind: 'transfer-leadership', to: null, dryRun: true });
    expect(status).toBeGreaterThanOrEqual(400);
    expect(body.message).not.toBe('');
  });
});

test('shows no snapshot and a log start of 0 for a new cluster', async () => {
  expect(await get<SnapshotState>('/api/snapshot')).toMatchObject({ snapshot: null, logStartOffset: 0 });
});

test('explains that a cluster of native brokers has no consumer groups', async () => {
  const { status, body } = await shown.get<ApiFailure>('/api/kafka/groups');
  expect([status, body.code]).toEqual([422, 'UNSUPPORTED_VERSION']);
  expect(body.message).toContain('native brokers');
});

test.each([
  ['/api/topics?limit=0', 'limit must be a whole number from 1 to 1000'],
  [
    '/api/topics?only=broken',
    'only must be one of offline, under-replicated, under-min-isr, not-preferred, with-overrides',
  ],
  ['/api/topics?txet=a', "there is no parameter 'txet' (did you mean text?)"],
  ['/api/topics?text=a&text=b', 'the parameter text is given twice'],
  ['/api/log?before=-1', 'before must be a whole number'],
  ['/api/quorum?x=1', "there is no parameter 'x'; this route takes no parameters"],
  ['/api/brokers/one', "a broker's id must be a whole number, not 'one'"],
])('names the invalid parameter in %s and its allowed values', async (path, message) => {
  const { status, body } = await shown.get<ApiFailure>(path);
  expect([status, body.code]).toEqual([400, 'INVALID_ARGUMENT']);
  expect(body.message).toContain(message);
});

test.each([
  [{ kind: 'delete-everything' }, 'kind'],
  [{ kind: 'create-topic', name: 't', partitions: '3', replicationFactor: 1, dryRun: true }, 'partitions'],
  [{ kind: 'elect-leaders', topic: null, partition: 3, dryRun: true }, 'topic'],
])('explains what is wrong with the change %j', async (body, name) => {
  const response = await shown.post<ApiFailure>('/api/changes', body);
  expect([response.status, response.body.code]).toEqual([400, 'INVALID_ARGUMENT']);
  expect(response.body.message).toContain(name);
});

test('says that starting it again brings back a broker that shut down cleanly', async () => {
  const epoch = await shown.addBroker(104);
  await until(
    async () => (await shown.heartbeat(104, epoch, { wantShutDown: true })).shouldShutDown,
    'leave to shut down',
  );
  await until(async () => (await get<BrokerDetail>('/api/brokers/104')).broker.state === 'fenced', 'it to be fenced');
  const reasonOf = async (): Promise<string | null> => (await get<BrokerDetail>('/api/brokers/104')).broker.reason;
  const reason = 'it was shut down; it serves again once its process is started';
  await until(async () => (await reasonOf()) === reason, 'the active controller to be asked again');
});

test('sorting topics worst first puts those with problems at the top', async () => {
  const assignments = [{ partition: 0, replicas: [101, 103] }];
  const zebra = { name: 'zebra', partitions: -1, replicationFactor: -1, assignments, configs: [] };
  await shown.run({ kind: 'CreateTopics', validateOnly: false, topics: [zebra] });
  const byName = (await get<Page<TopicRow>>('/api/topics')).items.map(({ name }) => name);
  expect(byName.at(-1)).toBe('zebra');
  let worstFirst: string[] = [];
  // The partitions are surveyed in the background, with pauses.
  await until(async () => {
    worstFirst = (await get<Page<TopicRow>>('/api/topics?order=trouble')).items.map(({ name }) => name);
    return worstFirst.indexOf('zebra') < worstFirst.indexOf('payments');
  }, 'the topic with a problem to come before the healthy one');
  expect(worstFirst.toSorted()).toEqual(byName.toSorted());
});

test('says of a demoted broker who has demoted it, and why', async () => {
  await shown.addBroker(109);
  await shown.run({ kind: 'DemoteBrokers', brokerIds: [109], reason: 'new disk', force: false, validateOnly: false });
  const { items } = await get<BrokerList>('/api/brokers?text=host109');
  expect(items).toMatchObject([
    { id: 109, demotion: expect.stringMatching(/^demoted by an operator .* \(new disk\)$/) },
  ]);
});

test('demotes and promotes a broker, each after a dry run that changes nothing', async () => {
  await shown.addBroker(110);
  const assignments = [{ partition: 0, replicas: [110, 101] }];
  const topics = [{ name: 'led', partitions: -1, replicationFactor: -1, assignments, configs: [] }];
  await shown.run({ kind: 'CreateTopics', validateOnly: false, topics });
  const change = async (body: object, dryRun: boolean): Promise<ChangeResult> =>
    (await shown.post<ChangeResult>('/api/changes', { ...body, brokerId: 110, dryRun })).body;
  const broker = async (): Promise<BrokerDetail['broker']> => (await get<BrokerDetail>('/api/brokers/110')).broker;
  expect(await change({ kind: 'demote', reason: 'new disk' }, true)).toEqual({
    message: 'Broker 110 will be demoted. 1 partition will get another leader.',
    command: expect.stringContaining("brokers demote 110 --reason 'new disk'"),
  });
  expect((await broker()).demotion).toBeUndefined();
  await change({ kind: 'demote', reason: 'new disk' }, false);
  await until(async () => (await broker()).leads === 0, 'its leader to move');
  expect((await change({ kind: 'promote' }, true)).message).toBe(
    'Broker 110 will be promoted. 1 partition will return to it.',
  );
  expect((await broker()).demotion).toContain('new disk');
  await change({ kind: 'promote' }, false);
  expect((await broker()).demotion).toBeUndefined();
});

test('the log names a topic that has been deleted', async () => {
  const topic = { name: 'short-lived', partitions: 1, replicationFactor: 1, assignments: null, configs: [] };
  await shown.run({ kind: 'CreateTopics', validateOnly: false, topics: [topic] });
  await shown.run({ kind: 'DeleteTopics', topics: [{ name: topic.name }] });
  expect((await wholeLog('text=short-lived')).records[0]).toMatchObject({ type: 'RemoveTopic', summary: topic.name });
});
