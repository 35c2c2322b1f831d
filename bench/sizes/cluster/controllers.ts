/** The processes of Quorate's controllers or of Kafka's. Both kinds get the same files, with default settings. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, copyFileSync, globSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { must } from '../../../src/base/assert.ts';
import { newUuid } from '../../../src/embedded/new-uuid.ts';
import { javaProgram, KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../../test/e2e/cluster.ts';
import type { Controllers as Kind } from '../../options.ts';
import { listOf, VIEWER } from '../shapes.ts';
import { ADMIN, passwordOf, type Quorum } from './leader.ts';
import type { ControllerUsage, ProbeRequest } from './probe.ts';

export const QUORATE = resolve('bin', 'quorate');
export const PROBE = new URL(`probe${extname(import.meta.url)}`, import.meta.url).href;
/** What bin/quorate sets when a shell runs it. */
export const NODE_FLAGS: readonly string[] = ['--v8-pool-size=0'];
export const NODE_ENVIRONMENT: NodeJS.ProcessEnv = { UV_THREADPOOL_SIZE: '16', ...process.env };
/** The flags of Kafka's start script, with a heap that holds the largest shape. */
const JVM_FLAGS = [
  ...['-Xms1g', '-Xmx4g', '-server', '-XX:+UseG1GC', '-XX:MaxGCPauseMillis=20', '-XX:MaxInlineLevel=15'],
  ...['-XX:InitiatingHeapOccupancyPercent=35', '-XX:+ExplicitGCInvokesConcurrent'],
  // By default, Kafka's controllers also log each partition that they create or change.
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn',
];

/** By default, the two kinds would format with different features. */
const RELEASE = KAFKA_VERSION.split('.', 2).join('.');

export interface ControllerOptions {
  readonly kind: Kind;
  readonly count: number;
  /** Clients authenticate with SASL, and ACLs count. */
  readonly isSecure: boolean;
}

export class Controllers implements Quorum {
  readonly dir: string = mkdtempSync(join(tmpdir(), 'quorate-sizes-'));
  readonly clusterId: string = newUuid();
  readonly kind: Kind;
  readonly isSecure: boolean;
  readonly ids: readonly number[];
  readonly addresses: readonly string[];
  readonly #httpAddresses: readonly string[];
  readonly #java: readonly string[];
  readonly #running = new Map<number, ChildProcess>();

  static async format(options: ControllerOptions): Promise<Controllers> {
    const java = options.kind === 'kafka' ? [...JVM_FLAGS, '-cp', await kafkaClassPath(KAFKA_VERSION)] : [];
    const controllers = new Controllers(options, await freePorts(2 * options.count), java);
    await Promise.all(controllers.ids.map((id) => controllers.#format(id)));
    return controllers;
  }

  private constructor({ kind, count, isSecure }: ControllerOptions, ports: readonly number[], java: readonly string[]) {
    const addresses = ports.map((port) => `127.0.0.1:${port}`);
    this.kind = kind;
    this.isSecure = isSecure;
    this.ids = listOf(count, (n) => n + 1);
    this.addresses = addresses.slice(0, count);
    this.#httpAddresses = addresses.slice(count);
    this.#java = java;
  }

  get runningIds(): readonly number[] {
    return [...this.#running.keys()];
  }

  consoleUrl(id: number): string {
    return `http://${this.#httpAddresses[id - 1]}`;
  }

  /** Writes the file of a controller with this name for its directory, and returns its path. */
  writeConfig(id: number, directory: string = `controller-${id}`): string {
    const lines = [
      'process.roles=controller',
      `node.id=${id}`,
      `listeners=CONTROLLER://${this.addresses[id - 1]}`,
      'controller.listener.names=CONTROLLER',
      `controller.quorum.voters=${this.addresses.map((address, at) => `${at + 1}@${address}`).join()}`,
      `log.dirs=${join(this.dir, directory)}`,
      ...(this.isSecure ? SECURITY : []),
    ];
    return this.write(`${directory}.properties`, `${lines.join('\n')}\n`);
  }

  /** The options with which a command reaches the controllers. */
  connectionOptions(user: string): readonly string[] {
    const bootstrap = ['--bootstrap-controller', this.addresses.join()];
    if (!this.isSecure) return bootstrap;
    const lines = ['security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=PLAIN', `sasl.jaas.config=${jaasOf(user)};`];
    return [...bootstrap, '--command-config', this.write(`${user}.properties`, `${lines.join('\n')}\n`)];
  }

  /** Returns the path of the file. */
  write(name: string, text: string): string {
    writeFileSync(join(this.dir, name), text);
    return join(this.dir, name);
  }

  start(id: number): void {
    const [config, log] = [this.writeConfig(id), openSync(join(this.dir, `${id}.log`), 'a')];
    const http = ['--http', must(this.#httpAddresses[id - 1], 'each controller has a console')];
    const child =
      this.kind === 'kafka'
        ? spawn(javaProgram(), [...this.#java, 'kafka.Kafka', config], { stdio: ['ignore', log, log] })
        : spawn(process.execPath, [...NODE_FLAGS, `--import=${PROBE}`, QUORATE, 'controller', config, ...http], {
            stdio: ['ignore', log, log, 'ipc'],
            env: NODE_ENVIRONMENT,
          });
    closeSync(log);
    this.#running.set(id, child);
  }

  async kill(id: number): Promise<void> {
    const child = this.#running.get(id);
    this.#running.delete(id);
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }

  /** Asks one of Quorate's controllers. Throws if it has ended. */
  async probe(id: number, request: ProbeRequest): Promise<ControllerUsage> {
    const child = must(this.#running.get(id), `controller ${id} was started`);
    const { promise, resolve, reject } = Promise.withResolvers<ControllerUsage>();
    const onEnd = (): void => {
      const lastLine = readFileSync(join(this.dir, `${id}.log`), 'utf8')
        .trimEnd()
        .split('\n')
        .at(-1);
      reject(new Error(`controller ${id} has ended: ${lastLine}`));
    };
    // The program itself sends a text when it has started.
    const onMessage = (message: ControllerUsage | string): void => {
      if (typeof message !== 'string') resolve(message);
    };
    child.on('message', onMessage).once('exit', onEnd);
    child.send(request, (error) => error === null || onEnd());
    return promise.finally(() => child.off('message', onMessage).off('exit', onEnd));
  }

  /** Returns the folder, which {@link destroy} leaves. */
  copyLogs(): string {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-sizes-logs-'));
    for (const name of globSync('*.log', { cwd: this.dir })) copyFileSync(join(this.dir, name), join(folder, name));
    return folder;
  }

  get pids(): readonly (number | undefined)[] {
    return [...this.#running.values()]
      .filter(({ exitCode, signalCode }) => (exitCode ?? signalCode) === null)
      .map(({ pid }) => pid);
  }

  get hasCrashed(): boolean {
    return this.pids.length < this.#running.size;
  }

  /** It returns at once, so that it can run when the benchmark is interrupted. */
  destroy(): void {
    for (const child of this.#running.values()) child.kill('SIGKILL');
    this.#running.clear();
    rmSync(this.dir, { recursive: true, force: true, maxRetries: 5 });
  }

  async #format(id: number): Promise<void> {
    const args = ['format', '-t', this.clusterId, '-c', this.writeConfig(id), '--release-version', RELEASE];
    if (this.kind === 'quorate') await promisify(execFile)(QUORATE, ['storage', ...args]);
    else await promisify(execFile)(javaProgram(), [...this.#java, 'kafka.tools.StorageTool', ...args]);
  }
}

function jaasOf(user: string): string {
  return `org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="${passwordOf(user)}"`;
}

const PASSWORDS = [ADMIN, VIEWER].map((user) => `user_${user}="${passwordOf(user)}"`).join(' ');
const SECURITY = [
  'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN',
  'sasl.mechanism.controller.protocol=PLAIN',
  `listener.name.controller.plain.sasl.jaas.config=${jaasOf(ADMIN)} ${PASSWORDS};`,
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  `super.users=User:${ADMIN}`,
  'delegation.token.secret.key=only-for-this-benchmark',
];
