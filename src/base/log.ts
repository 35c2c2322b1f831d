/** The function through which all code writes log lines. `src/server/runtime/logger.ts` formats them. */
import type { LogEventName } from './log-events.ts';

/** The severity of a log line. */
export type LogLevel = 'debug' | 'info' | 'warn' | 'error';
export const LOG_LEVELS = ['debug', 'info', 'warn', 'error'] as const satisfies readonly LogLevel[];

/** The fields of a log line, as plain data. */
export type LogDetail = Readonly<Record<string, unknown>>;

/** Writes one log line. A new event needs an entry in `log-events.ts`. */
export type Log = (level: LogLevel, event: LogEventName, detail: LogDetail) => void;
