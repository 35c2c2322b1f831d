/**
 * `npm run bench -- failures`: what producers feel when one of three machines fails, on Quorate's controllers and on
 * Kafka's. docs/broker-failures.md has the method.
 */
import { kafkaProblem } from '../../src/node/broker/kafka-release.ts';
import { machinesProblem } from '../../test/machines/requirements.ts';
import type { Controllers } from '../options.ts';
import { type Case, failureOf, type Role } from './cases.ts';
import { type Impact, summarize } from './impact.ts';
import { type ByProducer, LoadedMachines, PRODUCERS } from './loaded-machines.ts';
import { FAILURES_USAGE, type FailureOptions } from './options.ts';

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
  for (const controllers of options.controllers)
    await LoadedMachines.run(controllers, options, async (cluster) => {
      for (const role of options.roles)
        for (const one of options.cases) {
          const runs = await repeat(cluster, one, role, options);
          noteRuns(`${controllers}: ${NODE_TITLES[role]}: ${one.title}`, runs, note);
        }
      await verify(cluster, controllers, note);
    });
}

async function repeat(
  cluster: LoadedMachines,
  one: Case,
  role: Role,
  { runs, lengthMs }: FailureOptions,
): Promise<readonly ByProducer<Impact>[]> {
  const measured: ByProducer<Impact>[] = [];
  for (let run = 0; run < runs; run++) {
    const failure = failureOf(one, role, await cluster.untilSteady(), run);
    console.error(`  ${new Date().toISOString()} run ${run + 1} of ${runs}: ${JSON.stringify(failure)}`);
    measured.push(await cluster.measure(failure, lengthMs));
  }
  return measured;
}

function noteRuns(title: string, runs: readonly ByProducer<Impact>[], note: Note): void {
  for (const name of PRODUCERS) {
    const impacts = runs.map((run) => run[name]);
    note(`${title}: longest wait, ${name}`, summarize(impacts));
    if (impacts.some(({ unread }) => unread > 0)) process.exitCode = 1;
  }
}

async function verify(cluster: LoadedMachines, controllers: Controllers, note: Note): Promise<void> {
  for (const [name, { acknowledged, lost, failed }] of Object.entries(await cluster.verify())) {
    note(`${controllers}: all messages, ${name}`, `${lost} lost of ${acknowledged} acknowledged, ${failed} failed`);
    if (lost > 0) process.exitCode = 1;
  }
}
