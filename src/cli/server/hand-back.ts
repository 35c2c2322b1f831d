/** `quorate adopt --back`: moves a node back to Kafka's own controller. Its broker keeps its data. */
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '../../base/shell-word.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { KafkaBroker } from '../../config/kafka-broker.ts';
import { holderOf } from '../../engine/storage/directory-lock.ts';
import { type FoldedDirectory, foldDirectory } from '../../engine/storage/folded-directory.ts';
import { LOG_DIRECTORY } from '../../engine/storage/layout.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import type { Voter } from '../../raft/voters.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, type YES } from '../confirm.ts';
import { stateError, usageError } from '../errors.ts';
import { writeLogForKafka } from '../migration/kafka-controller.ts';
import { readKafkaMetadata } from '../migration/kafka-metadata.ts';
import type { DRY_RUN } from '../options.ts';
import { BROKER_PROPERTIES, brokerHolder, KAFKA_FOLDER } from '../storage/broker-directories.ts';
import { checkNotHeld, inDirectory, readIdentity } from '../storage/format-node.ts';
import { nodeLines } from '../storage/state-text.ts';

/** Folder in the controller's directory that keeps the files of Quorate's controller after Kafka's has taken over. */
const QUORATE_FOLDER = 'quorate';
/** Holds incomplete files. Brokers ignore it, like all folders `__cluster_metadata-…`. */
const PART_FOLDER = '__cluster_metadata-2';

export async function handBack(
  { io, print }: CliContext,
  options: OptionsOf<[typeof YES, typeof DRY_RUN]>,
  { node, broker, file }: { readonly node: NodeConfig; readonly broker: KafkaBroker | null; readonly file: string },
): Promise<void> {
  if (broker === null) {
    const what = 'this file has no broker (process.roles=controller)';
    throw usageError(`${what}: use \`quorate snapshot export\` for it (docs/kafka.md)`);
  }
  const [home] = broker.dirs;
  if (readIdentity(node.dir) === null)
    throw stateError(`${node.dir} has no controller of Quorate's: there is nothing to hand back`);
  checkNotHeld(home, holderOf(node.dir) ?? brokerHolder(broker)?.pid ?? null, 'stop this node first');
  const found = inDirectory(node.dir, foldDirectory);
  if (found.state.features.metadataVersion === 0) {
    const what = `${node.dir} has no metadata yet`;
    throw stateError(`${what}: for a new cluster on Kafka alone, run kafka-storage format in empty directories`);
  }
  const voters = kafkaVoters(found, node, broker.hasVoters);
  const { end } = found;
  const { clusterId } = found.metaProperties;
  const lines = nodeLines(node.nodeId, clusterId, found);
  const kept = join(node.dir, QUORATE_FOLDER);
  const data = { nodeId: node.nodeId, clusterId, endOffset: end.offset, epoch: end.epoch, dir: home, kept };
  if (options.dryRun === true) {
    print({ ...data, dryRun: true }, () => [
      ...lines,
      `Kafka's own controller would go on with it in ${home}. Quorate's files would be kept in ${kept}.`,
    ]);
    return;
  }
  await confirm(io, options, `${lines.join(' ')} Kafka's own controller takes it over`);
  const part = join(home, PART_FOLDER);
  rmSync(part, { recursive: true, force: true });
  const leftOut = writeLogForKafka(new NodeDisk(part), new NodeDisk(node.dir), voters, found.voters);
  rmSync(join(home, LOG_DIRECTORY), { recursive: true, force: true });
  renameSync(join(part, LOG_DIRECTORY), join(home, LOG_DIRECTORY));
  rmSync(join(home, BROKER_PROPERTIES), { force: true });
  keep(node.dir, part);
  print({ ...data, leftOut, dryRun: false }, () => [
    ...lines,
    `Kafka's own controller goes on with it in ${home}. Quorate's files are kept in ${kept}.`,
    ...leftOut.map((what) => `Left out: ${what}.`),
    `Do the same on the other nodes, then start each of them: kafka-server-start.sh ${shellWord(file)}`,
  ]);
}

/** Moves the controller's files into a folder of their own, so that they cannot be mistaken for a working one. */
function keep(dir: string, part: string): void {
  for (const older of [KAFKA_FOLDER, QUORATE_FOLDER]) rmSync(join(dir, older), { recursive: true, force: true });
  rmSync(part, { recursive: true, force: true });
  renameSync(dir, part);
  mkdirSync(dir);
  renameSync(part, join(dir, QUORATE_FOLDER));
}

/**
 * The voters for Kafka's log, with the directory ids of Kafka's own controllers; null: controller.quorum.voters has them.
 * `hasVoters`: the file has that key. Throws if a directory id is not known.
 */
function kafkaVoters(
  { voters, state }: FoldedDirectory,
  node: NodeConfig,
  hasVoters: boolean,
): readonly Voter[] | null {
  const kept = join(node.dir, KAFKA_FOLDER);
  const former = existsSync(join(kept, LOG_DIRECTORY)) ? readKafkaMetadata(new NodeDisk(kept)).voters : null;
  if (former === null && hasVoters) return null;
  return voters.map((voter) => {
    const dirs = state.brokers.get(voter.id)?.logDirs ?? [];
    const directoryId =
      former?.find(({ id }) => id === voter.id)?.directoryId ?? (dirs.length === 1 ? dirs[0] : undefined);
    if (directoryId === undefined) {
      const what = `the directory of Kafka's controller ${voter.id} is not known`;
      throw stateError(`${what}: name all voters in controller.quorum.voters in the file of each node`);
    }
    return { ...voter, directoryId, endpoints: voter.endpoints.filter(({ name }) => name === node.kafkaListenerName) };
  });
}
