/** Examines a controller's directory beyond what a start needs: its owner, its lock, its free space and its speed. */
import { existsSync, statfsSync, statSync } from 'node:fs';
import type { NodeConfig } from '../../config/config.ts';
import { holderOf } from '../../engine/storage/directory-lock.ts';
import { directoryProblem } from './check-directories.ts';
import { examineDisk } from './doctor-disk.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';

/** Returns nothing if the directory cannot be used. `checkNode` reports that. */
export function examineDirectory(config: NodeConfig, nowMs: () => number): readonly Finding[] {
  const { dir } = config;
  if (!existsSync(dir) || directoryProblem(dir) !== null) return [];
  return [
    ...ownerFindings(dir, statSync(dir).uid),
    lockFinding(dir, holderOf(dir)),
    spaceFinding(config),
    examineDisk(dir, config.timers.flushBoundMs, nowMs),
  ];
}

function ownerFindings(dir: string, owner: number): readonly Finding[] {
  const user = process.getuid?.() ?? owner;
  if (owner === user) return [];
  const what = `${dir} is owned by user ${owner}, and this is user ${user}`;
  return [warning('directory', `${what}: run doctor as the user that the controller runs as`)];
}

function lockFinding(dir: string, holder: number | null): Finding {
  return holder === null
    ? ok('lock', `${dir} is free`)
    : ok('lock', `${dir} is in use by process ${holder}: a controller is running`);
}

function spaceFinding({ dir, log }: NodeConfig): Finding {
  const { bavail, bsize } = statfsSync(dir);
  return checkSpace(bavail * bsize, log);
}

/** A new snapshot and a new segment need space in addition to the log. */
export function checkSpace(
  freeBytes: number,
  log: Pick<NodeConfig['log'], 'segmentBytes' | 'preallocateBytes' | 'retentionBytes'>,
): Finding {
  const wanted = 2 * log.segmentBytes + log.retentionBytes;
  const free = `${mib(freeBytes)} free`;
  if (freeBytes < log.preallocateBytes) {
    return problem(
      'space',
      `${free}, and the log grows in steps of ${mib(log.preallocateBytes)}: free some space, or nothing can be written`,
    );
  }
  if (freeBytes >= wanted) return ok('space', free);
  return warning(
    'space',
    `${free}; ${mib(wanted)} are recommended: two segments, and the log that is kept below a snapshot`,
  );
}

function mib(bytes: number): string {
  return `${Math.floor(bytes / 2 ** 20)} MiB`;
}
