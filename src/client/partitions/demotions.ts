/** Finds the brokers of a demotion or promotion, and says how far their leaders have moved. */

import { usageError } from '../../base/common-errors.ts';
import { QuorateError, succeeded } from '../../base/error.ts';
import { counted } from '../../base/text/sentences.ts';
import { DEMOTIONS, QUORATE_VERSION } from '../../metadata/features.ts';
import type { DescribeLeadershipsReply, KeptCause } from '../../schema/commands/commands.ts';
import { hasSymptom, sicknessText } from '../../schema/sickness-text.ts';
import type { HealthAdmin } from '../health/health-admin.ts';

type Admin = Pick<HealthAdmin, 'execute'>;

export const RAISES_LEVEL =
  'The first demotion raises quorate.version, so earlier releases can no longer run this cluster';
const CAUSES: Readonly<Record<KeptCause, string>> = {
  ONLY_REPLICA: 'there is no other replica',
  NO_OTHER_IN_SYNC: 'no other replica is in sync',
  OTHERS_DEMOTED: 'the other in-sync replicas are demoted or sidelined',
};

const EFFECTS = {
  demote: {
    sidelined: 'It takes over no partitions.',
    reported: 'It may take over partitions, unless you demote it too.',
  },
  promote: {
    sidelined: 'It leads again once no node sees the symptom.',
    reported: 'Its partitions return to it anyway.',
  },
} as const;

/** The named brokers and those of the rack, in ascending order. */
export async function brokersOf(admin: Admin, named: readonly number[], rack: string | null): Promise<number[]> {
  const ofRack = rack === null ? [] : await brokersOfRack(admin, rack);
  return [...new Set([...named, ...ofRack])].sort((a, b) => a - b);
}

async function brokersOfRack(admin: Admin, rack: string): Promise<number[]> {
  const brokers = (await admin.execute({ kind: 'DescribeBrokers', brokerIds: null })).brokers.map(succeeded);
  const found = brokers.filter((broker) => broker.rack === rack).map(({ brokerId }) => brokerId);
  if (found.length > 0) return found;
  const racks = [...new Set(brokers.flatMap((broker) => broker.rack ?? []))].sort();
  const known = racks.length === 0 ? 'no broker has a rack' : `the racks are ${racks.join(', ')}`;
  throw usageError(`no broker is in rack '${rack}'; ${known}`);
}

/** Fails with `UNSUPPORTED_VERSION` if the active controller is of a release that does not know demotions. */
export async function rejectIfDemotionUnknown(admin: Admin): Promise<void> {
  const { features } = await admin.execute({ kind: 'DescribeFeatures' });
  if (features.some(({ name, maxVersion }) => name === QUORATE_VERSION && maxVersion >= DEMOTIONS)) return;
  const wayOut = 'upgrade all controllers first. A broker that is stopped with SIGTERM hands over its partitions too';
  throw new QuorateError('UNSUPPORTED_VERSION', `the active controller's release cannot demote brokers; ${wayOut}`);
}

export function leadershipsOf(admin: Admin, brokerIds: readonly number[]): Promise<DescribeLeadershipsReply> {
  return admin.execute({ kind: 'DescribeLeaderships', brokerIds });
}

/** Says which partitions keep their leader, and why. */
export function keptLines({ keptPartitions, topics }: DescribeLeadershipsReply): readonly string[] {
  if (keptPartitions === 0) return [];
  return [
    `No other broker can lead ${counted(keptPartitions, 'partition')} now:`,
    ...topics.map(({ name, cause, count, examples }) => {
      const more = count > examples.length ? ` and ${count - examples.length} more` : '';
      return `  topic ${name}, ${count === 1 ? 'partition' : 'partitions'} ${examples.join(', ')}${more}: ${CAUSES[cause]}`;
    }),
  ];
}

/** What sick brokers mean for a demotion or promotion of these brokers, in complete sentences. */
export async function sicknessWarnings(
  admin: Admin,
  change: 'demote' | 'promote',
  brokerIds: readonly number[],
): Promise<readonly string[]> {
  const brokers = (await admin.execute({ kind: 'DescribeBrokers', brokerIds: null })).brokers.map(succeeded);
  return brokers.flatMap(({ brokerId, sickness }) => {
    const isConcerned = brokerIds.includes(brokerId) === (change === 'promote');
    if (sickness === undefined || !hasSymptom(sickness) || !isConcerned) return [];
    const isSidelined = sickness.stage === 'SIDELINED';
    const effect = EFFECTS[change][isSidelined ? 'sidelined' : 'reported'];
    return [`Broker ${brokerId} ${sicknessText(sickness)}. ${effect} See: quorate brokers explain ${brokerId}`];
  });
}
