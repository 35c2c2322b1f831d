/** Says how much space a broker has, in descriptions and explanations. */
import { isNearlyFull } from '../../base/disk-reserve.ts';
import { sentence } from '../../base/text/sentences.ts';
import { type BrokerRegistration, brokerKindOf } from '../../metadata/brokers.ts';
import type { DiskSpace } from '../../schema/commands/disk-space.ts';
import type { BrokerExplanation } from '../../schema/commands/explanations.ts';
import { otherDiskRemedy, SPACE_REMEDY, spaceWarning } from '../../schema/disk-space-text.ts';
import { reserveOf } from '../configs/disk-reserve.ts';
import type { QueryContext } from '../context.ts';
import type { SpaceStatus } from '../operations-view.ts';

const NOT_ACTIVE: SpaceStatus = { kind: 'unknown', reason: 'only the active controller asks for it' };

/** null: this controller never asks such a broker. */
export function describeSpace(context: QueryContext, broker: BrokerRegistration): DiskSpace | null {
  if (!context.options.requestsDisks || brokerKindOf(broker) !== 'kafka') return null;
  const reservePercent = reserveOf(context);
  const status = context.isActive ? context.space.statusOf(broker, context.now.monotonicMs) : NOT_ACTIVE;
  if (status.kind !== 'known')
    return { directories: [], reservePercent, problem: status.reason, requestFailed: status.kind === 'failed' };
  const directories = status.directories.map((directory) => {
    const { path, totalBytes, freeBytes, msUntilFull, isCordoned, deadCopies } = directory;
    return {
      path,
      totalBytes,
      freeBytes,
      isNearlyFull: isNearlyFull(directory, reservePercent),
      msUntilFull,
      ...(isCordoned && { isCordoned }),
      ...(deadCopies && { deadCopies }),
    };
  });
  return { directories, reservePercent, problem: null, requestFailed: false };
}

/** Adds to the explanation of a broker that it is running out of space, if it is. */
export function withSpaceWarning(
  context: QueryContext,
  broker: BrokerRegistration,
  explanation: BrokerExplanation,
): BrokerExplanation {
  const space = describeSpace(context, broker);
  const warning = space === null ? null : spaceWarning(space);
  if (space === null || warning === null) return explanation;
  const after = (first: string | null, text: string): string => `${first ?? ''} ${sentence(text)}`.trim();
  const { reason, remedy } = explanation;
  return {
    ...explanation,
    reason: after(reason, `it ${warning}`),
    remedy: after(remedy, otherDiskRemedy(broker.brokerId, space) ?? SPACE_REMEDY),
  };
}
