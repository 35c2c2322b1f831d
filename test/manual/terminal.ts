/** One shell that stays open, so that its folder, variables and jobs last from one command to the next. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { delimiter, resolve } from 'node:path';
import { must } from '../../src/base/assert.ts';
import { until } from '../e2e/until.ts';

/** Long enough to compile gRPC. */
const TIMEOUT_MS = 300_000;

export class Terminal {
  readonly #shell: ChildProcessWithoutNullStreams;
  #output = '';

  constructor(cwd: string) {
    const env = { ...process.env, PATH: `${resolve('bin')}${delimiter}${process.env.PATH}` };
    this.#shell = spawn('bash', ['--norc'], { cwd, env, detached: true });
    this.#shell.stdin.write('exec 2>&1\n');
    this.#shell.stdout.setEncoding('utf8').on('data', (text: string) => {
      this.#output += text;
    });
  }

  get output(): string {
    return this.#output;
  }

  /** Returns the output from the position `from` on, once that matches. */
  async prints(pattern: RegExp, from = 0): Promise<string> {
    try {
      await until(() => pattern.test(this.#output.slice(from)), `${pattern}`, TIMEOUT_MS);
    } catch (cause) {
      throw new Error(`the terminal shows only:\n${this.#output}`, { cause });
    }
    return this.#output.slice(from);
  }

  /** For a line after which the shell or its program goes on running. */
  type(line: string, awaited: RegExp): Promise<string> {
    this.#shell.stdin.write(`${line}\n`);
    return this.prints(awaited, this.#output.length);
  }

  /** The command must succeed. */
  async run(command: string): Promise<string> {
    const output = await this.type(`{ ${command}\n} </dev/null; echo "[exit $?]"`, /\[exit \d+\]/);
    if (!output.includes('[exit 0]')) throw new Error(`${command} has failed:\n${output}`);
    return output;
  }

  async close(): Promise<void> {
    const closed = once(this.#shell, 'close');
    process.kill(-must(this.#shell.pid, 'the shell has started'), 'SIGHUP');
    await closed;
  }
}
