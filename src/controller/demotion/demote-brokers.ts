/**
 * DemoteBrokers and PromoteBrokers. Both only change marks. Periodic work then moves the leaders in small steps.
 *
 * Invariants:
 * 1. Only a registered broker has a mark.
 * 2. Without `force`, a demotion leaves at least half of the brokers undemoted, and one of them serves and is
 *    not sick.
 */
import { type Failure, failure } from '../../base/error.ts';
import { demotedBrokerIds, demotionOf, isDemoted } from '../../metadata/demotions.ts';
import { DEMOTIONS } from '../../metadata/features.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import type { DemoteBrokersCommand, PromoteBrokersCommand } from '../../schema/commands/commands.ts';
import { hasSymptom } from '../../schema/sickness-text.ts';
import type { Decision } from '../context.ts';
import { isBelowLevel, levelProblem, unitAtLevel } from '../features/raise-quorate-version.ts';
import { failed, inBatches, type Outcome, replyOnly, unit } from '../outcome.ts';

const MAX_REASON_LENGTH = 1000;

export function demoteBrokers(decision: Decision, command: DemoteBrokersCommand): Outcome {
  const { brokerIds, reason } = command;
  const problem =
    reasonProblem(reason) ??
    brokersProblem(decision, brokerIds) ??
    (command.force ? null : tooManyProblem(decision, brokerIds)) ??
    levelProblem(decision, DEMOTIONS, 'demotion');
  if (problem !== null) return failed(problem);
  const reply = { kind: 'DemoteBrokers', raisesQuorateVersion: isBelowLevel(decision, DEMOTIONS) } as const;
  if (command.validateOnly) return replyOnly(reply);
  const records = brokerIds.flatMap((brokerId) => markRecords(decision, brokerId, reason));
  return unitAtLevel(decision, DEMOTIONS, 'demotion of brokers', inBatches(decision.options, records), () => reply);
}

/** A broker without a mark gets its partitions too, so that a repeated command completes an interrupted one. */
export function promoteBrokers(decision: Decision, { brokerIds, validateOnly }: PromoteBrokersCommand): Outcome {
  const problem = brokersProblem(decision, brokerIds);
  if (problem !== null) return failed(problem);
  const reply = { kind: 'PromoteBrokers' } as const;
  if (validateOnly) return replyOnly(reply);
  for (const brokerId of brokerIds) {
    decision.returns.notePromotion(brokerId, decision.now.monotonicMs);
    decision.sickness.notePromotion(brokerId, decision.now.monotonicMs);
  }
  const records = brokerIds.flatMap((brokerId) => unmarkRecords(decision, brokerId));
  return unit('promotion of brokers', inBatches(decision.options, records), () => reply);
}

/** Removes the broker's mark, if it has one. */
export function unmarkRecords({ state }: Decision, brokerId: number): readonly MetadataRecord[] {
  return isDemoted(state, brokerId) ? [{ kind: 'BrokerDemotion', brokerId, demotion: null }] : [];
}

/** A second demotion keeps the time of the first, and its reason unless it has one. */
function markRecords({ state, now }: Decision, brokerId: number, reason: string): readonly MetadataRecord[] {
  const earlier = demotionOf(state, brokerId);
  if (earlier?.by === 'OPERATOR' && (reason === '' || reason === earlier.reason)) return [];
  const sinceTimestampMs = earlier?.sinceTimestampMs ?? Math.floor(now.wallMs);
  return [{ kind: 'BrokerDemotion', brokerId, demotion: { by: 'OPERATOR', reason, sinceTimestampMs } }];
}

function reasonProblem(reason: string): Failure | null {
  if (reason.length <= MAX_REASON_LENGTH) return null;
  return failure('INVALID_REQUEST', `the reason has more than ${MAX_REASON_LENGTH} characters`);
}

function brokersProblem({ state }: Decision, brokerIds: readonly number[]): Failure | null {
  if (brokerIds.length === 0) return failure('INVALID_REQUEST', 'the request names no broker');
  if (new Set(brokerIds).size < brokerIds.length) return failure('INVALID_REQUEST', 'the request names a broker twice');
  const unknown = brokerIds.find((brokerId) => state.brokers.get(brokerId) === undefined);
  if (unknown === undefined) return null;
  return failure('BROKER_ID_NOT_REGISTERED', `broker ${unknown} is not registered; see the list of brokers`);
}

function tooManyProblem({ state, sickness }: Decision, brokerIds: readonly number[]): Failure | null {
  const earlier = demotedBrokerIds(state);
  const demoted = new Set([...earlier, ...brokerIds]);
  if (demoted.size === earlier.length) return null;
  const refuse = (what: string): Failure => {
    const wayOut = earlier.length === 0 ? 'demote fewer' : `first promote a demoted one (${earlier.join(', ')})`;
    return failure('INVALID_REQUEST', `${what}; ${wayOut}, or force the demotion (--force)`);
  };
  const others = state.brokers.active().flatMap(({ brokerId }) => (demoted.has(brokerId) ? [] : [brokerId]));
  if (others.length === 0)
    return refuse('all brokers that serve would be demoted, so none could take over their partitions');
  if (others.every((brokerId) => hasSymptom(sickness.of(brokerId)))) {
    const wayOut = `first fix one (quorate brokers explain ${others[0]}), or force the demotion (--force)`;
    return failure('INVALID_REQUEST', `all other brokers that serve are sick (${others.join(', ')}); ${wayOut}`);
  }
  if (2 * demoted.size <= state.brokers.size) return null;
  return refuse(`${demoted.size} of ${state.brokers.size} brokers would be demoted, which may overload the others`);
}
