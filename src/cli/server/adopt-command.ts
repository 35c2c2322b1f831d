/** `quorate adopt`: moves a node from Kafka's own controller to Quorate's. Its broker keeps its data. */
import { copyFileSync, existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '../../base/shell-word.ts';
import { type NodeConfig, QUORATE } from '../../config/config.ts';
import { loadKafkaBroker } from '../../config/kafka-broker.ts';
import { javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { BOOTSTRAP_CHECKPOINT, LOG_DIRECTORY, META_PROPERTIES } from '../../engine/storage/layout.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { SUPPORTED_KRAFT_VERSIONS, type Voter } from '../../raft/voters.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { stateError } from '../errors.ts';
import { adoptedBase, lastEpochOf } from '../migration/kafka-adoption.ts';
import { checkLevel, type KafkaMetadata, readKafkaMetadata } from '../migration/kafka-metadata.ts';
import { argument, option } from '../options.ts';
import { readNode } from '../read-config.ts';
import { KAFKA_FOLDER, kafkaMetadataIn } from '../storage/broker-directories.ts';
import {
  checkIdentity,
  checkNotHeld,
  checkWritable,
  formatNode,
  inDirectory,
  readIdentity,
} from '../storage/format-node.ts';
import { planFormat } from '../storage/format-plan.ts';
import { nodeLines } from '../storage/state-text.ts';
import { handBack } from './hand-back.ts';

const ADOPT = [
  YES,
  argument('<file>', "the node's server.properties"),
  option('--back', "the other way: move the node back to Kafka's own controller"),
  option('--dry-run', 'read and check everything, write nothing'),
] as const;

export const ADOPT_COMMAND = runs(ADOPT, adopt);

async function adopt(context: CliContext, options: OptionsOf<typeof ADOPT>, file: string): Promise<void> {
  const { io, print } = context;
  const node = readNode(io, { ...options, config: file });
  const broker = loadKafkaBroker(file);
  if (options.back === true) return handBack(context, options, { node, broker, file });
  // The directory in which Kafka's own controller keeps its metadata.
  const home = broker?.dirs[0] ?? node.dir;
  const source = kafkaMetadataIn(home, node.dir);
  if (source === null) {
    const what = `${home} has no metadata of Kafka's own controller`;
    throw stateError(`${what}: there is nothing to adopt. A new node begins with \`quorate storage format\``);
  }
  checkNotHeld(home, javaHolderOf(home), 'stop Kafka on this node first');
  const found = inDirectory(source, readKafkaMetadata);
  checkLevel(found);
  const lastEpoch = inDirectory(source, (disk) => lastEpochOf(disk, found));
  const identity = readIdentity(source);
  if (identity !== null) checkIdentity(identity, { ...node, dir: source });
  checkWritable(home, 'write to');
  const { clusterId, end } = found;
  const kept = join(node.dir, KAFKA_FOLDER);
  const lines = nodeLines(node.nodeId, clusterId, found);
  const data = { nodeId: node.nodeId, clusterId, endOffset: end.offset, epoch: end.epoch, dir: node.dir, kept };
  if (options.dryRun === true) {
    print({ ...data, dryRun: true }, () => [
      ...lines,
      `Quorate's controller would go on with it in ${node.dir}. Kafka's own files would be kept in ${kept}.`,
    ]);
    return;
  }
  await confirm(io, options, `${lines.join(' ')} Quorate's controller takes it over`);
  if (source === home) setAside(home, node.dir);
  // Remove what an interrupted attempt has left. Kafka's own log is already in `kept`.
  rmSync(join(node.dir, LOG_DIRECTORY), { recursive: true, force: true });
  const plan = planFormat({ clusterId, noInitialControllers: true }, node, io.random);
  const { metadataVersion } = found.state.features;
  const wanted = { ...plan, metadataVersion, voters: votersOf(found, node) };
  formatNode(wanted, io.wallMs(), { base: adoptedBase(new NodeDisk(kept), found), lastEpoch });
  print({ ...data, dryRun: false }, () => [
    ...lines,
    `Quorate's controller goes on with it in ${node.dir}. Kafka's own files are kept in ${kept}.`,
    `Do the same on the other nodes, then start each of them: quorate server -c ${shellWord(file)}`,
  ]);
}

/** The voters in the log, as in Kafka, or else in the file. The first leader records their directory ids (D15). */
function votersOf(
  { voters }: KafkaMetadata,
  { nodeId, controllers, endpoints, kafkaListenerName }: NodeConfig,
): readonly Voter[] {
  const known = voters?.map(({ id, endpoints: listeners }) => {
    const address = listeners.find(({ name }) => name === kafkaListenerName) ?? listeners[0];
    const names = address === undefined ? [] : [...new Set([QUORATE, kafkaListenerName])];
    return {
      id,
      endpoints: id === nodeId ? endpoints : names.map((name) => ({ host: '', port: 0, ...address, name })),
    };
  });
  return (known ?? controllers)
    .map((voter) => ({ ...voter, directoryId: null, kraftVersion: SUPPORTED_KRAFT_VERSIONS }))
    .sort((a, b) => a.id - b.id);
}

/** Moves the metadata log in one step, after copying meta.properties, without which it cannot be read. A broker keeps its other files. */
function setAside(home: string, dir: string): void {
  const kept = join(dir, KAFKA_FOLDER);
  mkdirSync(kept, { recursive: true });
  copyFileSync(join(home, META_PROPERTIES), join(kept, META_PROPERTIES));
  renameSync(join(home, LOG_DIRECTORY), join(kept, LOG_DIRECTORY));
  if (home !== dir) return;
  for (const name of [META_PROPERTIES, BOOTSTRAP_CHECKPOINT])
    if (existsSync(join(home, name))) rmSync(join(home, name));
}
