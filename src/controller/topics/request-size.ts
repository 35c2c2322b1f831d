/** Limits the number of partitions that one request may create. */

import { eachInSteps, type Pausing } from '../../base/collections/steps.ts';
import { type Failure, failure } from '../../base/error.ts';
import type { ControllerContext } from '../context.ts';

/** Returns why a request is rejected as a whole, or null. `countOf`: the number of new partitions of a topic. */
export function* requestSizeProblem<T>(
  { state, options }: ControllerContext,
  topics: readonly T[],
  countOf: (topic: T) => number,
): Pausing<Failure | null> {
  const isKafka = state.brokers.clusterKind() === 'kafka';
  const max = isKafka ? options.maxKafkaPartitionsPerRequest : options.maxPartitionsPerRequest;
  let sum = 0;
  yield* eachInSteps(topics, (topic) => {
    sum += Math.max(0, countOf(topic));
  });
  if (sum <= max) return null;
  const wayOut = isKafka ? 'split it, or raise limits.maxPartitionsPerRequest of the controllers' : 'split it';
  return failure(
    'POLICY_VIOLATION',
    `the request asks for ${sum} new partitions, but at most ${max} are allowed; ${wayOut}`,
  );
}
