/**
 * Distinguishes a new disk from one that is not mounted. Both are an empty directory. After a format, the broker would
 * lead the partitions of the missing disk with empty logs.
 */
import { caught, QuorateError } from '../../../base/error.ts';
import { diskObjections } from '../../../client/disks/disk-objections.ts';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { goneDirectories, type Placement } from '../../disks/gone-directories.ts';
import { ownPlacement } from '../../disks/read-placement.ts';
import { type ReadStock, readStock } from '../../disks/read-stock.ts';

export const MOUNT_IT: string =
  'Is its disk mounted, and its path right? If the disk is lost for good, see docs/directories.md, "An empty directory"';

/**
 * What a format of the empty directories may lose according to the node's own metadata, as a clause; null: nothing.
 * Throws like `readBrokerDirectories`.
 */
export async function lossByFormat(broker: KafkaBroker): Promise<string | null> {
  const stock = await readStock(broker);
  const empty = emptyDirs(stock);
  if (empty.length === 0) return null;
  const own = caught(() => ownPlacement(broker));
  if (own === null || own instanceof QuorateError) return blindFormatLoss(stock, broker.dirs, () => own);
  const gone = goneDirectories(stock, own);
  const facts = { brokerId: broker.nodeId, logDirs: broker.dirs, gone, hasChanged: true };
  const loss = diskObjections({ ...facts, cordon: null, retentionConfigs: [], accepted: [] }).find(
    (one) => one.refuses,
  );
  return loss === undefined ? null : `${emptyText(empty)}, so ${loss.what}`;
}

/** The same for a node that has no metadata to say what was there. `logDirs`: those that may have had partitions. */
export function blindFormatLoss(
  stock: ReadStock,
  logDirs: readonly string[],
  readOwn: () => Placement | QuorateError | null,
): string | null {
  const empty = emptyDirs(stock);
  if (!empty.some((dir) => logDirs.includes(dir))) return null;
  const own = readOwn();
  if (own instanceof QuorateError)
    return `${emptyText(empty)}, and the metadata that says what was there cannot be read (${own.message})`;
  const used = own === null ? stock.folders[0] : undefined;
  return used === undefined ? null : `${emptyText(empty)}, but this node has run before: ${used.dir} has partitions`;
}

export function emptyText(dirs: readonly string[]): string {
  return `${dirs.join(' and ')} ${dirs.length === 1 ? 'is' : 'are'} empty or missing`;
}

function emptyDirs({ present }: ReadStock): readonly string[] {
  return present.flatMap(({ path, kind }) => (kind === 'empty' ? path : []));
}
