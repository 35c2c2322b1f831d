/** Runs Workload.java on the clients' machine, and reads its history. */
import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import type { KafkaNodes } from '../kafka-nodes.ts';
import { type History, readHistory } from './history.ts';

export const SOURCE = join(process.cwd(), 'test', 'machines', 'random-failures', 'Workload.java');
export const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.showDateTime=true'];
const START_TIMEOUT_MS = 180_000;
/** The program has its own timeouts, and their messages say more. */
const FINISH_TIMEOUT_MS = 600_000;

export class Workload {
  readonly #child: ChildProcess;
  readonly #historyFile: string;
  readonly #logFile: string;

  /** Creates the topics, and waits until every client works. The files are written to `dir`. */
  static async start(nodes: KafkaNodes, dir: string): Promise<Workload> {
    const workload = new Workload(nodes, dir, await kafkaClassPath(KAFKA_VERSION));
    const isReady = (): boolean => /^ready$/m.test(readFileSync(workload.#logFile, 'utf8'));
    await until(() => workload.#hasEnded || isReady(), 'every client to work', START_TIMEOUT_MS);
    if (workload.#hasEnded) throw workload.#failure();
    return workload;
  }

  private constructor({ machines, bootstrap }: KafkaNodes, dir: string, classPath: string) {
    this.#historyFile = join(dir, 'history.jsonl');
    this.#logFile = join(dir, 'clients.log');
    const [program = '', ...args] = [...machines.wrapper('clients'), 'java', ...JVM, '-cp', classPath, SOURCE];
    const log = openSync(this.#logFile, 'a');
    this.#child = spawn(program, [...args, bootstrap, this.#historyFile], { stdio: ['pipe', log, log] });
    closeSync(log);
  }

  /** Lets the clients finish, which needs a cluster that works. */
  async finish(): Promise<History> {
    if (!this.#hasEnded) this.#child.stdin?.end('\n');
    await until(() => this.#hasEnded, 'the clients to finish', FINISH_TIMEOUT_MS);
    if (this.#child.exitCode !== 0) throw this.#failure();
    return readHistory(this.#historyFile);
  }

  get #hasEnded(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null;
  }

  #failure(): Error {
    const tail = readFileSync(this.#logFile, 'utf8').trimEnd().split('\n').slice(-12);
    return new Error(`the clients failed. The end of ${this.#logFile}:\n${tail.join('\n')}`);
  }
}
