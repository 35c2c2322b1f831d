/** A process that reads one command per line, and responds to each with one line of JSON. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

const COMMAND_TIMEOUT_MS = 300_000;
const MAX_ERROR_CHARACTERS = 4_000;

/** `Responses`: the response to each command, by its name. */
export class ClientProcess<Responses> {
  readonly name: string;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #lines: AsyncIterator<string>;
  #errors = '';

  /** `logFile` gets all that the client writes to standard error. */
  constructor(name: string, [command = '', ...args]: readonly string[], logFile?: string) {
    this.name = name;
    this.#child = spawn(command, args);
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
    const keep = (text: unknown): void => {
      this.#errors = `${this.#errors}${text}`.slice(-MAX_ERROR_CHARACTERS);
      if (logFile !== undefined) appendFileSync(logFile, `${text}`);
    };
    this.#child.stderr.on('data', keep);
    this.#child.stdin.on('error', keep);
  }

  async execute<Name extends keyof Responses & string>(
    command: Name,
    ...args: (string | number)[]
  ): Promise<Responses[Name]> {
    this.#child.stdin.write(`${[command, ...args].join(' ')}\n`);
    const timer = setTimeout(() => this.stop(), COMMAND_TIMEOUT_MS);
    const line = await this.#lines.next();
    clearTimeout(timer);
    if (line.done === true) throw new Error(`the ${this.name} client did not complete "${command}":\n${this.#errors}`);
    return JSON.parse(line.value);
  }

  /** The end of what the client has written to standard error. */
  get errors(): string {
    return this.#errors;
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }
}
