/** Runs the cases of one set-up in batches. After a finding it starts the program again, and looks for the case. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf } from '../../src/base/error.ts';
import { Draw } from './generate/draw.ts';
import type { Report } from './report.ts';
import type { Outcome, Problem, Setup, Subject } from './subject.ts';

const MAX_STARTS = 3;

export interface RunOptions {
  readonly name: string;
  readonly setup: Setup;
  readonly seed: number;
  readonly checkout: string;
  readonly report: Report;
  /** Prints the steps of each case. */
  readonly isVerbose: boolean;
}

/** The numbers of some cases, both included. */
export type Range = readonly [first: number, last: number];

interface Trial {
  readonly outcomes: readonly Outcome[];
  /** Those that the check has found afterwards. */
  readonly problems: readonly Problem[];
  readonly lastLines: string;
}

export class SetupRun {
  readonly #options: RunOptions;
  #running: { readonly subject: Subject; readonly dir: string } | null = null;

  constructor(options: RunOptions) {
    this.#options = options;
  }

  /** Runs at least one batch. */
  async run([first, last]: Range, untilMs: number): Promise<void> {
    const { batch } = this.#options.setup;
    try {
      for (let from = first; from <= last && (from === first || performance.now() < untilMs); from += batch)
        await this.#runBatch([from, Math.min(last, from + batch - 1)]);
    } finally {
      await this.stop();
    }
  }

  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    if (running === null) return;
    await running.subject.stop();
    rmSync(running.dir, { recursive: true, force: true });
  }

  async #runBatch(range: Range): Promise<void> {
    const { name, report, isVerbose } = this.#options;
    const trial = await this.#try(range);
    for (const [index, outcome] of trial.outcomes.entries()) {
      const number = range[0] + index;
      report.count(name, number, outcome);
      const results = [...outcome.depths, ...(outcome.stallMs === undefined ? [] : [`stall: ${outcome.stallMs} ms`])];
      if (isVerbose) console.log([`case ${number}: ${results.join(', ')}`, ...outcome.steps].join('\n  '));
      for (const problem of outcome.problems) this.#add(problem, [number, number], { ...trial, outcomes: [outcome] });
    }
    for (const problem of trial.problems)
      if (!report.countIfKnown(name, problem)) await this.#narrow(problem, range, trial);
  }

  /** Reports the problem with the fewest cases that show it again. */
  async #narrow(problem: Problem, [first, last]: Range, trial: Trial): Promise<void> {
    const { name, report } = this.#options;
    if (problem.isOfAllCases) return this.#add(problem, [1, last], trial);
    const middle = Math.floor((first + last) / 2);
    const halves: readonly Range[] = [
      [first, middle],
      [middle + 1, last],
    ];
    for (const half of first === last ? [] : halves) {
      const again = await this.#try(half);
      const same = again.problems.find(({ title }) => title === problem.title);
      // Another fault may end the process first.
      for (const other of again.problems)
        if (other !== same && !other.isOfAllCases && !report.countIfKnown(name, other))
          await this.#narrow(other, half, again);
      if (same !== undefined) return this.#narrow(same, half, again);
    }
    this.#add(problem, [first, last], trial);
  }

  #add(problem: Problem, [first, last]: Range, { outcomes, lastLines }: Trial): void {
    const { name, seed, report } = this.#options;
    const replay = `--setup ${name} --seed ${seed} --case ${first === last ? first : `${first}-${last}`}`;
    const steps = outcomes.length > 4 ? ['No single case shows it again.'] : outcomes.flatMap((each) => each.steps);
    report.add({ ...problem, setup: name, replay, steps, lastLines });
  }

  async #try([first, last]: Range): Promise<Trial> {
    const { name, seed } = this.#options;
    const subject = this.#running?.subject ?? (await this.#start(MAX_STARTS));
    const draws = Array.from({ length: last - first + 1 }, (_, index) => new Draw(`${seed} ${name} ${first + index}`));
    const outcomes = await Promise.all(draws.map((draw) => subject.run(draw)));
    const problems = await subject.check();
    const lastLines = subject.lastLines();
    if (problems.length > 0 || subject.isSpent) await this.stop();
    return { outcomes, problems, lastLines };
  }

  async #start(attempts: number): Promise<Subject> {
    const { setup, checkout } = this.#options;
    const dir = mkdtempSync(join(tmpdir(), 'quorate-ports-'));
    try {
      this.#running = { subject: await setup.start({ checkout, dir }), dir };
      return this.#running.subject;
    } catch (thrown) {
      rmSync(dir, { recursive: true, force: true });
      // Another run on this machine can take a port between the test that it is free and the start.
      if (attempts > 1 && messageOf(thrown).includes('address is in use')) return this.#start(attempts - 1);
      throw thrown;
    }
  }
}
