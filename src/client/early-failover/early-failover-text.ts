/** Says whether a broker would fail over early. The commands and the console use these words. */
import { closerText, openingText } from '../../base/brokers/gate-texts.ts';
import type { BrokerExplanation } from '../../schema/commands/explanations.ts';

export const EARLY_FAILOVER_TEXTS = {
  open: 'Yes. If the broker hangs, other brokers take over its partitions within seconds.',
  closed: 'No. If the broker hangs, Quorate waits as Kafka does, because acting sooner could lose messages.',
  pending: 'Not known yet. The nodes are reading their logs to find out whether the producers are idempotent.',
  unknown: 'Not known. The controller that has responded is not the active one, or runs an earlier release.',
} as const;

/** The labels and the sentences that follow the state of a broker that serves and is watched. */
export function earlyFailoverFacts({
  state,
  earlyFailover,
}: BrokerExplanation): readonly (readonly [string, string])[] {
  const verdict = earlyFailover?.state ?? 'unknown';
  if (verdict === 'unused' || state !== 'unfenced') return [];
  const closers = earlyFailover?.closers ?? [];
  return [
    ['Early fail-over', EARLY_FAILOVER_TEXTS[verdict]],
    ...closers.flatMap((one) => [['Why not', closerText(one)] as const, ['To allow it', openingText(one)] as const]),
  ];
}
