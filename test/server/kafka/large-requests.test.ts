/** Requests that are too large for the permissions of their client. */
import { beforeEach, expect, test } from 'vitest';
import type { ApiName, RequestFields, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { accessState, allow } from '../../controller/access/clients.ts';
import { FakeService } from '../grpc/fake-service.ts';
import { ownNode } from './own-node.ts';
import { ServedConnection, TURNS_WITHOUT_DELAYS } from './served-connection.ts';

const ROLES = { controller: [], broker: ['User:broker'], admin: [], readOnly: [] };
/** alice may create her own topics, and bob may do nothing. */
const STATE = accessState([allow('CREATE', 'alice-', { patternType: 'PREFIXED' })]);

let service: FakeService;
let lines: string[];
let authorizer: Authorizer;

beforeEach(() => {
  lines = [];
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
  const caller = authorizer.callerOf({ peer: '10.0.0.1:1', certificate: null, certificateProblem: null, user });
  const connection = new ServedConnection(service, TURNS_WITHOUT_DELAYS, '4.4.0', ownNode(), 0, { caller });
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

test('counts the bytes of names too', async () => {
  await ask('bob', 'DeleteTopics', 5, { topicNames: listOf(10, () => 'x'.repeat(30_000)), timeoutMs: 0 });
  expect(service.submitted).toEqual([]);
});
