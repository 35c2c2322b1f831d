import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { TICK_MS } from '../../../src/base/brokers/watch-times.ts';
import { DiskProbe } from '../../../src/node/watch/disk-probe.ts';
import type { DiskOperation } from '../../../src/schema/commands/node-reports.ts';
import { until } from '../../e2e/until.ts';
import { ManualContext } from './manual-context.ts';

function probed(operation: DiskOperation) {
  const dir = mkdtempSync(join(tmpdir(), 'quorate-probe-'));
  writeFileSync(join(dir, '.lock'), '');
  const context = new ManualContext();
  const probe = new DiskProbe(dir, operation, context);
  onTestFinished(() => {
    probe.close();
    rmSync(dir, { recursive: true, force: true });
  });
  const tick = (): void => {
    context.nowMs += 1_000;
    probe.tick(context.nowMs);
  };
  const succeed = (): Promise<void> => {
    const before = context.successes;
    return until(() => {
      if (context.successes === before) tick();
      return context.successes > before;
    }, 'a write');
  };
  return { dir, context, probe, tick, succeed, waitingMs: () => probe.sighting(context.nowMs + 100).waitingMs };
}

test.each(['APPEND', 'FLUSH'] as const)('%s waits until the write is done, and leaves no file', async (operation) => {
  const { dir, context, tick, succeed, waitingMs } = probed(operation);
  await succeed();
  tick();
  expect(waitingMs()).toBe(100);
  await until(() => context.successes === 2, 'the second write');
  expect([waitingMs(), readdirSync(dir), context.events]).toEqual([0, ['.lock'], []]);
});

test('flushes again after a second only if the device is in doubt', async () => {
  const { context, probe, tick, succeed, waitingMs } = probed('FLUSH');
  await succeed();
  await succeed();
  tick();
  expect(waitingMs()).toBe(0);
  probe.tick(context.nowMs, true);
  expect(waitingMs()).toBe(100);
});

test.each([
  { ticks: 1, isInDoubt: false, expectedMs: 0 },
  { ticks: 2, isInDoubt: false, expectedMs: 100 },
  { ticks: 1, isInDoubt: true, expectedMs: 100 },
])('appends at every second tick, or at each if in doubt: %j', async ({ ticks, isInDoubt, expectedMs }) => {
  const { context, probe, tick, succeed, waitingMs } = probed('APPEND');
  await succeed();
  tick();
  await until(() => context.successes === 2, 'the second write');
  context.nowMs += ticks * TICK_MS;
  probe.tick(context.nowMs, isInDoubt);
  expect(waitingMs()).toBe(expectedMs);
});

test('leaves a directory that Kafka has given up, and returns when Kafka does', async () => {
  const { dir, context, tick, succeed, waitingMs } = probed('APPEND');
  await succeed();
  rmSync(join(dir, '.lock'));
  tick();
  await until(() => waitingMs() === 0, 'the end of the probe');
  expect([context.successes, context.events]).toEqual([1, []]);
  writeFileSync(join(dir, '.lock'), '');
  await succeed();
});

test('a directory in which no file can be made is logged once, and is no delay', async () => {
  const { dir, context, tick, succeed, waitingMs } = probed('FLUSH');
  mkdirSync(join(dir, '.quorate-probe'));
  tick();
  await until(() => context.events.length > 0, 'the error');
  expect(waitingMs()).toBe(0);
  tick();
  rmSync(join(dir, '.quorate-probe'), { recursive: true });
  await succeed();
  expect(context.events).toEqual(['probe-failed']);
});

test('replaces a file that a crash has left', async () => {
  const { dir, succeed } = probed('APPEND');
  writeFileSync(join(dir, '.quorate-probe'), 'x');
  await succeed();
  expect(readdirSync(dir)).toEqual(['.lock']);
});
