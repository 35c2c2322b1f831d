/** One process of a Kafka broker. It is killed so that its clients notice, and a stop never waits for its disk. */
import type { NodeLogger } from '../../server/runtime/logger.ts';
import { SupervisedProcess, settlesWithin } from '../child-process.ts';
import { asksToMoveKeyToController, BrokerOutput } from './broker-output.ts';
import { STUCK_MS } from './broker-process-state.ts';
import type { SocketShutdown } from './socket-shutdown.ts';

export interface BrokerProcessOptions {
  /** The command, program first. */
  readonly args: readonly string[];
  /** The same node has a controller. */
  readonly hasController: boolean;
  readonly logger: NodeLogger;
  readonly sockets: SocketShutdown;
  /** Called when its last thread has ended. `failure`: the reason according to its output. */
  onEnd(how: string, failure: string): void;
}

export class BrokerProcess {
  readonly #options: BrokerProcessOptions;
  readonly #child: SupervisedProcess;
  #killed: Promise<void> | null = null;
  #giveUpWaiting: () => void = () => {};
  /** Resolves if the process outlives its kill. */
  readonly #stuck = new Promise<void>((resolve) => {
    this.#giveUpWaiting = resolve;
  });

  constructor(options: BrokerProcessOptions) {
    const output = new BrokerOutput();
    this.#options = options;
    this.#child = new SupervisedProcess({
      args: options.args,
      foreign: true,
      hasChannel: options.sockets.means === 'agent',
      logFile: null,
      onLine: (line) => {
        if (options.hasController && asksToMoveKeyToController(line)) return;
        if (line.trim() !== '') options.logger.log(output.add(line), 'kafka-log', { line });
      },
      onEnd: (how) => options.onEnd(how, output.failure),
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get isKilled(): boolean {
    return this.#killed !== null;
  }

  /** Asks it to stop, and kills it after `timeoutMs`. Resolves when it has ended or is stuck. */
  async stop(timeoutMs: number): Promise<void> {
    if (!this.isKilled) this.#child.signal('SIGTERM');
    if (await settlesWithin(Promise.race([this.#child.ended, this.#stuck]), timeoutMs)) return;
    this.#options.logger.log('warn', 'kafka-broker-killed', { afterMs: timeoutMs });
    await this.kill();
  }

  /** Ends the connections to these ports. A repetition is logged only for debugging. */
  async disconnectClients(ports: readonly number[], isRepetition: boolean): Promise<void> {
    const { logger, sockets } = this.#options;
    const { means } = sockets;
    if (this.isKilled) return;
    const problem = await sockets.run(this.#child, ports);
    if (problem === null) logger.log(isRepetition ? 'debug' : 'info', 'kafka-clients-disconnected', { means });
    else logger.log(isRepetition ? 'debug' : 'warn', 'kafka-clients-not-disconnected', { means, problem });
  }

  /** Shuts down its sockets and kills it, once. Resolves when it has ended or is stuck. */
  kill(): Promise<void> {
    this.#killed ??= this.#kill();
    return this.#killed;
  }

  async #kill(): Promise<void> {
    const { logger, sockets } = this.#options;
    const { means } = sockets;
    const problem = await sockets.run(this.#child);
    this.#child.signal('SIGKILL');
    if (problem === null) logger.log('info', 'kafka-sockets-closed', { means });
    else logger.log('warn', 'kafka-sockets-not-closed', { means, problem });
    if (await settlesWithin(this.#child.ended, STUCK_MS)) return;
    logger.log('error', 'kafka-broker-stuck', { pid: this.pid });
    this.#giveUpWaiting();
  }
}
