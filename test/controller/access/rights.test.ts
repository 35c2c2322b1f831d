/** The three kinds of rules: ACLs, a Java authorizer, and roles. */

import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { AclRights } from '../../../src/controller/access/acl-rights.ts';
import type { Lag, Principal } from '../../../src/controller/access/client.ts';
import { PluginRights, UNDECIDED } from '../../../src/controller/access/plugin-rights.ts';
import { notCaughtUp } from '../../../src/controller/access/rights.ts';
import { missingRole, missingRoleFor, wrongBroker } from '../../../src/controller/access/role-rights.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import { COMMANDS, type Command } from '../../../src/schema/commands/commands.ts';
import { type Need, onCluster, onTopic } from '../../../src/schema/commands/needs.ts';
import { heartbeatCommand } from '../../fixtures/records.ts';
import { accessState, allow, client, deny, plugin } from './clients.ts';

type Who = Parameters<typeof client>[1];
const TOPICS = ['orders', 'salaries'];
const ANY_TOPIC = onTopic('DESCRIBE', null);
const onOrders = (operation: Need['operation']): Need => ({ operation, resourceType: 'TOPIC', resourceName: 'orders' });

describe('ACLs', () => {
  const rightsWith = (who: Who, acls: readonly Acl[], lag: Lag | null = null): AclRights =>
    new AclRights(client('alice', who), accessState(acls, lag), false);
  const CONTROLLER: Who = { roles: ['controller'] };

  test.each<[string, Who, Acl[], boolean]>([
    ['let a super user change a topic despite a denial', { isSuper: true }, [deny('ALL', '*')], true],
    ['let no controller change a topic', CONTROLLER, [], false],
    ['let no broker change a topic', { roles: ['broker'] }, [], false],
    ['accept the role that is sufficient for a command', { roles: ['broker'], orRole: 'broker' }, [], true],
    ['accept no other role for that command', { roles: ['admin'], orRole: 'broker' }, [], false],
    ['put a denial before that role', { roles: ['broker'], orRole: 'broker' }, [deny('ALL', '*')], false],
    ['let no right on the cluster add partitions', {}, [allow('ALTER', null)], false],
  ])('%s', (_, who, acls, isAllowed) => {
    expect(rightsWith(who, acls).allows(onOrders('ALTER'))).toBe(isAllowed);
  });

  test.each([{}, { isAtConsole: true }] as const)('count a right on the cluster as Kafka does, for %j', (who) => {
    const onTopics = (['DESCRIBE', 'DESCRIBE_CONFIGS', 'READ', 'ALTER_CONFIGS', 'CREATE', 'DELETE'] as const).map(
      (operation) => onTopic(operation, 'orders'),
    );
    const allowedBy = (operation: Acl['operation']): string[] =>
      [...onTopics, onCluster('DESCRIBE_CONFIGS')]
        .filter((need) => rightsWith(who, [allow(operation, null)]).allows(need))
        .map((need) => `${need.operation} ${need.resourceType}`);
    expect(allowedBy('DESCRIBE')).toEqual([]);
    expect(allowedBy('ALTER')).toEqual([]);
    expect(allowedBy('ALL')).toEqual(['CREATE TOPIC', 'DELETE TOPIC', 'DESCRIBE_CONFIGS CLUSTER']);
  });

  test('allow nothing on a node that has not caught up', () => {
    expect(rightsWith({}, [allow('ALL', '*')], 'no leader').allows(onOrders('ALTER'))).toBe(false);
  });

  test('leave only resources without any ACL open to everybody', () => {
    const openWith = (name: string): (string | null)[] => {
      const state = accessState([name, null].map((each) => allow('READ', each, { principal: 'User:bob' })));
      const rights = new AclRights(client('alice'), state, true);
      return [...TOPICS, null].filter((each) => rights.allows(onTopic('DESCRIBE', each)));
    };
    expect(openWith('salaries')).toEqual(['orders', null]);
    expect(openWith('*')).toEqual([null]);
  });

  test('let a client list topics if it may describe one of them', () => {
    const mayList = (...acls: Acl[]): boolean => rightsWith({}, acls).allows(onTopic('DESCRIBE', null));
    expect([mayList(), mayList(allow('DESCRIBE', 'orders'))]).toEqual([false, true]);
  });

  test.each<[string, Who, Acl[], Need, boolean]>([
    ['deny a super user nothing', { isSuper: true }, [deny('ALL', '*')], onOrders('ALTER'), false],
    ['hide no topic from a controller', CONTROLLER, [deny('ALL', '*')], onOrders('DESCRIBE'), false],
    ['can deny a controller a change', CONTROLLER, [deny('ALL', '*')], onOrders('ALTER'), true],
    ['deny what they do not allow', {}, [], onOrders('DESCRIBE'), true],
    ['hide some topic without a right on all', {}, [allow('DESCRIBE', 'orders')], ANY_TOPIC, true],
    ['take no prefix for all topics', {}, [allow('DESCRIBE', '*', { patternType: 'PREFIXED' })], ANY_TOPIC, true],
    ['hide some topic if they deny one', {}, [allow('READ', '*'), deny('DESCRIBE', 'orders')], ANY_TOPIC, true],
    ['hide no topic with a right on all', {}, [allow('READ', '*')], ANY_TOPIC, false],
    ['hide no topic from the role broker', { roles: ['broker'] }, [], ANY_TOPIC, false],
  ])('%s', (_, who, acls, need, isDenied) => {
    expect(rightsWith(who, acls).denies(need)).toBe(isDenied);
  });

  test('keep a controller out only by a current denial, and never a super user', () => {
    const acls = [deny('CLUSTER_ACTION', null)];
    expect(rightsWith(CONTROLLER, acls).isController()).toBe(false);
    expect(rightsWith(CONTROLLER, acls, 'no leader').isController()).toBe(true);
    expect(rightsWith({ isSuper: true }, acls).isController()).toBe(true);
  });

  test('do not apply to a certificate without a name, not even those for all users', () => {
    const alice = client('alice');
    const nameless = { ...alice, principal: { ...alice.principal, name: null } };
    const state = accessState([allow('ALL', '*', { principal: 'User:*' })]);
    expect(new AclRights(nameless, state, false).allows(onOrders('DESCRIBE'))).toBe(false);
  });

  test('filter only replies that list topics, and only for a client that may not see them all', () => {
    expect(rightsWith({}, []).visibleTopics('DescribeFeatures')).toBeNull();
    expect(rightsWith(CONTROLLER, [deny('ALL', '*')]).visibleTopics('ListTopics')).toBeNull();
    expect(rightsWith({}, [allow('DESCRIBE', '*')]).visibleTopics('ListTopics')).toBeNull();
    expect(rightsWith({}, [allow('DESCRIBE', null)]).visibleTopics('ListPartitionReassignments')).toBeNull();
    expect(rightsWith({}, [allow('DESCRIBE', null)]).visibleTopics('DescribeStopImpact')?.('orders')).toBe(false);
    const maySee = rightsWith({}, [allow('DESCRIBE', 'orders')]).visibleTopics('ListTopics');
    expect(TOPICS.map((name) => maySee?.(name))).toEqual([true, false]);
  });
});

describe('a Java authorizer', () => {
  const rightsWith = (verdictOn: Parameters<typeof plugin>[0]): PluginRights =>
    new PluginRights(plugin(verdictOn).verdicts, { ...accessState(), keptNames: () => ['deleted'] });

  test.each([
    [true, true, null],
    [false, false, null],
    [null, true, UNDECIDED],
  ])('with the verdict %s lets an action pass (%s), and is asked again only without one', (verdict, passes, retry) => {
    const rights = rightsWith(() => verdict);
    expect([rights.allows(onOrders('ALTER')), rights.retry]).toEqual([passes, retry]);
  });

  test('is not asked about a list as a whole', () => {
    expect(rightsWith(() => false).allows(onTopic('DESCRIBE', null))).toBe(true);
  });

  test('is not asked about a change of a topic for which the right on the cluster is sufficient', () => {
    const always = [onTopic('DESCRIBE', 'orders'), onOrders('ALTER')];
    const needs = [...always, onTopic('CREATE', 'orders')];
    expect(rightsWith(() => true).relevant(needs)).toEqual(always);
    expect(rightsWith(() => false).relevant(needs)).toEqual(needs);
  });

  test.each([
    ['ListTopics', ['orders']],
    ['DescribeTopics', ['orders']],
    ['PreviewChange', ['orders']],
    ['ListKeptTopics', ['deleted']],
    ['DescribeFeatures', null],
  ] as const)('limits the topics of %s to %j', (kind, visible) => {
    const maySee = rightsWith((action) => action !== 'DESCRIBE salaries').visibleTopics(kind);
    expect(maySee && [...TOPICS, 'deleted'].filter(maySee)).toEqual(visible);
  });
});

describe('roles', () => {
  const sampleOf = (kind: Command['kind']): Command => COMMANDS[kind].request.sample(new SeededRandom(1));

  test.each<[Who, Command['kind'], boolean]>([
    [{}, 'ListTopics', false],
    [{ roles: ['broker'] }, 'ListTopics', true],
    [{ roles: ['admin'] }, 'CreateTopics', true],
    [{ roles: ['controller'] }, 'CreateTopics', false],
    [{ roles: ['controller'] }, 'ReportNode', true],
    [{ roles: ['admin'] }, 'ReportNode', false],
    [{ roles: ['broker'], orRole: 'broker' }, 'CreateTopics', true],
    [{ roles: ['readOnly'], orRole: 'broker' }, 'CreateTopics', false],
    [{}, 'RenewDelegationToken', true],
    [{}, 'ExpireDelegationToken', true],
  ])('decide whether %j may run %s (%s)', (who, kind, isAllowed) => {
    expect(missingRoleFor(client('alice', who), sampleOf(kind)) === null).toBe(isAllowed);
  });

  test('are needed only for a token of another user', () => {
    const token = { kind: 'CreateDelegationToken', renewers: [], maxLifetimeMs: null, validateOnly: false } as const;
    const requester = { principal: 'User:alice', mayAll: false };
    const isRefused = (owner: string | null): boolean =>
      missingRoleFor(client('alice'), { ...token, requester, owner }) !== null;
    expect([null, 'User:alice', 'User:bob'].filter(isRefused)).toEqual(['User:bob']);
  });

  test.each<[Partial<Principal>, string]>([
    [{}, 'User:alice has no role, but CreateTopics needs admin'],
    [{ roles: new Set(['broker']) }, 'User:alice has the role broker'],
    [{ name: null }, 'a certificate without a subject'],
    [{ name: null, subject: 'CN=x' }, 'the certificate of CN=x, which matches no principal rule'],
  ])('refuse %o with the words "%s"', (fields, words) => {
    expect(missingRole({ ...client('alice').principal, ...fields }, 'CreateTopics', 'admin')).toContain(words);
  });

  test('let the certificate of one broker act for no other', () => {
    const { principal } = client('alice');
    const ofBroker1 = { ...principal, brokerId: 1 };
    expect(wrongBroker(ofBroker1, heartbeatCommand({ brokerId: 2 }))).toContain('only for broker 1, not for broker 2');
    expect(wrongBroker(ofBroker1, heartbeatCommand({ brokerId: 1 }))).toBeNull();
    expect(wrongBroker(ofBroker1, { kind: 'ListTopics' })).toBeNull();
    expect(wrongBroker(principal, heartbeatCommand({ brokerId: 2 }))).toBeNull();
  });
});

test('a node says why it has not caught up', () => {
  expect(notCaughtUp('no leader').message).toContain('knows no leader');
  expect(notCaughtUp('behind the leader').message).toContain('still applying the log');
});
