/** Lists the folders in a broker's directories by what they hold. */
import { caught, QuorateError } from '../base/error.ts';
import { NodeDisk } from '../engine/storage/node-disk.ts';

/** Kafka's log, and the folders that Quorate has beside it. */
const METADATA_FOLDER = /^__cluster_metadata-\d$/;

export function metadataFolders(dir: string): readonly string[] {
  return namesIn(dir).filter((name) => METADATA_FOLDER.test(name));
}

/** The partitions that have a folder, such as `orders-0`. */
export function storedPartitions(dir: string): readonly string[] {
  return namesIn(dir).filter(
    (name) => /^.+-\d+$/.test(name) && !METADATA_FOLDER.test(name) && namesIn(`${dir}/${name}`).length > 0,
  );
}

/** A directory that cannot be listed counts as empty. `readBrokerDirectories` reports it as failed. */
function namesIn(dir: string): readonly string[] {
  const names = caught(() => new NodeDisk(dir).list(''));
  return names instanceof QuorateError ? [] : names;
}
