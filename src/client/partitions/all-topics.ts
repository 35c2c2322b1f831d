/** Reads topics for a check or a plan, which must not be made with only a part of those that it is about. */
import { errorOf, isFailure, QuorateError, succeeded } from '../../base/error.ts';
import type { TopicDescription } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';
import { type DescribeQuery, readTopics } from './read-topics.ts';

export const HIDDEN_TOPICS = 'you lack the permission Describe on some topics';

/** All topics, one by one. Throws TOPIC_AUTHORIZATION_FAILED if some are hidden, unless they `mayBeHidden`. */
export async function* allTopics(
  admin: Pick<Admin, 'execute'>,
  query: Pick<DescribeQuery, 'consistency' | 'filter' | 'brokerId'> = {},
  mayBeHidden = false,
): AsyncGenerator<TopicDescription, void> {
  for await (const { topics, hasHiddenTopics } of readTopics(admin, {
    kind: 'DescribeTopics',
    topics: null,
    ...query,
  })) {
    if (hasHiddenTopics && !mayBeHidden) {
      const wayOut = "Use a principal that has it on all topics (--topic '*'), and that no ACL denies it";
      throw new QuorateError('TOPIC_AUTHORIZATION_FAILED', `all topics must be known, but ${HIDDEN_TOPICS}. ${wayOut}`);
    }
    yield* topics.map(succeeded);
  }
}

/** These topics, each once. Throws if one is refused, or if it does not exist, unless topics `mayBeMissing`. */
export async function* namedTopics(
  admin: Pick<Admin, 'execute'>,
  names: Iterable<string>,
  mayBeMissing = false,
): AsyncGenerator<TopicDescription, void> {
  const selectors = Array.from(new Set(names), (name) => ({ name }));
  if (selectors.length === 0) return;
  for await (const { topics } of readTopics(admin, { kind: 'DescribeTopics', topics: selectors })) {
    for (const topic of topics) {
      if (!isFailure(topic)) yield topic;
      else if (!mayBeMissing || topic.code !== 'UNKNOWN_TOPIC_OR_PARTITION') throw errorOf(topic);
    }
  }
}
