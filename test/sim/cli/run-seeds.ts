/** Runs many seeds. Prints failures in full, and totals for the rest. */

import { higherSums } from '../comparison/sums.ts';
import { Counters } from '../counters.ts';
import { formatUnreached } from '../coverage/marks.ts';
import { shortfalls, wantedCount } from '../coverage/minimums.ts';
import { coverageOf, isCoverageChecked } from '../coverage/profile-coverage.ts';
import { formatTried } from '../report/tried.ts';
import { formatTotals } from '../report.ts';
import { isProfile } from '../scenario.ts';
import type { Arguments } from './arguments.ts';
import { print } from './print.ts';
import { ALL_PROFILES, type AnyProfile, byAnyProfile } from './profiles.ts';
import { reportProgress } from './progress.ts';
import { type BatchResult, merged, NO_SEEDS } from './seed-batch.ts';
import { batchesOf, runBatches } from './seed-pool.ts';

/** Long enough to make the start of the second process negligible, short enough to distribute. */
const BATCH: Readonly<Record<AnyProfile, number>> = {
  lite: 500,
  swarm: 1,
  evidence: 100,
  kafka: 50,
  narrow: 50,
  moves: 50,
  restart: 5,
  sickness: 10,
  comparison: 5,
  zones: 5,
  'rolling-migration': 10,
  'hand-back': 10,
  formation: 50,
  forgetting: 50,
  disks: 10,
  access: 5,
  kept: 20,
};

/** Returns whether all seeds passed. */
export async function runSeeds(args: Arguments): Promise<boolean> {
  const { first } = args;
  const counts = { ...byAnyProfile(() => 0), swarm: args.swarm };
  counts[args.profile] += args.count;
  const profiles = ALL_PROFILES.filter((profile) => counts[profile] > 0);
  const totals = byAnyProfile(() => NO_SEEDS);
  const startedAt = performance.now();
  const batches = profiles.flatMap((profile) => {
    const size = Math.min(BATCH[profile], Math.ceil(counts[profile] / args.jobs));
    return [...batchesOf(profile, first, counts[profile], size)];
  });
  const add = (result: BatchResult, profile: AnyProfile): void => {
    totals[profile] = merged(totals[profile], result);
  };
  process.stderr.write(`running ${profiles.map((profile) => `${counts[profile]} ${profile}`).join(' and ')} seeds\n`);
  await runBatches(batches, args, add, reportProgress(args.count + args.swarm));
  const seconds = (performance.now() - startedAt) / 1000;
  const { events, simulatedMs } = Object.values(totals).reduce(merged);
  const areSound = profiles.map((profile) => {
    const isWhole = printTotals(profile, totals[profile], args.counters);
    const { seeds, failures, runTwice, differing } = totals[profile];
    print(
      `${seeds} ${profile} seeds from ${first}: ${failures} failed; ${runTwice} run twice, ${differing} of them differ`,
    );
    if (isProfile(profile)) print(formatTried(countersOf(totals[profile]), totals[profile]));
    return failures + differing === 0 && isWhole;
  });
  print(
    `${events} events, ${Math.round(events / seconds)} events/s, ${Math.round(simulatedMs / 1000 / seconds)} times real time, ` +
      `${seconds.toFixed(1)} s on ${args.jobs} ${args.jobs === 1 ? 'process' : 'processes'}`,
  );
  if (isProfile(args.profile)) print(`to watch one run: ${watchLine(args.profile, first)}`);
  return areSound.every(Boolean);
}

/** Prints the counters, if wanted, and checks what all seeds have reached together. Returns whether that passes. */
export function printTotals(profile: AnyProfile, total: BatchResult, wantsCounters: boolean): boolean {
  const counters = countersOf(total);
  if (wantsCounters) print(formatTotals(counters));
  if (wantsCounters && isProfile(profile)) print(formatUnreached(counters));
  const higher = higherSums(counters);
  if (higher?.length === 0) print('with several incidents, the sums are no higher with the watch than without it');
  for (const { line, isKnown } of higher ?? []) print(`${isKnown ? 'KNOWN FAILURE' : 'FAILED'}  ${line}`);
  if (higher?.some(({ isKnown }) => !isKnown)) return false;
  // A seed that fails ends early, and so reaches less.
  if (!isCoverageChecked(profile, total.seeds) || total.failures > 0) return true;
  const minimums = coverageOf(profile).filter((minimum) => wantedCount(minimum, total.seeds) > 0);
  const short = shortfalls(minimums, counters, total.seeds);
  print(`coverage of ${profile}: ${minimums.length - short.length} of ${minimums.length} minimums reached`);
  for (const { name, count, wanted } of short)
    print(`FAILED  coverage: ${name}: ${count} times, at least ${wanted} wanted`);
  return short.length === 0;
}

function watchLine(profile: AnyProfile, seed: number): string {
  return `npm run sim -- ${profile === 'lite' ? '' : `--profile ${profile} `}--seed ${seed} --page run.html`;
}

function countersOf({ counts }: BatchResult): Counters {
  const counters = new Counters();
  for (const [name, count] of counts) counters.add(name, count);
  return counters;
}
