/** A runner for vitest. It repeats each test by vitest's retries, with the mutants that `search.ts` asks for. */
import { createContext, Script } from 'node:vm';
import * as fc from 'fast-check';
import { type RunnerTask, type RunnerTestCase, TestRunner } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { Journal } from './journal.ts';
import { Search, type Trials } from './search.ts';

/** A test counts as hung, and so as failed, if it takes this much longer, or passes this many more switches. */
const HUNG = { factor: 10, marginMs: 1_000, marginCalls: 100_000 };
/** If several mutants seem to hang, they are only tried again in halves. */
const HUNG_TOGETHER = { factor: 3, marginMs: 50 };
/** So quick a test has time for more runs, with fewer mutants in each. */
const QUICK = { ms: 10, apart: 4 };
const MAX_MUTANTS = 1 << 16;

const journal = new Journal(must(process.env.TEST_MUTATION_DIR, 'run-tests.ts sets the directory'));
const maxTestMs = Number(process.env.TEST_MUTATION_MAX_MS);
const search = new Search();
/** Tests replace the other clocks and the global timers. */
const nowMs = (): number => process.uptime() * 1000;
const { setTimeout, clearTimeout } = globalThis;
/** Only a script can be ended in an endless loop. */
const [script, context] = [new Script('run()'), createContext()];

const isOn = new Uint8Array(MAX_MUTANTS);
const isReached = new Uint8Array(MAX_MUTANTS);
let reached = new Set<number>();
let calls = 0;
let maxCalls = Number.POSITIVE_INFINITY;

Object.assign(globalThis, {
  isMutantOn(number: number): boolean {
    if (isReached[number] === 0) reached.add(number);
    isReached[number] = 1;
    if (++calls > maxCalls) throw new Error('the test hangs');
    return isOn[number] === 1;
  },
});

export default class MutationRunner extends TestRunner {
  #trials: Trials<void> | null = null;
  /** null: no mutant is on, so the test may take its time. */
  #timeoutMs: number | null = null;
  #usualMs = 0;
  #usualCalls = 0;

  override async onBeforeRunTask(test: RunnerTask): Promise<void> {
    await super.onBeforeRunTask(test);
    // The smallest input that fails is of no use here.
    fc.configureGlobal({ ...fc.readConfigureGlobal(), endOnFailure: true });
    test.retry = Number.MAX_SAFE_INTEGER;
    this.#trials = this.#trialsOf(`${test.fullName} (${test.id})`);
    this.#trials.next();
    this.#switchOn([]);
  }

  async runTask(test: RunnerTestCase): Promise<void> {
    const [run, timeout] = [TestRunner.getTestFn(test), this.#timeoutMs];
    if (timeout === null) return run();
    const timer = { id: undefined as NodeJS.Timeout | undefined };
    const hang = new Promise((_, reject) => {
      timer.id = setTimeout(reject, timeout, new Error('the test hangs'));
    });
    maxCalls = HUNG.marginCalls + HUNG.factor * this.#usualCalls;
    try {
      await Promise.race([script.runInContext(Object.assign(context, { run }), { timeout }), hang]);
    } catch {
      // vitest would take long to print the difference, which nobody reads.
      throw new Error('the test fails with these mutants');
    } finally {
      clearTimeout(timer.id);
      maxCalls = Number.POSITIVE_INFINITY;
    }
  }

  /** vitest tries the test again as long as it has an error. */
  override async onAfterRetryTask(test: RunnerTestCase): Promise<void> {
    const result = must(test.result, 'the test has run');
    const step = must(this.#trials, 'the test has begun').next({ hasFailed: result.state === 'fail', reached });
    this.#switchOn(step.value ?? []);
    result.state = step.done ? 'pass' : 'fail';
    result.errors = step.done ? [] : [{ message: 'further mutants are due' }];
  }

  #switchOn(mutants: readonly number[]): void {
    isOn.fill(0);
    isReached.fill(0);
    reached = new Set();
    calls = 0;
    for (const mutant of mutants) isOn[mutant] = 1;
    const { marginMs, factor } = mutants.length > 1 ? HUNG_TOGETHER : HUNG;
    this.#timeoutMs = mutants.length === 0 ? null : Math.ceil(marginMs + factor * this.#usualMs);
  }

  *#trialsOf(test: string): Trials<void> {
    const startedMs = nowMs();
    const usual = yield [];
    this.#usualMs = nowMs() - startedMs;
    this.#usualCalls = calls;
    journal.refresh();
    const state = journal.states.get(test);
    // One that is still `started` has crashed its process.
    if (state === 'done' || state === 'started') return;
    if (usual.hasFailed) return journal.append({ test, state: 'unusable' });
    if (this.#usualMs > maxTestMs) return journal.append({ test, state: 'postponed' });
    const alive = [...usual.reached].filter((mutant) => !journal.killers.has(mutant)).sort((a, b) => a - b);
    journal.append({ test, state: 'started', reached: alive.filter((mutant) => !journal.reached.has(mutant)) });
    const killed = yield* search.killedAmong(alive, this.#usualMs <= QUICK.ms ? QUICK.apart : 1);
    journal.append(killed === null ? { test, state: 'unusable' } : { test, state: 'done', killed });
  }
}
