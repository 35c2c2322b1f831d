/** Requests that may not reach their handler: too large for their client's permissions, or without a principal. */

import * as fc from 'fast-check';
import { beforeEach, expect, test } from 'vitest';
import { APIS, type ApiName, type RequestFields, type ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { encodePrincipal } from '../../../src/net/kafka/wire/principal.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { isOpen } from '../../../src/server/kafka/refusals.ts';
import type { Interceptor } from '../../../src/server/kafka/serving.ts';
import { accessState, allow } from '../../controller/access/clients.ts';
import { anyStruct } from '../../net/kafka/wire/any-message.ts';
import { FakeService } from '../grpc/fake-service.ts';
import { ownNode } from './own-node.ts';
import { ServedConnection, TURNS_WITHOUT_DELAYS } from './served-connection.ts';

const REFUSED = 31;
const ROLES = { controller: [], broker: ['User:broker'], admin: [], readOnly: [] };
/** alice may create her own topics, carol may describe the cluster, and bob may do nothing. */
const STATE = {
  ...accessState([
    allow('CREATE', 'alice-', { patternType: 'PREFIXED' }),
    allow('DESCRIBE', null, { principal: 'User:carol' }),
  ]),
  partitions: { liveRows: 120_000 },
};

let service: FakeService;
let lines: string[];
/** The requests that have reached their handler. */
let handled: ApiName[];
let authorizer: Authorizer;

beforeEach(() => {
  lines = [];
  handled = [];
  service = new FakeService();
  service.respond = () => ({ kind: 'failed', failure: { code: 'NOT_CONTROLLER', message: 'decided' }, leader: null });
  authorizer = new Authorizer(
    { roles: ROLES, principalRules: [], superUsers: ['User:root'] },
    (_level, event) => void lines.push(event),
    { acls: { allowsIfNoAcl: false }, state: () => STATE, anonymous: null },
  );
});

/** null: the connection has ended. `user` null: the client has not logged in. */
function ask<A extends ApiName>(
  user: string | null,
  api: A,
  version: number,
  fields: RequestFields<A>,
): Promise<ResponseBody<A> | null> {
  const caller = authorizer.callerOf({
    peer: '10.0.0.1:1',
    certificate: null,
    certificateProblem: null,
    ...(user !== null && { user }),
  });
  const route: Interceptor['route'] = (request, _frame, _context, _done, serveHere) => {
    handled.push(request.api);
    serveHere();
  };
  const more = { caller, interceptor: { handlers: {}, route, close: () => {} } };
  const connection = new ServedConnection(service, TURNS_WITHOUT_DELAYS, '4.4.0', ownNode(), 0, more);
  return new Promise((resolve) =>
    connection.send(encodeRequest(api, version, 1, null, fields), (frame) =>
      resolve(frame && decodeResponse(api, version, frame).body),
    ),
  );
}

function listOf<T>(length: number, make: (at: number) => T): T[] {
  return Array.from({ length }, (_, at) => make(at));
}

function topics(count: number, partitions = 0): RequestFields<'CreateTopics'> {
  const assignments = listOf(partitions, (partitionIndex) => ({ partitionIndex, brokerIds: [1, 2, 3] }));
  const rest = { numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
  return { topics: listOf(count, (at) => ({ name: `alice-${at}`, ...rest })) };
}

function passwords(count: number): RequestFields<'AlterUserScramCredentials'> {
  const secret = { mechanism: 1, iterations: 4096, salt: Uint8Array.of(1), saltedPassword: Uint8Array.of(2) };
  return { deletions: [], upsertions: listOf(count, (at) => ({ name: `user-${at}`, ...secret })) };
}

test.each([
  ['bob', 1000, 0, true],
  ['bob', 1001, 0, false],
  ['bob', 1, 1000, false],
  ['alice', 10_000, 0, true],
  ['alice', 10_001, 0, false],
  ['alice', 1, 10_000, true],
  ['alice', 1, 30_000, false],
  ['root', 20_000, 0, true],
])('lets %s send %i topics with %i assignments to the controller: %s', async (user, count, partitions, isSubmitted) => {
  await ask(user, 'CreateTopics', 7, topics(count, partitions));
  expect(service.submitted.map(({ command }) => 'topics' in command && command.topics?.length)).toEqual(
    isSubmitted ? [count] : [],
  );
});

test('lets a permission on a topic count for no request that needs one on the cluster', async () => {
  await ask('alice', 'AlterUserScramCredentials', 0, passwords(1001));
  expect(service.submitted).toEqual([]);
  await ask('root', 'AlterUserScramCredentials', 0, passwords(1001));
  expect(service.submitted).toHaveLength(1);
});

test.each([
  ['carol', 120_000, 1],
  ['carol', 240_000, 0],
  ['alice', 120_000, 0],
])('lets %s list the reassignments of %i partitions of 120,000: %i', async (user, count, submitted) => {
  const partitionIndexes = listOf(count / 2, (at) => at);
  const named = ['orders', 'salaries'].map((name) => ({ name, partitionIndexes }));
  await ask(user, 'ListPartitionReassignments', 0, { timeoutMs: 0, topics: named });
  expect(service.submitted).toHaveLength(submitted);
});

test('counts the bytes of names too', async () => {
  await ask('bob', 'DeleteTopics', 5, { topicNames: listOf(10, () => 'x'.repeat(30_000)), timeoutMs: 0 });
  expect(service.submitted).toEqual([]);
});

test('refuses the first items of a large request with a way out, and logs that once', async () => {
  for (const count of [2000, 3000]) {
    const response = await ask('bob', 'CreateTopics', 7, topics(count));
    expect(response?.topics).toHaveLength(1000);
    expect(response?.topics[999]).toMatchObject({
      name: 'alice-999',
      errorCode: REFUSED,
      errorMessage: expect.stringMatching(/too large for the permissions of User:bob.*Send smaller requests/),
    });
  }
  expect(lines).toEqual(['access-refused']);
});

test('names the topic in the refusal if its own list is too long', async () => {
  const response = await ask('bob', 'CreateTopics', 7, topics(2, 5000));
  expect(response?.topics).toMatchObject([{ name: 'alice-0', errorCode: REFUSED }]);
});

test('limits a forwarded request by the permissions of its client, and responds to the broker', async () => {
  const forward = async (name: string) => {
    const response = await ask('broker', 'Envelope', 0, {
      requestData: encodeRequest('CreateTopics', 7, 2, null, topics(5000)),
      requestPrincipal: encodePrincipal({ type: 'User', name, tokenAuthenticated: false }),
      clientHostAddress: Uint8Array.of(10, 0, 0, 2),
    });
    expect(response?.errorCode).toBe(0);
    return decodeResponse('CreateTopics', 7, response?.responseData ?? new Uint8Array()).body.topics[0];
  };
  service.respond = () => ({ kind: 'failed', failure: { code: 'INVALID_CONFIG', message: 'decided' }, leader: null });
  expect(await forward('bob')).toMatchObject({ errorCode: REFUSED });
  expect(await forward('alice')).toMatchObject({ errorMessage: 'decided' });
});

test('derives no key for a client that may not change passwords', async () => {
  const response = await ask('bob', 'AlterUserScramCredentials', 0, passwords(2));
  expect(response?.results).toMatchObject(['user-0', 'user-1'].map((user) => ({ user, errorCode: REFUSED })));
  expect(handled).toEqual([]);
});

test('lets a client without a principal reach only the handlers of the login, and gives it no success', async () => {
  for (const api of Object.keys(APIS) as ApiName[]) {
    const { request, versions } = APIS[api];
    for (const fields of await fc.sample(anyStruct(request, versions[1]), { numRuns: 3 })) {
      const response = await ask(null, api, versions[1], fields as never);
      // A Fetch has its error in the partition, because a broker exits otherwise.
      if (!isOpen(api) && api !== 'Fetch') expect(JSON.stringify(response), api).not.toContain('"errorCode":0');
    }
  }
  expect(new Set(handled)).toEqual(new Set(['ApiVersions', 'SaslHandshake', 'SaslAuthenticate']));
});

test("keeps only the beginning of the name of a client's software", () => {
  const connection = new ServedConnection(service, TURNS_WITHOUT_DELAYS, '');
  const long = 'x'.repeat(30_000);
  const fields = { clientSoftwareName: long, clientSoftwareVersion: long };
  connection.send(encodeRequest('ApiVersions', 3, 1, null, fields), () => {});
  const kept = `${'x'.repeat(100)}…`;
  expect(connection.context.client.software).toEqual({ name: kept, version: kept });
});

test('checks the permission for loggers once, however often a request names them', async () => {
  const resources = listOf(50, () => ({ resourceType: 8, resourceName: '1', configurationKeys: null, configs: [] }));
  const described = await ask('bob', 'DescribeConfigs', 4, { resources });
  const altered = await ask('bob', 'IncrementalAlterConfigs', 1, { resources, validateOnly: false });
  expect(described?.results).toMatchObject(listOf(50, () => ({ errorCode: REFUSED })));
  expect(altered?.responses).toMatchObject(listOf(50, () => ({ errorCode: REFUSED })));
  expect(lines.filter((event) => event === 'access-denied')).toHaveLength(2);
});
