/**
 * Keeps the logs of deleted topics, by making hard links to the files in the folders that the broker has given up. The
 * calls block.
 *
 * Invariants:
 * 1. Nothing of a topic is linked while the broker may still write to one of its folders.
 * 2. A log is kept only if all its files were linked, and belonged to the topic with this id.
 */

import { copyFileSync, existsSync, linkSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { crc32c } from '../../../base/crc32c.ts';
import { messageOf, systemCodeOf } from '../../../base/error.ts';
import type { Uuid } from '../../../base/uuid.ts';
import { isDirectoryOnline } from '../../../metadata/partitions/directory-table.ts';
import type { DeletedTopic } from '../../../schema/commands/reports/kept-reports.ts';
import { baseOffsetOf, unlessMissing } from '../logs/segments.ts';
import { type LinkedLog, linkPath } from './kept-files.ts';
import { directoryIdOf, flush } from './manifests.ts';

export const PARTITION_METADATA = 'partition.metadata';
export const LEADER_EPOCHS = 'leader-epoch-checkpoint';
const FOLDER = /^(.+)-(\d+)(?:\.[0-9a-f]{32}-(delete|stray))?$/;
const SEGMENT_FILE = /^\p{Nd}{20}\.(log|index|timeindex|txnindex|snapshot)$/u;
/** Kafka cuts a long topic name, so that the name of a given-up folder has at most this many characters. */
const MAX_FOLDER_NAME = 255;

export interface ReplicaFolder {
  readonly dir: string;
  readonly path: string;
  /** It may be cut. */
  readonly topic: string;
  readonly partition: number;
  /** `stray`: the broker was down at the deletion, or the replica was moved away while it was down. */
  readonly kind: 'current' | 'delete' | 'stray';
  readonly isCut: boolean;
}

export interface LinkedTopic {
  readonly topicId: Uuid;
  readonly logs: readonly LinkedLog[];
  readonly error: string | null;
}

export function foldersIn(dir: string): readonly ReplicaFolder[] {
  return readdirSync(dir).flatMap((name) => {
    const [, topic, partition, kind = 'current'] = FOLDER.exec(name) ?? [];
    if (topic === undefined) return [];
    const isCut = kind !== 'current' && name.length === MAX_FOLDER_NAME;
    return { dir, path: join(dir, name), topic, partition: Number(partition), kind, isCut } as ReplicaFolder;
  });
}

/** null: the folder has no id yet, or is gone. */
export function topicIdIn({ path }: Pick<ReplicaFolder, 'path'>): string | null {
  return topicIdOf(unlessMissing(() => readFileSync(join(path, PARTITION_METADATA), 'latin1')) ?? '');
}

/** Takes the content of a folder's {@link PARTITION_METADATA}. */
export function topicIdOf(text: string): string | null {
  return /^topic_id: (\S+)$/m.exec(text)?.[1] ?? null;
}

/** Kafka has no checksum for its indexes of aborted transactions, and consumers would read what a damaged one lacks. */
export function abortedChecksumOf(topicId: Uuid, log: Pick<LinkedLog, 'dir' | 'files' | 'partition'>): number {
  const indexes = log.files.filter((file) => file.endsWith('.txnindex'));
  const contents = indexes.map((file) => linkPath(topicId, log, file));
  return contents.reduce((checksum, path) => {
    const bytes = readFileSync(path);
    return crc32c(bytes, 0, bytes.length, checksum);
  }, 0);
}

/** Leaves out the topics whose folders the broker has not given up yet. `onlineIds`: the directories that it uses. */
export function linkFolders(
  dirs: readonly string[],
  topics: readonly DeletedTopic[],
  onlineIds: readonly Uuid[],
): readonly LinkedTopic[] {
  const byName = new Map<string, ReplicaFolder[]>(topics.map(({ name }) => [name, []]));
  const cut: ReplicaFolder[] = [];
  const directoryIds = new Map<string, Uuid>();
  let dirError: string | null = null;
  for (const dir of dirs) {
    try {
      const directoryId = directoryIdOf(dir);
      if (!isDirectoryOnline(onlineIds, directoryId)) continue;
      directoryIds.set(dir, directoryId);
      for (const folder of foldersIn(dir)) (folder.isCut ? cut : byName.get(folder.topic))?.push(folder);
    } catch (thrown) {
      dirError = messageOf(thrown);
    }
  }
  const linked = topics.flatMap((topic) => {
    const named = [...(byName.get(topic.name) ?? []), ...cut.filter((each) => topic.name.startsWith(each.topic))];
    return linkTopic(topic, named, directoryIds, dirError) ?? [];
  });
  // Kafka removes its folders soon, so no link waits for a flush.
  return linked.map(flushed);
}

function linkTopic(
  { topicId }: DeletedTopic,
  named: readonly ReplicaFolder[],
  directoryIds: ReadonlyMap<string, Uuid>,
  dirError: string | null,
): LinkedTopic | null {
  const logs = new Map<string, LinkedLog>();
  let error = dirError;
  const attempt = <T>(work: () => T): T | undefined => {
    try {
      return work();
    } catch (thrown) {
      error = messageOf(thrown);
      return undefined;
    }
  };
  const ids = named.map((folder) => attempt(() => topicIdIn(folder)));
  // Invariant 1. A folder that has vanished since the listing has just been renamed.
  const isInUse = ({ kind, path }: ReplicaFolder, at: number): boolean =>
    kind === 'current' && (ids[at] === topicId || (ids[at] === null && !existsSync(path)));
  if (named.some(isInUse)) return null;
  const own = named.filter((_, at) => ids[at] === topicId);
  // An earlier move of the replica may have left an older folder.
  const changedMs = new Map(own.map((each) => [each, attempt(() => statSync(each.path).ctimeMs) ?? 0]));
  const isStray = ({ kind }: ReplicaFolder): number => Number(kind === 'stray');
  own.sort((a, b) => isStray(a) - isStray(b) || (changedMs.get(b) ?? 0) - (changedMs.get(a) ?? 0));
  const tried = new Set<string>();
  for (const folder of own) {
    const [key, directoryId] = [`${folder.partition} ${folder.dir}`, directoryIds.get(folder.dir)];
    if (tried.has(key) || directoryId === undefined) continue;
    tried.add(key);
    attempt(() => logs.set(key, linkLog(topicId, folder, directoryId)));
  }
  return { topicId, logs: [...logs.values()], error };
}

function linkLog(topicId: Uuid, folder: ReplicaFolder, directoryId: Uuid): LinkedLog {
  const all = readdirSync(folder.path);
  const names = all.filter((name) => SEGMENT_FILE.test(name)).sort((a, b) => baseOffsetOf(a) - baseOffsetOf(b));
  const segments = names.filter((name) => name.endsWith('.log'));
  const unknown = all.find((name) => name.endsWith('.log') && !segments.includes(name));
  if (segments.length === 0 && unknown !== undefined) throw new Error(`${join(folder.path, unknown)} is no segment`);
  const last = segments.at(-1)?.replace(/log$/, '');
  if (last === undefined) throw new Error(`the broker has removed ${folder.path} already`);
  // A restore makes the indexes of the last segment again.
  const needed = names.filter((name) => name !== `${last}index` && name !== `${last}timeindex`);
  const files = all.includes(LEADER_EPOCHS) ? [...needed, LEADER_EPOCHS] : needed;
  let bytes = 0;
  for (const file of files) {
    const link = linkPath(topicId, folder, file);
    // A broker that starts after a crash writes the indexes of aborted transactions again, also in a given-up folder.
    (file.endsWith('.txnindex') ? replaceCopy : replaceLink)(join(folder.path, file), link); // invariant 2
    if (file.endsWith('.log')) bytes += statSync(link).size;
  }
  const log = { partition: folder.partition, directoryId, dir: folder.dir, files, bytes };
  return { ...log, abortedChecksum: abortedChecksumOf(topicId, log) };
}

/** An attempt that was interrupted may have left the link. */
function replaceLink(file: string, link: string): void {
  try {
    linkSync(file, link);
  } catch (thrown) {
    if (systemCodeOf(thrown) !== 'EEXIST') throw thrown;
    rmSync(link);
    linkSync(file, link);
  }
}

function replaceCopy(file: string, copy: string): void {
  rmSync(copy, { force: true });
  copyFileSync(file, copy);
}

/** Kafka has flushed all segments but the last. */
function flushed(linked: LinkedTopic): LinkedTopic {
  try {
    for (const log of linked.logs.filter(({ bytes }) => bytes > 0)) {
      const last = log.files.findLast((file) => file.endsWith('.log')) ?? '';
      const written = log.files.filter((file) => file === last || file.endsWith('.txnindex'));
      for (const file of written) flush(linkPath(linked.topicId, log, file));
    }
    return linked;
  } catch (thrown) {
    return { ...linked, error: messageOf(thrown) };
  }
}
