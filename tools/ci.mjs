// The steps of `.ci/run`. It runs first what fails most often. This file and those that it imports must run before
// `npm ci`.
import { spawnSync } from 'node:child_process';
import {
  DISK_HISTORY,
  FETCH_KAFKA,
  HISTORIES,
  KAFKA_SMOKE,
  PORTS,
  RANDOM_FAILURES,
  TLS_SETUPS,
  TWIN_RUN,
} from './kafka-steps.mjs';
import { OLDEST_RELEASE } from './node-releases.mjs';
import { ENVIRONMENT, runSteps } from './run-steps.mjs';
import { CHECKS, longSteps } from './steps.mjs';

/** Debian's packages that the tests need, each with a command that succeeds if it is there. */
const PACKAGES = {
  chromium: 'command -v chromium',
  prometheus: 'command -v promtool',
  iproute2: 'command -v ip',
  nftables: 'command -v nft',
  fish: 'command -v fish',
  zsh: 'command -v zsh',
  // Debian's Python cannot create a virtual environment without this package.
  'python3-venv': "python3 -c 'import ensurepip'",
};

const missing = Object.entries(PACKAGES)
  .filter(([, test]) => spawnSync('sh', ['-c', test]).status !== 0)
  .map(([name]) => name);

const NOTICE = `.ci/run installs these packages on this machine with apt-get, if they are missing:
  ${Object.keys(PACKAGES).join(', ')}
Missing here: ${missing.join(', ') || 'none'}

It also downloads:
  npm packages         into node_modules, which it replaces
  Python packages      into node_modules/.cache
  Kafka, with Maven    into ~/.cache/quorate and ~/.m2
  releases of Node     into quorate-node-releases in the temporary directory

It needs Linux, root, Java and Maven, and takes up to an hour on two cores.`;

const args = process.argv.slice(2);
if (args.length > 0) {
  console.log(`usage: .ci/run [--help]\n\n${NOTICE}`);
  process.exit(args.join() === '--help' ? 0 : 2);
}
console.log(NOTICE);

/** @type {import('./run-steps.mjs').Step} */
const INSTALL_MISSING = [
  "Debian's packages",
  `apt-get update -q && apt-get install -yq --no-install-recommends ${missing.join(' ')}`,
];

// See test/setup/no-skips.ts. The new user may skip tests, because those run again with this environment.
Object.assign(ENVIRONMENT, { TEST_NO_SKIPS: '1' });

await runSteps([
  ['install and build', 'npm ci'],
  FETCH_KAFKA,
  ['jars against their source', 'node tools/build-jars.mjs --check'],
  ...(missing.length > 0 ? [INSTALL_MISSING] : []),
  // These also compile the tests.
  ...CHECKS,
  ['npm start and npm test, as a new user', 'node tools/test-as-new-user.mjs'],
  // The nightly workflow has time for more.
  ...longSteps({ profiles: ['evidence', 'kafka'], liteSeeds: 75, swarmSeeds: 8, quorumRuns: 1, hasPauses: false }),
  ...KAFKA_SMOKE,
  TLS_SETUPS,
  PORTS,
  HISTORIES,
  DISK_HISTORY,
  RANDOM_FAILURES,
  TWIN_RUN,
  ['the oldest release of Node', `node tools/test-releases.mjs --short ${OLDEST_RELEASE}`],
]);
