/** The processes of `quorate dev`. Controllers start before brokers, and stop after them. */

import { existsSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { usageError } from '../../base/common-errors.ts';
import { isFailure, messageOf, QuorateError } from '../../base/error.ts';
import { packageFile } from '../../base/package-files.ts';
import { IS_WINDOWS, shellWordHere } from '../../base/platform.ts';
import type { Admin } from '../../client/admin.ts';
import { withConnection } from '../../client/admin.ts';
import { addressText } from '../../config/address.ts';
import type { NodeHost } from '../node-host.ts';
import { KAFKA_VARIABLES, writeKafkaBroker } from './dev-kafka.ts';
import type { DevBroker, DevLayout } from './dev-layout.ts';
import { DevProcess, STOP_TIMEOUT_MS } from './dev-process.ts';

export const CLI_FILE: string = fileURLToPath(packageFile('bin/quorate'));
const BROKER_FILE = fileURLToPath(packageFile('examples/log-broker/log-broker'));
const START_TIMEOUT_MS = 60_000;
const POLL_MS = 50;

export interface DevClusterOptions {
  readonly io: NodeHost;
  readonly layout: DevLayout;
  /** False: use the example brokers. */
  readonly hasKafka: boolean;
  readonly isVerbose: boolean;
  /** The HTTP port of each controller, by id. */
  readonly httpPorts: ReadonlyMap<number, number>;
}

export class DevCluster {
  readonly #options: DevClusterOptions;
  readonly #processes: DevProcess[] = [];
  #hasStarted = false;
  #isStopping = false;

  constructor(options: DevClusterOptions) {
    this.#options = options;
  }

  get processes(): readonly DevProcess[] {
    return this.#processes;
  }

  /** Where each controller serves its own console, metrics and probes. */
  get httpUrls(): readonly string[] {
    return [...this.#options.httpPorts.values()].map((port) => `http://127.0.0.1:${port}/`);
  }

  /** Returns when the active controller answers and all brokers are unfenced, or when the user interrupts. */
  async start(): Promise<void> {
    const { config, configFile, brokers } = this.#options.layout;
    for (const { id } of config.controllers) {
      const args = [CLI_FILE, 'controller', '-c', configFile, '--node-id', String(id)];
      const port = this.#options.httpPorts.get(id) ?? 0;
      this.#add('controller', { id, port }, [...args, '--http', `127.0.0.1:${port}`, '--exit-with-parent']);
    }
    await this.#until('no active controller answers', async (admin) => Boolean(await admin.describeQuorum()));
    if (!this.#options.hasKafka && brokers.length > 0 && !existsSync(BROKER_FILE)) {
      throw usageError(`${BROKER_FILE} does not exist: use --brokers 0`);
    }
    for (const broker of brokers) this.#addBroker(broker);
    await this.#until('not all brokers are unfenced', async (admin) => {
      const reply = await admin.execute({ kind: 'DescribeBrokers', brokerIds: null });
      const unfenced = reply.brokers.flatMap((broker) => (isFailure(broker) || broker.fenced ? [] : [broker.brokerId]));
      return brokers.every(({ id }) => unfenced.includes(id));
    });
    this.#hasStarted = true;
  }

  /** Stops the brokers first, so that they can hand over their partitions, and then the controllers. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    for (const kind of ['broker', 'controller']) {
      const group = this.#processes.filter(({ status }) => status.kind === kind);
      await Promise.all(
        group.map(async (process) => {
          if (await process.stop()) return;
          const timeout = `${STOP_TIMEOUT_MS / 1000} seconds`;
          this.#options.io.err(`${process.name} did not stop within ${timeout} and was killed\n`);
        }),
      );
    }
  }

  #addBroker(broker: DevBroker): void {
    const { hasKafka, layout, io } = this.#options;
    if (!hasKafka) this.#add('broker', broker, this.#brokerArgs(broker));
    else {
      const file = writeKafkaBroker(layout, broker, io.random);
      this.#add('broker', broker, [CLI_FILE, 'server', '-c', file, '--dev-broker'], KAFKA_VARIABLES);
    }
  }

  #brokerArgs(broker: DevBroker): string[] {
    const { bootstrap } = this.#options.layout;
    return [
      ...[BROKER_FILE, 'run', '--id', String(broker.id), '--bootstrap', bootstrap.join(',')],
      ...['--listener', addressText({ host: '127.0.0.1', port: broker.port }), '--dir', broker.dir],
      '--exit-with-parent',
    ];
  }

  #add(
    kind: 'controller' | 'broker',
    { id, port }: Pick<DevBroker, 'id' | 'port'>,
    args: readonly string[],
    variables: Readonly<Record<string, string>> = {},
  ): void {
    const { io, layout, isVerbose } = this.#options;
    const name = `${kind}-${id}`;
    let lastError = '';
    const process = new DevProcess({
      name,
      kind,
      id,
      port,
      args,
      variables,
      foreign: false,
      logFile: layout.logFile(name),
      onLine: (line) => {
        if (line.startsWith('error: ')) lastError = `${name}: ${line}\n`;
        if (isVerbose) io.err(`[${name}] ${line}\n`);
      },
      onLost: (how) => {
        if (this.#isStopping) return;
        const todo = this.#hasStarted ? `; ${restartAdvice(args)}` : '';
        if (lastError !== '') io.err(lastError);
        io.err(`${name} ${how}; its output is in ${layout.logFile(name)}${todo}\n`);
        lastError = '';
      },
    });
    this.#processes.push(process);
  }

  /** Repeats the check until it succeeds. Failures are expected; after the time limit, the last one is reported. */
  async #until(whatIsMissing: string, isSo: (admin: Admin) => Promise<boolean>): Promise<void> {
    const { io, layout } = this.#options;
    const to = { bootstrap: layout.bootstrap, timeoutMs: 2000, tls: null, sasl: null };
    const end = performance.now() + START_TIMEOUT_MS;
    let lastFailure = '';
    while (!io.interrupted.aborted) {
      try {
        if (await withConnection(io, to, isSo)) return;
      } catch (thrown) {
        lastFailure = ` (${messageOf(thrown)})`;
      }
      const dead = this.#processes.filter(({ status }) => status.ended !== null).map(({ name }) => name);
      if (dead.length > 0)
        throw new QuorateError('UNKNOWN_SERVER_ERROR', `${dead.join(', ')} ended while the cluster was starting`);
      if (performance.now() > end) {
        const what = `after ${START_TIMEOUT_MS / 1000} seconds ${whatIsMissing}${lastFailure}`;
        throw new QuorateError('REQUEST_TIMED_OUT', `${what}; see ${join(layout.dir, 'logs')}`);
      }
      await sleep(POLL_MS);
    }
  }
}

/** A Kafka broker that is started by hand would outlive its controllers, and then need minutes to stop. */
function restartAdvice(args: readonly string[]): string {
  if (args.includes('--dev-broker')) return 'start it again in the Lab of the console';
  return `start it again with: ${commandLine(args.filter((arg) => arg !== '--exit-with-parent'))}`;
}

function commandLine(args: readonly string[]): string {
  const words = args.map((arg) =>
    isAbsolute(arg) && !relative(process.cwd(), arg).startsWith('..') ? relative(process.cwd(), arg) : arg,
  );
  return [...(IS_WINDOWS ? ['node'] : []), ...words.map(shellWordHere)].join(' ');
}
