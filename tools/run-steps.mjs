// Runs named commands one after the other, and groups of them in parallel. Stops everything after the first failure. At
// the end, prints how long each took.
import { spawn } from 'node:child_process';
import { delimiter, resolve } from 'node:path';

/** @typedef {readonly [name: string, command: string]} Step */
/** @typedef {readonly (Step | readonly Step[])[]} Steps An inner list is a group, whose steps run in parallel. */

/** Lets commands find the programs of the dependencies, also when npm has not started this process. */
export const ENVIRONMENT = {
  ...process.env,
  PATH: `${resolve('node_modules', '.bin')}${delimiter}${process.env.PATH}`,
};

/** @type {Set<import('node:child_process').ChildProcess>} */
const running = new Set();
/** @type {string[]} */
const times = [];

/** @param {Steps} steps The output of a step in a group is printed when that step ends. */
export async function runSteps(steps) {
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, (name) => stopAll(name, 130));
  const started = performance.now();
  for (const step of steps) {
    if (isGroup(step)) await Promise.all(step.map((each) => run(each, 'pipe')));
    else await run(step, 'inherit');
  }
  console.log(`\n${times.join('\n')}\n== all ok, ${secondsSince(started)} s`);
}

/** @param {Step | readonly Step[]} step @returns {step is readonly Step[]} */
function isGroup(step) {
  return Array.isArray(step[0]);
}

/** @param {Step} step @param {'pipe' | 'inherit'} output */
function run([name, command], output) {
  const started = performance.now();
  console.log(`\n== ${name}: ${command}`);
  // Its own process group, so that its child processes can be ended with it.
  const child = spawn(command, { shell: true, detached: true, env: ENVIRONMENT, stdio: ['ignore', output, output] });
  running.add(child);
  /** @type {Buffer[]} */
  const printed = [];
  child.stdout?.on('data', (data) => printed.push(data));
  child.stderr?.on('data', (data) => printed.push(data));
  return new Promise((done) => {
    child.once('close', (code, signal) => {
      running.delete(child);
      if (output === 'pipe') process.stdout.write(`\n== ${name}:\n${Buffer.concat(printed)}`);
      if (code !== 0) {
        console.error(`\n== ${name} FAILED (${signal ?? `exit code ${code}`}): ${command}`);
        stopAll('SIGTERM', code ?? 1);
        return;
      }
      times.push(`== ${name} ok, ${secondsSince(started)} s`);
      console.log(times.at(-1));
      done(undefined);
    });
  });
}

/** @param {NodeJS.Signals} signal @param {number} code */
function stopAll(signal, code) {
  for (const { pid } of running) {
    try {
      if (pid !== undefined) process.kill(-pid, signal);
    } catch (thrown) {
      if (/** @type {NodeJS.ErrnoException} */ (thrown).code !== 'ESRCH') throw thrown;
    }
  }
  process.exit(code);
}

/** @param {number} started */
function secondsSince(started) {
  return ((performance.now() - started) / 1000).toFixed(1);
}
