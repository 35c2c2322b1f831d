/** Keeps a check or a plan that is about the whole cluster from being made with a part of its topics. */
import { QuorateError } from '../../base/error.ts';
import type { DescribeTopicsReply, ListTopicsReply } from '../../schema/commands/commands.ts';

export const HIDDEN_TOPICS = 'you lack the permission Describe on some topics';

/** The topics of a reply. Throws TOPIC_AUTHORIZATION_FAILED if the cluster has more. */
export function allTopicsOf<R extends ListTopicsReply | DescribeTopicsReply>(reply: R): R['topics'] {
  if (reply.hasHiddenTopics !== true) return reply.topics;
  const wayOut = "Use a principal that has it on all topics (--topic '*'), and that no ACL denies it";
  throw new QuorateError('TOPIC_AUTHORIZATION_FAILED', `all topics must be known, but ${HIDDEN_TOPICS}. ${wayOut}`);
}
