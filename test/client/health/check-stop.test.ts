/** What `checkStop` must not count on. Three combined nodes hold a topic that needs two replicas, and node 1 stops. */
import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { checkStop } from '../../../src/client/health/check-stop.ts';
import type { StopCheckPorts } from '../../../src/client/health/observe-nodes.ts';
import type { StopVerdict } from '../../../src/client/health/stop-verdict.ts';
import type { QuorumDescription, ReplicaDescription } from '../../../src/schema/descriptions.ts';
import { QUORUM } from '../../cli/fake-admin.ts';
import { KafkaWorld } from '../../cli/kafka-world.ts';
import { createTopic, WorldAdmin } from '../../cli/world-admin.ts';
import { heartbeat } from '../../controller/requests.ts';

const NOW_MS = 1_700_000_000_000;
const LOG_END = 120;
const COMMITTED = 118;
const SILENT_MS = 5_000;

/** Node 2 leads, and the others have just caught up, unless `third` says otherwise. */
function quorumWith(third: Partial<ReplicaDescription> = {}): QuorumDescription {
  const inStep = { logEndOffset: offset(LOG_END), lastFetchTimestampMs: NOW_MS, lastCaughtUpTimestampMs: NOW_MS };
  const voters = QUORUM.voters.map((voter) => ({ ...voter, ...inStep, ...(voter.id === 3 && third) }));
  return { ...QUORUM, highWatermark: offset(COMMITTED), voters, observers: [] };
}

class Check implements StopCheckPorts {
  readonly world = new KafkaWorld().world;
  readonly admin = new WorldAdmin(this.world);
  requestMinimums: StopCheckPorts['requestMinimums'] = async (brokers) => brokers.map(({ brokerId }) => [brokerId, 2]);
  isBrokerServing: StopCheckPorts['isBrokerServing'] = async () => true;
  pause: StopCheckPorts['pause'] = async () => {};

  constructor(quorum: QuorumDescription = quorumWith()) {
    createTopic(this.world, 'orders', [[1, 2, 3]]);
    this.admin.describeQuorum = async () => quorum;
  }

  /** Only these brokers go on with their heartbeats. */
  pass(ms: number, beating: readonly number[]): void {
    this.world.nowMs += ms;
    for (const brokerId of beating) this.world.run(heartbeat(this.world, brokerId));
  }

  run(): Promise<StopVerdict> {
    return checkStop(this, [1]);
  }
}

const WITHOUT_BROKER_3 = {
  okToStop: false,
  problems: [{ code: 'under-min-isr-partitions' }],
  remarks: [expect.stringContaining('broker 3')],
};

test('counts on a voter only if it has all that was committed when the check began', async () => {
  const endingAt = (end: number): Check => new Check(quorumWith({ logEndOffset: offset(end) }));
  expect(await endingAt(COMMITTED).run()).toMatchObject({ okToStop: true });
  expect(await endingAt(COMMITTED - 1).run()).toMatchObject({ okToStop: false, voters: { remaining: [2] } });
});

test('gives a voter the time to catch up', async () => {
  const check = new Check(quorumWith({ logEndOffset: offset(COMMITTED - 1) }));
  check.pause = async () => {
    check.admin.describeQuorum = async () => quorumWith();
  };
  expect(await check.run()).toMatchObject({ okToStop: true });
});

test('does not wait for a voter that is silent already', async () => {
  const check = new Check(quorumWith({ lastFetchTimestampMs: NOW_MS - SILENT_MS }));
  check.pause = () => Promise.reject(new Error('no voter is waited for'));
  expect(await check.run()).toMatchObject({ okToStop: false, voters: { remaining: [2] } });
});

test('does not count on a voter that fetches once and then falls silent during the check', async () => {
  const check = new Check();
  check.requestMinimums = async () => {
    const voters = quorumWith().voters.map((voter) =>
      voter.id === 3 ? voter : { ...voter, lastFetchTimestampMs: NOW_MS + SILENT_MS },
    );
    check.admin.describeQuorum = async () => ({ ...quorumWith(), voters });
    return [];
  };
  expect(await check.run()).toMatchObject({ okToStop: false, voters: { remaining: [2] } });
});

test('does not count on a voter whose broker is shutting down', async () => {
  const check = new Check();
  createTopic(check.world, 'led-by-3', [[3, 2]]);
  check.world.run(heartbeat(check.world, 3, { wantShutDown: true }));
  expect(check.world.state.brokers.get(3)).toMatchObject({ fenced: false, inControlledShutdown: true });
  expect(await check.run()).toMatchObject({ okToStop: false, voters: { remaining: [2] } });
});

test('gives no verdict if the leader changes during the check', async () => {
  const check = new Check();
  let leaderEpoch = 7;
  check.admin.describeQuorum = async () => ({ ...quorumWith(), leaderEpoch: epoch(leaderEpoch++) });
  await expect(check.run()).rejects.toMatchObject({ code: 'NOT_CONTROLLER' });
});

test('does not count on a broker that falls silent during the check', async () => {
  const check = new Check();
  const { requestMinimums } = check;
  check.requestMinimums = (brokers) => {
    check.pass(SILENT_MS, [1, 2]);
    return requestMinimums(brokers);
  };
  expect(await check.run()).toMatchObject(WITHOUT_BROKER_3);
});

test('does not count on a broker that a new active controller has not heard from', async () => {
  const check = afterFailOver();
  check.pass(0, [1, 2]);
  expect(await check.run()).toMatchObject(WITHOUT_BROKER_3);
});

function afterFailOver(): Check {
  const check = new Check();
  check.world.controller.deactivate();
  check.world.activate();
  return check;
}

test("waits for the brokers' first heartbeats at a new active controller", async () => {
  const check = afterFailOver();
  const heardAtMs = check.world.nowMs + 2_000;
  check.pause = async (ms) => check.pass(ms, check.world.nowMs < heardAtMs ? [] : [2, 3]);
  expect(await check.run()).toMatchObject({ okToStop: true, remarks: [] });
});

test('does not count on a voter that dies during the wait for heartbeats', async () => {
  const check = afterFailOver();
  check.pause = async (ms) => {
    check.pass(ms, [2, 3]);
    const voters = quorumWith().voters.map((voter) =>
      voter.id === 3 ? voter : { ...voter, lastFetchTimestampMs: NOW_MS + 250 },
    );
    check.admin.describeQuorum = async () => ({ ...quorumWith(), voters });
  };
  expect(await check.run()).toMatchObject({ okToStop: false, voters: { remaining: [2] } });
});

test('uses the highest min.insync.replicas of the brokers that stay, because any of them may lead', async () => {
  const check = new Check();
  check.requestMinimums = async (brokers) => brokers.map(({ brokerId }) => [brokerId, brokerId]);
  expect(await check.run()).toMatchObject({ okToStop: false, topics: [{ minInsyncReplicas: 3 }] });
});

test("checks brokers by their fetches while Kafka's controllers lead, which report no heartbeats", async () => {
  const fetching = new Check({ ...quorumWith(), ledByKafka: true });
  fetching.pass(SILENT_MS, []);
  expect(await fetching.run()).toMatchObject({ okToStop: true });
  const silent = new Check({ ...quorumWith({ lastFetchTimestampMs: NOW_MS - SILENT_MS }), ledByKafka: true });
  expect((await silent.run()).remarks).toEqual(WITHOUT_BROKER_3.remarks);
});

test("does not count on a broker that does not respond, although its node fetches from Kafka's leader", async () => {
  const check = new Check({ ...quorumWith(), ledByKafka: true });
  check.isBrokerServing = async ({ brokerId }) => brokerId !== 3;
  expect(await check.run()).toMatchObject(WITHOUT_BROKER_3);
});
