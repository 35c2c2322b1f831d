// `npm run check:release`: runs a part of every suite. It goes on after a failure, so that one run shows all of them.
import { parseArgs } from 'node:util';
import { runSteps } from './run-steps.mjs';

/** A comparison needs two runs on Kafka. */
const TWIN_OPTIONS = '--runs 1 --kafka-runs 2 --producers java-acks1,java-default,java-transactions';
/** Files in test/kafka/real that move metadata or leaderships, or guard rights, and that `.ci/run` leaves out. */
const KAFKA_TESTS = [
  'stale-backup',
  'set-back',
  'kept-topics/undeleted-offsets',
  'revoked-rights',
  'tls',
  'old-certificates',
  'sick-broker',
];

/**
 * `.ci/run` comes last because it fails least often: every commit on main has passed it. The other steps run what it
 * lacks, or has too little of.
 * @type {readonly import('./run-steps.mjs').Step[]}
 */
const STEPS = [
  partOf('pods', "secured -t 'is replaced|lost no message'"),
  partOf('strimzi', '-t combined'),
  partOf('kubernetes', 'values hooks'),
  partOf('containers', 'archive compose-engine'),
  partOf('twins', `${TWIN_OPTIONS} --early-topics both crash hung-disk cut-link`),
  partOf('restarts', `${TWIN_OPTIONS} quorate-upgrade`),
  partOf('kafka', KAFKA_TESTS.map((name) => `test/kafka/real/${name}.test.ts`).join(' ')),
  partOf('kafka', "test/kafka/real/hand-back.test.ts -t 'survives a kill'", 'hand-back'),
  partOf('kafka', "test/kafka/real/rolling-restart.test.ts -t 'the last release'", 'upgrade'),
  ['past', 'PAST_SHORT=1 npm test -- kafka test/kafka/real/kept-topics/past/past.test.ts'],
  partOf('manual', ''),
  partOf('mistakes', '--requests 1-50'),
  partOf('histories', '--seeds 1-6'),
  partOf('histories', '--disks --seeds 1-8', 'disks'),
  partOf('tls', '--setups 2000'),
  partOf('ports', '--seed 2 --cases 2000'),
  partOf('kafka-own', '--short'),
  partOf('long-life', '--short'),
  partOf('mutation', '--count 100'),
  ['ci', '.ci/run'],
];

/** @param {string} suite @param {string} args @returns {import('./run-steps.mjs').Step} */
function partOf(suite, args, name = suite) {
  return [name, `npm test -- ${suite} ${args}`];
}

const { values, positionals } = parseArgs({ options: { help: { type: 'boolean' } }, allowPositionals: true });
const rows = STEPS.map(([name, command]) => `  ${name.padEnd(12)}${command}`);
const usage = `usage: npm run check:release -- [STEP…]\n\nWithout a name, all steps run.\n\n${rows.join('\n')}`;
const unknown = positionals.find((given) => !STEPS.some(([name]) => name === given));
if (values.help) {
  console.log(usage);
} else if (unknown !== undefined) {
  console.error(`error: unknown step '${unknown}'\n\n${usage}`);
  process.exitCode = 2;
} else {
  await runSteps(
    STEPS.filter(([name]) => positionals.length === 0 || positionals.includes(name)),
    { goesOn: true },
  );
}
