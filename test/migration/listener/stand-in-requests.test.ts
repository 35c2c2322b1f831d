/** A stand-in on a manual clock. The test plays Kafka's leader. */
import * as fc from 'fast-check';
import { beforeEach, describe, expect, test } from 'vitest';
import { concatenated } from '../../../src/base/bytes.ts';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { ZERO_UUID } from '../../../src/base/uuid.ts';
import type { LinkFailure } from '../../../src/migration/kafka-link.ts';
import type { ApiRanges, OpenLine } from '../../../src/migration/listener/relay.ts';
import { StandInRequests } from '../../../src/migration/listener/stand-in-requests.ts';
import { type PeerProgram, programOf } from '../../../src/net/kafka/peer-program.ts';
import {
  APIS,
  type ApiName,
  type RequestFields,
  type ResponseBody,
  type ResponseFields,
} from '../../../src/net/kafka/wire/apis.ts';
import { decodeRequest, decodeResponse, encodeRequest, encodeResponse } from '../../../src/net/kafka/wire/frames.ts';
import type { Context, Interceptor } from '../../../src/server/kafka/serving.ts';
import { CLUSTER_ID, SmallCluster } from '../../engine/driver/small-cluster.ts';
import { topicBatch, votersBatch } from '../../net/kafka/log/voter-batches.ts';
import { ownNode } from '../../server/kafka/own-node.ts';
import { epochOf, fetchOf, fetchSnapshotOf, heartbeatOf, LOG, voteOf } from '../../server/kafka/quorum-requests.ts';
import { ServedConnection } from '../../server/kafka/served-connection.ts';
import { ALIAS, EPOCH, fetchResponse, KAFKA_APIS, NODE, ScriptedFollower } from './scripted-follower.ts';

const { FENCED_LEADER_EPOCH, NOT_LEADER_OR_FOLLOWER, NOT_CONTROLLER, INCONSISTENT_CLUSTER_ID } = ERROR_NUMBERS;
const OWN_ADDRESS = { host: 'node-1', port: 9093 };
const OWN = { id: NODE, epoch: EPOCH };
const SOFTWARE = { clientSoftwareName: 'a', clientSoftwareVersion: '1' };

/** A request that has reached a controller. */
interface Arrived {
  readonly host: string;
  readonly frame: Uint8Array;
  readonly respond: (result: { readonly frame: Uint8Array } | LinkFailure) => void;
}

/** Only its clock is used. */
let clock: SmallCluster;
let follower: ScriptedFollower;
let requests: StandInRequests;
let arrived: Arrived[];
let openLines: number;
/** What runs at the leader's address. */
let peer: { readonly program: PeerProgram; readonly apiKeys: ApiRanges } | LinkFailure;

const open: OpenLine = ({ host }, done) => {
  openLines++;
  clock.turns.defer(() => {
    const exchange = (frame: Uint8Array, respond: Arrived['respond']): void =>
      void arrived.push({ host, frame, respond });
    done('failure' in peer ? peer : { ...peer, isUsable: () => true, exchange });
  });
  return () => void openLines--;
};

function standIn(hasBroker: boolean, firstKafkaEpoch: number | null = null): StandInRequests {
  const relay = hasBroker ? { address: OWN_ADDRESS, open } : null;
  const identity = { nodeId: NODE, clusterId: CLUSTER_ID, listenerName: 'QUORATE' };
  return new StandInRequests({ ...identity, follower, turns: clock.turns, firstKafkaEpoch, relay });
}

beforeEach(() => {
  clock = new SmallCluster([], []);
  follower = new ScriptedFollower();
  requests = standIn(true);
  [arrived, openLines, peer] = [[], 0, { program: 'kafka', apiKeys: KAFKA_APIS }];
});

class Client extends ServedConnection {
  readonly interceptor: Interceptor;

  constructor(isOwn = true, more: Partial<Context> = {}) {
    const interceptor = requests.interceptor(() => isOwn);
    super(requests.service, clock.turns, '4.4.0', ownNode(), 0, { interceptor, ...more });
    this.interceptor = interceptor;
  }

  /** Sends a request. The returned function waits for the response; null: the connection was closed. */
  begin<A extends ApiName>(api: A, version: number, fields: RequestFields<A>): () => ResponseBody<A> | null {
    const frames: (Uint8Array | null)[] = [];
    this.send(encodeRequest(api, version, 9, 'test', fields), (frame) => frames.push(frame));
    clock.advance(0);
    return () => {
      clock.until(`a response to ${api}`, () => frames.length > 0);
      const [frame = null] = frames;
      expect(frames).toHaveLength(1);
      return frame && decodeResponse(api, version, frame).body;
    };
  }

  ask<A extends ApiName>(api: A, version: number, fields: RequestFields<A>): ResponseBody<A> | null {
    return this.begin(api, version, fields)();
  }
}

/** Responds to the last request that has reached a controller. */
function respond<A extends ApiName>(api: A, fields: ResponseFields<A>): void {
  const last = arrived.at(-1);
  if (last === undefined) throw new Error('no request has arrived');
  const { apiVersion, correlationId } = decodeRequest(last.frame);
  last.respond({ frame: encodeResponse(api, apiVersion, correlationId, fields) });
}

function pieceOf(bytes: Uint8Array, size: number, position = 0): ResponseFields<'FetchSnapshot'> {
  const head = { index: 0, errorCode: 0, snapshotId: { endOffset: 10, epoch: 1 }, size, position };
  const partitions = [{ ...head, currentLeader: { leaderId: 2, leaderEpoch: EPOCH }, unalignedRecords: bytes }];
  return { errorCode: 0, topics: [{ name: LOG, partitions }] };
}

function expectNothingNew(response: ResponseBody<'Fetch'> | null, epoch: number): void {
  const partition = {
    errorCode: NOT_LEADER_OR_FOLLOWER,
    highWatermark: -1,
    currentLeader: { leaderId: -1, leaderEpoch: epoch },
  };
  expect(response).toMatchObject({ errorCode: 0, responses: [{ partitions: [partition] }], nodeEndpoints: [] });
}

function envelopeOf(requestData: Uint8Array): RequestFields<'Envelope'> {
  return { requestData, requestPrincipal: null, clientHostAddress: Uint8Array.of(10, 0, 0, 2) };
}

const CREATE = encodeRequest('CreateTopics', 7, 2, null, { topics: [], timeoutMs: 1 });

describe('a stand-in', () => {
  test.each([3, 4, 5])('says what it is in version %i of ApiVersions, also without a leader', (version) => {
    follower.leaderId = null;
    const response = new Client().ask('ApiVersions', version, SOFTWARE);
    expect(response && programOf(response)).toBe('standIn');
  });

  test('of a rolling hand-back tells only its own broker an epoch without a leader', () => {
    requests = standIn(true, EPOCH);
    follower.leaderId = null;
    const ask = (id: number, epoch: number) => new Client().ask('Fetch', 17, fetchOf({ id, epoch }));
    const partition = { errorCode: FENCED_LEADER_EPOCH, currentLeader: { leaderId: -1, leaderEpoch: EPOCH } };
    expect(ask(NODE, EPOCH - 1)).toMatchObject({ responses: [{ partitions: [partition] }] });
    expectNothingNew(ask(NODE, EPOCH), EPOCH);
    expectNothingNew(ask(NODE + 100, EPOCH - 1), EPOCH - 1);
  });

  test('says in ApiVersions that it would not take over', () => {
    const names = () => new Client().ask('ApiVersions', 4, SOFTWARE)?.supportedFeatures.map(({ name }) => name);
    const { features } = follower.committed().state;
    features.set('metadata.version', 21);
    expect(names()).not.toContain('quorate.stand.in.blocked');
    features.set('new.version', 1);
    expect(names()).toContain('quorate.stand.in.blocked');
  });

  test('passes the requests of an election to the follower', () => {
    const [client, sender] = [new Client(false), { id: 3, epoch: EPOCH }];
    client.ask('Vote', 2, voteOf(sender));
    client.ask('BeginQuorumEpoch', 1, epochOf(sender));
    client.ask('EndQuorumEpoch', 1, epochOf(sender));
    expect([follower.calls, arrived]).toEqual([['vote', 'begin', 'end'], []]);
  });

  test.each([
    [EPOCH - 1, FENCED_LEADER_EPOCH],
    [EPOCH, NOT_LEADER_OR_FOLLOWER],
  ])('names the leader to another node that fetches in epoch %i', (epoch, errorCode) => {
    const partitions = [{ errorCode, currentLeader: { leaderId: 2, leaderEpoch: EPOCH } }];
    const nodeEndpoints = [{ nodeId: 2, host: 'node-2', port: 9093 }];
    const [client, sender] = [new Client(), { id: 3, epoch }];
    expect(client.ask('Fetch', 17, fetchOf(sender))).toMatchObject({ responses: [{ partitions }], nodeEndpoints });
    expect(client.ask('FetchSnapshot', 1, fetchSnapshotOf(sender))).toMatchObject({
      topics: [{ partitions }],
      nodeEndpoints,
    });
    expect(arrived).toEqual([]);
  });

  test('names no epoch without a leader, to a node that is ahead, or to the leader itself', () => {
    const client = new Client();
    client.ask('Fetch', 17, fetchOf({ id: 3, epoch: 1 }));
    expectNothingNew(client.ask('Fetch', 17, fetchOf({ id: 3, epoch: EPOCH + 1 })), EPOCH + 1);
    expectNothingNew(client.ask('Fetch', 17, fetchOf({ id: 2, epoch: 1 })), 1);
    follower.leaderId = null;
    expectNothingNew(client.ask('Fetch', 17, fetchOf({ id: 3, epoch: 1 })), 1);
  });

  test.each([NODE, 3])('rejects the fetches of node %i from another cluster', (id) => {
    const [client, sender] = [new Client(), { id, epoch: EPOCH, clusterId: 'another' }];
    expect(client.ask('Fetch', 17, fetchOf(sender))?.errorCode).toBe(INCONSISTENT_CLUSTER_ID);
    expect(client.ask('FetchSnapshot', 1, fetchSnapshotOf(sender))?.errorCode).toBe(INCONSISTENT_CLUSTER_ID);
    expect(arrived).toEqual([]);
  });

  test('refers other brokers to the leader with NOT_CONTROLLER', () => {
    const client = new Client();
    const broker = { brokerId: 3, brokerEpoch: 1 };
    const responses = [
      client.ask('BrokerHeartbeat', 1, heartbeatOf(3)),
      client.ask('AllocateProducerIds', 0, broker),
      client.ask('AlterPartition', 3, { ...broker, topics: [] }),
      client.ask('AssignReplicasToDirs', 0, { ...broker, directories: [] }),
      new Client(false).ask('Envelope', 0, envelopeOf(CREATE)),
    ];
    expect(responses.map((response) => response?.errorCode)).toEqual(responses.map(() => NOT_CONTROLLER));
    expect(arrived).toEqual([]);
  });

  test("gives Kafka's tools the controllers and the leader", () => {
    const client = new Client();
    expect(client.ask('DescribeCluster', 1, { endpointType: 2 })).toMatchObject({
      ...{ errorCode: 0, clusterId: CLUSTER_ID, controllerId: 2 },
      brokers: follower.voters.map(({ id, address }) => ({ brokerId: id, ...address })),
    });
    expect(client.ask('DescribeQuorum', 2, { topics: [] })?.errorCode).toBe(NOT_CONTROLLER);
  });

  test('relays nothing on a node without a broker', () => {
    requests = standIn(false);
    expectNothingNew(new Client().ask('Fetch', 17, fetchOf(OWN)), EPOCH);
    expect(new Client().ask('Envelope', 0, envelopeOf(CREATE))?.errorCode).toBe(NOT_CONTROLLER);
  });
});

describe('the relay', () => {
  test('removes the id and the directory from a fetch in every version, and keeps its position', () => {
    for (let version = 12; version <= APIS.Fetch.versions[1]; version++) {
      new Client().begin('Fetch', version, fetchOf(OWN, 40, 6));
      const partitions = [
        { currentLeaderEpoch: EPOCH, fetchOffset: 40, lastFetchedEpoch: 6, replicaDirectoryId: ZERO_UUID },
      ];
      const body = { replicaId: -1, replicaState: { replicaId: -1 }, clusterId: CLUSTER_ID, topics: [{ partitions }] };
      expect(arrived.splice(0).map(({ frame }) => decodeRequest(frame))).toMatchObject([{ apiVersion: version, body }]);
    }
    for (const version of [0, 1]) {
      new Client().begin('FetchSnapshot', version, fetchSnapshotOf(OWN, 30));
      const body = {
        replicaId: -1,
        maxBytes: 100,
        topics: [{ partitions: [{ position: 30, replicaDirectoryId: ZERO_UUID }] }],
      };
      expect(arrived.splice(0).map(({ frame }) => decodeRequest(frame))).toMatchObject([{ body }]);
    }
  });

  test("names the alias as leader and as voter, at this node's address", () => {
    const response = new Client().begin('Fetch', 18, fetchOf(OWN));
    const divergingEpoch = { epoch: 3, endOffset: 20 };
    const log = (id: number): Uint8Array => concatenated([topicBatch('a'), votersBatch([id, 2, 3])]);
    respond('Fetch', fetchResponse(2, { records: log(NODE), divergingEpoch }));
    const currentLeader = { leaderId: ALIAS, leaderEpoch: EPOCH };
    expect(response()).toMatchObject({
      responses: [
        { partitions: [{ errorCode: 0, highWatermark: 40, divergingEpoch, currentLeader, records: log(ALIAS) }] },
      ],
      nodeEndpoints: [{ nodeId: ALIAS, ...OWN_ADDRESS }],
    });
  });

  test('renames the voter in the first piece of a snapshot, and leaves later pieces alone', () => {
    const client = new Client();
    const snapshot = (id: number): Uint8Array => concatenated([votersBatch([id, 2]), topicBatch('a').subarray(0, 65)]);
    const relayed = (position: number) => {
      const response = client.begin('FetchSnapshot', 1, fetchSnapshotOf(OWN, position));
      respond('FetchSnapshot', pieceOf(snapshot(NODE), 5_000, position));
      return response()?.topics[0]?.partitions[0];
    };
    expect(relayed(0)).toMatchObject({ currentLeader: { leaderId: ALIAS }, unalignedRecords: snapshot(ALIAS) });
    expect(relayed(500)).toMatchObject({ currentLeader: { leaderId: ALIAS }, unalignedRecords: snapshot(NODE) });
  });

  test('asks for a large first piece, and withholds one that ends within the voters', () => {
    const client = new Client();
    const response = client.begin('FetchSnapshot', 1, fetchSnapshotOf(OWN));
    expect(arrived.map(({ frame }) => decodeRequest(frame).body)).toMatchObject([{ maxBytes: 65_536 }]);
    respond('FetchSnapshot', pieceOf(votersBatch([NODE, 2]).subarray(0, 150), 5_000));
    follower.leaderId = null;
    expect(response()?.topics[0]?.partitions[0]).toMatchObject({ errorCode: NOT_LEADER_OR_FOLLOWER, size: 0 });
    expect(client.refusals).toEqual([expect.stringContaining('do not have all voters')]);
  });

  test('passes other requests and their responses unchanged, over one connection', () => {
    const client = new Client();
    const heartbeat = encodeRequest('BrokerHeartbeat', 1, 4, '1', heartbeatOf(NODE));
    for (const frame of [heartbeat, CREATE, encodeRequest('Envelope', 0, 5, '1', envelopeOf(CREATE))]) {
      const responses: unknown[] = [];
      client.send(frame, (response) => responses.push(response));
      clock.advance(0);
      expect(arrived.at(-1)).toMatchObject({ host: 'node-2', frame });
      arrived.at(-1)?.respond({ frame: Uint8Array.of(1, 2, 3) });
      expect(responses).toEqual([Uint8Array.of(1, 2, 3)]);
    }
    expect(openLines).toBe(1);
    client.interceptor.close();
    expect(openLines).toBe(0);
  });

  test('does not pass a fetch or a vote in an Envelope', () => {
    for (const inner of [
      encodeRequest('Fetch', 17, 1, null, fetchOf(OWN)),
      encodeRequest('Vote', 1, 1, null, voteOf(OWN)),
    ])
      expect(new Client().ask('Envelope', 0, envelopeOf(inner))?.errorCode).toBe(NOT_CONTROLLER);
    expect(arrived).toEqual([]);
  });

  test('serves neither another principal nor a delegation token, and does not name the leader to them', () => {
    for (const client of [new Client(false), new Client(true, { isTokenAuthenticated: true })]) {
      expectNothingNew(client.ask('Fetch', 17, fetchOf(OWN)), EPOCH);
      expect(client.ask('BrokerHeartbeat', 1, heartbeatOf(NODE))?.errorCode).toBe(NOT_CONTROLLER);
      expect(client.refusals[0]).toContain("is not from this node's principal");
    }
    expect(arrived).toEqual([]);
  });

  test("offers only the leader's versions, and disconnects a broker that uses another", () => {
    const older = KAFKA_APIS.map((range) => (range.apiKey === APIS.Fetch.key ? { ...range, maxVersion: 17 } : range));
    peer = { program: 'kafka', apiKeys: older.filter(({ apiKey }) => apiKey !== 52 && apiKey !== 81) };
    expect(new Client().ask('Fetch', 18, fetchOf(OWN))).toBeNull();
    expect(arrived).toEqual([]);
    const offered = new Map(
      new Client().ask('ApiVersions', 4, SOFTWARE)?.apiKeys.map((each) => [each.apiKey, each.maxVersion]),
    );
    expect([APIS.Fetch.key, 52, 70, 81].map((key) => offered.get(key))).toEqual([17, 2, undefined, undefined]);
  });

  test('moves a fetch to the new leader when the old one is silent, and ignores its late response', () => {
    const response = new Client().begin('Fetch', 17, fetchOf(OWN));
    follower.leaderId = 3;
    clock.advance(25);
    expect([arrived.map(({ host }) => host), openLines]).toEqual([['node-2', 'node-3'], 1]);
    arrived[0]?.respond({ frame: encodeResponse('Fetch', 17, 9, fetchResponse(2)) });
    respond(
      'Fetch',
      fetchResponse(3, { errorCode: FENCED_LEADER_EPOCH, currentLeader: { leaderId: 3, leaderEpoch: 8 } }),
    );
    expect(response()?.responses[0]?.partitions[0]?.currentLeader).toEqual({ leaderId: ALIAS, leaderEpoch: 8 });
  });

  test('waits a moment for a leader, and does not send a heartbeat twice', () => {
    follower.leaderId = null;
    const response = new Client().begin('BrokerHeartbeat', 1, heartbeatOf(NODE));
    clock.advance(200);
    follower.leaderId = 3;
    clock.advance(25);
    arrived[0]?.respond({ failure: 'silent', message: 'broken' });
    expect([response()?.errorCode, arrived.length]).toEqual([NOT_CONTROLLER, 1]);
  });

  test.each<typeof peer>([
    { program: 'quorate', apiKeys: KAFKA_APIS },
    { program: 'standIn', apiKeys: KAFKA_APIS },
    { failure: 'closed', message: 'closed' },
    { failure: 'rejected', message: 'the authentication failed' },
  ])('sends nothing if Kafka cannot be reached at the address of the leader (%#)', (found) => {
    peer = found;
    const client = new Client();
    expectNothingNew(client.ask('Fetch', 17, fetchOf({ id: NODE, epoch: 3 })), 3);
    expect([arrived, openLines, clock.nowMs < 1_000]).toEqual([[], 0, true]);
    expect(client.refusals.some((why) => why.includes('the authentication failed'))).toBe(
      'failure' in found && found.failure === 'rejected',
    );
  });

  test.each<[string, ResponseFields<'Fetch'>]>([
    [
      'a candidate',
      fetchResponse(-1, { errorCode: FENCED_LEADER_EPOCH, currentLeader: { leaderId: -1, leaderEpoch: 99 } }),
    ],
    [
      "a follower of Quorate's leader",
      fetchResponse(3, { errorCode: FENCED_LEADER_EPOCH, currentLeader: { leaderId: 3, leaderEpoch: 2_008 } }),
    ],
    ['a leader that has resigned', fetchResponse(2, { errorCode: NOT_LEADER_OR_FOLLOWER })],
    ['a leader that denies access', { errorCode: ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED, responses: [] }],
  ])('keeps the response of %s from the broker', (_who, fields) => {
    const response = new Client().begin('Fetch', 17, fetchOf({ id: NODE, epoch: 3 }));
    respond('Fetch', fields);
    follower.leaderId = null;
    expectNothingNew(response(), 3);
  });

  test('responds once to each request and keeps no connection, whatever happens meanwhile', async () => {
    const anyStep = fc.oneof(
      fc.constantFrom('respond', 'fail', 'garbage'),
      fc.constantFrom(null, 2, 3),
      fc.integer({ min: 10, max: 300 }),
    );
    await fc.assert(
      fc.property(fc.array(anyStep), (steps) => {
        [arrived, follower.leaderId] = [[], 2];
        const client = new Client();
        const response = client.begin('Fetch', 17, fetchOf(OWN));
        for (const step of steps) {
          const garbage = { frame: Uint8Array.of(0, 0, 0, 9, 1) };
          const valid = { frame: encodeResponse('Fetch', 17, 9, fetchResponse(2)) };
          if (typeof step === 'string')
            arrived
              .shift()
              ?.respond(step === 'fail' ? { failure: 'silent', message: '' } : step === 'garbage' ? garbage : valid);
          else if (step === null || step < 10) follower.leaderId = step;
          else clock.advance(step);
          expect(openLines).toBeLessThanOrEqual(1);
        }
        follower.leaderId = null;
        clock.advance(2_000);
        expect([-1, ALIAS]).toContain(response()?.responses[0]?.partitions[0]?.currentLeader.leaderId);
        client.interceptor.close();
        expect(openLines).toBe(0);
      }),
    );
  });
});
