/** Lists and renames the folders of partitions in a broker's directories. */
import { randomUUID } from 'node:crypto';
import { access, constants, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { systemCodeOf } from '../../base/error.ts';
import { exists, LocalFiles, move } from '../../directories/file-tree.ts';
import { ChunkedFile } from '../../engine/storage/chunked-file.ts';
import { segmentBaseOffset } from '../../engine/storage/layout.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { HEADER_BYTES } from '../../net/kafka/log/batch.ts';
import { readHeader } from '../../net/kafka/log/checked-batch.ts';
import { PARTITION_METADATA, topicIdOf } from '../broker-data/kept/link-folders.ts';
import type { CopiedPartition, CopyStep, LogFolder } from './copy-plan.ts';

/** A current log, or with the suffix a copy. */
const FOLDER = /^(?!__cluster_metadata-|quorate-kept\.)(.+-\d+)(?:\.([^.]+)-future)?$/;
/** Kafka writes it when it stops gracefully. */
const CLEAN_SHUTDOWN = '.kafka_cleanshutdown';
const CHUNK_BYTES = 1024 * 1024;

export interface ListedFolder {
  readonly dir: string;
  readonly folder: string;
  /** Such as `orders-0`. */
  readonly name: string;
  readonly isCopy: boolean;
}

/** null: the directory cannot be listed. */
export async function listFolders(dir: string): Promise<readonly ListedFolder[] | null> {
  const names = await readdir(dir).catch(nullIfSystemError);
  return (
    names?.flatMap((folder) => {
      const [, name, id] = FOLDER.exec(folder) ?? [];
      return name === undefined ? [] : [{ dir, folder, name, isCopy: id !== undefined }];
    }) ?? null
  );
}

/** Kafka takes a directory offline that it cannot write to, as after errors of its disk. */
export async function isWritable(dir: string): Promise<boolean> {
  return (await access(dir, constants.W_OK).catch(nullIfSystemError)) !== null;
}

export async function copiedPartitions(folders: readonly ListedFolder[]): Promise<readonly CopiedPartition[]> {
  const byName = Map.groupBy(folders, ({ name }) => name);
  const read: (ListedFolder & LogFolder)[] = [];
  for (const one of folders.filter(({ name, isCopy }) => isCopy || byName.get(name)?.length !== 1)) {
    const text = await readFile(join(one.dir, one.folder, PARTITION_METADATA), 'latin1').catch(nullIfSystemError);
    read.push({ ...one, topicId: topicIdOf(text ?? '') });
  }
  return [...Map.groupBy(read, ({ name }) => name)].map(([name, all]) => ({
    name,
    logs: all.filter(({ isCopy }) => !isCopy),
    copies: all.filter(({ isCopy }) => isCopy),
  }));
}

/** The offset after the last whole batch. Throws KAFKA_STORAGE_ERROR. */
export function endOfLog({ dir, folder }: LogFolder): number {
  const disk = new NodeDisk(join(dir, folder));
  const last = disk
    .list('')
    .filter((name) => segmentBaseOffset(name) !== null)
    .sort()
    .at(-1);
  if (last === undefined) return 0;
  const file = new ChunkedFile(disk, last, CHUNK_BYTES);
  let end: number = segmentBaseOffset(last) ?? 0;
  for (let position = 0; ;) {
    const header = readHeader(file.at(position, HEADER_BYTES));
    if (header === null || position + header.size > file.size) return end;
    end = header.endOffset;
    position += header.size;
  }
}

/** Returns the new path. Kafka leaves a folder `…-stray` alone, and health names it. Throws KAFKA_STORAGE_ERROR. */
export function carryOut({ action, copy: { dir, folder } }: CopyStep): string {
  const [, name = folder, id = randomUUID().replaceAll('-', '')] = FOLDER.exec(folder) ?? [];
  const target = join(dir, action === 'set aside' ? `${name}.${id}-stray` : name);
  move(new LocalFiles(), join(dir, folder), target);
  return target;
}

/**
 * Makes the broker register as after a crash, if it would otherwise claim to have kept all messages. Kafka makes that
 * claim if each of log.dirs has the mark. Returns the mark's new path; null: nothing had to be done.
 */
export function setCleanShutdownAside(logDirs: readonly string[]): string | null {
  const files = new LocalFiles();
  const marks = logDirs.map((dir) => join(dir, CLEAN_SHUTDOWN));
  const [first] = marks;
  if (first === undefined || !marks.every((mark) => exists(files, mark))) return null;
  move(files, first, `${first}.aside`);
  return `${first}.aside`;
}

function nullIfSystemError(thrown: unknown): null {
  if (systemCodeOf(thrown) === null) throw thrown;
  return null;
}
