/**
 * `npm run bench -- failures`: what producers feel when one of three machines fails, on Quorate's controllers and on
 * Kafka's. docs/broker-failures.md has the method.
 */
import { constants } from 'node:os';
import { kafkaProblem } from '../../src/node/broker/kafka-release.ts';
import { END_SIGNALS } from '../../test/machines/command.ts';
import { machinesProblem } from '../../test/machines/requirements.ts';
import { finallyOrAtExit } from './at-exit.ts';
import { type Case, failureOf, type Role } from './cases.ts';
import { summarize } from './impact.ts';
import { LoadedMachines, type Measured, PRODUCERS } from './loaded-machines.ts';
import { FAILURES_USAGE, type FailureOptions, type Series, seriesOf } from './options.ts';
import { summarizeSteps } from './steps.ts';

type Note = (what: string, value: string) => void;

const NODE_TITLES: Readonly<Record<Role, string>> = {
  follower: "a follower's node",
  active: "the active controller's node",
};

export async function failures(options: FailureOptions, note: Note): Promise<void> {
  if (options.wantsHelp) {
    console.log(FAILURES_USAGE);
    process.exit(0);
  }
  const problem = machinesProblem() ?? kafkaProblem(options.release) ?? kafkaProblem();
  if (problem !== null) {
    console.error(`cannot run the benchmark: ${problem}`);
    process.exit(1);
  }
  // Unlike a signal, an exit prints the figures so far and keeps the logs.
  for (const signal of END_SIGNALS) process.on(signal, () => process.exit(128 + constants.signals[signal]));
  for (const series of seriesOf(options))
    await LoadedMachines.run(series, options, async (cluster) => {
      for (const role of options.roles)
        for (const one of series.cases) await repeat(cluster, series, one, role, options, note);
      await verify(cluster, series, note);
    });
}

function repeat(
  cluster: LoadedMachines,
  series: Series,
  one: Case,
  role: Role,
  { lengthMs, isHeld }: FailureOptions,
  note: Note,
): Promise<void> {
  const title = `${series.name}: ${NODE_TITLES[role]}: ${one.title}`;
  const holds = isHeld || one.isAlwaysHeld === true;
  const runs: Measured[] = [];
  const measureAll = async (): Promise<void> => {
    for (let run = 0; run < series.runs; run++) {
      const failure = failureOf(one, role, await cluster.untilSteady(), run);
      console.error(`  ${new Date().toISOString()} run ${run + 1} of ${series.runs}: ${JSON.stringify(failure)}`);
      const measured = await cluster.measure(failure, lengthMs, holds);
      runs.push(measured);
      console.error(`    mended after ${(measured.lengthMs / 1000).toFixed(1)} s`);
      noteRuns([measured], holds, (what, value) => console.error(`    ${what}: ${value}`));
    }
  };
  return finallyOrAtExit(measureAll, () => {
    const count = runs.length < series.runs ? ` (only ${runs.length} of ${series.runs} runs)` : '';
    if (runs.length > 0) noteRuns(runs, holds, (what, value) => note(`${title}${count}: ${what}`, value));
  });
}

function noteRuns(runs: readonly Measured[], isHeld: boolean, note: Note): void {
  for (const name of PRODUCERS) {
    const impacts = runs.map((run) => run.impacts[name]);
    note(`longest wait, ${name}`, summarize(impacts, isHeld));
    if (impacts.some(({ unread }) => unread > 0)) process.exitCode = 1;
  }
  const steps = summarizeSteps(runs.map((run) => run.steps));
  if (steps !== '') note('time until', steps);
}

async function verify(cluster: LoadedMachines, series: Series, note: Note): Promise<void> {
  for (const [name, { acknowledged, lost, failed }] of Object.entries(await cluster.verify())) {
    note(`${series.name}: all messages, ${name}`, `${lost} lost of ${acknowledged} acknowledged, ${failed} failed`);
    if (lost > 0) process.exitCode = 1;
  }
}
