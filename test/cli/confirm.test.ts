import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import { brokerDescription } from '../fixtures/descriptions.ts';
import { FakeAdmin, QUORUM, TOPIC_ID } from './fake-admin.ts';
import { madeUpCluster } from './made-up-cluster.ts';
import { type RunEnvironment, run } from './run-in-process.ts';

const ON = ['--bootstrap-server', '127.0.0.1:19091'];
const LIVING_BROKER = brokerDescription({ leaderCount: 4, isrCount: 4, msSinceLastContact: 10 });

const cluster = (): FakeAdmin =>
  new FakeAdmin({
    ListTopics: () => ({
      kind: 'ListTopics',
      topics: ['a1', 'a2', 'b'].map((name) => ({ name, topicId: TOPIC_ID, partitions: 2 })),
    }),
    DeleteTopics: ({ topics }) => ({
      kind: 'DeleteTopics',
      topics: topics.map((topic) => ({ name: 'name' in topic ? topic.name : null, topicId: null, failure: null })),
    }),
    DescribeBrokers: () => ({ kind: 'DescribeBrokers', brokers: [LIVING_BROKER] }),
    DescribeTopics: () => ({ kind: 'DescribeTopics', topics: [] }),
    UnregisterBroker: () => ({ kind: 'UnregisterBroker' }),
  });

test('topics delete asks for confirmation of a pattern at a terminal', async () => {
  const args = ['topics', 'delete', '--topic', 'a1|b', ...ON];
  const admin = cluster();
  const openAdmin = async () => admin;
  const refused = await run(args, { openAdmin, inputs: '' });
  expect(refused.err).toContain("--topic 'a1|b' matches 2 topic(s)\nTopics a1, b will be deleted");
  expect(admin.asked.map(({ kind }) => kind)).toEqual(['ListTopics']);
  expect(refused.exitCode).not.toBe(0);
  expect((await run(args, { openAdmin, inputs: 'y' })).exitCode).toBe(0);
  expect((await run([...args, '--yes'], { openAdmin, inputs: '' })).exitCode).toBe(0);
  expect(admin.asked.filter(({ kind }) => kind === 'DeleteTopics').length).toBe(2);
});

test('topics delete needs no confirmation for a literal name or a dry run', async () => {
  const admin = cluster();
  const openAdmin = async () => admin;
  expect(await run(['topics', 'delete', '--topic', 'a1', ...ON], { openAdmin, inputs: '' })).toMatchObject({
    err: 'Deleted topic a1.\n',
  });
  const dry = await run(['topics', 'delete', '--topic', 'a.*', '--dry-run', '--json', ...ON], { openAdmin });
  expect(JSON.parse(dry.out)).toEqual({ deleted: [], wouldBeDeleted: ['a1', 'a2'] });
  expect(admin.asked.filter(({ kind }) => kind === 'DeleteTopics').length).toBe(1);
});

test('topics delete announces no deletion of a topic that the preview does not find', async () => {
  const refusals = [{ code: 'UNKNOWN_TOPIC_OR_PARTITION', message: "Topic 'nil' does not exist." }] as const;
  const admin = new FakeAdmin({ PreviewChange: () => ({ kind: 'PreviewChange', losses: [], refusals }) });
  const remove = (...flags: readonly string[]) =>
    run(['topics', 'delete', '--topic', 'nil', ...flags, ...ON], { openAdmin: async () => admin });
  const failure = { exitCode: 4, err: "error: UNKNOWN_TOPIC_OR_PARTITION: Topic 'nil' does not exist.\n" };
  expect(await remove()).toMatchObject(failure);
  expect(await remove('--dry-run')).toMatchObject(failure);
  expect(await remove('--dry-run', '--if-exists')).toMatchObject({ exitCode: 0, err: '' });
});

test('brokers unregister warns about an active broker and asks for confirmation at a terminal', async () => {
  const admin = cluster();
  const openAdmin = async () => admin;
  const { err, exitCode } = await run(['brokers', 'unregister', '--id', '101', ...ON], { openAdmin, inputs: 'n' });
  expect(err).toMatch(/^broker 101 is active and leads \d+ partitions/m);
  expect(exitCode).not.toBe(0);
  expect(admin.asked.map(({ kind }) => kind)).toEqual(['DescribeTopics', 'DescribeBrokers']);
});

/** Runs a command, and counts the changes that reach the cluster. */
async function typed(line: string, environment: RunEnvironment = {}) {
  const admin = madeUpCluster();
  admin.quorum = { ...QUORUM, observers: QUORUM.voters.slice(0, 1).map((voter) => ({ ...voter, id: 4 })) };
  const outcome = await run([...line.split(' '), ...ON], { ...environment, openAdmin: async () => admin });
  const changes = admin.asked.filter(
    (command) => !/^(Describe|List)/.test(command.kind) && !('validateOnly' in command && command.validateOnly),
  );
  return { ...outcome, changes: changes.length + admin.changes.length };
}

describe.each([
  ['topics delete --topic a1', 'Topic a1 will be deleted', false],
  ['topics delete --topic a.*', 'a1, a2', true],
  ['brokers unregister --id 101', 'broker 101 is fenced, and will be unregistered', false],
  ['acls remove --topic orders', 'ALLOW User:alice READ', true],
  ['tokens expire --hmac AAECAwQFBgc=', `Token ${TOPIC_ID} will be removed`, true],
  [`tokens expire ${TOPIC_ID} --expiry-time-period 0`, `Token ${TOPIC_ID} will expire`, false],
  ['features downgrade --feature metadata.version=20 --unsafe', 'metadata.version=20', true],
  ['quorum remove-controller --controller-id 1', 'Controller 1 with directory', true],
  ['quorum replace-controller --controller-id 1 --new-controller-id 4', 'the place of Controller 1', false],
])('%s', (line, named, asks) => {
  test('names what it affects and proceeds without a terminal', async () => {
    const { exitCode, err, changes } = await typed(line);
    expect([exitCode, err, changes > 0]).toEqual([0, expect.stringContaining(named), true]);
  });

  test('needs --yes with QUORATE_CONFIRM=always, except for a dry run', async () => {
    const always = { mustConfirm: true } as const;
    expect(await typed(line, always)).toMatchObject({ exitCode: 2, err: expect.stringContaining(named), changes: 0 });
    expect((await typed(`${line} --yes`, always)).changes).toBeGreaterThan(0);
    expect((await typed(`${line} --dry-run`, always)).exitCode).toBe(0);
  });

  test(`${asks ? 'asks' : 'does not ask'} for confirmation at a terminal`, async () => {
    expect((await typed(line, { inputs: 'n' })).changes === 0).toBe(asks);
  });
});

test.each(['--json', '-o json'])('prints only the error to stderr for a literal name with %s', async (flag) => {
  const { err } = await typed(`topics delete --topic nil ${flag}`);
  expect(JSON.parse(err)).toMatchObject({ error: { code: 'UNKNOWN_TOPIC_OR_PARTITION' } });
});

test('an unclean election of all partitions needs confirmation even if they cannot be listed', async () => {
  const admin = new FakeAdmin({
    DescribeTopics: () => {
      throw new QuorateError('INVALID_REQUEST', 'too many');
    },
    ElectLeaders: () => ({ kind: 'ElectLeaders', partitions: [] }),
  });
  const args = ['partitions', 'elect', '--type', 'unclean', '--all', ...ON];
  const { exitCode, err } = await run(args, { openAdmin: async () => admin });
  expect([exitCode, err]).toEqual([0, expect.stringContaining('cannot be listed: too many')]);
});
