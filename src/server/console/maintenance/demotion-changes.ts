/** The changes that demote and promote a broker. The leaders move afterwards, and the broker's page shows that. */
import { counted } from '../../../base/text/sentences.ts';
import {
  keptLines,
  leadershipsOf,
  RAISES_LEVEL,
  rejectIfDemotionUnknown,
  sicknessWarnings,
} from '../../../client/partitions/demotions.ts';
import type { ChangeResult } from '../api.ts';
import type { Change, ChangeContext } from '../change-context.ts';

const MAX_KEPT_LINES = 10;

export async function demote(
  { brokerId, reason, dryRun }: Change<'demote'>,
  context: ChangeContext,
): Promise<ChangeResult> {
  const brokerIds = [brokerId];
  await rejectIfDemotionUnknown(context);
  const found = await leadershipsOf(context, brokerIds);
  const warnings = await sicknessWarnings(context, 'demote', brokerIds);
  const request = { kind: 'DemoteBrokers', brokerIds, reason, force: false, validateOnly: dryRun } as const;
  const { raisesQuorateVersion } = await context.execute(request);
  const [heading, ...kept] = keptLines(found).map((line) => line.trim());
  const more = kept.length > MAX_KEPT_LINES ? '; and more' : '';
  const sentences = [
    `Broker ${brokerId} ${dryRun ? 'will be' : 'is'} demoted.`,
    `${counted(found.movablePartitions, 'partition')} will get another leader.`,
    ...(heading === undefined ? [] : [`${heading} ${kept.slice(0, MAX_KEPT_LINES).join('; ')}${more}.`]),
    ...warnings,
    ...(dryRun && raisesQuorateVersion ? [`${RAISES_LEVEL}.`] : []),
  ];
  return {
    command: context.line('brokers', 'demote', String(brokerId), ...(reason === '' ? [] : ['--reason', reason])),
    message: sentences.join(' '),
  };
}

export async function promote({ brokerId, dryRun }: Change<'promote'>, context: ChangeContext): Promise<ChangeResult> {
  const brokerIds = [brokerId];
  await rejectIfDemotionUnknown(context);
  const { returnablePartitions, laggingPartitions } = await leadershipsOf(context, brokerIds);
  const warnings = await sicknessWarnings(context, 'promote', brokerIds);
  await context.execute({ kind: 'PromoteBrokers', brokerIds, validateOnly: dryRun });
  const sentences = [
    `Broker ${brokerId} ${dryRun ? 'will be' : 'is'} promoted.`,
    `${counted(returnablePartitions, 'partition')} will return to it.`,
    ...(laggingPartitions === 0 ? [] : [`It cannot lead ${counted(laggingPartitions, 'partition')} yet.`]),
    ...warnings,
  ];
  return { command: context.line('brokers', 'promote', String(brokerId)), message: sentences.join(' ') };
}
