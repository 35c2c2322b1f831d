/**
 * Moves the cluster to one of Kafka's controllers and back, as an operator would. All controllers stop.
 * `snapshot export` writes the newest metadata for Kafka, `snapshot import` reads the result from Kafka's controller,
 * and `snapshot restore` formats each voter with it. Brokers continue to run, and keep offsets of the old log.
 */

import { baseSnapshotId } from '../../src/engine/storage/base-snapshot.ts';
import { formatDirectory } from '../../src/engine/storage/format.ts';
import { META_PROPERTIES } from '../../src/engine/storage/layout.ts';
import { replayDirectory } from '../../src/engine/storage/replayed-directory.ts';
import { writeForKafka } from '../../src/migration/kafka-files/kafka-controller.ts';
import { readKafkaMetadata } from '../../src/migration/kafka-files/kafka-metadata.ts';
import type { Voter } from '../../src/raft/membership/voters.ts';
import { MemoryDisk } from '../engine/storage/memory-disk.ts';
import { SimDiskPort } from './world/disk.ts';
import { SimProcess } from './world/process.ts';
import type { SimDisk } from './world/sim-disk.ts';
import type { World } from './world/world.ts';

/** Host number of the first new disk. The new disks need their own random numbers. */
const FIRST_NEW_DISK = 401;

/** Leaves all controllers stopped. Returns false if nothing was moved, because a directory is missing or damaged. */
export function migrate(world: World): boolean {
  const { tolerance, oracles, clusterId, copies, timeline } = world;
  const nodes = [...world.nodes.values()];
  if (copies.areAny || nodes.some(({ id }) => tolerance.isDamaged(id) || tolerance.isMisdirected(id))) return false;
  for (const node of nodes) node.kill(null, false);
  const portTo = (disk: SimDisk): SimDiskPort => {
    const operator = new SimProcess(timeline, FIRST_NEW_DISK, 0);
    return new SimDiskPort(timeline, operator, disk);
  };
  const found = nodes.map((node) => ({ node, directory: replayDirectory(portTo(node.disk)) }));
  const { end, state, lastAppendMs, voters } = found
    .map(({ directory }) => directory)
    .reduce((a, b) => ((b.end.epoch - a.end.epoch || b.end.offset - a.end.offset) > 0 ? b : a));
  if (state.features.metadataVersion === 0) return false;

  const kafka = new MemoryDisk();
  const properties = `version=1\ncluster.id=${clusterId}\nnode.id=9\ndirectory.id=${found[0]?.directory.metaProperties.directoryId}\n`;
  const chunks = [new TextEncoder().encode(properties)];
  kafka.runSync([{ kind: 'write', path: META_PROPERTIES, position: 0, chunks }]);
  writeForKafka(kafka, { id: baseSnapshotId(end), state, lastContainedLogTimestampMs: lastAppendMs ?? 0 });
  const left = readKafkaMetadata(kafka);

  const base = { id: baseSnapshotId(left.end), state: left.state, lastContainedLogTimestampMs: left.lastAppendMs };
  const { metadataVersion } = left.state.features;
  const moved = voters.map((voter): Voter => ({ ...voter, endpoints: [world.addresses.of(voter.id)] }));
  for (const { node, directory } of found) {
    const disk = world.newDisk(FIRST_NEW_DISK + node.id);
    const votes = moved.some(({ id }) => id === node.id);
    formatDirectory(portTo(disk), {
      properties: directory.metaProperties,
      bootstrapRecords: [{ kind: 'FeatureLevel', name: 'metadata.version', level: metadataVersion }],
      metadataVersion,
      voters: votes ? moved : null,
      wallMs: 0,
      ...(votes ? { base } : {}),
    });
    node.disk.names.replaceWith(disk.names);
  }
  const voter = nodes.find(({ id }) => moved.some((each) => each.id === id));
  if (voter === undefined) throw new Error('the newest log names no voter');
  oracles.restored(end, base.id, replayDirectory(portTo(voter.disk)).state);
  return true;
}
