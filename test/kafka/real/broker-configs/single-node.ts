/** One combined node under `quorate server`, with a broker of a given release of Kafka. It ends with the test. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFailed, onTestFinished } from 'vitest';
import type { Outcome } from '../../../cli/run-in-process.ts';
import { freePorts, quorate } from '../../../e2e/cluster.ts';
import { signalNode } from '../../../e2e/crash.ts';
import { until } from '../../../e2e/until.ts';
import { installKafka } from '../kafka-home.ts';

const JVM = ['-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

export class SingleNode {
  readonly dir: string = mkdtempSync(join(tmpdir(), 'quorate-configs-'));
  readonly file: string = join(this.dir, 'server.properties');
  readonly brokerAddress: string;
  /** The node's own log since the last start, and what the broker has logged with it, apart from INFO. */
  log = '';
  #process: ChildProcess | null = null;

  static async create(version: string, more: readonly string[] = []): Promise<SingleNode> {
    const [broker = 0, controller = 0] = await freePorts(2);
    const node = new SingleNode(`127.0.0.1:${broker}`);
    onTestFailed(() => console.error(node.log.slice(-8_000)));
    onTestFinished(async () => {
      await node.stop();
      rmSync(node.dir, { recursive: true, force: true });
    });
    const lines = [
      ...['process.roles=broker,controller', 'node.id=1', `log.dirs=${join(node.dir, 'data')}`],
      `controller.quorum.voters=1@127.0.0.1:${controller}`,
      `listeners=PLAINTEXT://${node.brokerAddress},CONTROLLER://127.0.0.1:${controller}`,
      ...['controller.listener.names=CONTROLLER', 'log.cleaner.dedupe.buffer.size=2097152', ...more],
    ];
    writeFileSync(node.file, lines.join('\n'));
    await installKafka(join(node.dir, 'kafka'), version, JVM);
    const release = version.startsWith('3.') ? ['--release-version', '3.9-IV0'] : [];
    await quorate('storage', 'format', '-t', 'vPeOCWypqUOSepEvx0cbog', ...release, '-c', node.file);
    node.start();
    await node.untilLogged('kafka-broker-ready');
    return node;
  }

  private constructor(brokerAddress: string) {
    this.brokerAddress = brokerAddress;
  }

  start(): void {
    this.log = '';
    const env = { ...process.env, KAFKA_HOME: join(this.dir, 'kafka') };
    const child = spawn('bin/quorate', ['server', this.file], { env });
    for (const stream of [child.stdout, child.stderr])
      createInterface(stream).on('line', (line) => {
        if (!/"level":"info".*"event":"kafka-log"|"line":"\\tat /.test(line)) this.log += `${line}\n`;
      });
    this.#process = child;
  }

  async stop(): Promise<void> {
    const child = this.#process;
    if (child === null || child.exitCode !== null) return;
    const ended = once(child, 'exit');
    signalNode(child, 'SIGTERM');
    await ended;
  }

  /** Fails if the node ends first. */
  async untilLogged(event: string, times = 1): Promise<void> {
    for (let seen = 1; seen <= times; seen++)
      await until(() => this.log.split(event).length > seen || this.#process?.exitCode !== null, event);
    expect(this.#process?.exitCode).toBeNull();
  }

  quorate(line: string): Promise<Outcome> {
    return new Promise((resolve) => {
      const child = execFile('bin/quorate', [...line.split(' '), '-c', this.file], (_, out, err) =>
        resolve({ exitCode: child.exitCode ?? -1, out, err }),
      );
    });
  }
}
