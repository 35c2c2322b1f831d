/** What Quorate's controllers say to the controllers and brokers of the quorum that they have taken over. */
import { beforeEach, describe, expect, test } from 'vitest';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { epoch as asEpoch, MAX_EPOCH } from '../../../src/base/ids.ts';
import { EPOCH_MARGIN } from '../../../src/engine/storage/base-snapshot.ts';
import { programOf } from '../../../src/net/kafka/peer-program.ts';
import type { ApiName, RequestFields, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { decodeResponse, encodeRequest } from '../../../src/net/kafka/wire/frames.ts';
import { Authorizer } from '../../../src/server/access/authorizer.ts';
import type { Caller } from '../../../src/server/access/caller.ts';
import { SmallCluster } from '../../engine/driver/small-cluster.ts';
import { ownNode } from './own-node.ts';
import { epochOf, fetchOf, fetchSnapshotOf, voteOf } from './quorum-requests.ts';
import { ServedConnection } from './served-connection.ts';

const { FENCED_LEADER_EPOCH, NOT_LEADER_OR_FOLLOWER } = ERROR_NUMBERS;
const BROKER = 101;

let cluster: SmallCluster;
/** The controllers of Kafka that were reported. */
let reported: number[];

beforeEach(() => {
  cluster = new SmallCluster([1, 2, 3], []);
  reported = [];
  cluster.until('a leader', () => cluster.leader !== null);
  cluster.settled();
});

const leader = (): number => cluster.leader ?? 0;
const follower = (): number => (leader() % 3) + 1;
const epochNow = (): number => Math.max(...[...cluster.nodes.values()].map(({ driver }) => driver.status().epoch));

function connect(node: number, caller: Caller | null = null): ServedConnection {
  const driver = cluster.driver(node);
  return new ServedConnection(driver, cluster.turns, '4.4.0', ownNode(), 1_000, {
    caller,
    noteEpoch: (seen) => driver.noteEpoch(seen),
    noteKafkaController: (id) => reported.push(id),
  });
}

/** null: the connection was closed. */
function ask<A extends ApiName>(
  to: ServedConnection,
  api: A,
  version: number,
  fields: RequestFields<A>,
): ResponseBody<A> | null {
  const frames: (Uint8Array | null)[] = [];
  to.send(encodeRequest(api, version, 1, null, fields), (frame) => frames.push(frame));
  cluster.until(`a response to ${api}`, () => frames.length > 0);
  const [frame = null] = frames;
  return frame && decodeResponse(api, version, frame).body;
}

function fetched(to: ServedConnection, ...request: Parameters<typeof fetchOf>) {
  return ask(to, 'Fetch', 17, fetchOf(...request))?.responses[0]?.partitions[0];
}

/** A client with the role `readOnly`. */
function reader(): Caller {
  const roles = { controller: [], broker: [], admin: [], readOnly: ['User:bob'] };
  const authorizer = new Authorizer({ roles, principalRules: [], superUsers: [] }, () => {});
  return authorizer.callerOf({ peer: '10.0.0.1:1', certificate: null, certificateProblem: null, user: 'bob' });
}

/** Repeats a request for 15 seconds, which is longer than a leader ignores a higher epoch. */
function repeat(send: () => void): void {
  for (const endMs = cluster.nowMs + 15_000; cluster.nowMs < endMs; cluster.advance(300)) send();
}

function skipEpochsOfMigration(): void {
  const [driver, id] = [cluster.driver(leader()), follower()];
  repeat(() => driver.noteEpoch({ id, epoch: asEpoch(EPOCH_MARGIN), isLeftOver: true }));
  cluster.until('a leader', () => cluster.leader !== null);
}

/** Leaves one node that has not had a leader since its start. */
function loneNode(): number {
  const node = leader();
  for (const id of [1, 2, 3]) if (id !== node) cluster.kill(id);
  cluster.restart(node);
  cluster.advance(1_000);
  return node;
}

describe('a controller of Kafka that is left over', () => {
  test('learns the leader, its epoch and its address from each voter, and gets no vote', () => {
    const before = { leaderId: leader(), leaderEpoch: epochNow() };
    const sender = { id: follower(), epoch: 0 };
    for (const node of [1, 2, 3]) {
      const to = connect(node);
      const vote = ask(to, 'Vote', 2, voteOf(sender));
      expect(vote?.topics[0]?.partitions[0]?.voteGranted).toBe(false);
      const epochs = (['BeginQuorumEpoch', 'EndQuorumEpoch'] as const).map((api) => ask(to, api, 1, epochOf(sender)));
      for (const response of [vote, ...epochs]) {
        expect(response).toMatchObject({
          errorCode: 0,
          topics: [{ partitions: [{ errorCode: FENCED_LEADER_EPOCH, ...before }] }],
          nodeEndpoints: [{ nodeId: before.leaderId, host: 'localhost', port: before.leaderId }],
        });
      }
    }
    expect(new Set(reported)).toEqual(new Set([sender.id]));
    expect({ leaderId: leader(), leaderEpoch: epochNow() }).toEqual(before);
  });

  test("can tell Quorate's controller from Kafka's, and finds the requests of an election listed", () => {
    const versions = ask(connect(1), 'ApiVersions', 4, { clientSoftwareName: 'a', clientSoftwareVersion: '1' });
    expect(versions && programOf(versions)).toBe('quorate');
    expect(versions?.apiKeys.map(({ apiKey }) => apiKey)).toEqual(expect.arrayContaining([52, 53, 54]));
  });

  test("is not counted for a commit when it fetches with a voter's id", () => {
    const [node, id, epoch] = [leader(), follower(), epochNow()];
    for (const other of [1, 2, 3]) if (other !== node) cluster.kill(other);
    const driver = cluster.driver(node);
    const { highWatermark } = driver.status();
    const update = { feature: 'quorate.version', maxVersionLevel: 1, upgradeType: 'UPGRADE' } as const;
    driver.submit({ kind: 'UpdateFeatures', updates: [update], validateOnly: false }, () => {});
    cluster.advance(10);
    const { logEndOffset } = driver.status();
    expect(logEndOffset).toBeGreaterThan(highWatermark ?? 0);
    fetched(connect(node), { id, epoch }, logEndOffset, epoch);
    expect(driver.status().highWatermark).toBe(highWatermark);
  });

  test('is overtaken when it keeps asking for votes in a higher epoch', () => {
    skipEpochsOfMigration();
    const sender = { id: follower(), epoch: epochNow() + 50 };
    const to = connect(leader());
    ask(to, 'Vote', 1, voteOf(sender, 1));
    expect(epochNow()).toBeLessThan(sender.epoch);
    repeat(() => ask(to, 'Vote', 1, voteOf(sender, 1)));
    cluster.until('a leader', () => cluster.leader !== null);
    expect(ask(to, 'Vote', 1, voteOf(sender, 1))?.topics[0]?.partitions[0]?.leaderEpoch).toBeGreaterThan(sender.epoch);
  });

  test('changes nothing if it was started on an export, or does not know the cluster id', () => {
    skipEpochsOfMigration();
    const [before, to] = [epochNow(), connect(leader())];
    const sender = { id: follower(), epoch: before + EPOCH_MARGIN };
    repeat(() => {
      ask(to, 'Vote', 1, voteOf(sender, before));
      ask(to, 'BeginQuorumEpoch', 1, epochOf(sender));
      ask(to, 'Vote', 1, { ...voteOf(sender, 1), clusterId: null });
    });
    expect(epochNow()).toBe(before);
  });

  test('changes nothing with another cluster id, without the right, or with an impossible epoch', () => {
    const [before, to, unauthorized] = [epochNow(), connect(leader()), connect(leader(), reader())];
    const sender = { id: follower(), epoch: before + 50 };
    repeat(() => {
      const foreign = ask(to, 'Vote', 1, voteOf({ ...sender, clusterId: 'another' }));
      expect(foreign).toMatchObject({ errorCode: ERROR_NUMBERS.INCONSISTENT_CLUSTER_ID, topics: [] });
      const refused = ask(unauthorized, 'BeginQuorumEpoch', 1, epochOf(sender));
      expect(refused).toMatchObject({ errorCode: ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED, topics: [] });
      expect(ask(to, 'Vote', 1, voteOf({ ...sender, epoch: -1 }))?.errorCode).toBe(ERROR_NUMBERS.INVALID_REQUEST);
      expect(ask(to, 'EndQuorumEpoch', 1, { topics: [] })?.errorCode).toBe(ERROR_NUMBERS.INVALID_REQUEST);
    });
    expect(reported).toEqual([]);
    repeat(() => ask(to, 'Vote', 1, voteOf({ ...sender, epoch: MAX_EPOCH })));
    expect(epochNow()).toBe(before);
  });
});

test('a broker that stays in a higher epoch is reported with the cure, and changes no role', () => {
  const [node, before] = [leader(), epochNow()];
  const to = connect(node);
  repeat(() => fetched(to, { id: BROKER, epoch: before + 50 }, 1, before));
  expect(epochNow()).toBe(before);
  expect(cluster.nodes.get(node)?.events.filter(({ event }) => event === 'stranger-refused')).toMatchObject([
    { detail: { id: BROKER, why: expect.stringContaining('delete the file quorum-state') } },
  ]);
});

test('a broker with another history gets an error that leaves its copy of the metadata alone', () => {
  const driver = cluster.driver(leader());
  const to = new ServedConnection(driver, cluster.turns, '4.4.0', ownNode(), 1_000, {
    checkPosition: (fetch) => driver.losses.checkKafkaFetch(fetch),
  });
  expect(fetched(to, { id: BROKER, epoch: epochNow() }, 900, epochNow())).toMatchObject({
    errorCode: 1,
    highWatermark: -1,
    currentLeader: { leaderId: -1, leaderEpoch: epochNow() },
  });
  expect(driver.status().active).toBe(true);
});

describe('a controller that has not had a leader', () => {
  test('keeps its epoch from brokers', () => {
    const to = connect(loneNode());
    expect(epochNow()).toBeGreaterThan(0);
    const nothingNew = { leaderId: -1, leaderEpoch: 0 };
    const sender = { id: BROKER, epoch: 0 };
    expect(fetched(to, sender)).toMatchObject({ errorCode: NOT_LEADER_OR_FOLLOWER, currentLeader: nothingNew });
    expect(ask(to, 'FetchSnapshot', 1, fetchSnapshotOf(sender))?.topics[0]?.partitions[0]?.currentLeader).toEqual(
      nothingNew,
    );
  });

  test("closes the connection of Kafka's controllers, and does not report them", () => {
    const to = connect(loneNode());
    expect(ask(to, 'Vote', 2, voteOf({ id: 9, epoch: 0 }))).toBeNull();
    expect(ask(to, 'BeginQuorumEpoch', 1, epochOf({ id: 9, epoch: 0 }))).toBeNull();
    expect(ask(to, 'EndQuorumEpoch', 1, epochOf({ id: 9, epoch: 0 }))).toBeNull();
    expect(reported).toEqual([]);
  });
});

test('a leader that has lost its majority sends its own brokers on to its new epoch', () => {
  const [node, epoch] = [leader(), epochNow()];
  const to = connect(node);
  fetched(to, { id: BROKER, epoch });
  for (const other of [1, 2, 3]) if (other !== node) cluster.kill(other);
  cluster.until('no leader', () => cluster.driver(node).status().leader === null);
  expect(fetched(to, { id: BROKER, epoch: 0 })?.currentLeader).toEqual({ leaderId: -1, leaderEpoch: epochNow() });
});

test('a fetch that waits gets no high watermark from a node that has stopped leading meanwhile', () => {
  const node = leader();
  const { epoch, stableOffset } = cluster.driver(node).status();
  for (const other of [1, 2, 3]) if (other !== node) cluster.kill(other);
  const request = { ...fetchOf({ id: BROKER, epoch }, stableOffset, epoch), maxWaitMs: 10_000 };
  const partition = ask(connect(node), 'Fetch', 17, request)?.responses[0]?.partitions[0];
  expect(partition).toMatchObject({ errorCode: FENCED_LEADER_EPOCH, highWatermark: -1 });
});

test('a broker learns of no leader whose endpoint is not known', () => {
  const driver = cluster.driver(follower());
  const status = driver.status();
  driver.status = () => ({ ...status, leader: status.leader && { ...status.leader, endpoints: [] } });
  const named = fetched(connect(follower()), { id: BROKER, epoch: 0 })?.currentLeader;
  expect(named).toEqual({ leaderId: -1, leaderEpoch: status.epoch });
});

test('a broker gets a high watermark only when its position is known to be in the log', () => {
  const { epoch, stableOffset } = cluster.driver(leader()).status();
  const highWatermarkAt = (offset: number, lastEpoch: number): number | undefined =>
    fetched(connect(leader()), { id: BROKER, epoch }, offset, lastEpoch)?.highWatermark;
  expect(highWatermarkAt(stableOffset, epoch)).toBe(stableOffset);
  // These end with records that other controllers have sent, and may never have committed.
  expect(highWatermarkAt(stableOffset + 1_000, epoch - 1)).toBe(-1);
  expect(highWatermarkAt(cluster.driver(leader()).status().stableOffset, epoch - 1)).toBe(-1);
});
