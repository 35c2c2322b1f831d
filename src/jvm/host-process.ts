/** One run of the JVM. It matches responses with calls; `java/host/Host.java` describes the lines. */
import { type ChildProcess, spawn } from 'node:child_process';
import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { withoutImplicitOptions } from './java-options.ts';
import type { JavaException } from './plugin-error.ts';

export interface HostCall {
  readonly service: number;
  readonly method: string;
  readonly args: unknown;
}

export type HostResponse = { readonly result: unknown } | { readonly thrown: JavaException };
/** `missing` says why there is no response. */
export type CallOutcome = HostResponse | { readonly missing: string };

export interface HostEvents {
  readonly onOutput: (line: string) => void;
  readonly onEnd: (why: string) => void;
}

/** How long a response may be overdue before the JVM is killed. A pause of this process alone never lasts both. */
export const OVERDUE_MS = 5_000;
/** Without pings, only a client's request would show that the JVM is paused. */
const PING = { intervalMs: 1_000, silentAfter: 3, killedAfter: 15, line: '{"id":0,"method":"ping"}\n' };
const MAX_UNSENT_BYTES = 64 << 20;
const MAX_LINE = 1_000;
/** Neither a part of a stack trace, nor one of the two lines that follow the cause of each failed start. */
const TELLING_LINE = /^(?!Error: (Could not create the Java|A fatal exception))\S/;
/** Node cannot read from a child's standard input, so the shell makes descriptor 3 that input. */
const WITH_SOCKET = ['-c', 'exec "$@" <&3 3<&- 2>&1', 'sh'];

export class HostProcess {
  readonly #child: ChildProcess;
  readonly #socket: Socket | null;
  readonly #events: HostEvents;
  readonly #exited: Promise<unknown>;
  readonly #waiting = new Map<number, (outcome: CallOutcome) => void>();
  #lastId = 0;
  #lastOutput = '';
  /** They begin with the first response, because a start may take long. */
  #pings: NodeJS.Timeout | undefined;
  /** A count and not a time, so that a pause of this process does not count against the JVM. */
  #waitingPings = 0;
  #endedBecause: string | null = null;

  /** Only a waiting call keeps this process alive. The JVM ends when its socket closes. */
  constructor(command: readonly string[], environment: Readonly<NodeJS.ProcessEnv>, events: HostEvents) {
    this.#events = events;
    const env = withoutImplicitOptions(environment);
    // `detached`: after Ctrl-C, the broker's controlled shutdown still needs the plug-ins.
    const child = spawn('sh', [...WITH_SOCKET, ...command], {
      env,
      detached: true,
      stdio: ['ignore', 'pipe', 'ignore', 'pipe'],
    });
    this.#child = child;
    this.#exited = new Promise((resolve) => child.once('exit', resolve).once('error', resolve));
    child.unref();
    child.on('error', (error) => this.#end(`could not be started: ${error.message}`));
    child.once('exit', (code, signal) =>
      this.#end(signal === null ? `has ended with exit code ${code}${this.#lastOutput}` : `was ended by ${signal}`),
    );
    this.#socket = readLines(child.stdio?.[3], (line) => this.#receive(line));
    readLines(child.stdout, (line) => {
      if (TELLING_LINE.test(line)) this.#lastOutput = ` (${line.slice(0, MAX_LINE)})`;
      events.onOutput(line.slice(0, MAX_LINE));
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get isSilent(): boolean {
    return this.#waitingPings > PING.silentAfter;
  }

  /** `title` names the plug-in if it hangs. */
  call(call: HostCall, title: string, timeoutMs: number): Promise<CallOutcome> {
    if ((this.#socket?.writableLength ?? 0) > MAX_UNSENT_BYTES) this.#end('was killed, because it read no calls');
    if (this.#endedBecause !== null) return Promise.resolve({ missing: this.#endedBecause });
    const id = ++this.#lastId;
    this.#socket?.write(`${JSON.stringify({ id, ...call })}\n`);
    return new Promise((resolve) => {
      let timer = setTimeout(() => {
        timer = setTimeout(() => this.#end(`was killed, because ${title} hung`), OVERDUE_MS).unref();
        resolve({ missing: `it gave no response in ${timeoutMs / 1000} s` });
      }, timeoutMs);
      this.#waiting.set(id, (outcome) => {
        this.#waiting.delete(id);
        clearTimeout(timer);
        resolve(outcome);
      });
    });
  }

  async stop(): Promise<void> {
    this.#child.ref();
    this.#socket?.end();
    const timer = setTimeout(() => this.#end('was killed, because it did not stop'), OVERDUE_MS);
    await this.#exited;
    clearTimeout(timer);
  }

  #ping(): void {
    if (++this.#waitingPings > PING.killedAfter) this.#end('was killed, because it did not respond');
    else if (this.#socket?.writable === true) this.#socket.write(PING.line);
  }

  #receive(line: string): void {
    this.#waitingPings = 0;
    this.#pings ??= setInterval(() => this.#ping(), PING.intervalMs).unref();
    let response: HostResponse & { readonly id: number };
    try {
      response = JSON.parse(line);
    } catch {
      this.#end('has sent an incomplete response');
      return;
    }
    this.#waiting.get(response.id)?.(response);
  }

  #end(how: string): void {
    if (this.#endedBecause !== null) return;
    const missing = `the JVM of the plug-ins ${how}`;
    this.#endedBecause = missing;
    clearInterval(this.#pings);
    this.#child.kill('SIGKILL');
    this.#socket?.destroy();
    this.#events.onEnd(missing);
    for (const settle of this.#waiting.values()) settle({ missing });
  }
}

function readLines(stream: unknown, onLine: (line: string) => void): Socket | null {
  if (!(stream instanceof Socket)) return null;
  // The socket fails only when the JVM ends, and that is reported.
  const ignore = (): void => {};
  createInterface({ input: stream }).on('line', onLine).on('error', ignore);
  return stream.on('error', ignore).unref();
}
