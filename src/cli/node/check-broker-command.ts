/** `quorate check-broker`: tests a user's broker under faults, or checks a history from elsewhere. */

import { once } from 'node:events';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { usageError } from '../../base/common-errors.ts';
import { packageFile } from '../../base/package-files.ts';
import { rejectOnWindows } from '../../base/platform.ts';
import { checkBroker } from '../../checker/check-broker.ts';
import { MODELS } from '../../checker/clients/workload.ts';
import { checkHistoryFile } from '../../checker/history/history-file.ts';
import { formatVerdict, INVARIANTS, type Violation } from '../../checker/history/invariants.ts';
import { seconds } from '../../checker/run.ts';
import { createRunDirectory, removeRunDirectory } from '../../checker/run-directory.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { EXIT_CODES } from '../exit-codes.ts';
import { option, wholeNumber } from '../options.ts';

const CHECK = [
  option(
    '--broker <command>',
    'the command that starts your broker; it must contain the placeholders {id}, {bootstrap}, {listener} ' +
      'and {dir}, and may contain {advertised} and {lagMs}',
  ),
  option(
    '--client <command>',
    'the command that starts your client, which takes requests as lines of JSON; it may contain {bootstrap}',
  ),
  option('--model <model>', 'what the broker offers: a log of messages, or a store of keys').choices(MODELS),
  option('--seconds <n>', 'how long to inject faults', wholeNumber(5, 3_600)).default(120),
  option('--seed <n>', 'the same seed gives the same faults', wholeNumber(0, Number.MAX_SAFE_INTEGER)).default(1),
  option(
    '--dir <directory>',
    'keep the data, logs and history here (default: a temporary directory, which is kept only if the test fails)',
  ),
  option('--history <file>', 'run nothing, and check the history in this file').conflicts([
    'broker',
    'client',
    'model',
    'dir',
  ]),
] as const;

export const CHECK_BROKER_COMMAND = runs(CHECK, run);

async function run(context: CliContext, options: OptionsOf<typeof CHECK>): Promise<void> {
  rejectOnWindows('quorate check-broker');
  const { io } = context;
  const { broker, client, model, history, seed } = options;
  if (history !== undefined) return printVerdict(context, { violations: checkHistoryFile(history) });
  if (broker === undefined || client === undefined || model === undefined)
    throw usageError('give --broker, --client and --model, or else --history; see docs/check-a-broker.md');
  const dir = createRunDirectory(options.dir);
  const startedMs = io.monotonicMs();
  const nowMs = (): number => io.monotonicMs() - startedMs;
  const report = (line: string): void => io.err(`${seconds(nowMs())}  ${line}\n`);
  const build = dirname(fileURLToPath(packageFile('package.json')));
  report(`seed ${seed}, files in ${dir}`);
  // The processes of an interrupted run end with this one.
  const outcome = await Promise.race([
    once(io.interrupted, 'abort').then(() => null),
    checkBroker({ broker, client, model }, { seed, minutes: options.seconds / 60, dir, build, nowMs, report }),
  ]);
  if (outcome === null) {
    report('interrupted, so there is no verdict');
    return context.exitWith(EXIT_CODES.failed);
  }
  const isKept = options.dir !== undefined || outcome.violations.length > 0;
  if (!isKept) removeRunDirectory(dir);
  printVerdict(context, { ...outcome, ...(isKept && { dir }) });
}

function printVerdict(
  { print, exitWith }: CliContext,
  result: { readonly violations: readonly Violation[]; readonly summary?: string; readonly dir?: string },
): void {
  const { violations, summary, dir } = result;
  print(result, () => [
    ...(summary === undefined ? [] : summary.split('\n')),
    ...formatVerdict(violations, INVARIANTS).split('\n'),
    ...(dir === undefined ? [] : [`The files of the run are in ${dir}`]),
  ]);
  if (violations.length > 0) exitWith(EXIT_CODES.unhealthy);
}
