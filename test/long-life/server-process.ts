/** One node of the run: its files, and the process of `quorate server`. */
import { type ChildProcess, spawn } from 'node:child_process';
import { on, once } from 'node:events';
import { createWriteStream, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { must } from '../../src/base/assert.ts';
import { QUORATE } from '../e2e/program.ts';
import type { PreloadRequest } from './preload.ts';

export const CLUSTER_ID = 'bG9uZy1saWZlLWNsdXN0ZQ';
/** As bin/quorate sets them. */
const FLAGS = ['--v8-pool-size=0'];
const PRELOAD = ['--expose-gc', '--import', new URL('preload.js', import.meta.url).href];
const KIB = 1024;

/** The log's sizes are about a hundredth of the defaults, so that each saw-tooth repeats many times. */
const CONTROLLER_SETTINGS = {
  'quorate.limits.maxBatchBytes': 256 * KIB,
  'quorate.log.segmentBytes': 1024 * KIB,
  'quorate.log.retentionBytes': 1024 * KIB,
  'quorate.log.preallocateBytes': 64 * KIB,
  'quorate.log.tailCacheBytes': 320 * KIB,
  'quorate.log.snapshotIntervalBytes': 200 * KIB,
  'quorate.log.stateHashIntervalRecords': 8192,
  'quorate.backup.intervalMs': 30_000,
  'quorate.backup.keep': 2,
  'quorate.timers.fetchTimeoutMs': 1_500,
  // Only the run ends a broker, because the mock must end with it.
  'quorate.sickBrokers.endAfterMs': 3_600_000,
};

export interface ServerOptions {
  readonly id: number;
  readonly roles: readonly ('broker' | 'controller')[];
  readonly ports: { readonly broker: number; readonly controller: number; readonly http: number };
  /** The value of `controller.quorum.voters`. */
  readonly voters: string;
  /** The directory of the run. It is the Kafka release too. */
  readonly root: string;
  /** The process has ended, although nobody has killed it. */
  onFailure(error: Error): void;
}

export class ServerProcess {
  readonly options: ServerOptions;
  readonly id: number;
  /** Has all that the node writes, except its output. */
  readonly dir: string;
  readonly dataDir: string;
  readonly address: string;
  readonly url: string;
  /** Of the broker that the supervisor has started last; null: it has ended. */
  brokerPid: number | null = null;
  readonly #events = new Map<string, number>();
  #child: ChildProcess | null = null;

  constructor(options: ServerOptions) {
    const { id, roles, ports, voters, root } = options;
    this.options = options;
    this.id = id;
    this.dir = join(root, `node-${id}`);
    this.dataDir = join(this.dir, 'data');
    this.address = `127.0.0.1:${ports.controller}`;
    this.url = `http://127.0.0.1:${ports.http}`;
    const listeners = { broker: `PLAINTEXT://127.0.0.1:${ports.broker}`, controller: `CONTROLLER://${this.address}` };
    const backups = join(this.dir, 'backups');
    const settings = {
      'node.id': id,
      'process.roles': roles.join(),
      listeners: roles.map((role) => listeners[role]).join(),
      'controller.listener.names': 'CONTROLLER',
      'controller.quorum.voters': voters,
      'log.dirs': this.dataDir,
      'quorate.http.listener': `127.0.0.1:${ports.http}`,
      ...(roles.includes('controller') && { ...CONTROLLER_SETTINGS, 'quorate.backup.dir': backups }),
    };
    mkdirSync(backups, { recursive: true });
    const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
    writeFileSync(`${this.dir}.properties`, lines.join(''));
  }

  get pid(): number {
    return must(this.#running.pid, 'a process has an id');
  }

  get #running(): ChildProcess {
    return must(this.#child, `node ${this.id} must run`);
  }

  /** How often the node has logged this event. */
  count(event: string): number {
    return this.#events.get(event) ?? 0;
  }

  start(): void {
    const { root, onFailure } = this.options;
    const args = [QUORATE, 'server', '-c', `${this.dir}.properties`, '--format-if-empty', '-t', CLUSTER_ID];
    const env = { ...process.env, JAVA_HOME: root, KAFKA_HOME: root, UV_THREADPOOL_SIZE: '16' };
    const child = spawn(process.execPath, [...FLAGS, ...PRELOAD, ...args], {
      env,
      stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
    });
    const input = must(child.stdout, 'the output is a pipe');
    input.pipe(createWriteStream(`${this.dir}.log`, { flags: 'a' }));
    createInterface({ input }).on('line', (line) => this.#noteLine(line));
    child.on('exit', (code, signal) => {
      if (child === this.#child) onFailure(new Error(`node ${this.id} has ended with ${signal ?? code}`));
    });
    this.#child = child;
  }

  async kill(): Promise<void> {
    const child = this.#child;
    this.#child = null;
    if (child?.kill('SIGKILL')) await once(child, 'exit');
  }

  /** One request at a time. */
  async request(request: PreloadRequest): Promise<number> {
    this.#running.send(request);
    // The program itself sends a text when it has started.
    for await (const [response] of on(this.#running, 'message')) if (typeof response === 'number') return response;
    throw new Error(`node ${this.id} has not responded`);
  }

  #noteLine(line: string): void {
    const event = /"event":"([\w-]+)"/.exec(line)?.[1];
    if (event === undefined) return;
    this.#events.set(event, this.count(event) + 1);
    if (event === 'kafka-broker-started') this.brokerPid = (JSON.parse(line) as { pid: number }).pid;
    if (event === 'kafka-broker-ended') this.brokerPid = null;
  }
}
