// The steps of `.ci/run`. It runs first what fails most often. This file and those that it imports must run before
// `npm ci`.
import { FETCH_KAFKA, KAFKA_SMOKE, MISTAKES, RANDOM_FAILURES, TWIN_RUN } from './kafka-steps.mjs';
import { runSteps } from './run-steps.mjs';
import { COMPILE_TESTS, LONG, program } from './steps.mjs';

await runSteps([
  ['install and build', 'npm ci'],
  FETCH_KAFKA,
  ['jars against their source', 'node tools/build-jars.mjs --check'],
  // The tests of the console and of the metrics would skip themselves without these.
  ['Chromium and Prometheus', `${install('chromium', 'chromium')} && ${install('promtool', 'prometheus')}`],
  // So would the tests on the machines.
  ['iproute2 and nftables', `${install('ip', 'iproute2')} && ${install('nft', 'nftables')}`],
  COMPILE_TESTS,
  ['npm start and npm test, as a new user', 'node tools/test-as-new-user.mjs'],
  ...LONG,
  ['soak test: short form', `${program('long-life/main')} --short`],
  ...KAFKA_SMOKE,
  MISTAKES,
  RANDOM_FAILURES,
  TWIN_RUN,
  ['another release of Node', 'node tools/test-releases.mjs --short'],
  ["Kafka's own tests", `${program('kafka/own/main')} --short`],
]);

/** The command that installs a Debian package if its program is missing. @param {string} name @param {string} debian */
function install(name, debian) {
  return `(command -v ${name} || (apt-get update -q && apt-get install -yq --no-install-recommends ${debian}))`;
}
