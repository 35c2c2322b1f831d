/** The places of a node's files before, during and after a migration between Kafka's controller and Quorate's. */
import { join } from 'node:path';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { type FileTree, flushFolders, LocalFiles } from '../../directories/file-tree.ts';
import { LOG_DIRECTORY, META_PROPERTIES } from '../../engine/storage/layout.ts';
import { BROKER_COPY_FOLDER } from '../follower/kafka-log.ts';

/** The file that this program writes for a broker at each start. */
export const BROKER_PROPERTIES = 'broker.properties';
/** In a controller's directory: the files of Kafka's controller, while Quorate's or a stand-in runs the node. */
export const KAFKA_FOLDER = 'kafka';
/** In a controller's directory: the files of Quorate's controller, while Kafka's runs the node. */
export const QUORATE_FOLDER = 'quorate';
/** In a controller's directory: files that are being written. */
export const STAGING_FOLDER = 'incomplete';
/** Among the kept files of Quorate's controller, if its log was converted: the first epoch that is Kafka's. */
export const HAND_BACK_EPOCH = 'hand-back-epoch';
/** Among the files of a stand-in that a rolling hand-back has made: the first epoch that is Kafka's. */
export const ROLLING_HAND_BACK = 'rolling-hand-back';

export interface NodeLayout {
  readonly files: FileTree;
  /** The directory in which Kafka's controller keeps its metadata. */
  readonly home: string;
  /** The directory of Quorate's controller. On a node without a broker it is `home`. */
  readonly dir: string;
}

/** The files of a node on this machine. `broker` null: it has none. */
export function localLayout({ dir }: { readonly dir: string }, broker: Pick<KafkaBroker, 'dirs'> | null): NodeLayout {
  return { files: new LocalFiles(), home: broker?.dirs[0] ?? dir, dir };
}

/** The log of Kafka's controller, where Kafka looks for it. */
export function kafkaLogOf({ home }: NodeLayout): string {
  return join(home, LOG_DIRECTORY);
}

/** Whether the log of Kafka's controller is in the folder that keeps it. */
export function hasKeptKafkaLog({ files, dir }: NodeLayout): boolean {
  return files.size(join(dir, KAFKA_FOLDER, LOG_DIRECTORY)) !== null;
}

/** Where the controller's directory is during a hand-back. Brokers ignore all folders `__cluster_metadata-…`. */
export function retiredDirOf({ home }: NodeLayout): string {
  return join(home, '__cluster_metadata-2');
}

export function brokerCopyOf({ home }: NodeLayout): string {
  return join(home, BROKER_COPY_FOLDER);
}

export function hasIdentity(files: FileTree, dir: string): boolean {
  return files.size(join(dir, META_PROPERTIES)) !== null;
}

/** A killed process may have left renames that are visible, but not durable. Call this before building on them. */
export function flushLayout(layout: NodeLayout): void {
  const { files, home, dir } = layout;
  const kept = [dir, retiredDirOf(layout)].flatMap((each) => [
    each,
    join(each, KAFKA_FOLDER),
    join(each, STAGING_FOLDER),
  ]);
  flushFolders(files, home, brokerCopyOf(layout), ...kept);
}
