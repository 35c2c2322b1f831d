/** The directory of a stopped Kafka controller, in memory. */
import { offset } from '../../../src/base/ids.ts';
import { LOG_DIRECTORY, QUORUM_STATE, segmentPath, snapshotPath } from '../../../src/engine/storage/layout.ts';
import type { KafkaSnapshot } from '../../../src/migration/follower/core/events.ts';
import type { CheckedBatch } from '../../../src/net/kafka/log/checked-batch.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { bytesOf } from './core/kafka-messages.ts';

/** As Kafka 3.9.2 wrote it in a static quorum. */
export const STATIC_STATE: string =
  '{"clusterId":"","leaderId":2,"leaderEpoch":3,"votedId":-1,"appliedOffset":0,' +
  '"currentVoters":[{"voterId":1},{"voterId":2},{"voterId":3}],"data_version":0}';
/** As Kafka 4.4.0 wrote it in a dynamic quorum. */
export const DYNAMIC_STATE =
  '{"leaderId":2,"leaderEpoch":3,"votedId":-1,"votedDirectoryId":"AAAAAAAAAAAAAAAAAAAAAA","data_version":1}';

export function kafkaDisk(
  segments: readonly (readonly CheckedBatch[])[],
  snapshot: KafkaSnapshot | null = null,
  quorumState: string = STATIC_STATE,
): MemoryDisk {
  const disk = new MemoryDisk();
  disk.runSync([{ kind: 'makeDirectory', path: LOG_DIRECTORY }]);
  disk.put(QUORUM_STATE, new TextEncoder().encode(quorumState));
  disk.put(`${LOG_DIRECTORY}/leader-epoch-checkpoint`, new TextEncoder().encode('0\n0\n'));
  if (snapshot !== null) disk.put(snapshotPath(snapshot.id), bytesOf(snapshot.batches));
  for (const batches of segments) {
    const path = segmentPath(offset(batches[0]?.baseOffset ?? 0));
    disk.put(path, bytesOf(batches));
    for (const suffix of ['index', 'timeindex']) disk.put(path.replace(/log$/, suffix), new Uint8Array(8));
  }
  return disk.clone();
}
