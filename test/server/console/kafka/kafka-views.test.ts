/** What the console asks the brokers for a user with a certificate, for whom it has only the node's login. */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Uuid } from '../../../../src/base/uuid.ts';
import { BrokerQueries } from '../../../../src/brokers/broker-queries.ts';
import { BrokerThread } from '../../../../src/brokers/console/broker-thread.ts';
import { parseConfig } from '../../../../src/config/load-config.ts';
import { nodeConfig } from '../../../../src/config/node-config.ts';
import { AclTable } from '../../../../src/metadata/security/acls.ts';
import type { Acl } from '../../../../src/metadata/security/security-records.ts';
import { Authorizer } from '../../../../src/server/access/authorizer.ts';
import type { ConsoleNode } from '../../../../src/server/console/console-node.ts';
import { KafkaViews } from '../../../../src/server/console/kafka/kafka-views.ts';
import { Query } from '../../../../src/server/console/query.ts';
import { HttpListener } from '../../../../src/server/http/http-listener.ts';
import { type HttpRequest, ONLY_THE_ROLE, type Route } from '../../../../src/server/http/http-route.ts';
import { json } from '../../../../src/server/http/json-response.ts';
import { RequestRights } from '../../../../src/server/http/request-rights.ts';

const YAML = 'controllers: [{id: 1, dir: c1, listeners: {QUORATE: "127.0.0.1:9093"}}]';
const CONFIG = nodeConfig(parseConfig('cluster.yaml', YAML).config, 1);
const ROLES = { controller: [], broker: [], admin: ['User:dave'], readOnly: ['User:alice'] };
const TOPICS = ['orders', 'salaries'].map((name) => ({ name, partitions: 1, partitionCount: 1 }));
const QUERY = new Query(new URLSearchParams(), []);

let acls: AclTable;
let asked: unknown[];
beforeEach(() => {
  [acls, asked] = [new AclTable(), []];
  allow('ALL', 'CLUSTER', 'kafka-cluster');
  const ask = async (_login: unknown, query: string, args: unknown): Promise<never> => {
    if (query !== 'groupIds') asked.push(args);
    return (query === 'groupIds' ? ['shop', 'payroll'] : { items: [], group: {} }) as never;
  };
  vi.spyOn(BrokerThread.prototype, 'ask').mockImplementation(ask);
  vi.spyOn(BrokerQueries.prototype, 'ask').mockImplementation(ask);
});
afterEach(() => vi.restoreAllMocks());

function allow(operation: Acl['operation'], resourceType: Acl['resourceType'], resourceName: string): void {
  const who = { principal: 'User:alice', host: '*', patternType: 'LITERAL', permissionType: 'ALLOW' } as const;
  acls.add({ operation, resourceType, resourceName, ...who, id: `${acls.size}` as Uuid });
}

function consoleOf(user: string, authorizer: 'acls' | 'roles' = 'acls') {
  const listeners = [{ name: 'INNER', host: 'mock', port: 1, securityProtocol: 'PLAINTEXT' }];
  const state = {
    acls,
    topics: { all: () => TOPICS, byName: () => TOPICS[0], byId: () => undefined },
    brokers: { clusterKind: () => 'kafka', all: () => [{ brokerId: 1, listeners }] },
  };
  const node = {
    config: { ...CONFIG, security: { ...CONFIG.security, authorizer } },
    driver: { inspect: () => ({ state, raft: {} }) },
    stopped: new Promise(() => {}),
  };
  const certificateOf = new Authorizer({ roles: ROLES, principalRules: [], superUsers: ['User:root'] }, () => {}, {
    acls: authorizer === 'acls' ? { allowsIfNoAcl: false } : null,
    state: () => ({ ...state, lag: null }),
    anonymous: null,
  }).callerOf({ peer: '10.0.0.9:1', certificate: null, certificateProblem: null, user });
  return [
    new KafkaViews(node as unknown as ConsoleNode),
    { login: { certificateOf }, rights: new RequestRights(certificateOf) },
  ] as const;
}

test('rights on the cluster show no messages, groups or configs of topics', async () => {
  const [views, alice] = consoleOf('alice');
  allow('DESCRIBE', 'TOPIC', 'orders');
  await expect(views.messages('orders', 0, QUERY, alice)).rejects.toMatchObject({ code: 'TOPIC_AUTHORIZATION_FAILED' });
  await expect(views.group('shop', alice)).rejects.toMatchObject({ code: 'GROUP_AUTHORIZATION_FAILED' });
  expect(await views.configs({ resourceType: 'TOPIC', resourceName: 'orders' }, alice)).toContain('DESCRIBE_CONFIGS');
  expect(asked).toEqual([]);
});

test('the listener passes on the rights that a broker would give, and not the wider ones of the console', async () => {
  const [views, alice] = consoleOf('alice');
  const route = (path: string, view: (request: HttpRequest) => Promise<unknown>): Route => ({
    ...{ method: 'GET', path, role: 'readOnly', needs: ONLY_THE_ROLE },
    handle: async (request) => json(await view(request)),
  });
  const routes = [
    route('/groups', (request) => views.groups(QUERY, request)),
    route('/messages', (request) => views.messages('orders', 0, QUERY, request)),
  ];
  const http = new HttpListener({ routes, names: new Set(), log: () => undefined });
  const server = createServer((socket) => http.take(socket, alice.login.certificateOf)).listen(0, '127.0.0.1');
  onTestFinished(() => {
    http.close();
    server.close();
  });
  await once(server, 'listening');
  const get = async (path: string): Promise<string> =>
    (await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`)).text();

  expect(await get('/messages')).toContain('TOPIC_AUTHORIZATION_FAILED');
  await get('/groups');
  expect(asked).toEqual([expect.objectContaining({ visible: { groups: new Set(), topics: new Set() } })]);
});

test('asks only for the groups and topics that the ACLs of the user allow', async () => {
  const [views, alice] = consoleOf('alice');
  allow('READ', 'TOPIC', 'orders');
  allow('DESCRIBE', 'GROUP', 'shop');
  await views.groups(QUERY, alice);
  await views.group('shop', alice);
  await views.sizes(TOPICS, alice);
  await views.messages('orders', 0, QUERY, alice);
  const limited = expect.objectContaining({ visible: { groups: new Set(['shop']), topics: new Set(['orders']) } });
  expect(asked).toMatchObject([limited, limited, { topics: [{ name: 'orders' }] }, { topic: 'orders' }]);
});

test('commits the offsets of a restored topic only for groups that the user may read', async () => {
  const [views, alice] = consoleOf('alice');
  const offsets = { topic: 'orders', groups: new Map(['shop', 'payroll'].map((id) => [id, []])) };
  allow('READ', 'GROUP', 'shop');
  allow('DESCRIBE', 'GROUP', 'payroll');
  expect(await views.groupsOf(alice)('commitOffsets', offsets)).toContain('READ on TOPIC orders');
  allow('READ', 'TOPIC', 'orders');
  const ask = vi.spyOn(BrokerQueries.prototype, 'ask').mockResolvedValue(new Map() as never);
  const obstacles = await views.groupsOf(alice)('commitOffsets', offsets);
  expect(obstacles).toEqual(new Map([['payroll', { kind: 'no-group-right' }]]));
  expect(ask.mock.calls.map(([, , args]) => args)).toEqual([{ topic: 'orders', groups: new Map([['shop', []]]) }]);
});

test.each([
  ['root', 'acls'],
  ['dave', 'roles'],
] as const)('the admin %s sees everything with %s', async (user, authorizer) => {
  const [views, admin] = consoleOf(user, authorizer);
  await views.groups(QUERY, admin);
  await views.messages('salaries', 0, QUERY, admin);
  expect(asked).toMatchObject([{ visible: null }, { topic: 'salaries' }]);
});

test("the role readOnly does not get the node's login", async () => {
  const [views, alice] = consoleOf('alice', 'roles');
  await expect(views.messages('orders', 0, QUERY, alice)).rejects.toThrow('needs admin');
  expect(asked).toEqual([]);
});
