import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { type Census, censusOf, pilesOf } from './heap-census.ts';

/** Prints three snapshots of its heap. */
const PROGRAM = `
  class Leak { names = new Set(); listeners = []; }
  class Cache { entries = []; }
  class Busy { requests = []; }
  class Window { samples = Array.from({ length: 20 }, () => ({})); }
  const parts = (globalThis.parts = { leak: new Leak(), cache: new Cache(), busy: new Busy(), window: new Window() });
  for (let period = 1; period <= 3; period++) {
    for (let n = 0; n < 3; n++) {
      parts.leak.names.add('user-' + period + n);
      parts.leak.listeners.push(function onClose() {});
      parts.cache.entries.push({});
      parts.window.samples = [...parts.window.samples.slice(1), {}];
    }
    parts.busy.requests = Array.from({ length: 10 * period }, () => ({}));
    for await (const chunk of process.getBuiltinModule('v8').getHeapSnapshot()) process.stdout.write(chunk);
    process.stdout.write('\\0');
  }`;

test('finds what piles up in a real heap, but not a cache, a full window or work in flight', () => {
  const args = ['--input-type=module', '-e', PROGRAM];
  const snapshots = execFileSync(process.execPath, args, { encoding: 'utf8', maxBuffer: 2 ** 27 }).split('\0', 3);
  const censuses = snapshots.map((snapshot) => censusOf(snapshot, ['Cache'])) as [Census, Census, Census];
  const piles = pilesOf(...censuses, 3).filter((pile) => / in (Leak|Cache|Busy|Window):/.test(pile));
  expect(piles.map((pile) => pile.split(':')[0]).sort()).toEqual(['onClose in Leak', 'string in Leak']);
});
