/**
 * The real disk keeps the contract of `Disk` by its system calls. A process runs sequences of operations on top of the
 * shim (test/faults/shim). Then a power loss undoes every change that no system call has made durable.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import type { DiskOp } from '../../src/engine/storage/disk.ts';
import { losePower } from '../faults/shim/power-loss.ts';
import { buildShim, ShimSide } from '../faults/shim/shim.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';

const scratch = scratchForAllTests();
const shim = buildShim(scratch);
if ('reason' in shim) console.warn(`the system calls of the disk are not tested: ${shim.reason}`);

/** One call of `run` or `runSync`. */
interface Step {
  readonly ops: readonly DiskOp[];
  readonly isSync?: boolean;
}

/** Reads sequences of steps from its input, runs each in a directory of its own, and prints their errors. */
const PROGRAM = `
import { readFileSync } from 'node:fs';
import { NodeDisk } from '${pathToFileURL(resolve('dist/engine/storage/node-disk.js'))}';
const sequences = JSON.parse(readFileSync(0, 'utf8'), (key, value) => key === 'chunks' ? value.map((chunk) => Buffer.from(chunk)) : value);
for (const [index, steps] of sequences.entries()) {
  const disk = new NodeDisk(process.env.QUORATE_SHIM_ROOT + '/' + index);
  for (const { ops, isSync } of steps) {
    const error = isSync ? disk.runSync(ops) : await new Promise((done) => disk.run('log', ops, done));
    if (error) console.log(error.message);
  }
  disk.close();
}`;

const FILE = 'a.log';
const write = (position: number, text: string, path = FILE): DiskOp => {
  return { kind: 'write', path, position, chunks: [Buffer.from(text)] };
};
const FLUSH: DiskOp = { kind: 'flush', path: FILE };
const FLUSH_DIRECTORY: DiskOp = { kind: 'flushDirectory', path: '' };
const CREATE: Step = { ops: [write(0, 'first bytes'), FLUSH, FLUSH_DIRECTORY] };
const COMMIT: Step = { ops: [write(2, 'C'), FLUSH] };
const RESERVE: Step = { ops: [{ kind: 'preallocate', path: FILE, from: 20, to: 40 }] };

const CHANGES: readonly (readonly [string, Step])[] = [
  ['write', { ops: [write(4, 'W')] }],
  ['write and flush', { ops: [write(12, 'F'), FLUSH] }],
  ['blocking write', { ops: [write(6, 'S')], isSync: true }],
  ['reserve after the end', RESERVE],
  ['reserve over data', { ops: [{ kind: 'preallocate', path: FILE, from: 8, to: 16 }] }],
  ['truncate', { ops: [{ kind: 'truncate', path: FILE, size: 7 }] }],
  ['replace', { ops: [write(0, 'other file', 'b'), { kind: 'rename', from: 'b', to: FILE }, FLUSH_DIRECTORY] }],
  ['remove and write', { ops: [{ kind: 'remove', path: FILE }, write(0, 'new file'), FLUSH_DIRECTORY] }],
];

describe.skipIf('reason' in shim)('the real disk', () => {
  let runs = 0;

  function newSide(): ShimSide {
    const dir = join(scratch, `${++runs}`);
    return new ShimSide('library' in shim ? shim.library : '', join(dir, 'root'), join(dir, 'side'));
  }

  /** Runs the named sequences. Returns their errors, and their files before and after a power loss. */
  function runAndLosePower(sequences: readonly (readonly [string, readonly Step[]])[], side = newSide()) {
    const dirs = sequences.map((_, index) => join(side.root, `${index}`));
    for (const dir of dirs) mkdirSync(dir, { recursive: true });
    const errors = execFileSync(process.execPath, ['--input-type=module', '-e', PROGRAM], {
      input: JSON.stringify(sequences.map(([, steps]) => steps)),
      env: { ...process.env, ...side.env },
      encoding: 'utf8',
    });
    const readFiles = (): readonly string[] =>
      dirs.flatMap((dir, index) =>
        readdirSync(dir).map((name) => `${sequences[index]?.[0]}: ${name}: ${readFileSync(join(dir, name), 'latin1')}`),
      );
    const before = readFiles();
    const { lost } = losePower(side, 'lost', new SeededRandom(1));
    return { errors, before, after: readFiles(), lost };
  }

  test('makes all earlier changes of a file durable with a write and a flush', () => {
    const pairs = CHANGES.flatMap(([first, a]) =>
      CHANGES.map(([second, b]) => [`${first}, ${second}`, [CREATE, a, b, COMMIT]] as const),
    );
    const { errors, before, after } = runAndLosePower(pairs);
    expect(errors).toBe('');
    expect(before).toHaveLength(pairs.length);
    expect(after).toEqual(before);
  });

  test.each([false, true])('makes all earlier changes durable with a flush alone (blocking: %s)', (isSync) => {
    const { errors, before, after } = runAndLosePower(
      CHANGES.map(([name, { ops }]) => [name, [...CREATE.ops, ...ops, FLUSH].map((op) => ({ ops: [op], isSync }))]),
    );
    expect(errors).toBe('');
    expect(after).toEqual(before);
  });

  test('flushes the bytes of a failed commit with the next one', () => {
    const side = newSide();
    side.failFlush(2);
    const { errors, before, after } = runAndLosePower([['', [CREATE, { ops: [write(5, 'X'), FLUSH] }, COMMIT]]], side);
    expect(errors).toContain('EIO');
    expect(after).toEqual(before);
  });

  test('does not make a commit wait for a flush of reserved zeros', () => {
    const { before, after, lost } = runAndLosePower([['', [CREATE, RESERVE, COMMIT]]]);
    expect(lost).toBe(1);
    expect(after).toEqual(before);
  });

  test('loses a write without a flush', () => {
    const { before, after } = runAndLosePower([['log', [CREATE, { ops: [write(0, 'F')] }]]]);
    expect([before, after]).toEqual([['log: a.log: First bytes'], ['log: a.log: first bytes']]);
  });
});
