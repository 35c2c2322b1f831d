/**
 * Log lines in JSON, one event per line, each with a stable event name, the node's id and its epoch. On a terminal the
 * same lines are formatted for people. Secrets are never logged.
 */

import { type DestinationStream, type Logger as PinoLogger, pino, stdTimeFunctions } from 'pino';
import type { LogDetail, LogLevel } from '../../base/log.ts';
import type { LogEventName } from '../../base/log-events.ts';
import { visibleText } from '../../base/text/visible-text.ts';
import { SECRET_KEYS } from '../../config/config.ts';
import { NonBlockingOutput } from './output/non-blocking-output.ts';
import { prettyLine } from './pretty-line.ts';
import { RecentLines } from './recent-lines.ts';
import { standardStream } from './standard-stream.ts';

export interface LoggerOptions {
  /** Lines below this level are dropped. */
  readonly level: LogLevel;
  /** Added to every line. */
  readonly nodeId: number;
  /** Where lines go; null: standard output. */
  readonly destination: DestinationStream | null;
  /** Format lines for people, not for programs. */
  readonly pretty: boolean;
}

/** Receives the log lines of a controller. */
export interface Logger {
  /** `event` is a stable name, such as `topics-created`. Later releases may add names. */
  log(level: LogLevel, event: string, detail?: LogDetail): void;
  /**
   * Lines below this level are dropped. Optional: without it, the level can neither be read nor changed at run time.
   */
  level?: LogLevel;
  /** Adds the epoch that `epoch` returns to all further lines; null: not known yet. */
  setEpochSource(epoch: () => number | null): void;
}

/** A logger as Quorate's own code uses it: it accepts only the events that are listed in `log-events.ts`. */
export interface NodeLogger extends Logger {
  log(level: LogLevel, event: LogEventName, detail?: LogDetail): void;
  /** The newest lines in JSON, oldest first. */
  recentLines?(): readonly string[];
  copyTo?(copy: LogCopy): void;
}

/** A second destination of the log. */
export interface LogCopy {
  /** Gets each line that is written, without secrets. */
  line(json: string): void;
  /** Gets each event `access-denied`, whatever the level is. */
  denial(detail: LogDetail): void;
}

/**
 * Creates a logger that writes each line before it returns, so that a crash loses none. It never waits for a slow or
 * missing reader of standard output: lines are buffered up to a limit, then dropped and counted.
 */
export function createLogger(options: LoggerOptions): NodeLogger {
  let epochNow: () => number | null = () => null;
  let copy: LogCopy | null = null;
  const target = options.destination ?? standardStream(1);
  const recent = new RecentLines();
  const lines: PinoLogger = pino(
    {
      level: options.level,
      base: { nodeId: options.nodeId },
      timestamp: stdTimeFunctions.isoTime,
      formatters: { level: (label) => ({ level: label }), log: (line) => withoutSecrets(line) as typeof line },
      mixin: () => ({ epoch: epochNow() }),
    },
    {
      write(json) {
        // JSON itself leaves some characters as they are that a terminal interprets.
        const line = visibleText(json, '\n');
        recent.add(line);
        target.write(options.pretty ? prettyLine(line) : line);
        copy?.line(line);
      },
    },
  );
  const logger: NodeLogger = {
    get level() {
      return lines.level as LogLevel;
    },
    set level(level) {
      lines.level = level;
    },
    log(level, event, detail) {
      lines[level]({ event, ...detail });
      if (event === 'access-denied') copy?.denial(detail ?? {});
    },
    copyTo(destination) {
      copy = destination;
    },
    recentLines: () => recent.all(),
    setEpochSource(epoch) {
      epochNow = epoch;
    },
  };
  if (target instanceof NonBlockingOutput)
    target.onDropped = (count) => logger.log('warn', 'log-lines-dropped', { count });
  return logger;
}

/** Returns the same object if it has no secrets, so that most lines need no copy. */
function withoutSecrets(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Error) return value;
  let clean: Record<string, unknown> | null = null;
  for (const [key, inner] of Object.entries(value)) {
    const shown = SECRET_KEYS.includes(key) && inner !== null ? '[redacted]' : withoutSecrets(inner);
    if (shown === inner) continue;
    clean ??= Array.isArray(value) ? ([...value] as unknown as Record<string, unknown>) : { ...value };
    clean[key] = shown;
  }
  return clean ?? value;
}
