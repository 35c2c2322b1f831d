/** Reads the voters from the files of a node that may be running, for the time in which no leader names them. */
import { join } from 'node:path';
import { replayDirectory } from '../../engine/storage/replayed-directory.ts';
import { subDisk, subReader } from '../../engine/storage/sub-disk.ts';
import type { Voter } from '../../raft/membership/voters.ts';
import { readBesideKafka } from '../follower/kafka-log.ts';
import { isFetchedFromQuorate } from '../kafka-files/kafka-adoption.ts';
import { readKafkaLog } from '../kafka-files/kafka-metadata.ts';
import { hasQuorateController } from './adopt-node.ts';
import { hasIdentity, hasKeptKafkaLog, KAFKA_FOLDER, type NodeLayout } from './node-layout.ts';

/** null: the files name none. It writes nothing. Throws QuorateError if the files cannot be read. */
export function storedVoters(layout: NodeLayout): readonly Voter[] | null {
  const { files, home, dir } = layout;
  if (hasQuorateController(layout)) return readBesideKafka(() => replayDirectory(subDisk(files, dir))).voters;
  const source = hasKeptKafkaLog(layout) ? join(dir, KAFKA_FOLDER) : home;
  if (!hasIdentity(files, source)) return null;
  return readBesideKafka(() => {
    const disk = subReader(files, source);
    const found = readKafkaLog(disk, true);
    // A copy of Quorate's log names this node by another id.
    return isFetchedFromQuorate(disk, found) ? null : found.voters;
  });
}
