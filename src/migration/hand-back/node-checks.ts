/** Checks whether a node can take part in a rolling hand-back. */
import { statfsSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError } from '../../base/error.ts';
import { LOG_DIRECTORY } from '../../engine/storage/layout.ts';
import type { HandBackRequest } from '../../schema/hand-back.ts';
import { hasStaticVoters, type Target } from '../adoption/adopted-target.ts';

/** Kafka's format is larger than Quorate's, and the broker goes on writing. */
const SPACE_FACTOR = 4;

/** Throws INCONSISTENT_CLUSTER_ID. */
export function checkCluster(ownId: string, { clusterId }: HandBackRequest): void {
  if (clusterId === ownId) return;
  const what = `it belongs to cluster ${ownId}, and not to ${clusterId}`;
  throw new QuorateError('INCONSISTENT_CLUSTER_ID', `${what}: check the addresses of the controllers`);
}

/** Throws if the node's log could not be converted, or Kafka could not elect a leader with its file. */
export function checkConvertible(target: Target, voterIds: readonly number[]): void {
  const { node, layout } = target;
  const sorted = (ids: readonly number[]): string => [...ids].sort((a, b) => a - b).join(', ');
  const inFile = sorted(node.controllers.map(({ id }) => id));
  if (hasStaticVoters(target) && inFile !== sorted(voterIds)) {
    const what = `its controller.quorum.voters names ${inFile}, but the voters are ${sorted(voterIds)}`;
    throw new QuorateError('INVALID_CONFIG', `${what}: correct its file, and restart it`);
  }
  const { files, dir } = layout;
  const log = join(dir, LOG_DIRECTORY);
  // Without a broker, Quorate's log is copied too.
  const factor = SPACE_FACTOR + (layout.home === dir ? 1 : 0);
  const neededBytes = factor * files.list(log).reduce((sum, name) => sum + (files.size(join(log, name)) ?? 0), 0);
  const { bavail, bsize } = statfsSync(dir);
  if (bavail * bsize < neededBytes)
    throw new QuorateError('NO_SPACE', `its log needs ${neededBytes} free bytes in ${dir}: make room there`);
}
