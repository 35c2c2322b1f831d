/** Copies the controller's events to `controller.log`, and its denials to `kafka-authorizer.log`. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { LogDetail } from '../../../base/log.ts';
import type { Environment } from '../../../config/environment/placeholders.ts';
import type { NodeLogger } from '../../../server/runtime/logger.ts';
import { LineWriter, type LogFile } from './line-writer.ts';
import { controllerLine, denialLine } from './log4j-lines.ts';

export const MAX_FILE_BYTES: number = 32 * 1024 * 1024;
/** Log4j rolls a file only when it writes to it, and a broker never writes to this one. */
const CONTROLLER_LOG: LogFile = { name: 'controller.log', maxBytes: MAX_FILE_BYTES };
const PROBLEM_INTERVAL_MS = 60_000;

/** Where Kafka's scripts put their logs. */
export function kafkaLogDirectory({ LOG_DIR, KAFKA_HOME = '' }: Environment): string {
  return resolve(LOG_DIR || join(KAFKA_HOME, 'logs'));
}

export function writesLogFiles(env: Environment): boolean {
  if (env.CONTROLLER_LOG_FILES === 'false') return false;
  return Boolean(env.LOG_DIR || (env.KAFKA_HOME && existsSync(join(kafkaLogDirectory(env), CONTROLLER_LOG.name))));
}

/** null: the node has no such files. */
export function openLogFiles(
  logger: NodeLogger,
  env: Environment,
  hasBroker: boolean,
): Pick<LineWriter, 'close'> | null {
  if (!writesLogFiles(env)) return null;
  const dir = kafkaLogDirectory(env);
  let nextProblemMs = 0;
  const writer = new LineWriter(dir, (problem) => {
    if (performance.now() < nextProblemMs) return;
    nextProblemMs = performance.now() + PROBLEM_INTERVAL_MS;
    const advice = 'check that directory and its disk, or set another LOG_DIR, or CONTROLLER_LOG_FILES=false';
    logger.log('warn', 'log-file-failed', { dir, problem, advice });
  });
  // Log4j would go on writing to a file that was renamed here. And the operator decides how long its lines are kept.
  const hasLog4j = hasBroker && Boolean(env.KAFKA_HOME || env.KAFKA_LOG4J_OPTS);
  const authorizerLog: LogFile = { name: 'kafka-authorizer.log', maxBytes: hasLog4j ? null : MAX_FILE_BYTES };
  logger.copyTo?.({
    line: (json) => {
      const fields: LogDetail = JSON.parse(json);
      if (fields.event !== 'kafka-log') writer.append(CONTROLLER_LOG, controllerLine(fields));
    },
    denial: (detail) => writer.append(authorizerLog, denialLine(detail, new Date())),
  });
  return writer;
}
