/**
 * Tests one mutant: plants it, runs seeds from several starting points until an oracle reports a violation, and
 * evaluates the result.
 */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { Profile } from '../scenario.ts';
import { type Build, NotPlanted, type PlantedLines } from './build.ts';
import type { Mutant } from './mutant.ts';
import type { KillRequest, KillResult, ReachRequest, ReachResult, TrialKill } from './trial.ts';

/** Limits of the search for one mutant. */
export interface Limits {
  /** Number of starting points. */
  readonly bases: number;
  readonly maxLite: number;
  readonly maxSwarm: number;
}

export interface Kill {
  readonly profile: Profile;
  /** Number of seeds of this profile until the violation. */
  readonly seeds: number;
  readonly seed: number;
  readonly oracle: string;
  readonly what: string;
}

export type Verdict =
  /** Found by a listed oracle, from every starting point. `fired`: all oracles that would have found it. */
  | { readonly kind: 'killed'; readonly kills: readonly Kill[]; readonly fired: readonly string[] }
  | { readonly kind: 'wrong oracle'; readonly kills: readonly Kill[]; readonly fired: readonly string[] }
  /** Not found from every starting point. */
  | { readonly kind: 'survived'; readonly kills: readonly Kill[]; readonly fired: readonly string[] }
  /** There is no result. */
  | { readonly kind: 'error'; readonly why: string };

/** Far apart. The same for all mutants, so that the build without bugs runs the same seeds again. */
const BASES: readonly number[] = [1, 700_000_001, 3_100_000_001];
/** If the mutant survives, this many seeds from each starting point must reach its code. */
const SEEDS_TO_REACH = 10;
/** A mutant may loop forever. No normal seed takes this long. */
const TIMEOUT_SECONDS = { usual: 45, swarm: 300 } as const;

export class MutantTester {
  readonly #sound: Build;
  readonly #planted: Build;
  readonly #limits: Limits;
  /** Seeds that pass in the build without bugs. */
  readonly #passed = new Set<string>();

  constructor(sound: Build, planted: Build, limits: Limits) {
    this.#sound = sound;
    this.#planted = planted;
    this.#limits = limits;
  }

  async test(mutant: Mutant): Promise<Verdict> {
    try {
      return await this.#run(mutant, this.#planted.plant(mutant.path, this.#sound));
    } catch (error) {
      if (!(error instanceof NotPlanted)) throw error;
      return { kind: 'error', why: error.message };
    } finally {
      this.#planted.restore(this.#sound);
    }
  }

  async #run(mutant: Mutant, planted: readonly PlantedLines[]): Promise<Verdict> {
    const kills: Kill[] = [];
    const fired = new Set<string>();
    const bases = BASES.slice(0, this.#limits.bases);
    let open = bases;
    let first: { readonly profile: Profile; readonly kill: TrialKill } | null = null;
    for (const profile of new Set<Profile>([mutant.profile, 'swarm'])) {
      const count = profile === 'swarm' ? this.#limits.maxSwarm : this.#limits.maxLite;
      if (open.length === 0 || count === 0) continue;
      const asked = await ask<KillResult>(this.#planted, { kind: 'kill', profile, firsts: open, count });
      if (typeof asked === 'string') return { kind: 'error', why: asked };
      for (const [index, kill] of asked.entries()) {
        if (kill === null) continue;
        kills.push({ profile, seeds: kill.seed - (open[index] ?? 0) + 1, ...kill });
        first ??= { profile, kill };
      }
      open = open.filter((_, index) => asked[index] === null);
    }
    for (const kill of kills) fired.add(kill.oracle);
    const tried = Math.min(this.#limits.maxLite, SEEDS_TO_REACH);
    const seeds = bases.flatMap((base) => Array.from({ length: tried }, (_, n) => base + n));
    const { profile, kill } = first ?? { profile: mutant.profile, kill: null };
    const reached = await ask<ReachResult>(this.#planted, { kind: 'reach', profile, seeds, kill, planted });
    if (typeof reached === 'string') return { kind: 'error', why: reached };
    for (const oracle of reached.fired) fired.add(oracle);
    const { unreached } = reached;
    // A violation that the sound build does not have proves that the code ran, even a declaration that V8 does not
    // count.
    if (kill === null && unreached.length > 0)
      return { kind: 'error', why: `its code is not reached: ${unreached.join(', ')}` };
    for (const kill of kills) {
      if (await this.#isSound(kill)) continue;
      return { kind: 'error', why: `the sound build fails as well: ${kill.profile} seed ${kill.seed}` };
    }
    const outcome = { kills, fired: [...fired].sort() };
    if (open.length > 0) return { kind: 'survived', ...outcome };
    // Without a list, any oracle counts.
    const isListed = mutant.killers.length === 0 || kills.every(({ oracle }) => mutant.killers.includes(oracle));
    return { kind: isListed ? 'killed' : 'wrong oracle', ...outcome };
  }

  /** Whether the same seed passes without the bug. */
  async #isSound({ profile, seed }: Kill): Promise<boolean> {
    const name = `${profile}:${seed}`;
    if (this.#passed.has(name)) return true;
    const asked = await ask<KillResult>(this.#sound, { kind: 'kill', profile, firsts: [seed], count: 1 });
    if (typeof asked === 'string' || asked[0] !== null) return false;
    this.#passed.add(name);
    return true;
  }
}

/** Asks the build a question. Returns a string with the reason if there is no answer. */
function ask<CompletedCommand>(
  { directory }: Build,
  request: KillRequest | ReachRequest,
): Promise<CompletedCommand | string> {
  const program = join('dist-test', 'test', 'sim', 'mutants', 'trial-main.js');
  const child = spawn(process.execPath, [program, JSON.stringify(request)], { cwd: directory });
  const seconds = TIMEOUT_SECONDS[request.profile === 'swarm' ? 'swarm' : 'usual'];
  let [said, stderr, isHanging] = ['', '', false];
  const giveUp = (): void => {
    isHanging = true;
    child.kill('SIGKILL');
  };
  let timer = setTimeout(giveUp, 1000 * seconds);
  child.stdout.on('data', (text: Buffer) => {
    said += text.toString();
  });
  child.stderr.on('data', (text: Buffer) => {
    stderr = `${stderr}${text.toString()}`.slice(-2000);
    clearTimeout(timer);
    timer = setTimeout(giveUp, 1000 * seconds);
  });
  return new Promise((resolve) => {
    child.on('close', (status) => {
      clearTimeout(timer);
      if (status === 0) resolve(JSON.parse(said) as CompletedCommand);
      else resolve(isHanging ? `a seed has no end after ${seconds} s` : `the run broke off:\n${stderr}`);
    });
  });
}
