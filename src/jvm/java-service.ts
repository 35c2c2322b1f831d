/** One plug-in in the JVM, through all runs of that JVM. It knows whether the plug-in works. */
import { messageOf } from '../base/error.ts';
import type { Log } from '../base/log.ts';
import type { CallOutcome, HostProcess } from './host-process.ts';
import { PluginError, thrownError } from './plugin-error.ts';

export interface ServiceSpec {
  /** A class that implements `quorate.Service`. */
  readonly className: string;
  /** The subject of messages, such as "the authorizer com.example.Rules". */
  readonly title: string;
  /** The constructor's argument. It is asked for at each start, and all later calls arrive after it. */
  readonly options: () => unknown;
  readonly timeoutMs?: number;
  /** A node of Quorate starts without it. An adoption that tries it still needs it. */
  readonly isOptional?: boolean;
}

export interface JavaService {
  /** The outcome of the first start. A failed start is repeated until the service is closed. */
  readonly ready: Promise<void>;
  /** Waits for a plug-in that is starting. Rejects with PluginError. */
  call(method: string, args: unknown): Promise<unknown>;
  close(): void;
}

export const CALL_TIMEOUT_MS = 10_000;
export const START_TIMEOUT_MS = 120_000;
export const START_AGAIN_MS = 5_000;
/** How long health reports a failed call, unless a later one succeeds. */
export const FAILURE_SHOWN_MS = 60_000;
export const MAX_WAITING_CALLS = 10_000;

export class HostedService implements JavaService {
  readonly ready: Promise<void>;
  readonly #id: number;
  readonly #spec: ServiceSpec;
  readonly #log: Log;
  readonly #onClose: () => void;
  #settleReady: (error: PluginError | null) => void = () => {};
  /** The run in which the plug-in starts or has started, or why there is none. */
  #host: HostProcess | PluginError;
  #isStarting = true;
  #waitingCalls = 0;
  #retry: NodeJS.Timeout | undefined;
  #failure: { readonly message: string; readonly untilMs: number } | null = null;

  constructor(id: number, spec: ServiceSpec, log: Log, onClose: () => void) {
    this.#id = id;
    this.#spec = spec;
    this.#log = log;
    this.#onClose = onClose;
    this.#host = this.#unavailable('its JVM is starting');
    this.ready = new Promise((resolve, reject) => {
      this.#settleReady = (error) => (error === null ? resolve() : reject(error));
    });
    // Nobody has to wait for the start: its failure is logged, and fails each call.
    this.ready.catch(() => undefined);
  }

  /** null: no failure is known. */
  get problem(): string | null {
    if (this.#failure !== null && performance.now() < this.#failure.untilMs) return this.#failure.message;
    const isSilent = !(this.#host instanceof PluginError) && this.#host.isSilent;
    return isSilent ? this.#unavailable('its JVM does not respond').message : null;
  }

  async startIn(host: HostProcess): Promise<void> {
    this.#host = host;
    this.#isStarting = true;
    const outcome = await this.#open(host);
    if (this.#host !== host) return;
    if ('result' in outcome) {
      this.#isStarting = false;
      this.#failure = null;
      this.#log('info', 'plugin-started', { plugin: this.#spec.title });
      this.#settleReady(null);
      return;
    }
    this.#fail(this.#errorOf('open', outcome));
    this.#retry = setTimeout(() => void this.startIn(host), START_AGAIN_MS).unref();
  }

  noteJvmEnded(why: string): void {
    this.#fail(this.#unavailable(why));
  }

  async call(method: string, args: unknown): Promise<unknown> {
    const host = this.#host;
    if (host instanceof PluginError) throw host;
    if (this.#waitingCalls >= MAX_WAITING_CALLS) throw this.#unavailable(`${MAX_WAITING_CALLS} calls wait for it`);
    const { title, timeoutMs = CALL_TIMEOUT_MS } = this.#spec;
    const sent = host.call({ service: this.#id, method, args }, title, this.#isStarting ? START_TIMEOUT_MS : timeoutMs);
    this.#waitingCalls++;
    const outcome = await sent;
    this.#waitingCalls--;
    if ('result' in outcome) {
      if (this.#host === host) this.#failure = null;
      return outcome.result;
    }
    if (this.#host instanceof PluginError) throw this.#host;
    const error = this.#errorOf(method, outcome);
    this.#report(error, FAILURE_SHOWN_MS);
    throw error;
  }

  close(): void {
    this.#leave(this.#unavailable('it is closed'));
    this.#onClose();
  }

  #open(host: HostProcess): Promise<CallOutcome> | CallOutcome {
    const { className, title, options } = this.#spec;
    try {
      return host.call(
        { service: this.#id, method: 'open', args: { className, options: options() } },
        title,
        START_TIMEOUT_MS,
      );
    } catch (thrown) {
      return { missing: messageOf(thrown) };
    }
  }

  #fail(error: PluginError): void {
    this.#leave(error);
    this.#report(error, Number.POSITIVE_INFINITY);
  }

  #leave(error: PluginError): void {
    clearTimeout(this.#retry);
    this.#host = error;
    this.#settleReady(error);
  }

  #report({ message }: PluginError, forMs: number): void {
    if (this.problem !== message) this.#log('error', 'plugin-failed', { problem: message });
    this.#failure = { message, untilMs: performance.now() + forMs };
  }

  #errorOf(method: string, outcome: Exclude<CallOutcome, { result: unknown }>): PluginError {
    return 'thrown' in outcome
      ? thrownError(this.#spec.title, method, outcome.thrown)
      : this.#unavailable(outcome.missing);
  }

  #unavailable(why: string): PluginError {
    return new PluginError(`${this.#spec.title} is unavailable: ${why}`);
  }
}
