// The steps of `npm run check` and `npm test`.

/** Every commit is tested with the same seeds, so that no run fails by chance. `npm run sim:nightly` tries fresh ones. */
const FIRST_SEED = 1;
/** Every change is tested with the first seeds, the long tests use the others. */
const FIRST_SEEDS = { lite: 300, swarm: 3 };
const FURTHER_SEEDS = { lite: setting('QUORATE_SIM_SEEDS', 2700), swarm: setting('QUORATE_SIM_SWARM', 27) };
/** Planted bugs that are found at once, to check that the oracles work. The others take minutes: npm run sim:mutants. */
const SHORT_LIVED =
  'majority-of-half,vote-before-durable,write-without-flush,broker-epoch-off-by-one,replies-when-appended';

/** @type {readonly (Step | readonly Step[])[]} */
export const CHECK = [
  [
    ['format and lint', 'npx biome ci --error-on-warnings .'],
    [
      'types',
      'npx tsc -b tsconfig.json examples/log-broker && npx tsc -p tsconfig.test.json --noEmit && npx tsc -p console',
    ],
  ],
  ['tidy', 'node tools/tidy.mjs'],
  // Fails if the public API differs from api/quorate.api.md. `npm run api` updates that file, so that reviews show the change.
  ['public API', 'npx api-extractor run'],
  ['proto', 'npx buf lint proto'],
  ['unit tests', 'npx vitest run --project unit'],
];

/** @typedef {import('./run-steps.mjs').Step} Step */

const BUILD = 'npm run --silent build && npx tsc -p tsconfig.test.json';
/** The scripts in package.json build first, which must not happen while another program is being started from the same files. */
const program = (path) => `node --enable-source-maps dist-test/test/${path}/main.js`;
/** Tests with real processes mostly wait. The simulator uses the rest of the time, with low priority. */
const IN_THE_GAPS = 'nice -n 19';
/** With the lowest priority, the first seeds would take hours on a machine that has other work. */
const NOT_STARVED = 'nice -n 2';

/** @param {{ readonly lite: number, readonly swarm: number }} count */
const simulator = ({ lite, swarm }, first, priority = IN_THE_GAPS) =>
  `${priority} ${program('sim')} --seeds ${lite} --swarm ${swarm} --seed ${first}`;

/** @type {readonly (Step | readonly Step[])[]} */
export const SHORT = [
  ['build', BUILD],
  [
    ['end to end', 'npx vitest run --project e2e'],
    ['simulator', simulator(FIRST_SEEDS, FIRST_SEED, NOT_STARVED)],
  ],
];

/** @type {readonly (Step | readonly Step[])[]} */
export const LONG = [
  ['build', BUILD],
  [
    // These tests mostly wait.
    ['real processes: pauses', `${program('faults')} pauses`],
    [
      'simulator: further seeds, planted bugs',
      `${simulator(half(FURTHER_SEEDS), FIRST_SEED + FIRST_SEEDS.lite)} && ${IN_THE_GAPS} ${program('sim/mutants')} --only ${SHORT_LIVED} --bases 1 --max-lite 20`,
    ],
  ],
  [
    [
      'real processes: long tests, faults',
      `npx vitest run --project long && ${program('faults')} brokers --minutes 0.5 && ${program('faults')} quorum --runs ${setting('QUORATE_FAULT_RUNS', 4)}`,
    ],
    [
      'simulator: the last seeds',
      simulator(half(FURTHER_SEEDS), FIRST_SEED + FIRST_SEEDS.lite + half(FURTHER_SEEDS).lite),
    ],
  ],
];

/** @param {{ readonly lite: number, readonly swarm: number }} count */
function half({ lite, swarm }) {
  return { lite: Math.ceil(lite / 2), swarm: Math.ceil(swarm / 2) };
}

/** @param {string} name @param {number} otherwise */
function setting(name, otherwise) {
  return Number(process.env[name] ?? otherwise);
}
