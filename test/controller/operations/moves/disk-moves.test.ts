import { describe, expect, test } from 'vitest';
import type { ControllerOptions } from '../../../../src/controller/options.ts';
import { CORDONED_LOG_DIRS } from '../../../../src/metadata/configs.ts';
import { QUORATE_VERSION } from '../../../../src/metadata/features.ts';
import type { PartitionMove } from '../../../../src/metadata/moves/move-records.ts';
import { DISK_RATE, throttleRemovals } from '../../../../src/metadata/moves/throttles.ts';
import type { StartMoveJobCommand } from '../../../../src/schema/commands/commands.ts';
import { GIB } from '../../../fixtures/disks.ts';
import { changeSettings, createTopics, topic, worldOf } from '../../requests.ts';
import { JbodWorld, toDisk } from './jbod-world.ts';
import { jobOf, partitionsNamed } from './move-world.ts';

const BROKER = { resourceType: 'BROKER', resourceName: '1' } as const;
const MINUTE_MS = 60_000;
const UNMOVED = { 't-0': '/a', 't-1': '/a', 't-2': '/a' };

/** A copy takes ten seconds. */
function threeDisks(options: Partial<ControllerOptions> = {}): JbodWorld {
  const replicas = { 't-0': 10, 't-1': 10, 't-2': 10 };
  return new JbodWorld([{ path: '/a', replicas }, { path: '/b' }, { path: '/c' }], options);
}

function start(cluster: JbodWorld, moves: readonly PartitionMove[], fields: Partial<StartMoveJobCommand> = {}): void {
  expect(cluster.world.run(jobOf(moves, fields)).reply).toMatchObject({ kind: 'StartMoveJob' });
}

/** Three seconds into the copy of t-0 from /a to /b. */
function copying(fields: Partial<StartMoveJobCommand> = {}, cordon: string | null = null): JbodWorld {
  const cluster = threeDisks();
  if (cordon !== null) setCordon(cluster, cordon);
  start(cluster, [toDisk(0, '/b')], fields);
  cluster.pass(3_000);
  expect([...cluster.broker.futures.keys()]).toEqual(['t-0']);
  return cluster;
}

function setCordon({ world }: JbodWorld, paths: string): void {
  world.run({
    kind: 'UpdateFeatures',
    updates: [{ feature: 'metadata.version', maxVersionLevel: 33, upgradeType: 'UPGRADE' }],
    validateOnly: false,
  });
  changeSettings(world, BROKER, { [CORDONED_LOG_DIRS]: paths });
}

function cancel({ world }: JbodWorld): void {
  world.run({ kind: 'CancelMoveJob', jobId: 1, validateOnly: false });
}

function expectStopped(cluster: JbodWorld, state: string): void {
  cluster.pass(4_000);
  expect(cluster.job?.state).toBe(state);
  expect(cluster.broker.futures.size).toBe(0);
  expect(cluster.broker.places).toEqual(UNMOVED);
}

test('moves replicas into their directories, and raises quorate.version for that', () => {
  const cluster = threeDisks();
  start(cluster, [toDisk(0, '/b'), toDisk(1, '/c'), toDisk(2, '/a')]);
  expect(cluster.world.state.features.levelOf(QUORATE_VERSION)).toBe(4);
  cluster.pass(15_000);
  expect(cluster.job).toMatchObject({ state: 'COMPLETED', completedMoves: 3 });
  expect(cluster.broker.places).toEqual({ 't-0': '/b', 't-1': '/c', 't-2': '/a' });
});

test('a job without such moves stays at the first level, and has none of their fields', () => {
  const cluster = threeDisks();
  start(cluster, [{ topic: 't', partition: 0, from: [1], to: [2], bytes: 0 }]);
  expect(cluster.world.state.features.levelOf(QUORATE_VERSION)).toBe(1);
  expect(cluster.job).not.toHaveProperty('waitingDiskMoves');
});

test.for([0, 100, 200, 300, 1_000, 5_000, 10_500])('survives a fail-over after %i ms, and keeps its order', (ms) => {
  const cluster = threeDisks({ maxMovesPerBroker: 1 });
  const toBroker2 = { topic: 't', partition: 0, from: [1], to: [2], bytes: 0 };
  start(cluster, [toBroker2, toDisk(0, '/b'), toDisk(1, '/c')], { throttleBytesPerSecond: 5_000 });
  cluster.pass(ms);
  cluster.failOver();
  const isReassigning = (): boolean => partitionsNamed(cluster.world, 't')[0]?.addingReplicas.length === 1;
  for (let step = 0; step < 400 && !isReassigning(); step++) {
    cluster.pass(100);
    expect(cluster.broker.futures.size).toBeLessThanOrEqual(1);
  }
  expect(isReassigning()).toBe(true);
  expect(cluster.job).toMatchObject({ completedMoves: 2, skippedMoves: 0 });
  expect(cluster.broker.places).toEqual({ 't-0': '/b', 't-1': '/c', 't-2': '/a' });
});

describe('the throttle', () => {
  test('is set before the copy, follows a change, and gives way to the earlier rate at the end', () => {
    const cluster = threeDisks();
    changeSettings(cluster.world, BROKER, { [DISK_RATE]: '7777' });
    start(cluster, [toDisk(0, '/b')], { throttleBytesPerSecond: 5_000 });
    while (cluster.configOf(DISK_RATE) === '7777' && cluster.job?.state === 'RUNNING') cluster.pass(100);
    expect(cluster.configOf(DISK_RATE)).toBe('5000');
    expect(cluster.broker.futures.size).toBe(0);
    cluster.world.run({ kind: 'ThrottleMoveJob', jobId: 1, throttleBytesPerSecond: 9_000, validateOnly: false });
    expect(cluster.configOf(DISK_RATE)).toBe('9000');
    cluster.pass(15_000);
    expect(cluster.configOf(DISK_RATE)).toBe('7777');
  });

  test('leaves room for what producers write', () => {
    const cluster = copying({ throttleBytesPerSecond: 5_000 });
    cluster.gibPerStep = 0;
    for (let step = 0; step < 400; step++) {
      cluster.broker.logs.set('t-0', { path: '/a', gib: 10 + step / 1000 });
      cluster.pass(100);
    }
    expect(Number(cluster.configOf(DISK_RATE))).toBeGreaterThan(0.009 * GIB);
  });
});

describe('a cancellation', () => {
  test('stops the copy', () => {
    const cluster = copying();
    cancel(cluster);
    expectStopped(cluster, 'CANCELLED');
    expect(cluster.problems).toEqual([]);
  });

  test('waits for the report after an order whose response was lost', () => {
    const cluster = threeDisks();
    start(cluster, [toDisk(0, '/b')]);
    while (cluster.job?.activeMoves.length === 0) cluster.pass(100);
    cluster.responds = false;
    cluster.pass(100);
    expect(cluster.broker.futures.size).toBe(1);
    cancel(cluster);
    cluster.pass(500);
    cluster.responds = true;
    expectStopped(cluster, 'CANCELLED');
  });

  test('keeps a copy that has just completed, and does not copy it back', () => {
    const cluster = copying();
    cancel(cluster);
    cluster.broker.copy(10);
    cluster.pass(5_000);
    expect(cluster.job).toMatchObject({ state: 'CANCELLED', completedMoves: 1 });
    expect(cluster.broker.futures.size).toBe(0);
    expect(cluster.broker.places['t-0']).toBe('/b');
  });

  test('lifts the cordon of the old directory only while that is needed, also across a fail-over', () => {
    const cluster = copying({}, '/a,/c');
    cancel(cluster);
    cluster.pass(100);
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBe('/c');
    const { state } = cluster.world;
    // A hand-back writes these.
    expect(cluster.job && throttleRemovals(state, cluster.job)).toMatchObject([{ value: '/a,/c' }]);
    cluster.failOver();
    expectStopped(cluster, 'CANCELLED');
    expect(cluster.configOf(CORDONED_LOG_DIRS)).toBe('/a,/c');
  });
});

describe('a job ends as incomplete and says why', () => {
  test('if its target fills up', () => {
    const cluster = copying({}, '/a');
    cluster.broker.disk('/b').other = 88;
    cluster.pass(1_000);
    expectStopped(cluster, 'INCOMPLETE');
    expect(cluster.problems).toEqual([
      expect.stringContaining('its copy was stopped before it filled the disk: broker 1 lacks 8.0 GiB in /b'),
    ]);
  });

  test('if its target is cordoned', () => {
    const cluster = copying();
    setCordon(cluster, '/b');
    expectStopped(cluster, 'INCOMPLETE');
    expect(cluster.problems).toEqual([expect.stringContaining('/b of broker 1 is cordoned')]);
  });

  test('if its target fails', () => {
    const cluster = copying();
    cluster.broker.fail('/b');
    expectStopped(cluster, 'INCOMPLETE');
    expect(cluster.problems).toEqual([expect.stringContaining('broker 1 has a failed log directory')]);
  });

  test('if the old directory fails', () => {
    const cluster = copying();
    cluster.broker.fail('/a');
    cluster.pass(2_000);
    expect(cluster.problems).toEqual(['its log directory on broker 1 has failed']);
  });

  test('if the copies no longer fit together', () => {
    const cluster = threeDisks();
    cluster.broker.disk('/b').other = 75;
    start(cluster, [toDisk(0, '/b'), toDisk(1, '/b')]);
    cluster.pass(20_000);
    expect(cluster.job).toMatchObject({ state: 'INCOMPLETE', completedMoves: 1 });
    expect(cluster.problems).toEqual([expect.stringContaining('it does not fit: broker 1 lacks 5.0 GiB in /b')]);
  });

  test('if the broker rejects the request', () => {
    const cluster = threeDisks();
    cluster.broker.rejection = 'CLUSTER_AUTHORIZATION_FAILED';
    start(cluster, [toDisk(0, '/b')]);
    expectStopped(cluster, 'INCOMPLETE');
    expect(cluster.problems).toEqual([expect.stringContaining('allow Alter on the cluster')]);
  });

  test('if the broker stays silent, and admits that the copy may go on', () => {
    const cluster = copying();
    cluster.responds = false;
    cluster.pass(4 * MINUTE_MS);
    expect(cluster.job?.state).toBe('RUNNING');
    cluster.pass(2 * MINUTE_MS);
    expect(cluster.problems).toEqual([expect.stringContaining('its copy to /b may continue without the job')]);
  });

  test('if another client sends the replica elsewhere, which it leaves alone', () => {
    const cluster = copying();
    cluster.broker.order('t-0', '/c');
    cluster.pass(12_000);
    expect(cluster.problems).toEqual(['another client is moving it to /c']);
    expect(cluster.broker.places['t-0']).toBe('/c');
  });
});

test('a copy goes on if a third directory fails', () => {
  const cluster = copying();
  cluster.broker.fail('/c');
  cluster.pass(12_000);
  expect(cluster.job?.state).toBe('COMPLETED');
});

test.for([
  ['names a replica twice', [toDisk(0, '/b'), toDisk(0, '/c')], 'names its replica on broker 1 twice'],
  ['has replica lists too', [{ ...toDisk(0, '/b'), from: [1], to: [2] }], 'must have empty replica lists'],
  ['has no path', [toDisk(0, '')], 'must have 1 to 4096 characters'],
  ['names an unknown directory', [toDisk(0, '/x')], 'no working log directory /x; choose one of /a, /b, /c'],
  ['names an unknown broker', [{ ...toDisk(0, '/b'), toDirectory: { brokerId: 9, path: '/b' } }], 'not registered'],
] as const)('rejects a plan that %s', ([, moves, message]) => {
  const cluster = threeDisks();
  cluster.pass(2_000);
  expect(cluster.world.run(jobOf(moves)).reply).toMatchObject({ message: expect.stringContaining(message) });
  expect(cluster.job).toBeUndefined();
});

test('rejects such a move for a native broker', () => {
  const world = worldOf('native', { requestsDisks: true });
  createTopics(world, [topic('t', { assignments: [{ partition: 0, replicas: [1] }] })]);
  expect(JSON.stringify(world.run(jobOf([toDisk(0, '/b')])).reply)).toMatch(/only Kafka's brokers|native brokers/);
});

describe('healing', () => {
  function nearlyFull(level: number): JbodWorld {
    const healing = { enabled: true, delayMs: 1_000, throttleBytesPerSecond: 0 };
    const cluster = threeDisks({ healing });
    cluster.broker.disk('/a').other = 63;
    // An empty broker would get its share.
    createTopics(cluster.world, [topic('u', { assignments: [{ partition: 0, replicas: [2] }] })]);
    cluster.world.run({
      kind: 'UpdateFeatures',
      updates: [{ feature: QUORATE_VERSION, maxVersionLevel: level, upgradeType: 'UPGRADE' }],
      validateOnly: false,
    });
    return cluster;
  }
  const isReassigning = ({ world }: JbodWorld): boolean =>
    partitionsNamed(world, 't').some(({ addingReplicas }) => addingReplicas.length > 0);

  test('relieves a nearly full disk by another disk of its broker, and copies nothing over the network', () => {
    const cluster = nearlyFull(4);
    cluster.pass(MINUTE_MS);
    expect(cluster.job).toMatchObject({ jobId: 1, type: 'HEALING', state: 'COMPLETED', completedMoves: 1 });
    cluster.broker.deleteOldLogs();
    cluster.pass(4 * MINUTE_MS);
    expect(cluster.broker.usedOf('/a')).toBe(83);
    expect(cluster.job?.jobId).toBe(1);
  });

  test('does not raise quorate.version for that, and uses another broker instead', () => {
    const cluster = nearlyFull(3);
    cluster.pass(MINUTE_MS);
    expect(cluster.world.state.features.levelOf(QUORATE_VERSION)).toBe(3);
    expect(isReassigning(cluster)).toBe(true);
  });

  test('uses another broker after the own one has rejected the move', () => {
    const cluster = nearlyFull(4);
    cluster.broker.rejection = 'CLUSTER_AUTHORIZATION_FAILED';
    cluster.pass(5 * MINUTE_MS);
    expect(isReassigning(cluster)).toBe(true);
  });
});
