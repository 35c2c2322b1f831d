/** What the last controller of a quorum says to the stopping broker of its own node. */
import { beforeEach, expect, test } from 'vitest';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { idForBroker } from '../../../src/net/kafka/log/control-records.ts';
import type { ApiName, RequestFields, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import type { Caller } from '../../../src/server/access/caller.ts';
import { leaderlessStop } from '../../../src/server/kafka/leaderless-stop.ts';
import type { Interceptor } from '../../../src/server/kafka/serving.ts';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { ownNode } from './own-node.ts';
import { fetchOf } from './quorum-requests.ts';
import { ServedConnection } from './served-connection.ts';

const { NONE, FENCED_LEADER_EPOCH, NOT_CONTROLLER, CLUSTER_AUTHORIZATION_FAILED } = ERROR_NUMBERS;
const NODE = 3;
const OWN_ID = idForBroker(NODE, NODE);

let cluster: SmallCluster;
let interceptor: Interceptor;
let mayStopAlone: boolean;
let epoch: number;

beforeEach(() => {
  cluster = new SmallCluster([1, 2, 3], []);
  cluster.until('a leader', () => cluster.leader !== null);
  cluster.settled();
  for (const id of [1, 2]) cluster.kill(id);
  cluster.advance(10_000);
  epoch = cluster.driver(NODE).status().epoch;
  mayStopAlone = true;
  const endpoints = [{ name: 'QUORATE', host: 'kafka-3', port: 9093 }];
  interceptor = leaderlessStop({ nodeId: NODE, endpoints, mayStopAlone: () => mayStopAlone });
});

function ask<A extends ApiName>(
  api: A,
  version: number,
  fields: RequestFields<A>,
  caller: Caller | null,
): ResponseBody<A> {
  const to = new ServedConnection(cluster.driver(NODE), cluster.turns, '4.4.0', ownNode(), 1_000, {
    caller,
    interceptor,
  });
  const frames: (Uint8Array | null)[] = [];
  to.send(encodeRequest(api, version, 1, null, fields), (frame) => frames.push(frame));
  cluster.until(`a response to ${api}`, () => frames.length > 0);
  return decodeResponse(api, version, frames[0] ?? new Uint8Array()).body;
}

function fetched(id: number, knownEpoch: number, caller: Caller | null = null) {
  const { responses, nodeEndpoints } = ask('Fetch', 17, fetchOf({ id, epoch: knownEpoch }), caller);
  return { ...responses[0]?.partitions[0], nodeEndpoints };
}

function heartbeat(brokerId: number, wantShutDown: boolean, caller: Caller | null = null): [number, boolean] {
  const fields = { brokerId, brokerEpoch: 5, currentMetadataOffset: 100, wantFence: false, wantShutDown };
  const { errorCode, shouldShutDown } = ask('BrokerHeartbeat', 1, fields, caller);
  return [errorCode, shouldShutDown];
}

test('names itself as the leader of a much later epoch, sends no records, and permits the stop', () => {
  const currentLeader = { leaderId: OWN_ID, leaderEpoch: epoch + 100 };
  const nodeEndpoints = [{ nodeId: OWN_ID, host: 'kafka-3', port: 9093 }];
  expect(fetched(NODE, epoch)).toMatchObject({ errorCode: FENCED_LEADER_EPOCH, currentLeader, nodeEndpoints });
  const next = fetched(NODE, currentLeader.leaderEpoch);
  expect(next).toMatchObject({ errorCode: NONE, currentLeader, highWatermark: -1 });
  expect(next.records).toHaveLength(0);
  expect(heartbeat(NODE, true)).toEqual([NONE, true]);
  expect(cluster.driver(NODE).status().epoch).toBe(epoch);
});

test('responds as usual while the broker may still find a leader', () => {
  mayStopAlone = false;
  expect(fetched(NODE, epoch).currentLeader?.leaderEpoch).toBe(epoch);
  expect(heartbeat(NODE, true)).toEqual([NOT_CONTROLLER, false]);
});

test('responds as usual to other brokers, and to a broker that does not want to stop', () => {
  expect(fetched(101, epoch).currentLeader?.leaderEpoch).toBe(epoch);
  expect(heartbeat(101, true)).toEqual([NOT_CONTROLLER, false]);
  expect(heartbeat(NODE, false)).toEqual([NOT_CONTROLLER, false]);
});

test("does not take a client that may only read for the node's broker", () => {
  const roles = { controller: [], broker: [], admin: [], readOnly: ['User:bob'] };
  const authorizer = new Authorizer({ roles, principalRules: [], superUsers: [] }, () => {});
  const bob = authorizer.callerOf({ peer: '127.0.0.1:1', certificate: null, certificateProblem: null, user: 'bob' });
  expect(fetched(NODE, epoch, bob).currentLeader?.leaderEpoch).toBe(epoch);
  expect(heartbeat(NODE, true, bob)).toEqual([CLUSTER_AUTHORIZATION_FAILED, false]);
});
