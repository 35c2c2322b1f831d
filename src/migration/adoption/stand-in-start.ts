/** What a node needs to start as a stand-in: the checks of Kafka's files, and their conversion at the take-over. */

import { join } from 'node:path';
import { must } from '../../base/assert.ts';
import { stateError } from '../../base/common-errors.ts';
import type { Host } from '../../base/host.ts';
import { ZERO_UUID } from '../../base/uuid.ts';
import type { NodeConfig } from '../../config/config.ts';
import { checkIdentity, checkNotHeld, inDirectory } from '../../directories/format-node.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import { javaHolderOf } from '../../engine/storage/directory-lock.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { type AdoptedNode, isFetchedFromQuorate, lastEpochOf } from '../kafka-files/kafka-adoption.ts';
import { type KafkaMetadata, readKafkaLog } from '../kafka-files/kafka-metadata.ts';
import { knownVoters } from '../stand-in/configured-voters.ts';
import type { StandInFiles, StandInOptions } from '../stand-in/start-stand-in.ts';
import { metadataObstacles } from '../verdict.ts';
import { adoptNode, bootstrapFor } from './adopt-node.ts';
import { adoptCommand } from './kafka-guard.ts';
import { KAFKA_FOLDER, type NodeLayout } from './node-layout.ts';
import { isStandIn, makeStandIn } from './stand-in-files.ts';

export type StandInSteps = Pick<StandInOptions, 'hasBroker' | 'openFiles' | 'convert'>;

export function standInSteps(io: Pick<Host, 'random' | 'wallMs'>, node: NodeConfig, layout: NodeLayout): StandInSteps {
  const todo = `This node cannot go on as a stand-in. Run \`${adoptCommand(node.file, '--back')}\`, and start Kafka. Then`;
  const check = (found: KafkaMetadata): void => refuseObstacles(found, node, todo);
  return {
    hasBroker: layout.home !== layout.dir,
    openFiles: () => openFiles(node, layout, check),
    convert: (committed) =>
      adoptNode(layout, { node, random: io.random, wallMs: io.wallMs(), committed, check, checkStopped: () => {} }),
  };
}

function openFiles(node: NodeConfig, layout: NodeLayout, check: (found: KafkaMetadata) => void): StandInFiles {
  const { home, dir } = layout;
  if (!isStandIn(layout)) throw stateError(`another command has changed ${home} meanwhile: start the node again`);
  makeStandIn(layout, () => checkNotHeld(home, javaHolderOf(home), 'stop Kafka on this node first'));
  const kept = join(dir, KAFKA_FOLDER);
  const { found, directoryId, takesOverBecause } = inDirectory(kept, (disk) => {
    const found = readForStandIn(disk, layout);
    const { directoryId } = must(loadKafkaIdentity(disk), 'metadata has an identity');
    return { found, directoryId, takesOverBecause: whyNoStandIn(disk, found, node) };
  });
  checkIdentity(found, { ...node, dir: kept });
  // With an obstacle it still votes and relays, because the quorum and its broker need it. It only does not take over.
  if (takesOverBecause !== null) check(found);
  const identity = { clusterId: found.clusterId, directoryId: directoryId ?? ZERO_UUID };
  return { ...identity, disk: new NodeDisk(kept), log: found, takesOverBecause };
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
