/** The files of three nodes that are broker and controller in one. */
import { join } from 'node:path';
import type { Random } from '../../../src/base/random.ts';
import { makeFolder } from '../../../src/directories/file-tree.ts';
import { replaceFileOps } from '../../../src/engine/storage/atomic-file.ts';
import type { Disk } from '../../../src/engine/storage/disk.ts';
import { LOG_DIRECTORY, META_PROPERTIES } from '../../../src/engine/storage/layout.ts';
import { kafkaMetaProperties } from '../../../src/engine/storage/meta-properties.ts';
import { subDisk } from '../../../src/engine/storage/sub-disk.ts';
import { KAFKA_FOLDER, type NodeLayout, QUORATE_FOLDER } from '../../../src/migration/adoption/node-layout.ts';
import { named } from '../../controller/requests.ts';
import { CLUSTER_ID } from '../../controller/world.ts';
import { MemoryFiles } from '../../migration/adoption/memory-files.ts';
import { writeKafkaFiles } from '../../migration/kafka-files/kafka-log-files.ts';
import { chance, shuffled } from '../world/random-streams.ts';

export const NODE_IDS: readonly number[] = [1, 2, 3];
const FOLDERS: readonly string[] = [KAFKA_FOLDER, QUORATE_FOLDER, LOG_DIRECTORY];

export interface Node extends NodeLayout {
  readonly id: number;
  /** The directories of the two controllers. */
  readonly kafka: Disk;
  readonly quorate: Disk;
}

/** A node that is formatted for Kafka, with an empty log. */
export function newNode(id: number): Node {
  const [files, home, dir] = [new MemoryFiles(), '/home', '/home/__cluster_metadata-1'];
  makeFolder(files, home);
  const kafka = subDisk(files, home);
  writeKafkaFiles(kafka, id, []);
  const properties = { clusterId: CLUSTER_ID, nodeId: id, directoryId: named(`directory of ${id}`) };
  kafka.runSync(replaceFileOps(META_PROPERTIES, kafkaMetaProperties(properties)));
  return { id, files, home, dir, kafka, quorate: subDisk(files, dir) };
}

/** Two nodes, or all three, in random order. */
export function pickMajority(nodes: readonly Node[], random: Random): readonly Node[] {
  return shuffled(random, nodes).slice(0, chance(random, 0.3) ? 3 : 2);
}

/** Replaces the files in a folder of `to` by those of `from`. Folders within it stay as they are. */
export function copyFiles(from: Disk, to: Disk, folder: string): void {
  const pathsIn = (disk: Disk): string[] =>
    disk.list(folder).flatMap((name) => (FOLDERS.includes(name) ? [] : [join(folder, name)]));
  to.runSync([{ kind: 'makeDirectory', path: folder }]);
  for (const path of pathsIn(to)) to.runSync([{ kind: 'remove', path }]);
  for (const path of pathsIn(from)) to.runSync(replaceFileOps(path, from.readSync(path, 0, from.size(path) ?? 0)));
}
