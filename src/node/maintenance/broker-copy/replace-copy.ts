/**
 * Sets a broker's damaged copy of the metadata aside before the broker starts, so that it fetches a new one.
 *
 * Invariants:
 * 1. Nothing is deleted. The copy moves in one rename, so after a kill it is whole in one of the two places.
 * 2. A broker does not start on a damaged copy. With a part of a snapshot, it would give up the other partitions.
 * 3. A sound copy stays, whatever its position. The active controller decides about it when the broker fetches.
 * 4. A copy that this process has found ahead of the leader also stays when the leader's log has grown past it.
 */

import { join } from 'node:path';
import { messageOf } from '../../../base/error.ts';
import type { Log } from '../../../base/log.ts';
import type { Admin } from '../../../client/admin.ts';
import { orWhy } from '../../../client/health/survey.ts';
import { readAllTopics } from '../../../client/partitions/read-topics.ts';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { brokerHolder } from '../../../directories/broker-directories.ts';
import { exists, type FileTree, makeFolder, move } from '../../../directories/file-tree.ts';
import { loadKafkaIdentity } from '../../../directories/kafka-identity.ts';
import { LOG_DIRECTORY } from '../../../engine/storage/layout.ts';
import { subReader } from '../../../engine/storage/sub-disk.ts';
import { storedReplicas } from '../backup/local-broker.ts';
import { copyEnd, startDamage } from './copy-files.ts';
import { describeAhead, whyCopyMustStay } from './copy-verdict.ts';

/** In the broker's first directory. Kafka fails at a folder there unless it is named like a partition. */
const ASIDE_FOLDER = '__cluster_metadata-4';

export const COPY_MANUAL = `docs/disaster.md, "A broker's copy of the metadata is damaged"`;

export interface ReplaceCopyOptions {
  readonly broker: KafkaBroker;
  /** The broker's metadata.log.dir. */
  readonly dir: string;
  readonly files: FileTree;
  openAdmin(): Promise<Pick<Admin, 'execute' | 'describeQuorum' | 'close'>>;
  /** What earlier attempts have found, by the end offset of the copy (invariant 4). */
  readonly foundAhead: Map<number, string>;
  readonly log: Log;
}

/** Returns why the broker must not start, and what to do; null: it may start. Throws if the copy cannot be moved. */
export async function replaceDamagedCopy(options: ReplaceCopyOptions): Promise<string | null> {
  const { broker, dir, files, log } = options;
  const damage = await startDamage(subReader(files, dir)).catch((thrown: unknown) => {
    // Kafka may still be able to use the files, and otherwise reports the error itself.
    log('warn', 'kafka-broker-copy-unchecked', { error: messageOf(thrown) });
    return null;
  });
  if (damage === null) return null;
  const [copy, file] = [join(dir, LOG_DIRECTORY), join(dir, damage.path)];
  const obstacle = await findObstacle(options);
  if (obstacle !== null) {
    const what = `${file} is damaged (${damage.what}), and this copy of the metadata is not replaced, because ${obstacle}`;
    return `${what}. If the controllers have lost nothing, move ${copy} out of the broker's directories (${COPY_MANUAL})`;
  }
  const aside = join(broker.dirs[0], ASIDE_FOLDER);
  let number = 1;
  while (exists(files, join(aside, `damaged-${number}`))) number++;
  const movedTo = join(aside, `damaged-${number}`);
  makeFolder(files, aside);
  move(files, copy, movedTo);
  log('warn', 'kafka-broker-copy-replaced', { file, problem: damage.what, movedTo });
  return null;
}

async function findObstacle({ broker, dir, files, openAdmin, foundAhead }: ReplaceCopyOptions): Promise<string | null> {
  const disk = subReader(files, dir);
  const own = {
    brokerId: broker.nodeId,
    clusterId: loadKafkaIdentity(disk)?.clusterId ?? null,
    end: await copyEnd(disk),
    replicas: [...storedReplicas(broker)],
  };
  const earlier = foundAhead.get(own.end.offset);
  if (earlier !== undefined) return earlier;
  const found = await orWhy(async () => {
    const admin = await openAdmin();
    try {
      const { topics } = await readAllTopics(admin, { kind: 'DescribeTopics', topics: null, brokerId: broker.nodeId });
      return { topics, leader: await admin.describeQuorum() };
    } finally {
      await admin.close();
    }
  });
  if (typeof found === 'string') return `no leader of the controllers could be asked (${found})`;
  // Kafka's controllers also send records that are not committed yet.
  const isProof = found.leader.clusterId === own.clusterId && !found.leader.ledByKafka;
  const ahead = isProof ? describeAhead(own.end, found.leader) : null;
  if (ahead !== null) foundAhead.set(own.end.offset, ahead);
  const holder = brokerHolder(broker);
  return holder === null ? whyCopyMustStay(own, found.leader, found.topics) : `process ${holder.pid} uses it`;
}
