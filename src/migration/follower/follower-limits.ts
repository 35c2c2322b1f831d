/** A follower waits for Kafka's controllers at least as long as they wait for each other. */
import type { Sections } from '../../config/config.ts';
import { FOLLOWER_LIMITS, type FollowerLimits } from './core/events.ts';

export function followerLimits(
  timers: Pick<Sections['timers'], 'fetchTimeoutMs' | 'kafkaResponseTimeoutMs'>,
): FollowerLimits {
  const usual = FOLLOWER_LIMITS;
  const requestTimeoutMs = Math.max(usual.requestTimeoutMs, timers.fetchTimeoutMs, timers.kafkaResponseTimeoutMs);
  const electionTimeoutMs = Math.ceil((usual.electionTimeoutMs * requestTimeoutMs) / usual.requestTimeoutMs);
  return { ...usual, requestTimeoutMs, electionTimeoutMs };
}
