/** One run of the JVM. It matches responses with calls; `java/host/Host.java` describes the lines. */

import { type ChildProcess, spawn } from 'node:child_process';
import { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { IGNORE_DIAGNOSTIC_SIGNALS } from './diagnostic-signals.ts';
import type { HostCommand } from './host-command.ts';
import { withoutEchoedOptions } from './java-options.ts';
import { Liveness, SILENT_MS } from './liveness.ts';
import type { JavaException } from './plugin-error.ts';

export interface HostCall {
  readonly service: number;
  readonly method: string;
  /** As JSON. */
  readonly args: string;
}

export type HostResponse = { readonly result: unknown } | { readonly thrown: JavaException };
/** `missing` says why there is no response. */
export type CallOutcome = HostResponse | { readonly missing: string };

export interface HostEvents {
  readonly onOutput: (line: string) => void;
  /** The JVM has stopped responding. It may go on again. */
  readonly onSilent: () => void;
  readonly onEnd: (why: string) => void;
}

const STOP_TIMEOUT_MS = 5_000;
const PING = '{"id":0,"method":"ping"}';
const MAX_UNSENT_BYTES = 64 << 20;
const MAX_LINE = 1_000;
/** Neither a part of a stack trace, nor one of the two lines that follow the cause of each failed start. */
const TELLING_LINE = /^(?!Error: (Could not create the Java|A fatal exception))\S/;
/** Node cannot read from a child's standard input, so the shell makes descriptor 3 that input. */
const WITH_SOCKET = ['-c', `${IGNORE_DIAGNOSTIC_SIGNALS}; exec "$@" <&3 3<&- 2>&1`, 'sh'];

export class HostProcess {
  readonly #child: ChildProcess;
  readonly #socket: Socket | null;
  readonly #events: HostEvents;
  readonly #exited: Promise<unknown>;
  readonly #waiting = new Map<number, (outcome: CallOutcome) => void>();
  readonly #liveness: Liveness;
  #lastId = 0;
  #lastOutput = '';
  #endedBecause: string | null = null;

  /** The JVM does not keep this process alive. It ends when its socket closes. */
  constructor({ words, env }: HostCommand, events: HostEvents) {
    this.#events = events;
    this.#liveness = new Liveness({
      ping: () => this.#write(PING),
      isCallWaiting: () => this.#waiting.size > 0,
      onSilent: events.onSilent,
      onHung: () => this.#end('was killed, because it did not respond'),
    });
    // `detached`: after Ctrl-C, the broker's controlled shutdown still needs the plug-ins.
    const child = spawn('sh', [...WITH_SOCKET, ...words], {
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
      if (withoutEchoedOptions(line) === '') return;
      if (TELLING_LINE.test(line) && !isInfo(line)) this.#lastOutput = ` (${line.slice(0, MAX_LINE)})`;
      events.onOutput(line.slice(0, MAX_LINE));
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** How long the JVM has left a ping without a response. */
  get silentMs(): number {
    return this.#liveness.silentMs;
  }

  /** Waits until the call or the JVM ends, however long that takes. */
  call({ service, method, args }: HostCall): Promise<CallOutcome> {
    if (this.silentMs >= SILENT_MS && (this.#socket?.writableLength ?? 0) > MAX_UNSENT_BYTES)
      this.#end('was killed, because it read no calls');
    if (this.#endedBecause !== null) return Promise.resolve({ missing: this.#endedBecause });
    const id = ++this.#lastId;
    this.#write(`{"id":${id},"service":${service},"method":${JSON.stringify(method)},"args":${args}}`);
    this.#liveness.noteCall();
    return new Promise((resolve) => {
      this.#waiting.set(id, (outcome) => {
        this.#waiting.delete(id);
        resolve(outcome);
      });
    });
  }

  async stop(): Promise<void> {
    this.#child.ref();
    this.#socket?.end();
    const timer = setTimeout(() => this.#end('was killed, because it did not stop'), STOP_TIMEOUT_MS);
    await this.#exited;
    clearTimeout(timer);
  }

  #write(line: string): void {
    if (this.#socket?.writable === true) this.#socket.write(`${line}\n`);
  }

  #receive(line: string): void {
    this.#liveness.noteResponse();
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
    this.#liveness.stop();
    this.#child.kill('SIGKILL');
    this.#socket?.destroy();
    this.#events.onEnd(missing);
    for (const settle of this.#waiting.values()) settle({ missing });
  }
}

/** Whether a logger has written the line at the level INFO. */
export function isInfo(line: string): boolean {
  return /^[\d:. ]*\[[^\]]*\] INFO /.test(line);
}

function readLines(stream: unknown, onLine: (line: string) => void): Socket | null {
  if (!(stream instanceof Socket)) return null;
  // The socket fails only when the JVM ends, and that is reported.
  const ignore = (): void => {};
  createInterface({ input: stream }).on('line', onLine).on('error', ignore);
  return stream.on('error', ignore).unref();
}
