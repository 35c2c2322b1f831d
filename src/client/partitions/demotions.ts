/** Finds the brokers of a demotion or promotion, and says how far their leaders have moved. */

import { usageError } from '../../base/common-errors.ts';
import { QuorateError, succeeded } from '../../base/error.ts';
import { DEMOTIONS, QUORATE_VERSION } from '../../metadata/features.ts';
import type { DescribeLeadershipsReply } from '../../schema/commands/commands.ts';
import type { Admin } from '../admin.ts';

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
