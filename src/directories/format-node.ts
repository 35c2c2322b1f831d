/** Formats a node's directory while no controller runs on it, and finds out which cluster and node it belongs to. */
import { accessSync, constants, existsSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { stateError } from '../base/common-errors.ts';
import { caught, messageOf, QuorateError } from '../base/error.ts';
import { shellWord } from '../base/text/shell-word.ts';
import type { NodeConfig } from '../config/config.ts';
import { configFlag } from '../config/environment/environment-source.ts';
import { lockDirectory } from '../engine/storage/directory-lock.ts';
import { type FormatRequest, formatDirectory } from '../engine/storage/format.ts';
import { LOG_DIRECTORY, META_PROPERTIES } from '../engine/storage/layout.ts';
import { loadMetaProperties, type MetaProperties } from '../engine/storage/meta-properties.ts';
import { NodeDisk, statIfThere } from '../engine/storage/node-disk.ts';
import { KRAFT_VERSION, METADATA_VERSION } from '../metadata/features.ts';
import type { RecordOf } from '../metadata/records.ts';
import type { FormatPlan } from './format-plan.ts';

/**
 * The cluster and node of a directory; null: it is not formatted, or does not exist. Throws STORAGE_STATE if its file
 * cannot be read.
 */
export function readIdentity(dir: string): MetaProperties | null {
  return isDirectory(dir) ? inDirectory(dir, loadMetaProperties) : null;
}

export function isFormatted(dir: string): boolean {
  return readIdentity(dir) !== null;
}

/** The cluster and node in the configuration. `clusterId` null: it names no cluster. */
export interface WantedIdentity {
  readonly dir: string;
  readonly clusterId: string | null;
  readonly nodeId: number;
}

type Owner = Pick<MetaProperties, 'clusterId' | 'nodeId'>;

/** Why a formatted directory does not match the configuration: both values, the file, what to do; null: it matches. */
export function identityProblem(found: Owner, wanted: WantedIdentity): string | null {
  const file = join(wanted.dir, META_PROPERTIES);
  if (wanted.clusterId !== null && found.clusterId !== wanted.clusterId) {
    const what = `the cluster id is ${wanted.clusterId}, but ${file} has cluster.id=${found.clusterId}`;
    return `${what}. If this is the right directory, correct the id. Otherwise use another directory, or move this one away`;
  }
  if (found.nodeId !== wanted.nodeId) {
    const what = `the node id is ${wanted.nodeId}, but ${file} has node.id=${found.nodeId}`;
    return `${what}. If this is the right directory, correct the id. Otherwise use another directory for node ${wanted.nodeId}, or move this one away`;
  }
  return null;
}

/** Throws if a formatted directory belongs to another cluster or node. */
export function checkIdentity(found: Owner, wanted: WantedIdentity): void {
  const problem = identityProblem(found, wanted);
  if (problem === null) return;
  throw new QuorateError(found.clusterId === wanted.clusterId ? 'STORAGE_STATE' : 'INCONSISTENT_CLUSTER_ID', problem);
}

/** Formats a new directory, completely or not at all. `wallMs`: now. `users`: of a new cluster. */
export function formatNode(
  plan: FormatPlan,
  wallMs: number,
  {
    users = [],
    ...more
  }: Pick<FormatRequest, 'base' | 'lastEpoch'> & { users?: readonly RecordOf<'UserScramCredential'>[] } = {},
): void {
  checkWritable(plan.dir);
  inDirectory(plan.dir, (disk) => formatDirectory(disk, { ...formatRequest(plan, wallMs, users), ...more }));
}

/** The content of a new directory. */
export function formatRequest(
  { clusterId, nodeId, directoryId, metadataVersion, features, voters }: FormatPlan,
  wallMs: number,
  users: readonly RecordOf<'UserScramCredential'>[] = [],
): FormatRequest {
  const bootstrapRecords = [...firstRecords(metadataVersion, features), ...users];
  return { properties: { clusterId, nodeId, directoryId }, bootstrapRecords, metadataVersion, voters, wallMs };
}

/** metadata.version comes first. The level of kraft.version is stored with the voters. */
export function firstRecords(metadataVersion: number, features: FormatPlan['features']): RecordOf<'FeatureLevel'>[] {
  const others = [...features].filter(
    ([name, level]) => level > 0 && name !== METADATA_VERSION && name !== KRAFT_VERSION,
  );
  const levels = [[METADATA_VERSION, metadataVersion] as const, ...others];
  return levels.map(([name, level]) => ({ kind: 'FeatureLevel', name, level }));
}

/** Checks permissions before the first write, so that no directory is left half formatted. */
export function checkWritable(dir: string, what: 'format' | 'repair' | 'write to' = 'format'): void {
  let existing = dir;
  while (!existsSync(existing)) existing = dirname(existing);
  const inside = join(dir, LOG_DIRECTORY);
  // In the directory of an adopted broker, an empty file keeps the place of Kafka's log.
  const isChecked = what === 'write to' ? isDirectory(inside) : existsSync(inside);
  for (const path of isChecked ? [existing, inside] : [existing]) {
    if (!isDirectory(path)) throw storageError(what, dir, `${path} is not a directory`);
    try {
      accessSync(path, constants.W_OK | constants.X_OK);
    } catch {
      throw storageError(what, dir, `no permission to write in ${path}`);
    }
  }
}

function storageError(what: string, dir: string, why: string): QuorateError {
  return new QuorateError('KAFKA_STORAGE_ERROR', `cannot ${what} ${dir}: ${why}. Nothing was changed`);
}

function isDirectory(path: string): boolean {
  try {
    return statIfThere(path)?.isDirectory() === true;
  } catch (thrown) {
    throw new QuorateError('KAFKA_STORAGE_ERROR', `cannot read ${path}: ${messageOf(thrown)}`);
  }
}

/**
 * Works on the files in a directory. Adds the directory to errors: those of `engine/storage` only name files within it.
 */
export function inDirectory<T>(dir: string, work: (disk: NodeDisk) => T): T {
  const result = caught(() => work(new NodeDisk(dir)));
  if (result instanceof QuorateError)
    throw new QuorateError(result.code, `${dir}: ${result.message}`, { cause: result });
  return result;
}

/** Creates the directory if needed. Throws STORAGE_STATE if it is in use. */
export function whileLocked<T>(dir: string, work: () => T): T {
  mkdirSync(dir, { recursive: true });
  const lock = lockDirectory(dir);
  try {
    return work();
  } finally {
    lock.release();
  }
}

/** Throws if a process uses the directory. `pid` null: none does. */
export function checkNotHeld(dir: string, pid: number | null, todo: string): void {
  if (pid !== null) throw stateError(`process ${pid} uses ${dir}: ${todo}`);
}

/** The command that formats the directory of this node, to suggest it. */
export function formatCommand({ file, nodeId, clusterId }: Pick<NodeConfig, 'file' | 'nodeId' | 'clusterId'>): string {
  const id = clusterId === null ? '<cluster id>' : shellWord(clusterId);
  return `quorate storage format -t ${id}${configFlag(file)} --node-id ${nodeId}`;
}
