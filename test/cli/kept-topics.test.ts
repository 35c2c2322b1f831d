/** `topics restore` says what will be missing before it starts, and accepts nothing else. */

import { expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { QuorateError } from '../../src/base/error.ts';
import { ONE_UUID } from '../../src/base/uuid.ts';
import type { GroupObstacle } from '../../src/brokers/group-offsets.ts';
import type { ServedLog } from '../../src/brokers/served-logs.ts';
import type { CliIo } from '../../src/cli/cli-io.ts';
import type { Command, Replies } from '../../src/schema/commands/commands.ts';
import type { RestoreTopicCommand, RestoreTopicReply } from '../../src/schema/commands/kept-topics.ts';
import { lossOf } from '../../src/schema/loss-text.ts';
import { createTopics, startKafkaBroker, topic } from '../controller/requests.ts';
import { activeWorld } from '../controller/world.ts';
import { FakeAdmin, runOn, TOPIC_ID } from './fake-admin.ts';
import { type RunEnvironment, run } from './run-in-process.ts';
import { WorldAdmin } from './world-admin.ts';

const TOPIC = {
  ...{ name: 'orders', topicId: TOPIC_ID, deletedMs: 1_700_000_000_000, expiresMs: 1_700_021_600_000 },
  ...{ partitions: 3, keptPartitions: 3, bytes: 2_048, brokerIds: [1, 2], isRestored: false },
};
const OFFSETS = ['billing', 'shipping'].map((groupId) => ({
  groupId,
  partition: 0,
  offset: 7,
  metadata: '',
  committedMs: 1,
}));
const GAP = 'partition 1 may lack acknowledged messages';
const KEPT_PARTITION = { partition: 0, startOffset: 3, endOffset: 10, lastEpoch: 5, isExpiring: false };

function codeOf(gap: string): string {
  return `code:${gap.length}`;
}

class KafkaCluster extends WorldAdmin {
  constructor(reply: (command: RestoreTopicCommand) => RestoreTopicReply) {
    super(activeWorld());
    startKafkaBroker(this.world, 1);
    createTopics(this.world, [topic('orders', { replicationFactor: 1 })]);
    this.replies.RestoreTopic = reply;
  }

  override async execute<C extends Command>(command: C): Promise<Replies[C['kind']]> {
    if (command.kind !== 'RestoreTopic') return super.execute(command);
    return this.replies.RestoreTopic?.(command) as Replies[C['kind']];
  }
}

interface Cluster {
  /** Those of the plan, and those when the restore begins. */
  readonly gaps?: readonly [readonly string[], readonly string[]];
  /** Of the group `billing`: in the plan, and at each commit. */
  readonly obstacles?: readonly (GroupObstacle | null)[];
  /** What broker 1 has of partition 0. An error: the brokers cannot be asked. */
  readonly served?: Partial<ServedLog> | QuorateError;
}

async function restore(flags: string, cluster: Cluster, environment: RunEnvironment = {}) {
  const { gaps = [[], []], obstacles = [], served = {} } = cluster;
  let [isCreated, isReleased, requests] = [false, false, 0];
  const reply = ({ validateOnly, acceptedGaps, checkedTopicId }: RestoreTopicCommand): RestoreTopicReply => {
    const current = gaps[validateOnly ? 0 : 1];
    isCreated = !validateOnly && current.every((gap) => acceptedGaps.includes(codeOf(gap)));
    isReleased = checkedTopicId !== undefined;
    const open = isCreated ? [] : current;
    const topicId = must(admin.world.state.topics.byName('orders'), 'it was created').id;
    return {
      kind: 'RestoreTopic',
      stage: isCreated ? 'CREATED' : 'PLANNED',
      waitsFor: null,
      topic: TOPIC,
      gaps: open,
      gapCodes: open.map(codeOf),
      offsets: OFFSETS,
      unchecked: isCreated ? { topicId, partitions: [KEPT_PARTITION] } : null,
    };
  };
  const ask = async (_login: unknown, query: string): Promise<unknown> => {
    if (query === 'servedLogs' && served instanceof QuorateError) throw served;
    if (query === 'servedLogs') return [{ startOffset: 3, startEpoch: 4, endOffset: 12, ...served }];
    const obstacle = obstacles[requests++] ?? null;
    return new Map(obstacle === null ? [] : [['billing', obstacle]]);
  };
  const admin: KafkaCluster = new KafkaCluster(reply);
  const args = [
    'topics',
    'restore',
    '--topic',
    'orders',
    ...flags.split(' ').filter(Boolean),
    '--bootstrap-server',
    '127.0.0.1:19091',
  ];
  const openBrokers = (async () => ({ ask })) as CliIo['openBrokers'];
  let seconds = 0;
  const clock = { monotonicMs: () => 1_000 * seconds, onPause: () => void seconds++ };
  const outcome = await run(args, { ...clock, ...environment, openAdmin: async () => admin, openBrokers });
  return { ...outcome, isCreated, isReleased };
}

test('a restore that lacks nothing asks nothing, and waits for a coordinator', async () => {
  const outcome = await restore('', { obstacles: [null, { kind: 'later', error: 'it has no working coordinator' }] });
  expect(outcome).toEqual({
    ...{ exitCode: 0, err: '', isCreated: true, isReleased: true },
    out: 'Topic orders (deleted at 2023-11-14T22:13:20Z, 3 partitions) is restored as orders.\nGroups billing, shipping got their offsets back.\n',
  });
});

test.for([
  [{ gaps: [[GAP], [GAP]] }, 'Partition 1 may lack acknowledged messages'],
  [
    { obstacles: [{ kind: 'running' }, { kind: 'running' }] },
    'Group billing will not get its offsets back: consumers are running',
  ],
] as const)('a restore that lacks something needs a yes, also in a script: %j', async ([cluster, text]) => {
  const err = expect.stringContaining(text);
  expect(await restore('', cluster)).toMatchObject({ exitCode: 5, err, isCreated: false });
  expect(await restore('', cluster, { inputs: 'n' })).toMatchObject({ err, isCreated: false });
  expect(await restore('--dry-run --yes', cluster)).toMatchObject({ exitCode: 0, out: err, isCreated: false });
  expect(await restore('', cluster, { inputs: 'y' })).toMatchObject({ exitCode: 0, err, isCreated: true });
  expect(await restore('--yes', cluster)).toMatchObject({ exitCode: 0, err, isCreated: true });
});

test('--yes does not accept a gap that appears after the plan', async () => {
  const outcome = await restore('--yes', { gaps: [[], [GAP]] });
  expect(outcome).toMatchObject({ exitCode: 5, err: expect.stringContaining(GAP), isCreated: false });
});

test('the command fails if a group misses its offsets although the plan has promised them', async () => {
  const outcome = await restore('', { obstacles: [null, { kind: 'running' }] });
  expect(outcome).toMatchObject({
    exitCode: 5,
    out: expect.stringContaining('run the same command again'),
    isCreated: true,
    isReleased: false,
  });
});

test.for([
  [{ endOffset: 0 }, 'ends at offset 0, not at 10'],
  [{ startOffset: 4 }, 'starts at offset 4, not at 3'],
  [{ startEpoch: 6 }, 'has new messages in place of the old ones'],
] as const)('a restore fails, and keeps the files, if a broker serves %j', async ([served, difference]) => {
  const { err, ...outcome } = await restore('', { served });
  expect(outcome).toEqual({ exitCode: 5, out: '', isCreated: true, isReleased: false });
  expect(err.replace(/\s+/g, ' ')).toContain(`partition 0 on broker 1 ${difference}. The kept files are still there`);
});

test('a restore that cannot be checked needs a yes, keeps the files, and does not call the topic restored', async () => {
  const served = new QuorateError('TOPIC_AUTHORIZATION_FAILED', 'no');
  const err = expect.stringContaining('The result cannot be checked');
  expect(await restore('', { served })).toMatchObject({ exitCode: 5, err, isCreated: false });
  const out = expect.stringContaining('was created again as orders, but not checked');
  expect(await restore('--yes', { served })).toMatchObject({ exitCode: 0, err, out, isReleased: false });
});

test('the list marks what a node still keeps of a topic that was restored', async () => {
  const topics = [{ ...TOPIC, isRestored: true }];
  const admin = new FakeAdmin({
    ListKeptTopics: () => ({
      kind: 'ListKeptTopics',
      topics,
      keepMs: 21_600_000,
      isComplete: true,
      silentBrokerIds: [3],
    }),
  });
  const { out, err } = await runOn(admin, 'topics kept');
  expect(out).toMatch(/RESTORED\norders .* 3 of 3 +2.0 KiB +1,2 +yes\n$/);
  expect(err).toContain('no node reports kept files for broker 3');
});

test('a deletion says that the messages are still there, and names the topic by its id', async () => {
  const admin = new FakeAdmin({
    DeleteTopics: () => ({
      kind: 'DeleteTopics',
      topics: [{ name: 'orders', topicId: TOPIC_ID, failure: null }],
      keptForMs: 21_600_000,
    }),
  });
  const { err } = await runOn(admin, 'topics delete --topic orders --yes');
  expect(err).toContain('The messages are still on the disks. The nodes keep them for 6 hours');
  expect(err).toContain(`quorate topics restore --topic orders --topic-id=${TOPIC_ID}\n`);
  expect(err).toContain(`quorate topics purge --topic orders --topic-id=${TOPIC_ID}\n`);
});

test('a deletion that no restore can undo asks first, and promises no undo', async () => {
  const limit = 'A restore cannot bring back the messages in tiered storage';
  const topics = [{ name: 'orders', topicId: TOPIC_ID, failure: null }];
  const losses = ['Topic orders will be deleted with all messages', limit].map(lossOf);
  const admin = new FakeAdmin({
    PreviewChange: () => ({ kind: 'PreviewChange', losses, refusals: [] }),
    DeleteTopics: () => ({ kind: 'DeleteTopics', topics, keptForMs: 21_600_000, notKept: [limit] }),
  });
  const args = ['topics', 'delete', '--topic', 'orders', '--bootstrap-server', '127.0.0.1:19091'];
  expect((await run(args, { inputs: 'n', openAdmin: async () => admin })).err).toContain(`${limit}. Go on?`);
  expect(admin.asked.map(({ kind }) => kind)).not.toContain('DeleteTopics');
  const { err } = await runOn(admin, 'topics delete --topic orders --yes');
  expect(err).toContain(`${limit}.\nThe nodes keep the local files for 6 hours`);
  expect(err).not.toContain('undo');
});

test('a purge asks at a terminal, and says how many topics have had the name', async () => {
  const reply = { topics: [TOPIC, { ...TOPIC, topicId: ONE_UUID }], remainingBrokerIds: [], silentBrokerIds: [] };
  const admin = new FakeAdmin({ PurgeTopic: () => ({ kind: 'PurgeTopic', ...reply }) });
  const args = ['topics', 'purge', '--topic', 'orders', '--bootstrap-server', '127.0.0.1:19091'];
  const { err } = await run(args, { inputs: 'n', openAdmin: async () => admin });
  expect(err).toContain('the 2 deleted topics with this name can never be restored');
  expect(admin.asked).toMatchObject([{ kind: 'PurgeTopic', validateOnly: true }]);
});

test('a purge gives no size before the nodes have reported one', async () => {
  const topics = [{ ...TOPIC, keptPartitions: 0, bytes: 0 }];
  const admin = new FakeAdmin({
    PurgeTopic: () => ({ kind: 'PurgeTopic', topics, remainingBrokerIds: [], silentBrokerIds: [] }),
  });
  const { out } = await runOn(admin, 'topics purge --topic orders --dry-run');
  expect(out).toBe('Would remove the kept files of orders.\n');
});
