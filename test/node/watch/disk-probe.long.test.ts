/** The probe of a directory on a real disk that hangs, or that Kafka gives up. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { DiskProbe } from '../../../src/node/watch/disk-probe.ts';
import { pause, until } from '../../e2e/until.ts';
import { runCommand } from '../../machines/command.ts';
import { Machines } from '../../machines/machines.ts';
import { machinesProblem } from '../../machines/requirements.ts';
import { ManualContext } from './manual-context.ts';

/** Each has two probes. Together they are more than the four threads of libuv's pool. */
const DIRS = 3;

async function probedDisk() {
  const machines = Machines.create();
  const context = new ManualContext();
  const disk = machines.diskOf(1);
  const dirs = Array.from({ length: DIRS }, (_, index) => join(disk, `data-${index}`));
  const probes = dirs.flatMap((dir) => {
    mkdirSync(dir);
    writeFileSync(join(dir, '.lock'), '');
    return [new DiskProbe(dir, 'APPEND', context), new DiskProbe(dir, 'FLUSH', context)];
  });
  onTestFinished(() => {
    for (const probe of probes) probe.close();
    machines.destroy();
  });
  const tick = (): void => {
    context.nowMs += 1_000;
    for (const probe of probes) probe.tick(context.nowMs);
  };
  const waits = (): readonly number[] => probes.map((probe) => probe.sighting(context.nowMs + 1).waitingMs);
  const untilDone = (): Promise<void> => until(() => waits().every((ms) => ms === 0), 'the end of all writes');
  tick();
  await until(() => context.successes === probes.length, 'the first writes');
  return { machines, context, disk, dirs, tick, waits, untilDone };
}

describe.skipIf(machinesProblem() !== null)('the probes of a disk', () => {
  test('wait while it hangs, and block no thread of the node', async () => {
    const { machines, context, disk, tick, waits, untilDone } = await probedDisk();
    const failure = { kind: 'hung-disk', node: 1 } as const;
    machines.inject(failure);
    for (let second = 0; second < 20; second++) {
      tick();
      await stat(disk);
      await pause(10);
    }
    // A wait counts from a tick before its probe.
    expect(new Set(waits())).toEqual(new Set([19_201]));
    await machines.mend(failure);
    await untilDone();
    expect(context.successes).toBe(4 * DIRS);
  });

  test('let it be unmounted when Kafka has given up its directories', async () => {
    const { disk, dirs, tick, untilDone } = await probedDisk();
    expect(() => runCommand(['umount', disk])).toThrow('busy');
    for (const dir of dirs) rmSync(join(dir, '.lock'));
    tick();
    await untilDone();
    runCommand(['umount', disk]);
  });
});
