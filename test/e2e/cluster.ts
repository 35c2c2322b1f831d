/**
 * A cluster of real processes for end-to-end tests and benchmarks: controllers that bin/quorate runs on free ports
 * under one directory. Tests can kill and restart them. Their logs are kept, and printed if a test fails.
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { AdminClient } from '../../src/client/admin-client.ts';

const QUORATE = join(process.cwd(), 'bin', 'quorate');

const run = promisify(execFile);

/** Runs the CLI without blocking the clients in this process, and returns its output. Throws if it fails. */
export async function quorate(...args: readonly string[]): Promise<string> {
  return (await run(QUORATE, args, { encoding: 'utf8' })).stdout;
}

/** A line under `timers:` for tests that rely on who leads. With it, a stall of a busy machine causes no election. */
export const STEADY_LEADER = '  fetchTimeoutMs: 3000\n';

export interface ClusterOptions {
  readonly controllers: number;
  /** Only the first controller is a voter. The test adds the others. */
  readonly standalone?: true;
  /** Every controller also serves the console, see {@link Cluster.url}. */
  readonly http?: true;
  /** The program of another release, instead of bin/quorate. */
  readonly program?: string;
  /** Lines added to cluster.yaml. */
  readonly yaml?: string;
  /** Flags of node for the controllers, such as --cpu-prof, instead of those that bin/quorate sets. */
  readonly nodeFlags?: readonly string[];
  /**
   * Prepares a controller's directory, and returns the program and flags to run its processes under, such as nsenter.
   */
  readonly prepare?: (id: number, dir: string) => Promise<readonly string[]>;
}

export class Cluster {
  readonly dir: string;
  readonly ports: readonly number[];
  readonly clusterId: string;
  readonly #httpPorts: readonly number[];
  readonly #processes = new Map<number, ChildProcess>();
  readonly #program: string;
  readonly #nodeFlags: readonly string[];
  readonly #wrappers = new Map<number, readonly string[]>();
  readonly #clients: AdminClient[] = [];

  static async create(options: ClusterOptions): Promise<Cluster> {
    const dir = mkdtempSync(join(tmpdir(), 'quorate-e2e-'));
    const clusterId = (await quorate('storage', 'random-uuid')).trim();
    const cluster = new Cluster(
      dir,
      clusterId,
      await freePorts(options.controllers * (options.http === true ? 2 : 1)),
      options,
    );
    for (const id of cluster.ids) {
      const wrapper = (await options.prepare?.(id, cluster.controllerDir(id))) ?? [];
      cluster.#wrappers.set(id, wrapper);
      await cluster.format(
        id,
        options.standalone === true ? [id === 1 ? '--standalone' : '--no-initial-controllers'] : [],
      );
    }
    return cluster;
  }

  private constructor(dir: string, clusterId: string, ports: readonly number[], options: ClusterOptions) {
    this.dir = dir;
    this.ports = ports.slice(0, options.controllers);
    this.#httpPorts = ports.slice(options.controllers);
    this.#program = options.program ?? QUORATE;
    this.#nodeFlags = options.nodeFlags ?? [];
    this.clusterId = clusterId;
    const controllers = this.ports.map((port, index) =>
      [
        `  - id: ${index + 1}`,
        `    dir: ${this.controllerDir(index + 1)}`,
        ...(options.http === true ? [`    http: 127.0.0.1:${this.#httpPorts[index]}`] : []),
        '    listeners:',
        `      QUORATE: 127.0.0.1:${port}`,
      ].join('\n'),
    );
    writeFileSync(this.config, `controllers:\n${controllers.join('\n')}\n${options.yaml ?? ''}`);
    mkdirSync(join(dir, 'logs'));
  }

  /** Formats a controller's directory, which must be empty. */
  async format(id: number, flags: readonly string[]): Promise<void> {
    const format = [this.#program, 'storage', 'format', '-t', this.clusterId, '-c', this.config, '--node-id', `${id}`];
    const wrapper = this.#wrappers.get(id) ?? [];
    const [command = '', ...rest] = [...wrapper, process.execPath, ...format, ...flags];
    await run(command, rest);
  }

  controllerDir(id: number): string {
    return join(this.dir, `controller-${id}`);
  }

  /** The address of a controller's console. */
  url(id: number): string {
    return `http://127.0.0.1:${this.#httpPorts[id - 1]}`;
  }

  get config(): string {
    return join(this.dir, 'cluster.yaml');
  }

  get ids(): readonly number[] {
    return this.ports.map((_, index) => index + 1);
  }

  get bootstrap(): readonly string[] {
    return this.ports.map((port) => `127.0.0.1:${port}`);
  }

  quorate(...args: readonly string[]): Promise<string> {
    return quorate(...args);
  }

  startAll(): void {
    for (const id of this.ids) this.start(id);
  }

  /** `program`: of another release than the cluster's. */
  start(id: number, program: string = this.#program): void {
    const log = openSync(this.logFile(id), 'a');
    const node = this.#nodeFlags.length > 0 ? [process.execPath, ...this.#nodeFlags] : [];
    const args = ['controller', '-c', this.config, '--node-id', `${id}`];
    const [command = QUORATE, ...rest] = [...(this.#wrappers.get(id) ?? []), ...node, program, ...args];
    const child = spawn(command, rest, { stdio: ['ignore', log, log], cwd: this.dir });
    closeSync(log);
    this.#processes.set(id, child);
  }

  pid(id: number): number | undefined {
    return this.#processes.get(id)?.pid;
  }

  /** Sends the signal and waits until the process has ended. */
  async kill(id: number, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const child = this.#processes.get(id);
    if (child === undefined) return;
    this.#processes.delete(id);
    if (child.exitCode !== null || child.signalCode !== null) return;
    const gone = new Promise((resolve) => child.once('exit', resolve));
    child.kill(signal);
    await gone;
  }

  /** Whether the controller was started and has not ended by itself. */
  isRunning(id: number): boolean {
    const child = this.#processes.get(id);
    return child !== undefined && child.exitCode === null && child.signalCode === null;
  }

  signal(id: number, signal: NodeJS.Signals): void {
    this.#processes.get(id)?.kill(signal);
  }

  /**
   * Waits for controllers that are still starting, which takes many seconds on a busy machine. Closed with the cluster.
   */
  admin(timeoutMs = 60_000): AdminClient {
    const admin = AdminClient.connect({ bootstrap: this.bootstrap, timeoutMs, unreachableAfterMs: timeoutMs });
    this.#clients.push(admin);
    return admin;
  }

  /** Waits for a quorum, and returns the id of the active controller. */
  async activeController(admin: AdminClient): Promise<number> {
    return (await admin.describeQuorum()).leaderId;
  }

  logFile(id: number): string {
    return join(this.dir, 'logs', `controller-${id}.log`);
  }

  /** The end of each controller's log, to be printed if a test fails. */
  logTails(lines = 15): string {
    return this.ids
      .map((id) => {
        const text = readFileSync(this.logFile(id), 'utf8').trimEnd().split('\n').slice(-lines).join('\n');
        return `--- controller ${id}\n${text}`;
      })
      .join('\n');
  }

  async destroy(): Promise<void> {
    for (const client of this.#clients) await client.close();
    await Promise.all(this.ids.map((id) => this.kill(id)));
    rmSync(this.dir, { recursive: true, force: true });
  }
}

/**
 * Tests use ports below those of outgoing connections. Otherwise another program could take the port of a process that
 * is down. Each process of a test run has its own range, and does not return the same port twice in a row.
 */
const STRETCH = 2_000;
const FIRST_PORT = 10_000 + STRETCH * (Number(process.env.VITEST_POOL_ID ?? 0) % 10);
/** In each 200 ports, the second 100 belong to the first 100, see {@link freePortBlock}. */
const WINDOW = 100;
let handedOut = Math.floor(Math.random() * (STRETCH / 2));

/**
 * The first of `count` consecutive free ports. The ports 100 above them are free too, because `quorate dev` needs both.
 */
export async function freePortBlock(count: number): Promise<number> {
  for (let attempt = 0; attempt < 50; attempt++) {
    if ((handedOut % WINDOW) + count > WINDOW) handedOut += WINDOW - (handedOut % WINDOW);
    const index = handedOut % (STRETCH / 2);
    handedOut += count;
    const base = FIRST_PORT + 2 * (index - (index % WINDOW)) + (index % WINDOW);
    const ports = Array.from({ length: count }, (_, i) => [base + i, base + WINDOW + i]).flat();
    if ((await Promise.all(ports.map(isFree))).every(Boolean)) return base;
  }
  throw new Error(`found no ${count} free ports in a row`);
}

/** Ports that are free now. */
export async function freePorts(count: number): Promise<number[]> {
  const base = await freePortBlock(count);
  return Array.from({ length: count }, (_, i) => base + i);
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}
