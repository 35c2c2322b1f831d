/** Examines the directory for scheduled backups. A start does not: no problem with backups may keep a node down. */
import { sep } from 'node:path';
import type { NodeConfig } from '../../config/config.ts';
import { BackupProcess } from '../../server/backups/backup-process.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';

const TIMEOUT_MS = 15_000;

/** `brokerDirs`: the directories of the node's broker. Returns nothing if backups are off. */
export async function examineBackups(
  config: Pick<NodeConfig, 'backup' | 'dir'>,
  brokerDirs: readonly string[],
): Promise<readonly Finding[]> {
  const { dir, keep } = config.backup;
  if (dir === null) return [];
  const misplaced = misplacedBackups(dir, [...brokerDirs, config.dir]);
  if (misplaced.length > 0) return misplaced;
  const unusable = await new BackupProcess({ kind: 'check', dir }, TIMEOUT_MS).outcome;
  if (unusable !== null) return [problem('backups', `no backup can be saved: ${unusable}`)];
  return [ok('backups', `${dir} is writable, and keeps the last ${keep} backups of this controller`)];
}

/** A warning if `dir` is in one of the node's `dataDirs`. */
export function misplacedBackups(dir: string, dataDirs: readonly string[]): readonly Finding[] {
  const around = dataDirs.find((data) => (dir + sep).startsWith(data + sep));
  if (around === undefined) return [];
  return [warning('backups', `${dir} is in ${around}, and would be lost with it: choose a directory on another disk`)];
}
