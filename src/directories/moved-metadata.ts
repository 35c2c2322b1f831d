/**
 * Finds a node's metadata where its configuration does not expect it. Kafka has such a guard, but it looks only for
 * `__cluster_metadata-0`. Without one the node would begin an empty cluster, and its broker would set all partitions
 * aside.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { stateError } from '../base/common-errors.ts';
import { FOLDER_BESIDE_BROKER, isSamePath } from '../config/kafka/kafka-directories.ts';
import type { NamedDirectories } from '../config/kafka/named-directories.ts';
import { META_PROPERTIES } from '../engine/storage/layout.ts';
import { metadataFolders } from './broker-folders.ts';

/** Throws STORAGE_STATE. `controllerDir` null: the node has only a broker. */
export function refuseMovedMetadata([home, ...others]: NamedDirectories, controllerDir: string | null): void {
  const beside = join(home, FOLDER_BESIDE_BROKER);
  if (controllerDir === home && existsSync(join(beside, META_PROPERTIES))) {
    const what = `this node's metadata is in ${beside}, because the node had a broker`;
    throw stateError(
      `${what}. Set process.roles=broker,controller again. \`quorate controller\` then runs it without its broker`,
    );
  }
  const other = others.find((dir) => metadataFolders(dir).length > 0 && !isSamePath(dir, home));
  if (other === undefined) return;
  if (metadataFolders(home).length > 0) {
    const todo = 'Move the folders __cluster_metadata-* that your cluster does not use out of these directories';
    throw stateError(
      `both ${home} and ${other} have metadata. ${todo} (docs/directories.md, "Metadata in two directories")`,
    );
  }
  const what = `this node's metadata is in ${other}, but the configuration expects it in ${home}`;
  throw stateError(
    `${what}. Has metadata.log.dir or the first of log.dirs changed? Undo that, or set metadata.log.dir=${other}`,
  );
}
