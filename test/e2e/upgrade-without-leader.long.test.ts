/**
 * Release 0.6.0 takes a partition's leader away to protect messages with acks=1. An upgrade at such a moment must give
 * it a leader again. This test plays the brokers, and the nodes of that release.
 */
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { QuorateError, succeeded } from '../../src/base/error.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { NO_LEADER } from '../../src/metadata/records.ts';
import type { BrokerDescription, ReportNodeCommand, ReportNodeReply } from '../../src/schema/commands/commands.ts';
import { heartbeatCommand } from '../fixtures/records.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';
import { type Cluster, STEADY_LEADER } from './cluster.ts';
import { buildRelease, RELEASE_0_6_0 } from './last-release.ts';
import { HAS_SEEN_ALL, PAPER_YAML, registerKafkaBrokers } from './paper-broker.ts';
import { QUORATE } from './program.ts';
import { hasCaughtUp, startCluster } from './start-cluster.ts';
import { pause, until } from './until.ts';

const TOPIC = 'orders';
const REPLICAS = [103, 101, 102];
const [FIRST, SECOND] = [103, 101];
/** Release 0.6.0 ends a pause by itself after this time. */
const PAUSE_MS = 1_000;

const dir = scratchForAllTests();
let released: string;
beforeAll(async () => {
  released = await buildRelease(dir, RELEASE_0_6_0);
}, 400_000);

async function partitionAt(admin: AdminClient) {
  const [topic] = (await admin.describeTopics()).topics.map(succeeded);
  const [partition] = topic?.partitions ?? [];
  if (partition === undefined) throw new Error(`there is no topic ${TOPIC}`);
  return partition;
}

/** Sends the heartbeats and reports, and obeys the replies. The first broker has messages that the others lack. */
class OldNodes {
  isDiskHung = false;
  readonly #admin: AdminClient;
  readonly #replies = new Map<number, ReportNodeReply>();
  #isOver = false;

  constructor(admin: AdminClient) {
    this.#admin = admin;
  }

  /** Goes on until the end of the test. */
  async start(brokers: readonly BrokerDescription[]): Promise<void> {
    const step = (): Promise<unknown> => Promise.all(brokers.map((broker) => this.#step(broker)));
    await step();
    const running = (async () => {
      for (; !this.#isOver; await pause(50)) await step();
    })();
    onTestFinished(() => {
      this.#isOver = true;
      return running;
    });
  }

  async #step({ brokerId, brokerEpoch }: BrokerDescription): Promise<void> {
    try {
      this.#replies.set(brokerId, await this.#admin.execute(await this.#report(brokerId)));
      await this.#admin.execute(heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset: HAS_SEEN_ALL }));
    } catch (thrown) {
      // The active controller has changed, and the next step repeats both.
      if (!(thrown instanceof QuorateError) || thrown.code !== 'OUTCOME_UNKNOWN') throw thrown;
    }
  }

  async #report(nodeId: number): Promise<ReportNodeCommand> {
    const { lockOutEpoch, readEnds, saveTails, needsReading } = this.#replies.get(nodeId) ?? {};
    const endOffset = nodeId === FIRST ? 20 : 10;
    const end = { topic: TOPIC, partition: 0, endOffset, endEpoch: 0, plainEndOffset: endOffset, plainEpoch: 0 };
    // The brokers are slow to apply a pause, so it lasts for as long as it may.
    const isLate = readEnds?.afterOffset !== undefined && (await partitionAt(this.#admin)).leader === NO_LEADER;
    const waitingMs = nodeId === FIRST && this.isDiskHung ? 5_000 : 0;
    return {
      ...{ kind: 'ReportNode', nodeId, hasBroker: true, isOverloaded: false, canLockOut: true, canAwaitMetadata: true },
      disks: [{ path: '/data', operation: 'APPEND', waitingMs, slowForMs: 0 }],
      brokers: [],
      ...(needsReading === true && { idempotentTopics: [], transactionalTopics: [] }),
      ...(lockOutEpoch !== undefined && { lockOutId: 1 }),
      ...(readEnds !== undefined && !isLate && { logEnds: { orderId: readEnds.orderId, ends: [end] } }),
      savedOrderId: saveTails?.orderId,
    };
  }
}

async function startReleased(): Promise<{ running: Cluster; admin: AdminClient; nodes: OldNodes }> {
  const yaml = `${PAPER_YAML}${STEADY_LEADER}  leaderImbalanceCheckIntervalMs: 1000\n`;
  const { running, admin } = await startCluster({ program: released, yaml });
  const nodes = new OldNodes(running.admin());
  await nodes.start(await registerKafkaBrokers(admin, running.clusterId));
  await admin.createTopic({ name: TOPIC, assignments: [{ partition: 0, replicas: REPLICAS }] });
  return { running, admin, nodes };
}

async function upgrade(running: Cluster, admin: AdminClient, id: number): Promise<void> {
  await running.kill(id, 'SIGTERM');
  running.start(id, QUORATE);
  // Without a new record, the controller would seem to have caught up before it has started.
  const configs = [{ name: 'retention.ms', operation: 'SET', value: `${Date.now()}` }] as const;
  await until(async () => {
    await admin.incrementalAlterConfigs([{ resourceType: 'TOPIC', resourceName: TOPIC, configs }]);
    return true;
  }, 'a write');
  await until(() => hasCaughtUp(admin, id), `controller ${id} to catch up`);
}

test('a partition that waits for a hung broker gets a leader in a rolling upgrade', async () => {
  const { running, admin, nodes } = await startReleased();
  nodes.isDiskHung = true;
  await until(async () => (await partitionAt(admin)).leader === NO_LEADER, 'the partition to wait');
  const active = await running.activeController(admin);
  for (const id of running.ids) if (id !== active) await upgrade(running, admin, id);
  // If the host stalls, the reports expire, and the broker leads again for a moment.
  await until(async () => (await partitionAt(admin)).leader === NO_LEADER, 'the partition to go on waiting');
  await upgrade(running, admin, active);
  await until(
    async () => (await partitionAt(admin)).leader === SECOND,
    'a follower to lead while the disk still hangs',
  );
});

test('a partition that is paused for the return of its leadership gets a leader from the next release', async () => {
  const { running, admin } = await startReleased();
  const partitions = [{ partition: 0, replicas: [SECOND, FIRST, 102] }];
  await admin.alterPartitionReassignments([{ name: TOPIC, partitions }]);
  let ledMs = Number.NEGATIVE_INFINITY;
  await until(async () => {
    const askedMs = performance.now();
    if ((await partitionAt(admin)).leader !== NO_LEADER) ledMs = askedMs;
    // A pause that may be nearly over is left alone. The controller tries again.
    return ledMs < askedMs && performance.now() - ledMs < PAUSE_MS / 2;
  }, 'a pause to begin');
  // Only a loss of the quorum makes a pause last. The third controller stands still until the others are upgraded.
  const [last = 0, ...others] = running.ids;
  running.signal(last, 'SIGSTOP');
  await Promise.all(others.map((id) => running.kill(id)));
  for (const id of others) running.start(id, QUORATE);
  const upgraded = running.admin();
  await until(async () => (await partitionAt(upgraded)).leader !== NO_LEADER, 'the end of the pause');
  running.signal(last, 'SIGCONT');
  await until(() => hasCaughtUp(upgraded, last), 'the old controller to catch up');
  await upgrade(running, upgraded, last);
  await until(async () => (await partitionAt(upgraded)).leader === SECOND, 'the preferred replica to lead');
  expect((await partitionAt(upgraded)).isr.toSorted()).toEqual(REPLICAS.toSorted());
});
