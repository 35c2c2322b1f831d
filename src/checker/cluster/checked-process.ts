/**
 * Runs one process of the cluster, and restarts it like an init system a moment after it ends by itself. Faults kill,
 * stop, pause and resume it only through this class, which knows whether it should run. Signals go to the
 * whole process group, because a command may be a script that starts the real program.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { seconds } from '../run.ts';
import { signalGroup } from './process-group.ts';

const RESTART_DELAY_MS = 300;
/** A process that was asked to stop is killed after this time. */
const GRACE_MS = 8_000;
/** The reason for its end may be some lines before the last one. */
const LAST_LINES = 30;
/** The exit code of a shell whose program was ended by SIGTERM. */
const SIGTERM_IN_SHELL = 143;

/** A process that ended although no fault killed it. */
export interface ProcessEnd {
  readonly process: string;
  readonly atMs: number;
  readonly code: number | null;
  readonly signal: string | null;
  /** `by itself`, or `told to stop`: after SIGTERM. */
  readonly cause: 'by itself' | 'told to stop';
  /** The process has logged an allowed reason. */
  readonly excused: boolean;
  /** The last lines it printed. */
  readonly lastWords: string;
}

export interface ProcessOptions {
  readonly name: string;
  /** The program and its arguments. */
  readonly command: readonly string[];
  /** Default: the environment of this process. */
  readonly env?: NodeJS.ProcessEnv;
  readonly cwd: string;
  readonly logFile: string;
  /** The clock of the run. Each line of output begins with its time. */
  readonly nowMs: () => number;
  /** Whether the process may end by itself with this exit code and these last lines. */
  readonly mayEnd: (code: number | null, lastWords: string) => boolean;
  readonly onEnd: (end: ProcessEnd) => void;
}

interface Incarnation {
  readonly child: ChildProcess;
  readonly ended: Promise<void>;
  paused: boolean;
  /** The process has printed something, so it has started, and handles SIGTERM. */
  spoken: boolean;
  /** The signal that a fault has sent to end the process. */
  signal: 'SIGTERM' | 'SIGKILL' | null;
}

export class CheckedProcess {
  readonly #options: ProcessOptions;
  #current: Incarnation | null = null;
  #wanted = false;
  #restart: NodeJS.Timeout | null = null;

  constructor(options: ProcessOptions) {
    this.#options = options;
  }

  get name(): string {
    return this.#options.name;
  }

  /** undefined: the process does not run. */
  get pid(): number | undefined {
    return this.#current?.child.pid;
  }

  get isPaused(): boolean {
    return this.#current?.paused ?? false;
  }

  get isRunning(): boolean {
    return this.#current !== null && !this.#current.paused;
  }

  /** Starts the process, or resumes it if it is paused. */
  start(): void {
    this.#wanted = true;
    if (this.#restart !== null) clearTimeout(this.#restart);
    this.#restart = null;
    if (this.#current === null) this.#spawn();
    else this.resume();
  }

  /** Stops the process and waits for its end. Returns false if it did not run. */
  async stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<boolean> {
    this.#wanted = false;
    if (this.#restart !== null) clearTimeout(this.#restart);
    this.#restart = null;
    const incarnation = this.#current;
    if (incarnation === null) return false;
    incarnation.signal = signal;
    const reached = signalGroup(incarnation.child, signal);
    // A paused process handles SIGTERM only after it is resumed.
    if (signal === 'SIGTERM') this.resume();
    const grace = setTimeout(() => {
      incarnation.signal = 'SIGKILL';
      signalGroup(incarnation.child, 'SIGKILL');
    }, GRACE_MS);
    await incarnation.ended;
    clearTimeout(grace);
    return reached;
  }

  /** Pauses the process until {@link resume}. Returns false if there is nothing to pause. */
  pause(): boolean {
    const incarnation = this.#current;
    if (incarnation === null || incarnation.paused || incarnation.signal !== null) return false;
    incarnation.paused = signalGroup(incarnation.child, 'SIGSTOP');
    return incarnation.paused;
  }

  resume(): void {
    if (this.#current?.paused !== true) return;
    this.#current.paused = false;
    signalGroup(this.#current.child, 'SIGCONT');
  }

  /** Kills the process without restarting it, at the end of the run. */
  kill(): void {
    this.#wanted = false;
    if (this.#current === null) return;
    this.#current.signal = 'SIGKILL';
    signalGroup(this.#current.child, 'SIGKILL');
  }

  #spawn(): void {
    const { command, cwd, env = process.env } = this.#options;
    this.#log(`--- started: ${command.join(' ')}`);
    const [program = '', ...args] = command;
    const child = spawn(program, args, { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    const ended = new Promise<void>((resolve, reject) => {
      child.once('error', reject);
      // `close` comes after `exit`, when all output has been read.
      child.once('close', (code, signal) => {
        this.#ended(incarnation, code, signal);
        resolve();
      });
    });
    const incarnation: Incarnation = { child, ended, paused: false, spoken: false, signal: null };
    this.#keep(incarnation, child.stdout);
    this.#keep(incarnation, child.stderr);
    this.#current = incarnation;
  }

  #ended(incarnation: Incarnation, code: number | null, signal: NodeJS.Signals | null): void {
    this.#current = null;
    const { name, nowMs, mayEnd, onEnd } = this.#options;
    const endsWell = code === 0 || ((signal === 'SIGTERM' || code === SIGTERM_IN_SHELL) && !incarnation.spoken);
    const asSignaled = incarnation.signal === 'SIGKILL' || (incarnation.signal === 'SIGTERM' && endsWell);
    if (!asSignaled) {
      const lastWords = this.logTail(LAST_LINES);
      const cause = incarnation.signal === null ? 'by itself' : 'told to stop';
      const excused = incarnation.signal === null && mayEnd(code, lastWords);
      onEnd({ process: name, atMs: nowMs(), code, signal, cause, excused, lastWords });
    }
    if (this.#wanted) this.#restart = setTimeout(() => this.start(), RESTART_DELAY_MS);
  }

  #keep(incarnation: Incarnation, printed: Readable): void {
    createInterface({ input: printed }).on('line', (line) => {
      incarnation.spoken = true;
      this.#log(line);
    });
  }

  #log(line: string): void {
    appendFileSync(this.#options.logFile, `${seconds(this.#options.nowMs())}  ${line}\n`);
  }

  logTail(lines: number): string {
    return readFileSync(this.#options.logFile, 'utf8').trimEnd().split('\n').slice(-lines).join('\n');
  }
}
