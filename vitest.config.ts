import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';

/** Tests of the examples run against the sources of the library that they import by its name. */
const resolve = { alias: { quorate: fileURLToPath(new URL('./src/index.ts', import.meta.url)) } };

/** What takes more than half a minute runs with `npm run test:long`: its file is called so. */
const LONG = 'test/**/*.long.test.ts';
const KAFKA = 'test/kafka/real/**/*.test.ts';
/** Damages files byte by byte: some bytes with every change, all of them in the long run. */
const CORRUPTION = 'test/engine/storage/corruption*.test.ts';
/** Gives the property tests the same seed in every run. */
const SEED = 'test/seed.ts';

/**
 * Each process takes one file after the other: to load everything anew for each took as long as the tests.
 * test/leaves-nothing.ts sees that they do not disturb each other.
 */
const shared = { isolate: false, setupFiles: [SEED, 'test/leaves-nothing.ts'] };

/** Tests on real processes mostly wait: two files at once, on ports of their own (test/e2e/cluster.ts). */
const onProcesses = { ...shared, maxWorkers: 2, testTimeout: 400_000, hookTimeout: 180_000 };

export default defineConfig({
  test: {
    projects: [
      {
        resolve,
        test: {
          ...shared,
          name: 'unit',
          include: ['test/**/*.test.ts'],
          exclude: ['test/e2e/**', KAFKA, LONG],
          // Of its own accord vitest leaves one processor idle.
          maxWorkers: availableParallelism(),
          // For what hangs. On a busy machine a thousand random histories take minutes, and that is no fault.
          testTimeout: 300_000,
          sequence: { groupOrder: 1 },
        },
      },
      {
        resolve,
        test: {
          ...onProcesses,
          name: 'e2e',
          include: ['test/e2e/**/*.test.ts'],
          exclude: [LONG],
          sequence: { groupOrder: 2 },
        },
      },
      {
        resolve,
        test: {
          ...onProcesses,
          name: 'long',
          include: [LONG, CORRUPTION],
          exclude: [KAFKA],
          env: { EVERY_BYTE: '1' },
          sequence: { groupOrder: 3 },
        },
      },
      {
        resolve,
        test: {
          name: 'kafka',
          include: [KAFKA],
          setupFiles: [SEED],
          testTimeout: 300_000,
          hookTimeout: 60_000,
          fileParallelism: false,
        },
      },
    ],
  },
});
