/**
 * Moves a node's files from Kafka's controller to Quorate's. It may be interrupted at any step, and run again.
 *
 * Invariants:
 * 1. Kafka's log leaves its place only behind the guard, and the conversion never changes it.
 * 2. Quorate's controller cannot start before all its files are durable: `bootstrap.checkpoint` is moved in last.
 * 3. A stand-in remains one until that last step.
 */
import { join } from 'node:path';
import { stateError } from '../../base/common-errors.ts';
import type { Random } from '../../base/random.ts';
import { copy, exists, makeFolder, move, readFile, remove, writeFile } from '../../directories/file-tree.ts';
import { newDirectoryId } from '../../directories/format-plan.ts';
import { replaceFileOps } from '../../engine/storage/atomic-file.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import { formatDirectory } from '../../engine/storage/format.ts';
import {
  BOOTSTRAP_CHECKPOINT,
  LOCK_FILE,
  LOG_DIRECTORY,
  META_PROPERTIES,
  QUORUM_STATE,
} from '../../engine/storage/layout.ts';
import { isMadeHere, loadMetaProperties } from '../../engine/storage/meta-properties.ts';
import { formatQuorumState, INITIAL_QUORUM_STATE, loadQuorumState } from '../../engine/storage/quorum-state-file.ts';
import { subDisk, subReader } from '../../engine/storage/sub-disk.ts';
import { idForBroker } from '../../net/kafka/log/control-records.ts';
import { KafkaFiles } from '../follower/kafka-files.ts';
import type { ReplayedLog } from '../follower/kafka-replayer.ts';
import {
  type AdoptedNode,
  adoptionRequest,
  isFetchedFromQuorate,
  lastEpochOf,
  votersOfLastLeader,
} from '../kafka-files/kafka-adoption.ts';
import { type KafkaBootstrap, readKafkaBootstrap } from '../kafka-files/kafka-bootstrap.ts';
import { checkLevel, type KafkaMetadata, readKafkaMetadata, splitKafkaLog } from '../kafka-files/kafka-metadata.ts';
import { brokerObstacles } from '../verdict.ts';
import { guardState, kafkaBootstrapOf, setGuard } from './kafka-guard.ts';
import {
  BROKER_PROPERTIES,
  brokerCopyOf,
  flushLayout,
  HAND_BACK_EPOCH,
  hasIdentity,
  hasKeptKafkaLog,
  KAFKA_FOLDER,
  kafkaLogOf,
  type NodeLayout,
  QUORATE_FOLDER,
  STAGING_FOLDER,
} from './node-layout.ts';

/** Whether Quorate's controller can start on this node. */
export function hasQuorateController(layout: NodeLayout): boolean {
  const { files, home, dir } = layout;
  if (!hasIdentity(files, dir)) return false;
  if (home === dir) return guardState(layout) === null && isMadeHere(subReader(files, dir));
  const state = guardState(layout);
  return (state !== 'adopting' && state !== 'standingIn') || exists(files, join(dir, BOOTSTRAP_CHECKPOINT));
}

/** The directory with the metadata of Kafka's controller that is still to be adopted; null: there is none. */
export function kafkaMetadataIn(layout: NodeLayout): string | null {
  const { files, home, dir } = layout;
  if (hasQuorateController(layout) || guardState(layout) === 'adopted') return null;
  const kept = join(dir, KAFKA_FOLDER);
  if (exists(files, join(kept, LOG_DIRECTORY))) return kept;
  // Kafka 3.9 formats a controller without a log. Beside a broker, `storage format` goes on with such a directory.
  if (home === dir && hasIdentity(files, home) && exists(files, kafkaBootstrapOf(layout))) return home;
  // Beside the file that this program writes for a broker, the log is the broker's copy.
  return exists(files, kafkaLogOf(layout)) && !exists(files, join(home, BROKER_PROPERTIES)) ? home : null;
}

/** Reads Kafka's metadata, and throws if Quorate cannot go on with it. `mayBeNew`: there need not be a log. */
export function readAdoptable(disk: Disk, node: AdoptedNode, mayBeNew = false): KafkaMetadata {
  const found = readKafkaMetadata(disk, mayBeNew);
  // A controller without any metadata is only behind the others.
  if (found.state.features.metadataVersion > 0) checkLevel(found);
  lastEpochOf(disk, found);
  checkBrokers(found, node);
  return found;
}

/**
 * The options of Kafka's storage tool on this node; null: they are not known, or there is newer metadata. Throws
 * CORRUPT.
 */
export function bootstrapFor(layout: NodeLayout, { state }: KafkaMetadata): KafkaBootstrap | null {
  return state.features.metadataVersion > 0 ? null : readKafkaBootstrap(layout.files, kafkaBootstrapOf(layout));
}

function checkBrokers(found: KafkaMetadata, { nodeId, controllers }: AdoptedNode): void {
  const [first] = brokerObstacles(found, [nodeId, ...(found.voters ?? controllers).map(({ id }) => id)]);
  if (first !== undefined) throw stateError(`${first.problem}. While Kafka's controllers run, ${first.cure}`);
}

export interface AdoptionContext {
  readonly node: AdoptedNode;
  readonly random: Random;
  readonly wallMs: number;
  /** Throws if Kafka runs on this node. */
  readonly checkStopped: () => void;
  /** What a stand-in has applied of Kafka's log. Without it, the log is replayed from the newest snapshot. */
  readonly committed?: ReplayedLog | null;
  /** Throws if Quorate cannot go on with the metadata. For a log that has grown since it was checked. */
  readonly check?: (found: KafkaMetadata) => void;
}

/** Does the steps that are still missing. The node must have something to adopt, or be adopted already. */
export function adoptNode(layout: NodeLayout, context: AdoptionContext): void {
  const { files, home, dir } = layout;
  flushLayout(layout);
  if (!hasQuorateController(layout)) {
    const isFromStandIn = guardState(layout) === 'standingIn';
    if (!isFromStandIn) setGuard(layout, 'adopting');
    // Kafka may have been started since the command began.
    context.checkStopped();
    // The broker of a stand-in may be running, and does not start with anything in the place of Kafka's log.
    if (!isFromStandIn || !hasKeptKafkaLog(layout)) keepKafkaLog(layout);
    const staging = join(dir, STAGING_FOLDER);
    remove(files, staging);
    makeFolder(files, staging);
    writeController(layout, staging, context);
    install(layout, staging);
  }
  remove(files, join(dir, STAGING_FOLDER));
  if (home !== dir) setGuard(layout, 'adopted');
}

/**
 * A conversion that was killed right after its last step may not be durable. A controller must not start before it is,
 * or a power loss could turn the node into a stand-in again.
 */
export function settleConversion(layout: NodeLayout): void {
  const staging = join(layout.dir, STAGING_FOLDER);
  if (!exists(layout.files, staging) || !hasQuorateController(layout)) return;
  flushLayout(layout);
  remove(layout.files, staging);
}

/** Moves Kafka's log to the folder that keeps it, unless it is there. The guard must be set. */
export function keepKafkaLog(layout: NodeLayout): void {
  const { files, home, dir } = layout;
  if (!hasKeptKafkaLog(layout)) {
    // An interrupted hand-back of a stand-in may have left a part of it.
    if (home !== dir) remove(files, brokerCopyOf(layout));
    moveKafkaLogAside(layout);
  }
  if (home === dir) return;
  // Kafka locks its directories seconds after it has passed the guard. Such a process must not create an empty log.
  remove(files, kafkaLogOf(layout));
  writeFile(files, kafkaLogOf(layout), '');
}

/** Makes the kept folder, with Kafka's identity. The log moves there in the last step. */
export function moveKafkaLogAside(layout: NodeLayout): void {
  const { files, home, dir } = layout;
  const kept = join(dir, KAFKA_FOLDER);
  makeFolder(files, dir);
  makeFolder(files, kept);
  remove(files, join(kept, META_PROPERTIES));
  copy(files, join(home, META_PROPERTIES), join(kept, META_PROPERTIES));
  makeFolder(files, kafkaLogOf(layout));
  move(files, kafkaLogOf(layout), join(kept, LOG_DIRECTORY));
}

function writeController(layout: NodeLayout, staging: string, context: AdoptionContext): void {
  const { node, random, wallMs, committed = null } = context;
  const { files, home, dir } = layout;
  const [kafka, staged] = [subDisk(files, join(dir, KAFKA_FOLDER)), subDisk(files, staging)];
  if (committed === null) KafkaFiles.repair(kafka);
  const { found, base } = splitKafkaLog(kafka, committed, home === dir);
  context.check?.(found);
  if (!isUnusedHandBack(layout, kafka, found)) {
    const options = { directoryId: newDirectoryId(random), wallMs, base, bootstrap: bootstrapFor(layout, found) };
    formatDirectory(staged, adoptionRequest(kafka, found, node, options));
    return;
  }
  const kept = join(dir, QUORATE_FOLDER);
  for (const name of files.list(kept).filter((each) => each !== HAND_BACK_EPOCH && each !== LOCK_FILE))
    copy(files, join(kept, name), join(staging, name));
  // The node may have voted for a leader of Kafka, whose records must not outrank those that Quorate writes next.
  const leaderEpoch = lastEpochOf(kafka, found);
  if (leaderEpoch > (loadQuorumState(staged)?.leaderEpoch ?? 0))
    staged.runSync(replaceFileOps(QUORUM_STATE, formatQuorumState({ ...INITIAL_QUORUM_STATE, leaderEpoch })));
}

/**
 * Whether the node was handed back, but has no record from a leader of Kafka. It then gets Quorate's kept files back.
 * A converted log would have higher epochs, and would replace what the other nodes have committed since.
 */
export function isUnusedHandBack({ files, dir }: NodeLayout, kafka: Disk, found: KafkaMetadata): boolean {
  const kept = join(dir, QUORATE_FOLDER);
  const firstKafkaEpoch = readFile(files, join(kept, HAND_BACK_EPOCH));
  const identity = firstKafkaEpoch === null ? null : loadMetaProperties(subReader(files, kept));
  if (firstKafkaEpoch === null || identity?.clusterId !== found.clusterId) return false;
  if (isFetchedFromQuorate(kafka, found))
    return found.voters?.some(({ directoryId }) => directoryId === identity.directoryId) === true;
  if (found.end.epoch < Number(new TextDecoder().decode(firstKafkaEpoch))) return true;
  // Kafka may have started here while Quorate went on. It has then appended Quorate's records, without a snapshot.
  return votersOfLastLeader(kafka).includes(idForBroker(found.nodeId, found.nodeId));
}

/** Files are replaced in one step. Without `meta.properties`, a service script would format the directory again. */
function install({ files, dir }: NodeLayout, staging: string): void {
  remove(files, join(dir, LOG_DIRECTORY));
  const last = [META_PROPERTIES, BOOTSTRAP_CHECKPOINT];
  for (const name of [...files.list(staging).filter((each) => !last.includes(each)), ...last])
    move(files, join(staging, name), join(dir, name));
}
