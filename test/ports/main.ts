/** `npm test -- ports`: sends nearly valid and costly input to a node's ports and clients. See README.md. */
import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { Report } from './report.ts';
import { type Range, SetupRun } from './setup-run.ts';
import { SETUPS } from './setups/all.ts';

const USAGE = `usage: npm test -- ports [options]

  --seed N         decides all cases (default 1)
  --cases N        how many for each set-up; slow set-ups run a part of them (default 500)
  --minutes N      run for so long instead, in equal parts for the set-ups
  --case N[-M]     run only these cases, and print their steps
  --setup A,B      run only these set-ups (default: all)
  --checkout DIR   the built checkout whose program is tested (default: this one)
  --node PATH      the Node that runs the suite and the program (default: this one)

set-ups:
${Object.entries(SETUPS)
  .map(([name, { help }]) => `  ${name.padEnd(17)}${help}`)
  .join('\n')}`;

const ABORTS = ['SIGINT', 'SIGTERM', 'uncaughtException'] as const;

const { values } = parseArgs({
  options: {
    seed: { type: 'string', default: '1' },
    cases: { type: 'string', default: '500' },
    minutes: { type: 'string' },
    case: { type: 'string' },
    setup: { type: 'string', default: Object.keys(SETUPS).join() },
    checkout: { type: 'string', default: '.' },
    node: { type: 'string' },
    help: { type: 'boolean' },
  },
});

if (values.help) console.log(USAGE);
else if (values.node !== undefined) runOn(values.node);
else await main();

async function main(): Promise<void> {
  const chosen = values.setup.split(',').map((name) => [name, SETUPS[name] ?? refuse(`${name} is no set-up`)] as const);
  const [seed, checkout, report] = [countIn(values.seed), resolve(values.checkout), new Report()];
  const isReplay = values.case !== undefined;
  const minutes = values.minutes === undefined ? Number.POSITIVE_INFINITY : Number(values.minutes);
  if (!(minutes > 0)) refuse(`${values.minutes} is no number above 0`);
  for (const [name, setup] of chosen) {
    console.log(`${name}, seed ${seed}: ${setup.help}`);
    // A replay of few cases need not get through.
    for (const protocol of isReplay ? [] : setup.protocols) report.expect(name, protocol);
    const run = new SetupRun({ name, setup, seed, checkout, report, isVerbose: isReplay });
    // The node must not outlive the run, whether a signal ends that or a bug of the suite.
    const abort = (cause: unknown): void => {
      console.error(cause);
      void run.stop().finally(() => process.exit(1));
    };
    for (const event of ABORTS) process.on(event, abort);
    await run.run(rangeOf(setup.share ?? 1), performance.now() + (minutes * 60_000) / chosen.length);
    for (const event of ABORTS) process.off(event, abort);
  }
  if (!report.conclude()) process.exitCode = 1;
}

function rangeOf(share: number): Range {
  if (values.case !== undefined) {
    const [first = '', last = first] = values.case.split('-');
    return [countIn(first), countIn(last)];
  }
  return [1, values.minutes === undefined ? Math.ceil(share * countIn(values.cases)) : Number.POSITIVE_INFINITY];
}

function runOn(node: string): void {
  const { node: _, help: __, ...others } = values;
  const args = Object.entries(others).map(([name, value]) => `--${name}=${value}`);
  const { status, error } = spawnSync(node, [...process.execArgv, process.argv[1] ?? '', ...args], {
    stdio: 'inherit',
  });
  if (error !== undefined) refuse(`${node} cannot be run: ${error.message}`);
  process.exitCode = status ?? 1;
}

function countIn(text: string): number {
  return /^[1-9]\d{0,9}$/.test(text) ? Number(text) : refuse(`${text} is no whole number above 0`);
}

function refuse(reason: string): never {
  console.error(`${reason}\n${USAGE}`);
  return process.exit(2);
}
