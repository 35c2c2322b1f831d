/** Plans go by the growth of the logs, and show it. The clock of the mock brokers runs only while the command waits. */
import { expect, test } from 'vitest';
import { QuorateError } from '../../../src/base/error.ts';
import type { ReplicaPlace } from '../../../src/brokers/readings.ts';
import type { CliIo } from '../../../src/cli/cli-io.ts';
import type { JobPlan } from '../../../src/client/moves/plan-job.ts';
import { GIB } from '../../fixtures/disks.ts';
import { KafkaWorld } from '../kafka-world.ts';
import { type Outcome, run } from '../run-in-process.ts';
import { createTopic, WorldAdmin } from '../world-admin.ts';

const MIB = 1024 * 1024;
const WINDOW_SECONDS = 5;
/** MiB per second, by partition. Broker 1 has the two busiest. */
const RATES = [4, 4, 1, 1, 1, 1];

/** The size of a partition's log after some seconds; null: its broker does not report it. */
type SizeAt = (partition: number, seconds: number) => number | null;

const growing = (partition: number, seconds: number): number => 100 * GIB + (RATES[partition] ?? 0) * MIB * seconds;

async function quorate(line: string, sizeAt: SizeAt = growing): Promise<Outcome & { readonly seconds: number }> {
  const { world } = new KafkaWorld();
  createTopic(world, 'orders', [[1], [1], [2], [2], [3], [3]]);
  let seconds = 0;
  const ask = async (_login: unknown, query: string, places: readonly ReplicaPlace[]): Promise<unknown> =>
    query === 'replicaSizes' ? places.map(({ partition }) => sizeAt(partition, seconds)) : [];
  const outcome = await run([...line.split(' '), '--bootstrap-server', 'controller:1'], {
    openAdmin: async () => new WorldAdmin(world),
    openBrokers: async () => ({ ask }) as Awaited<ReturnType<CliIo['openBrokers']>>,
    monotonicMs: () => 1_000 * seconds,
    onPause: () => {
      seconds += WINDOW_SECONDS;
    },
  });
  return { ...outcome, seconds };
}

async function planWith(sizeAt: SizeAt): Promise<{ readonly writes: readonly number[] } & JobPlan> {
  const { plan } = JSON.parse((await quorate('partitions rebalance --dry-run -o json', sizeAt)).out) as {
    plan: JobPlan;
  };
  return { ...plan, writes: plan.brokers.map(({ before }) => before.writtenBytesPerSecond / MIB) };
}

test('a rebalance parts the busy partitions, and shows the writes before and after', async () => {
  const { out, err, seconds } = await quorate('partitions rebalance --dry-run');
  expect([err, seconds]).toEqual(['Measuring the writes for 5 s.\n', WINDOW_SECONDS]);
  expect(out).toMatch(/ Writes +AsLeader\n1 .* 8.0 MiB\/s -> 5.0 MiB\/s +8.0 MiB\/s -> 5.0 MiB\/s\n/);
  expect(out).toContain('The plan changes 2 partitions');
});

test('a plan names the least even topic before and after, and leaves out a broker that it empties', async () => {
  const { out } = await quorate('brokers decommission 3 --dry-run');
  expect(out).toContain('Least even topic now: orders, with 2 preferred leaders and 2 replicas per broker.\n');
  expect(out).toContain('Least even topic afterwards: orders, with 3 preferred leaders and 3 replicas per broker.\n');
});

test('a log that retention shrinks meanwhile is measured again', async () => {
  const cut: SizeAt = (partition, seconds) => growing(partition, seconds) - (partition === 0 && seconds > 0 ? GIB : 0);
  const { writes, notes } = await planWith(cut);
  expect([writes, notes.join()]).toEqual([[8, 2, 2], expect.not.stringContaining('writes')]);
});

test.each<[string, SizeAt]>([
  ['keeps shrinking', (partition, seconds) => growing(partition, partition === 0 ? -seconds : seconds)],
  [
    'is no longer reported',
    (partition, seconds) => (partition === 0 && seconds > 0 ? null : growing(partition, seconds)),
  ],
])('a log that %s counts as the mean of its topic', async (_, sizeAt) => {
  const { writes, notes } = await planWith(sizeAt);
  expect(writes).toEqual([expect.closeTo(4 + 8 / 5), 2, 2]);
  expect(notes).toContainEqual(expect.stringContaining('the writes of 1 partition could not be measured'));
});

test('a plan goes on without writes if the brokers stop answering, and says so', async () => {
  const { writes, notes } = await planWith((partition, seconds) => {
    if (seconds > 0) throw new QuorateError('BROKER_NOT_AVAILABLE', 'no broker answers');
    return growing(partition, seconds);
  });
  expect([writes, notes]).toEqual([[0, 0, 0], ['the plan does not know the writes: no broker answers']]);
});

test('--measure 0 neither waits nor goes by the writes', async () => {
  const { out, seconds } = await quorate('partitions rebalance --measure 0');
  expect([out, seconds]).toEqual(['No move would make the brokers more even.\n', 0]);
});

test.each([
  ['partitions rebalance --measure soon', 'allowed: a whole number from 0 to 3600'],
  ['topics alter --topic orders --partitions 9 --measure 5', '--measure needs --replication-factor'],
])('%s is rejected', async (line, message) => {
  expect(await quorate(line)).toMatchObject({ exitCode: 2, err: expect.stringContaining(message) });
});
