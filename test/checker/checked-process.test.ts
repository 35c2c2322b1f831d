import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { CheckedProcess, type ProcessEnd } from '../../src/checker/cluster/checked-process.ts';
import { pause, until } from '../e2e/until.ts';
import { scratchForEachTest } from '../fixtures/scratch.ts';

/** Prints numbers, and ends normally on SIGTERM. */
const COUNTS =
  "let n = 0; setInterval(() => console.log(n++), 10); process.on('SIGTERM', () => process.exit(0)); console.log('up')";

const dir = scratchForEachTest();
let ends: ProcessEnd[] = [];
const processes: CheckedProcess[] = [];

beforeEach(() => {
  ends = [];
});

afterEach(async () => {
  await Promise.all(processes.splice(0).map((process) => process.stop('SIGKILL')));
});

function supervise(script: string, mayEnd = (_code: number | null, _lastWords: string) => false): CheckedProcess {
  const supervised = new CheckedProcess({
    ...{
      name: 'one',
      command: [process.execPath, '-e', script],
      cwd: dir,
      logFile: join(dir, 'log'),
      nowMs: () => 0,
      mayEnd,
    },
    onEnd: (end) => ends.push(end),
  });
  processes.push(supervised);
  supervised.start();
  return supervised;
}

const log = (): string => readFileSync(join(dir, 'log'), 'utf8');
const starts = (): number => log().split('up\n').length - 1;

test('a paused process makes no progress until it is resumed', async () => {
  const supervised = supervise(COUNTS);
  await until(() => log().includes('3\n'), 'numbers');
  expect(supervised.pause()).toBe(true);
  expect(supervised.pause()).toBe(false);
  // Output from before the pause may still arrive.
  let before = '';
  await until(async () => {
    before = log();
    await pause(100);
    return log() === before;
  }, 'the output to stop');
  supervised.resume();
  await until(() => log().length > before.length, 'more numbers');
  expect(ends).toEqual([]);
});

test('a process stopped by a fault is not reported, and stays down until it is started', async () => {
  const supervised = supervise(COUNTS);
  for (const signal of ['SIGKILL', 'SIGTERM'] as const) {
    for (const paused of [false, true]) {
      const before = starts();
      supervised.start();
      await until(() => starts() > before || before === 0, 'another start');
      await until(() => /\d\n$/.test(log()), 'numbers');
      if (paused) supervised.pause();
      expect(await supervised.stop(signal)).toBe(true);
      expect(supervised.isRunning).toBe(false);
      expect(await supervised.stop(signal)).toBe(false);
    }
  }
  expect(ends).toEqual([]);
});

test('a process that exits by itself is reported with its last output, and restarted', async () => {
  supervise("console.log('up'); console.log('invariant 3 is broken'); process.exit(7)");
  await until(() => ends.length === 2, 'two ends');
  expect(ends[0]).toEqual({
    ...{ process: 'one', atMs: 0, code: 7, signal: null, cause: 'by itself', excused: false },
    lastWords: expect.stringMatching(/0\.000 s {2}up\n0\.000 s {2}invariant 3 is broken$/),
  });
});

test('a process that exits for an allowed reason is excused', async () => {
  supervise("console.log('registration lost'); process.exit(1)", (code, words) => code === 1 && /lost/.test(words));
  await until(() => ends.length > 0, 'an end');
  expect(ends[0]?.excused).toBe(true);
});

test('a process that fails while shutting down is reported', async () => {
  const supervised = supervise(
    "process.on('SIGTERM', () => process.exit(3)); setInterval(() => {}, 1000); console.log('up')",
  );
  await until(() => starts() === 1, 'the start');
  await supervised.stop('SIGTERM');
  expect(ends).toMatchObject([{ code: 3, cause: 'told to stop', excused: false }]);
});

test('a process must shut down cleanly only once it has printed something', async () => {
  const silent = supervise('setInterval(() => {}, 1000)');
  await silent.stop('SIGTERM');
  expect(ends).toEqual([]);
  const speaking = supervise("setInterval(() => {}, 1000); console.log('up')");
  await until(() => starts() === 1, 'the start');
  await speaking.stop('SIGTERM');
  expect(ends).toMatchObject([{ code: null, signal: 'SIGTERM', cause: 'told to stop', excused: false }]);
});
