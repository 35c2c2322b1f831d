import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { FORBIDS_SKIPS, NoSkips } from './test/setup/no-skips.ts';
import { ShortReport } from './test/setup/short-report.ts';
import { LIBRARY } from './test/setup/typescript-hooks.mjs';

const resolve = { alias: { quorate: fileURLToPath(LIBRARY) } };

/** Slow files, which `npm run test:long` runs. CONTRIBUTING.md has the rule. */
const LONG = 'test/**/*.long.test.ts';
const KAFKA = 'test/kafka/real/**/*.test.ts';
/** They need the images that test/containers/main.ts builds. */
const CONTAINERS = 'test/containers/**/*.test.ts';
/** Damages files byte by byte: some bytes with every change, all of them in the long run. */
const CORRUPTION = 'test/engine/storage/corruption*.test.ts';
/** They need Helm and the servers of Kubernetes. */
const KUBERNETES = 'test/kubernetes/real/**/*.test.ts';
/** They need a Kubernetes in which Strimzi's operator runs. */
const STRIMZI = 'test/strimzi/**/*.test.ts';
/** They need a cluster of Kubernetes that has the images. */
const PODS = 'test/kubernetes/pods/**/*.test.ts';
/** They run the examples of the manual. */
const MANUAL = 'test/manual/*.session.ts';
/** Gives the property tests the same seed in every run. */
const SEED = 'test/seed.ts';

/**
 * Each process takes one file after the other: to load everything again for each took as long as the tests.
 * test/setup/leaves-nothing.ts sees that they do not disturb each other.
 */
const shared = { isolate: false, setupFiles: [SEED, 'test/setup/leaves-nothing.ts'] };

/**
 * Unit and end-to-end tests share their workers. Many tests wait, so there is one worker more than there are
 * processors. test/e2e/cluster.ts has port ranges for nine workers.
 */
const quick = {
  ...shared,
  maxWorkers: Math.min(availableParallelism() + 1, 9),
  sequence: { groupOrder: 1, setupFiles: 'list' as const },
  // In a single run, Node imports the modules itself, which is faster. Watching needs Vite's graph of modules.
  experimental: { viteModuleRunner: !process.argv.includes('run'), nodeLoader: false },
  // bin/quorate says why V8 gets fewer threads.
  execArgv: ['--max-semi-space-size=32', '--v8-pool-size=0'],
  setupFiles: ['test/setup/typescript.mjs', ...shared.setupFiles, 'test/setup/between-files.ts'],
};

/** These timeouts only end tests that hang. On a busy machine, a test can take minutes. */
const processTimeouts = { testTimeout: 400_000, hookTimeout: 180_000 };

/** See test/mutation/README.md. vitest loads a runner before the hooks for TypeScript. */
const mutation = { runner: 'dist-test/test/mutation/runner.js', maxWorkers: availableParallelism() };

/** From this file, tools/test-as-new-user.mjs learns which tests were skipped. */
const report = process.env.TEST_REPORT_FILE;

export default defineConfig({
  test: {
    reporters: [
      process.env.TEST_SHORT_REPORT === '1' ? new ShortReport() : 'default',
      ...(report === undefined ? [] : ['json']),
      ...(FORBIDS_SKIPS ? [new NoSkips()] : []),
    ],
    ...(report !== undefined && { outputFile: report }),
    projects: [
      {
        resolve,
        test: {
          ...quick,
          name: 'unit',
          include: ['test/**/*.test.ts'],
          exclude: ['test/e2e/**', KAFKA, KUBERNETES, PODS, CONTAINERS, STRIMZI, LONG],
          testTimeout: 300_000,
          hookTimeout: processTimeouts.hookTimeout,
          ...(process.env.TEST_MUTATION_DIR !== undefined && mutation),
        },
      },
      {
        resolve,
        test: { ...quick, ...processTimeouts, name: 'e2e', include: ['test/e2e/**/*.test.ts'], exclude: [LONG] },
      },
      {
        resolve,
        test: {
          ...shared,
          ...processTimeouts,
          maxWorkers: 2,
          name: 'long',
          include: [LONG, CORRUPTION],
          exclude: [KAFKA],
          env: { EVERY_BYTE: '1' },
          sequence: { groupOrder: 2 },
        },
      },
      { test: { ...processTimeouts, name: 'kubernetes', include: [KUBERNETES], fileParallelism: false } },
      { test: { name: 'pods', include: [PODS], testTimeout: 1_200_000, hookTimeout: 600_000, fileParallelism: false } },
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
      { resolve, test: { ...processTimeouts, name: 'manual', include: [MANUAL], fileParallelism: false } },
      { test: { ...processTimeouts, name: 'containers', include: [CONTAINERS], fileParallelism: false } },
      { test: { name: 'strimzi', include: [STRIMZI], testTimeout: 1_800_000, hookTimeout: 900_000 } },
    ],
  },
});
