/** Reads which directories and logs a node has now, and which directories it had at its last start. */
import { join } from 'node:path';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { FOLDER_BESIDE_BROKER } from '../../config/kafka/kafka-directories.ts';
import { readBrokerDirectories } from '../../directories/broker-directories.ts';
import { isFormatted } from '../../directories/format-node.ts';
import { localLayout } from '../../migration/adoption/node-layout.ts';
import { isStandIn } from '../../migration/adoption/stand-in-files.ts';
import { readNotes } from './directory-note.ts';
import { nextNote, type PresentDirectory, type Stock } from './gone-directories.ts';
import { type ListedFolder, listFolders } from './log-folders.ts';

export interface ReadStock extends Stock {
  /** null: no directory is formatted. */
  readonly clusterId: string | null;
  readonly folders: readonly ListedFolder[];
}

/** Throws for directories that Kafka rejects, like `readBrokerDirectories`. */
export async function readStock(broker: KafkaBroker): Promise<ReadStock> {
  const directories = readBrokerDirectories(broker, null);
  const present: PresentDirectory[] = [];
  let folders: readonly ListedFolder[] = [];
  for (const found of directories) {
    const listed = found.kind === 'formatted' ? await listFolders(found.dir) : [];
    const id = found.kind === 'formatted' && listed !== null ? found.identity.directoryId : null;
    present.push({ path: found.dir, kind: listed === null ? 'failed' : found.kind, id });
    folders = folders.concat(listed ?? []);
  }
  const dir = join(broker.dirs[0], FOLDER_BESIDE_BROKER);
  return {
    present,
    noted: await readNotes(present.flatMap(({ path, kind }) => (kind === 'formatted' ? path : []))),
    ...partitionsIn(folders),
    lacksVoterLog: broker.hasController && !isFormatted(dir) && !isStandIn(localLayout({ dir }, broker)),
    clusterId: directories.find((found) => found.kind === 'formatted')?.identity.clusterId ?? null,
    folders,
  };
}

/** The stock of the next start, if these directories are taken out of the configuration. */
export function stockWithout(stock: ReadStock, paths: readonly string[], hasController: boolean): ReadStock {
  const folders = stock.folders.filter(({ dir }) => !paths.includes(dir));
  const leaving = nextNote(stock, hasController).filter(({ path }) => paths.includes(path));
  return {
    ...stock,
    present: stock.present.filter(({ path }) => !paths.includes(path)),
    noted: [...stock.noted, ...leaving],
    ...partitionsIn(folders),
    lacksVoterLog: stock.lacksVoterLog || leaving.some(({ hasVoterLog }) => hasVoterLog),
    folders,
  };
}

function partitionsIn(folders: readonly ListedFolder[]): Pick<Stock, 'logs' | 'copies'> {
  const namesOf = (areCopies: boolean): ReadonlySet<string> =>
    new Set(folders.flatMap(({ name, isCopy }) => (isCopy === areCopies ? name : [])));
  return { logs: namesOf(false), copies: namesOf(true) };
}
