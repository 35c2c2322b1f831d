/** Finds the topics that `--topic` selects: a name or a regular expression, as in Kafka's tools. */

import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { didYouMean } from '../../base/text/closest-name.ts';
import type { Admin } from '../../client/admin.ts';
import { readAllTopics } from '../../client/partitions/read-topics.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { ReadOptions } from '../connection/consistency.ts';

export function isPlainName(text: string): boolean {
  return /^[\w.-]+$/.test(text);
}

/** A regular expression that must match whole names. Commas separate alternatives, as in Kafka's tool. */
export function topicPattern(text: string): RegExp {
  const alternatives = text.trim().replaceAll(',', '|');
  try {
    return new RegExp(`^(?:${alternatives.replace(/^["']+|["']+$/g, '')})$`);
  } catch {
    throw usageError(`--topic '${text}' is neither a topic's name nor a regular expression`);
  }
}

/**
 * The topics that --topic selects. A plain name is returned unchecked, because the controller checks whether it exists.
 */
export async function matchingTopics(
  admin: Admin,
  text: string,
  consistency: ReadOptions = {},
): Promise<readonly string[]> {
  if (isPlainName(text)) return [text];
  const pattern = topicPattern(text);
  const names = (await visibleNames(admin, consistency)).filter((name) => pattern.test(name));
  if (names.length === 0) throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `no topic matches '${text}'`);
  return names;
}

/** ` (did you mean x?)`, or nothing. Commands that destroy something suggest no other topic. */
export async function suggestTopic(admin: Admin, typed: string, consistency: ReadOptions): Promise<string> {
  // It may have been created meanwhile.
  const others = (await visibleNames(admin, consistency)).filter((name) => name !== typed);
  return didYouMean(typed, others);
}

async function visibleNames(admin: Admin, consistency: ReadOptions): Promise<readonly string[]> {
  const { topics } = await readAllTopics(admin, { kind: 'ListTopics', ...queryOptionsOf(consistency) });
  return topics.map(({ name }) => name);
}
