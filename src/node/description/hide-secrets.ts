/** Removes secrets from free text, such as a broker's log. A plug-in of the broker may print anything. */
import { setImmediate } from 'node:timers/promises';
import { HIDDEN, isSecretConfig } from '../../base/secret-configs.ts';
import { findLevel } from '../broker/broker-output.ts';

const ASSIGNMENT = /(?<![\w.-])([\w.-]+)(?: ?=|"?:) ?/g;
const LOGIN_IN_URL = /(?<=:\/\/)[^\s/]+(?=@)/g;
/** A line of a PEM key, and a JSON web token. */
const ENCODED = /(?<![\w+/])[A-Za-z0-9+/]{60,}=*|\beyJ[\w-]+\.[\w.-]+/g;
/** At these levels, Kafka and its plug-ins print the contents of requests. */
const DETAILED_LEVELS = ['TRACE', 'DEBUG'];
/** A controller shares this thread. */
const LINES_AT_ONCE = 100;

/** Hides the `known` secrets, and what looks like one. */
export function hideSecrets(text: string, known: readonly string[] = []): string {
  const longestFirst = known.filter((secret) => text.includes(secret)).sort((a, b) => b.length - a.length);
  // It is not known where such a value ends, so the rest of the text goes too.
  const named = [...text.matchAll(ASSIGNMENT)].find(([, name = '']) => isSecretOption(name));
  const isInSecret = named !== undefined && longestFirst.some((secret) => secret.includes(named[0]));
  if (isInSecret) return HIDDEN;
  const kept = named === undefined ? text : text.slice(0, named.index) + named[0] + HIDDEN;
  return longestFirst
    .reduce((rest, secret) => rest.replaceAll(secret, HIDDEN), kept)
    .replace(LOGIN_IN_URL, HIDDEN)
    .replace(ENCODED, HIDDEN);
}

/** In a login module, `user_NAME` has the password of that user. */
export function isSecretOption(name: string): boolean {
  return isSecretConfig(name) || name.startsWith('user_');
}

/** Log lines in JSON without secrets, and without the broker's detailed lines. */
export async function shareableLines(lines: readonly string[], known: readonly string[]): Promise<readonly string[]> {
  const shareable: string[] = [];
  const hide = (_key: string, value: unknown): unknown =>
    typeof value === 'string' ? hideSecrets(value, known) : value;
  // A line without a level continues the one above, which may be gone.
  let isDetailed = true;
  for (const [index, text] of lines.entries()) {
    if (index % LINES_AT_ONCE === 0) await setImmediate();
    const fields: Readonly<Record<string, unknown>> = JSON.parse(text);
    const level = fields.event === 'kafka-log' ? findLevel(String(fields.line))?.[0] : undefined;
    if (level !== undefined) isDetailed = DETAILED_LEVELS.includes(level);
    if (fields.event === 'kafka-broker-started') isDetailed = false;
    if (fields.event !== 'kafka-log' || !isDetailed) shareable.push(JSON.stringify(fields, hide));
  }
  return shareable;
}
