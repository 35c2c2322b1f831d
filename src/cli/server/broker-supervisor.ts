/**
 * Runs an unmodified Kafka broker as a child process, and restarts it if it ends by itself. The pause before a restart grows while
 * the broker keeps failing. Its output goes to the log of this process.
 */
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../base/error.ts';
import type { LogLevel } from '../../config/config.ts';
import type { KafkaBroker } from '../../config/kafka-broker.ts';
import type { Logger } from '../../server/node/logger.ts';
import { DevChild } from '../dev/dev-child.ts';
import { FOLLOWING_PARENT } from '../dev/dev-kafka.ts';
import { brokerHolder } from '../storage/broker-directories.ts';
import type { BrokerCommand } from './kafka-program.ts';
import { BROKER_PROPERTIES } from './node-layout.ts';

const FIRST_PAUSE_MS = 1_000;
const LONGEST_PAUSE_MS = 60_000;
/** After a broker has run this long, the next pause is the first one again. */
const SETTLED_MS = 60_000;
/** A stopping broker asks the controllers to move its leaders away. Without a majority of them, it would wait for minutes. */
const STOP_PATIENCE_MS = 60_000;

/** Kafka's log lines have their level within this many characters, after a date or the name of a thread. */
const LEVEL_WITHIN = 100;
const LEVELS: Readonly<Record<string, LogLevel>> = {
  TRACE: 'debug',
  DEBUG: 'debug',
  INFO: 'info',
  WARN: 'warn',
  ERROR: 'error',
  FATAL: 'error',
};

export class BrokerSupervisor {
  readonly #broker: KafkaBroker;
  readonly #command: BrokerCommand;
  readonly #logger: Logger;
  readonly #onGone: () => void;
  #child: DevChild | null = null;
  #startedMs = 0;
  #pauseMs = FIRST_PAUSE_MS;
  #timer: NodeJS.Timeout | null = null;
  #isStopping = false;
  /** Lines of a stack trace have the level of the line above. */
  #level: LogLevel = 'info';

  /** Starts the broker. `onGone` is called whenever no process uses its directories: before the start, and after a crash. */
  constructor(broker: KafkaBroker, command: BrokerCommand, logger: Logger, onGone: () => void = () => {}) {
    this.#broker = broker;
    this.#command = command;
    this.#logger = logger;
    this.#onGone = onGone;
    this.#reportIfGone();
    this.#start();
  }

  /** Stops the broker. It first hands over the leadership of its partitions. */
  async stop(): Promise<void> {
    this.#isStopping = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
    if (this.#child === null || (await this.#child.stop(STOP_PATIENCE_MS))) return;
    this.#logger.log('warn', 'kafka-broker-killed', { afterMs: STOP_PATIENCE_MS });
  }

  #start(): void {
    this.#startedMs = performance.now();
    let file: string;
    try {
      file = writeBrokerFile(this.#broker);
    } catch (thrown) {
      this.#ended(`could not be started: ${messageOf(thrown)}`);
      return;
    }
    this.#child = new DevChild({
      args: [...FOLLOWING_PARENT, ...this.#command(file)],
      foreign: true,
      logFile: null,
      onLine: (line) => this.#pass(line),
      onEnd: (how) => this.#ended(how),
    });
    this.#logger.log('info', 'kafka-broker-started', { pid: this.#child.pid, file });
  }

  #ended(how: string): void {
    if (this.#isStopping) {
      this.#logger.log('info', 'kafka-broker-ended', { how });
      return;
    }
    this.#reportIfGone();
    if (performance.now() - this.#startedMs >= SETTLED_MS) this.#pauseMs = FIRST_PAUSE_MS;
    this.#logger.log('error', 'kafka-broker-ended', { how, startsAgainInMs: this.#pauseMs });
    this.#timer = setTimeout(() => this.#start(), this.#pauseMs);
    this.#pauseMs = Math.min(2 * this.#pauseMs, LONGEST_PAUSE_MS);
  }

  /** The child may have ended because a broker that somebody else started has the directories. */
  #reportIfGone(): void {
    if (brokerHolder(this.#broker) === null) this.#onGone();
  }

  #pass(line: string): void {
    if (line.trim() === '') return;
    const word = /\b(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/.exec(line.slice(0, LEVEL_WITHIN))?.[1] ?? '';
    const level = LEVELS[word] ?? this.#level;
    this.#level = level;
    this.#logger.log(level, 'kafka-log', { line });
  }
}

/** Writes the broker's own .properties file, which only its owner can read. */
function writeBrokerFile({ dirs: [dir], properties }: KafkaBroker): string {
  const file = join(dir, BROKER_PROPERTIES);
  const part = `${file}.${process.pid}`;
  rmSync(part, { force: true });
  writeFileSync(part, properties, { mode: 0o600, flag: 'wx' });
  renameSync(part, file);
  return file;
}
