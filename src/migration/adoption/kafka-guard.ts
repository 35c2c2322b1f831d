/**
 * Keeps Kafka from starting on a node that Quorate runs. Without its log, Kafka's controller would begin an empty
 * cluster, and the broker would give up all its partitions.
 *
 * The guard is a text in place of `bootstrap.checkpoint`. Kafka reads that file in its metadata directory before it
 * opens any log, and exits if it has no metadata.version. `kafka-storage format --ignore-formatted` leaves it alone as
 * long as `meta.properties` is there. The broker that Quorate starts gets another metadata directory.
 *
 * The text also records how far a step has come, so that an interrupted one is finished before anything else happens.
 */
import { join } from 'node:path';
import { stateError } from '../../base/common-errors.ts';
import { caught, QuorateError } from '../../base/error.ts';
import type { Random } from '../../base/random.ts';
import { shellWord } from '../../base/text/shell-word.ts';
import { ENVIRONMENT } from '../../config/environment/environment-source.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { propertyLine } from '../../config/kafka/properties-text.ts';
import { exists, makeFolder, move, readFile, remove, writeFile } from '../../directories/file-tree.ts';
import { newDirectoryId } from '../../directories/format-plan.ts';
import { BOOTSTRAP_CHECKPOINT, LOG_DIRECTORY, META_PROPERTIES } from '../../engine/storage/layout.ts';
import { kafkaMetaProperties, loadMetaProperties, type MetaProperties } from '../../engine/storage/meta-properties.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import { brokerCopyOf, flushLayout, hasKeptKafkaLog, kafkaLogOf, type NodeLayout } from './node-layout.ts';

/** These texts are on disks, so they must not change. */
const TEXTS = {
  adopting: 'This file keeps Kafka from starting here. `quorate adopt` has not finished: run it again.\n',
  adopted: 'This file keeps Kafka from starting here. Use `quorate server`, or `quorate adopt --back` first.\n',
  handingBack: 'This file keeps Kafka from starting here. `quorate adopt --back` has not finished: run it again.\n',
  handingBackToStandIn:
    'This file keeps Kafka from starting here. This node is becoming a stand-in: start `quorate server`.\n',
  standingIn:
    'This file keeps Kafka from starting here. This node is a stand-in: use `quorate server`, or `quorate adopt --back` first.\n',
} as const;
export type GuardState = keyof typeof TEXTS;

/** Kafka's own file, while the guard is in its place. */
const SAVED_CHECKPOINT = `${BOOTSTRAP_CHECKPOINT}.kafka`;

/** null: there is no guard. */
export function guardState({ files, home }: NodeLayout): GuardState | null {
  const text = new TextDecoder().decode(readFile(files, join(home, BOOTSTRAP_CHECKPOINT)) ?? new Uint8Array());
  return (Object.keys(TEXTS) as GuardState[]).find((state) => TEXTS[state] === text) ?? null;
}

/** Where Kafka's own `bootstrap.checkpoint` is, if it has one. */
export function kafkaBootstrapOf(layout: NodeLayout): string {
  return join(layout.home, guardState(layout) === null ? BOOTSTRAP_CHECKPOINT : SAVED_CHECKPOINT);
}

export function setGuard(layout: NodeLayout, state: GuardState): void {
  const { files, home } = layout;
  const before = guardState(layout);
  if (before === state) return;
  const original = before === null ? readFile(files, join(home, BOOTSTRAP_CHECKPOINT)) : null;
  if (original !== null) writeFile(files, join(home, SAVED_CHECKPOINT), original);
  writeGuard(layout, state);
}

/** Does not save the file that is in the guard's place. */
export function writeGuard({ files, home }: NodeLayout, state: GuardState): void {
  writeFile(files, join(home, BOOTSTRAP_CHECKPOINT), TEXTS[state]);
}

export function removeGuard({ files, home }: NodeLayout): void {
  const [saved, guard] = [join(home, SAVED_CHECKPOINT), join(home, BOOTSTRAP_CHECKPOINT)];
  if (exists(files, saved)) move(files, saved, guard);
  else remove(files, guard);
}

/** The command `adopt` for the node with this configuration, to suggest it. */
export function adoptCommand(
  file: string,
  flag: '--back' | '--rolling' | '--status' | '--back --rolling' | '--back --status' | null = null,
): string {
  return `quorate adopt${flag === null ? '' : ` ${flag}`}${file === ENVIRONMENT ? '' : ` ${shellWord(file)}`}`;
}

/** Throws STORAGE_STATE if a step was interrupted, unless it is the `resumed` one. `file`: the configuration. */
export function refuseInterruptedStep(layout: NodeLayout, file: string, resumed: GuardState | null = null): void {
  const state = guardState(layout);
  if (state === null || state === 'adopted' || state === resumed) return;
  if (state === 'handingBackToStandIn')
    throw stateError(
      `a rolling hand-back was interrupted in ${layout.home}. To finish the step, start \`quorate server\``,
    );
  if (state === 'standingIn') {
    if (hasKeptKafkaLog(layout)) return;
    const either = `Run \`${adoptCommand(file, '--rolling')}\` or \`${adoptCommand(file, '--back')}\` again`;
    throw stateError(`a step of the migration in ${layout.home} was interrupted. ${either}`);
  }
  const command = adoptCommand(file, state === 'handingBack' ? '--back' : null);
  throw stateError(`a step of the migration in ${layout.home} was interrupted. To finish it, run \`${command}\` again`);
}

/**
 * Sets the guard on a stopped node with a broker and a formatted controller, and clears the place of Kafka's log.
 * Earlier releases set no guard, and had the broker's copy of the metadata in that place.
 */
export function guardNode(layout: NodeLayout): void {
  const { files } = layout;
  flushLayout(layout);
  setGuard(layout, 'adopted');
  makeFolder(files, brokerCopyOf(layout));
  const [old, copy] = [kafkaLogOf(layout), join(brokerCopyOf(layout), LOG_DIRECTORY)];
  if (files.isDirectory(old) && !exists(files, copy)) move(files, old, copy);
  else remove(files, old);
}

/** Guards the node, and formats the broker's own metadata directory. Returns the broker that uses this directory. */
export function prepareGuardedBroker(
  layout: NodeLayout,
  broker: KafkaBroker,
  owner: Omit<MetaProperties, 'directoryId'>,
  random: Random,
): KafkaBroker {
  guardNode(layout);
  return withOwnCopy(layout, broker, owner, random);
}

/**
 * Formats the broker's own metadata directory, if needed, and returns the broker that uses it. Kafka's log must have
 * left its place: the broker does not start with anything there.
 */
export function withOwnCopy(
  layout: NodeLayout,
  broker: KafkaBroker,
  { clusterId, nodeId }: Omit<MetaProperties, 'directoryId'>,
  random: Random,
): KafkaBroker {
  const { files } = layout;
  const folder = brokerCopyOf(layout);
  remove(files, kafkaLogOf(layout));
  makeFolder(files, folder);
  const found = caught(() => loadMetaProperties(subReader(files, folder)));
  if (found instanceof QuorateError && found.code === 'KAFKA_STORAGE_ERROR') throw found;
  // A damaged file is written again. Nothing depends on its directory id, because this folder has no partitions.
  if (found instanceof QuorateError || found?.clusterId !== clusterId || found.nodeId !== nodeId) {
    const properties = kafkaMetaProperties({ clusterId, nodeId, directoryId: newDirectoryId(random) });
    writeFile(files, join(folder, META_PROPERTIES), properties);
  }
  const override = Buffer.from(propertyLine('metadata.log.dir', folder), 'latin1');
  return { ...broker, properties: new Uint8Array(Buffer.concat([broker.properties, override])) };
}
