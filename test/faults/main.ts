/** Runs a scenario with faults on real processes several times, and checks each run. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { formatVerdict } from '../../src/checker/history/invariants.ts';
import { seconds } from '../../src/checker/run.ts';
import { BROKERS, STORE } from './brokers.ts';
import { HOSTILE } from './hostile/hostile.ts';
import { DATA_INVARIANTS, INVARIANTS } from './invariants.ts';
import { OVERLOAD } from './overload.ts';
import { PAUSES } from './pauses.ts';
import { QUORUM } from './quorum/quorum.ts';
import type { RunOutcome, Scenario } from './scenario.ts';

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  brokers: BROKERS,
  store: STORE,
  quorum: QUORUM,
  pauses: PAUSES,
  overload: OVERLOAD,
  hostile: HOSTILE,
};
const USAGE = `usage: npm test -- faults ${Object.keys(SCENARIOS).join('|')} [options]
  --runs N         how many runs (default: brokers, store and hostile 1, quorum 6, overload 2, pauses 5 side by side)
  --minutes M      how long faults go on in each run (default: brokers and store 5, pauses 2, overload 0.5, hostile 10; quorum: always three windows)
  --seed N         the first seed; each run has the next one (default: 1)
  --build DIR      run the programs of this build (default: this checkout)
  --keep           leave data and logs, whatever the verdict
  --planted PATCH  build a copy with this bug in it first, and succeed only if a run breaks an invariant of what is kept`;

type Arguments = ReturnType<typeof readArguments>;

function readArguments(argv: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...argv],
    allowPositionals: true,
    options: {
      runs: { type: 'string' },
      minutes: { type: 'string' },
      seed: { type: 'string', default: '1' },
      build: { type: 'string', default: '.' },
      planted: { type: 'string' },
      keep: { type: 'boolean', default: false },
    },
  });
  const [name = ''] = positionals;
  const scenario = SCENARIOS[name];
  if (scenario === undefined || positionals.length > 1) throw new TypeError(`no scenario '${positionals.join(' ')}'`);
  const [runs, minutes] = [Number(values.runs ?? scenario.runs), Number(values.minutes ?? scenario.minutes)];
  const seed = Number(values.seed);
  if (!Number.isSafeInteger(runs) || runs < 1) throw new TypeError(`--runs needs a number above 0, not ${values.runs}`);
  if (!(minutes > 0)) throw new TypeError(`--minutes needs a number above 0, not ${values.minutes}`);
  if (!Number.isSafeInteger(seed) || seed < 0) throw new TypeError(`--seed needs a whole number, not ${values.seed}`);
  const { build, planted = null, keep } = values;
  return { name, scenario, runs, minutes, seed, build: resolve(build), planted, keep };
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}

async function main(args: Arguments): Promise<number> {
  const { name, scenario, runs, minutes, seed: firstSeed, planted, keep } = args;
  const scratch = mkdtempSync(join(tmpdir(), `quorate-faults-${name}-`));
  const build = planted === null ? args.build : join(scratch, 'build');
  if (planted !== null) {
    execFileSync(process.execPath, ['tools/planted-build.mjs', planted, build], { stdio: 'inherit' });
  }
  const runOne = async (i: number): Promise<RunOutcome> => {
    const seed = firstSeed + i;
    const dir = join(scratch, `run-${seed}`);
    const startedMs = performance.now();
    const nowMs = (): number => performance.now() - startedMs;
    const who = scenario.sideBySide ? `run ${i + 1}: ` : '';
    print(`\nrun ${i + 1} of ${runs}: seed ${seed}, files under ${dir}`);
    const report = (line: string): void => print(`${who}${seconds(nowMs())}  ${line}`);
    const outcome = await scenario.run({ seed, minutes, dir, build, nowMs, report });
    print(`\nrun ${i + 1}, seed ${seed}\n${outcome.summary}\n${formatVerdict(outcome.violations, INVARIANTS)}`);
    if (outcome.violations.length > 0) print(`again: npm test -- faults ${name} --runs 1 --seed ${seed}`);
    else if (!keep) rmSync(dir, { recursive: true, force: true });
    return outcome;
  };
  const outcomes: RunOutcome[] = [];
  // A planted bug must cause a loss of data. A run that crashed or did too little proves nothing about the invariants.
  const isFound = (): boolean =>
    outcomes.some(({ violations }) => violations.some(({ invariant }) => DATA_INVARIANTS.has(invariant)));
  if (scenario.sideBySide) outcomes.push(...(await Promise.all(Array.from({ length: runs }, (_, i) => runOne(i)))));
  else for (let i = 0; i < runs && !(planted !== null && isFound()); i++) outcomes.push(await runOne(i));
  const good = outcomes.filter(({ violations }) => violations.length === 0).length;
  if (planted === null) print(`\n${good} of ${runs} runs are good`);
  else print(`${planted}: ${isFound() ? 'FOUND' : 'NOT FOUND'} in ${outcomes.length} runs`);
  const isWell = planted === null ? good === runs : isFound();
  if (isWell && !keep) rmSync(scratch, { recursive: true, force: true });
  return isWell ? 0 : 1;
}

function readArgumentsOrNull(argv: readonly string[]): Arguments | null {
  try {
    return readArguments(argv);
  } catch (thrown) {
    if (!(thrown instanceof TypeError)) throw thrown;
    process.stderr.write(`${thrown.message}\n${USAGE}\n`);
    return null;
  }
}

// Without this, a signal would end the process without its exit handlers, and controllers would outlive it.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => process.exit(130));
const args = readArgumentsOrNull(process.argv.slice(2));
// Do not use `exitCode`: if sockets were closed during a write, Node 20 may never finish its own cleanup.
process.exit(args === null ? 2 : await main(args));
