/** Reads during which the ACLs change. */
import { beforeEach, expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { AclTable } from '../../../src/metadata/security/acls.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { admit, runRoute } from '../../../src/server/http/http-access.ts';
import { ONLY_THE_ROLE, type Route } from '../../../src/server/http/http-route.ts';
import { json } from '../../../src/server/http/json-response.ts';

const TOPICS = ['orders', 'payroll'];
const random = new SeededRandom(1);
let acls: AclTable;

function add(permissionType: Acl['permissionType'], topic: string | null, principal = 'User:alice'): void {
  const resource = { resourceType: topic ? 'TOPIC' : 'CLUSTER', resourceName: topic ?? 'kafka-cluster' } as const;
  const rule = { patternType: 'LITERAL', principal, host: '*', operation: 'DESCRIBE', permissionType } as const;
  acls.add({ id: randomUuid(random), ...resource, ...rule });
}

beforeEach(() => {
  acls = new AclTable();
  add('ALLOW', null);
  add('ALLOW', '*');
});

/** Lists the topics for Alice. `meanwhile` runs after each list has been made. */
async function listTopics(meanwhile: (run: number) => void) {
  let runs = 0;
  const route: Route = {
    ...{ method: 'GET', path: '/topics', role: 'readOnly', needs: ONLY_THE_ROLE },
    handle: async ({ rights }) => {
      const maySee = await rights.filter({ operation: 'DESCRIBE', resourceType: 'TOPIC' }, () => TOPICS);
      const response = json(maySee === null ? TOPICS : TOPICS.filter(maySee));
      meanwhile(++runs);
      return response;
    },
  };
  const topics = { all: () => [], byId: () => undefined, byName: () => undefined };
  const rules = { roles: { controller: [], broker: [], admin: [], readOnly: [] }, principalRules: [], superUsers: [] };
  const options = { acls: { allowsIfNoAcl: false }, state: () => ({ acls, topics, lag: null }), anonymous: null };
  const connected = { peer: '10.0.0.1:1', certificate: null, certificateProblem: null, user: 'alice' };
  const node = { acls: () => acls, whyNotReady: () => null };
  const { caller } = await admit(new Authorizer(rules, () => {}, options).callerOf(connected), route, node);
  const request = {
    parameters: {},
    query: new URLSearchParams(),
    body: null,
    principal: null,
    login: null,
    address: '',
  };
  return { ...(await runRoute(route, request, caller, node)), runs };
}

test('makes a list again if one of its topics was denied meanwhile', async () => {
  const denyOnce = (topic: string) => (run: number) => void (run === 1 && add('DENY', topic));
  expect(await listTopics(denyOnce('payroll'))).toMatchObject({ body: '["orders"]', runs: 2 });
  expect(await listTopics(denyOnce('orders'))).toMatchObject({ body: '[]', runs: 2 });
});

test('refuses a read if the right of its route has ended meanwhile', async () => {
  expect(await listTopics(() => add('DENY', null))).toMatchObject({ status: 403 });
});

test('does not repeat a read because the ACLs of another user have changed', async () => {
  expect(await listTopics(() => add('DENY', 'payroll', 'User:bob'))).toMatchObject({ status: 200, runs: 1 });
});
