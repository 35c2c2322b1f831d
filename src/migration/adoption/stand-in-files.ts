/**
 * Moves a node's files from Kafka's controller to a stand-in, and back. Each function may be interrupted at any step,
 * and be followed by any other. `adoptNode` ends the time as a stand-in.
 *
 * Invariants:
 * 1. The guard is set before anything else changes, and is removed last. Kafka never starts in between.
 * 2. Kafka's log moves in one step. The node is a stand-in while the log is in the kept folder, and Quorate's
 *    controller is not complete.
 * 3. The broker never gets Kafka's log, or a part of an earlier copy: its copy begins empty.
 */
import { join } from 'node:path';
import { assert, must } from '../../base/assert.ts';
import { stateError } from '../../base/common-errors.ts';
import { caught, QuorateError } from '../../base/error.ts';
import { exists, move, readFile, remove, writeFile } from '../../directories/file-tree.ts';
import { type KafkaIdentity, loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import { readFormatted } from '../../engine/storage/format.ts';
import { LOCK_FILE, LOG_DIRECTORY, META_PROPERTIES } from '../../engine/storage/layout.ts';
import { isMadeHere } from '../../engine/storage/meta-properties.ts';
import { subDisk, subReader } from '../../engine/storage/sub-disk.ts';
import { KafkaFiles } from '../follower/kafka-files.ts';
import { readKafkaQuorumState } from '../follower/kafka-quorum-state.ts';
import { hasQuorateController, keepKafkaLog } from './adopt-node.ts';
import { adoptCommand, guardState, refuseInterruptedStep, removeGuard, setGuard } from './kafka-guard.ts';
import {
  BROKER_PROPERTIES,
  brokerCopyOf,
  flushLayout,
  hasKeptKafkaLog,
  KAFKA_FOLDER,
  kafkaLogOf,
  type NodeLayout,
  QUORATE_FOLDER,
  ROLLING_HAND_BACK,
  STAGING_FOLDER,
} from './node-layout.ts';

/** Names in a controller's directory that no conversion puts there. */
const NEVER_INSTALLED: readonly string[] = [LOCK_FILE, KAFKA_FOLDER, QUORATE_FOLDER];

/** Whether the node starts as a stand-in for Kafka's controller. */
export function isStandIn(layout: NodeLayout): boolean {
  return hasStandInGuard(layout) && hasKeptKafkaLog(layout);
}

/** Whether the node is a stand-in, or was interrupted on its way between Kafka and a stand-in. */
export function hasStandInGuard(layout: NodeLayout): boolean {
  return layout.files.isDirectory(layout.home) && guardState(layout) === 'standingIn' && !hasQuorateController(layout);
}

/** Whether the node was a stand-in, and Kafka can start on it again. The empty kept folder shows that. */
export function wasStandIn(layout: NodeLayout): boolean {
  if (guardState(layout) !== null || hasQuorateController(layout) || hasKeptKafkaLog(layout)) return false;
  return exists(layout.files, join(layout.dir, KAFKA_FOLDER));
}

/**
 * Whether the node's broker must not be told about other controllers. A leader of Kafka would count a broker with a
 * voter's id as that voter, and such a leader may outlive the conversion of this node. The danger ends when the broker
 * has reached an epoch of Quorate, because it never fetches in an older one. And until all voters have joined, a Kafka
 * controller may be left over. It would tell the broker that the broker's own id leads, which ends the broker.
 */
export function brokerKnowsOnlyOwnNode(layout: NodeLayout, haveAllVotersJoined: boolean): boolean {
  const { files, dir } = layout;
  if (!hasKeptKafkaLog(layout)) return false;
  if (!hasQuorateController(layout) || !haveAllVotersJoined) return true;
  // The broker itself reports a damaged file.
  const found = caught(() => readKafkaQuorumState(subReader(files, brokerCopyOf(layout))));
  if (found === null || found instanceof QuorateError) return true;
  return found.state.epoch <= readFormatted(subDisk(files, dir)).adoptedEpoch;
}

/** The first epoch of Kafka, if a rolling hand-back has made the node a stand-in; null: none has. */
export function rollingHandBackEpoch({ files, dir }: NodeLayout): number | null {
  const bytes = readFile(files, join(dir, KAFKA_FOLDER, ROLLING_HAND_BACK));
  return bytes === null ? null : Number(new TextDecoder().decode(bytes));
}

/** The files of Kafka's controller, which a stand-in goes on writing. */
export function keptKafkaDisk({ files, dir }: NodeLayout): Disk {
  return subDisk(files, join(dir, KAFKA_FOLDER));
}

/** The cluster and node of a stand-in; null: it is not one. Throws STORAGE_STATE if its file cannot be used. */
export function standInIdentity(layout: NodeLayout): KafkaIdentity | null {
  return isStandIn(layout) ? loadKafkaIdentity(keptKafkaDisk(layout)) : null;
}

/** Throws STORAGE_STATE for a stand-in. For commands that work on the files of Quorate's controller. */
export function refuseStandIn(layout: NodeLayout, file: string): void {
  if (!hasStandInGuard(layout)) return;
  refuseInterruptedStep(layout, file);
  const what = `${layout.home} belongs to a stand-in, which has Kafka's files and no controller of Quorate yet`;
  throw stateError(`${what}. To see where the migration stands, run \`${adoptCommand(file, '--status')}\``);
}

/**
 * Does the steps that are still missing, and removes what a crash or an interrupted conversion has left. A stand-in
 * calls it at each start. `checkStopped` throws if Kafka runs on this node.
 */
export function makeStandIn(layout: NodeLayout, checkStopped: () => void): void {
  flushLayout(layout);
  assert(!hasQuorateController(layout), 'a node that was converted never becomes a stand-in again');
  setGuard(layout, 'standingIn');
  // Kafka may have been started since the command began.
  checkStopped();
  keepKafkaLog(layout);
  discardConversion(layout);
  KafkaFiles.repair(keptKafkaDisk(layout));
}

/** Gives Kafka its log back, with all that the stand-in has added. Does the steps that are still missing. */
export function handBackStandIn(layout: NodeLayout): void {
  const { files, home, dir } = layout;
  const kept = join(dir, KAFKA_FOLDER);
  flushLayout(layout);
  if (!hasStandInGuard(layout)) return;
  if (hasKeptKafkaLog(layout)) {
    discardConversion(layout);
    KafkaFiles.repair(keptKafkaDisk(layout));
    remove(files, kafkaLogOf(layout));
    move(files, join(kept, LOG_DIRECTORY), kafkaLogOf(layout));
  }
  remove(files, join(kept, META_PROPERTIES));
  remove(files, join(kept, ROLLING_HAND_BACK));
  if (home !== dir) {
    remove(files, brokerCopyOf(layout));
    remove(files, join(home, BROKER_PROPERTIES));
  }
  removeGuard(layout);
}

/** Kafka's log must be in the kept folder: on a node without a broker, Quorate's log has taken its place. */
function discardConversion(layout: NodeLayout): void {
  const { files, home, dir } = layout;
  if (home !== dir) remove(files, join(dir, META_PROPERTIES));
  else if (isMadeHere(subReader(files, dir))) {
    const original = readFile(files, join(dir, KAFKA_FOLDER, META_PROPERTIES));
    writeFile(files, join(dir, META_PROPERTIES), must(original, "the kept folder must have Kafka's identity"));
  }
  // A node that was handed back may have been about to get its former files again.
  const former = files.list(join(dir, QUORATE_FOLDER)).filter((name) => !NEVER_INSTALLED.includes(name));
  for (const name of new Set([LOG_DIRECTORY, STAGING_FOLDER, ...(home === dir ? [] : former)]))
    remove(files, join(dir, name));
}
