/** A listener with a Java authorizer. A function takes the place of the JVM. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Client, credentials } from '@grpc/grpc-js';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { isFailure, succeeded } from '../../../../src/base/error.ts';
import { parseConfig } from '../../../../src/config/load-config.ts';
import { nodeConfig } from '../../../../src/config/node-config.ts';
import { authorizeCommand } from '../../../../src/controller/access/authorize-command.ts';
import type { Client as AccessClient, AccessState } from '../../../../src/controller/access/client.ts';
import { PluginError } from '../../../../src/jvm/plugin-error.ts';
import type { BrokerRegistration } from '../../../../src/metadata/brokers.ts';
import { ConfigTable } from '../../../../src/metadata/configs.ts';
import { AclTable } from '../../../../src/metadata/security/acls.ts';
import { ADMIN_SERVICE } from '../../../../src/net/channel/service-definitions.ts';
import { asBuffer } from '../../../../src/net/channel/stream-writer.ts';
import { encodeCommandFrame } from '../../../../src/schema/command-frames.ts';
import { COMMANDS, type Command } from '../../../../src/schema/commands/commands.ts';
import type { QuorumDescription } from '../../../../src/schema/descriptions.ts';
import { Authorizer } from '../../../../src/server/access/authorizer.ts';
import { type Caller, consulted, decide, type Member } from '../../../../src/server/access/caller.ts';
import { AccessPlugins } from '../../../../src/server/access/plugins/access-plugins.ts';
import type { Action, RequestContext } from '../../../../src/server/access/plugins/request-context.ts';
import { consultedOn, submitFor } from '../../../../src/server/access/submit-for.ts';
import { heartbeatCommand } from '../../../fixtures/records.ts';
import { FakeService, startListener } from '../../grpc/fake-service.ts';

const FILE = `process.roles=controller
node.id=1
log.dirs=/data
listeners=CONTROLLER://127.0.0.1:9093
controller.listener.names=CONTROLLER
authorizer.class.name=com.example.Rules
super.users=User:node;User:ignored`;
const TOPICS = Array.from({ length: 2500 }, (_, at) => ({ name: `t${at}` }));
const HEARTBEAT = heartbeatCommand();
const [VOTER_ID, FENCED_ID] = [71, 72];

/** Matches what is allowed, as "principal operation resource"; null: the JVM is down. */
let allowed: RegExp | null;
let undecidedHeartbeats: number;
let denials: unknown[];
let authorizer: Authorizer;
let service: FakeService;

async function call(method: string, args: unknown): Promise<unknown> {
  const rule = allowed;
  if (method === 'usesMetadata') return false;
  await nextTurn();
  if (rule === null) throw new PluginError('the JVM is down');
  const { principal, actions } = args as RequestContext & { readonly actions: readonly Action[] };
  return actions.map(({ operation, resourceName }) => rule.test(`${principal.name} ${operation} ${resourceName}`));
}

beforeEach(async () => {
  [allowed, undecidedHeartbeats, denials, service] = [/User:node/, 0, [], new FakeService()];
  const config = nodeConfig(parseConfig('/s.properties', FILE, { hostname: 'h', environment: {} }).config, null);
  const all = new AccessPlugins(
    config,
    {
      open: () => ({
        ready: Promise.resolve(),
        get isDown() {
          return allowed === null;
        },
        onDown: () => () => {},
        call,
        close: () => {},
      }),
    },
    () => {},
  );
  const topics = { all: () => TOPICS, byId: () => undefined, byName: () => ({}) };
  const acls = new AclTable();
  const registrations = new Map(
    [HEARTBEAT.brokerId, FENCED_ID].map((id) => [id, { fenced: id === FENCED_ID, brokerEpoch: HEARTBEAT.brokerEpoch }]),
  );
  const brokers = { get: (id: number) => registrations.get(id) as BrokerRegistration | undefined };
  service.quorum = { voters: [{ id: VOTER_ID }] } as unknown as QuorumDescription;
  const state = () => ({ acls, brokers, configs: new ConfigTable(), topics, lag: null });
  service.accessState = state;
  await all.start({ service: () => service, state });
  onTestFinished(() => all.close());
  await nextTurn();
  const plugins = all.at({ names: ['CONTROLLER'] }, () => undecidedHeartbeats++);
  const options = { acls: null, state, anonymous: 'User:ANONYMOUS', plugins };
  authorizer = new Authorizer(
    config.security,
    (_level, event, { resourceName }) => void (event === 'access-denied' && denials.push(resourceName)),
    options,
  );
});

const callerOf = (user: string): Caller =>
  authorizer.callerOf({ peer: '127.0.0.1:1', certificate: null, certificateProblem: null, user });
const partOf = async (caller: Caller, command: Command) => (await consultedOn(caller, command)).authorizeParts(command);
const mayRun = async (caller: Caller, command: Command): Promise<boolean> => !isFailure(await partOf(caller, command));
const deletion = (...names: readonly string[]) =>
  ({ kind: 'DeleteTopics', topics: names.map((name) => ({ name })) }) as const;

test('allows nothing without a verdict, not even to a super user', async () => {
  expect(callerOf('node').authorizeParts(HEARTBEAT)).toMatchObject({ code: 'UNKNOWN_SERVER_ERROR' });
  expect(await partOf(callerOf('ignored'), HEARTBEAT)).toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
});

test('needs DELETE on the cluster, or both DESCRIBE and DELETE on a topic, and logs each denial once', async () => {
  allowed = /admin DELETE kafka-cluster|alice \w+ t1|alice DELETE t2/;
  expect(await partOf(callerOf('admin'), deletion('t1', 't2'))).toMatchObject({ command: deletion('t1', 't2') });
  expect(await partOf(callerOf('alice'), deletion('t1', 't2'))).toMatchObject({ command: deletion('t1') });
  expect(denials).toEqual(['t2']);
});

test('logs and explains only the first thousand denials of a command, and refuses the others too', async () => {
  allowed = /alice \w+ t2400$/;
  const part = succeeded(await partOf(callerOf('alice'), deletion(...TOPICS.map(({ name }) => name))));
  expect(part.command).toEqual(deletion('t2400'));
  expect(denials).toHaveLength(1000);
  const { topics } = part.completion()({
    kind: 'DeleteTopics',
    topics: [{ name: 't2400', topicId: null, failure: null }],
  });
  expect(topics.map(({ name }) => name)).toEqual(TOPICS.map(({ name }) => name));
  expect(topics.slice(999, 1001)).toMatchObject([
    { failure: { code: 'TOPIC_AUTHORIZATION_FAILED', message: expect.stringContaining('TOPIC t999') } },
    { failure: { code: 'TOPIC_AUTHORIZATION_FAILED', message: expect.stringContaining('the first refusals') } },
  ]);
});

test('logs only the beginning of a long name', async () => {
  await partOf(callerOf('alice'), deletion('x'.repeat(30_000)));
  expect(new Set(denials)).toEqual(new Set([`${'x'.repeat(300)}…`]));
});

test('lets a broker send a large request on an earlier yes while the JVM is down', async () => {
  const head = { api: 'AlterPartition', member: { id: HEARTBEAT.brokerId } };
  const check = (caller: Caller) => caller.allowanceFor(head.api);
  const allowanceOf = async (user: string) => check(await consulted(callerOf(user), head, check));
  allowed = /broker CLUSTER_ACTION/;
  expect(await allowanceOf('broker')).toBeNull();
  expect(await allowanceOf('bob')).toMatchObject({ limit: { items: 1000 } });
  allowed = null;
  expect(await allowanceOf('broker')).toBeNull();
});

test('lists only the topics that the authorizer has allowed', async () => {
  allowed = /DESCRIBE (kafka-cluster|t7|t2499|later)$/;
  const complete = succeeded(await partOf(callerOf('alice'), { kind: 'ListTopics' })).completion();
  const reply = complete({ kind: 'ListTopics', topics: [...TOPICS, { name: 'later' }] } as never);
  expect(reply).toMatchObject({ topics: [{ name: 't7' }, { name: 't2499' }] });
});

test('asks about the names of kept topics, which only the driver knows, and hides those that are denied', async () => {
  allowed = /DESCRIBE (kafka-cluster|gone)$/;
  const known = service.accessState?.() as AccessState;
  const state = { ...known, keptNames: () => ['gone', 'secret'] };
  const listed = { kind: 'ListKeptTopics', topics: [{ name: 'gone' }, { name: 'secret' }] } as never;
  const submit: FakeService['submit'] = (sent, done, sender) => {
    const part = authorizeCommand(sender?.client as AccessClient, state, sent);
    if (isFailure(part)) done({ kind: 'failed', failure: part, leader: null });
    else done({ kind: 'reply', reply: part.completion()(listed) });
  };
  const command = { kind: 'ListKeptTopics' } as const;
  const caller = await consultedOn(callerOf('alice'), command);
  const origin = { principal: 'User:alice', address: '127.0.0.1:1' };
  const result = await new Promise((done) => submitFor(caller, { submit }, { command, origin, done }));
  expect(result).toMatchObject({ reply: { topics: [{ name: 'gone' }] } });
});

/** Whether a request that needs ClusterAction is allowed. */
async function maySend(user: string, api: string, member?: Member): Promise<boolean> {
  const check = (caller: Caller) => caller.authorizeRequest(api, 'broker');
  return check(await consulted(callerOf(user), { api, member }, check)) === null;
}

test('keeps a yes only for the heartbeats of an active broker while the JVM is down', async () => {
  allowed = /broker/;
  const broker = callerOf('broker');
  const tryAll = () =>
    Promise.all([
      mayRun(broker, HEARTBEAT),
      mayRun(broker, { ...HEARTBEAT, brokerEpoch: HEARTBEAT.brokerEpoch + 1 }),
      mayRun(broker, { ...HEARTBEAT, brokerId: FENCED_ID }),
      mayRun(broker.onBehalfOf('User:broker', '127.0.0.1'), HEARTBEAT),
      mayRun(broker, deletion('t1')),
      mayRun(broker, { kind: 'AllocateProducerIds', brokerId: HEARTBEAT.brokerId, brokerEpoch: HEARTBEAT.brokerEpoch }),
      ...['BrokerRegistration', 'Envelope'].map((api) => maySend('broker', api)),
    ]);
  expect(await tryAll()).toEqual(Array(8).fill(true));
  allowed = null;
  expect(await tryAll()).toEqual([true, ...Array(7).fill(false)]);
  // None of these may delay the fencing of a broker that has really failed.
  expect(undecidedHeartbeats).toBe(0);
});

test('keeps a yes for the fetches of voters and active brokers, and for the elections of voters', async () => {
  allowed = /member/;
  const ids = [VOTER_ID, HEARTBEAT.brokerId, FENCED_ID, -1];
  const tryAll = (api: string) => Promise.all(ids.map((id) => maySend('member', api, { id })));
  expect(await tryAll('Fetch')).toEqual([true, true, true, true]);
  allowed = null;
  expect(await tryAll('Fetch')).toEqual([true, true, false, false]);
  expect(await tryAll('Vote')).toEqual([true, false, false, false]);
});

test('serves only voters at the raft port while the JVM is down', async () => {
  allowed = /member/;
  const trySenders = async () => {
    const caller = await consulted(callerOf('member'), { api: 'Fetch' }, (each) =>
      each.authorizePeer({ name: 'Fetch', sender: null }),
    );
    return (['voter at its address', 'no voter'] as const).map(
      (sender) => caller.authorizePeer({ name: 'Fetch', sender }) === null,
    );
  };
  expect(await trySenders()).toEqual([true, true]);
  allowed = null;
  expect(await trySenders()).toEqual([true, false]);
});

test('does not let a scraper read the metrics on an earlier yes', async () => {
  const scrape = () =>
    decide(callerOf('prometheus'), 'GET /metrics', (each) => each.authorizeRequest('GET /metrics', 'readOnly'));
  allowed = /prometheus DESCRIBE/;
  expect(await scrape()).toBeNull();
  allowed = null;
  expect(await scrape()).toMatchObject({ code: 'UNKNOWN_SERVER_ERROR' });
});

test('admits a new member during an outage only if the authorizer has accepted it as a super user', async () => {
  allowed = null;
  const verdicts = ['node', 'ignored', 'unknown'].map((user) => mayRun(callerOf(user), HEARTBEAT));
  expect(await Promise.all(verdicts)).toEqual([true, false, false]);
  expect(undecidedHeartbeats).toBe(2);
});

test('submits the allowed part of gRPC calls, and those of a stream in order', async () => {
  allowed = / t1$|ALTER kafka-cluster/;
  service.respond = () => ({ kind: 'failed', failure: { code: 'INVALID_REQUEST', message: '' }, leader: null });
  const server = await startListener({ service, authorizer });
  const client = new Client(`127.0.0.1:${server.port}`, credentials.createInsecure());
  onTestFinished(() => server.close(0).then(() => client.close()));
  const both = deletion('t1', 't2');
  const request = COMMANDS.DeleteTopics.request.encode(both);
  await new Promise((done) =>
    client.makeUnaryRequest(ADMIN_SERVICE.DeleteTopics.path, asBuffer, asBuffer, request, done),
  );
  const stream = client.makeBidiStreamRequest(ADMIN_SERVICE.Commands.path, asBuffer, asBuffer);
  // The first command needs two calls of the authorizer, and the others one.
  const commands: readonly Command[] = [both, { kind: 'DescribeFeatures' }, { kind: 'UnregisterBroker', brokerId: 1 }];
  for (const [at, command] of commands.entries()) stream.write(encodeCommandFrame(at + 1, command));
  await stream.end().toArray();
  expect(service.submitted.map(({ command }) => command)).toMatchObject([deletion('t1'), deletion('t1'), commands[2]]);
});
