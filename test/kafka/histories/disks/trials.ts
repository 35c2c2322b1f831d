/** Runs histories of disks. Every outcome is kept in a file, so that no run is needed twice. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stepText } from '../history.ts';
import { preparePrograms } from '../prepare.ts';
import { shrink } from '../shrink.ts';
import { buildOf, hashOf, type TrialOptions, withLock } from '../trials.ts';
import type { DiskHistory } from './history.ts';
import { type DiskOutcome, runDiskHistory } from './run.ts';

/** Raise it when a change to the runs makes the kept outcomes useless. */
const METHOD = 2;

/** Prints each outcome, and returns the seeds that have failed. */
export async function tryDiskHistories(
  histories: readonly DiskHistory[],
  options: TrialOptions,
  shrinks: boolean,
): Promise<readonly number[]> {
  const failed: number[] = [];
  for (const history of histories) {
    const [harm] = (await report(history, options)).harms;
    if (harm === undefined) continue;
    failed.push(history.seed);
    const stillFails = async (candidate: DiskHistory): Promise<boolean> =>
      (await outcomeOf(candidate, options)).harms.some(({ kind }) => kind === harm.kind);
    if (shrinks) for await (const shorter of shrink(history, stillFails)) await report(shorter, options);
  }
  return failed;
}

async function report(history: DiskHistory, options: TrialOptions): Promise<DiskOutcome> {
  const { seed, release, layout, steps } = history;
  const outcome = await outcomeOf(history, options);
  const { harms, notes, messages, seconds } = outcome;
  const facts = [`Kafka ${release}`, layout.name, `${steps.length} steps`, `${messages} messages`, `${seconds} s`];
  const head = `seed ${seed} ${harms.length > 0 ? 'FAILED' : 'passed'} (${facts.join(', ')}) ${folderOf(history, options)}`;
  const failure = harms.length > 0 ? [...harms.map(({ text }) => `HARM: ${text}`), ...steps.map(stepText)] : [];
  console.log([head, ...failure, ...notes].join('\n  '));
  return outcome;
}

async function outcomeOf(history: DiskHistory, options: TrialOptions): Promise<DiskOutcome> {
  const folder = folderOf(history, options);
  const run = join(folder, `quorate-${buildOf(options.quorate)}`);
  if (existsSync(`${run}.json`)) return JSON.parse(readFileSync(`${run}.json`, 'utf8')) as DiskOutcome;
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'history.json'), JSON.stringify(history));
  const outcome = await withLock(options.lock, async () =>
    runDiskHistory(history, await preparePrograms(options.dir, options.quorate, history.release), run),
  );
  writeFileSync(`${run}.json`, JSON.stringify(outcome));
  return outcome;
}

function folderOf(history: DiskHistory, { dir }: TrialOptions): string {
  return join(dir, `disks-${history.seed}-${hashOf([METHOD, history])}`);
}
