/** One process of a test. Keeps its output, waits for its end, and makes sure that it ends with the test. */
import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { crash } from './crash.ts';
import { TIMEOUT_MS, until } from './until.ts';

export const QUORATE: string = join(process.cwd(), 'bin', 'quorate');
export const LOG_BROKER: string = join(process.cwd(), 'examples', 'log-broker', 'log-broker');

export interface ProgramEnd {
  /** null: a signal ended it. */
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface ProgramOptions {
  readonly cwd?: string;
  /** The program to run node under, such as nsenter with its flags. */
  readonly wrapper?: readonly string[];
}

export class Program {
  readonly ended: Promise<ProgramEnd>;
  readonly #child: ChildProcess;
  #stdout = '';
  #stderr = '';
  #hasEnded = false;

  /** Runs bin/quorate with these arguments. */
  static quorate(args: readonly string[], options: ProgramOptions = {}): Program {
    return Program.#run([QUORATE, ...args], options);
  }

  /** Runs node with these arguments. */
  static node(args: readonly string[], options: ProgramOptions = {}): Program {
    return Program.#run([process.execPath, ...args], options);
  }

  static #run(line: readonly string[], { wrapper = [], cwd = process.cwd() }: ProgramOptions): Program {
    const [command = '', ...args] = [...wrapper, ...line];
    return new Program(command, args, cwd);
  }

  /** Runs a command line as a user types it. */
  static shell(line: string): Program {
    return new Program('/bin/sh', ['-c', `exec ${line}`], process.cwd());
  }

  private constructor(command: string, args: readonly string[], cwd: string) {
    // Standard input stays open: brokers read commands from it, and children of `quorate dev` end when it ends.
    const child = spawn(command, args, { cwd, stdio: ['pipe', 'pipe', 'pipe'] });
    this.#child = child;
    child.stdin.on('error', () => undefined);
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      this.#stdout += text;
    });
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr += text;
    });
    this.ended = new Promise((resolve, reject) => {
      child.once('error', reject);
      child.once('close', (code, signal) => {
        this.#hasEnded = true;
        resolve({ code, signal });
      });
    });
    this.ended.catch(() => undefined);
  }

  get pid(): number {
    const { pid } = this.#child;
    if (pid === undefined) throw new Error('it was not started');
    return pid;
  }

  get stdout(): string {
    return this.#stdout;
  }

  get stderr(): string {
    return this.#stderr;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Waits for a text in the output. */
  async prints(pattern: RegExp, timeoutMs?: number): Promise<void> {
    await until(
      () => {
        if (pattern.test(this.#stdout) || pattern.test(this.#stderr)) return true;
        if (this.#hasEnded) throw new Error(`it ended:\n${this.#stdout}${this.#stderr}`);
        return false;
      },
      `a process to print ${pattern}`,
      timeoutMs,
    );
  }

  signal(signal: NodeJS.Signals): void {
    if (!this.#hasEnded) this.#child.kill(signal);
  }

  /** Kills it with its children, and waits for the end. */
  async crash(): Promise<ProgramEnd> {
    if (this.#child.exitCode === null && this.#child.signalCode === null) crash(this.pid);
    return this.ended;
  }

  /** Sends the signal and waits for the end. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<ProgramEnd> {
    this.signal(signal);
    return this.ended;
  }
}

export function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

export interface Outcome {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs bin/quorate until it ends. After {@link TIMEOUT_MS} it is killed, and the code is null. */
export async function run(args: readonly string[], options: ProgramOptions = {}): Promise<Outcome> {
  const program = Program.quorate(args, options);
  const timer = setTimeout(() => program.signal('SIGKILL'), TIMEOUT_MS);
  const { code } = await program.ended;
  clearTimeout(timer);
  return { code, stdout: program.stdout, stderr: program.stderr };
}

/** Runs bin/quorate, which must succeed, and reads the JSON that it prints. */
export async function runJson<T>(args: readonly string[], options: ProgramOptions = {}): Promise<T> {
  const { code, stdout, stderr } = await run([...args, '--output', 'json'], options);
  if (code !== 0) throw new Error(`quorate ${args.join(' ')} ended with ${code}: ${stderr}`);
  return JSON.parse(stdout) as T;
}
