/** Controllers of the last release and of the working tree in one cluster, during an upgrade and on the way back. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { isFailure, QuorateError } from '../../src/base/error.ts';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { heartbeatCommand } from '../fixtures/records.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';
import { type Cluster, STEADY_LEADER } from './cluster.ts';
import { eventsOf } from './diagnostics.ts';
import { buildLastRelease } from './last-release.ts';
import { createTopic } from './paper-broker.ts';
import { QUORATE } from './program.ts';
import { startCluster } from './start-cluster.ts';
import { pause, until } from './until.ts';

const PARTITIONS = 24;
const BROKER = 1003;
const MOVED_TO = [1002, 1001];
/** Every controller logs a hash of its state at the same offsets. Snapshots are frequent, so that restarts load one. */
const YAML = `${STEADY_LEADER}log: { level: debug, stateHashIntervalRecords: 1024, snapshotIntervalRecords: 2000 }\n`;

const dir = scratchForAllTests();
let released: string;
beforeAll(async () => {
  released = await buildLastRelease(dir);
}, 400_000);

test('two releases have the same state under a leader of each, and an upgrade loses no acknowledged write', async () => {
  const { running, admin } = await startCluster({ program: released, brokers: 3, yaml: YAML });
  // The leader of the last release may not know every query of this one.
  expect(await running.quorate('cluster', 'health', '--wait', '60', '-c', running.config)).toMatch(/Healthy: +yes/);
  const writer = new Writer(running.admin());
  onTestFinished(() => writer.abandon());

  const restart = async (id: number, program: string): Promise<void> => {
    await running.kill(id, 'SIGTERM');
    running.start(id, program);
  };
  /** Lets this controller lead until all three have hashed records that it wrote, and compares the hashes. */
  const expectSameStateUnder = async (leader: number): Promise<void> => {
    let epoch: { readonly number: number; readonly offset: number } | null = null;
    let offset: number | undefined;
    await until(async () => {
      writer.throwIfFailed();
      const { leaderId, leaderEpoch, highWatermark } = await admin.describeQuorum();
      // On a busy machine, another controller may be elected at any time.
      if (leaderId !== leader) await admin.transferLeadership(leader);
      else if (epoch?.number === leaderEpoch) offset = offsetHashedByAll(running, epoch.offset);
      else if (highWatermark !== null) epoch = { number: leaderEpoch, offset: highWatermark };
      await pause(100);
      return offset !== undefined;
    }, `all controllers to hash records of leader ${leader}`);
    const hashes = running.ids.map((id) => hashesOf(running, id).get(offset ?? -1));
    expect(hashes, `the hashes at offset ${offset}`).toEqual(running.ids.map(() => hashes[0]));
  };

  await expectSameStateUnder(1);
  // The new command line is installed before the first restart.
  const { stdout } = await promisify(execFile)(QUORATE, ['jobs', 'list', '-c', running.config]);
  expect(stdout).toContain('There are no jobs.');
  await restart(1, QUORATE);
  await expectSameStateUnder(2);
  await expectSameStateUnder(1);
  // The way back: the last release reads a directory that the working tree has written as leader.
  await restart(1, released);
  await expectSameStateUnder(1);
  await restart(1, QUORATE);
  await expectSameStateUnder(2);
  await restart(2, QUORATE);
  await expectSameStateUnder(2);
  await expectSameStateUnder(3);
  await restart(3, QUORATE);
  await expectSameStateUnder(3);

  await writer.stop();
  const { topics } = await admin.listTopics();
  expect(topics.map(({ name }) => name).sort()).toEqual(writer.kept.sort());
  for (const topic of (await admin.describeTopics()).topics) {
    expect(topic).toHaveProperty('partitions.length', 2 * PARTITIONS);
    expect(topic).toHaveProperty('partitions.0.replicas', MOVED_TO);
  }
  expect((await admin.describeQuorum()).stateAlarm).toBeNull();
  for (const id of running.ids) {
    expect(running.isRunning(id)).toBe(true);
    expect(eventsOf(running, id, 'states-differ')).toEqual([]);
  }
});

/** Creates, changes and deletes topics without a pause, while a broker is fenced and unfenced. */
class Writer {
  /** Topics whose creation was acknowledged, and that are never deleted. */
  readonly kept: string[] = [];
  readonly #admin: AdminClient;
  readonly #ended: Promise<void>;
  #isStopped = false;
  #error: unknown = null;

  constructor(admin: AdminClient) {
    this.#admin = admin;
    this.#ended = this.#run().catch((thrown) => {
      this.#error = thrown;
    });
  }

  throwIfFailed(): void {
    if (this.#error !== null) throw this.#error;
  }

  /** Stops after the current round. Throws if a write has failed. */
  async stop(): Promise<void> {
    this.abandon();
    await this.#ended;
    this.throwIfFailed();
  }

  abandon(): void {
    this.#isStopped = true;
  }

  async #run(): Promise<void> {
    const admin = this.#admin;
    const [broker] = (await admin.describeBrokers([BROKER])).brokers;
    if (broker === undefined || isFailure(broker)) throw new Error(`broker ${BROKER} is not registered`);
    const heartbeat = { brokerId: BROKER, brokerEpoch: broker.brokerEpoch, metadataEndOffset: 2 ** 50 };
    for (let round = 0; !this.#isStopped; round++) {
      const name = `topic-${round}`;
      await createTopic(admin, name, PARTITIONS, 3);
      const configs = [{ name: 'retention.ms', operation: 'SET', value: `${round + 1}000` }] as const;
      await repeatIfUnknown(() =>
        admin.incrementalAlterConfigs([{ resourceType: 'TOPIC', resourceName: name, configs }]),
      );
      const partitions = [{ partition: 0, replicas: MOVED_TO }];
      await repeatIfUnknown(() => admin.alterPartitionReassignments([{ name, partitions }]));
      await repeatIfUnknown(() => admin.createPartitions([{ name, count: 2 * PARTITIONS, assignments: null }]));
      for (const wantFence of [true, false])
        await repeatIfUnknown(() => admin.execute(heartbeatCommand({ ...heartbeat, wantFence })));
      if (round % 2 === 0) this.kept.push(name);
      else await repeatIfUnknown(() => admin.deleteTopics([{ name }]));
    }
  }
}

/** A command that is under way when the leader changes has an unknown outcome. */
async function repeatIfUnknown(send: () => Promise<unknown>): Promise<void> {
  try {
    await send();
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'OUTCOME_UNKNOWN') throw thrown;
    await repeatIfUnknown(send);
  }
}

function offsetHashedByAll(cluster: Cluster, after: number): number | undefined {
  const all = cluster.ids.map((id) => hashesOf(cluster, id));
  return [...(all[0]?.keys() ?? [])].find((offset) => offset > after && all.every((hashes) => hashes.has(offset)));
}

/** The hashes that a controller has logged, by offset. */
function hashesOf(cluster: Cluster, id: number): ReadonlyMap<number, string> {
  const logged = eventsOf<{ offset: number; hash: string }>(cluster, id, 'state-hash-taken');
  return new Map(logged.map(({ offset, hash }) => [offset, hash]));
}
