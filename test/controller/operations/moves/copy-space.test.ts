/** Move jobs and healing on brokers that report their disks. The reserve is 10 GiB. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ControllerOptions } from '../../../../src/controller/options.ts';
import { GIB } from '../../../fixtures/disks.ts';
import { changeSettings, createTopics, heartbeat, topic } from '../../requests.ts';
import { DiskWorld } from './disk-world.ts';
import { JbodWorld } from './jbod-world.ts';
import { catchUp, jobOf, partitionsNamed } from './move-world.ts';

const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;
const NO_LOGIN = { reason: 'no login', isPermanent: true };
const TIMED_OUT = { reason: 'timed out', isPermanent: false };

/** Partitions of these sizes on broker 1, and a job that moves them to broker 2. Its plan knows no sizes. */
function moving(sizes: readonly number[], free: number, options: Partial<ControllerOptions> = {}): DiskWorld {
  const partitions = sizes.map((gib) => ({ replicas: [1], gib }));
  const cluster = new DiskWorld([50, free], partitions, options);
  cluster.world.run(jobOf(sizes.map((_, partition) => ({ topic: 't', partition, from: [1], to: [2], bytes: 0 }))));
  return cluster;
}

function setReserve({ world }: DiskWorld, value: string): string | undefined {
  return changeSettings(world, ALL_BROKERS, { 'quorate.disk.reserve.percent': value })?.code;
}

describe('a move job to a broker with two disks', () => {
  /** Two partitions of 10 GiB move there. The first disk has `free` GiB, and the second is nearly empty. */
  function movingTo(free: number, withReplicas: '/a' | '/b'): JbodWorld {
    const replicasIn = (path: string) => (path === withReplicas ? { 't-0': 0, 't-1': 0, 't-2': 0 } : {});
    const cluster = new JbodWorld([
      { path: '/a', other: 100 - free, replicas: replicasIn('/a') },
      { path: '/b', replicas: replicasIn('/b') },
    ]);
    const assignments = [0, 1].map((partition) => ({ partition, replicas: [2] }));
    createTopics(cluster.world, [topic('u', { assignments })]);
    for (const name of ['u-0', 'u-1']) cluster.brokers[1]?.logs.set(name, { path: '/data', gib: 10 });
    cluster.world.run(jobOf([0, 1].map((partition) => ({ topic: 'u', partition, from: [2], to: [1], bytes: 0 }))));
    cluster.pass(3_000);
    return cluster;
  }

  test('asks no broker for all its replicas while the copies fit on either disk', () => {
    const cluster = movingTo(30, '/b');
    expect([cluster.job?.activeMoves.length, cluster.wholeReports]).toEqual([2, 0]);
  });

  test('copies beside a full disk if the broker will choose the other one', () => {
    expect(movingTo(5, '/a').job?.activeMoves).toHaveLength(2);
  });

  test('starts only the copy that fits on the disk that the broker will choose for both', () => {
    expect(movingTo(25, '/b').job?.activeMoves).toHaveLength(1);
  });
});

describe('a move job', () => {
  test('copies what fits, skips the rest, and names the broker and the missing bytes', () => {
    const cluster = moving([8, 8, 8], 28);
    cluster.pass(10_000);
    expect(cluster.job).toMatchObject({ state: 'INCOMPLETE', completedMoves: 2, skippedMoves: 1 });
    expect(cluster.job?.problems[0]?.reason).toBe(
      'it does not fit: broker 2 lacks 6.0 GiB in /data; free some space, or add a disk or a broker, or lower the reserve of 10% (quorate.disk.reserve.percent)',
    );
  });

  test('never uses the reserve and skips nothing that fits, through late reports and fail-overs', async () => {
    const scenario = fc.record({
      sizes: fc.array(fc.integer({ min: 1, max: 12 }), { minLength: 1, maxLength: 8 }),
      free: fc.integer({ min: 10, max: 50 }),
      maxMovesPerBroker: fc.integer({ min: 1, max: 5 }),
      gibPerStep: fc.constantFrom(0.5, 2, 20),
      reportSteps: fc.integer({ min: 0, max: 15 }),
      failOvers: fc.array(fc.integer({ min: 1, max: 30 }), { maxLength: 3 }),
    });
    await fc.assert(
      fc.property(scenario, ({ sizes, free, maxMovesPerBroker, gibPerStep, reportSteps, failOvers }) => {
        const cluster = Object.assign(moving(sizes, free, { maxMovesPerBroker }), { gibPerStep, reportSteps });
        for (const steps of failOvers) {
          cluster.pass(100 * steps);
          cluster.failOver();
        }
        for (let seconds = 0; seconds < 60 && cluster.job?.state === 'RUNNING'; seconds++) cluster.pass(1_000);
        expect(cluster.job?.state).not.toBe('RUNNING');
        expect(cluster.freeOf(2)).toBeGreaterThanOrEqual(10);
        const left = sizes.filter((_, partition) => cluster.replicas[partition]?.includes(1));
        expect(left.filter((gib) => gib <= cluster.freeOf(2) - 10)).toEqual([]);
      }),
    );
  });

  test('skips a copy only when its other copies to that broker have ended', () => {
    const cluster = Object.assign(moving([12, 12], 28), { gibPerStep: 0.25 });
    cluster.pass(2_000);
    cluster.setFree(2, 50);
    cluster.pass(20_000);
    expect(cluster.job).toMatchObject({ state: 'COMPLETED', completedMoves: 2 });
  });

  test('counts what another reassignment has yet to copy', () => {
    const partitions = [12, 12].map((gib) => ({ replicas: [1], gib }));
    const cluster = Object.assign(new DiskWorld([50, 28], partitions), { gibPerStep: 0.25 });
    const topics = [{ name: 't', partitions: [{ partition: 1, replicas: [2] }] }];
    cluster.world.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
    cluster.world.run(jobOf([{ topic: 't', partition: 0, from: [1], to: [2], bytes: 0 }]));
    cluster.pass(10_000);
    expect(cluster.job?.problems[0]?.reason).toContain('it does not fit: broker 2 lacks 6.0 GiB');
    expect(cluster.replicas).toEqual([[1], [2]]);
  });

  test('does not take a partition for empty because the reports for the last job lack it', () => {
    const partitions = [12, 12, 1].map((gib) => ({ replicas: [1], gib }));
    const cluster = Object.assign(new DiskWorld([50, 29], partitions), { gibPerStep: 0.25 });
    cluster.world.run(jobOf([{ topic: 't', partition: 2, from: [1], to: [2], bytes: 0 }]));
    cluster.pass(3_000);
    const topics = [{ name: 't', partitions: [{ partition: 1, replicas: [2] }] }];
    cluster.world.run({ kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true });
    cluster.world.run(jobOf([{ topic: 't', partition: 0, from: [1], to: [2], bytes: 0 }]));
    cluster.pass(10_000);
    expect(cluster.job?.problems[0]?.reason).toContain('it does not fit: broker 2 lacks 6.0 GiB');
    expect(cluster.replicas).toEqual([[1], [2], [2]]);
  });

  test.for([false, true])('stops a copy that is about to fill the disk (after a fail-over: %s)', (failsOver) => {
    const cluster = Object.assign(moving([30], 50), { gibPerStep: 0.25 });
    cluster.pass(2_000);
    expect(cluster.replicas).toEqual([[1, 2]]);
    if (failsOver) cluster.failOver();
    cluster.setFree(2, 20);
    cluster.pass(20_000);
    expect([cluster.job?.state, cluster.replicas]).toEqual(['INCOMPLETE', [[1]]]);
    expect(cluster.job?.problems[0]?.reason).toMatch(/^its copy was stopped before it filled the disk: broker 2 lacks/);
  });

  test('stops such a copy also if the move cannot be undone, and keeps the new replica that is complete', () => {
    const cluster = Object.assign(new DiskWorld([50, 50, 50, 50, 50], [{ replicas: [1, 2, 3], gib: 30 }]), {
      gibPerStep: 0.25,
    });
    for (const brokerId of [2, 3]) cluster.world.run(heartbeat(cluster.world, brokerId, { wantFence: true }));
    cluster.world.run(jobOf([{ topic: 't', partition: 0, from: [1, 2, 3], to: [1, 4, 5], bytes: 0 }]));
    cluster.pass(2_000);
    for (const view of partitionsNamed(cluster.world, 't')) catchUp(cluster.world, 't', view, [4]);
    cluster.setFree(5, 20);
    cluster.pass(20_000);
    expect(partitionsNamed(cluster.world, 't')).toMatchObject([
      { replicas: [1, 4, 3], isr: [1, 4], addingReplicas: [] },
    ]);
    expect(cluster.job?.problems[0]?.reason).toContain('its copy was stopped');
  });

  test('keeps watching a copy while its partition has no leader', () => {
    const cluster = Object.assign(moving([30], 50), { gibPerStep: 0.25 });
    cluster.pass(2_000);
    cluster.world.run(heartbeat(cluster.world, 1, { wantFence: true }));
    cluster.setFree(2, 20);
    cluster.pass(3_000);
    cluster.world.run(heartbeat(cluster.world, 1));
    cluster.pass(20_000);
    expect([cluster.job?.state, cluster.replicas]).toEqual(['INCOMPLETE', [[1]]]);
  });

  test('lets a running copy use half of the reserve', () => {
    const cluster = Object.assign(moving([30], 40), { gibPerStep: 0.25 });
    cluster.pass(2_000);
    cluster.setFree(2, cluster.freeOf(2) - 4);
    cluster.pass(20_000);
    expect([cluster.job?.state, cluster.freeOf(2)]).toEqual(['COMPLETED', 6]);
  });

  test('starts no copy on an old report, and gives up if the broker stays silent', () => {
    const cluster = Object.assign(moving([20, 20], 90, { maxMovesPerBroker: 1, moveWaitTimeoutMs: 60_000 }), {
      gibPerStep: 0.125,
    });
    cluster.pass(1_000);
    cluster.failures.set(2, TIMED_OUT);
    cluster.pass(60_000);
    expect(cluster.job).toMatchObject({ state: 'RUNNING', completedMoves: 1, activeMoves: [] });
    cluster.pass(30_000);
    expect(cluster.job?.problems[0]?.reason).toContain('broker 2 does not report its disks (timed out)');
  });

  test.for([
    [NO_LOGIN, 2_000],
    [TIMED_OUT, 35_000],
  ] as const)('goes on unchecked if the controller has no way to ask: %o', ([failure, ms]) => {
    const cluster = moving([1], 50);
    cluster.failures.set(1, failure).set(2, failure);
    cluster.pass(ms);
    expect(cluster.job?.state).toBe('COMPLETED');
  });

  test('follows the config of the reserve, and asks no broker if the check is off', () => {
    const [lower, off] = [moving([8], 12), moving([8], 9)];
    expect([setReserve(lower, '91'), setReserve(lower, '4'), setReserve(off, '-1')]).toEqual([
      'INVALID_CONFIG',
      undefined,
      undefined,
    ]);
    for (const cluster of [lower, off]) cluster.pass(5_000);
    expect([lower.job?.state, off.job?.state, off.requests]).toEqual(['COMPLETED', 'COMPLETED', 0]);
  });
});

describe('healing', () => {
  const healing = { enabled: true, delayMs: 5_000, throttleBytesPerSecond: 0 };

  /** Each of three brokers has 72 GiB in 12 replicas. Broker 3 is fenced. */
  function withoutBroker3(): DiskWorld {
    const partitions = Array.from({ length: 18 }, (_, at) => ({
      replicas: [1 + (at % 3), 1 + ((at + 1) % 3)],
      gib: 6,
    }));
    const cluster = new DiskWorld([28, 28, 28], partitions, { healing });
    cluster.world.run(heartbeat(cluster.world, 3, { wantFence: true }));
    return cluster;
  }
  const stillOn3 = ({ replicas }: DiskWorld): number => replicas.filter((ids) => ids.includes(3)).length;

  test('repairs what fits, says what does not, and repairs that when there is space', () => {
    const cluster = withoutBroker3();
    cluster.pass(60_000);
    expect(cluster.job).toMatchObject({ jobId: 1, state: 'COMPLETED', completedBytes: 36 * GIB });
    expect([stillOn3(cluster), cluster.freeOf(1), cluster.freeOf(2)]).toEqual([6, 10, 10]);
    expect(cluster.waitReason).toMatch(
      /^cannot replace the replicas of broker 3: there is no space for 6 partitions \(t-10, .*, …\): broker 1 lacks 18.0 GiB in \/data, broker 2 lacks 18.0 GiB in \/data; free/,
    );
    expect(cluster.notices.filter((notice) => notice.includes('no space'))).toEqual([cluster.waitReason]);

    for (const brokerId of [1, 2]) cluster.setFree(brokerId, 28);
    cluster.pass(30_000);
    expect([stillOn3(cluster), cluster.waitReason]).toEqual([0, null]);
  });

  test('copies nothing to or from a broker that it cannot ask, and says so', () => {
    const cluster = withoutBroker3();
    cluster.failures.set(2, NO_LOGIN);
    cluster.pass(60_000);
    expect(cluster.job).toBeUndefined();
    expect(cluster.waitReason).toMatch(
      /broker 2 does not report its disks \(no login\).*quorate.disk.reserve.percent=-1/,
    );
  });

  test('does not go on unchecked after a fail-over to a controller that cannot ask', () => {
    const cluster = new DiskWorld([50, 50], [{ replicas: [1], gib: 1 }], { healing });
    cluster.failures.set(2, NO_LOGIN);
    cluster.world.run(jobOf([{ topic: 't', partition: 0, from: [1], to: [2], bytes: GIB }], { type: 'HEALING' }));
    cluster.pass(10_000);
    expect(cluster.job).toMatchObject({ state: 'RUNNING', completedMoves: 0, activeMoves: [] });
  });

  test('says so if a new broker has no space for its share', () => {
    const partitions = [6, 6, 6, 6].map((gib) => ({ replicas: [1], gib }));
    const cluster = new DiskWorld([50, 12], partitions, { healing });
    cluster.pass(20_000);
    expect([cluster.job, cluster.waitReason]).toEqual([undefined, expect.stringContaining('broker 2 has no space')]);
  });
});
