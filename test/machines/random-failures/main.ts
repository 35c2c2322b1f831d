/** `npm test -- machines`: Kafka's clients on three nodes that fail at random. README.md has the method. */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../../src/base/error.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { machinesProblem } from '../requirements.ts';
import { type Options, parseOptions, USAGE } from './options.ts';
import { Run } from './run.ts';
import { harmlessSchedule, randomSchedule, type Schedule, scheduleLines } from './schedule.ts';

async function main(args: string[]): Promise<number> {
  let options: Options;
  try {
    options = parseOptions(args);
  } catch (thrown) {
    if (!(thrown instanceof TypeError)) throw thrown;
    console.error(`${thrown.message}\n${USAGE}`);
    return 2;
  }
  if (options.wantsHelp) {
    console.log(USAGE);
    return 0;
  }
  const schedule = scheduleOf(options);
  console.log([commandOf(options), ...scheduleLines(schedule)].join('\n'));
  if (options.isDryRun) return 0;
  const problem = machinesProblem();
  if (problem === null) return (await tryRun(options, schedule)) ? 0 : 1;
  console.error(`The run cannot start: ${problem}`);
  return 1;
}

async function tryRun(options: Options, schedule: Schedule): Promise<boolean> {
  const dir = mkdtempSync(join(tmpdir(), `quorate-random-${options.mode}-${options.seed}-`));
  const print = (line: string): void => {
    console.log(line);
    appendFileSync(join(dir, 'run.log'), `${line}\n`);
  };
  print(`files: ${dir}`);
  const missing = kafkaProblem(options.release) ?? kafkaProblem();
  const problems =
    missing === null
      ? await Run.execute(options, schedule, dir, print).catch((thrown: unknown) => [messageOf(thrown)])
      : [missing];
  for (const problem of problems) print(`PROBLEM: ${problem}`);
  const isGood = problems.length === 0;
  print(isGood ? 'The run is good.' : `The run FAILED. Its files are in ${dir}\nAgain: ${commandOf(options)}`);
  if (isGood && !options.keeps) rmSync(dir, { recursive: true });
  return isGood;
}

function scheduleOf({ mode, seed, minutes }: Options): Schedule {
  if (mode === 'busy') return [];
  return (mode === 'failures' ? randomSchedule : harmlessSchedule)(seed, minutes * 60_000);
}

function commandOf({ mode, seed, minutes, release, loops }: Options): string {
  const variant = mode === 'busy' ? `--loops ${loops}` : `--seed ${seed}`;
  return `npm test -- machines ${mode} ${variant} --minutes ${minutes} --release ${release}`;
}

process.exit(await main(process.argv.slice(2)));
