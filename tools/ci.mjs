// The steps of `.ci/run`. It runs first what fails most often. This file and those that it imports must run before
// `npm ci`.
import { FETCH_KAFKA, HISTORIES, KAFKA_SMOKE, PORTS, RANDOM_FAILURES, TLS_SETUPS, TWIN_RUN } from './kafka-steps.mjs';
import { OLDEST_RELEASE } from './node-releases.mjs';
import { ENVIRONMENT, runSteps } from './run-steps.mjs';
import { CHECKS, longSteps } from './steps.mjs';

// See test/setup/no-skips.ts. The new user may skip tests, because those run again with this environment.
Object.assign(ENVIRONMENT, { TEST_NO_SKIPS: '1' });

await runSteps([
  ['install and build', 'npm ci'],
  FETCH_KAFKA,
  ['jars against their source', 'node tools/build-jars.mjs --check'],
  ['Chromium and Prometheus', `${install('chromium', 'chromium')} && ${install('promtool', 'prometheus')}`],
  ['iproute2 and nftables', `${install('ip', 'iproute2')} && ${install('nft', 'nftables')}`],
  ['fish and zsh', `${install('fish', 'fish')} && ${install('zsh', 'zsh')}`],
  // Debian's Python cannot create a virtual environment without this package.
  ['Python', `python3 -c 'import ensurepip' || (${aptInstall('python3-venv')})`],
  // These also compile the tests.
  ...CHECKS,
  ['npm start and npm test, as a new user', 'node tools/test-as-new-user.mjs'],
  // The nightly workflow has time for more.
  ...longSteps({ profiles: ['evidence', 'kafka'], liteSeeds: 75, swarmSeeds: 8, quorumRuns: 1, hasPauses: false }),
  ...KAFKA_SMOKE,
  TLS_SETUPS,
  PORTS,
  HISTORIES,
  RANDOM_FAILURES,
  TWIN_RUN,
  ['the oldest release of Node', `node tools/test-releases.mjs --short ${OLDEST_RELEASE}`],
]);

/** The command that installs a Debian package if its program is missing. @param {string} name @param {string} debian */
function install(name, debian) {
  return `(command -v ${name} || (${aptInstall(debian)}))`;
}

/** @param {string} debian */
function aptInstall(debian) {
  return `apt-get update -q && apt-get install -yq --no-install-recommends ${debian}`;
}
