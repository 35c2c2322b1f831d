/**
 * Invariant X: equal seeds give equal runs, in any process. Some seeds run again in a process with another heap, time
 * zone and language. The hashes of the traces must agree. If they do not, the first different event is printed.
 */
import { spawnSync } from 'node:child_process';
import { generate } from '../generate/generate.ts';
import { formatEvent } from '../report.ts';
import { type RunOutcome, run } from '../run.ts';
import { isProfile, type Profile } from '../scenario.ts';
import { SEPARATE_WORLDS } from '../separate-worlds.ts';
import { CHECKPOINT } from '../world/trace.ts';
import { print } from './print.ts';
import { ALL_PROFILES, type AnyProfile } from './profiles.ts';
import { replayLine, tokenOf } from './subject.ts';

/** Hashes of the trace after each {@link CHECKPOINT} events, and at the end. */
export type Fingerprint = readonly string[];

export interface SeedFingerprint {
  readonly seed: number;
  readonly fingerprint: Fingerprint;
}

const ONE_IN = 40;
const OTHER_HEAP = ['--max-old-space-size=1500', '--max-semi-space-size=64'];
const OTHER_PLACE = { TZ: 'Pacific/Chatham', LANG: 'tr_TR.UTF-8', LC_ALL: 'tr_TR.UTF-8' };
const MAX_OUTPUT_BYTES = 1 << 28;

/** Whether the seed is one of those that always run twice. */
export function isSampledSeed(seed: number): boolean {
  return (Math.imul(seed, 0x85ebca6b) >>> 0) % ONE_IN === 0;
}

export interface TracedRun {
  readonly world: Pick<RunOutcome['world'], 'timeline'>;
}

export function fingerprintOf(outcome: TracedRun): Fingerprint {
  return outcome.world.timeline.trace.checkpoints();
}

/** Runs the seeds in another process. Returns the problems as text. */
export function determinismProblems(profile: AnyProfile, seeds: readonly SeedFingerprint[]): string[] {
  if (seeds.length === 0) return [];
  const response = askSecondProcess(`${profile}:${seeds.map(({ seed }) => seed).join()}`);
  const others = JSON.parse(response) as Fingerprint[];
  return seeds.flatMap(({ seed, fingerprint }, index) => {
    const block = firstDifference(fingerprint, others[index] ?? []);
    if (block === null) return [];
    const detail = isProfile(profile)
      ? `${divergenceOf(profile, seed, block)}\n\n${replayLine(tokenOf(profile, seed, ''))}`
      : `  seed ${seed} of ${profile}: the runs differ after event ${block * CHECKPOINT}; compare two runs with --trace`;
    return [`FAILED  X: equal seeds give equal runs, in any process\n${detail}`];
  });
}

/** The first index at which the lists differ; null: they are equal. */
export function firstDifference(a: readonly string[], b: readonly string[]): number | null {
  const length = Math.max(a.length, b.length);
  for (let i = 0; i < length; i++) if (a[i] !== b[i]) return i;
  return null;
}

/**
 * Answers {@link askSecondProcess}: prints the fingerprints of `profile:seed,seed`, or the events of
 * `profile:seed:block`.
 */
export async function printFingerprints(request: string): Promise<boolean> {
  const [name, seedList = '', block] = request.split(':');
  const profile = ALL_PROFILES.find((each) => each === name);
  if (profile === undefined) throw new TypeError(`there is no profile ${name}`);
  const seeds = seedList.split(',').map(Number);
  const response =
    block !== undefined && isProfile(profile)
      ? eventsOf(profile, seeds[0] ?? 0, Number(block))
      : await fingerprintsOf(profile, seeds);
  print(JSON.stringify(response));
  return true;
}

async function fingerprintsOf(profile: AnyProfile, seeds: readonly number[]): Promise<readonly Fingerprint[]> {
  if (isProfile(profile)) return seeds.map((seed) => fingerprintOf(run(generate(profile, seed))));
  const fingerprints: Fingerprint[] = [];
  for (const seed of seeds) fingerprints.push(fingerprintOf(await SEPARATE_WORLDS[profile](seed, () => true, null)));
  return fingerprints;
}

/** The first events that differ between the two processes, side by side. */
function divergenceOf(profile: Profile, seed: number, block: number): string {
  const here = eventsOf(profile, seed, block);
  const there = JSON.parse(askSecondProcess(`${profile}:${seed}:${block}`)) as string[];
  const at = firstDifference(here, there);
  if (at === null) {
    return `  seed ${seed}: the runs differed after event ${block * CHECKPOINT}, and did not when they were run again`;
  }
  const before = here.slice(Math.max(0, at - 3), at).map((line) => `     ${line}`);
  const last = [`  1: ${here[at] ?? '(the end)'}`, `  2: ${there[at] ?? '(the end)'}`];
  return [
    `  seed ${seed}: the first event that differs, in this process and in the second one:`,
    ...before,
    ...last,
  ].join('\n');
}

function eventsOf(profile: Profile, seed: number, block: number): string[] {
  const lines: string[] = [];
  run(generate(profile, seed), {
    untilEvent: (block + 1) * CHECKPOINT,
    onEvent: ({ timeline: { trace } }) => {
      if (trace.count > block * CHECKPOINT && trace.last !== null)
        lines.push(`${formatEvent(trace.last)}  [${trace.hash()}]`);
    },
  });
  return lines;
}

function askSecondProcess(request: string): string {
  const [, main = ''] = process.argv;
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...OTHER_HEAP, '--enable-source-maps', main, '--fingerprints', request],
    { encoding: 'utf8', env: { ...process.env, ...OTHER_PLACE }, maxBuffer: MAX_OUTPUT_BYTES },
  );
  if (status !== 0) throw new Error(`the second process failed: ${stderr}`);
  return stdout;
}
