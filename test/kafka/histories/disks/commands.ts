/** Runs the commands of the build under test, as its operator would on the machine of the broker. */
import { execFile } from 'node:child_process';
import { hasEnded } from '../../../../src/metadata/moves/move-tables.ts';
import type { MoveJobDescription } from '../../../../src/schema/commands/commands.ts';
import { eventually } from '../cluster.ts';
import type { Nodes } from '../nodes.ts';
import { BROKER } from './history.ts';
import type { Journal } from './journal.ts';

/** Long enough for a busy machine. */
export const JOB_TIMEOUT_MS = 120_000;

export interface Result {
  readonly isOk: boolean;
  /** Both streams. */
  readonly text: string;
}

export class Commands {
  readonly #quorate: string;
  readonly #nodes: Nodes;
  readonly #journal: Journal;

  constructor(quorate: string, nodes: Nodes, journal: Journal) {
    this.#quorate = quorate;
    this.#nodes = nodes;
    this.#journal = journal;
  }

  /** `line` is read by a shell, so it may be one that a command has printed. */
  async run(line: string): Promise<Result> {
    const result = await this.#execute(line);
    this.#journal.log(`$ quorate ${line}\n${result.text.trimEnd()}`);
    return result;
  }

  /** Notes it if the command fails. */
  async attempt(line: string): Promise<Result> {
    const result = await this.run(line);
    const last = result.text.trim().split('\n').at(-1);
    if (!result.isOk) this.#journal.note(`${line.split(' ', 2).join(' ')} has failed: ${last}`);
    return result;
  }

  /** Changes the running job, if there is one, and waits for its end. */
  async endJob(how: 'finish' | 'cancel'): Promise<void> {
    const job = await this.#newestJob();
    if (job === null || hasEnded(job)) return;
    await this.run(how === 'cancel' ? `jobs cancel ${job.jobId} --yes` : `jobs throttle ${job.jobId} 100MiB`);
    const isOver = await eventually(async () => hasEnded((await this.#newestJob()) ?? job), JOB_TIMEOUT_MS);
    await this.run(`jobs describe ${job.jobId}`);
    if (!isOver) this.#journal.harm('endless-job', `job ${job.jobId} does not end`);
  }

  async #newestJob(): Promise<MoveJobDescription | null> {
    const { isOk, text } = await this.#execute('jobs list --json');
    if (!isOk) throw new Error(`the jobs cannot be listed: ${text}`);
    return (JSON.parse(text) as MoveJobDescription[])[0] ?? null;
  }

  #execute(line: string): Promise<Result> {
    const script = `exec "$0" ${line.replace(/ -c \S+/, '')} -c "$1" </dev/null 2>&1`;
    const options = { env: this.#nodes.environment, timeout: JOB_TIMEOUT_MS };
    const { promise, resolve } = Promise.withResolvers<Result>();
    execFile('sh', ['-c', script, this.#quorate, this.#nodes.file(BROKER)], options, (error, text) =>
      resolve({ isOk: error === null, text }),
    );
    return promise;
  }
}
