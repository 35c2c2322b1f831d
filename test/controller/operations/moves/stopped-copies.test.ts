import { describe, expect, test } from 'vitest';
import { diskMove } from '../../../../src/metadata/moves/move-tables.ts';
import type { CheckHealthReply } from '../../../../src/schema/commands/commands.ts';
import { heartbeat, kafkaFeatures, named, startBroker } from '../../requests.ts';
import { JbodWorld, toDisk } from './jbod-world.ts';
import { jobOf } from './move-world.ts';

const KAFKA_4_1 = 27;
const KAFKA_4_2 = 29;

function register({ world }: JbodWorld, newestVersion: number, incarnation: string): void {
  const fields = { logDirs: [named('directory of 1')], features: kafkaFeatures(newestVersion) };
  startBroker(world, 1, { brokerKind: 'kafka', incarnationId: named(incarnation), ...fields });
  expect(world.state.brokers.get(1)).toMatchObject({ incarnationId: named(incarnation), fenced: false });
}

function restart(cluster: JbodWorld, newestVersion: number): void {
  cluster.world.run(heartbeat(cluster.world, 1, { wantShutDown: true }));
  cluster.pass(200);
  cluster.world.run(heartbeat(cluster.world, 1, { wantShutDown: true }));
  register(cluster, newestVersion, 'second incarnation');
}

function started(newestVersion: number): JbodWorld {
  const cluster = new JbodWorld([{ path: '/a', replicas: { 't-0': 10 } }, { path: '/b' }, { path: '/c' }]);
  register(cluster, newestVersion, 'incarnation of 1');
  cluster.world.run(jobOf([toDisk(0, '/b')]));
  return cluster;
}

/** Three seconds into a copy that takes ten. */
function copying(newestVersion: number): JbodWorld {
  const cluster = started(newestVersion);
  cluster.pass(3_000);
  expect([...cluster.broker.futures.keys()]).toEqual(['t-0']);
  return cluster;
}

function cancel({ world }: JbodWorld): void {
  world.run({ kind: 'CancelMoveJob', jobId: 1, validateOnly: false });
}

/** The brokers that health names, after the job has had time to end. */
function namedByHealth(cluster: JbodWorld): readonly number[] {
  cluster.pass(20_000);
  expect(cluster.job?.activeMoves).toEqual([]);
  return (cluster.world.run({ kind: 'CheckHealth' }).reply as CheckHealthReply).pausedRetentionBrokerIds ?? [];
}

const STOPS: Readonly<Record<string, (cluster: JbodWorld) => void>> = {
  'the job is cancelled': cancel,
  'the job stops the copy': ({ broker }) => {
    broker.disk('/b').other = 95;
  },
  'another client stops the copy, and the job begins it again': ({ broker }) => broker.order('t-0', '/a'),
  'another client sends the copy elsewhere': ({ broker }) => broker.order('t-0', '/c'),
  'the controller fails over right after the order to stop': (cluster) => {
    cancel(cluster);
    while (cluster.broker.futures.size > 0) cluster.pass(100);
    cluster.failOver();
  },
};

describe.each(Object.entries(STOPS))('if %s', (_, stop) => {
  test.each([
    ['4.1 needs a restart', KAFKA_4_1, [1]],
    ['4.2 needs none', KAFKA_4_2, []],
  ])('a broker of Kafka %s', (_what, newestVersion, expected) => {
    const cluster = copying(newestVersion);
    stop(cluster);
    expect(namedByHealth(cluster)).toEqual(expected);
  });
});

test.each<[string, (cluster: JbodWorld) => void]>([
  ['the topic is deleted', ({ world }) => world.run({ kind: 'DeleteTopics', topics: [{ name: 't' }] })],
  ['the disk of the copy fails', ({ broker }) => broker.fail('/b')],
])('a broker of any release needs a restart if %s', (_, event) => {
  const cluster = copying(KAFKA_4_2);
  event(cluster);
  expect(namedByHealth(cluster)).toEqual([1]);
});

describe('a broker of Kafka 4.1 needs no restart', () => {
  test('after a complete copy', () => {
    expect(namedByHealth(copying(KAFKA_4_1))).toEqual([]);
  });

  test('if it has rejected the copy', () => {
    const cluster = started(KAFKA_4_1);
    cluster.broker.rejection = 'CLUSTER_AUTHORIZATION_FAILED';
    expect(namedByHealth(cluster)).toEqual([]);
  });

  test('if the job is cancelled before the copy begins', () => {
    const cluster = started(KAFKA_4_1);
    while (cluster.job?.activeMoves.length === 0) cluster.pass(100);
    cancel(cluster);
    expect(namedByHealth(cluster)).toEqual([]);
  });

  test('if the copy was removed while it was stopped', () => {
    const cluster = copying(KAFKA_4_1);
    cluster.world.run(heartbeat(cluster.world, 1, { wantFence: true }));
    cluster.pass(200);
    cluster.broker.futures.clear();
    restart(cluster, KAFKA_4_1);
    expect(namedByHealth(cluster)).toEqual([]);
  });
});

test('names the broker after a fail-over and many later jobs, until it has restarted', () => {
  const cluster = copying(KAFKA_4_1);
  cancel(cluster);
  cluster.pass(5_000);
  const described = (): unknown => cluster.world.run({ kind: 'DescribeMoveJobs' }).reply;
  expect(described()).toMatchObject({ jobs: [{ state: 'CANCELLED', pausedRetentionBrokerIds: [1] }] });
  cluster.failOver();
  for (let jobs = 0; jobs < 45; jobs++) {
    cluster.world.run(jobOf([diskMove({ topic: 't', partition: 0 }, { brokerId: 1, path: '/a' }, 0)]));
    cluster.pass(2_000);
  }
  expect(cluster.job?.jobId).toBe(46);
  expect(namedByHealth(cluster)).toEqual([1]);
  restart(cluster, KAFKA_4_1);
  expect(namedByHealth(cluster)).toEqual([]);
  expect(JSON.stringify(described())).not.toContain('pausedRetention');
});
