/** Checks the directories of a node: they must be writable, and formatted for this node of one cluster. */
import { accessSync, constants, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { caught, messageOf, QuorateError } from '../../base/error.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import type { NodeConfig } from '../../config/config.ts';
import { configFlag } from '../../config/environment/environment-source.ts';
import { type BrokerDirectory, readBrokerDirectories } from '../../directories/broker-directories.ts';
import { lostMetadataProblem } from '../../directories/empty-cluster.ts';
import { checkIdentity, checkWritable, formatCommand, readIdentity } from '../../directories/format-node.ts';
import { refuseMovedMetadata } from '../../directories/moved-metadata.ts';
import { isDirectory } from '../../directories/new-file.ts';
import { foreignFilesProblem, otherUserProblem } from '../../directories/ownership.ts';
import { readFormatted } from '../../engine/storage/format.ts';
import { LOG_DIRECTORY, QUORUM_STATE } from '../../engine/storage/layout.ts';
import { NodeDisk, statIfThere } from '../../engine/storage/node-disk.ts';
import { loadQuorumState } from '../../engine/storage/quorum-state-file.ts';
import { kafkaMetadataIn } from '../../migration/adoption/adopt-node.ts';
import { refuseKafkaMetadata } from '../../migration/adoption/adopted-target.ts';
import { KAFKA_FOLDER, type NodeLayout } from '../../migration/adoption/node-layout.ts';
import { refuseStandIn, standInIdentity } from '../../migration/adoption/stand-in-files.ts';
import { type ConfiguredNode, layoutOf, type NodeBroker } from '../configured-node.ts';
import type { NodeDisks } from '../disks/node-disks.ts';
import { directoriesOf, writtenDirectories } from '../maintenance/storage/changed-directories.ts';
import { checkDisks } from './check-disks.ts';
import { type Finding, ok, orProblem, problem, warning } from './doctor-finding.ts';
import type { CheckRules } from './purposes.ts';

/**
 * The folders that a broker accepts in log.dirs: those of partitions, also while they are moved or deleted, and a
 * cache.
 */
const BROKER_FOLDER = /^(.+-\d+(\.\S+-(delete|future|stray))?|remote-log-index-cache)$/;

/** `disks` null: what a start would lose is not checked. */
export async function checkDirectories(
  node: ConfiguredNode,
  rules: CheckRules,
  disks: NodeDisks | null,
): Promise<readonly Finding[]> {
  // After one of the first problems, the later checks would advise a format.
  const moved = orProblem('directory', () => {
    refuseMovedMetadata(directoriesOf(node), node.controller?.dir ?? null);
    return [];
  });
  if (moved.length > 0) return moved;
  // A mount point without its disk belongs to root, and chown is no cure for that.
  const losses = disks === null ? [] : await checkDisks(disks, rules);
  if (losses.some(({ status }) => status === 'problem')) return losses;
  const foreign = orProblem('directory', () => checkOwners(node, rules));
  return [...losses, ...(foreign.length > 0 ? foreign : checkContent(node, rules))];
}

function checkOwners(node: ConfiguredNode, { starts }: CheckRules): readonly Finding[] {
  const dirs = writtenDirectories(node);
  const foreign = (starts ? otherUserProblem(dirs, 'start') : null) ?? foreignFilesProblem(dirs);
  return foreign === null ? [] : [problem('directory', foreign, 'STORAGE_STATE')];
}

function checkContent(node: ConfiguredNode, rules: CheckRules): readonly Finding[] {
  const { controller, broker } = node;
  const ofController =
    controller === null
      ? []
      : checkController({ ...controller, clusterId: node.clusterId }, layoutOf(node, controller), broker, rules);
  if (broker === null) return ofController;
  // One command formats both, so the advice is given once.
  const isAdvised = ofController.some(({ status }) => status === 'problem');
  const ofBroker = orProblem('log-dirs', () => {
    const clusterId = node.clusterId ?? clusterIdIn(controller);
    const all = readBrokerDirectories(broker, clusterId);
    const [known = clusterId] = all.flatMap((each) => (each.kind === 'formatted' ? [each.identity.clusterId] : []));
    const format = `quorate storage format -t ${known === null ? '<cluster id>' : shellWord(known)} --ignore-formatted`;
    const todo = rules.needsFormat && !isAdvised ? `${format}${configFlag(node.file)}` : null;
    return all.flatMap((directory) => checkBrokerDirectory(broker, directory, todo));
  });
  return [...ofController, ...ofBroker];
}

/** The cluster of a controller's directory; null: it is not formatted, or cannot be read. */
export function clusterIdIn(controller: NodeConfig | null): string | null {
  const identity = controller === null ? null : caught(() => readIdentity(controller.dir));
  return identity === null || identity instanceof QuorateError ? null : identity.clusterId;
}

function checkController(
  config: NodeConfig,
  layout: NodeLayout,
  broker: NodeBroker | null,
  rules: CheckRules,
): readonly Finding[] {
  const { dir } = config;
  const unusable = directoryProblem(dir);
  if (unusable !== null) return [unusable];
  return orProblem('format', () => {
    const { home } = layout;
    const standIn = standInIdentity(layout);
    if (standIn !== null) {
      checkIdentity(standIn, { ...config, dir: join(dir, KAFKA_FOLDER) });
      checkWritable(home, 'write to');
      return [ok('format', `a stand-in for Kafka's controller ${standIn.nodeId} of cluster ${standIn.clusterId}`)];
    }
    const isKafkas = (): boolean => kafkaMetadataIn(layout) !== null;
    if (rules.runBy === 'kafka' || (rules.runBy === 'either' && isKafkas())) {
      checkWritable(home, 'write to');
      return [ok('format', `${home} has not been adopted yet: run \`quorate adopt\``)];
    }
    refuseStandIn(layout, config.file);
    if (broker !== null) refuseKafkaMetadata(broker, dir, config.file);
    const exists = existsSync(dir);
    const usable = exists ? [ok('directory', `${dir} exists and is writable`)] : [];
    const formatted = exists ? checkFormat(config, rules) : null;
    if (formatted !== null) return [...usable, formatted];
    if (!rules.needsFormat) {
      checkWritable(dir);
      return [...usable, ok('format', `${dir} can be formatted`)];
    }
    const lost = lostMetadataProblem(config);
    if (lost !== null) return [...usable, problem('format', lost, 'STORAGE_STATE')];
    const todo = `run \`${formatCommand(config)}\``;
    if (exists) return [...usable, problem('format', `${dir} is not formatted: ${todo}`, 'STORAGE_STATE')];
    return [problem('directory', `${dir} does not exist, so it is not formatted: ${todo}`, 'STORAGE_STATE')];
  });
}

/** Why a path cannot be used as a directory; null: it can, or does not exist yet. */
export function directoryProblem(dir: string): Finding | null {
  const refuse = (message: string): Finding => problem('directory', message, 'STORAGE_STATE');
  try {
    const found = statIfThere(dir);
    if (found === null) return null;
    if (!found.isDirectory()) return refuse(`${dir} is not a directory: move it away`);
  } catch (thrown) {
    return refuse(`${dir} cannot be read (${messageOf(thrown)}): check its path and permissions`);
  }
  const inside = join(dir, LOG_DIRECTORY);
  const denied = accessProblem(dir) ?? (isDirectory(inside) ? accessProblem(inside) : null);
  return denied === null ? null : refuse(`${denied}: change its owner or permissions`);
}

function accessProblem(path: string): string | null {
  try {
    accessSync(path, constants.R_OK | constants.W_OK | constants.X_OK);
    return null;
  } catch (thrown) {
    return `this user cannot read and write in ${path} (${messageOf(thrown)})`;
  }
}

/** null: the directory is not formatted. Throws if it belongs to another cluster or node. */
function checkFormat(config: NodeConfig, { starts }: CheckRules): Finding | null {
  const { dir } = config;
  const damaged = ({ message, code }: QuorateError): Finding =>
    problem('format', `${message}: restore the file from a backup of this node, or use another directory`, code);
  const identity = caught(() => readIdentity(dir));
  if (identity === null || identity instanceof QuorateError) return identity && damaged(identity);
  checkIdentity(identity, config);
  const formatted = ok('format', `formatted for node ${identity.nodeId} of cluster ${identity.clusterId}`);
  if (starts) return formatted;
  const disk = new NodeDisk(dir);
  const content = caught(() => readFormatted(disk));
  if (content instanceof QuorateError) return damaged(content);
  // The quorum state must not be restored from a backup.
  const state = caught(() => loadQuorumState(disk));
  if (state !== null && !(state instanceof QuorateError)) return formatted;
  const todo = 'restore this node from the others (quorate storage repair), or, if it has never run, format it again';
  return problem('format', `${dir}: ${state?.message ?? `${QUORUM_STATE} is missing`}: ${todo}`);
}

/** `todo`: the command that formats it; null: it need not be formatted yet. */
function checkBrokerDirectory(broker: NodeBroker, found: BrokerDirectory, todo: string | null): readonly Finding[] {
  const { dir } = found;
  const offline = (why: string): Finding => warning('log-dirs', `${why}. The broker starts without this directory`);
  if (found.kind === 'failed') return [offline(found.problem)];
  const denied = existsSync(dir) ? accessProblem(dir) : null;
  if (denied !== null && found.kind === 'formatted' && dir !== broker.dirs[0]) return [offline(denied)];
  if (denied !== null) return [problem('log-dirs', `${denied}: change its owner or permissions`, 'STORAGE_STATE')];
  const foreign = broker.logDirs.includes(dir) ? foreignFolders(dir) : [];
  if (typeof foreign === 'string')
    return [dir === broker.dirs[0] ? problem('log-dirs', foreign, 'KAFKA_STORAGE_ERROR') : offline(foreign)];
  if (foreign.length > 0) {
    const what = `Kafka does not start while ${dir} contains folders that are not its own: ${foreign.join(', ')}`;
    return [problem('log-dirs', `${what}. Move them away, or use a subfolder in log.dirs`, 'STORAGE_STATE')];
  }
  if (found.kind === 'formatted') return [ok('log-dirs', `${dir} is formatted for the broker, and writable`)];
  if (todo !== null)
    return [problem('log-dirs', `${dir} is not formatted for the broker: run \`${todo}\``, 'STORAGE_STATE')];
  return orProblem('log-dirs', () => {
    checkWritable(dir);
    return [ok('log-dirs', `${dir} can be formatted for the broker`)];
  });
}

/** A string: why the directory cannot be listed, as on a failing disk. */
function foreignFolders(dir: string): readonly string[] | string {
  if (!isDirectory(dir)) return [];
  try {
    return readdirSync(dir).filter((name) => !BROKER_FOLDER.test(name) && isDirectory(join(dir, name)));
  } catch (thrown) {
    return `${dir} cannot be read: ${messageOf(thrown)}`;
  }
}
