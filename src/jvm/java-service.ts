/** One plug-in in the JVM, through all runs of that JVM. It knows whether the plug-in works. */
import { messageOf } from '../base/error.ts';
import { PeerTimeout } from '../base/io/peer-timeout.ts';
import type { Log } from '../base/log.ts';
import { CallQueue, type QueuedCall } from './call-queue.ts';
import type { CallOutcome, HostProcess } from './host-process.ts';
import { SILENT_MS, START_TIMEOUT_MS } from './liveness.ts';
import { forOperator, PluginError, SEE_LOG, thrownError } from './plugin-error.ts';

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
  /** Anyone can cause its calls, without a login. So a failed call is no problem of health, and its caller logs it. */
  readonly isOpenToAnyone?: boolean;
}

/** A client that is logging in. */
export interface LoginCaller {
  readonly address: string;
  /** Who has logged in on this connection before. null: this is its first login. */
  readonly principal: string | null;
  /** Who it says it is. That counts only after a login with this claim has succeeded from its address. */
  readonly claim: string;
  /** Its message can take much memory however short it is, so such calls take turns. */
  readonly mayFillHeap: boolean;
  /** Whether a result of the call ends the login with success. */
  isAccepted(result: unknown): boolean;
}

export interface JavaService {
  /**
   * The outcome of the first start. A failed start is repeated until the service is closed. The error is for the
   * operator, and has the text of the plug-in's exception.
   */
  readonly ready: Promise<void>;
  /**
   * Whether the plug-in cannot respond to anybody: it has not started, or its JVM has ended or has ignored a ping for a
   * second. A plug-in that is slow, or that throws, is not down.
   */
  readonly isDown: boolean;
  /** Calls `listener` when the plug-in goes down. Returns the function that removes the listener. */
  onDown(listener: () => void): () => void;
  /**
   * Waits for a plug-in that is starting. Rejects with a PluginError, whose message a client may get.
   *
   * `user` is the client for whom the call is made: one that is logging in, or any text that names one that has. Users
   * share the threads of the plug-in fairly (`call-queue.ts`), and first logins have threads of their own. Calls
   * without a user go to the JVM at once, in their order.
   */
  call(method: string, args: unknown, user?: string | LoginCaller): Promise<unknown>;
  close(): void;
}

/** Kafka's clients give up a request after this time. The call itself goes on, and keeps its thread. */
export const CALL_TIMEOUT_MS = 30_000;
export const START_AGAIN_MS = 5_000;
/** How long health reports a failed call, unless a later one succeeds. */
export const FAILURE_SHOWN_MS = 60_000;
/** A shorter silence of the JVM can be a garbage collection on a busy machine, which health need not report. */
const SILENCE_SHOWN_AFTER_MS = 3_000;
export const MAX_WAITING_CALLS = 10_000;

type Host = Pick<HostProcess, 'call' | 'silentMs'>;

export class HostedService implements JavaService {
  readonly ready: Promise<void>;
  readonly #id: number;
  readonly #spec: ServiceSpec;
  readonly #log: Log;
  readonly #onClose: () => void;
  readonly #ofUsers = new CallQueue();
  readonly #ofFirstLogins = new CallQueue();
  readonly #downListeners = new Set<() => void>();
  #settleReady: (error: PluginError | null) => void = () => {};
  /** The run in which the plug-in starts or has started, or why there is none. */
  #host: Host | PluginError;
  #isStarting = true;
  #callsInJvm = 0;
  #retry: NodeJS.Timeout | undefined;
  #failure: { readonly error: PluginError; readonly untilMs: number } | null = null;

  constructor(id: number, spec: ServiceSpec, log: Log, onClose: () => void) {
    this.#id = id;
    this.#spec = spec;
    this.#log = log;
    this.#onClose = onClose;
    this.#host = this.#unavailable('its JVM is starting');
    this.ready = new Promise((resolve, reject) => {
      this.#settleReady = (error) => (error === null ? resolve() : reject(forOperator(error)));
    });
    // Nobody has to wait for the start: its failure is logged, and fails each call.
    this.ready.catch(() => undefined);
  }

  /** Clients may read it. null: no failure is known. */
  get problem(): string | null {
    const error = this.#shownError;
    // The message of an exception that was thrown at one client is not meant for the others.
    if (error !== null) return error.kind === 'thrown' ? `${this.#spec.title} has failed; ${SEE_LOG}` : error.message;
    const isSilent = !(this.#host instanceof PluginError) && this.#host.silentMs >= SILENCE_SHOWN_AFTER_MS;
    return isSilent ? this.#unavailable('its JVM does not respond').message : null;
  }

  get isDown(): boolean {
    return this.#host instanceof PluginError || this.#isStarting || this.#host.silentMs >= SILENT_MS;
  }

  onDown(listener: () => void): () => void {
    this.#downListeners.add(listener);
    return () => void this.#downListeners.delete(listener);
  }

  async startIn(host: Host): Promise<void> {
    const wasDown = this.isDown;
    this.#host = host;
    this.#isStarting = true;
    if (!wasDown) this.#notifyDown();
    // A start that takes too long is reported, but may still succeed. A second one could only wait behind it.
    const timer = setTimeout(() => {
      if (this.#host !== host) return;
      const error = this.#unavailable(`it has not started in ${START_TIMEOUT_MS / 1000} s`);
      this.#settleReady(error);
      this.#report(error, Number.POSITIVE_INFINITY);
    }, START_TIMEOUT_MS);
    const outcome = await this.#open(host);
    clearTimeout(timer);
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
    this.#fail(this.#unavailable(`its JVM has ended; ${SEE_LOG}`, why));
  }

  noteJvmSilent(): void {
    if (!(this.#host instanceof PluginError || this.#isStarting)) this.#notifyDown();
  }

  call(method: string, args: unknown, user?: string | LoginCaller): Promise<unknown> {
    if (this.#host instanceof PluginError) return Promise.reject(this.#host);
    const timeoutMs = this.#isStarting ? START_TIMEOUT_MS : (this.#spec.timeoutMs ?? CALL_TIMEOUT_MS);
    const login = typeof user === 'object' ? user : null;
    const owner = typeof user === 'object' ? `${user.address} ${user.principal ?? ''}` : user;
    const queue = login?.principal === null ? this.#ofFirstLogins : this.#ofUsers;
    return new Promise((resolve, reject) => {
      const json = JSON.stringify(args ?? null);
      const run = async (): Promise<boolean> => {
        try {
          const result = await this.#send(method, json);
          resolve(result);
          return login?.isAccepted(result) ?? true;
        } catch (thrown) {
          reject(thrown);
          return false;
        } finally {
          timer.cancel();
        }
      };
      const drop = (): void => {
        timer.cancel();
        reject(this.#overloaded());
      };
      const name = `${owner} ${login?.claim ?? ''}`;
      const queued: QueuedCall | null =
        owner === undefined ? null : { user: owner, name, bytes: json.length, login, run, drop };
      const timer = new PeerTimeout(timeoutMs, () => {
        const error = this.#unavailable(`it gave no response in ${timeoutMs / 1000} s`);
        if (queued === null || !queue.tryRemove(queued)) this.#reportCall(error);
        reject(error);
      });
      if (queued === null) void run();
      else queue.add(queued);
    });
  }

  close(): void {
    this.#leave(this.#unavailable('it is closed'));
    this.#onClose();
  }

  async #send(method: string, args: string): Promise<unknown> {
    const host = this.#host;
    if (host instanceof PluginError) throw host;
    if (this.#callsInJvm >= MAX_WAITING_CALLS) throw this.#overloaded();
    this.#callsInJvm++;
    const outcome = await host.call({ service: this.#id, method, args });
    this.#callsInJvm--;
    if ('result' in outcome) {
      if (this.#host === host) this.#failure = null;
      return outcome.result;
    }
    if (this.#host instanceof PluginError) throw this.#host;
    const error = this.#errorOf(method, outcome);
    this.#reportCall(error);
    throw error;
  }

  #open(host: Host): Promise<CallOutcome> | CallOutcome {
    const { className, options } = this.#spec;
    try {
      return host.call({ service: this.#id, method: 'open', args: JSON.stringify({ className, options: options() }) });
    } catch (thrown) {
      return { missing: messageOf(thrown) };
    }
  }

  #fail(error: PluginError): void {
    this.#leave(error);
    this.#report(error, Number.POSITIVE_INFINITY);
  }

  #leave(error: PluginError): void {
    const wasDown = this.isDown;
    clearTimeout(this.#retry);
    this.#host = error;
    this.#settleReady(error);
    if (!wasDown) this.#notifyDown();
  }

  #notifyDown(): void {
    for (const listener of [...this.#downListeners]) listener();
  }

  get #shownError(): PluginError | null {
    return this.#failure !== null && performance.now() < this.#failure.untilMs ? this.#failure.error : null;
  }

  #reportCall(error: PluginError): void {
    if (this.#spec.isOpenToAnyone !== true) this.#report(error, FAILURE_SHOWN_MS);
  }

  #report(error: PluginError, forMs: number): void {
    if (this.#shownError?.detail !== error.detail) this.#log('error', 'plugin-failed', { problem: error.detail });
    this.#failure = { error, untilMs: performance.now() + forMs };
  }

  #errorOf(method: string, outcome: Exclude<CallOutcome, { result: unknown }>): PluginError {
    return 'thrown' in outcome
      ? thrownError(this.#spec.title, method, outcome.thrown)
      : this.#unavailable(SEE_LOG, outcome.missing);
  }

  #overloaded(): PluginError {
    return this.#unavailable('too many calls wait for it; try again');
  }

  /** `detail` takes the place of `why` in the log. It may quote what the JVM has printed. */
  #unavailable(why: string, detail: string = why): PluginError {
    const what = `${this.#spec.title} is unavailable`;
    return new PluginError(`${what}: ${why}`, `${what}: ${detail}`);
  }
}
