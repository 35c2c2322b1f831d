/** Formats a log line for a terminal: time, level, node and event, and the details below. */

import type { LogLevel } from '../../base/log.ts';
import { visibleText } from '../../base/text/visible-text.ts';

const COLORS: Readonly<Record<LogLevel, number>> = { debug: 34, info: 32, warn: 33, error: 31 };
const CYAN = 36;
const MAGENTA = 35;

/** `line`: as the logger writes it, one JSON object. */
export function prettyLine(line: string): string {
  const { time, level, nodeId, epoch, event, ...detail } = JSON.parse(line) as Readonly<Record<string, unknown>>;
  const at = new Date(String(time));
  const clock = `${at.toTimeString().slice(0, 8)}.${String(at.getMilliseconds()).padStart(3, '0')}`;
  const name = String(level);
  const head = `[${clock}] ${colored(COLORS[name as LogLevel], name.toUpperCase())}: `;
  // The broker has formatted its log lines already.
  if (event === 'kafka-log')
    return `${head}${textOf(detail.line).slice(1, -1).replaceAll('\\t', '  ').replaceAll('\\"', '"')}\n`;
  const lines = Object.entries(detail).map(([key, value]) => `    ${colored(MAGENTA, key)}: ${textOf(value)}\n`);
  return `${head}${colored(CYAN, `node ${nodeId} epoch ${epoch} ${event}`)}\n${lines.join('')}`;
}

function colored(color: number, text: string): string {
  return `\u001b[${color}m${text}\u001b[39m`;
}

function textOf(value: unknown): string {
  return visibleText(JSON.stringify(value, null, 2), '\n').replaceAll('\n', '\n    ');
}
