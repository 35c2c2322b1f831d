/** Kafka's own producer, which writes a fixed number of bytes per second to each partition of a topic. */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';

const JVM = [
  '-Xmx160m',
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-Dorg.slf4j.simpleLogger.defaultLogLevel=error',
];
const SOURCE = join(process.cwd(), 'test', 'kafka', 'real', 'PacedWriter.java');

export class PacedWriter {
  readonly #child: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;

  /** `rates`: bytes per second, by partition. It begins with what it would have written in `backlogSeconds`. */
  static async start(
    brokers: readonly string[],
    topic: string,
    rates: readonly number[],
    backlogSeconds: number,
  ): Promise<PacedWriter> {
    const program = ['-cp', await kafkaClassPath(KAFKA_VERSION), SOURCE];
    const numbers = [backlogSeconds, ...rates].map((number) => `${Math.round(number)}`);
    return new PacedWriter([...JVM, ...program, brokers.join(), topic, ...numbers]);
  }

  private constructor(args: readonly string[]) {
    this.#child = spawn('java', args, { stdio: ['pipe', 'pipe', 'inherit'] });
    this.#lines = createInterface({ input: this.#child.stdout })[Symbol.asyncIterator]();
  }

  /** Waits until the backlog is acknowledged. Call this once, before {@link finish}. */
  async untilPaced(): Promise<void> {
    await this.#nextLine();
  }

  /** Stops writing, and counts the messages. */
  async finish(): Promise<{ readonly acknowledged: number; readonly failed: number }> {
    this.#child.stdin.write('\n');
    return JSON.parse(await this.#nextLine());
  }

  kill(): void {
    this.#child.kill('SIGKILL');
  }

  async #nextLine(): Promise<string> {
    const line = await this.#lines.next();
    if (line.done === true) throw new Error('the producer has ended');
    return line.value;
  }
}
