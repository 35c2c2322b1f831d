/**
 * The names and the format of kept files. They are plain files in the broker's directories, which Kafka ignores. It
 * would fail on a folder that it does not know.
 *
 * - `quorate-kept.TOPIC_ID.PARTITION.NAME` is a hard link to the file NAME of that partition.
 * - `quorate-kept.TOPIC_ID.info` is the manifest. Each directory with links of the topic has the whole of it.
 * - `quorate-kept.ages` in the first directory has the ages of all topics.
 */

import { type Dirent, readdirSync, rmSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { messageOf, systemCodeOf } from '../../../base/error.ts';
import type { Uuid } from '../../../base/uuid.ts';
import {
  type CoordinatorFacts,
  type CopyState,
  coordinatorFacts,
  copyState,
  type DeletedTopic,
  deletedTopic,
  type StagedLog,
  type StagedTopic,
  stagedLog,
  stagedTopic,
} from '../../../schema/commands/reports/kept-reports.ts';
import { absentAs, bool, optional, repeated, string, uint32, uint64, uuid } from '../../../schema/fields.ts';
import { type Message, message } from '../../../schema/message.ts';

const PREFIX = 'quorate-kept.';
const KEPT_FILE = /^quorate-kept\.([\w-]{22})\.(.+)$/;
const MANIFEST = 'info';
export const AGES_FILE = `${PREFIX}ages`;
/** It exists for a moment, while the node tries whether a directory has hard links. */
export const TRIAL_LINK = `${PREFIX}trial`;

/** The links of one replica. */
export interface LinkedLog {
  readonly partition: number;
  readonly directoryId: Uuid;
  /** The path of that directory. It is found again at each start, because it may have been mounted elsewhere. */
  readonly dir: string;
  /** The names that they had in the replica's folder. */
  readonly files: readonly string[];
  /** Of all segments. */
  readonly bytes: number;
  /** The start of the log, from the broker's last checkpoint. Left out: that had none. */
  readonly statedStart?: number;
  /** Of the indexes of aborted transactions. Left out: release 0.6.0 has linked them. */
  readonly abortedChecksum?: number;
}

/** An offset for each partition of the coordinators' topics. What a deletion has caused there comes after it. */
export interface Marks {
  readonly offsets: readonly number[];
  readonly transactions: readonly number[];
}

/** All that a node knows about a deleted topic. */
export interface Manifest {
  readonly topic: DeletedTopic;
  readonly state: CopyState;
  readonly logs: readonly LinkedLog[];
  /** Why some logs could not be kept; null: all could. */
  readonly error: string | null;
  /** Where the next reading of the coordinators' logs begins; null: the node did not run at the deletion. */
  readonly marks: Marks | null;
  /** null: they have not been read. */
  readonly coordinators: CoordinatorFacts | null;
  /** The coordinators' logs can only add how a transaction has ended. */
  readonly hasFinalFacts: boolean;
  readonly staged: StagedTopic | null;
  /** The folders of that topic. */
  readonly stagedLogs: readonly StagedLog[];
}

const linkedLog = message<LinkedLog>({
  partition: [1, uint32],
  directoryId: [2, uuid],
  dir: [3, string],
  files: [4, repeated(string)],
  bytes: [5, uint64],
  statedStart: [6, absentAs(undefined, uint64)],
  abortedChecksum: [7, absentAs(undefined, uint32)],
});

/** Release 0.6.0 has used field 8. `manifests.ts` adds field 15. */
export const manifestMessage: Message<Manifest> = message<Manifest>({
  topic: [1, deletedTopic],
  state: [2, copyState],
  logs: [3, repeated(linkedLog)],
  error: [4, optional(string)],
  coordinators: [5, optional(coordinatorFacts)],
  hasFinalFacts: [6, bool],
  staged: [7, optional(stagedTopic)],
  marks: [9, optional(message<Marks>({ offsets: [1, repeated(uint64)], transactions: [2, repeated(uint64)] }))],
  stagedLogs: [10, repeated(stagedLog)],
});

export function manifestPath(dir: string, topicId: Uuid): string {
  return join(dir, `${PREFIX}${topicId}.${MANIFEST}`);
}

export function linkPath(
  topicId: Uuid,
  { dir, partition }: Pick<LinkedLog, 'dir' | 'partition'>,
  file: string,
): string {
  return join(dir, `${PREFIX}${topicId}.${partition}.${file}`);
}

export interface KeptFile {
  readonly name: string;
  readonly topicId: Uuid;
  /** Also one that is being written. */
  readonly isManifest: boolean;
}

/**
 * The kept files in a directory. A folder with such a name belongs to a live topic. The manifests come first: without
 * its manifest, a half removed topic is gone.
 */
export function keptFilesAmong(entries: readonly Dirent[]): readonly KeptFile[] {
  const files = entries.flatMap((entry) => {
    const [, topicId, rest] = KEPT_FILE.exec(entry.name) ?? [];
    if (rest === undefined || entry.isDirectory()) return [];
    return { name: entry.name, topicId: topicId as Uuid, isManifest: rest.startsWith(MANIFEST) };
  });
  return files.sort((a, b) => Number(b.isManifest) - Number(a.isManifest));
}

/** Removes the kept files that are not wanted, with one call to the disk at a time. Returns the errors by topic id. */
export async function sweep(dir: string, isWanted: (file: KeptFile) => boolean): Promise<ReadonlyMap<Uuid, string>> {
  const errors = new Map<Uuid, string>();
  for (const file of keptFilesAmong(await readdir(dir, { withFileTypes: true }))) {
    if (isWanted(file)) continue;
    await rm(join(dir, file.name), { force: true }).catch((thrown) => errors.set(file.topicId, messageOf(thrown)));
  }
  return errors;
}

export function countKeptTopics(dirs: readonly string[]): number {
  const links = dirs.flatMap(keptFilesIn).filter(({ isManifest }) => !isManifest);
  return new Set(links.map(({ topicId }) => topicId)).size;
}

/** For a node that is stopped, and goes back to Kafka. Returns an error for each file that stays. */
export function removeKeptFiles(dirs: readonly string[]): readonly string[] {
  const errors: string[] = [];
  for (const dir of dirs) {
    const files = keptFilesIn(dir).map(({ name }) => name);
    for (const name of files.length === 0 ? [] : [...files, AGES_FILE]) {
      try {
        rmSync(join(dir, name), { force: true });
      } catch (thrown) {
        errors.push(messageOf(thrown));
      }
    }
  }
  return errors;
}

/** A node goes on without a directory that has failed, so such a one has no kept files. */
export function keptFilesIn(dir: string): readonly KeptFile[] {
  try {
    return keptFilesAmong(readdirSync(dir, { withFileTypes: true }));
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return [];
  }
}
