/**
 * Moves the files of a node's directory aside and formats it again under another directory id, so that the node gets
 * its data from the leader. From then on it is another replica without a vote, so it cannot contradict anything that
 * the old one voted for or acknowledged.
 *
 * Invariants:
 * 1. The old identity is moved first, so there is never a directory with the old id and only a part of its data. Until
 *    the new identity is written, last, the directory is not formatted and no node starts on it.
 * 2. Nothing is deleted, and a report of the repair is written first. An interrupted repair is continued.
 * 3. If files were added after a finished repair, the new id may have voted: it is not used again with less data.
 */
import { QuorateError } from '../../base/error.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import { replaceFileOps } from './atomic-file.ts';
import type { Disk } from './disk.ts';
import { formatDirectory } from './format.ts';
import { BOOTSTRAP_CHECKPOINT, LOG_DIRECTORY, META_PROPERTIES, QUORUM_STATE, TEMPORARY_SUFFIX } from './layout.ts';
import { loadMetaProperties, type MetaProperties } from './meta-properties.ts';
import { isInitialQuorumState } from './quorum-state-file.ts';
import { readSnapshotFile } from './snapshot-files.ts';

const AUDIT_NAME = /^repair-.+\.json$/;

export interface RepairPlan {
  /** The identity of the directory, or its identity before an interrupted repair. */
  readonly identity: MetaProperties;
  readonly newDirectoryId: Uuid;
  /** The files to move, relative to the node's directory. */
  readonly files: readonly string[];
  readonly auditFile: string;
  readonly asideDirectory: string;
  /** Continues an earlier repair that was interrupted. */
  readonly isResumed: boolean;
}

/** The report that a repair writes before it begins. */
interface Account extends MetaProperties {
  readonly repairedAt: string;
  readonly newDirectoryId: Uuid;
  readonly moved: { readonly files: readonly string[] };
}

/**
 * Plans the repair without changing anything. Throws STORAGE_STATE for a directory that is not formatted, CORRUPT for a
 * damaged identity.
 */
export function planRepair(disk: Disk, newDirectoryId: Uuid): RepairPlan {
  const own = loadMetaProperties(disk);
  const begun = own === null ? brokenOffRepair(disk) : null;
  const identity = own ?? begun;
  if (identity === null)
    throw new QuorateError('STORAGE_STATE', `the directory is not formatted (it has no ${META_PROPERTIES})`);
  const { clusterId, nodeId, directoryId } = identity;
  const [auditFile, asideDirectory] = [`repair-${directoryId}.json`, `before-repair-${directoryId}`];
  const isAside = (path: string): boolean => disk.size(`${asideDirectory}/${path}`) !== null;
  const inside = disk.list(LOG_DIRECTORY).map((name) => `${LOG_DIRECTORY}/${name}`);
  const isToMove = (path: string): boolean => begun === null || (begun.moved.files.includes(path) && !isAside(path));
  // Format writes a quorum state too, but one without a vote.
  const isOfFormat = (path: string): boolean =>
    path === `${QUORUM_STATE}${TEMPORARY_SUFFIX}` || (path === QUORUM_STATE && isInitialQuorumState(disk));
  if (begun !== null && inside.some((path) => !isToMove(path) && !isOfFormat(path))) {
    const what = `${META_PROPERTIES} is missing, but ${auditFile} records a finished repair, and the node has written files since`;
    const todo = `restore ${META_PROPERTIES} with directory.id=${begun.newDirectoryId}, or treat the disk as lost (docs/disaster.md)`;
    throw new QuorateError('STORAGE_STATE', `${what}. Nothing was changed: ${todo}`);
  }
  return {
    identity: { clusterId, nodeId, directoryId },
    newDirectoryId: begun?.newDirectoryId ?? newDirectoryId,
    files: [META_PROPERTIES, ...inside, BOOTSTRAP_CHECKPOINT].filter(
      (path) => disk.size(path) !== null && isToMove(path),
    ),
    auditFile,
    asideDirectory,
    isResumed: begun !== null,
  };
}

/** The newest repair with a report. Only needed if the directory has no identity. */
function brokenOffRepair(disk: Disk): Account | null {
  const accounts = disk.list('').filter((name) => AUDIT_NAME.test(name));
  return accounts
    .map((name) => readAccount(disk, name))
    .reduce<Account | null>((newest, next) => (next.repairedAt > (newest?.repairedAt ?? '') ? next : newest), null);
}

function readAccount(disk: Disk, name: string): Account {
  const text = new TextDecoder().decode(disk.readSync(name, 0, disk.size(name) ?? 0));
  try {
    return JSON.parse(text) as Account;
  } catch (thrown) {
    throw new QuorateError('CORRUPT', `${name} is corrupt: it is not a valid repair record`, { cause: thrown });
  }
}

/**
 * Carries out the plan. `metadataVersion`: used for formatting if the old bootstrap records cannot be read; a follower
 * does not need them.
 */
export function repairDirectory(
  disk: Disk,
  plan: RepairPlan,
  { wallMs, metadataVersion }: { readonly wallMs: number; readonly metadataVersion: number },
): void {
  const { identity, newDirectoryId, asideDirectory } = plan;
  if (!plan.isResumed) {
    const account = { repairedAt: new Date(wallMs).toISOString(), ...identity, newDirectoryId };
    const text = `${JSON.stringify({ ...account, moved: { to: asideDirectory, files: plan.files } }, null, 2)}\n`;
    disk.runSync(replaceFileOps(plan.auditFile, text));
  }
  const inside = `${asideDirectory}/${LOG_DIRECTORY}`;
  disk.runSync([
    { kind: 'makeDirectory', path: asideDirectory },
    { kind: 'makeDirectory', path: inside },
    { kind: 'flushDirectory', path: '' },
    { kind: 'flushDirectory', path: asideDirectory },
  ]);
  const bootstrapRecords = firstMetadata(disk, asideDirectory, metadataVersion);
  for (const path of plan.files) {
    const isInside = path.startsWith(`${LOG_DIRECTORY}/`);
    // Each move is durable before the next one, so the identity is gone before the first other file is moved (invariant
    // 1).
    disk.runSync([
      { kind: 'rename', from: path, to: `${asideDirectory}/${path}` },
      { kind: 'flushDirectory', path: isInside ? inside : asideDirectory },
      { kind: 'flushDirectory', path: isInside ? LOG_DIRECTORY : '' },
    ]);
  }
  const { clusterId, nodeId } = identity;
  formatDirectory(disk, {
    properties: { clusterId, nodeId, directoryId: newDirectoryId },
    bootstrapRecords,
    metadataVersion,
    voters: null,
    wallMs,
  });
}

function firstMetadata(disk: Disk, asideDirectory: string, metadataVersion: number): readonly MetadataRecord[] {
  const path = [BOOTSTRAP_CHECKPOINT, `${asideDirectory}/${BOOTSTRAP_CHECKPOINT}`].find((at) => disk.size(at) !== null);
  const fallback: MetadataRecord = { kind: 'FeatureLevel', name: 'metadata.version', level: metadataVersion };
  if (path === undefined) return [fallback];
  try {
    return readSnapshotFile(disk, path).records;
  } catch (thrown) {
    // This file may be damaged too. Only the first leader of a cluster ever uses it.
    if (!(thrown instanceof QuorateError) || thrown.code !== 'CORRUPT') throw thrown;
    return [fallback];
  }
}
