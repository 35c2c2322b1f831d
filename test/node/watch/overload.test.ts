import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type LoadSample, OverloadMeter } from '../../../src/node/watch/overload-meter.ts';
import { ProcessorLoad } from '../../../src/node/watch/processor-load.ts';

const NORMAL: LoadSample = { runnablePerCore: 7.5, throttledShare: 0.5, lateMs: 50 };

/** `pattern`: `x` for a sample with `high`, `.` for a normal one. Returns the verdicts in the same form. */
function verdicts(pattern: string, high: Partial<LoadSample> = { runnablePerCore: 10 }): string {
  const meter = new OverloadMeter();
  return pattern.replace(/./g, (sample) => {
    meter.add(sample === 'x' ? { ...NORMAL, ...high } : NORMAL);
    return meter.isOverloaded ? 'x' : '.';
  });
}

test.each([{ runnablePerCore: 8 }, { throttledShare: 1 }, { lateMs: 300 }])('four samples with %o begin it', (high) => {
  expect(verdicts('.xxxxx', high)).toBe('....xx');
});

test('short bursts are no overload', () => {
  expect(verdicts('xxx..xxx..x.x.x.x')).not.toContain('x');
});

test('an overload outlasts short breaks, and ends after a long one', () => {
  expect(verdicts('xxxxxxxx...xxxxxxxx........')).toBe('...xxxxxxxxxxxxxxxxxxxxxxx.');
});

test('the bursts of a normal load do not keep an overload up', () => {
  expect(verdicts('xxxx..x..x..x..x')).toBe('...xx...........');
});

function machine(files: Readonly<Record<string, string>>) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-load-'));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  };
  for (const [path, text] of Object.entries(files)) write(path, text);
  const load = new ProcessorLoad(root, 2);
  onTestFinished(() => {
    load.close();
    rmSync(root, { recursive: true });
  });
  return { load, write };
}

test('counts the tasks that can run, and not the averages', () => {
  const { load, write } = machine({ 'proc/loadavg': '90.00 80.00 70.00 1/500 1234\n' });
  expect(load.sample().runnablePerCore).toBe(0);
  write('proc/loadavg', '0.10 0.10 0.10 21/500 1234\n');
  expect(load.sample().runnablePerCore).toBe(10);
});

test.each([
  ['0::/system.slice/quorate.service\n', 'sys/fs/cgroup/system.slice/quorate.service/cpu.stat'],
  ['4:cpu,cpuacct:/docker/1\n', 'sys/fs/cgroup/cpu/cpu.stat'],
])('measures the throttling since the last sample in the cgroup %j', (membership, path) => {
  const { load, write } = machine({ 'proc/self/cgroup': membership, [path]: 'nr_periods 100\nnr_throttled 90\n' });
  expect(load.sample().throttledShare).toBe(0);
  write(path, 'nr_periods 104\nnr_throttled 91\n');
  expect([load.sample().throttledShare, load.sample().throttledShare]).toEqual([0.25, 0]);
});

test('a system without these files shows no load', () => {
  expect(machine({}).load.sample()).toEqual({ runnablePerCore: 0, throttledShare: 0 });
});
