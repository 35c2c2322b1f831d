/** Which topics no client may delete or empty. The controller and `doctor` share this rule. */
import { matchesTopic } from '../lossless-topics.ts';

/** The config of the cluster that protects topics, beside `policies.protectedTopics` of the controllers. */
export const PROTECTED_TOPICS = 'quorate.protected.topics';
/** The config of the cluster that names exceptions from both. */
export const UNPROTECTED_TOPICS = 'quorate.unprotected.topics';

/** Topics that Kafka's brokers create for themselves. */
export const TOPICS_OF_BROKERS: readonly string[] = [
  '__consumer_offsets',
  '__remote_log_metadata',
  '__share_group_state',
  '__transaction_state',
];

/** Each item is a topic's name, or the beginning of names and a star. */
export interface Protection {
  readonly patterns: readonly string[];
  readonly exceptions: readonly string[];
}

export function isProtected({ patterns, exceptions }: Protection, topic: string): boolean {
  const matches = (pattern: string): boolean => matchesTopic(pattern, topic);
  return patterns.some(matches) && !exceptions.some(matches);
}
