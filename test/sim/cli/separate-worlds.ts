/** Runs the profiles that have a world of their own. A seed and the parts that are kept name a run. */
import { parseArgs } from 'node:util';
import { Counters } from '../counters.ts';
import { isKnownFailure, KNOWN_FAILURE_COUNTER } from '../known-failures.ts';
import { SEPARATE_WORLDS, type SeparateRun } from '../separate-worlds.ts';
import { keepOnly, shrinkPlan } from '../shrink/shrink-plan.ts';
import type { Arguments } from './arguments.ts';
import { print } from './print.ts';
import type { SeparateProfile } from './profiles.ts';
import type { BatchResult } from './seed-batch.ts';

type Options = Pick<Arguments, 'keepGoing' | 'trace' | 'messages' | 'parts' | 'shrinkFailures' | 'withinMs'>;

/** Prints each failure. Stops at the first one, unless the options say otherwise. */
export async function runSeparateWorld(
  profile: SeparateProfile,
  seeds: readonly number[],
  options: Options,
  onPassed: (seed: number, run: SeparateRun) => void = () => {},
): Promise<BatchResult> {
  const counters = new Counters();
  let [done, failures, events, simulatedMs] = [0, 0, 0, 0];
  const { trace, messages, parts } = options;
  const tracing = trace || messages ? { write: print, messages } : null;
  for (const seed of seeds) {
    const replay = replayLine(profile, seed, parts);
    const run = await SEPARATE_WORLDS[profile](seed, keepOnly(parts), tracing).catch((cause: unknown) => {
      throw new Error(`seed ${seed} has thrown an error; ${replay}`, { cause });
    });
    const { world, report, violations = [] } = run;
    done++;
    events += world.timeline.trace.count;
    simulatedMs += world.timeline.nowMs;
    counters.merge(world.counters);
    if (report === null) {
      onPassed(seed, run);
      continue;
    }
    failures++;
    print(`${report}\n${replay}`);
    if (isKnownFailure(profile, violations)) {
      counters.add(KNOWN_FAILURE_COUNTER);
      print('KNOWN FAILURE  some seeds of this profile are known to break this invariant; see test/README.md');
    }
    if (options.shrinkFailures) await shrinkSeed(profile, seed, options.withinMs);
    if (!options.keepGoing) break;
  }
  return { seeds: done, failures, events, simulatedMs, runTwice: 0, differing: 0, counts: counters.entries() };
}

/** The program that bugs are planted in. It takes `[seeds] [first] [--trace] [--bail] [--shrink]`. */
export async function runAsProgram(profile: SeparateProfile): Promise<void> {
  const flag = { type: 'boolean', default: false } as const;
  const { values, positionals } = parseArgs({
    options: { trace: flag, bail: flag, shrink: flag },
    allowPositionals: true,
  });
  const [length = 100, first = 1] = positionals.map(Number);
  const seeds = Array.from({ length }, (_, index) => first + index);
  const options = {
    keepGoing: !values.bail,
    trace: values.trace,
    messages: false,
    parts: null,
    shrinkFailures: values.shrink,
    withinMs: 60_000,
  };
  const { failures, counts } = await runSeparateWorld(profile, seeds, options);
  for (const [name, count] of counts) print(`${name} ${count}`);
  process.exitCode = failures === 0 ? 0 : 1;
}

/** Prints the smaller plan, and how it fails. Returns false if there is no failure to shrink. */
export async function shrinkSeed(profile: SeparateProfile, seed: number, withinMs: number): Promise<boolean> {
  const untilMs = performance.now() + withinMs;
  const shrunk = await shrinkPlan(SEPARATE_WORLDS[profile], seed, () => performance.now() < untilMs);
  if (shrunk === null) {
    print(`nothing to shrink: seed ${seed} of ${profile} breaks no invariant`);
    return false;
  }
  const { run, parts, kept } = shrunk;
  print(`shrunk: ${parts.length} parts → ${kept.length}`);
  for (const at of kept) print(`  ${at}: ${JSON.stringify(parts[at])}`);
  print(`${run.report}\n${replayLine(profile, seed, kept)}`);
  return true;
}

function replayLine(profile: SeparateProfile, seed: number, parts: readonly number[] | null): string {
  const only = parts === null ? '' : ` --parts ${parts.join() || 'none'}`;
  return `replay: npm run sim -- --profile ${profile} --seed ${seed}${only} --trace`;
}
