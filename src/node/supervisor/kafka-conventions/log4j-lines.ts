/** Lines in the layout of Kafka's own Log4j file: `[%d] %p %m (%c)`. */

import type { LogDetail } from '../../../base/log.ts';
import { visibleText } from '../../../base/text/visible-text.ts';

/** `event`: the fields of a line of the node's log. */
export function controllerLine({ time, level, nodeId, event, ...detail }: LogDetail): string {
  const message = `[QuorumController id=${nodeId}] ${event} ${JSON.stringify(detail)}`;
  return log4jLine(new Date(String(time)), String(level), message, 'org.apache.kafka.controller.QuorumController');
}

/** `denial`: the fields of the event `access-denied`. The words are those of Kafka's StandardAuthorizer. */
export function denialLine(denial: LogDetail, time: Date): string {
  const type = String(denial.resourceType)
    .toLowerCase()
    .replace(/(?:^|_)(.)/g, (_all, letter: string) => letter.toUpperCase());
  const parts = [
    `Principal = ${denial.principal} is Denied operation = ${denial.operation} from host = ${denial.host}`,
    `on resource = ${type}:LITERAL:${denial.resourceName} for request = ${denial.request}`,
    `with resourceRefCount = ${denial.count} based on rule ${denial.rule}`,
  ];
  return log4jLine(time, 'info', parts.join(' '), 'kafka.authorizer.logger');
}

function log4jLine(time: Date, level: string, message: string, logger: string): string {
  const local = new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString();
  const date = local.slice(0, -1).replace('T', ' ').replace('.', ',');
  // Clients choose the names in a message. They must not be able to begin a line.
  return `[${date}] ${level.toUpperCase()} ${visibleText(message)} (${logger})`;
}
