/**
 * Removes folders that a restore has staged, and that the broker will never use. The calls block.
 *
 * Invariants:
 * 1. A folder is removed only if it has the id of the staged topic, and the broker has written nothing to it.
 */

import { readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { removeTree } from '../../../base/remove-tree.ts';
import type { StagedTopic } from '../../../schema/commands/reports/kept-reports.ts';
import { folderOf } from '../logs/log-queries.ts';
import { segmentsIn, unlessMissing } from '../logs/segments.ts';
import type { Manifest } from './kept-files.ts';
import { foldersIn, PARTITION_METADATA, topicIdIn } from './link-folders.ts';

export interface StagedUse {
  /** The staged folders beside which the broker has made its own, in another directory. */
  readonly bypassed: readonly string[];
  /** No further one can be bypassed. */
  readonly isSettled: boolean;
}

/** Removes the folders of a topic that will never be created, also those that a starting broker has set aside. */
export function discardFolders(dirs: readonly string[], { topicId, name }: StagedTopic): void {
  for (const folder of dirs.flatMap((dir) => unlessMissing(() => foldersIn(dir)) ?? [])) {
    if (folder.kind === 'delete' || !name.startsWith(folder.topic) || topicIdIn(folder) !== topicId) continue;
    if (folder.kind !== 'current' || !isOpened(folder.path)) removeFolder(folder.path);
  }
}

/**
 * A broker that was asked to put a replica in a certain directory does so, whatever the partition's record says. It
 * does not start again while it has two folders for one partition.
 *
 * `suspected` are the bypassed folders of the last call, and only those are removed. A broker that moves a replica has
 * two folders for a moment too.
 */
export function discardBypassed(dirs: readonly string[], manifest: Manifest, suspected: readonly string[]): StagedUse {
  const { staged, logs, stagedLogs } = manifest;
  const paths = new Map(logs.map(({ directoryId, dir }) => [directoryId, dir]));
  const isOfTopic = (path: string): boolean => topicIdIn({ path }) === staged?.topicId;
  const bypassed: string[] = [];
  let isSettled = staged?.isPending === false;
  for (const { partition, directoryId } of stagedLogs) {
    const [dir, name] = [paths.get(directoryId), folderOf({ topic: staged?.name ?? '', partition })];
    if (dir === undefined || !isOfTopic(join(dir, name))) continue;
    const own = join(dir, name);
    const hasTwin = dirs.some((other) => other !== dir && isOfTopic(join(other, name)));
    if (!hasTwin) isSettled &&= isOpened(own);
    else if (suspected.includes(own) && lastFileSize(own, 'log') === 0) removeFolder(own);
    else bypassed.push(own);
  }
  return { bypassed, isSettled: isSettled && bypassed.length === 0 };
}

/** A broker enlarges the index of the last segment when it opens a log. */
function isOpened(folder: string): boolean {
  return lastFileSize(folder, 'index') > 0;
}

function lastFileSize(folder: string, ending: 'index' | 'log'): number {
  const [last] = segmentsIn(folder);
  return last === undefined ? 0 : (unlessMissing(() => statSync(last.path.replace(/log$/, ending)).size) ?? 0);
}

/** The id goes last and the last segment just before, so that an interrupted removal can go on. */
function removeFolder(folder: string): void {
  for (const file of readdirSync(folder).sort()) if (file !== PARTITION_METADATA) rmSync(join(folder, file));
  removeTree(folder);
}
