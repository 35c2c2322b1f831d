/** Runs histories on both engines. Every outcome is kept in a file, so that no run is needed twice. */
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KAFKA_VERSION } from '../../../src/jvm/kafka-release.ts';
import type { Engine, History } from './history.ts';
import { type Prepared, prepare } from './prepare.ts';
import { runHistory } from './run.ts';
import { compare, type Outcome, type Verdict } from './verdict.ts';

/** Raise it when a change to the runs makes the kept outcomes useless. */
const METHOD = 3;

export interface TrialOptions {
  readonly dir: string;
  readonly quorate: string;
  /** Kafka runs so many times before a harm counts as Quorate's own. */
  readonly kafkaRuns: number;
  /** A file that is locked during each run. */
  readonly lock: string | null;
}

export interface Trial {
  /** null: the history has not run on Kafka. */
  readonly verdict: Verdict | null;
  readonly quorate: Outcome;
  readonly kafka: readonly Outcome[];
  /** The folder with the outcomes, and with the logs of each run. */
  readonly dir: string;
}

export class Trials {
  readonly #options: TrialOptions;
  /** Names the build under test. */
  readonly build: string;
  #prepared: Prepared | null = null;

  constructor(options: TrialOptions) {
    this.#options = options;
    this.build = buildOf(options.quorate);
  }

  /** `needsKafka`: whether Quorate's outcome is worth a comparison. */
  async run(history: History, needsKafka: (quorate: Outcome) => boolean): Promise<Trial> {
    const { kafkaRuns } = this.#options;
    const dir = join(this.#options.dir, `${history.seed}-${hashOf([METHOD, KAFKA_VERSION, history])}`);
    mkdirSync(dir, { recursive: true });
    writeFileSync(join(dir, 'history.json'), JSON.stringify(history));
    const quorate = await this.#outcome(history, 'quorate', join(dir, `quorate-${this.build}`));
    if (!needsKafka(quorate)) return { verdict: null, quorate, kafka: [], dir };
    const onKafka = (run: number): Promise<Outcome> => this.#outcome(history, 'kafka', join(dir, `kafka-${run}`));
    const kafka: [Outcome, ...Outcome[]] = [await onKafka(1)];
    while (kafka.length < kafkaRuns && compare(quorate, kafka).worse.length > 0)
      kafka.push(await onKafka(kafka.length + 1));
    return { verdict: compare(quorate, kafka), quorate, kafka, dir };
  }

  async #outcome(history: History, engine: Engine, dir: string): Promise<Outcome> {
    const file = `${dir}.json`;
    if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as Outcome;
    const outcome = await withLock(this.#options.lock, async () => {
      this.#prepared ??= await prepare(this.#options.dir, this.#options.quorate);
      return runHistory(history, engine, this.#prepared, dir);
    });
    writeFileSync(file, JSON.stringify(outcome));
    for (const name of readdirSync(dir)) if (name.endsWith('-backup')) rmSync(join(dir, name), { recursive: true });
    return outcome;
  }
}

export function buildOf(quorate: string): string {
  const bundle = join(dirname(realpathSync(quorate)), '..', 'dist', 'program');
  const files = readdirSync(bundle).filter((name) => name.endsWith('.js'));
  return hashOf(files.sort().map((name) => readFileSync(join(bundle, name), 'utf8')));
}

export async function withLock<T>(lock: string | null, action: () => Promise<T>): Promise<T> {
  if (lock === null) return action();
  const holder = spawn('flock', [lock, 'cat'], { stdio: ['pipe', 'pipe', 'inherit'] });
  try {
    holder.stdin.write('\n');
    const [echo] = await Promise.race([once(holder.stdout, 'data'), once(holder, 'exit')]);
    if (!Buffer.isBuffer(echo)) throw new Error(`cannot lock ${lock}`);
    return await action();
  } finally {
    holder.stdin.end();
  }
}

export function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 8);
}
