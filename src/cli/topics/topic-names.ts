/** Finds the topics that `--topic` selects: a name or a regular expression, as in Kafka's tools. */

import { usageError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { queryOptionsOf } from '../../schema/commands/query.ts';
import type { ReadOptions } from '../connection/consistency.ts';

const PLAIN_NAME = /^[\w.-]+$/;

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
  if (PLAIN_NAME.test(text)) return [text];
  const pattern = topicPattern(text);
  const { topics } = await admin.execute({ kind: 'ListTopics', ...queryOptionsOf(consistency) });
  const names = topics.map(({ name }) => name).filter((name) => pattern.test(name));
  if (names.length === 0) throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `no topic matches '${text}'`);
  return names;
}
