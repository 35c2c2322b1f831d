/** Commands on their way through the verdict, the handler and the completion of the reply. */

import { describe, expect, test, vi } from 'vitest';
import { type Failure, failure, isFailure, succeeded } from '../../../src/base/error.ts';
import { authorizeCommand } from '../../../src/controller/access/authorize-command.ts';
import type { Client, Refusal } from '../../../src/controller/access/client.ts';
import { GuardedController } from '../../../src/controller/access/guarded-controller.ts';
import { type Outcome, replyOnly, type Steps } from '../../../src/controller/outcome.ts';
import { asContinuation, type QuerySteps, type ReadReply, runToEnd } from '../../../src/controller/query-steps.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type { Command, DescribeTopicsReply, ReadCommand, Reply } from '../../../src/schema/commands/commands.ts';
import { createTopics, named, startBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';
import { accessState, allow, client, deny, plugin } from './clients.ts';

const DENIED = { code: 'CLUSTER_AUTHORIZATION_FAILED' };
const HIDDEN = { code: 'TOPIC_AUTHORIZATION_FAILED' };
const BUSY = failure('OVERLOADED', 'try again');
const NOW = { monotonicMs: 0, wallMs: 0 };
const ALICE = client('alice');
const LIST = { kind: 'ListTopics' } as const;
const deletion = (...names: string[]): Command => ({ kind: 'DeleteTopics', topics: names.map((name) => ({ name })) });
const description = (...names: string[]): ReadCommand => ({
  kind: 'DescribeTopics',
  topics: names.map((name) => ({ name })),
});

/** The topics orders and salaries have two partitions and one config each. `handlers` replace the real ones. */
function guardedWith(
  acls: readonly Acl[],
  handlers: Partial<Pick<World['controller'], 'execute' | 'ask'>> = {},
): GuardedController {
  const world = activeWorld();
  const { controller } = world;
  startBroker(world, 1);
  world.run({ kind: 'CreateAcls', acls, validateOnly: false });
  const fields = { partitions: 2, replicationFactor: 1, configs: [{ name: 'retention.ms', value: '86400000' }] };
  createTopics(world, [topic('orders', fields), topic('salaries', fields)]);
  const real = { execute: controller.execute.bind(controller), ask: controller.ask.bind(controller) };
  const unused = { keptNames: () => [], replyAsStandby: () => null };
  return new GuardedController({ ...real, ...unused, ...handlers }, world.state, () => null);
}

function run(guarded: GuardedController, command: Command, who: Client | null = ALICE): Reply | Failure {
  const outcome = guarded.execute(who, command, NOW, 100);
  if (outcome.kind === 'failed') return outcome.failure;
  return outcome.kind === 'records' ? outcome.reply : outcome.reply();
}

test.each<[string, Client | null, boolean]>([
  ['serves the node itself', null, true],
  ['serves a client with a role', client('alice', { rules: { kind: 'roles' }, roles: ['readOnly'] }), true],
  ['refuses a client without a role', client('alice', { rules: { kind: 'roles' } }), false],
  ['refuses a client without an ACL', ALICE, false],
  ['refuses a super user whose login has ended', client('root', { isSuper: true, isCurrent: () => false }), false],
  [
    'refuses what a client without ClusterAction forwards',
    client('root', { isSuper: true, forwardedBy: ALICE }),
    false,
  ],
])('%s', (_, who, isServed) => {
  const guarded = guardedWith([]);
  const result = isServed ? { topics: [{ name: 'orders' }, { name: 'salaries' }] } : DENIED;
  expect(run(guarded, LIST, who)).toMatchObject(result);
  expect(runToEnd(guarded.ask(who, LIST, NOW))).toMatchObject(result);
  expect(guarded.mightRun(who, LIST)).toBe(isServed);
});

test('a command might run unless all its items are refused', () => {
  const guarded = guardedWith([allow('ALL', 'orders')]);
  for (const command of [LIST, deletion(), deletion('orders', 'salaries')])
    expect(guarded.mightRun(ALICE, command)).toBe(true);
  expect(guarded.mightRun(ALICE, deletion('salaries'))).toBe(false);
  expect(guarded.mightRun(client('alice', { rules: plugin(() => null) }), LIST)).toBe(true);
});

test('refuses each resource with the error of its type, in the order of the request', () => {
  const resources = (
    [
      ['TOPIC', 'salaries'],
      ['TOPIC', 'orders'],
      ['GROUP', 'g'],
      ['BROKER', '1'],
    ] as const
  ).map(([resourceType, resourceName]) => ({ resourceType, resourceName, names: [] }));
  expect(run(guardedWith([allow('ALL', 'orders')]), { kind: 'DescribeConfigs', resources })).toMatchObject({
    resources: [
      { result: HIDDEN },
      { resourceName: 'orders' },
      { result: { code: 'GROUP_AUTHORIZATION_FAILED' } },
      { result: DENIED },
    ],
  });
});

test('names a refused topic as the client has named it', () => {
  const topicId = named('salaries');
  const part = authorizeCommand(ALICE, accessState(), {
    kind: 'DeleteTopics',
    topics: [{ name: 'orders' }, { topicId }],
  });
  expect(isFailure(part) ? part : part.completion()({ kind: 'DeleteTopics', topics: [] })).toMatchObject({
    topics: [
      { name: 'orders', topicId: null },
      { name: null, topicId },
    ],
  });
});

test('lets a client that may delete on the cluster delete a topic that it may not describe', () => {
  const guarded = guardedWith([allow('DELETE', null), deny('DESCRIBE', 'orders')]);
  expect(run(guarded, deletion('orders'))).toMatchObject({ topics: [{ failure: null }] });
});

test('leaves the hidden topics out of a description of all topics', () => {
  const guarded = guardedWith([allow('DESCRIBE', 'orders')]);
  expect(run(guarded, { kind: 'DescribeTopics', topics: null })).toMatchObject({ topics: [{ name: 'orders' }] });
});

test('asks a Java authorizer only about the topics that a command names', () => {
  const who = client('alice', { rules: plugin((action) => action.endsWith(' orders') || null) });
  for (const command of [deletion(), description('orders')])
    expect(authorizeCommand(who, accessState(), command)).toMatchObject({ command });
});

test('asks a Java authorizer nothing about the topics before a page', () => {
  const who = client('alice', { rules: plugin((action) => !action.endsWith(' orders') || null) });
  for (const query of [LIST, { kind: 'DescribeTopics', topics: null } as const]) {
    const command = { ...query, cursor: { topic: 'p', partition: 0 } };
    expect(run(guardedWith([]), command, who)).toMatchObject({ topics: [{ name: 'salaries' }] });
  }
});

test('shows the configs of a topic only to a client that may describe them', () => {
  const guarded = guardedWith([allow('DESCRIBE', '*'), allow('DESCRIBE_CONFIGS', 'orders')]);
  const topics = [{ configs: [{ name: 'retention.ms' }] }, { configs: [], areConfigsHidden: true }];
  for (const who of [ALICE, client('alice', { rules: plugin((action) => action !== 'DESCRIBE_CONFIGS salaries') })])
    for (const command of [description('orders', 'salaries'), { kind: 'DescribeTopics', topics: null } as const])
      expect(run(guarded, command, who)).toMatchObject({ topics });
  expect(run(guarded, description('missing'))).toEqual(run(guarded, description('missing'), null));
});

test('asks a Java authorizer nothing about configs that the client does not get', () => {
  const who = client('alice', { rules: plugin((action) => (action.startsWith('DESCRIBE_CONFIGS') ? null : true)) });
  for (const command of [LIST, { kind: 'DescribeTopics', topics: null, ignoresConfigs: true } as const])
    expect(authorizeCommand(who, accessState(), command)).toMatchObject({ command });
});

test('logs each denied operation with its rule, and no resource for a refused list', () => {
  const refusals: Refusal[] = [];
  const who = client('alice', { onRefusal: (refusal) => refusals.push(refusal) });
  for (const command of [deletion('missing'), LIST])
    authorizeCommand(who, accessState([deny('DELETE', 'missing')]), command);
  expect(refusals).toMatchObject([
    {
      message: expect.stringContaining('DESCRIBE on TOPIC missing'),
      denials: [
        { operation: 'DESCRIBE', rule: 'DefaultDeny' },
        { operation: 'DELETE', rule: expect.stringMatching(/^MatchingAcl.*permissionType=DENY/) },
      ],
    },
    { message: expect.stringContaining('DESCRIBE on any TOPIC'), denials: [] },
  ]);
});

test('adds the refusals to the reply of a transaction, but not to a failure', () => {
  function* noSteps(): Steps {}
  const transaction = (result: Reply | Failure): Outcome => ({
    kind: 'transaction',
    name: '',
    steps: noSteps(),
    reply: () => result,
  });
  const execute = vi.fn<() => Outcome>();
  const guarded = guardedWith([], { execute });
  execute.mockReturnValue(transaction({ kind: 'DeleteTopics', topics: [] }));
  expect(run(guarded, deletion('salaries'))).toMatchObject({ topics: [{ failure: HIDDEN }] });
  execute.mockReturnValue(transaction(BUSY));
  expect(run(guarded, deletion('salaries'))).toEqual(BUSY);
  execute.mockReturnValue({ kind: 'failed', failure: BUSY });
  expect(guarded.execute(ALICE, deletion('salaries'), NOW, 100)).toEqual({ kind: 'failed', failure: BUSY });
});

test('authorizes a large change in steps, before its handler sees the allowed part', () => {
  const execute = vi.fn(() => replyOnly<Reply>({ kind: 'DeleteTopics', topics: [] }));
  const guarded = guardedWith([allow('ALL', 'orders')], { execute });
  const names = Array.from({ length: 3_000 }, (_, n) => `t${n}`);
  const outcome = guarded.execute(ALICE, deletion(...names, 'orders'), NOW, 100);
  if (outcome.kind !== 'transaction') throw new Error(`a ${outcome.kind} in one step`);
  expect(execute).not.toHaveBeenCalled();
  expect([...outcome.steps].length).toBeGreaterThan(5);
  expect(execute).toHaveBeenCalledExactlyOnceWith(deletion('orders'), NOW, 100, ALICE);
  expect(outcome.reply()).toMatchObject({ topics: names.map((name) => ({ name, failure: HIDDEN })) });
});

describe('a read in parts', () => {
  /** `pieces`: the one partition of orders in each part of the handler; null: a pause. */
  function partsFor(names: string[], pieces: readonly (number | null)[], end: Failure | null = null): unknown {
    const whole = run(guardedWith([]), description('orders'), null) as DescribeTopicsReply;
    const pieceAt = (at: number): ReadReply => ({
      ...whole,
      topics: whole.topics.map(succeeded).map((each) => {
        const piece = { ...each, partitions: each.partitions.slice(at, at + 1) };
        return at === 0 ? piece : asContinuation(piece);
      }),
    });
    function* ask(): QuerySteps {
      for (const at of pieces) yield at === null ? null : pieceAt(at);
      return end;
    }
    const parts = [...guardedWith([allow('ALL', 'orders')], { ask }).ask(ALICE, description(...names), NOW)];
    return parts.map((part) =>
      part?.kind === 'DescribeTopics'
        ? part.topics.map((each) => (isFailure(each) ? 'refused' : each.partitions[0]?.partition))
        : part,
    );
  }

  test('keeps its pauses, and has the refusals beside whole topics', () => {
    expect(partsFor(['a', 'orders', 'b', 'orders', 'c'], [null, 0, 0])).toEqual([
      null,
      ['refused', 0],
      ['refused', 0, 'refused'],
    ]);
  });

  test('leaves each piece of a topic alone in its part, with no refusal between two pieces', () => {
    expect(partsFor(['a', 'orders', 'b'], [0, 1])).toEqual([['refused'], [0], [1], ['refused']]);
  });

  test('sends no last part if the handler fails', () => {
    expect(partsFor(['orders', 'a'], [0], BUSY)).toEqual([]);
  });
});
