/**
 * The same application on four client libraries, with their default settings. Each program takes the brokers, a topic,
 * its number of partitions, and an interval in milliseconds. In each interval it sends the wall time to each partition,
 * and a group reads the topic. It prints "acknowledged PARTITION VALUE" and "read PARTITION VALUE".
 */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { KAFKA_VERSION, kafkaClassPath } from '../../../../src/jvm/kafka-release.ts';
import { tryCommand } from '../../../machines/command.ts';
import { librdkafkaProblem, PYTHON } from '../../../machines/twin-runs/clients.ts';

const SOURCES = join(process.cwd(), 'test', 'kafka', 'real', 'fenced-leader');
const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.defaultLogLevel=error'];
const INTERVAL_MS = 500;
const MAX_ERROR_CHARACTERS = 2_000;

export const LIBRARIES = ['java', 'librdkafka', 'sarama', 'kafkajs'] as const;
export type Library = (typeof LIBRARIES)[number];
export type Step = 'acknowledged' | 'read';

/** Why some of the programs cannot run; null: all can. */
export function clientsProblem(): string | null {
  return librdkafkaProblem() ?? (tryCommand(['go', 'version']).isOk ? null : 'Sarama needs Go');
}

/** Builds the program in `dir` if that is needed. */
export async function commandOf(library: Library, dir: string): Promise<readonly string[]> {
  if (library === 'java')
    return ['java', ...JVM, '-cp', await kafkaClassPath(KAFKA_VERSION), join(SOURCES, 'Client.java')];
  if (library === 'librdkafka') return [PYTHON, join(SOURCES, 'client.py')];
  if (library === 'kafkajs') return [process.execPath, join(SOURCES, 'kafkajs-client.mjs')];
  const program = join(dir, 'sarama-client');
  await promisify(execFile)('go', ['build', '-buildvcs=false', '-o', program, '.'], { cwd: join(SOURCES, 'sarama') });
  return [program];
}

interface Result {
  readonly step: string;
  readonly partition: number;
  /** Both are wall times. */
  readonly sentMs: number;
  readonly atMs: number;
}

export class ClientProgram {
  readonly #child: ChildProcess;
  readonly #results: Result[] = [];
  #errors = '';

  constructor([command = '', ...args]: readonly string[], brokers: string, topic: string, partitions: number) {
    const child = spawn(command, [...args, brokers, topic, `${partitions}`, `${INTERVAL_MS}`]);
    this.#child = child;
    const keep = (text: unknown): void => {
      this.#errors = `${this.#errors}${text}`.slice(-MAX_ERROR_CHARACTERS);
    };
    child.on('error', keep).stderr.on('data', keep);
    createInterface({ input: child.stdout }).on('line', (line) => {
      const [step = '', partition, value] = line.split(' ');
      this.#results.push({ step, partition: Number(partition), sentMs: Number(value), atMs: Date.now() });
    });
  }

  /** The end of what it has written to standard error. */
  get errors(): string {
    return this.#errors;
  }

  /** Whether a message that was sent since that time has been both acknowledged and read. */
  worksSince(sinceMs: number, partition: number): boolean {
    const has = (step: Step): boolean => this.#of(step, partition).some(({ sentMs }) => sentMs >= sinceMs);
    return has('acknowledged') && has('read');
  }

  /** The longest time between the two wall times in which no message of one of the partitions took that step. */
  longestGapMs(step: Step, partitions: readonly number[], fromMs: number, toMs: number): number {
    const gaps = partitions.flatMap((partition) => {
      const between = this.#of(step, partition).flatMap(({ atMs }) => (atMs > fromMs && atMs < toMs ? atMs : []));
      return [...between, toMs].map((atMs, index) => atMs - (between[index - 1] ?? fromMs));
    });
    return Math.max(...gaps);
  }

  /** How many messages before that time were acknowledged, but have not been read. */
  unreadBefore(toMs: number, partition: number): number {
    const read = new Set(this.#of('read', partition).map(({ sentMs }) => sentMs));
    return this.#of('acknowledged', partition).filter(({ sentMs }) => sentMs < toMs && !read.has(sentMs)).length;
  }

  stop(): void {
    this.#child.kill('SIGKILL');
  }

  #of(step: Step, partition: number): readonly Result[] {
    return this.#results.filter((one) => one.step === step && one.partition === partition);
  }
}
