// Runs named commands one after the other, and groups of them in parallel. By default, the first failure stops all. At
// the end, prints how long each took.
import { spawn } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { delimiter, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';

/**
 * @typedef {readonly [name: string, command: string, mode?: 'background' | 'low-priority']} Step A step with a mode
 *   runs in the background, beside all later steps. With a low priority, it gets only the processor time that all
 *   other programs leave, so it hardly advances on a busy machine.
 */
/** @typedef {readonly (Step | readonly Step[])[]} Steps An inner list is a group, whose steps run in parallel. */

/** Lets commands find the programs of the dependencies, also when npm has not started this process. */
export const ENVIRONMENT = {
  // Some tools write colour codes even into a file.
  ...(!process.stdout.isTTY && process.env.FORCE_COLOR === undefined && { NO_COLOR: '1' }),
  ...process.env,
  PATH: `${resolve('node_modules', '.bin')}${delimiter}${process.env.PATH}`,
};

/** Without the dependencies, a command would only say that some program is not found. */
export function exitUnlessInstalled() {
  if (existsSync(resolve('node_modules', 'typescript'))) return;
  console.error('error: the dependencies are not installed: run `npm ci --include=dev` first');
  process.exit(1);
}

/** @type {Set<import('node:child_process').ChildProcess>} */
const running = new Set();
/** @type {string[]} */
const times = [];
const LOW_PRIORITY = constants.priority.PRIORITY_LOW;

/**
 * @param {Steps} steps The output of a step in a group or in the background is printed when that step ends.
 * @param {{ goesOn?: boolean }} options `goesOn`: a failure does not stop the other steps.
 */
export async function runSteps(steps, { goesOn = false } = {}) {
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, (name) => stopAll(name, 130));
  const background = [];
  for (const step of steps) {
    if (isGroup(step)) await Promise.all(step.map((each) => run(each, 'pipe', goesOn)));
    else if (step[2] !== undefined) background.push(run(step, 'pipe', goesOn));
    else await run(step, 'inherit', goesOn);
  }
  await Promise.all(background);
  console.log(`\n${times.join('\n')}\n== ${process.exitCode ? 'some steps FAILED' : 'all ok'}, ${secondsSince(0)} s`);
}

/** @param {Step | readonly Step[]} step @returns {step is readonly Step[]} */
function isGroup(step) {
  return Array.isArray(step[0]);
}

/** @param {Step} step @param {'pipe' | 'inherit'} output @param {boolean} goesOn */
function run([name, command, mode], output, goesOn) {
  const started = performance.now();
  console.log(`\n== ${name}: ${command}`);
  const shell = ['sh', '-c', command];
  const [program = '', ...args] = mode === 'low-priority' ? ['nice', '-n', `${LOW_PRIORITY}`, ...shell] : shell;
  // Its own process group, so that its child processes can be ended with it.
  const child = spawn(program, args, { detached: true, env: ENVIRONMENT, stdio: ['ignore', output, output] });
  if (mode === 'low-priority') lowerSessionPriority(child);
  running.add(child);
  /** @type {Buffer[]} */
  const printed = [];
  child.stdout?.on('data', (data) => printed.push(data));
  child.stderr?.on('data', (data) => printed.push(data));
  return new Promise((done) => {
    child.once('close', (code, signal) => {
      running.delete(child);
      const text = `\n== ${name}:\n${Buffer.concat(printed)}`;
      if (output === 'pipe') process.stdout.write(process.stdout.isTTY ? text : stripVTControlCharacters(text));
      const took = `${secondsSince(started)} s`;
      const verdict = code === 0 ? `ok, ${took}` : `FAILED (${signal ?? `exit code ${code}`}, ${took}): ${command}`;
      times.push(`== ${name} ${verdict}`);
      if (code !== 0) process.exitCode = 1;
      if (code !== 0 && !goesOn) {
        console.error(`\n${times.join('\n')}`);
        stopAll('SIGTERM', code ?? 1);
      }
      console.log(times.at(-1));
      done(undefined);
    });
  });
}

/**
 * Each step is a session of its own. Linux may share the processors equally among sessions, whatever `nice` says.
 * @param {import('node:child_process').ChildProcess} child
 */
function lowerSessionPriority({ pid }) {
  const file = `/proc/${pid}/autogroup`;
  try {
    if (existsSync(file)) writeFileSync(file, `${LOW_PRIORITY}`);
  } catch (thrown) {
    console.warn(`warning: this step may slow down the others: ${thrown}`);
  }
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
