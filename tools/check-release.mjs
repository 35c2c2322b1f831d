// `npm run check:release`: runs a part of every suite. It goes on after a failure, so that one run shows all of them.
import { parseArgs } from 'node:util';
import { runSteps } from './run-steps.mjs';

const PRODUCERS = '--producers java-acks1,java-default,java-transactions';
/** Files in test/kafka/real that replace or move metadata, or guard rights, and that `.ci/run` leaves out. */
const KAFKA_TESTS = ['stale-backup', 'set-back', 'hand-back', 'kept-topics/undeleted-offsets', 'revoked-rights', 'tls'];

/** The arguments for each suite that `.ci/run` lacks, or has too little of. @type {Readonly<Record<string, string>>} */
const PARTS = {
  kafka: KAFKA_TESTS.map((name) => `test/kafka/real/${name}.test.ts`).join(' '),
  restarts: `--runs 1 --kafka-runs 1 ${PRODUCERS} quorate-upgrade`,
  twins: `--runs 1 --kafka-runs 1 ${PRODUCERS} crash hung-disk cut-link`,
  manual: '',
  mistakes: '--requests 1-50',
  'kafka-own': '--short',
  'long-life': '--short',
  mutation: '--count 100',
  containers: 'archive compose-engine',
  kubernetes: '',
  pods: 'secured',
  strimzi: '-t combined',
};

/** @type {readonly import('./run-steps.mjs').Step[]} */
const STEPS = [
  ['ci', '.ci/run'],
  ...Object.entries(PARTS).map(([suite, args]) => /** @type {const} */ ([suite, `npm test -- ${suite} ${args}`])),
];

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
