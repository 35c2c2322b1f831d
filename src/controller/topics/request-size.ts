/** Limits the number of partitions that one request may create. */
import { type Failure, failure } from '../../base/error.ts';
import type { ControllerContext } from '../context.ts';

/** Returns why a request for these numbers of new partitions, one per topic, is rejected as a whole; or null. */
export function requestSizeProblem(
  { state, options }: ControllerContext,
  requested: readonly number[],
): Failure | null {
  const isKafka = state.brokers.clusterKind() === 'kafka';
  const max = isKafka ? options.maxKafkaPartitionsPerRequest : options.maxPartitionsPerRequest;
  const sum = requested.reduce((total, partitions) => total + Math.max(0, partitions), 0);
  if (sum <= max) return null;
  const wayOut = isKafka ? 'split it, or raise limits.maxPartitionsPerRequest of the controllers' : 'split it';
  return failure(
    'POLICY_VIOLATION',
    `the request asks for ${sum} new partitions, but at most ${max} are allowed; ${wayOut}`,
  );
}
