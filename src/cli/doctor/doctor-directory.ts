/** Checks a controller's directory: it must exist, belong to this user, match the configuration and have free space. */
import { accessSync, constants, existsSync, statfsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf, QuorateError } from '../../base/error.ts';
import type { NodeConfig } from '../../config/config.ts';
import { holderOf } from '../../engine/storage/directory-lock.ts';
import { readFormatted } from '../../engine/storage/format.ts';
import { LOG_DIRECTORY, QUORUM_STATE } from '../../engine/storage/layout.ts';
import { NodeDisk, statIfThere } from '../../engine/storage/node-disk.ts';
import { loadQuorumState } from '../../engine/storage/quorum-state-file.ts';
import { caught } from '../errors.ts';
import { formatCommand, identityProblem, readIdentity } from '../storage/format-node.ts';
import { type Finding, ok, problem, warning } from './doctor-finding.ts';

export interface DirectoryFindings {
  readonly findings: readonly Finding[];
  /** Files can be written in the directory. */
  readonly isUsable: boolean;
  /** The process that uses the directory; null: none. */
  readonly holder: number | null;
  /** The cluster id of the directory, or else of the configuration; null: unknown. */
  readonly clusterId: string | null;
}

/** Does not write anything. */
export function lookAtDirectory(config: NodeConfig): DirectoryFindings {
  const { dir, clusterId } = config;
  const found = lackOfDirectory(config) ?? accessProblem(dir);
  if (found !== null) return { findings: [found], isUsable: false, holder: null, clusterId };
  const holder = holderOf(dir);
  const format = lookAtFormat(config);
  const findings = [
    ownerFinding(dir, statSync(dir).uid),
    format.finding,
    lockFinding(dir, holder),
    spaceFinding(config),
  ];
  return { findings, isUsable: true, holder, clusterId: format.clusterId };
}

/** Why the directory cannot be used; null: it exists. */
function lackOfDirectory(config: NodeConfig): Finding | null {
  const { dir } = config;
  try {
    const found = statIfThere(dir);
    if (found === null) return problem('directory', `${dir} does not exist: run \`${formatCommand(config)}\``);
    return found.isDirectory() ? null : problem('directory', `${dir} is not a directory: move it away`);
  } catch (thrown) {
    return problem('directory', `${dir} cannot be read (${messageOf(thrown)}): check its path and permissions`);
  }
}

function accessProblem(dir: string): Finding | null {
  const inside = join(dir, LOG_DIRECTORY);
  for (const path of existsSync(inside) ? [dir, inside] : [dir]) {
    try {
      accessSync(path, constants.R_OK | constants.W_OK | constants.X_OK);
    } catch (thrown) {
      const what = `this user cannot read and write in ${path} (${messageOf(thrown)})`;
      return problem('directory', `${what}: change its owner or permissions`);
    }
  }
  return null;
}

function ownerFinding(dir: string, owner: number): Finding {
  const user = process.getuid?.() ?? owner;
  if (owner === user) return ok('directory', `${dir} exists, has the right owner and is writable`);
  const what = `${dir} is owned by user ${owner}, and this is user ${user}`;
  return warning('directory', `${what}: run doctor as the user that the controller runs as`);
}

function lookAtFormat(config: NodeConfig): { readonly finding: Finding; readonly clusterId: string | null } {
  const { dir, clusterId } = config;
  try {
    const identity = readIdentity(dir);
    if (identity === null)
      return { finding: problem('format', `${dir} is not formatted: run \`${formatCommand(config)}\``), clusterId };
    const mismatch = identityProblem(identity, config);
    if (mismatch !== null) return { finding: problem('format', mismatch), clusterId };
    const disk = new NodeDisk(dir);
    readFormatted(disk);
    const lost = ballotLoss(disk);
    if (lost !== null) return { finding: problem('format', `${dir}: ${lost}`), clusterId: identity.clusterId };
    const finding = ok('format', `formatted for node ${identity.nodeId} of cluster ${identity.clusterId}`);
    return { finding, clusterId: identity.clusterId };
  } catch (thrown) {
    if (!(thrown instanceof QuorateError)) throw thrown;
    const todo = 'restore the file from a backup of this node, or use another directory';
    return { finding: problem('format', `${thrown.message}: ${todo}`), clusterId };
  }
}

/** Why the quorum state is missing or corrupt, which prevents a start; null: it is fine. It must not be restored from a backup. */
function ballotLoss(disk: NodeDisk): string | null {
  const todo = 'restore this node from the others (quorate storage repair), or, if it has never run, format it again';
  const state = caught(() => loadQuorumState(disk));
  if (state instanceof QuorateError) return `${state.message}: ${todo}`;
  return state === null ? `${QUORUM_STATE} is missing: ${todo}` : null;
}

function lockFinding(dir: string, holder: number | null): Finding {
  return holder === null
    ? ok('lock', `${dir} is free`)
    : ok('lock', `${dir} is in use by process ${holder}: a controller runs`);
}

function spaceFinding({ dir, log }: NodeConfig): Finding {
  const { bavail, bsize } = statfsSync(dir);
  return judgeSpace(bavail * bsize, log);
}

/** A new snapshot and a new segment need space in addition to the log. */
export function judgeSpace(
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
