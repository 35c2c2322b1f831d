import { expect, test } from 'vitest';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import { drawPlan } from './plan.ts';
import { REQUEST_KINDS } from './requests.ts';
import { cluster, has, topicOrCluster } from './rights.ts';
import { runAccess } from './run-access.ts';
import { ORDINARY_USERS, type User } from './users.ts';

test('every kind of request gets a verdict, and none is served without a right', () => {
  const { violation, counters } = runAccess(drawPlan(1));
  expect(violation).toBeNull();
  expect(REQUEST_KINDS.filter((kind) => counters.get(`served.${kind}`) + counters.get(`denied.${kind}`) === 0)).toEqual(
    [],
  );
});

test("the oracle's model lets a denial on a topic win over a right on the cluster", () => {
  const alice = ORDINARY_USERS[0] as User;
  const onCluster: Acl = {
    ...{ resourceType: 'CLUSTER', resourceName: 'kafka-cluster', patternType: 'LITERAL' },
    ...{ principal: alice.name, host: '*', operation: 'DELETE', permissionType: 'ALLOW' },
  };
  const denial: Acl = { ...onCluster, resourceType: 'TOPIC', resourceName: 'pay-cards', permissionType: 'DENY' };
  const rules = { acls: [onCluster, denial], allowsEveryone: true };
  expect(has(rules, alice, topicOrCluster('DELETE', 'log-web'))).toBe(true);
  expect(has(rules, alice, topicOrCluster('DELETE', 'pay-cards'))).toBe(false);
  expect(has(rules, alice, cluster('ALTER'))).toBe(false);
});
