/** A child process of `quorate dev` or `quorate server`. Passes on its output, stops it, and reports how it ended. */
import { type ChildProcess, spawn } from 'node:child_process';
import { createWriteStream, type WriteStream } from 'node:fs';

/**
 * Kills the child when its standard input ends. That happens when the parent process ends, for whatever reason. The
 * child keeps the process id.
 */
const WITH_PARENT = 'exec 3<&0; (cat <&3; kill -9 $$) >/dev/null 2>&1 & exec "$@" </dev/null 3<&-';

/** The first words of a command whose process must end with its parent. */
export const FOLLOWING_PARENT: readonly string[] = ['sh', '-c', WITH_PARENT, 'sh'];

/** Messages from `quorate dev` to the controllers that it has started. */
export const CUT_OFF = 'cut-off';
export const RECONNECT = 'reconnect';

export interface SupervisedProcessOptions {
  /** The command, program first. For JavaScript, the program is a file that Node runs. */
  readonly args: readonly string[];
  /** The program is not JavaScript. */
  readonly foreign: boolean;
  /** The output is appended to this file; null: only `onLine` gets it. */
  readonly logFile: string | null;
  /** Called with each line of output. */
  readonly onLine: ((line: string) => void) | null;
  /** Called once when the process has ended. `how` says it in words. */
  readonly onEnd: (how: string) => void;
}

export class SupervisedProcess {
  readonly #process: ChildProcess;
  readonly #ended: Promise<void>;
  #hasEnded = false;

  constructor(options: SupervisedProcessOptions) {
    // `detached`: Ctrl-C in the terminal must reach only dev, which then stops all processes in order.
    // `execArgv`: the flags that bin/quorate gives to Node.
    const [command = '', ...args] = options.foreign
      ? options.args
      : [process.execPath, ...process.execArgv, ...options.args];
    this.#process = spawn(command, args, { detached: true, stdio: ['pipe', 'pipe', 'pipe'] });
    const log = options.logFile === null ? null : createWriteStream(options.logFile, { flags: 'a' });
    // A full disk must not stop this process too.
    log?.on('error', () => undefined);
    for (const stream of [this.#process.stdout, this.#process.stderr]) stream?.on('data', lineSplitter(log, options));
    this.#process.stdin?.on('error', () => undefined);
    this.#ended = new Promise((resolve) => {
      const end = (how: string): void => {
        if (this.#hasEnded) return;
        this.#hasEnded = true;
        log?.end();
        options.onEnd(how);
        resolve();
      };
      this.#process.once('error', (error) => end(`could not be started: ${error.message}`));
      this.#process.once('close', (code, signal) =>
        end(signal === null ? `ended with exit code ${code}` : `was ended by ${signal}`),
      );
    });
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  /** Stops the process with SIGTERM, and kills it after `timeoutMs`. Returns whether it stopped in time. */
  async stop(timeoutMs: number): Promise<boolean> {
    if (this.#hasEnded) return true;
    this.#process.kill('SIGTERM');
    let stoppedInTime = true;
    const timer = setTimeout(() => {
      stoppedInTime = false;
      this.signal('SIGKILL');
    }, timeoutMs);
    await this.#ended;
    clearTimeout(timer);
    return stoppedInTime;
  }

  signal(signal: NodeJS.Signals): void {
    if (!this.#hasEnded) this.#process.kill(signal);
  }

  /** Writes a line to its standard input. */
  send(line: string): void {
    this.#process.stdin?.write(`${line}\n`);
  }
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
