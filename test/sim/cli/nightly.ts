/**
 * `npm run sim:nightly`: runs large numbers of new seeds, in as many sessions as necessary.
 * `sim-failures/nightly-<commit>.json` has the progress for a commit. The same command continues after an interruption.
 */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { checkKnownFailures, KNOWN_FAILURE_COUNTER } from '../known-failures.ts';
import type { Arguments } from './arguments.ts';
import { print } from './print.ts';
import { type AnyProfile, byAnyProfile } from './profiles.ts';
import { printTotals } from './run-seeds.ts';
import { type Batch, type BatchResult, merged, NO_SEEDS } from './seed-batch.ts';
import { batchesOf, runBatches } from './seed-pool.ts';
import { commit } from './subject.ts';

/** A batch takes some seconds, so that a run ends soon after its time is up. */
const PARTS = [
  { profile: 'lite', seeds: 20_000, batch: 100 },
  { profile: 'swarm', seeds: 1_000, batch: 5 },
  { profile: 'evidence', seeds: 1_000, batch: 25 },
  { profile: 'kafka', seeds: 500, batch: 10 },
  { profile: 'narrow', seeds: 500, batch: 10 },
  { profile: 'moves', seeds: 1_000, batch: 10 },
  { profile: 'restart', seeds: 500, batch: 5 },
  { profile: 'sickness', seeds: 1_000, batch: 10 },
  { profile: 'comparison', seeds: 1_000, batch: 5 },
  { profile: 'zones', seeds: 500, batch: 5 },
  { profile: 'rolling-migration', seeds: 1_000, batch: 10 },
  { profile: 'hand-back', seeds: 500, batch: 5 },
  { profile: 'formation', seeds: 1_000, batch: 50 },
  { profile: 'forgetting', seeds: 2_000, batch: 50 },
  { profile: 'disks', seeds: 500, batch: 10 },
  { profile: 'access', seeds: 300, batch: 3 },
  { profile: 'kept', seeds: 2_000, batch: 20 },
] as const;

export interface Progress {
  /** The first seed. It is chosen at random once for each commit. */
  readonly first: number;
  readonly done: Readonly<Record<AnyProfile, BatchResult>>;
}

/**
 * Returns whether all seeds passed, apart from known failures within their limits, and the minimum coverage was
 * reached. `share` is the part of the whole run to do.
 */
export async function nightly(args: Pick<Arguments, 'jobs' | 'withinMs' | 'share' | 'minutes'>): Promise<boolean> {
  const file = `sim-failures/nightly-${commit()}.json`;
  let progress = load(file);
  for (const { profile, seeds } of PARTS) {
    const wanted = Math.ceil(seeds * args.share);
    print(`${profile}: ${progress.done[profile].seeds} of ${wanted} seeds done, the first is ${progress.first}`);
  }
  const deadlineMs = performance.now() + args.minutes * 60_000;
  const batches = remainingBatches(progress, args.share, () => performance.now() < deadlineMs);
  const options = {
    keepGoing: true,
    shrinkFailures: true,
    checkDeterminism: false,
    canary: false,
    trace: false,
    messages: false,
    parts: null,
  };
  // A batch counts when it is done. Batches may end out of order, so after an interruption at most a few are repeated.
  await runBatches(batches, { ...options, jobs: args.jobs, withinMs: args.withinMs }, (result, profile) => {
    progress = { ...progress, done: { ...progress.done, [profile]: merged(progress.done[profile], result) } };
    save(file, progress);
  });
  return PARTS.map(({ profile }) => printVerdict(profile, progress.done[profile])).every(Boolean);
}

/** The batches that are still to run, while there is time. The profiles alternate, so that a short run has all. */
export function* remainingBatches({ first, done }: Progress, share: number, hasTime: () => boolean): Generator<Batch> {
  const queues = PARTS.map(({ profile, seeds, batch }) => {
    const from = done[profile].seeds;
    return [...batchesOf(profile, first + from, Math.ceil(seeds * share) - from, batch)];
  });
  for (let queue = queues.shift(); queue !== undefined && hasTime(); queue = queues.shift()) {
    const batch = queue.shift();
    if (batch === undefined) continue;
    queues.push(queue);
    yield batch;
  }
}

/** Returns whether the profile passes. */
export function printVerdict(profile: AnyProfile, done: BatchResult): boolean {
  const { seeds, failures, runTwice, differing, events } = done;
  const knownFailures = new Map(done.counts).get(KNOWN_FAILURE_COUNTER) ?? 0;
  const newFailures = failures - knownFailures;
  // A seed with a known failure runs to its end, so the coverage is still checked.
  const isWhole = printTotals(profile, { ...done, failures: newFailures }, true);
  print(
    `${seeds} ${profile} seeds: ${failures} failed; ${runTwice} run twice, ${differing} of them differ; ${events} events`,
  );
  const known = checkKnownFailures(profile, seeds, knownFailures);
  if (known !== null) print(known.line);
  return newFailures + differing === 0 && isWhole && (known?.isWithinLimit ?? true);
}

function load(file: string): Progress {
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as Progress;
  return { first: Date.now() % 2 ** 40, done: byAnyProfile(() => NO_SEEDS) };
}

/** Writes the file completely or not at all. */
function save(file: string, progress: Progress): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.tmp`, JSON.stringify(progress));
  renameSync(`${file}.tmp`, file);
}
