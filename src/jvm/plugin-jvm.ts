/** Keeps a JVM running for the services that are open. */
import { messageOf } from '../base/error.ts';
import type { Log } from '../base/log.ts';
import { LogRate } from '../base/log-rate.ts';
import { hostCommand } from './host-command.ts';
import { HostProcess, isInfo } from './host-process.ts';
import { HostedService, type JavaService, type ServiceSpec } from './java-service.ts';
import { isFetched, KAFKA_VERSION, kafkaClassPath } from './kafka-release.ts';

/** The delay before a restart doubles while the runs are shorter than {@link STEADY_MS}. */
const FIRST_DELAY_MS = 100;
const MAX_DELAY_MS = 5_000;
const STEADY_MS = 30_000;
/** Kafka's classes print a stack trace for each bad token, which anyone can send. */
const OUTPUT = { maxLines: 300, periodMs: 30_000 };
/** An audit trail has a line for each request. It has its own limit, so that stack traces do not displace it. */
const MAX_INFO_LINES = 30_000;

const NO_LOG: Log = () => {};

export class PluginJvm {
  /** A node sets it. A command has no log. */
  log: Log = NO_LOG;
  #javaOptions: readonly string[] = [];
  readonly #env: Readonly<NodeJS.ProcessEnv>;
  readonly #services = new Map<number, HostedService>();
  readonly #outputRate = new LogRate(OUTPUT.maxLines, OUTPUT.periodMs);
  readonly #infoRate = new LogRate(MAX_INFO_LINES, OUTPUT.periodMs);
  #lastHidden: string | null = null;
  #lastId = 0;
  #host: HostProcess | null = null;
  #isFetching = false;
  #restart: NodeJS.Timeout | undefined;
  #delayMs = FIRST_DELAY_MS;

  constructor(env: Readonly<NodeJS.ProcessEnv>) {
    this.#env = env;
  }

  get pid(): number | undefined {
    return this.#host?.pid;
  }

  open(spec: ServiceSpec): JavaService {
    const id = ++this.#lastId;
    const service = new HostedService(
      id,
      spec,
      (...line) => this.log(...line),
      () => void this.#close(id, spec.title),
    );
    this.#services.set(id, service);
    if (this.#host === null) this.#start();
    else void service.startIn(this.#host);
    return service;
  }

  /** Gives Java more options. A JVM that runs already is started again. */
  useOptions(javaOptions: readonly string[]): void {
    this.#javaOptions = javaOptions;
    const host = this.#host;
    if (host === null) return;
    this.#host = null;
    void host.stop();
    this.#start();
  }

  /**
   * Returns the text for an error about `what`, whose `detail` may quote an exception. A node shows its errors to
   * clients, so it only logs the detail. A command shows it to its user.
   */
  errorText(what: string, detail: string): string {
    if (this.log === NO_LOG) return detail;
    if (detail !== this.#lastHidden) this.log('warn', 'plugin-failed', { problem: detail });
    this.#lastHidden = detail;
    return `${what}; see plugin-failed in the node's log`;
  }

  /** One sentence for each plug-in that fails. Clients may read them. */
  problems(): readonly string[] {
    return [...this.#services.values()].flatMap(({ problem }) => problem ?? []);
  }

  /** Closes all services. A later `open` starts a new JVM. */
  async stop(): Promise<void> {
    for (const service of this.#services.values()) service.close();
    clearTimeout(this.#restart);
    const host = this.#host;
    this.#host = null;
    await host?.stop();
  }

  async #close(id: number, title: string): Promise<void> {
    if (!this.#services.delete(id) || this.#host === null) return;
    const outcome = await this.#host.call({ service: id, method: 'close', args: 'null' });
    if ('thrown' in outcome)
      this.log('warn', 'plugin-failed', { problem: `${title} does not close: ${outcome.thrown.text}` });
  }

  #start(): void {
    clearTimeout(this.#restart);
    if (this.#isFetching || this.#services.size === 0) return;
    if (this.#env.KAFKA_HOME || isFetched()) this.#spawn();
    else void this.#fetchAndStart();
  }

  async #fetchAndStart(): Promise<void> {
    this.#isFetching = true;
    const problem = await kafkaClassPath(KAFKA_VERSION).then(() => null, messageOf);
    this.#isFetching = false;
    if (problem === null) this.#start();
    else this.#startLater(`${problem}. Set KAFKA_HOME to the folder of a Kafka release`);
  }

  #spawn(): void {
    const startMs = performance.now();
    try {
      const host: HostProcess = new HostProcess(hostCommand(this.#env, this.#javaOptions), {
        onOutput: (line) => this.#logOutput(line),
        onSilent: () => {
          if (this.#host === host) for (const service of this.#services.values()) service.noteJvmSilent();
        },
        onEnd: (why) => {
          if (performance.now() - startMs > STEADY_MS) this.#delayMs = FIRST_DELAY_MS;
          if (this.#host === host) this.#startLater(why);
        },
      });
      this.#host = host;
      this.log('info', 'plugin-jvm-started', { jvmPid: host.pid });
      for (const service of this.#services.values()) void service.startIn(host);
    } catch (thrown) {
      this.#startLater(`the JVM of the plug-ins could not be started: ${messageOf(thrown)}`);
    }
  }

  #logOutput(line: string): void {
    const dropped = (isInfo(line) ? this.#infoRate : this.#outputRate).admit(performance.now());
    if (dropped !== null) this.log('info', 'plugin-output', { line, ...(dropped > 0 && { dropped }) });
  }

  #startLater(why: string): void {
    this.#host = null;
    this.log('warn', 'plugin-jvm-ended', { why });
    for (const service of this.#services.values()) service.noteJvmEnded(why);
    this.#restart = setTimeout(() => this.#start(), this.#delayMs).unref();
    this.#delayMs = Math.min(2 * this.#delayMs, MAX_DELAY_MS);
  }
}

let shared: PluginJvm | null = null;

/** The one JVM of this process. It costs nothing until a service is opened. */
export function sharedJvm(): PluginJvm {
  shared ??= new PluginJvm(process.env);
  return shared;
}
