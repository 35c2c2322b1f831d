/** Runs `KafkaEnds.java`. */
import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { javaProgram, KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';

const SOURCE = 'test/kafka/tls-setups/KafkaEnds.java';
const OPTIONS = ['-XX:+UseSerialGC', '-Xmx256m', '-Dorg.slf4j.simpleLogger.defaultLogLevel=off'];

export interface Result {
  readonly isOk: boolean;
  /** For a connection: the principal, or why it has failed. */
  readonly text: string;
}

export class KafkaEnds {
  /** The port at which it serves with the file of the last command `serve`. */
  port = 0;
  readonly #process: ChildProcessByStdio<Writable, Readable, null>;
  readonly #lines: AsyncIterator<string>;

  static async start(): Promise<KafkaEnds> {
    const kafka = new KafkaEnds(await kafkaClassPath(KAFKA_VERSION));
    kafka.port = Number(await kafka.#nextLine());
    return kafka;
  }

  private constructor(classPath: string) {
    this.#process = spawn(javaProgram(), [...OPTIONS, '-cp', classPath, SOURCE], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.#lines = createInterface(this.#process.stdout)[Symbol.asyncIterator]();
  }

  /** One command at a time. */
  async ask(...words: readonly (string | number)[]): Promise<Result> {
    this.#process.stdin.write(`${words.join('\t')}\n`);
    const line = await this.#nextLine();
    return { isOk: line.startsWith('ok '), text: line.slice('ok '.length) };
  }

  async stop(): Promise<void> {
    this.#process.stdin.end();
    if (this.#process.exitCode === null) await once(this.#process, 'exit');
  }

  async #nextLine(): Promise<string> {
    const { done, value } = await this.#lines.next();
    if (done) throw new Error('the JVM has ended');
    return value;
  }
}
