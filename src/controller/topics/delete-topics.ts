/** DeleteTopics: one record per topic. Its partitions and configs are deleted with it. */

import { LIGHT_ITEMS_PER_STEP, mapInSteps, PAUSE } from '../../base/collections/steps.ts';
import { type Failure, failure, isFailure } from '../../base/error.ts';
import { isTrue } from '../../base/settings/config-values.ts';
import type { Topic } from '../../metadata/topics.ts';
import type { DeleteTopicsCommand, DeleteTopicsReply, TopicSelector } from '../../schema/commands/commands.ts';
import { selectorText, TIERED } from '../../schema/loss-text.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { Decision } from '../context.ts';
import { findTopic } from '../lookups.ts';
import { restoreLimits } from '../losses/restore-limits.ts';
import { checkedUnit, type Deciding, failed, type Outcome } from '../outcome.ts';
import { lastBatch } from '../partitions/row-scan.ts';
import { repeatedKeys } from '../repeated.ts';
import { allowanceOf } from './mutation-quotas.ts';
import { TopicProtection } from './topic-protection.ts';

type Deletion = DeleteTopicsReply['topics'][number];

/** How long a removal takes, in ordinary records. Every controller also notes the topic for a restore. */
const RECORDS_PER_TOPIC = 3;
const PARTITIONS_PER_RECORD = 4;

/** Decides the deletion of topics. */
export function deleteTopics(decision: Decision, command: DeleteTopicsCommand): Outcome {
  if (!decision.options.deleteTopicEnable) {
    return failed(failure('TOPIC_DELETION_DISABLED', 'topics cannot be deleted while delete.topic.enable is false'));
  }
  return checkedUnit('deletion of topics', deletion(decision, command));
}

function* deletion(decision: Decision, command: DeleteTopicsCommand): Deciding {
  const { state, options, kept, now } = decision;
  const found = yield* mapInSteps(command.topics, (selector) => findTopic(state, selector));
  const existing = found.filter((topic): topic is Topic => !isFailure(topic));
  const repeated = yield* repeatedKeys(existing, ({ number }) => number);
  const keptForMs = kept.keptForMs(existing, now.monotonicMs);
  const allowance = allowanceOf(decision, command);
  const builder = new BatchBuilder(options);
  const protection = new TopicProtection(decision);
  const results: Deletion[] = [];
  const tiered: string[] = [];
  for (const [at, selector] of command.topics.entries()) {
    if ((at + 1) % LIGHT_ITEMS_PER_STEP === 0) yield PAUSE;
    const topic = found[at] as Topic | Failure;
    if (isFailure(topic)) {
      results.push(refused(selector, topic));
      continue;
    }
    const problem =
      protection.deletionProblem(topic.name, selector) ??
      (repeated.has(topic.number) ? failure('INVALID_REQUEST', `the request names topic '${topic.name}' twice`) : null);
    const throttling = problem === null ? allowance.take(topic.partitionCount) : null;
    results.push(
      problem === null ? { name: topic.name, topicId: topic.id, failure: throttling } : refused(selector, problem),
    );
    if (problem !== null || throttling !== null) continue;
    if (keptForMs > 0 && isTrue(state.configs.valueOf('TOPIC', topic.name, TIERED)))
      tiered.push(selectorText(selector));
    if (builder.isFull) yield builder.take();
    builder.add(
      { kind: 'RemoveTopic', topicId: topic.id },
      RECORDS_PER_TOPIC + topic.partitionCount / PARTITIONS_PER_RECORD,
    );
  }
  yield* lastBatch(builder);
  const isKept = keptForMs > 0 && results.some((result) => result.failure === null);
  const notKept = isKept ? restoreLimits(state, tiered) : [];
  return {
    kind: 'DeleteTopics',
    topics: results,
    ...(keptForMs > 0 && { keptForMs }),
    ...(notKept.length > 0 && { notKept }),
    ...allowance.charge(),
  };
}

function refused(selector: TopicSelector, why: Failure): Deletion {
  const name = 'name' in selector ? selector.name : null;
  const topicId = 'topicId' in selector ? selector.topicId : null;
  return { name, topicId, failure: why };
}
