/** Checks a broker's copy of the metadata for `doctor`, `log verify` and `storage repair`. The broker may run. */
import { basename, dirname, join, resolve } from 'node:path';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { FOLDER_BESIDE_BROKER } from '../../../config/kafka/kafka-directories.ts';
import { loadKafkaIdentity } from '../../../directories/kafka-identity.ts';
import { LOG_DIRECTORY } from '../../../engine/storage/layout.ts';
import { NodeDisk } from '../../../engine/storage/node-disk.ts';
import { BROKER_COPY_FOLDER } from '../../../migration/follower/kafka-log.ts';
import { copyEnd, logDamage, startDamage } from './copy-files.ts';
import { describeAhead, type Leader } from './copy-verdict.ts';
import { COPY_MANUAL } from './replace-copy.ts';

export interface CopyProblem {
  readonly file: string;
  /** Names the file, what is wrong with it, and what to do. */
  readonly message: string;
}

/** Resolves to null if no leader responds. */
type AskLeader = () => Promise<Leader | null>;

/** The metadata.log.dir with which `quorate server` starts this broker. */
export function copyDirectoryOf({ dirs: [home], hasController }: KafkaBroker): string {
  return hasController ? join(home, BROKER_COPY_FOLDER) : home;
}

/** Checks the copy of the broker beside the controller that has this directory, if there is such a broker. */
export async function verifyCopyBeside(controllerDir: string, askLeader?: AskLeader): Promise<CopyProblem | null> {
  const dir = resolve(controllerDir);
  return basename(dir) === FOLDER_BESIDE_BROKER ? verifyCopy(join(dirname(dir), BROKER_COPY_FOLDER), askLeader) : null;
}

/** null: the copy is sound, or there is none. Only a leader can show another history. Throws if it cannot be read. */
export async function verifyCopy(dir: string, askLeader?: AskLeader): Promise<CopyProblem | null> {
  // A running broker can delete a file between two reads, so a problem or an error counts only if it stays.
  const [first] = await Promise.allSettled([findProblem(dir, askLeader)]);
  return first.status === 'fulfilled' && first.value === null ? null : findProblem(dir, askLeader);
}

async function findProblem(dir: string, askLeader?: AskLeader): Promise<CopyProblem | null> {
  const disk = new NodeDisk(dir);
  const problem = (path: string, what: string, todo: string): CopyProblem => {
    const file = join(dir, path);
    return { file, message: `${file}, in the broker's copy of the metadata, ${what}. ${todo} (${COPY_MANUAL})` };
  };
  const end = await copyEnd(disk);
  const leader = end.offset === 0 ? null : await askLeader?.();
  const isOwnCluster = leader?.clusterId === loadKafkaIdentity(disk)?.clusterId;
  // Kafka's controllers also send records that are not committed yet.
  const ahead = leader && isOwnCluster && !leader.ledByKafka ? describeAhead(end, leader) : null;
  if (ahead !== null) {
    const causes = 'Either this disk comes from another cluster, or the controllers have lost records';
    const todo = `${causes}. Keep the files, and stop this node until you know which`;
    return problem(end.path, `has records that the controllers lack: ${ahead}`, todo);
  }
  const atStart = await startDamage(disk);
  if (atStart !== null) {
    const todo =
      'Start or restart the node while the controllers have a leader: it then replaces the copy, or says why not';
    return problem(atStart.path, `is damaged: ${atStart.what}`, todo);
  }
  const inLog = logDamage(disk);
  const todo = `If the controllers have lost nothing, stop the node, move ${join(dir, LOG_DIRECTORY)} out of the broker's directories, and start it`;
  return inLog && problem(inLog.path, `is damaged: ${inLog.what}`, todo);
}
