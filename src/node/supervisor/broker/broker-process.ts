/** One process of a Kafka broker. It is killed so that its clients notice, and a stop never waits for its disk. */

import { messageOf } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import { brokerAddressesOf } from '../../../brokers/broker-addresses.ts';
import { type Address, addressText } from '../../../config/address.ts';
import { onDumpRequest } from '../../../jvm/diagnostic-signals.ts';
import type { NodeLogger } from '../../../server/runtime/logger.ts';
import { type MetricsSender, SupervisedProcess, settlesWithin } from '../../children/child-process.ts';
import { isEndOfStop, isJvmStopping } from '../kafka-conventions/outside-stop.ts';
import { asksToMoveKeyToController, BrokerOutput } from './broker-output.ts';
import { STUCK_MS } from './broker-process-state.ts';
import { PeerErrors } from './peer-errors.ts';
import type { SocketShutdown } from './socket-shutdown.ts';
import type { ChildSockets } from './sockets/child-sockets.ts';
import { OffsetProbe, type OffsetTarget } from './sockets/offset-probe.ts';
import { SocketLockOut } from './sockets/socket-lock-out.ts';

/** A slow name must not hold up the others, or end connections that are made much later. */
const LOOK_UP_TIMEOUT_MS = 250;

export interface BrokerProcessOptions {
  /** The command, program first. */
  readonly args: readonly string[];
  /** The same node has a controller. */
  readonly hasController: boolean;
  /** Those of its listeners. */
  readonly ports: readonly number[];
  readonly logger: NodeLogger;
  readonly sockets: SocketShutdown;
  readonly metrics?: MetricsSender | undefined;
  /** Called when its last thread has ended. `failure`: the reason according to its output. */
  onEnd(how: string, failure: string): void;
}

export class BrokerProcess {
  readonly peerErrors = new PeerErrors();
  readonly #options: BrokerProcessOptions;
  readonly #child: SupervisedProcess;
  readonly #sockets: ChildSockets;
  readonly #lockOut: SocketLockOut;
  readonly #offsetProbe: OffsetProbe;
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
      metrics: options.metrics,
      logFile: null,
      onLine: (line) => {
        if (options.hasController && asksToMoveKeyToController(line)) return;
        this.peerErrors.add(line, performance.now());
        if (line.trim() !== '') options.logger.log(output.add(line), 'kafka-log', { line });
      },
      onEnd: (how) => {
        this.letIn();
        options.onEnd(how, output.failure);
      },
    });
    const stopDumps = onDumpRequest(() => this.#child.signal('SIGQUIT'));
    void this.#child.ended.then(stopDumps);
    const log: Log = (level, event, detail) => options.logger.log(level, event, detail);
    this.#sockets = options.sockets.socketsOf(this.#child, log);
    this.#lockOut = new SocketLockOut({
      sockets: this.#sockets,
      ports: options.ports,
      means: options.sockets.means,
      log,
    });
    this.#offsetProbe = new OffsetProbe(this.#sockets, log);
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  get isKilled(): boolean {
    return this.#killed !== null;
  }

  /** Whether a signal from any process has begun its orderly stop. */
  hasStopSignal(): boolean {
    const { runningPid, exitStatus } = this.#child;
    return runningPid === null ? isEndOfStop(exitStatus) : isJvmStopping(runningPid);
  }

  /** How long it may take to stop if this process dies. */
  setOrphanTimeout(timeoutMs: number): void {
    this.#child.guard?.setOrphanTimeout(timeoutMs);
  }

  /** Asks it to stop, and kills it after `timeoutMs`. Resolves when it has ended or is stuck. */
  async stop(timeoutMs: number): Promise<void> {
    if (!this.isKilled) {
      this.letIn();
      this.#child.signal('SIGTERM');
    }
    if (await settlesWithin(Promise.race([this.#child.ended, this.#stuck]), timeoutMs)) return;
    this.#options.logger.log('warn', 'kafka-broker-killed', { afterMs: timeoutMs });
    await this.kill();
  }

  /** Warns if a lock-out could not work. Call it when the broker has started. Never rejects. */
  async checkSockets(): Promise<void> {
    const problem = await this.#sockets.check?.().then(() => null, messageOf);
    if (typeof problem === 'string' && this.#child.runningPid !== null)
      this.#options.logger.log('warn', 'kafka-broker-addition-missing', { problem });
  }

  get isLockedOut(): boolean {
    return this.#lockOut.isActive;
  }

  async lockOut(): Promise<boolean> {
    return !this.isKilled && this.#lockOut.start();
  }

  letIn(): void {
    this.#lockOut.letIn();
    this.#offsetProbe.close();
    this.#sockets.spare(null);
  }

  metadataOffset(target: OffsetTarget): Promise<number | null> {
    return this.#offsetProbe.read(target);
  }

  /** Leaves out what is also one of the `others`, as behind a proxy that tells brokers apart by SNI. Never rejects. */
  async disconnectFrom(addresses: readonly Address[], others: readonly Address[] = []): Promise<void> {
    const [targets, spared] = await Promise.all([lookUp(addresses), lookUp(others)]);
    const found = targets.filter(({ host, port }) => !spared.some((one) => one.host === host && one.port === port));
    if (found.length === 0) return;
    this.#options.logger.log('info', 'kafka-connections-reset', { addresses: found.map(addressText) });
    const error = await this.#sockets.disconnectFrom(found).then(() => null, messageOf);
    if (error !== null) this.#options.logger.log('debug', 'kafka-socket-call-failed', { error });
  }

  /** Shuts down its sockets and kills it, once. Resolves when it has ended or is stuck. */
  kill(): Promise<void> {
    this.#killed ??= this.#kill();
    return this.#killed;
  }

  async #kill(): Promise<void> {
    const { logger, sockets } = this.#options;
    const { means } = sockets;
    const problem = await this.#sockets.shutDown().then(() => null, messageOf);
    this.#child.signal('SIGKILL');
    this.letIn();
    if (problem === null) logger.log('info', 'kafka-sockets-closed', { means });
    else logger.log('warn', 'kafka-sockets-not-closed', { means, problem });
    if (await settlesWithin(this.#child.ended, STUCK_MS)) return;
    logger.log('error', 'kafka-broker-stuck', { pid: this.pid });
    this.#giveUpWaiting();
  }
}

async function lookUp(addresses: readonly Address[]): Promise<readonly Address[]> {
  const found: Address[] = [];
  const lookUps = addresses.map(async ({ host, port }) => {
    for (const ip of await brokerAddressesOf(host)) found.push({ host: ip, port });
  });
  await settlesWithin(Promise.all(lookUps), LOOK_UP_TIMEOUT_MS);
  return found;
}
