/** Reads the output of one Kafka process: the level of each line, and the reason why it failed. */
import type { LogLevel } from '../../../base/log.ts';

/** Kafka's log lines have their level within this many characters, after a date or the name of a thread. */
const LEVEL_WITHIN = 100;
/** Kafka prints details only if the operator has asked for them, so they must not be filtered again. */
const LEVELS: Readonly<Record<string, LogLevel>> = {
  TRACE: 'info',
  DEBUG: 'info',
  INFO: 'info',
  WARN: 'warn',
  ERROR: 'error',
  FATAL: 'error',
};
const EXCEPTION = /^(?:Caused by: |Exception in thread "[^"]*" )?((?:[\w$]+\.)+[\w$]*(?:Exception|Error)\b.*)$/;
/** The first line of a thread dump has only the time. */
const THREAD_DUMP = /^(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$|Full thread dump )/;
const STACK_FRAME = /^\s+(at |\.\.\. )/;
/** Java explains a wrong option in this many lines. */
const LAST_LINES = 4;
const MAX_LINE_LENGTH = 500;

/** Kafka's word for the level of a line; null: it has none. */
export function findLevel(line: string): RegExpExecArray | null {
  return /\b(TRACE|DEBUG|INFO|WARN|ERROR|FATAL)\b/.exec(line.slice(0, LEVEL_WITHIN));
}

/**
 * Kafka repeats this warning for `default.replication.factor` and `num.partitions`. It is wrong in a combined node,
 * whose controller reads the same file. The broker must keep the keys, because older releases create topics with them.
 */
export function asksToMoveKeyToController(line: string): boolean {
  return line.includes('is defined in broker. It should be defined in the controller role.');
}

export class BrokerOutput {
  /** Lines of a stack trace have the level of the line above. */
  #level: LogLevel = 'info';
  #firstError: string | null = null;
  #exception: string | null = null;
  #lastLines: readonly string[] = [];
  /** The shutdown after a fatal error may fail too. Its exceptions must not replace the cause. */
  #fatal: 'none' | 'logged' | 'explained' | 'over' = 'none';

  /** The first error and the fatal exception, or else the last lines; empty if the process has printed nothing. */
  get failure(): string {
    const found = [this.#firstError, this.#exception].filter((line) => line !== null);
    return found.length > 0 ? found.join(': ') : this.#lastLines.join(' ');
  }

  /** Takes the next line, and returns its level. */
  add(line: string): LogLevel {
    if (THREAD_DUMP.test(line)) this.#level = 'info';
    const word = findLevel(line);
    this.#level = LEVELS[word?.[1] ?? ''] ?? this.#level;
    if (STACK_FRAME.test(line) || line.startsWith('Picked up JAVA_TOOL_OPTIONS')) return this.#level;
    const text = line.slice(0, MAX_LINE_LENGTH).trim();
    this.#lastLines = [...this.#lastLines, text].slice(-LAST_LINES);
    if (this.#level === 'error' && word !== null) this.#firstError ??= text.slice(text.indexOf(word[0]));
    if (this.#level === 'error' || text.startsWith('Exception in thread')) this.#noteError(text, word !== null);
    return this.#level;
  }

  #noteError(text: string, beginsEntry: boolean): void {
    if (beginsEntry && this.#fatal === 'explained') this.#fatal = 'over';
    if (beginsEntry && this.#fatal === 'none' && /\bfatal\b/i.test(text)) this.#fatal = 'logged';
    const exception = EXCEPTION.exec(text)?.[1];
    if (exception === undefined || this.#fatal === 'over') return;
    this.#exception = exception;
    if (this.#fatal === 'logged') this.#fatal = 'explained';
  }
}
