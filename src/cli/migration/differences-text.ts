import { closerText } from '../../base/brokers/gate-texts.ts';
import type { FoundProducers } from '../../node/checks/find-producers.ts';

const MAX_NAMED_TOPICS = 10;

export function differenceLines(differences: readonly string[]): readonly string[] {
  return [
    "What will differ from Kafka's controllers (see also docs/kafka.md):",
    ...differences.map((text) => `  - ${text}`),
  ];
}

export function producerLines({ topics, error }: FoundProducers): readonly string[] {
  const named = topics.slice(0, MAX_NAMED_TOPICS);
  const found = closerText({ closer: 'NOT_IDEMPOTENT', topicCount: topics.length, topics: named });
  return [
    ...(topics.length === 0 ? [] : [`This node's broker would not fail over early. ${found}`]),
    ...(error === null
      ? []
      : [`Not all producers of this node's broker are known, because a log cannot be read: ${error}`]),
  ];
}
