// The steps of `npm run check`, `npm test`, `npm run test:long` and `.ci/run`. All but the builds need a build first.

/** @typedef {import('./run-steps.mjs').Step} Step */
/** @typedef {import('./run-steps.mjs').Steps} Steps */

/** Every commit is tested with the same seeds, so that no run fails by chance. `npm run sim:nightly` tries new ones. */
const FIRST_SEED = 1;
/** `npm test` runs the first lite seeds, and the long tests run the others. */
const FIRST_SEEDS = 15;
const FIRST_SWARM_SEED = 41;
/** With several jobs, the simulator sets this by itself (test/sim/cli/seed-pool.ts). */
const LARGE_HEAP = 'NODE_OPTIONS=--max-semi-space-size=32';
/** Only a run of this many lite seeds is checked for its minimum coverage. */
const COVERING_LITE_SEEDS = 2000;
/** Planted bugs that are found at once, to check that the oracles work. `npm test -- mutants` plants all of them. */
const SHORT_LIVED =
  'majority-of-half,vote-before-durable,write-without-flush,broker-epoch-off-by-one,replies-when-appended';

/** @type {Step} */
export const COMPILE = ['compile', 'tsc -b tsconfig.json examples/log-broker'];
/** @type {Step} */
export const COMPILE_TESTS = ['compile the tests', 'tsc -p tsconfig.test.json'];
/** @type {Step} */
export const BUILD = ['build', 'node tools/build.mjs'];
/** @type {Step} */
export const BUILD_FOR_TESTS = ['build', `${BUILD[1]} && ${COMPILE_TESTS[1]}`];

/** @type {Step} */
export const PYTHON_STORE = ['Python store: install, lint and types', 'node tools/python-store.mjs'];

/** These need the compiled library. @type {Steps} */
export const CHECKS = [
  [
    ['types', `${COMPILE_TESTS[1]} && tsc -p console && tsc -p tools`],
    ['format and lint', 'biome ci --error-on-warnings . && buf lint proto'],
    ['house rules', 'node tools/tidy.mjs'],
    // `npm run generate` updates these files. The API report shows reviewers every change of the public API.
    ['generated files', 'api-extractor run && node tools/generate-proto.mjs --check'],
    ['lists of commands', 'node tools/command-table.mjs --check'],
    ['manifests', 'node tools/manifests.mjs --check'],
  ],
];

/** @type {Steps} */
export const QUICK = [
  ['simulator', `${LARGE_HEAP} npm run -s sim -- ${seedFlags('lite', FIRST_SEEDS, FIRST_SEED)} --jobs 1`, 'background'],
  // One run of vitest gives each of its processes its own ports.
  ['unit and end-to-end tests', 'TEST_SHORT_REPORT=1 vitest run --project unit --project e2e --silent=passed-only'],
];

/**
 * @typedef {object} LongSizes
 * @property {readonly string[]} profiles Those that run 100 seeds, and must reach their minimum coverage.
 * @property {number} liteSeeds
 * @property {number} swarmSeeds
 * @property {number} quorumRuns
 * @property {boolean} hasPauses
 */

export const LONG = longSteps({
  profiles: ['evidence', 'kafka', 'moves'],
  liteSeeds: COVERING_LITE_SEEDS,
  swarmSeeds: 30,
  quorumRuns: setting('QUORATE_FAULT_RUNS', 3),
  hasPauses: true,
});

/** @param {LongSizes} sizes @returns {Steps} */
export function longSteps(sizes) {
  const { quorumRuns, hasPauses } = sizes;
  /** @type {Step} */
  const plantedBugs = [
    'simulator: planted bugs',
    `${program('sim/mutants/main')} --only ${SHORT_LIVED} --bases 1 --max-lite 20`,
  ];
  return [
    // Tests with real processes mostly wait. The simulator uses the remaining processor time.
    ['simulator: further seeds', furtherSeeds(sizes), 'low-priority'],
    ['long tests', 'vitest run --project long'],
    [['faults: brokers', `${program('faults/main')} brokers --minutes 0.3 --seed 2`], PYTHON_STORE],
    // This seed begins with a pause, a cut link and a crash.
    ['faults: store', `${program('faults/main')} store --minutes 0.2 --seed 40582`],
    ['faults: quorum', `${program('faults/main')} quorum --runs ${quorumRuns}`],
    hasPauses ? [['faults: pauses', `${program('faults/main')} pauses`], plantedBugs] : plantedBugs,
  ];
}

/** Each profile is one run, because a shorter one is not checked for its minimum coverage. @param {LongSizes} sizes */
function furtherSeeds({ profiles, liteSeeds, swarmSeeds }) {
  const lite = simulator('lite', liteSeeds, FIRST_SEED + FIRST_SEEDS);
  return [
    ...profiles.map((profile) => `${simulator(profile, 100, FIRST_SEED)} --require-coverage`),
    liteSeeds >= COVERING_LITE_SEEDS ? `${lite} --require-coverage` : lite,
    simulator('swarm', swarmSeeds, FIRST_SWARM_SEED),
  ].join(' && ');
}

/** The command that runs a compiled program of the folder test. @param {string} path */
export function program(path) {
  return `node --enable-source-maps dist-test/test/${path}.js`;
}

/** @param {string} profile @param {number} seeds @param {number} first */
function simulator(profile, seeds, first) {
  return `${program('sim/main')} ${seedFlags(profile, seeds, first)}`;
}

/** @param {string} profile @param {number} seeds @param {number} first */
function seedFlags(profile, seeds, first) {
  return `--profile ${profile} --seeds ${seeds} --seed ${first}`;
}

/** @param {string} name @param {number} otherwise */
function setting(name, otherwise) {
  return Number(process.env[name] ?? otherwise);
}
