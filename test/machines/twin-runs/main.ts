/** `npm test -- twins`: the same load and failures on Kafka's controllers and on Quorate's. See README.md. */
import { appendFileSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { END_SIGNALS } from '../command.ts';
import { cpuLimitProblem } from '../cpu-limit.ts';
import { deviceProblem, diskLimitProblem } from '../disk.ts';
import { delayProblem } from '../network.ts';
import { ordinaryUserProblem } from '../ordinary-user.ts';
import { machinesProblem } from '../requirements.ts';
import type { Case } from './cases.ts';
import { librdkafkaProblem } from './clients.ts';
import { type Options, parseOptions, USAGE } from './options.ts';
import { type Result, summaryLines } from './report.ts';
import { episodeText, runSeries } from './run.ts';
import { scheduleOf } from './schedule.ts';

async function main(args: string[]): Promise<number> {
  let options: Options;
  try {
    options = parseOptions(args);
    if (!existsSync(options.program)) throw new TypeError(`--checkout needs a folder that has ${options.program}`);
  } catch (thrown) {
    if (!(thrown instanceof TypeError)) throw thrown;
    console.error(`${thrown.message}\n${USAGE}`);
    return 2;
  }
  if (options.wantsHelp || options.isDryRun) {
    const episodes = scheduleOf(options).flatMap((series) => series.episodes);
    console.log(options.wantsHelp ? USAGE : episodes.map(episodeText).join('\n'));
    return 0;
  }
  const possible = possiblePartOf(options);
  const isMissing = options.named.some((part) => possible[part].length < options[part].length);
  const problem = machinesProblem() ?? (isMissing ? 'the host lacks something for a named case or producer' : null);
  if (problem === null) return (await tryRun(possible)) ? 0 : 1;
  console.error(`The run cannot start: ${problem}`);
  return 1;
}

/** Leaves out what this host cannot do, and says so. */
function possiblePartOf(options: Options): Options {
  const lacks = (consequence: string, problem: string | null): boolean => {
    if (problem !== null) console.log(`${consequence}: ${problem}`);
    return problem !== null;
  };
  const { loads, cases, user, program } = options;
  const javaLoads = loads.filter(({ client }) => client === 'java');
  const pythonProblem = librdkafkaProblem();
  const lacksPython = javaLoads.length < loads.length && lacks('SKIPPED: librdkafka', pythonProblem);
  const needsRoot =
    user !== 'root' && lacks('The nodes run as root', ordinaryUserProblem({ canTrace: user === 'ptrace' }, program));
  const problems: Readonly<Record<string, string | null>> = {
    'cpu-limit': cpuLimitProblem(),
    'slow-tls': cpuLimitProblem(),
    'much-data': diskLimitProblem(),
    'busy-disks': diskLimitProblem(),
  };
  const problemOf = ({ name, size, device = null, roundTripMs = 0, moreLoads = [] }: Case): string | null => {
    if (pythonProblem !== null && moreLoads.some(({ client }) => client === 'librdkafka')) return pythonProblem;
    if (device !== null) return deviceProblem(device);
    return roundTripMs > 0 ? delayProblem() : (problems[size ?? name] ?? null);
  };
  return {
    ...options,
    loads: lacksPython ? javaLoads : loads,
    user: needsRoot ? 'root' : user,
    cases: cases.filter((one) => !lacks(`SKIPPED: ${one.name}`, problemOf(one))),
  };
}

async function tryRun(options: Options): Promise<boolean> {
  // Unlike a signal, an exit keeps the logs.
  for (const signal of END_SIGNALS) process.on(signal, () => process.exit(128 + constants.signals[signal]));
  const dir = options.logDir ?? mkdtempSync(join(tmpdir(), 'quorate-twins-'));
  mkdirSync(dir, { recursive: true });
  const print = (line: string): void => {
    console.log(line);
    appendFileSync(join(dir, 'run.log'), `${line}\n`);
  };
  const missing = kafkaProblem(options.release) ?? kafkaProblem();
  const schedule = missing === null ? scheduleOf(options) : [];
  const problems = missing === null ? [] : [missing];
  const knownFailures: string[] = [];
  const results: Result[] = [];
  for (const series of schedule) {
    const ofSeries = await runSeries(options, series, dir, print);
    results.push(...ofSeries.results);
    problems.push(...ofSeries.problems);
    knownFailures.push(...ofSeries.knownFailures);
  }
  print(['', ...summaryLines(results), ''].join('\n'));
  for (const text of knownFailures) print(`KNOWN FAILURE: ${text}`);
  for (const text of problems) print(`PROBLEM: ${text}`);
  if (problems.length > 0) {
    print(`The run FAILED. Its files are in ${dir}`);
    return false;
  }
  const neededOnKafka = options.cases.every(({ drawnMarginMs }) => drawnMarginMs !== undefined) ? 1 : 2;
  const hasCompared =
    options.runs.kafka >= neededOnKafka && options.runs.quorate > 0 && results.some(({ loads }) => loads.length > 0);
  if (knownFailures.length > 0) print('Quorate was worse than Kafka only in known failures, and within their limits.');
  else print(hasCompared ? 'Quorate was no worse than Kafka.' : 'No problem was found, but nothing was compared.');
  if (options.logDir === null) rmSync(dir, { recursive: true });
  return true;
}

process.exit(await main(process.argv.slice(2)));
