/** Commands that are too large for the permissions of their client. */
import { Client, credentials } from '@grpc/grpc-js';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import type { Failure } from '../../../src/base/error.ts';
import { ADMIN_SERVICE, REFLECTION_SERVICE } from '../../../src/net/channel/service-definitions.ts';
import { callFailureOf } from '../../../src/net/channel/status.ts';
import { asBuffer } from '../../../src/net/channel/stream-writer.ts';
import { decodeResultFrame, encodeCommandFrame } from '../../../src/schema/command-frames.ts';
import { COMMANDS, type CreateTopicsCommand } from '../../../src/schema/commands/commands.ts';
import { encodeContext } from '../../../src/schema/request-context.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import { accessState, allow } from '../../controller/access/clients.ts';
import { FakeService, quiet, startListener } from './fake-service.ts';

/** alice may create her own topics, the operator may alter the cluster, and bob may do nothing. */
const STATE = accessState([
  allow('CREATE', 'alice-', { patternType: 'PREFIXED' }),
  allow('ALTER', null, { principal: 'User:operator' }),
]);
const DECIDED: Failure = { code: 'INVALID_CONFIG', message: 'decided' };
const TOO_LARGE = {
  code: 'CLUSTER_AUTHORIZATION_FAILED',
  message: expect.stringMatching(/^CreateTopics is too large for the permissions.*Send smaller requests/),
};

let service: FakeService;

beforeEach(() => {
  service = new FakeService();
  service.respond = () => ({ kind: 'failed', failure: DECIDED, leader: null });
});

async function connectAs(user: string): Promise<Client> {
  const roles = { controller: [], broker: [], admin: [], readOnly: [] };
  const options = { acls: { allowsIfNoAcl: false }, state: () => STATE, anonymous: `User:${user}` };
  const authorizer = new Authorizer({ roles, principalRules: [], superUsers: [] }, quiet, options);
  const server = await startListener({ service, authorizer });
  const client = new Client(`127.0.0.1:${server.port}`, credentials.createInsecure());
  onTestFinished(() => server.close(0).then(() => client.close()));
  return client;
}

function creation(count: number, partitions = 0, letters = 0): CreateTopicsCommand {
  const assignments = Array.from({ length: partitions }, (_, partition) => ({ partition, replicas: [1, 2, 3] }));
  const rest = {
    partitions: -1,
    replicationFactor: -1,
    assignments: partitions === 0 ? null : assignments,
    configs: [],
  };
  const topics = Array.from({ length: count }, (_, at) => ({ name: `alice-${at}`.padEnd(letters, 'x'), ...rest }));
  return { kind: 'CreateTopics', topics, validateOnly: false };
}

function failureOfCall(client: Client, request: Uint8Array): Promise<Failure | null> {
  return new Promise((resolve) =>
    client.makeUnaryRequest(ADMIN_SERVICE.CreateTopics.path, asBuffer, asBuffer, request, (error) =>
      resolve(error && callFailureOf(error).failure),
    ),
  );
}

const CASES = [
  ['bob', creation(500), DECIDED],
  ['bob', creation(1100), TOO_LARGE],
  ['bob', creation(1, 1000), TOO_LARGE],
  ['bob', creation(1, 0, 300_000), TOO_LARGE],
  ['alice', creation(10_000), DECIDED],
  ['alice', creation(1, 10_000), DECIDED],
  ['alice', creation(10_100), TOO_LARGE],
  ['alice', creation(1, 70_000), TOO_LARGE],
  ['operator', creation(11_000), DECIDED],
] as const;

test.each(CASES)('limits a unary call of %s by its permissions (%#)', async (user, command, result) => {
  expect(await failureOfCall(await connectAs(user), COMMANDS.CreateTopics.request.encode(command))).toEqual(result);
  expect(service.submitted).toHaveLength(result === DECIDED ? 1 : 0);
});

test.each(CASES)('limits a command of %s on a stream, and serves the next ones (%#)', async (user, command, result) => {
  const stream = (await connectAs(user)).makeBidiStreamRequest(ADMIN_SERVICE.Commands.path, asBuffer, asBuffer);
  const commands = [command, command, creation(1)];
  stream.end(Buffer.concat(commands.map((each, at) => encodeCommandFrame(at + 1, each))));
  const results = decodeResultFrame('commands', Buffer.concat(await stream.toArray()));
  expect(results.toSorted((a, b) => a.number - b.number)).toMatchObject(
    [result, result, DECIDED].map((failure) => ({ result: { failure } })),
  );
  const sizes = service.submitted.map(({ command: each }) => (each as CreateTopicsCommand).topics.length);
  expect(sizes).toEqual((result === DECIDED ? commands : [creation(1)]).map(({ topics }) => topics.length));
});

test('rejects a context that is larger than any principal', async () => {
  const context = encodeContext({ systemUser: 'x'.repeat(2_000_000), consoleUser: null, clusterId: null });
  expect(await failureOfCall(await connectAs('operator'), context)).toMatchObject({
    message: 'the context of the request is too large',
  });
});

test('rejects a long request for reflection', async () => {
  const { path } = REFLECTION_SERVICE.ServerReflectionInfo;
  const stream = (await connectAs('operator')).makeBidiStreamRequest(path, asBuffer, asBuffer);
  await expect(stream.end(Buffer.alloc(5000)).toArray()).rejects.toThrow('at most 4096 are allowed');
});
