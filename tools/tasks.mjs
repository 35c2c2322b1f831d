// The command line of a script with several tasks: `npm test -- TASK [ARGUMENTS]`.
import { exitUnlessInstalled, runSteps } from './run-steps.mjs';

/**
 * @typedef {object} Task
 * @property {string} help
 * @property {(args: string) => import('./run-steps.mjs').Steps} steps `args` is quoted for the shell. A task without
 *   this parameter accepts no arguments.
 */

/**
 * Runs the task that the first argument names.
 * @param {string} script How the user calls the script.
 * @param {Readonly<Record<string, Task>>} tasks The task with the empty name is the default.
 */
export async function runTask(script, tasks) {
  const [name = '', ...args] = process.argv.slice(2);
  const task = Object.hasOwn(tasks, name) ? tasks[name] : undefined;
  const rows = Object.entries(tasks).map(([each, { help }]) => `  ${(each || '(none)').padEnd(13)}${help}`);
  const usage = `usage: ${script} -- [TASK [ARGUMENTS]]\n\n${rows.join('\n')}`;
  if (name === '--help') {
    console.log(usage);
  } else if (task === undefined || (args.length > 0 && task.steps.length === 0)) {
    const problem = task === undefined ? `unknown task '${name}'` : `the task '${name}' takes no arguments`;
    console.error(`error: ${problem}\n\n${usage}`);
    process.exitCode = 2;
  } else if (process.platform === 'win32') {
    console.error(`error: ${script} needs sh and signals, which Windows lacks, so run it in WSL`);
    process.exitCode = 1;
  } else {
    exitUnlessInstalled();
    await runSteps(task.steps(args.map(quote).join(' ')));
  }
}

/** @param {string} word */
function quote(word) {
  return /^[\w./,=-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}
