import { describe, expect, test } from 'vitest';
import { hasEnded } from '../../../../src/metadata/moves/move-tables.ts';
import { DISK_RATE } from '../../../../src/metadata/moves/throttles.ts';
import type { StartMoveJobCommand } from '../../../../src/schema/commands/commands.ts';
import { BusyBroker, type Habits } from '../../../sim/disks/busy-broker.ts';
import { changeSettings } from '../../requests.ts';
import { JbodWorld, toDisk } from './jbod-world.ts';
import { jobOf } from './move-world.ts';

const MIB = 1024 * 1024;
const HABITS: Habits = { copyMibPerSecond: 50, retentionCheckMs: 1_000, deleteDelayMs: 500, resumesRetention: true };

/** Sizes are in MiB. The source `/a` has three replicas, which retention holds at their size. */
class Relief {
  readonly cluster: JbodWorld;
  readonly broker: BusyBroker;
  leastFreeMib = Number.POSITIVE_INFINITY;
  maxCopies = 0;
  highestRate = 0;

  constructor(freeMib: number, writtenMibPerSecond: number, habits: Partial<Habits> = {}, sizesMib = [60, 60, 60]) {
    const replicas = Object.fromEntries(sizesMib.map((mib, at) => [`t-${at}`, mib / 1024]));
    const size = sizesMib.reduce((sum, mib) => sum + mib, freeMib) / 1024;
    const disks = [{ path: '/a', size, replicas }, { path: '/b' }];
    this.cluster = new JbodWorld(disks, { moveWaitTimeoutMs: 10_000 });
    this.broker = new BusyBroker(this.cluster.broker, { ...HABITS, ...habits });
    this.write(writtenMibPerSecond);
    this.cluster.work = (ms) => {
      const rate = this.cluster.configOf(DISK_RATE);
      this.broker.work(ms, rate);
      this.leastFreeMib = Math.min(this.leastFreeMib, 1024 * (size - this.cluster.broker.usedOf('/a')));
      this.maxCopies = Math.max(this.maxCopies, this.cluster.broker.futures.size);
      this.highestRate = Math.max(this.highestRate, Number(rate));
    };
  }

  write(mibPerSecond: number): void {
    for (const name of this.cluster.broker.logs.keys()) this.broker.writtenMibPerSecond.set(name, mibPerSecond);
  }

  start(throttleMib: number, fields: Partial<StartMoveJobCommand> = {}, partitions = [0, 1, 2]): this {
    const moves = partitions.map((partition) => toDisk(partition, '/b'));
    this.cluster.world.run(jobOf(moves, { throttleBytesPerSecond: Math.round(throttleMib * MIB), ...fields }));
    return this;
  }

  pass(seconds: number): void {
    this.cluster.pass(1_000 * seconds, 500);
  }

  /** Returns the job's last state. */
  finish(): string | undefined {
    for (let left = 1_500; left > 0 && !hasEnded(this.cluster.job ?? { state: 'RUNNING' }); left--) this.pass(1);
    return this.cluster.job?.state;
  }
}

describe('a disk that retention holds at 93 percent', () => {
  test.for([0, 2])('is emptied by one copy at a time with a throttle of %i MiB/s, which holds', (throttle) => {
    const relief = new Relief(14, 0.2).start(throttle);
    relief.pass(8);
    expect(relief.maxCopies).toBe(1);
    expect(relief.finish()).toBe('COMPLETED');
    expect(relief.leastFreeMib).toBeGreaterThan(4);
    expect(relief.highestRate).toBeLessThan((throttle + 0.7) * MIB);
  });

  test('gets no copy at a throttle that would fill it, and the job names one that works', () => {
    const relief = new Relief(14, 0.2).start(0.5);
    expect(relief.finish()).toBe('INCOMPLETE');
    expect(relief.maxCopies).toBe(0);
    expect(relief.cluster.problems[0]).toMatch(/Kafka pauses retention .* use a throttle of at least 3MiB$/);
    expect(relief.start(3).finish()).toBe('COMPLETED');
  });

  test('gets no copy if a stored rate is too low, and the job has no throttle', () => {
    const relief = new Relief(14, 0.2);
    changeSettings(relief.cluster.world, { resourceType: 'BROKER', resourceName: '1' }, { [DISK_RATE]: String(MIB) });
    expect(relief.start(0).finish()).toBe('INCOMPLETE');
    expect(relief.maxCopies).toBe(0);
  });

  test('gets no copy if none could be fast enough', () => {
    const relief = new Relief(20, 3, { retentionCheckMs: 3_000 }, [600, 600, 600]).start(0);
    expect(relief.finish()).toBe('INCOMPLETE');
    expect(relief.maxCopies).toBe(0);
    expect(relief.cluster.problems[0]).toContain('even without a throttle; lower the retention');
  });

  test('gives up a large replica after the old log of a small one is deleted', () => {
    const relief = new Relief(22, 0.1, { deleteDelayMs: 60_000 }, [150, 30]);
    relief.pass(61);
    expect(relief.start(1, {}, [0, 1]).finish()).toBe('COMPLETED');
    expect(relief.leastFreeMib).toBeGreaterThan(0);
  });

  test("is relieved by healing at a higher rate than healing's throttle", () => {
    const relief = new Relief(14, 0.2).start(0.1, { type: 'HEALING' }, [0]);
    expect(relief.finish()).toBe('COMPLETED');
    expect(relief.leastFreeMib).toBeGreaterThan(4);
  });

  test.for(['the writes triple', 'the throttle is lowered', 'the controller fails over'])(
    'does not fill, and keeps its copy, if %s',
    (event) => {
      const relief = new Relief(14, 0.2).start(2, {}, [0]);
      relief.pass(8);
      const lowering = {
        kind: 'ThrottleMoveJob',
        jobId: 1,
        throttleBytesPerSecond: 1_000,
        validateOnly: false,
      } as const;
      if (event === 'the writes triple') relief.write(0.6);
      else relief.cluster.world.run(lowering);
      if (event === 'the controller fails over') relief.cluster.failOver();
      expect(relief.finish()).toBe('COMPLETED');
      expect(relief.leastFreeMib).toBeGreaterThan(0);
    },
  );

  test('does not fill if the broker copies too slowly, and gets no second copy then', () => {
    const relief = new Relief(14, 0.2, { copyMibPerSecond: 0.4 }).start(0);
    expect(relief.finish()).toBe('INCOMPLETE');
    expect(relief.leastFreeMib).toBeGreaterThan(0);
    expect(relief.broker.stopped).toHaveLength(1);
    expect(relief.cluster.problems[0]).toMatch(
      /stopped before it filled the disk: .* \/a of broker 1 would be full in/,
    );
    expect(relief.cluster.problems[1]).toContain('has copied another such replica too slowly');
  });
});

test('a disk without free space is emptied at any throttle if nothing is written to it', () => {
  const relief = new Relief(0, 0).start(0.5);
  expect(relief.finish()).toBe('COMPLETED');
  expect(relief.highestRate).toBe(0.5 * MIB);
});

describe('a copy is stopped', () => {
  test.for([0, 0.2])('if it does not grow while %f MiB/s are written, and the others complete', (written) => {
    const relief = new Relief(10_000, written).start(0);
    relief.broker.damagedAtGib.set('t-0', 5 / 1024);
    expect(relief.finish()).toBe('INCOMPLETE');
    expect(relief.cluster.problems).toEqual([
      expect.stringMatching(/has not grown for 4\d s; see the log of broker 1/),
    ]);
    expect(relief.cluster.broker.places).toEqual({ 't-0': '/a', 't-1': '/b', 't-2': '/b' });
    expect(relief.cluster.broker.futures.size).toBe(0);
  });

  test('if it does not gain on its replica', () => {
    const relief = new Relief(10_000, 1, { copyMibPerSecond: 0.9 }).start(0, {}, [0]);
    expect(relief.finish()).toBe('INCOMPLETE');
    expect(relief.cluster.problems).toEqual([expect.stringContaining('has not gained on the replica')]);
  });
});

describe('no copy is stopped', () => {
  test('while copies wait for their turn under the lowest throttle, also that of an empty replica', () => {
    const relief = new Relief(10_000, 0, {}, [20, 20, 0]).start(0.001);
    expect(relief.finish()).toBe('COMPLETED');
    expect(relief.maxCopies).toBe(3);
  });

  test('after the broker has truncated it', () => {
    const relief = new Relief(10_000, 0, { copyMibPerSecond: 0.2 }).start(0, {}, [0]);
    relief.pass(250);
    relief.cluster.broker.futures.set('t-0', { path: '/b', gib: 0 });
    expect(relief.finish()).toBe('COMPLETED');
  });

  test.for(['restartBroker', 'failOver'] as const)('for standing still before and after %s', (event) => {
    const relief = new Relief(10_000, 0, { copyMibPerSecond: 0 }).start(0, {}, [0]);
    relief.pass(30);
    relief.cluster[event]();
    relief.pass(30);
    relief.broker.copyMibPerSecond = 50;
    expect(relief.finish()).toBe('COMPLETED');
  });
});

test('a job skips only the replica that has a dead copy beside it, and says how to go on', () => {
  const relief = new Relief(10_000, 0);
  relief.cluster.broker.futures.set('t-0', { path: '/a', gib: 0.01 });
  expect(relief.start(0).finish()).toBe('INCOMPLETE');
  expect(relief.cluster.problems).toEqual([expect.stringMatching(/a dead copy of it lies in \/a; .* cluster health/)]);
  expect(relief.cluster.broker.places).toEqual({ 't-0': '/a', 't-1': '/b', 't-2': '/b' });
});
