/** Says which brokers would not fail over early, and why. That is as on Kafka, so it is no finding. */
import { closerText, openingText } from '../../../base/brokers/gate-texts.ts';
import { EARLY_FAILOVER_TEXTS } from '../../../client/early-failover/early-failover-text.ts';
import { type ClusterFacts, groupedBy, listed } from './cluster-facts.ts';

/** In a large cluster, each broker may have other topics. */
const MAX_CAUSES = 3;

export function earlyFailoverNotes({ explanations }: Pick<ClusterFacts, 'explanations'>): readonly string[] {
  const noted = explanations.flatMap(({ brokerId, earlyFailover }) => {
    const verdict = earlyFailover?.state ?? ('unknown' as const);
    return verdict === 'unused' || verdict === 'open' ? [] : { brokerId, verdict };
  });
  const causes = explanations.flatMap(({ brokerId, earlyFailover }) =>
    (earlyFailover?.closers ?? []).map((closing) => ({ brokerId, closing })),
  );
  return [
    ...groupedBy(noted, ({ verdict }) => verdict).map(
      (group) => `early fail-over of ${brokersIn(group)}: ${EARLY_FAILOVER_TEXTS[group[0].verdict]}`,
    ),
    ...groupedBy(causes, ({ closing }) => closing.closer).flatMap((ofCloser) => {
      const groups = groupedBy(ofCloser, ({ closing }) => closerText(closing));
      const others = groups.slice(MAX_CAUSES).flat();
      return [
        ...groups
          .slice(0, MAX_CAUSES)
          .map((group) => `why not at ${brokersIn(group)}: ${closerText(group[0].closing)}`),
        ...(others.length === 0 ? [] : [`for the topics of ${brokersIn(others)}, see quorate brokers explain ID`]),
        `to allow it: ${openingText(ofCloser[0].closing)}`,
      ];
    }),
  ];
}

function brokersIn(group: readonly { readonly brokerId: number }[]): string {
  const ids = group.map(({ brokerId }) => brokerId);
  return listed('broker', ids);
}
