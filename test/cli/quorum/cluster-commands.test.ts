/** Runs commands against a fake cluster, and checks their requests, output and exit codes. */
import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import type { ReadFrom } from '../../../src/schema/commands/commands.ts';
import { FakeAdmin, QUORUM, runOn, STATE_ALARM } from '../fake-admin.ts';
import { BROKER, madeUpCluster } from '../made-up-cluster.ts';
import { run } from '../run-in-process.ts';

const ON = ['--bootstrap-server', '127.0.0.1:19091'];

describe('--consistency', () => {
  const readFrom = { nodeId: 3, endOffset: 118, msSinceLeader: 40 };
  const local = (from: Partial<ReadFrom> = {}): FakeAdmin =>
    new FakeAdmin({
      ListTopics: () => ({ kind: 'ListTopics', topics: [], readFrom: { ...readFrom, ...from } }),
      DescribeTopics: () => ({ kind: 'DescribeTopics', topics: [], readFrom: { ...readFrom, ...from } }),
      DescribeDelegationToken: () => ({ kind: 'DescribeDelegationToken', tokens: [], readFrom }),
      DescribeBrokers: () => ({ kind: 'DescribeBrokers', brokers: [BROKER], readFrom: { ...readFrom, ...from } }),
      DescribeFeatures: () => ({ kind: 'DescribeFeatures', features: [], endOffset: 118, readFrom }),
    });
  const NOTE = 'note: state of controller 3 at offset 118; it last heard from the leader 40 ms ago\n';

  test.each([
    ['topics list', { kind: 'ListTopics', consistency: 'local', limit: 20_000 }],
    ['topics describe', { kind: 'DescribeTopics', topics: null, consistency: 'local', limit: 5_000 }],
    ['tokens list', { kind: 'DescribeDelegationToken', owners: null, consistency: 'local' }],
    ['brokers list', { kind: 'DescribeBrokers', brokerIds: null, consistency: 'local' }],
    ['brokers describe --id 101', { kind: 'DescribeBrokers', brokerIds: [101], consistency: 'local' }],
  ] as const)('with local, %s sends a local read and names the controller that responded', async (line, command) => {
    const admin = local();
    const { exitCode, err } = await runOn(admin, `${line} --consistency local`);
    expect([exitCode, err]).toEqual([0, NOTE]);
    const forMarks = line.startsWith('brokers') ? [{ kind: 'DescribeFeatures', consistency: 'local' }] : [];
    expect(admin.asked).toEqual([command, ...forMarks]);
  });

  test('with local, both reads for a topic pattern are local', async () => {
    const admin = madeUpCluster();
    await runOn(admin, 'topics describe --topic a.* --consistency local');
    expect(admin.asked.map(({ kind, ...rest }) => [kind, 'consistency' in rest && rest.consistency])).toEqual([
      ['ListTopics', 'local'],
      ['DescribeTopics', 'local'],
    ]);
  });

  test('with local, the note says whether the controller leads or knows no leader', async () => {
    const leads = await runOn(local({ msSinceLeader: 0 }), 'topics list --consistency local');
    const alone = await runOn(local({ msSinceLeader: null }), 'topics list --consistency local');
    expect(leads.err).toBe('note: state of controller 3 at offset 118; it leads\n');
    expect(alone.err).toBe('note: state of controller 3 at offset 118; it has found no leader since it started\n');
  });

  test('with local, quorum describe shows an unknown leader as -1, as Kafka does', async () => {
    const admin = new FakeAdmin();
    admin.quorum = { ...admin.quorum, leaderId: -1 };
    const { out } = await runOn(admin, 'quorum describe --status --consistency local');
    expect(admin.askedOfQuorum).toEqual([{ consistency: 'local' }]);
    expect(out).toContain('LeaderId:               -1\n');
  });

  test('with local, quorum describe shows no lag values if a follower responds', async () => {
    const admin = new FakeAdmin();
    const voters = admin.quorum.voters.map((voter) => (voter.id === 1 ? voter : { ...voter, logEndOffset: null }));
    admin.quorum = { ...admin.quorum, leaderId: 2, voters };
    const flags = ['--consistency', 'local', '--json'];
    const replication = await runOn(admin, 'quorum describe --replication', ...flags);
    const lags = (JSON.parse(replication.out) as { id: number; lag: number | null }[]).map(({ id, lag }) => [id, lag]);
    expect(lags).toEqual([2, 1, 3, 101].map((id) => [id, null]));
    const status = await runOn(admin, 'quorum describe --status', ...flags);
    expect(JSON.parse(status.out)).toMatchObject({ maxFollowerLag: -1, maxFollowerLagTimeMs: -1 });
  });

  test('prints no note for a linearizable read, explicit or by default', async () => {
    for (const flags of [[], ['--consistency', 'linearizable']]) {
      const { exitCode, err } = await runOn(local(), 'topics list', ...flags);
      expect([exitCode, err]).toEqual([0, '']);
    }
  });
});

test('with QUORATE_CONFIRM=always, topics delete needs --yes in a script, even for a literal name', async () => {
  for (const topic of ['a1', 'a1|b']) {
    const admin = madeUpCluster();
    const args = ['topics', 'delete', '--bootstrap-controller', 'localhost:1', '--topic', topic];
    const environment = { openAdmin: () => Promise.resolve(admin), mustConfirm: true } as const;
    const refused = await run(args, environment);
    expect(refused.exitCode).toBe(2);
    expect(refused.err).toContain('nothing was changed');
    expect(refused.err).toContain('add --yes');
    expect(admin.asked.some(({ kind }) => kind === 'DeleteTopics')).toBe(false);
    expect((await run([...args, '--yes'], environment)).exitCode).toBe(0);
    expect(admin.asked.some(({ kind }) => kind === 'DeleteTopics')).toBe(true);
  }
});

test('quorum describe --status shows a state alarm in text and in JSON', async () => {
  const admin = new FakeAdmin();
  admin.quorum = { ...QUORUM, stateAlarm: STATE_ALARM };
  const { out } = await runOn(admin, 'quorum describe --status');
  expect(out).toContain(
    'StateAlarm:             controller 3 holds a different state than the majority (1, 2) at offset 96\n',
  );
  const json = await runOn(admin, 'quorum describe --status --json');
  expect(JSON.parse(json.out)).toMatchObject({ stateAlarm: STATE_ALARM });
});

describe('errors', () => {
  test.each([
    ['UNREACHABLE', 3, 'error: nobody answers\n'],
    ['REQUEST_TIMED_OUT', 124, 'error: REQUEST_TIMED_OUT: nobody answers\n'],
    ['OUTCOME_UNKNOWN', 124, 'error: OUTCOME_UNKNOWN: nobody answers\n'],
    ['INCONSISTENT_CLUSTER_ID', 5, 'error: nobody answers\n'],
    ['OVERLOADED', 1, 'error: OVERLOADED: nobody answers\n'],
  ] as const)('the error %s gives exit code %i', async (code, exitCode, err) => {
    const openAdmin = (): Promise<never> => Promise.reject(new QuorateError(code, 'nobody answers'));
    expect(await run(['cluster', 'id', ...ON], { openAdmin })).toEqual({ exitCode, out: '', err });
  });

  test('prints an internal error in one line, with its stack only under --debug', async () => {
    const openAdmin = (): Promise<never> => Promise.reject(new TypeError('x is not a function'));
    expect(await run(['cluster', 'id', ...ON], { openAdmin })).toEqual({
      exitCode: 1,
      out: '',
      err: 'error: x is not a function\n',
    });
    expect((await run(['cluster', 'id', '--debug', ...ON], { openAdmin })).err).toContain('cluster-commands.test.ts');
  });

  test('connects to every controller of the configuration, with the given timeout', async () => {
    const seen: unknown[] = [];
    const admin = new FakeAdmin();
    const openAdmin = async (options: unknown): Promise<FakeAdmin> => {
      seen.push(options);
      return admin;
    };
    await run(['-c', 'cluster.yaml', 'cluster', 'id', '--timeout', '2.5'], { openAdmin });
    const bootstrap = ['127.0.0.1:19091', '127.0.0.1:19092', '127.0.0.1:19093'];
    expect(seen).toEqual([{ bootstrap, timeoutMs: 2500, tls: null, sasl: null }]);
  });
});
