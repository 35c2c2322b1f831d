/**
 * The client of the broker under test, as a child process. It gets requests as lines of JSON, many at a time, and
 * responds to each with one line. docs/check-a-broker.md describes them.
 */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import { usageError } from '../../base/common-errors.ts';
import { messageOf } from '../../base/error.ts';
import { signalGroup } from '../cluster/process-group.ts';
import { firstIssue } from '../history/history-file.ts';

/** Far longer than the few seconds after which a client should give up on a broker. */
const RESPONSE_TIMEOUT_MS = 60_000;
const SHOWN_CHARACTERS = 500;

const HEAD = z.looseObject({
  id: z.int(),
  outcome: z.enum(['acked', 'refused', 'unknown']),
  code: z.string().optional(),
});

/** `refused`: the request has changed nothing, and never will. */
export type ClientResponse<Fields> =
  ({ readonly outcome: 'acked' } & Fields) | { readonly outcome: 'refused' | 'unknown'; readonly code: string };

interface Waiting {
  readonly resolve: (response: z.infer<typeof HEAD>) => void;
  readonly reject: (error: Error) => void;
}

export class ClientProcess {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #ended: Promise<void>;
  readonly #waiting = new Map<number, Waiting>();
  #nextId = 1;
  #lastWords = '';
  /** Why no further request can be answered. */
  #failure: Error | null = null;

  /** Starts the program. What it writes to standard error goes to `logFile`. */
  constructor([program = '', ...args]: readonly string[], logFile: string) {
    this.#child = spawn(program, args, { detached: true });
    process.once('exit', this.#kill);
    // The end of the process says more than a write that has failed for it.
    this.#child.stdin.on('error', () => undefined);
    this.#child.stderr.on('data', (bytes: Buffer) => {
      appendFileSync(logFile, bytes);
      this.#lastWords = `${this.#lastWords}${bytes}`.slice(-SHOWN_CHARACTERS);
    });
    createInterface({ input: this.#child.stdout }).on('line', (line) => this.#receive(line));
    this.#child.once('error', (error) => this.#fail(`could not start: ${error.message}`));
    this.#ended = new Promise((resolve) => {
      this.#child.once('close', (code, signal) => {
        this.#fail(`has ended with ${signal ?? `code ${code}`}, after writing: ${this.#lastWords.trim() || 'nothing'}`);
        resolve();
      });
    });
  }

  /** `fields`: what an acknowledgement must have. Throws INVALID_ARGUMENT if the client does not keep to the format. */
  async request<Fields>(request: object, fields: z.ZodType<Fields>): Promise<ClientResponse<Fields>> {
    if (this.#failure !== null) throw this.#failure;
    const id = this.#nextId++;
    const line = JSON.stringify({ id, ...request });
    const late = `has not responded within ${RESPONSE_TIMEOUT_MS / 1000} s to ${line.slice(0, SHOWN_CHARACTERS)}; it must flush each line`;
    const timer = setTimeout(() => this.#fail(late), RESPONSE_TIMEOUT_MS);
    const response = await new Promise<z.infer<typeof HEAD>>((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject });
      this.#child.stdin.write(`${line}\n`);
    }).finally(() => clearTimeout(timer));
    if (response.outcome !== 'acked') return { outcome: response.outcome, code: response.code ?? 'no code' };
    const parsed = fields.safeParse(response);
    if (parsed.success) return { ...parsed.data, outcome: 'acked' };
    throw this.#fail(wrongLine(JSON.stringify(response), firstIssue(parsed.error)));
  }

  async close(): Promise<void> {
    this.#kill();
    process.off('exit', this.#kill);
    await this.#ended;
  }

  readonly #kill = (): void => void signalGroup(this.#child, 'SIGKILL');

  #receive(line: string): void {
    try {
      const response = HEAD.parse(JSON.parse(line));
      const waiting = this.#waiting.get(response.id);
      this.#waiting.delete(response.id);
      if (waiting === undefined) this.#fail(wrongLine(line, 'no request with this id is waiting'));
      else waiting.resolve(response);
    } catch (thrown) {
      this.#fail(wrongLine(line, thrown instanceof z.ZodError ? firstIssue(thrown) : messageOf(thrown)));
    }
  }

  #fail(what: string): Error {
    this.#failure ??= usageError(`the command of --client ${what}; see docs/check-a-broker.md`);
    for (const { reject } of this.#waiting.values()) reject(this.#failure);
    this.#waiting.clear();
    return this.#failure;
  }
}

function wrongLine(line: string, why: string): string {
  return `has printed a line that is no response (${why}): ${line.slice(0, SHOWN_CHARACTERS)}`;
}
