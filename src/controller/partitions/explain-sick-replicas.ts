/** Adds the sick brokers of a partition to its explanation. Its metadata can look healthy while clients are stuck. */
import type { PartitionRecord } from '../../metadata/records.ts';
import type { Explanation } from '../../schema/commands/explanations.ts';
import { hasSymptom, sicknessText } from '../../schema/sickness-text.ts';
import type { QueryContext } from '../context.ts';

export function withSickReplicas<State extends string>(
  explanation: Explanation<State>,
  { sickness }: Pick<QueryContext, 'sickness'>,
  { replicas, leader }: PartitionRecord,
): Explanation<State> {
  const stories = replicas.flatMap((brokerId) => {
    const story = sickness.of(brokerId);
    return story === null ? [] : [{ brokerId, story }];
  });
  if (stories.length === 0) return explanation;
  const reasons = stories.map(({ brokerId, story }) => `Broker ${brokerId} ${sicknessText(story)}.`);
  const warning = hasSymptom(sickness.of(leader)) ? ' But its leader is sick, so clients may be stuck.' : '';
  return {
    ...explanation,
    summary: `${explanation.summary}${warning}`,
    reason: [...reasons, explanation.reason ?? ''].join(' ').trim(),
    remedy: [explanation.remedy ?? '', ...stories.map(({ story }) => story.remedy)].join(' ').trim(),
  };
}
