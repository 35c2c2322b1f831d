/** DeleteTopics: one record per topic. Its partitions and configs are deleted with it. */

import { type Failure, failure, isFailure } from '../../base/error.ts';
import { isTrue } from '../../base/settings/config-values.ts';
import type { Topic } from '../../metadata/topics.ts';
import type { DeleteTopicsCommand, DeleteTopicsReply, TopicSelector } from '../../schema/commands/commands.ts';
import { selectorText, TIERED } from '../../schema/loss-text.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { Decision } from '../context.ts';
import { findTopic } from '../lookups.ts';
import { restoreLimits } from '../losses/restore-limits.ts';
import { failed, type Outcome, type Steps, unit } from '../outcome.ts';
import { lastBatch } from '../partitions/row-scan.ts';
import { type Allowance, allowanceOf, throttled } from './mutation-quotas.ts';
import { TopicProtection } from './topic-protection.ts';

type Deletion = DeleteTopicsReply['topics'][number];

/** Decides the deletion of topics. */
export function deleteTopics(decision: Decision, command: DeleteTopicsCommand): Outcome {
  if (!decision.options.deleteTopicEnable) {
    return failed(failure('TOPIC_DELETION_DISABLED', 'topics cannot be deleted while delete.topic.enable is false'));
  }
  const results: Deletion[] = [];
  const allowance = allowanceOf(decision, command);
  const found = command.topics.map((selector) => findTopic(decision.state, selector));
  const existing = found.filter((topic): topic is Topic => !isFailure(topic));
  const keptForMs = decision.kept.keptForMs(existing, decision.now.monotonicMs);
  // The configs are deleted with the topics.
  const areTiered = found.map((topic) => !isFailure(topic) && isTiered(decision, topic));
  return unit('deletion of topics', steps(decision, command, found, results, allowance), () => {
    const tiered = command.topics.filter((_, at) => areTiered[at] && results[at]?.failure === null);
    const isKept = keptForMs > 0 && results.some(({ failure }) => failure === null);
    const notKept = isKept ? restoreLimits(decision.state, tiered.map(selectorText)) : [];
    return {
      kind: 'DeleteTopics',
      topics: results,
      ...(keptForMs > 0 && { keptForMs }),
      ...(notKept.length > 0 && { notKept }),
      ...throttled(allowance),
    };
  });
}

function isTiered({ state }: Decision, { name }: Topic): boolean {
  return isTrue(state.configs.valueOf('TOPIC', name, TIERED));
}

function* steps(
  decision: Decision,
  command: DeleteTopicsCommand,
  found: readonly (Topic | Failure)[],
  results: Deletion[],
  allowance: Allowance,
): Steps {
  const builder = new BatchBuilder(decision.options);
  const protection = new TopicProtection(decision);
  const times = new Map<Topic, number>();
  for (const topic of found) if (!isFailure(topic)) times.set(topic, (times.get(topic) ?? 0) + 1);
  for (const [index, topic] of found.entries()) {
    const selector = command.topics[index];
    if (selector === undefined) continue;
    if (isFailure(topic)) {
      results.push(refused(selector, topic));
      continue;
    }
    const problem = protection.deletionProblem(topic.name, selector);
    if (problem !== null) {
      results.push(refused(selector, problem));
    } else if ((times.get(topic) ?? 0) > 1) {
      results.push(refused(selector, failure('INVALID_REQUEST', `the request names topic '${topic.name}' twice`)));
    } else {
      const failure = allowance.take(topic.partitionCount);
      results.push({ name: topic.name, topicId: topic.id, failure });
      if (failure !== null) continue;
      if (builder.isFull) yield builder.take();
      builder.add({ kind: 'RemoveTopic', topicId: topic.id });
    }
  }
  yield* lastBatch(builder);
}

function refused(selector: TopicSelector, why: Failure): Deletion {
  const name = 'name' in selector ? selector.name : null;
  const topicId = 'topicId' in selector ? selector.topicId : null;
  return { name, topicId, failure: why };
}
