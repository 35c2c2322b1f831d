/** A child process of `quorate dev` or `quorate server`. Passes on its output, stops it, and reports how it ended. */

import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, createWriteStream, type WriteStream } from 'node:fs';
import { Duplex, type Writable } from 'node:stream';
import { IS_WINDOWS, STOP_LINE } from '../../base/platform.ts';
import { type Guard, guardChild, WAITING_FOR_GUARD } from './child-guard.ts';
import { openOutputPipe } from './output-pipe.ts';

/** The child's descriptor of the channel to its parent. The standard streams are below it. */
export const CHANNEL_FD = 3;
/** The descriptor from which a broker reads the controller's metrics. */
const METRICS_FD = 4;

/** Messages from `quorate dev` to the controllers that it has started. */
export const CUT_OFF = 'cut-off';
export const RECONNECT = 'reconnect';

/** A job that the child has left behind may keep its output open. So the last lines get only this long. */
const LAST_OUTPUT_MS = 100;

export interface MetricsSender {
  channel: Writable | null;
}

export interface SupervisedProcessOptions {
  /** The command, program first. For JavaScript, the program is a file that Node runs. */
  readonly args: readonly string[];
  /** They are added to those of this process. */
  readonly variables?: Readonly<Record<string, string>>;
  /** The program is not JavaScript. It has no input, and a guard ends it when this process ends. */
  readonly foreign: boolean;
  /** The child gets {@link CHANNEL_FD}. */
  readonly hasChannel?: boolean;
  /** Its `channel` is set to the other end of {@link METRICS_FD}. */
  readonly metrics?: MetricsSender | undefined;
  /** The output is appended to this file; null: only `onLine` gets it. */
  readonly logFile: string | null;
  /** Called with each line of output. */
  readonly onLine: ((line: string) => void) | null;
  /** Called once when the process has ended. `how` says it in words. */
  readonly onEnd: (how: string) => void;
}

export class SupervisedProcess {
  readonly #process: ChildProcess;
  readonly #channel: Duplex | null;
  /** Resolves when the last thread of the process has ended. */
  readonly ended: Promise<void>;
  /** null: the program is not foreign, or could not be started. */
  readonly guard: Guard | null = null;
  #hasEnded = false;

  constructor(options: SupervisedProcessOptions) {
    // `detached`: Ctrl-C in the terminal must reach only dev, which then stops all processes in order.
    // `execArgv`: the flags that bin/quorate gives to Node.
    const [command = '', ...args] = options.foreign
      ? [...WAITING_FOR_GUARD, ...options.args]
      : [process.execPath, ...process.execArgv, ...options.args];
    const channel = options.hasChannel === true ? 'pipe' : 'ignore';
    const metrics = options.metrics === undefined ? 'ignore' : 'pipe';
    const pipe = options.foreign ? openOutputPipe() : null;
    const output = pipe?.writeFd ?? 'pipe';
    const env = { ...process.env, ...options.variables };
    try {
      this.#process = spawn(command, args, {
        env,
        detached: true,
        windowsHide: true,
        stdio: ['pipe', output, output, channel, metrics],
      });
    } finally {
      if (pipe !== null) closeSync(pipe.writeFd);
    }
    const toAgent = this.#process.stdio?.[METRICS_FD];
    if (options.metrics !== undefined && toAgent instanceof Duplex) {
      // A write fails only if the child has ended, or has closed its end.
      options.metrics.channel = toAgent.on('error', () => undefined);
      this.#process.once('exit', () => toAgent.destroy());
    }
    const stream = this.#process.stdio?.[CHANNEL_FD];
    this.#channel = stream instanceof Duplex ? stream.resume() : null;
    const log = options.logFile === null ? null : createWriteStream(options.logFile, { flags: 'a' });
    // A full disk must not stop this process too.
    log?.on('error', () => undefined);
    const outputs = [pipe?.reader, this.#process.stdout, this.#process.stderr].flatMap((each) => each ?? []);
    for (const each of outputs) each.on('data', lineSplitter(log, options));
    const outputEnded = Promise.all(outputs.map((each) => new Promise((resolve) => each.once('close', resolve))));
    for (const input of [this.#process.stdin, this.#channel]) input?.on('error', () => undefined);
    let guardProblem: string | null = null;
    this.ended = new Promise((resolve) => {
      const end = (how: string): void => {
        if (this.#hasEnded) return;
        this.#hasEnded = true;
        log?.end();
        options.onEnd(guardProblem === null ? how : `could not be started: ${guardProblem}`);
        resolve();
      };
      this.#process.once('error', (error) => end(`could not be started: ${error.message}`));
      this.#process.once('exit', async (code, signal) => {
        await settlesWithin(outputEnded, LAST_OUTPUT_MS);
        this.#channel?.destroy();
        end(signal === null ? `ended with exit code ${code}` : `was ended by ${signal}`);
      });
    });
    if (options.foreign)
      this.guard = guardChild(this.#process, (problem) => {
        guardProblem = problem;
      });
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  /** null: it has been reaped, so another process may have its id. */
  get runningPid(): number | null {
    const { pid = null, exitCode, signalCode } = this.#process;
    return exitCode === null && signalCode === null ? pid : null;
  }

  /** Its exit code, or the signal that has ended it; null: it runs. */
  get exitStatus(): number | NodeJS.Signals | null {
    return this.#process.signalCode ?? this.#process.exitCode;
  }

  /** Asks the process to stop, and kills it after `timeoutMs`. Returns whether it stopped in time. */
  async stop(timeoutMs: number): Promise<boolean> {
    if (this.#hasEnded) return true;
    if (IS_WINDOWS) this.send(STOP_LINE);
    else this.#process.kill('SIGTERM');
    if (await settlesWithin(this.ended, timeoutMs)) return true;
    this.signal('SIGKILL');
    await this.ended;
    return false;
  }

  signal(signal: NodeJS.Signals): void {
    if (!this.#hasEnded) this.#process.kill(signal);
  }

  /** Writes a line to its standard input. */
  send(line: string): void {
    this.#process.stdin?.write(`${line}\n`);
  }

  /** The other end of the child's {@link CHANNEL_FD}; null: it has none. */
  get channel(): Duplex | null {
    return this.#channel;
  }
}

/** Waits for `work`, but at most `timeoutMs`. */
export async function settlesWithin(work: Promise<unknown>, timeoutMs: number): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, timeoutMs, false);
  });
  return Promise.race([work.then(() => true), late]).finally(() => clearTimeout(timer));
}

function lineSplitter(log: WriteStream | null, { onLine }: SupervisedProcessOptions): (chunk: Buffer) => void {
  let rest = '';
  return (chunk) => {
    log?.write(chunk);
    if (onLine === null) return;
    const lines = (rest + chunk.toString('utf8')).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) onLine(line);
  };
}
