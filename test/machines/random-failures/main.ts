/** `npm test -- machines`: Kafka's clients on three nodes that fail at random. README.md has the method. */
import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../../src/base/error.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { librdkafkaProblem } from '../librdkafka.ts';
import { machinesProblem } from '../requirements.ts';
import { type Options, parseOptions, USAGE } from './options.ts';
import { Run } from './run.ts';
import { harmlessSchedule, incidentLines, randomIncidents, randomSchedule, scheduleLines } from './schedule.ts';
import { TestBed } from './test-bed.ts';
import { TransactionRun } from './transactions/run.ts';

/** What a run will do, as text and as a function that returns its problems. */
interface Plan {
  readonly lines: readonly string[];
  check(bed: TestBed): Promise<readonly string[]>;
}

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
  const plan = planOf(options);
  console.log([commandOf(options), ...plan.lines].join('\n'));
  if (options.isDryRun) return 0;
  const problem = machinesProblem() ?? (options.mode === 'transactions' ? librdkafkaProblem() : null);
  if (problem !== null) {
    console.error(`The run cannot start: ${problem}`);
    return 1;
  }
  const results: boolean[] = [];
  for (const controllers of options.controllers) results.push(await tryRun(options, controllers, plan));
  return results.includes(false) ? 1 : 0;
}

async function tryRun(options: Options, controllers: Options['controllers'][number], plan: Plan): Promise<boolean> {
  const { mode, seed, layout, release, program, keeps } = options;
  const dir = mkdtempSync(join(tmpdir(), `quorate-random-${mode}-${seed}-`));
  const nodes = { controllers, layout, release, program, refusesProbes: mode === 'harmless' };
  const print = (line: string): void => {
    console.log(line);
    appendFileSync(join(dir, 'run.log'), `${line}\n`);
  };
  print(`controllers: ${controllers}, files: ${dir}`);
  const missing = kafkaProblem(release) ?? kafkaProblem();
  const problems =
    missing === null
      ? await TestBed.run({ nodes, dir, keeps, print }, plan.check).catch((thrown: unknown) => [messageOf(thrown)])
      : [missing];
  for (const problem of problems) print(`PROBLEM: ${problem}`);
  const isGood = problems.length === 0;
  print(isGood ? 'The run is good.' : `The run FAILED. Its files are in ${dir}\nAgain: ${commandOf(options)}`);
  if (isGood && !keeps) rmSync(dir, { recursive: true });
  return isGood;
}

function planOf(options: Options): Plan {
  const { mode, seed, minutes, failures, layout } = options;
  if (mode === 'transactions') {
    const incidents = randomIncidents(seed, failures, layout !== 'combined');
    return { lines: incidentLines(incidents), check: (bed) => TransactionRun.check(bed, incidents) };
  }
  const schedule =
    mode === 'busy' ? [] : (mode === 'failures' ? randomSchedule : harmlessSchedule)(seed, minutes * 60_000);
  return { lines: scheduleLines(schedule), check: (bed) => new Run(options, bed).check(schedule) };
}

function commandOf({ mode, seed, minutes, failures, controllers, layout, checkout, release, loops }: Options): string {
  return [
    `npm test -- machines ${mode}`,
    mode === 'busy' ? `--loops ${loops}` : `--seed ${seed}`,
    mode === 'transactions' ? `--failures ${failures} --controllers ${controllers.join()}` : `--minutes ${minutes}`,
    ...(layout === 'combined' ? [] : [`--layout ${layout}`]),
    `--release ${release}`,
    ...(checkout === '.' ? [] : [`--checkout ${checkout}`]),
  ].join(' ');
}

process.exit(await main(process.argv.slice(2)));
