/** Reads topics from a real controller in tiny pages, and from one that knows no pages. */
import { expect, test } from 'vitest';
import { isFailure, succeeded } from '../../../src/base/error.ts';
import type { Admin } from '../../../src/client/admin.ts';
import { type DescribeQuery, readAllTopics } from '../../../src/client/partitions/read-topics.ts';
import type { Client } from '../../../src/controller/access/client.ts';
import { GuardedController } from '../../../src/controller/access/guarded-controller.ts';
import { runToEnd } from '../../../src/controller/query-steps.ts';
import { defaultMinimums } from '../../../src/metadata/min-isr.ts';
import type { DescribeTopicsCommand, DescribeTopicsReply } from '../../../src/schema/commands/commands.ts';
import { allow, client } from '../../controller/access/clients.ts';
import { createTopics, heartbeat, startBroker, topic } from '../../controller/requests.ts';
import { activeWorld, type World } from '../../controller/world.ts';

const ALL = { kind: 'DescribeTopics', topics: null } as const;
const ONE = { kind: 'DescribeTopics', topics: [{ name: 'plain' }] } as const;
const ALICE = client('alice');

function placed(name: string, lists: readonly (readonly number[])[], minIsr?: number): ReturnType<typeof topic> {
  const configs = minIsr === undefined ? [] : [{ name: 'min.insync.replicas', value: String(minIsr) }];
  return topic(name, { assignments: lists.map((replicas, partition) => ({ partition, replicas })), configs });
}

/** Broker 3 is fenced. Alice may describe all topics but `hidden`, and the configs of `own` only. */
function cluster(options: Parameters<typeof activeWorld>[0] = {}): World {
  const world = activeWorld(options);
  for (const id of [1, 2, 3]) startBroker(world, id);
  createTopics(world, [
    placed('plain', [
      [1, 2],
      [3, 1],
      [3, 2],
      [2, 1],
    ]),
    placed(
      'own',
      [
        [1, 2],
        [2, 3],
        [1, 2],
      ],
      2,
    ),
    placed('hidden', [[3], [3]]),
    placed('fine', [
      [1, 2],
      [2, 1],
    ]),
    placed('secret', [[1, 2]], 2),
  ]);
  world.run(heartbeat(world, 3, { wantFence: true }));
  const acls = [
    ...['plain', 'own', 'fine', 'secret'].map((name) => allow('DESCRIBE', name)),
    allow('DESCRIBE_CONFIGS', 'own'),
  ];
  world.run({ kind: 'CreateAcls', acls, validateOnly: false });
  return world;
}

type Change = (command: DescribeTopicsCommand, sent: number) => DescribeTopicsCommand;
const inPages =
  (limit: number): Change =>
  (command) => ({ ...command, limit });
const asOldRelease: Change = ({ kind, topics }) => ({ kind, topics });

function adminOf(
  world: World,
  change: Change,
  who: Client | null = null,
  replies: unknown[] = [],
): Pick<Admin, 'execute'> {
  const guarded = new GuardedController(world.controller, world.state, () => null);
  const execute = async (command: DescribeTopicsCommand): Promise<unknown> => {
    const reply = succeeded(runToEnd(guarded.ask(who, change(command, replies.length), world.now)));
    replies.push(reply);
    return reply;
  };
  return { execute } as Pick<Admin, 'execute'>;
}

function summary({ topics }: DescribeTopicsReply): string {
  const texts = topics.map((each) =>
    isFailure(each) ? each.code : `${each.name}:${each.partitions.map(({ partition }) => partition).join('')}`,
  );
  return texts.join(' ');
}

const findMinimums: DescribeQuery['findMinimums'] = async () =>
  defaultMinimums(
    [
      [1, 2],
      [2, 1],
    ],
    1,
  );
const NAMED = ['plain', 'none', 'own', 'hidden', 'plain', 'fine'].map((name) => ({ name }));
const [UNKNOWN, REFUSED] = ['UNKNOWN_TOPIC_OR_PARTITION', 'TOPIC_AUTHORIZATION_FAILED'];

test.each<[Partial<DescribeQuery>, Client | null, string]>([
  [{}, null, 'fine:01 hidden:01 own:012 plain:0123 secret:0'],
  [{}, ALICE, 'fine:01 own:012 plain:0123 secret:0'],
  [{ topics: NAMED }, null, `plain:0123 ${UNKNOWN} own:012 hidden:01 plain:0123 fine:01`],
  [{ topics: NAMED }, ALICE, `plain:0123 ${REFUSED} own:012 ${REFUSED} plain:0123 fine:01`],
  [{ topics: NAMED, filter: 'UNDER_REPLICATED' }, ALICE, `plain:12 ${REFUSED} own:1 ${REFUSED} plain:12`],
  [{ topics: [] }, null, ''],
  [{ filter: 'UNAVAILABLE' }, null, 'hidden:01'],
  [{ filter: 'UNDER_REPLICATED' }, ALICE, 'own:1 plain:12'],
  [{ filter: 'NOT_PREFERRED_LEADER' }, ALICE, 'plain:12'],
  [{ filter: 'UNDER_MIN_ISR', findMinimums }, null, 'hidden:01 own:1 plain:1'],
  [{ filter: 'AT_MIN_ISR', findMinimums }, null, 'fine:0 own:02 plain:02 secret:0'],
  [{ filter: 'WITH_OVERRIDES' }, null, 'own:012 secret:0'],
  [{ filter: 'WITH_OVERRIDES' }, ALICE, 'fine:01 own:012 plain:0123 secret:0'],
  [{ brokerId: 3 }, null, 'hidden:01 own:1 plain:12'],
])('reads the same topics with any pages and any release (%#)', async (fields, who, expected) => {
  const world = cluster();
  const query = { ...ALL, ...fields };
  const whole = await readAllTopics(adminOf(world, asOldRelease, who), query);
  expect(summary(whole)).toBe(expected);
  for (const limit of [1, 2, 3, 5, 100]) {
    expect(await readAllTopics(adminOf(world, inPages(limit), who), query)).toEqual(whole);
    const afterFailover: Change = (command, sent) => (sent < 2 ? inPages(limit) : asOldRelease)(command, sent);
    expect(await readAllTopics(adminOf(world, afterFailover, who), query)).toEqual(whole);
  }
});

test('gets only the partitions that pass the filter from the controller', async () => {
  const replies: DescribeTopicsReply[] = [];
  await readAllTopics(adminOf(cluster(), inPages(1), null, replies), { ...ALL, filter: 'UNDER_MIN_ISR', findMinimums });
  expect(replies.map(summary)).toEqual(['fine:0', 'fine:1', 'hidden:0', 'hidden:1', 'own:1', 'plain:1']);
});

test('never learns the name of a hidden topic from a cursor', async () => {
  for (const kind of ['ListTopics', 'DescribeTopics'] as const) {
    const replies: unknown[] = [];
    const reply = await readAllTopics(adminOf(cluster(), inPages(1), ALICE, replies), {
      ...ALL,
      kind,
    } as DescribeQuery);
    expect(reply).toMatchObject({ topics: { length: 4 }, hasHiddenTopics: true });
    expect(JSON.stringify(replies)).not.toContain('"hidden"');
  }
});

test.each([
  [null, false, 'hidden:01 later:0 own:012 plain:0123 secret:0'],
  [null, true, 'fine:012 hidden:01 later:0 own:012 plain:0123 secret:0'],
  [[{ name: 'fine' }, { name: 'own' }], false, `${UNKNOWN} own:012`],
  [[{ name: 'fine' }, { name: 'own' }], true, 'fine:012 own:012'],
])('keeps nothing of a topic that is deleted between two pages (%#)', async (topics, isCreatedAgain, expected) => {
  const world = cluster();
  const change: Change = (command, sent) => {
    if (sent === 1) {
      world.run({ kind: 'DeleteTopics', topics: [{ name: 'fine' }] });
      createTopics(world, [placed('earlier', [[1]]), placed('later', [[1]])]);
      if (isCreatedAgain) createTopics(world, [placed('fine', [[2], [2], [2]])]);
    }
    return { ...command, limit: 1 };
  };
  const reply = await readAllTopics(adminOf(world, change), { ...ALL, topics });
  expect(summary(reply)).toBe(expected);
  if (isCreatedAgain) expect(reply.topics[0]).toMatchObject({ partitions: Array(3).fill({ replicas: [2] }) });
});

test('reads more than fits into one response, also from an old release', async () => {
  const world = cluster({ maxResponseBytes: 300 });
  expect(world.run(ALL).reply).toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
  const expected = await readAllTopics(adminOf(cluster(), asOldRelease), ALL);
  for (const change of [inPages(100), asOldRelease])
    expect(await readAllTopics(adminOf(world, change), ALL)).toEqual(expected);
});

test('fails if an old release cannot describe even one topic', async () => {
  const admin = adminOf(cluster({ maxResponseBytes: 150 }), asOldRelease);
  await expect(readAllTopics(admin, ALL)).rejects.toMatchObject({ code: 'MESSAGE_TOO_LARGE' });
});

test.each([0, 1].flatMap((partition) => [{ kind: 'ListTopics' }, ALL, ONE].map((query) => ({ query, partition }))))(
  'ends with an error if the controller repeats a page: %j',
  async ({ query, partition }) => {
    let requests = 0;
    const execute = async (): Promise<object> => {
      if (++requests > 10) throw new Error('the reader goes on for ever');
      return { kind: query.kind, topics: [], nextCursor: { topic: 'plain', partition } };
    };
    const read = readAllTopics({ execute } as Pick<Admin, 'execute'>, query as DescribeQuery);
    await expect(read).rejects.toThrow('does not lead beyond the previous one');
  },
);
