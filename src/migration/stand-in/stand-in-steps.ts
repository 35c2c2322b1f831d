/** What a stand-in does with Kafka's files: it checks them at its start, and converts them at the take-over. */

import { join } from 'node:path';
import { must } from '../../base/assert.ts';
import { stateError } from '../../base/common-errors.ts';
import { type Uuid, ZERO_UUID } from '../../base/uuid.ts';
import type { NodeConfig } from '../../config/config.ts';
import { checkIdentity, inDirectory } from '../../directories/format-node.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { type AdoptionContext, adoptNode, bootstrapFor } from '../adoption/adopt-node.ts';
import { adoptCommand } from '../adoption/kafka-guard.ts';
import { KAFKA_FOLDER, type NodeLayout } from '../adoption/node-layout.ts';
import { isStandIn, keptKafkaDisk, makeStandIn } from '../adoption/stand-in-files.ts';
import { type AdoptedNode, isFetchedFromQuorate, lastEpochOf } from '../kafka-files/kafka-adoption.ts';
import { type KafkaMetadata, readKafkaLog } from '../kafka-files/kafka-metadata.ts';
import { metadataObstacles } from '../verdict.ts';
import { knownVoters } from './configured-voters.ts';

export type StandInNode = AdoptedNode & Pick<NodeConfig, 'clusterId' | 'file'>;

/** The files of Kafka's controller on this node. */
export interface StandInFiles {
  /** The folder that has them. */
  readonly dir: string;
  readonly directoryId: Uuid;
  /** The whole log, including records that may be uncommitted. */
  readonly log: KafkaMetadata;
  /** Why the node takes over without following Kafka, as a clause; null: it stands in. */
  readonly takesOverBecause: string | null;
}

/**
 * Repairs and reads the files at a start. The directory must be locked. Throws if the node must not start.
 * `checkStopped` throws if Kafka runs on this node.
 */
export function openStandInFiles(node: StandInNode, layout: NodeLayout, checkStopped: () => void): StandInFiles {
  if (!isStandIn(layout))
    throw stateError(`another command has changed ${layout.home} meanwhile: start the node again`);
  makeStandIn(layout, checkStopped);
  const dir = join(layout.dir, KAFKA_FOLDER);
  const files = inDirectory(dir, (): StandInFiles => {
    const disk = keptKafkaDisk(layout);
    const log = readForStandIn(disk, layout);
    const { directoryId } = must(loadKafkaIdentity(disk), 'metadata has an identity');
    return { dir, directoryId: directoryId ?? ZERO_UUID, log, takesOverBecause: whyNoStandIn(disk, log, node) };
  });
  checkIdentity(files.log, { ...node, dir });
  // With an obstacle it still votes and relays, because the quorum and its broker need it. It only does not take over.
  if (files.takesOverBecause !== null) refuseTakeOver(files.log, node);
  return files;
}

/** Converts the log at the take-over. It may be called again if it has failed. */
export function convertStandIn(
  node: StandInNode,
  layout: NodeLayout,
  context: Pick<AdoptionContext, 'random' | 'wallMs' | 'committed'>,
): void {
  adoptNode(layout, { ...context, node, check: (found) => refuseTakeOver(found, node), checkStopped: () => {} });
}

function refuseTakeOver(found: KafkaMetadata, node: StandInNode): void {
  const back = `Run \`${adoptCommand(node.file, '--back')}\`, and start Kafka`;
  refuseObstacles(found, node, `This node cannot go on as a stand-in. ${back}. Then`);
}

/** Reads all of Kafka's files that a stand-in and its conversion will read. Throws if one is damaged. */
export function readForStandIn(disk: DiskReader, layout: NodeLayout): KafkaMetadata {
  const found = readKafkaLog(disk, layout.home === layout.dir);
  lastEpochOf(disk, found);
  bootstrapFor(layout, found);
  return found;
}

/** Throws STORAGE_STATE with a line for each obstacle. `todo`: the words before its cure. */
export function refuseObstacles(found: KafkaMetadata, node: AdoptedNode, todo: string): void {
  const controllerIds = [node.nodeId, ...knownVoters(node, found.voters).map(({ id }) => id)];
  const obstacles = metadataObstacles(found, controllerIds);
  if (obstacles.length > 0)
    throw stateError(obstacles.map(({ problem, cure }) => `${problem}. ${todo} ${cure}`).join('\n'));
}

/** Why there is no quorum of Kafka that this node could follow, as a clause; null: there may be one. */
export function whyNoStandIn(disk: DiskReader, found: KafkaMetadata, node: AdoptedNode): string | null {
  if (isFetchedFromQuorate(disk, found)) return 'the other controllers have already taken over';
  const voters = knownVoters(node, found.voters);
  return voters.length === 1 && voters[0]?.id === node.nodeId ? 'it is the only voter' : null;
}
