// Runs the README's `npm ci`, `npm start` and `npm test` as a new user, on the Node that it recommends. Test files that
// skip a test there, for lack of Java or root, then run as the caller. These need a build.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { prepareNewUser } from './new-user.mjs';
import { programOf, RECOMMENDED_RELEASE } from './node-releases.mjs';

const START_TIMEOUT_MS = 180_000;
/** `quorate dev` prints this when a controller leads and all brokers are unfenced. */
const READY = /^ready: /m;

// The caller's TMPDIR may be private.
const home = realpathSync(mkdtempSync('/tmp/quorate-user-'));
/** The process group of the command that runs. @type {number | undefined} */
let group;
process.once('exit', () => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => {
    pressCtrlC();
    process.exit(130);
  });

const user = prepareNewUser(home, programOf(RECOMMENDED_RELEASE));
const report = join(home, 'tests.json');
await run(['npm', 'ci'], user);
await startAndStopCluster();
await run(['npm', 'test'], { ...user, env: { ...user.env, TEST_REPORT_FILE: report } });
const skipped = filesWithSkippedTests();
if (skipped.length > 0) await run(['npx', 'vitest', 'run', '--project', 'unit', '--project', 'e2e', ...skipped], {});

async function startAndStopCluster() {
  const child = start(['npm', 'start'], { ...user, stdio: ['ignore', 'pipe', 'pipe'] });
  const timeout = setTimeout(pressCtrlC, START_TIMEOUT_MS);
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (data) => {
      process.stdout.write(data);
      if (!READY.test(output) && READY.test(output + data)) pressCtrlC();
      output += data;
    });
  await once(child, 'close');
  clearTimeout(timeout);
  if (!READY.test(output)) throw new Error('the cluster of `npm start` did not become ready');
}

/** @returns {readonly string[]} */
function filesWithSkippedTests() {
  /** @type {{ testResults: { name: string, assertionResults: { status: string }[] }[] }} */
  const { testResults } = JSON.parse(readFileSync(report, 'utf8'));
  return testResults
    .filter(({ assertionResults }) => assertionResults.some(({ status }) => status !== 'passed'))
    .map(({ name }) => relative(user.cwd, name));
}

/** @param {readonly string[]} command @param {import('node:child_process').SpawnOptions} options */
async function run(command, options) {
  const [code, signal] = await once(start(command, { ...options, stdio: ['ignore', 'inherit', 'inherit'] }), 'close');
  if (code !== 0) throw new Error(`\`${command.join(' ')}\` ended with ${signal ?? `exit code ${code}`}`);
}

/** @param {readonly string[]} command @param {import('node:child_process').SpawnOptions} options */
function start([program = '', ...args], options) {
  console.log(`\n$ ${program} ${args.join(' ')}`);
  const child = spawn(program, args, { ...options, detached: true });
  group = child.pid;
  return child.once('exit', () => {
    group = undefined;
  });
}

function pressCtrlC() {
  if (group !== undefined) process.kill(-group, 'SIGINT');
}
