/** Authorization over Kafka's protocol on a port with mTLS. */

import { beforeEach, describe, expect, test } from 'vitest';
import { ONE_UUID, type Uuid, ZERO_UUID } from '../../../src/base/uuid.ts';
import { ConnectedBroker } from '../../../src/engine/driver/connected-broker.ts';
import type { SecurityProtocol } from '../../../src/metadata/records.ts';
import { AclTable } from '../../../src/metadata/security/acls.ts';
import type { AclOperation, AclResourceType } from '../../../src/metadata/security/security-records.ts';
import type { ApiName, RequestFields, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { encodePrincipal } from '../../../src/net/kafka/wire/principal.ts';
import type { BrokerDescription } from '../../../src/schema/commands/commands.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import type { Caller } from '../../../src/server/access/caller.ts';
import { withAudit } from '../../../src/server/audit/audited-service.ts';
import { BrokerFollower } from '../../../src/server/kafka/broker-follower.ts';
import { BrokerPositions } from '../../../src/server/kafka/broker-positions.ts';
import { serveFrame } from '../../../src/server/kafka/dispatch.ts';
import { EncodedBatches } from '../../../src/server/kafka/encoded-batches.ts';
import type { Context } from '../../../src/server/kafka/serving.ts';
import { PROCESS_TURNS, type Turns } from '../../../src/server/kafka/turns.ts';
import { FakeService } from '../grpc/fake-service.ts';
import { ownNode } from './own-node.ts';

const REFUSED = 31;
const TOPIC_REFUSED = 29;
const NOT_CONTROLLER = 41;
const RULES = {
  roles: {
    controller: [],
    broker: ['User:broker-{brokerId}'],
    admin: ['User:ANONYMOUS', 'User:alice'],
    readOnly: ['User:bob'],
  },
  principalRules: [],
  superUsers: [],
};

let service: FakeService;
let lines: string[];
/** The clients of the changes in the audit log. */
let audited: unknown[];
let authorizer: Authorizer;
let isSecure: boolean;
let sasl: Context['sasl'];

beforeEach(() => {
  lines = [];
  audited = [];
  [isSecure, sasl] = [true, null];
  authorizer = new Authorizer(RULES, (_level, _event, { message }) => void lines.push(String(message)));
  service = new FakeService();
  service.respond = ({ kind }) =>
    kind === 'CreateTopics'
      ? { kind: 'reply', reply: { kind, topics: [] } }
      : { kind: 'reply', reply: { kind: 'BrokerHeartbeat', isCaughtUp: true, isFenced: false, shouldShutDown: false } };
});

const unauthenticated = (): Caller =>
  authorizer.callerOf({ peer: '10.0.0.1:1', certificate: null, certificateProblem: null });
const callerOf = (name: string): Caller => unauthenticated().onBehalfOf(`User:${name}`, '10.0.0.1');

function ask<A extends ApiName>(
  caller: Caller,
  api: A,
  version: number,
  fields: RequestFields<A>,
): Promise<ResponseBody<A> | null> {
  // A deferred response arrives in the next turn.
  const turns: Turns = { ...PROCESS_TURNS, after: (_ms, run) => PROCESS_TURNS.after(0, run) };
  const context: Context = {
    service: withAudit(service, { add: (_command, _resources, origin) => void audited.push(origin) }, () => undefined),
    node: ownNode(),
    caller,
    sasl,
    origin: { principal: caller.name, address: null },
    isTokenAuthenticated: false,
    turns,
    positions: new BrokerPositions(() => 0),
    broker: new ConnectedBroker(service),
    listenerName: 'CONTROLLER',
    client: { software: { name: '', version: '' } },
    isSecure,
    follower: new BrokerFollower(service, new EncodedBatches(0, turns, () => {}), 'test'),
    refused: (message) => lines.push(message),
    isOver: () => false,
  };
  return new Promise((resolve) => {
    serveFrame(encodeRequest(api, version, 1, null, fields), context, (response) =>
      resolve(response === null ? null : decodeResponse(api, version, response).body),
    );
  });
}

const heartbeat = (brokerId: number): RequestFields<'BrokerHeartbeat'> => ({
  brokerId,
  brokerEpoch: 1,
  currentMetadataOffset: 1,
  wantFence: false,
  wantShutDown: false,
});
const topics = (...names: string[]): RequestFields<'CreateTopics'> => ({
  topics: names.map((name) => ({ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] })),
  timeoutMs: 1000,
});

function envelope(principal: string | null, ...names: string[]): RequestFields<'Envelope'> {
  return {
    requestData: encodeRequest('CreateTopics', 7, 2, null, topics(...names)),
    requestPrincipal:
      principal === null ? null : encodePrincipal({ type: 'User', name: principal, tokenAuthenticated: false }),
    clientHostAddress: new Uint8Array([10, 0, 0, 2]),
  };
}

/** The response for a client whose request a broker has forwarded. */
async function passedOn(by: string, ...args: Parameters<typeof envelope>): Promise<readonly number[]> {
  const response = await ask(callerOf(by), 'Envelope', 0, envelope(...args));
  if (response === null || response.responseData === null) return [response?.errorCode ?? -1];
  return decodeResponse('CreateTopics', 7, response.responseData).body.topics.map(({ errorCode }) => errorCode);
}

describe('roles over the Kafka protocol', () => {
  test('fails an Envelope whose principal has another format, and keeps the connection', async () => {
    const request = { ...envelope('alice', 'a'), requestPrincipal: Buffer.from('User:alice') };
    expect(await ask(callerOf('broker-7'), 'Envelope', 0, request)).toMatchObject({ errorCode: 97 });
  });

  test('a certificate bound to a broker can act only for that broker, and a violation is logged once', async () => {
    expect(await ask(callerOf('broker-7'), 'BrokerHeartbeat', 1, heartbeat(7))).toMatchObject({ errorCode: 0 });
    const other = callerOf('broker-7');
    for (let i = 0; i < 3; i++)
      expect(await ask(other, 'BrokerHeartbeat', 1, heartbeat(8))).toMatchObject({ errorCode: REFUSED });
    expect(lines).toEqual([expect.stringContaining('User:broker-7 may act only for broker 7, not for broker 8')]);
    expect(service.submitted).toHaveLength(1);
  });

  test('a broker may create internal topics, and only an admin may create others', async () => {
    const created = async (name: string, ...names: string[]): Promise<readonly number[] | undefined> =>
      (await ask(callerOf(name), 'CreateTopics', 7, topics(...names)))?.topics.map(({ errorCode }) => errorCode);
    expect(await created('broker-7', '__consumer_offsets', '__transaction_state')).toEqual([]);
    expect(await created('broker-7', '__consumer_offsets', 'mine')).toEqual([REFUSED, REFUSED]);
    expect(await created('alice', 'mine')).toEqual([]);
    expect(await created('bob', '__consumer_offsets')).toEqual([REFUSED]);
    expect(service.submitted).toHaveLength(2);
  });

  test('authorizes a forwarded request by the role of the original client, even an anonymous one', async () => {
    expect(await passedOn('broker-7', 'alice', 'mine')).toEqual([]);
    expect(await passedOn('broker-7', 'ANONYMOUS', 'mine')).toEqual([]);
    expect(await passedOn('broker-7', null, 'mine')).toEqual([]);
    expect(service.submitted).toHaveLength(3);
    expect(await passedOn('broker-7', 'bob', 'mine')).toEqual([REFUSED]);
    expect(await passedOn('broker-7', 'eve', '__consumer_offsets')).toEqual([REFUSED]);
    expect(await passedOn('alice', 'alice', 'mine')).toEqual([REFUSED]);
    expect(service.submitted).toHaveLength(3);
    expect(lines).toEqual([
      expect.stringContaining('User:bob has the role readOnly, but CreateTopics needs admin'),
      expect.stringContaining('User:eve has no role, but CreateTopics needs admin'),
      expect.stringContaining('User:alice has the role admin, but Envelope needs broker'),
    ]);
  });

  test('the audit log names the client of a forwarded request, not the broker', async () => {
    await passedOn('broker-7', 'alice', 'mine');
    expect(audited).toMatchObject([{ principal: 'User:alice', address: '10.0.0.2' }]);
  });

  test('answers a forwarded UnregisterController like a direct one', async () => {
    const { responseData, errorCode } =
      (await ask(callerOf('broker-7'), 'Envelope', 0, {
        requestData: encodeRequest('UnregisterController', 0, 2, null, { controllerId: 5 }),
        requestPrincipal: encodePrincipal({ type: 'User', name: 'alice', tokenAuthenticated: false }),
        clientHostAddress: new Uint8Array([10, 0, 0, 2]),
      })) ?? {};
    expect(errorCode).toBe(0);
    const response = decodeResponse('UnregisterController', 0, responseData ?? new Uint8Array()).body;
    expect(response).toEqual(await ask(callerOf('alice'), 'UnregisterController', 0, { controllerId: 5 }));
  });

  test('users manage their own delegation tokens, unless they are anonymous or logged in with a token', async () => {
    const errorOf = async (owner: string | null, name: string, tokenAuthenticated = false): Promise<number> => {
      const fields = { ownerPrincipalType: 'User', ownerPrincipalName: owner, renewers: [], maxLifetimeMs: -1 };
      const response = await ask(callerOf('broker-7'), 'Envelope', 0, {
        requestData: encodeRequest('CreateDelegationToken', 3, 2, null, fields),
        requestPrincipal: encodePrincipal({ type: 'User', name, tokenAuthenticated }),
        clientHostAddress: new Uint8Array([10, 0, 0, 2]),
      });
      const { body } = decodeResponse('CreateDelegationToken', 3, response?.responseData ?? new Uint8Array());
      expect(body).toMatchObject({ principalName: owner ?? name, tokenRequesterPrincipalName: name });
      return body.errorCode;
    };
    service.respond = () => ({
      kind: 'failed',
      failure: { code: 'DELEGATION_TOKEN_AUTH_DISABLED', message: '' },
      leader: null,
    });
    expect(await errorOf(null, 'eve')).toBe(61);
    expect(await errorOf('eve', 'eve')).toBe(61);
    expect(await errorOf('bob', 'alice')).toBe(61);
    const requesters = service.submitted.map(({ command }) => 'requester' in command && command.requester);
    expect(requesters).toEqual(['eve', 'eve', 'alice'].map((name) => ({ principal: `User:${name}`, mayAll: false })));
    expect(await errorOf('alice', 'eve')).toBe(65);
    expect(await errorOf(null, 'ANONYMOUS')).toBe(64);
    expect(await errorOf(null, 'alice', true)).toBe(64);
    const open = new Authorizer(RULES, () => {}, { acls: null, anonymous: 'User:alice' });
    const unasked = open.callerOf({ peer: '10.0.0.1:1', certificate: null, certificateProblem: null });
    const fields = { ownerPrincipalType: null, ownerPrincipalName: null, renewers: [], maxLifetimeMs: -1 };
    expect(await ask(unasked, 'CreateDelegationToken', 3, fields)).toMatchObject({ errorCode: 64 });
    expect(service.submitted).toHaveLength(3);
  });

  test('never rejects a Fetch with an error that is fatal to a broker', async () => {
    const partition = { partition: 0, currentLeaderEpoch: 5, fetchOffset: 0, partitionMaxBytes: 0 };
    const fields = { maxWaitMs: 0, minBytes: 0, topics: [{ topicId: ONE_UUID, partitions: [partition] }] };
    for (const caller of [unauthenticated(), callerOf('eve')]) {
      const response = await ask(caller, 'Fetch', 17, fields as unknown as RequestFields<'Fetch'>);
      const refused = { errorCode: TOPIC_REFUSED, currentLeader: { leaderId: -1, leaderEpoch: 5 } };
      expect(response).toMatchObject({ errorCode: 0, responses: [{ partitions: [refused] }] });
    }
    const snapshot = { topics: [], maxBytes: 1 } as unknown as RequestFields<'FetchSnapshot'>;
    expect(await ask(unauthenticated(), 'FetchSnapshot', 1, snapshot)).toBeNull();
    expect(service.follows).toEqual([]);
  });

  test('a client without a certificate learns the API versions and nothing about the cluster', async () => {
    const versions = { clientSoftwareName: 'x', clientSoftwareVersion: '1' };
    expect(await ask(unauthenticated(), 'ApiVersions', 3, versions)).toMatchObject({ errorCode: 0 });
    const refused = { errorCode: REFUSED, errorMessage: expect.stringContaining('it presented no certificate') };
    expect(await ask(unauthenticated(), 'DescribeQuorum', 2, { topics: [] })).toMatchObject(refused);
    expect(
      await ask(unauthenticated(), 'DescribeCluster', 1, { endpointType: 2 } as RequestFields<'DescribeCluster'>),
    ).toMatchObject(refused);
    expect(await ask(unauthenticated(), 'Metadata', 12, { topics: null } as RequestFields<'Metadata'>)).toBeNull();
    const partitions = { topics: [{ name: 'a' }], responsePartitionLimit: 1, cursor: null };
    expect(await ask(unauthenticated(), 'DescribeTopicPartitions', 0, partitions)).toMatchObject({
      topics: [{ name: 'a', topicId: ZERO_UUID, errorCode: TOPIC_REFUSED }],
    });
    expect(lines).toHaveLength(1);
    expect(service.submitted).toEqual([]);
  });
});

describe('ACLs over the Kafka protocol', () => {
  const node = (protocol: SecurityProtocol, port: number) =>
    ({ name: protocol, host: 'b', port, securityProtocol: protocol }) as const;
  const broker = {
    brokerId: 7,
    listeners: [node('PLAINTEXT', 1), node('SASL_PLAINTEXT', 2), node('SSL', 3), node('SASL_SSL', 4)],
    rack: null,
    fenced: false,
  } as unknown as BrokerDescription;
  const orders = { name: 'orders', topicId: ONE_UUID, partitions: [], configs: [] };
  let acls: AclTable;

  beforeEach(() => {
    acls = new AclTable();
    const topics = { all: () => [], byId: () => undefined, byName: () => undefined };
    const state = () => ({ acls, topics, lag: null });
    service.accessState = state;
    authorizer = new Authorizer(RULES, () => {}, { acls: { allowsIfNoAcl: false }, state, anonymous: null });
    service.respond = (command) => {
      if (command.kind === 'DescribeBrokers')
        return { kind: 'reply', reply: { kind: command.kind, brokers: [broker] } };
      if (command.kind !== 'DescribeTopics') throw new Error(command.kind);
      const topics = command.topics === null ? [orders] : command.topics.map(() => orders);
      return { kind: 'reply', reply: { kind: command.kind, topics } };
    };
  });
  const allow = (resourceType: AclResourceType, resourceName: string, operation: AclOperation): void => {
    const rest = { patternType: 'LITERAL', principal: 'User:eve', host: '*', permissionType: 'ALLOW' } as const;
    acls.add({ id: `${acls.size}` as Uuid, resourceType, resourceName, operation, ...rest });
  };
  const metadata = (topics: readonly string[] | null) =>
    ask(callerOf('eve'), 'Metadata', 12, {
      topics: topics?.map((name) => ({ name, topicId: ZERO_UUID })) ?? null,
    });

  test('Metadata shows every client the brokers, but only the topics that it may describe', async () => {
    expect(await metadata(null)).toMatchObject({ brokers: [{ nodeId: 7 }, { nodeId: 2 }], topics: [] });
    const refused = { name: 'orders', errorCode: TOPIC_REFUSED };
    expect(await metadata(['orders'])).toMatchObject({ brokers: [{ nodeId: 7 }], topics: [refused] });
    allow('TOPIC', 'orders', 'DESCRIBE');
    for (const asked of [null, ['orders']])
      expect(await metadata(asked)).toMatchObject({ topics: [{ name: 'orders', errorCode: 0 }] });
  });

  test('DescribeCluster shows brokers to all, and controllers only to clients that may alter the cluster', async () => {
    const cluster = (endpointType: number) =>
      ask(callerOf('eve'), 'DescribeCluster', 1, { includeClusterAuthorizedOperations: false, endpointType });
    expect(await cluster(1)).toMatchObject({ errorCode: 0, brokers: [{ brokerId: 7 }] });
    allow('CLUSTER', 'kafka-cluster', 'DESCRIBE');
    expect(await cluster(2)).toMatchObject({ errorCode: REFUSED });
    allow('CLUSTER', 'kafka-cluster', 'ALTER');
    expect(await cluster(2)).toMatchObject({ errorCode: NOT_CONTROLLER });
  });

  test('CreateTopics returns an error in place of the configs if the client may not describe them', async () => {
    allow('TOPIC', 'orders', 'CREATE');
    const result = { topicId: ONE_UUID, partitions: 1, replicationFactor: 1 };
    const reply = { kind: 'CreateTopics', topics: [{ name: 'orders', result }], defaultConfigs: [] } as const;
    service.respond = () => ({ kind: 'reply', reply });
    const created = async () => (await ask(callerOf('eve'), 'CreateTopics', 7, topics('orders')))?.topics[0];
    expect(await created()).toMatchObject({ errorCode: 0, topicConfigErrorCode: TOPIC_REFUSED, numPartitions: -1 });
    allow('TOPIC', 'orders', 'DESCRIBE_CONFIGS');
    expect(await created()).toMatchObject({ errorCode: 0, topicConfigErrorCode: 0, numPartitions: 1 });
  });

  test.each([
    [false, false, 1],
    [false, true, 2],
    [true, false, 3],
    [true, true, 4],
  ])(
    'a connection with TLS %s and SASL %s is given the broker listener with the same security',
    async (tls, login, port) => {
      [isSecure, sasl] = [tls, login ? ({ hasEndedFor: () => false } as unknown as Context['sasl']) : null];
      expect(await metadata([])).toMatchObject({ brokers: [{ port }] });
    },
  );
});
