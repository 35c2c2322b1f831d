// The steps with real Kafka brokers that every commit on main must pass. `npm test -- kafka` runs all such tests.
import { program } from './steps.mjs';

/** Files in test/kafka/real. Those that depend on most of the code come first, so that a failure shows early. */
const SMOKE_TESTS = ['short-migration', 'fencing', 'min-isr', 'unclean-election', 'smoke', 'node-files'];

/** Fails if Kafka cannot run here. The tests would only skip themselves. @type {import('./run-steps.mjs').Step} */
export const FETCH_KAFKA = ['fetch Kafka', 'node tools/fetch-kafka.mjs'];

/** One step for each file, so that a name that matches no file fails. @type {import('./run-steps.mjs').Steps} */
export const KAFKA_SMOKE = [
  ...SMOKE_TESTS.map((name) => smokeStep(name)),
  smokeStep('authorization/comparison/beside-kafka', "-t 'a few sets'"),
];

/**
 * Among these controllers are lists of addresses, and further listeners with their own mapping rules or with the login
 * of an example. Seed 1336 has a trusted certificate with a wrong signature in its chain.
 * The step needs the compiled tests, and no cluster.
 * @type {import('./run-steps.mjs').Step}
 */
export const TLS_SETUPS = [
  'Kafka: TLS set-ups',
  ['--setups 100', '--setups 1 --seed 1336', '--controllers 20 --seed 56']
    .map((options) => `${program('kafka/tls-setups/main')} ${options}`)
    .join(' && '),
];

/**
 * The same cases in each run. In the other set-ups of this suite, a node's timers decide what a case does, or too few
 * cases fit into a minute.
 *
 * @type {import('./run-steps.mjs').Step}
 */
export const PORTS = [
  'nearly valid and costly input at the ports',
  `${program('ports/main')} --seed 1 --cases 300 --setup ssl,sasl,sasl-ssl,roles,java,costly-ssl,costly-sasl,stand-in,shadow,library`,
];

/** A virtual environment of Python, for librdkafka's clients. */
const LIBRDKAFKA = 'node_modules/.cache/librdkafka';

/**
 * The first seed hangs a disk, loses a machine, blocks a port and moves replicas. The last 17 s are calm, so that
 * transactions make enough progress on a slow host too. The second seed loses a machine while long transactions end.
 * Then it hangs a disk, changes the active controller and pauses a JVM. The step needs the compiled tests, and fails
 * where the machines cannot run.
 * @type {import('./run-steps.mjs').Step}
 */
export const RANDOM_FAILURES = [
  'Kafka: random failures',
  [
    `${program('machines/random-failures/main')} --seed 579 --minutes 1.15`,
    `python3 -m venv ${LIBRDKAFKA}`,
    `${LIBRDKAFKA}/bin/pip install --quiet confluent-kafka==2.16.2`,
    `export QUORATE_BENCH_PYTHON=${LIBRDKAFKA}/bin/python`,
    `${program('machines/random-failures/main')} transactions --seed 82249 --failures 4`,
  ].join(' && '),
];

/**
 * A pause that Kafka sits out, and in which an early move would lose messages with acks=0 or acks=1. The median of
 * three runs outlasts a slow moment of the host. Then comes a pause that is too short for a broker to be sick, and a
 * rolling restart takes one node through its turn.
 * The step has the same needs as the one above.
 * @type {import('./run-steps.mjs').Step}
 */
export const TWIN_RUN = [
  'Kafka: twin run',
  [
    `${program('machines/twin-runs/main')} --cases pause-5,pause-2,broken-file --once pause-2,broken-file`,
    '--runs 3 --kafka-runs 2 --warm-up 2 --producers java-acks0,java-acks1,java-default,java-transactions',
  ].join(' '),
];

/**
 * In seed 8, a broker of another cluster visits separate controllers. In seed 271, two combined nodes are killed one
 * after the other, and logs are emptied in between. Neither history destroys a disk or forces an election, so Quorate
 * must do no harm at all, and Kafka need not run. The step needs the compiled tests.
 * @type {import('./run-steps.mjs').Step}
 */
export const HISTORIES = [
  'Kafka: histories',
  `rm -rf dist-test/short-histories && ${program('kafka/histories/main')} --seeds 8,271 --steps 4 --lazy --dir dist-test/short-histories`,
];

/**
 * In seed 1, a disk dies while it is emptied, and the operator removes it. The step needs the compiled tests.
 * @type {import('./run-steps.mjs').Step}
 */
export const DISK_HISTORY = [
  'Kafka: a history of disks',
  `rm -rf dist-test/disk-history && ${program('kafka/histories/main')} --disks --seeds 1 --steps 2 --dir dist-test/disk-history`,
];

/** @param {string} name @returns {import('./run-steps.mjs').Step} */
function smokeStep(name, flags = '') {
  return [`Kafka: ${name}`, `vitest run --project kafka test/kafka/real/${name}.test.ts ${flags}`];
}
