/**
 * Lets only one process at a time use a directory. Node has no file locks, so there are three ways:
 *
 * - `flock(1)` (util-linux, busybox) locks a file that this process has open and the child inherits. The lock belongs
 *   to the open file, not to the child. It lasts until this process closes the file or dies in any way, and works
 *   between containers of one machine too. On NFS it is as reliable as the locks of that server.
 * - macOS and Windows lock a file as they open it. That lock ends with the process too.
 * - On Linux without that program: a file with the pid and start time of the process that has the lock, created in one
 *   step. A process that dies leaves the file behind, so it is checked and replaced. Limits: it does not see processes
 *   of another container or machine, and if three processes start at the same moment after a crash, two might get the
 *   lock, in a window of microseconds.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';
import { messageOf, QuorateError } from '../../base/error.ts';
import { CAN_OPEN_LOCKED, IS_LINUX, tryOpenLocked } from '../../base/platform.ts';
import { LOCK_FILE } from './layout.ts';
import { hasCode, isNoSpace } from './node-disk.ts';

/** A directory that this process has locked. */
export interface DirectoryLock {
  /** Releases the lock; a second call does nothing. The end of the process releases it too. */
  release(): void;
}

/** How to lock on Linux; tests choose the method. */
export type LockMethod = 'flock' | 'pid-file';

/**
 * Locks a directory, which must exist, for this process. Throws STORAGE_STATE, with the names of the directory and of
 * the process that uses it.
 */
export function lockDirectory(directory: string, method: LockMethod = 'flock'): DirectoryLock {
  if (CAN_OPEN_LOCKED) return lockByOpening(directory);
  const lock = method === 'flock' ? lockByFlock(directory) : null;
  return lock ?? lockByPidFile(directory);
}

/** The process that has the lock, as far as that is visible without locking; null: none on this machine. */
export function holderOf(directory: string): number | null {
  const holder = readHolder(join(directory, LOCK_FILE));
  if (holder === null || !isAlive(holder)) return null;
  // Without a start time, only the lock tells the holder from a later process with its id.
  return CAN_OPEN_LOCKED && isFree(directory) ? null : Number(holder.split(' ')[0]);
}

function isFree(directory: string): boolean {
  const fd = tryOpenLocked(join(directory, LOCK_FILE));
  if (fd !== null) fs.closeSync(fd);
  return fd !== null;
}

/**
 * The process that has locked the directory in the way of Java programs such as Kafka; null: none, or this is not
 * Linux. Those locks belong to a process, not to an open file, and `flock` does not see them.
 */
export function javaHolderOf(directory: string, proc: string = '/proc'): number | null {
  const [file, locks] = [join(directory, LOCK_FILE), join(proc, 'locks')];
  if (!fs.existsSync(locks) || !fs.existsSync(file)) return null;
  const { ino } = fs.statSync(file);
  const holders = fs
    .readFileSync(locks, 'utf8')
    .split('\n')
    .filter((each) => each.includes(' POSIX ') && each.includes(`:${ino} `))
    .map((line) => Number(/(\d+) \S+:\d+ /.exec(line)?.[1]));
  return holders.find((pid) => mayHaveOpen(join(proc, String(pid), 'fd'), file)) ?? null;
}

/**
 * Whether the process may have this very file open. Files on other disks, such as those of a broker on this machine,
 * can have the same inode number. `descriptors` lists the open files of the process; if it cannot be read, the process
 * may have any file open.
 */
function mayHaveOpen(descriptors: string, file: string): boolean {
  const { dev, ino } = fs.statSync(file);
  try {
    return fs.readdirSync(descriptors).some((name) => {
      const open = fs.statSync(join(descriptors, name), { throwIfNoEntry: false });
      return open?.dev === dev && open.ino === ino;
    });
  } catch {
    // Without CAP_SYS_PTRACE, root can list the descriptors of another user, but not follow them.
    return true;
  }
}

function lockByOpening(directory: string): DirectoryLock {
  const path = join(directory, LOCK_FILE);
  let fd: number | null = null;
  try {
    fd = tryOpenLocked(path);
    if (fd !== null) fs.writeFileSync(path, `${identityOfProcess(process.pid)}\n`);
  } catch (thrown) {
    // On a full disk, the lock works without the name of its process.
    if (fd === null || !isNoSpace(thrown)) {
      if (fd !== null) fs.closeSync(fd);
      throw notLocked(directory, thrown);
    }
  }
  const held = fd;
  if (held === null) throw inUse(directory, readHolder(path));
  return once(() => fs.closeSync(held));
}

/** null: there is no `flock` program. */
function lockByFlock(directory: string): DirectoryLock | null {
  const fd = open(directory);
  const { error, status } = spawnSync('flock', ['-n', '3'], { stdio: ['ignore', 'ignore', 'ignore', fd] });
  if (error === undefined && status === 0) {
    try {
      fs.ftruncateSync(fd, 0);
      fs.writeSync(fd, `${identityOfProcess(process.pid)}\n`, 0);
    } catch (thrown) {
      // The disk is full: the lock works without the name of its process.
      if (!isNoSpace(thrown)) {
        fs.closeSync(fd);
        throw notLocked(directory, thrown);
      }
    }
    return once(() => fs.closeSync(fd));
  }
  fs.closeSync(fd);
  if (error !== undefined) {
    if (hasCode(error, 'ENOENT')) return null;
    throw new QuorateError('STORAGE_STATE', `cannot lock ${directory}: ${error.message}`, { cause: error });
  }
  if (status !== 1) throw new QuorateError('STORAGE_STATE', `cannot lock ${directory}: flock ended with ${status}`);
  throw inUse(directory, readHolder(join(directory, LOCK_FILE)));
}

/** Lets only the first release have an effect: by the second one, another process may have the lock. */
function once(release: () => void): DirectoryLock {
  let held = true;
  return {
    release() {
      if (held) release();
      held = false;
    },
  };
}

function open(directory: string): number {
  try {
    return fs.openSync(join(directory, LOCK_FILE), 'a+');
  } catch (thrown) {
    throw notLocked(directory, thrown);
  }
}

function notLocked(directory: string, thrown: unknown): QuorateError {
  const todo = isNoSpace(thrown) ? `; free some space for ${join(directory, LOCK_FILE)}` : '';
  return new QuorateError('STORAGE_STATE', `cannot lock ${directory}: ${messageOf(thrown)}${todo}`, { cause: thrown });
}

function lockByPidFile(directory: string): DirectoryLock {
  const path = join(directory, LOCK_FILE);
  const mine = `${path}.${process.pid}`;
  try {
    fs.writeFileSync(mine, `${identityOfProcess(process.pid)}\n`);
  } catch (thrown) {
    fs.rmSync(mine, { force: true });
    throw notLocked(directory, thrown);
  }
  try {
    for (let attempt = 0; attempt < 3; attempt++) {
      if (link(mine, path)) return once(() => fs.rmSync(path, { force: true }));
      const holder = readHolder(path);
      if (holder !== null && isAlive(holder)) throw inUse(directory, holder);
      takeAway(path, holder);
    }
  } finally {
    fs.rmSync(mine, { force: true });
  }
  throw inUse(directory, readHolder(path));
}

/** Creates the lock file together with its content, in one step; false: it exists already. */
function link(from: string, to: string): boolean {
  try {
    fs.linkSync(from, to);
    return true;
  } catch (thrown) {
    if (hasCode(thrown, 'EEXIST')) return false;
    throw thrown;
  }
}

/** Moves the file of a dead process away; puts it back if it turns out to belong to a new one. */
function takeAway(path: string, dead: string | null): void {
  const aside = `${path}.${process.pid}.stale`;
  try {
    fs.renameSync(path, aside);
  } catch (thrown) {
    if (hasCode(thrown, 'ENOENT')) return;
    throw thrown;
  }
  if (readHolder(aside) !== dead) link(aside, path);
  fs.rmSync(aside, { force: true });
}

function readHolder(path: string): string | null {
  try {
    return fs.readFileSync(path, 'utf8').trim() || null;
  } catch {
    // The file is gone or not readable: no process can be named, and a pid file does not count.
    return null;
  }
}

/** `pid start`: the start time distinguishes a process from a later one with the same pid; 0 if it is not known. */
export function identityOfProcess(pid: number): string {
  return `${pid} ${startTimeOf(pid) ?? 0}`;
}

/** Whether the process with this identity still runs. */
export function isAlive(holder: string): boolean {
  const [pid, start] = holder.split(' ').map(Number);
  if (pid === undefined || !Number.isSafeInteger(pid) || pid <= 0) return false;
  const now = startTimeOf(pid);
  if (now !== null) return start === 0 || start === now;
  try {
    process.kill(pid, 0);
    return !IS_LINUX;
  } catch (thrown) {
    return hasCode(thrown, 'EPERM');
  }
}

/**
 * Clock ticks from boot to the start of the process; null: it does not exist or has ended, or there is no /proc here.
 */
function startTimeOf(pid: number): number | null {
  try {
    const stat = fs.readFileSync(`/proc/${pid}/stat`, 'utf8');
    // The program's name is in parentheses and may contain anything. The start time is the 20th field after it.
    const [state, ...fields] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
    const start = Number(fields[18]);
    // A zombie (Z) has ended, but its parent has not reaped it yet. In containers that can take forever.
    return state !== 'Z' && Number.isSafeInteger(start) ? start : null;
  } catch {
    // No such process, or no /proc.
    return null;
  }
}

function inUse(directory: string, holder: string | null): QuorateError {
  const who = describeHolder(holder);
  return new QuorateError('STORAGE_STATE', `${directory} is in use by ${who}: stop it first, or use another directory`);
}

/** The id of a process in another container means nothing here, and is often the id of this very process. */
function describeHolder(holder: string | null): string {
  if (holder === null) return 'another process';
  if (!isAlive(holder)) return 'a process in another container or on another machine';
  const [pid] = holder.split(' ');
  return pid === '1' ? 'the main process of this container' : `process ${pid}`;
}
