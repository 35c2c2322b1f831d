/** Runs the profiles that have a world of their own. They have no scenario, so a seed is all that names a run. */
import { parseArgs } from 'node:util';
import { Counters } from '../counters.ts';
import type { Violation } from '../oracles/oracle.ts';
import { drawPlan as drawRestart } from '../restart/plan.ts';
import { runRestart } from '../restart/run-restart.ts';
import type { MigrationWorld } from '../rolling-migration/migration-world.ts';
import { drawPlan as drawMigration } from '../rolling-migration/plan.ts';
import { reportOf } from '../rolling-migration/report.ts';
import { runHandBack } from '../rolling-migration/run-hand-back.ts';
import { runMigration } from '../rolling-migration/run-migration.ts';
import type { Profile } from '../scenario.ts';
import { drawPlan as drawSickness } from '../sickness/plan.ts';
import { runSickness } from '../sickness/run-sickness.ts';
import type { Arguments } from './arguments.ts';
import { print } from './print.ts';
import type { AnyProfile } from './profiles.ts';
import type { BatchResult } from './seed-batch.ts';

type SeparateProfile = Exclude<AnyProfile, Profile>;
type Options = Pick<Arguments, 'keepGoing' | 'trace' | 'messages'>;

interface Run {
  readonly world: Pick<MigrationWorld, 'counters' | 'timeline'>;
  /** null: the run has kept all invariants. */
  readonly report: string | null;
}

/** Prints each failure. Stops at the first one, unless the options say otherwise. */
export async function runSeparateWorld(
  profile: SeparateProfile,
  seeds: readonly number[],
  options: Options,
): Promise<BatchResult> {
  const counters = new Counters();
  let [done, failures, events, simulatedMs] = [0, 0, 0, 0];
  for (const seed of seeds) {
    const replay = `replay: npm run sim -- --profile ${profile} --seed ${seed} --trace`;
    const { world, report } = await runSeed(profile, seed, options).catch((cause: unknown) => {
      throw new Error(`seed ${seed} has thrown an error; ${replay}`, { cause });
    });
    done++;
    events += world.timeline.trace.count;
    simulatedMs += world.timeline.nowMs;
    counters.merge(world.counters);
    if (report === null) continue;
    failures++;
    print(`${report}\n${replay}`);
    if (!options.keepGoing) break;
  }
  return { seeds: done, failures, events, simulatedMs, runTwice: 0, differing: 0, counts: counters.entries() };
}

/** The program that `mutants/bundled-bugs.ts` plants a bug in. It takes `[seeds] [first] [--trace] [--bail]`. */
export async function runAsProgram(profile: SeparateProfile): Promise<void> {
  const flag = { type: 'boolean', default: false } as const;
  const { values, positionals } = parseArgs({ options: { trace: flag, bail: flag }, allowPositionals: true });
  const [length = 100, first = 1] = positionals.map(Number);
  const seeds = Array.from({ length }, (_, index) => first + index);
  const options = { keepGoing: !values.bail, trace: values.trace, messages: false };
  const { failures, counts } = await runSeparateWorld(profile, seeds, options);
  for (const [name, count] of counts) print(`${name} ${count}`);
  process.exitCode = failures === 0 ? 0 : 1;
}

async function runSeed(profile: SeparateProfile, seed: number, { trace, messages }: Options): Promise<Run> {
  if (profile === 'sickness') return runSicknessSeed(seed, trace);
  if (profile === 'restart') return runRestartSeed(seed, trace);
  const tracing = trace || messages ? { write: print, messages } : null;
  const world = profile === 'hand-back' ? await runHandBack(seed, tracing) : runMigration(drawMigration(seed), tracing);
  return { world, report: reportOf(world) };
}

function runSicknessSeed(seed: number, trace: boolean): Run {
  const plan = drawSickness(seed);
  if (trace) print(JSON.stringify(plan));
  const world = runSickness(plan, trace ? print : undefined);
  return { world, report: violationText(seed, plan.story, world.invariants.violation) };
}

async function runRestartSeed(seed: number, trace: boolean): Promise<Run> {
  const plan = drawRestart(seed);
  if (trace) print(JSON.stringify(plan));
  const { cluster, violation } = await runRestart(plan, trace ? print : undefined);
  return { world: cluster, report: violationText(seed, `obstacle: ${plan.obstacle.kind}`, violation) };
}

function violationText(seed: number, story: string, violation: Violation | null): string | null {
  return violation && `seed ${seed}: ${violation.oracle} (${story}): ${violation.invariant}: ${violation.message}`;
}
