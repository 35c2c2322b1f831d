/**
 * Keeps a node's files usable for the user that the node runs as. That user owns `meta.properties`, or before the
 * format the directory. The volume of a container belongs to nobody in particular, so only access counts there.
 */
import { accessSync, constants, existsSync, readdirSync, type Stats, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stateError } from '../base/common-errors.ts';
import { systemCodeOf } from '../base/error.ts';
import { shellWord } from '../base/text/shell-word.ts';
import { META_PROPERTIES } from '../engine/storage/layout.ts';

const ROOT = 0;
const { R_OK, W_OK, X_OK, S_IWGRP, S_IWOTH } = constants;

/** A directory may also have the files of other programs. Only these are the node's. */
const METADATA_FOLDER = /^(__cluster_metadata-\d|kafka|quorate|incomplete|audit)$/;
const PARTITION_FOLDER = /-\d+$/;
const WRITTEN_FILE = /^(\.lock|\p{Nd}{20}\.(log|index|timeindex))$/u;
const READ_FILE = /^(meta\.properties|quorum-state|.+[.-]checkpoint)$/;

interface Owned {
  readonly path: string;
  readonly uid: number;
}

/** `start`: this process becomes the node. `change`: it leaves files for the node. */
export type Use = 'start' | 'change';

/** Throws STORAGE_STATE if this process must not write in these directories, or cannot. */
export function checkOwner(dirs: readonly string[], use: Use = 'change'): void {
  const problem = otherUserProblem(dirs, use) ?? foreignFilesProblem(dirs);
  if (problem !== null) throw stateError(problem);
}

/** Why the node could not use what this process writes; null: it could. */
export function otherUserProblem(dirs: readonly string[], use: Use): string | null {
  const user = thisUser();
  if (use === 'start' && user !== ROOT) return null;
  for (const dir of dirs) {
    const owner = nodeUserOf(dir);
    if (owner === null || owner.uid === user || owner.uid === ROOT) continue;
    const what = `${owner.path} belongs to user ${owner.uid}, who could not use the files that user ${user} writes`;
    const create = dirs.every(existsSync) ? '' : 'create its directories and ';
    return `${what}. Run this command as that user, with \`sudo -u '#${owner.uid}'\`. If the node is meant to run as user ${user}, ${create}run \`${chownCommand(user, dirs)}\``;
  }
  return null;
}

/** Names a file that the node cannot use because it has another owner; null: there is none. */
export function foreignFilesProblem(dirs: readonly string[]): string | null {
  // Root can use every file, so it checks for the node's user.
  const users = [thisUser(), ...dirs.map((dir) => nodeUserOf(dir)?.uid ?? ROOT)];
  const user = users.find((uid) => uid !== ROOT);
  if (user === undefined) return null;
  const affected = dirs.flatMap((dir, index) => {
    const found = index > 0 && isClosedMountPoint(dir) ? null : findUnusable(dir, user, R_OK | W_OK | X_OK, true);
    return found === null ? [] : [{ dir, ...found }];
  });
  const [first] = affected;
  if (first === undefined) return null;
  const paths = affected.map(({ dir }) => dir);
  return `${first.path} belongs to user ${first.uid}, and user ${user} cannot use it. If the node runs as user ${user}, run \`${chownCommand(user, paths)}\``;
}

/** The slash makes chown follow a directory that is a symbolic link. */
function chownCommand(user: number, dirs: readonly string[]): string {
  return `sudo chown -R ${user} ${dirs.map((dir) => shellWord(`${dir}/`)).join(' ')}`;
}

function thisUser(): number {
  return process.geteuid?.() ?? ROOT;
}

/** null: any user with access may be the node's. */
function nodeUserOf(dir: string): Owned | null {
  let path = dir;
  while (!existsSync(path)) path = dirname(path);
  const found = unlessFailed(() => statSync(path));
  if (found === null || (isVolume(found) && thisUser() !== ROOT)) return null;
  const file = join(dir, META_PROPERTIES);
  const identity = unlessFailed(() => statSync(file));
  if (identity !== null) return { path: file, uid: identity.uid };
  return isVolume(found) ? null : { path, uid: found.uid };
}

/** Kubernetes opens a volume of root to the pod's group. An image opens one to group 0, or to everyone. */
function isVolume({ uid, gid, mode }: Stats): boolean {
  return (mode & S_IWOTH) !== 0 || ((mode & S_IWGRP) !== 0 && (uid === ROOT || gid === ROOT));
}

/** Operators close a mount point so that nothing is written while its disk is missing. Kafka starts without it. */
function isClosedMountPoint(dir: string): boolean {
  const found = unlessFailed(() => statSync(dir));
  return found?.uid === ROOT && (found.mode & 0o011) === 0;
}

/** It does not look into the folders of partitions, which would delay the start of a large broker. */
function findUnusable(path: string, user: number, access: number, withContent: boolean): Owned | null {
  const found = unlessFailed(() => statSync(path));
  if (found === null || found.isDirectory() !== ((access & X_OK) !== 0)) return null;
  if (found.uid !== user && isDenied(path, found, access)) return { path, uid: found.uid };
  for (const name of withContent ? (unlessFailed(() => readdirSync(path)) ?? []) : []) {
    const needed = neededAccess(name);
    const inside = needed === null ? null : findUnusable(join(path, name), user, needed, METADATA_FOLDER.test(name));
    if (inside !== null) return inside;
  }
  return null;
}

function neededAccess(name: string): number | null {
  if (METADATA_FOLDER.test(name) || PARTITION_FOLDER.test(name)) return R_OK | W_OK | X_OK;
  if (WRITTEN_FILE.test(name)) return R_OK | W_OK;
  return READ_FILE.test(name) ? R_OK : null;
}

/** Root does not know the groups of the node's user, and assumes that the file's group is among them. */
function isDenied(path: string, { mode }: Stats, access: number): boolean {
  if (thisUser() === ROOT) return (((mode >> 3) | mode) & access) !== access;
  try {
    accessSync(path, access);
    return false;
  } catch (thrown) {
    return systemCodeOf(thrown) === 'EACCES';
  }
}

/** null: the file is missing, or its disk has failed. The checks of the directories report both. */
function unlessFailed<T>(read: () => T): T | null {
  try {
    return read();
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return null;
  }
}
