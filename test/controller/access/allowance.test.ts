/** How large the requests of a client may be. */
import { expect, test } from 'vitest';
import { isFailure } from '../../../src/base/error.ts';
import { allowanceOf } from '../../../src/controller/access/allowance.ts';
import type { AccessState, Client } from '../../../src/controller/access/client.ts';
import { accessState, allow, client, deny, plugin } from './clients.ts';

const REQUESTS = ['CreateAcls', 'CreateTopics', 'Metadata', 'ListPartitionReassignments', 'CreateDelegationToken'];
const ANY = Array(REQUESTS.length).fill('any');
const SMALL = [1000, 1000, 1000, 1000, 1000];
const OWN_TOPICS = [1000, 10_000, 10_000, 1000, 1000];
/** The state has two topics. */
const READER = [1000, 1000, 10_002, 10_002, 1000];
const READER_OF_TOPICS = [1000, 10_000, 10_002, 10_002, 1000];

/** The number of items that each of `REQUESTS` may have. */
function itemsFor(sender: Client, state: AccessState = accessState()): readonly (number | string)[] {
  return REQUESTS.map((request) => {
    const allowance = allowanceOf(sender, state, request);
    if (allowance === null) return 'any';
    return isFailure(allowance) ? allowance.code : allowance.limit.items;
  });
}

test.each([
  ['no ACL', [], SMALL],
  ['only a denial', [deny('ALL', 'orders')], SMALL],
  ['IdempotentWrite on the cluster', [allow('IDEMPOTENT_WRITE', null)], SMALL],
  ['Read on one topic', [allow('READ', 'orders')], OWN_TOPICS],
  ['Create on a prefix', [allow('CREATE', 'o', { patternType: 'PREFIXED' })], OWN_TOPICS],
  ['AlterConfigs on a group', [allow('ALTER_CONFIGS', 'billing', { resourceType: 'GROUP' })], OWN_TOPICS],
  ['Read on all topics', [allow('READ', '*')], READER_OF_TOPICS],
  ['Describe on the cluster', [allow('DESCRIBE', null)], READER],
  ['Alter on the cluster', [allow('ALTER', null)], ANY],
  ['AlterConfigs on the cluster', [allow('ALTER_CONFIGS', null)], ANY],
  ['ClusterAction', [allow('CLUSTER_ACTION', null)], ANY],
])('limits the requests of a user with %s', (_what, acls, items) => {
  expect(itemsFor(client('alice'), accessState(acls))).toEqual(items);
});

test.each([
  [[], SMALL],
  [['readOnly'], READER],
  [['admin'], ANY],
  [['broker'], ANY],
  [['controller'], ANY],
] as const)('limits the requests of a client with the roles %j', (roles, items) => {
  expect(itemsFor(client('alice', { roles, rules: { kind: 'roles' } }))).toEqual(items);
});

test('lets a client of a Java authorizer name many resources, because it may have a permission on them', () => {
  expect(itemsFor(client('alice', { rules: plugin(() => false) }))).toEqual(OWN_TOPICS);
});

test('asks a Java authorizer only about ClusterAction for the request of a broker', () => {
  const asked: string[] = [];
  const rules = plugin((action) => asked.push(action) > 0);
  expect(allowanceOf(client('broker', { rules }), accessState(), 'AlterPartition')).toBeNull();
  expect(asked).toEqual(['CLUSTER_ACTION kafka-cluster']);
});

test('allows no large request while the permissions are not known, except to a super user', () => {
  const lagging = accessState([allow('ALTER', null)], 'behind the leader');
  expect(itemsFor(client('alice'), lagging)).toContain('NOT_CONTROLLER');
  expect(itemsFor(client('alice', { rules: plugin(() => null) }))).toContain('OVERLOADED');
  expect(itemsFor(client('root', { isSuper: true }), lagging)).toEqual(ANY);
});
