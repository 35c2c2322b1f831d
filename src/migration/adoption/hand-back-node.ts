/**
 * Moves the files of a node from Quorate's controller to Kafka's, or to a stand-in for it. It may be
 * interrupted at any step, and run again.
 *
 * Invariants:
 * 1. Quorate's controller loses its directory, in one step, before Kafka's log is made from it.
 * 2. The guard is removed last, when Kafka's log is complete and durable.
 * 3. On the way to a stand-in the guard stays, and the files of the broker are not touched: it is running.
 * 4. Without a broker, both controllers use the same directory. There, in place of invariant 1, the guard is set when a
 *    copy of Quorate's files and its conversion are durable. A conversion from before the guard is never used again.
 */
import { join } from 'node:path';
import { stateError } from '../../base/common-errors.ts';
import type { NodeConfig } from '../../config/config.ts';
import { copy, exists, flushFolders, makeFolder, move, remove, writeFile } from '../../directories/file-tree.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import { readFormatted } from '../../engine/storage/format.ts';
import { BOOTSTRAP_CHECKPOINT, LOG_DIRECTORY, META_PROPERTIES } from '../../engine/storage/layout.ts';
import { kafkaMetaProperties } from '../../engine/storage/meta-properties.ts';
import { loadQuorumState } from '../../engine/storage/quorum-state-file.ts';
import { type ReplayedDirectory, replayDirectory } from '../../engine/storage/replayed-directory.ts';
import { subDisk, subReader } from '../../engine/storage/sub-disk.ts';
import type { Voter } from '../../raft/membership/voters.ts';
import { firstKafkaEpochOf, writeKafkaQuorumState, writeLogForKafka } from '../kafka-files/kafka-controller.ts';
import { readKafkaLog } from '../kafka-files/kafka-metadata.ts';
import { hasQuorateController, moveKafkaLogAside } from './adopt-node.ts';
import { guardNode, guardState, removeGuard, setGuard, writeGuard } from './kafka-guard.ts';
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
  ROLLING_HAND_BACK,
  retiredDirOf,
  STAGING_FOLDER,
} from './node-layout.ts';
import { handBackStandIn, hasStandInGuard, wasStandIn } from './stand-in-files.ts';

/** What a hand-back needs from the configuration of a node. */
export interface HandedBackNode extends Pick<NodeConfig, 'nodeId' | 'kafkaListenerName'> {
  /** The file has controller.quorum.voters. */
  readonly hasVoters: boolean;
}

/** The directory with the files of Quorate's controller, wherever a hand-back has moved them; null: there is none. */
export function quorateFilesIn(layout: NodeLayout): string | null {
  const { files, dir } = layout;
  const state = guardState(layout);
  const moved = state === 'handingBack' || state === 'handingBackToStandIn' ? [retiredDirOf(layout)] : [];
  return [dir, ...moved, join(dir, QUORATE_FOLDER)].find((each) => hasIdentity(files, each)) ?? null;
}

/** Whether Kafka can start on the log that a hand-back has given it. */
export function isHandedBack(layout: NodeLayout): boolean {
  return guardState(layout) === null && quorateFilesIn(layout) === join(layout.dir, QUORATE_FOLDER);
}

export interface HandBackPlan {
  readonly found: ReplayedDirectory;
  /**
   * The node has no record from a leader of Quorate, so it gets Kafka's kept log back. A converted log would have
   * higher epochs, and would replace what Kafka's other controllers have committed since.
   */
  readonly restoresKafkaLog: boolean;
}

/** Reads the files of Quorate's controller in `source`, and throws if Kafka cannot go on with them. */
export function planHandBack(layout: NodeLayout, source: string): HandBackPlan {
  const { files } = layout;
  const disk = subDisk(files, source);
  const found = replayDirectory(disk);
  const restoresKafkaLog = found.end.epoch < readFormatted(disk).adoptedEpoch;
  const hasKafkaLog =
    exists(files, join(source, KAFKA_FOLDER, LOG_DIRECTORY)) ||
    (guardState(layout) === 'handingBack' && exists(files, kafkaLogOf(layout)));
  if (restoresKafkaLog && !hasKafkaLog) {
    const what = `this controller has never followed a Quorate leader, and the folder ${KAFKA_FOLDER} is gone`;
    throw stateError(`${what}: put it back, or let the controller catch up with \`quorate server\` first`);
  }
  if (!restoresKafkaLog && found.state.features.metadataVersion === 0)
    throw stateError(
      'it has no metadata yet: for a new cluster on Kafka alone, run kafka-storage format in empty directories',
    );
  return { found, restoresKafkaLog };
}

/** Whether a node without a broker was adopted, and has no record from a leader of Quorate. */
export function isUnusedAdoption(layout: NodeLayout): boolean {
  return hasKeptKafkaLog(layout) && hasQuorateController(layout) && planHandBack(layout, layout.dir).restoresKafkaLog;
}

/**
 * Gives such a node Kafka's log back. With the guard of a stand-in, Quorate's files count as a conversion that did not
 * finish. So an interruption leaves an adopted node or a stand-in.
 */
export function undoAdoption(layout: NodeLayout): void {
  const { files, dir } = layout;
  flushLayout(layout);
  outrankQuorateVote(layout, dir, replayDirectory(subDisk(files, dir)));
  writeGuard(layout, 'standingIn');
  handBackStandIn(layout);
}

/** A leader that this node voted for may have records, which must not outrank those that Kafka writes next. */
function outrankQuorateVote({ files }: NodeLayout, source: string, { voters }: ReplayedDirectory): void {
  const quorate = subDisk(files, source);
  if (hasTakenPart(quorate))
    writeKafkaQuorumState(subDisk(files, join(source, KAFKA_FOLDER)), firstKafkaEpochOf(quorate), voters);
}

/** Does the steps that are still missing. Returns what Kafka's format cannot hold. */
export function handBackNode(layout: NodeLayout, node: HandedBackNode): readonly string[] {
  const { files, home } = layout;
  flushLayout(layout);
  if (home === layout.dir) {
    const leftOut = wasStandIn(layout) ? [] : becomeStandIn(layout, node);
    handBackStandIn(layout);
    return leftOut;
  }
  if (isHandedBack(layout)) return [];
  if (guardState(layout) !== 'handingBack') {
    guardNode(layout);
    remove(files, retiredDirOf(layout));
    setGuard(layout, 'handingBack');
  }
  const leftOut = retireController(layout, node);
  remove(files, brokerCopyOf(layout));
  remove(files, join(home, BROKER_PROPERTIES));
  removeGuard(layout);
  return leftOut;
}

/**
 * Makes a stand-in of a node whose controller has stopped. Does the steps that are still missing. Returns what Kafka's
 * format cannot hold.
 */
export function becomeStandIn(layout: NodeLayout, node: HandedBackNode): readonly string[] {
  const { files, dir } = layout;
  flushLayout(layout);
  if (hasStandInGuard(layout)) return [];
  const leftOut = layout.home === dir ? convertInPlace(layout, node) : convertBesideBroker(layout, node);
  const firstKafkaEpoch = firstKafkaEpochOf(subDisk(files, join(dir, QUORATE_FOLDER)));
  writeFile(files, join(dir, KAFKA_FOLDER, ROLLING_HAND_BACK), `${firstKafkaEpoch}\n`);
  setGuard(layout, 'standingIn');
  return leftOut;
}

function convertBesideBroker(layout: NodeLayout, node: HandedBackNode): readonly string[] {
  const { files } = layout;
  if (guardState(layout) !== 'handingBackToStandIn') {
    remove(files, kafkaLogOf(layout));
    remove(files, retiredDirOf(layout));
    setGuard(layout, 'handingBackToStandIn');
  }
  const leftOut = retireController(layout, node);
  if (!hasKeptKafkaLog(layout)) moveKafkaLogAside(layout);
  return leftOut;
}

/** Invariant 4. A stand-in takes the files that Quorate's controller leaves for an unfinished conversion. */
function convertInPlace(layout: NodeLayout, node: HandedBackNode): readonly string[] {
  const { files, dir } = layout;
  const leftOut = guardState(layout) === 'handingBackToStandIn' ? [] : stageInPlace(layout, node);
  writeGuard(layout, 'handingBackToStandIn');
  const staging = join(dir, QUORATE_FOLDER, STAGING_FOLDER);
  const [staged, kept] = [join(staging, LOG_DIRECTORY), join(dir, KAFKA_FOLDER, LOG_DIRECTORY)];
  // A killed process may have moved the log without a flush.
  flushFolders(files, staging);
  if (exists(files, staged)) {
    remove(files, kept);
    move(files, staged, kept);
  }
  remove(files, staging);
  return leftOut;
}

/** Changes nothing that Quorate's controller needs for a start. */
function stageInPlace(layout: NodeLayout, node: HandedBackNode): readonly string[] {
  const { files, dir } = layout;
  const [copied, kept] = [join(dir, QUORATE_FOLDER), join(dir, KAFKA_FOLDER)];
  const { found, restoresKafkaLog } = planHandBack(layout, dir);
  remove(files, copied);
  makeFolder(files, copied);
  for (const name of [LOG_DIRECTORY, META_PROPERTIES, BOOTSTRAP_CHECKPOINT])
    copy(files, join(dir, name), join(copied, name));
  makeFolder(files, kept);
  if (!hasIdentity(files, kept))
    writeFile(files, join(kept, META_PROPERTIES), kafkaMetaProperties(found.metaProperties));
  if (!restoresKafkaLog) return stageKafkaLog(layout, copied, kafkaVoters(layout, dir, found, node), found.voters);
  outrankQuorateVote(layout, dir, found);
  return [];
}

/** Puts Kafka's log in its place, and Quorate's files into the folder that keeps them. */
function retireController(layout: NodeLayout, node: HandedBackNode): readonly string[] {
  const { files, dir } = layout;
  const retired = retiredDirOf(layout);
  if (hasIdentity(files, dir)) move(files, dir, retired);
  if (!exists(files, retired)) return [];
  const leftOut = exists(files, kafkaLogOf(layout)) ? [] : writeKafkaLog(layout, retired, node);
  for (const older of [KAFKA_FOLDER, QUORATE_FOLDER, STAGING_FOLDER]) remove(files, join(retired, older));
  makeFolder(files, dir);
  move(files, retired, join(dir, QUORATE_FOLDER));
  return leftOut;
}

function writeKafkaLog(layout: NodeLayout, source: string, node: HandedBackNode): readonly string[] {
  const { files } = layout;
  const { found, restoresKafkaLog } = planHandBack(layout, source);
  if (restoresKafkaLog) {
    outrankQuorateVote(layout, source, found);
    move(files, join(source, KAFKA_FOLDER, LOG_DIRECTORY), kafkaLogOf(layout));
    return [];
  }
  const leftOut = stageKafkaLog(layout, source, kafkaVoters(layout, source, found, node), found.voters);
  move(files, join(source, STAGING_FOLDER, LOG_DIRECTORY), kafkaLogOf(layout));
  return leftOut;
}

/** Converts the log in `source`, into the staging folder there. */
function stageKafkaLog(
  { files }: NodeLayout,
  source: string,
  voters: readonly Voter[] | null,
  current: readonly Voter[],
): readonly string[] {
  const quorate = subDisk(files, source);
  const staging = join(source, STAGING_FOLDER);
  remove(files, staging);
  makeFolder(files, staging);
  makeFolder(files, join(staging, LOG_DIRECTORY));
  const leftOut = writeLogForKafka(subDisk(files, staging), quorate, voters, current);
  writeFile(files, join(source, HAND_BACK_EPOCH), `${firstKafkaEpochOf(quorate)}\n`);
  return leftOut;
}

/** Whether the controller may have voted in an election of Quorate. */
function hasTakenPart(quorate: Disk): boolean {
  const quorumState = loadQuorumState(quorate);
  return quorumState?.leaderEpoch !== readFormatted(quorate).adoptedEpoch || quorumState.votedId !== null;
}

/**
 * The voters for Kafka's log; null: controller.quorum.voters has them. Kafka knows a voter by the id of its
 * metadata.log.dir, which only that node knows for sure. Without an id, Kafka accepts any directory of the node.
 */
function kafkaVoters(
  { files, home, dir }: NodeLayout,
  source: string,
  { voters, state }: ReplayedDirectory,
  node: HandedBackNode,
): readonly Voter[] | null {
  const kept = join(source, KAFKA_FOLDER);
  const former = exists(files, join(kept, LOG_DIRECTORY)) ? readKafkaLog(subReader(files, kept)).voters : null;
  if (former === null && node.hasVoters) return null;
  const directoryIdOf = (id: number): Voter['directoryId'] => {
    if (id === node.nodeId) return loadKafkaIdentity(subReader(files, home === dir ? kept : home))?.directoryId ?? null;
    const before = former?.find((voter) => voter.id === id)?.directoryId;
    // The node may have got a new disk since, unless its broker still reports that directory.
    return state.brokers.get(id)?.logDirs.find((directoryId) => directoryId === before) ?? null;
  };
  return voters.map((voter) => ({
    ...voter,
    directoryId: directoryIdOf(voter.id),
    endpoints: voter.endpoints.filter(({ name }) => name === node.kafkaListenerName),
  }));
}
