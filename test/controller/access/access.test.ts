/** The rules of the gate that no other suite shows: hidden names, old ACLs, the raft port and long reads. */

import { describe, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { isFailure } from '../../../src/base/error.ts';
import { authorizeCommand } from '../../../src/controller/access/authorize-command.ts';
import { authorizePeer, type PeerRequest } from '../../../src/controller/access/authorize-peer.ts';
import { authorizeRequest, denies, FOLLOW, requestWithRole } from '../../../src/controller/access/authorize-request.ts';
import type { AccessState, Client, Lag } from '../../../src/controller/access/client.ts';
import { GuardedController } from '../../../src/controller/access/guarded-controller.ts';
import { joinReplies } from '../../../src/controller/query-steps.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { onTopic } from '../../../src/schema/commands/needs.ts';
import { startBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';
import { allow, client, deny } from './clients.ts';

const ALICE = client('alice');
const DENIED = 'CLUSTER_AUTHORIZATION_FAILED';
const RETRY = 'NOT_CONTROLLER';

function worldWith(acls: readonly Acl[], topics: readonly string[] = []): World {
  const world = activeWorld();
  startBroker(world, 1);
  world.run({ kind: 'CreateAcls', acls, validateOnly: false });
  const created = topics.map((name) => topic(name, { replicationFactor: 1 }));
  world.run({ kind: 'CreateTopics', topics: created, validateOnly: false });
  return world;
}

function stateWith(acls: readonly Acl[], lag: Lag | null = null): AccessState {
  const { state } = worldWith(acls);
  return { acls: state.acls, topics: state.topics, lag };
}

/** The reply as the client gets it. */
function replyTo(world: World, who: Client, command: Command): string {
  const guarded = new GuardedController(world.controller, world.state, () => null);
  return JSON.stringify(guarded.execute(who, command, world.now, world.endOffset));
}

describe('a refusal', () => {
  test('does not name a hidden topic that the client has given by its id', () => {
    const world = worldWith([], ['salaries']);
    const topics = [{ topicId: must(world.state.topics.byName('salaries'), 'the topic exists').id }];
    for (const kind of ['DeleteTopics', 'DescribeTopics'] as const) {
      expect(replyTo(world, ALICE, { kind, topics })).toContain('TOPIC_AUTHORIZATION_FAILED');
      expect(replyTo(world, ALICE, { kind, topics })).not.toContain('salaries');
    }
  });

  test.each([
    [[]],
    [[allow('DELETE', null), deny('ALL', 'salaries')]],
    [[allow('DELETE', '*'), deny('DESCRIBE', '*')]],
  ])('of a deletion is the same whether or not the hidden topic exists, with the ACLs %#', (acls: readonly Acl[]) => {
    const deletion: Command = { kind: 'DeleteTopics', topics: [{ name: 'salaries' }] };
    const ifMissing = replyTo(worldWith(acls), ALICE, deletion);
    expect(ifMissing).toContain('TOPIC_AUTHORIZATION_FAILED');
    expect(replyTo(worldWith(acls, ['salaries']), ALICE, deletion)).toBe(ifMissing);
  });
});

test('a denial of Describe on the cluster hides each topic that no ACL shows, as in the audit log', () => {
  const state = stateWith([allow('ALTER', null), deny('DESCRIBE', null), allow('DESCRIBE', 'orders')]);
  const hidden = ['orders', 'salaries'].filter((name) => denies(ALICE, state, onTopic('DESCRIBE', name)));
  expect(hidden).toEqual(['salaries']);
});

test('a list says that topics are hidden, whichever of its parts would have had them', () => {
  const names = Array.from({ length: 3000 }, (_, at) => `app-${at}`);
  const world = worldWith([allow('DESCRIBE', 'app-', { patternType: 'PREFIXED' })], names);
  const guarded = new GuardedController(world.controller, world.state, () => null);
  const partsOf = () =>
    [...guarded.ask(ALICE, { kind: 'DescribeTopics', topics: null }, world.now)].filter((part) => part !== null);
  expect(joinReplies(partsOf())).not.toHaveProperty('hasHiddenTopics');
  world.run({ kind: 'CreateTopics', topics: [topic('salaries', { replicationFactor: 1 })], validateOnly: false });
  expect(partsOf().length).toBeGreaterThan(1);
  expect(joinReplies(partsOf())).toMatchObject({ hasHiddenTopics: true, topics: { length: names.length } });
});

test('a long read hides what was hidden in the state that it shows, although the ACLs change meanwhile', () => {
  const hiding = deny('DESCRIBE', 'salaries');
  const world = worldWith([allow('DESCRIBE', '*'), hiding], ['orders', 'salaries']);
  const guarded = new GuardedController(world.controller, world.state, () => null);
  const frozen = world.state.freeze();
  const steps = guarded.ask(ALICE, { kind: 'ListTopics' }, world.now, frozen);
  world.run({ kind: 'DeleteAcls', filters: [hiding], validateOnly: false });
  expect(joinReplies([...steps].filter((part) => part !== null))).toMatchObject({ topics: [{ name: 'orders' }] });
  frozen.release();
});

test('the roles of members yield to an ACL that denies them', () => {
  const mayFollow = (role: 'broker' | 'controller', acls: readonly Acl[]): boolean =>
    authorizeRequest(client('alice', { roles: [role] }), stateWith(acls), FOLLOW) === null;
  expect([mayFollow('broker', []), mayFollow('controller', [])]).toEqual([true, true]);
  const denial = [deny('CLUSTER_ACTION', null)];
  expect([mayFollow('broker', denial), mayFollow('controller', denial)]).toEqual([false, false]);
});

describe('a node that has not caught up', () => {
  const codeOf = (who: Client, name: string, state: AccessState): string | undefined =>
    authorizeRequest(who, state, requestWithRole(name, name === 'Vote' ? 'broker' : 'readOnly'))?.code;

  test('runs commands only for super users and controllers', () => {
    const state = stateWith([allow('ALL', null)], 'behind the leader');
    const clients = [
      ALICE,
      client('b', { roles: ['broker'] }),
      client('c', { roles: ['controller'] }),
      client('r', { isSuper: true }),
    ];
    const parts = clients.map((who) => authorizeCommand(who, state, { kind: 'ListTopics' }));
    expect(parts.map((part) => (isFailure(part) ? part.code : 'runs'))).toEqual([RETRY, RETRY, 'runs', 'runs']);
  });

  test('does not take missing ACLs as permission for everybody', () => {
    const anybody = client('alice', { rules: { kind: 'acls', allowsIfNoAcl: true } });
    expect([codeOf(anybody, 'Follow', stateWith([])), codeOf(anybody, 'Follow', stateWith([], 'no leader'))]).toEqual([
      undefined,
      RETRY,
    ]);
  });

  test('shows the state of the quorum only while it knows no leader, and only by an ACL that it knows', () => {
    const acls = [allow('DESCRIBE', null)];
    expect(codeOf(ALICE, 'DescribeCluster', stateWith(acls, 'no leader'))).toBeUndefined();
    expect(codeOf(ALICE, 'DescribeCluster', stateWith(acls, 'behind the leader'))).toBe(RETRY);
    expect(codeOf(ALICE, 'DescribeCluster', stateWith([], 'no leader'))).toBe(RETRY);
    expect(codeOf(ALICE, 'GET /metrics', stateWith([], 'no leader'))).toBeUndefined();
    expect(codeOf(ALICE, 'GET /metrics', stateWith([deny('ALL', null)], 'no leader'))).toBe(RETRY);
    expect(codeOf(ALICE, 'DescribeAuditLog', stateWith([allow('ALL', null)], 'no leader'))).toBe(RETRY);
  });

  test('serves the elections of voters that it knows', () => {
    expect(codeOf(ALICE, 'Vote', stateWith([allow('CLUSTER_ACTION', null)], 'no leader'))).toBeUndefined();
    expect(codeOf(ALICE, 'Vote', stateWith([], 'no leader'))).toBe(RETRY);
  });
});

describe('the raft port', () => {
  const SENDERS = ['voter at its address', 'voter elsewhere', 'no voter'] as const satisfies PeerRequest['sender'][];
  const machine = client('alice', { isOnOpenListener: true });
  const codes = (who: Client, state: AccessState, name = 'Fetch'): readonly string[] =>
    SENDERS.map((sender) => authorizePeer(who, state, { name, sender })?.code ?? 'served');

  test('needs ClusterAction on a listener without logins, except of a voter at its own address', () => {
    expect(codes(machine, stateWith([]))).toEqual(['served', DENIED, DENIED]);
    expect(codes(machine, stateWith([allow('CLUSTER_ACTION', null)]))).toEqual(['served', 'served', 'served']);
    expect(codes(machine, stateWith([deny('CLUSTER_ACTION', null)]))).toEqual([DENIED, DENIED, DENIED]);
  });

  test('lets voters elect a leader there before they have caught up, but sends no log to others', () => {
    const state = stateWith([allow('CLUSTER_ACTION', null)], 'no leader');
    expect(codes(machine, state, 'Epoch')).toEqual(['served', 'served', 'served']);
    expect(codes(machine, state)).toEqual(['served', 'served', RETRY]);
  });

  test('needs the role of a controller where clients log in, and a login that is still valid', () => {
    expect(codes(ALICE, stateWith([allow('ALL', null)]))).toEqual([DENIED, DENIED, DENIED]);
    const controller = client('alice', { roles: ['controller'] });
    expect(codes(controller, stateWith([]))).toEqual(['served', 'served', 'served']);
    expect(codes({ ...controller, isCurrent: () => false }, stateWith([]))).toEqual([DENIED, DENIED, DENIED]);
  });
});
