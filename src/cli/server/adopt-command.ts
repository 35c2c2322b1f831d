/** `quorate adopt`: moves a node from Kafka's own controller to Quorate's. Its broker keeps its data. */
import { join } from 'node:path';
import { shellWord } from '../../base/shell-word.ts';
import { loadKafkaBroker } from '../../config/kafka-broker.ts';
import { holderOf, javaHolderOf } from '../../engine/storage/directory-lock.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { confirm, YES } from '../confirm.ts';
import { stateError } from '../errors.ts';
import { isFetchedFromQuorate } from '../migration/kafka-adoption.ts';
import { argument, option } from '../options.ts';
import { readNode } from '../read-config.ts';
import { brokerHolder } from '../storage/broker-directories.ts';
import { checkIdentity, checkNotHeld, checkWritable, inDirectory, readIdentity } from '../storage/format-node.ts';
import { nodeLines } from '../storage/state-text.ts';
import { adoptNode, hasQuorateController, isUnusedHandBack, kafkaMetadataIn, readAdoptable } from './adopt-node.ts';
import { exists, LocalFiles } from './file-tree.ts';
import { handBack } from './hand-back.ts';
import { guardState, refuseInterruptedMove } from './kafka-guard.ts';
import { hasIdentity, KAFKA_FOLDER, kafkaLogOf, type NodeLayout } from './node-layout.ts';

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
  const layout = { files: new LocalFiles(), home: broker?.dirs[0] ?? node.dir, dir: node.dir };
  if (options.back === true) return handBack(context, options, { node, broker, layout, file });
  refuseInterruptedMove(layout, file, 'adopting');
  const { home, dir } = layout;
  const checkStopped = (): void => {
    const kafka = broker === null ? javaHolderOf(home) : (brokerHolder(broker)?.pid ?? null);
    checkNotHeld(home, kafka ?? holderOf(dir), 'stop Kafka on this node first');
  };
  const adoption = { node, random: io.random, wallMs: io.wallMs(), checkStopped };
  const dryRun = options.dryRun === true;
  const kept = join(dir, KAFKA_FOLDER);
  const start = `Do the same on the other nodes, then start each of them: quorate server -c ${shellWord(file)}`;
  if (hasQuorateController(layout) && (guardState(layout) === 'adopting' || exists(layout.files, kept))) {
    if (!dryRun) adoptNode(layout, adoption);
    const data = { nodeId: node.nodeId, dir, kept, alreadyAdopted: true, dryRun };
    print(data, () => [`Node ${node.nodeId} is already adopted.`, start]);
    return;
  }
  const source = findSource(layout);
  checkStopped();
  const found = inDirectory(source, (disk) => readAdoptable(disk, node));
  const identity = readIdentity(source);
  if (identity !== null) checkIdentity(identity, { ...node, dir: source });
  checkWritable(home, 'write to');
  const { clusterId, end } = found;
  const lines = [
    ...nodeLines(node.nodeId, clusterId, found),
    ...inDirectory(source, (disk) => {
      if (isUnusedHandBack(layout, disk, found)) return [UNUSED_HAND_BACK];
      return isFetchedFromQuorate(disk, found) ? [FETCHED_FROM_QUORATE] : [];
    }),
  ];
  const data = { nodeId: node.nodeId, clusterId, endOffset: end.offset, epoch: end.epoch, dir, kept, dryRun };
  if (dryRun) {
    print(data, () => [
      ...lines,
      `Quorate's controller would go on with it in ${dir}. Kafka's own files would be kept in ${kept}.`,
    ]);
    return;
  }
  await confirm(io, options, `${lines.join(' ')} Quorate's controller takes it over`);
  adoptNode(layout, adoption);
  print(data, () => [
    ...lines,
    `Quorate's controller goes on with it in ${dir}. Kafka's own files are kept in ${kept}.`,
    start,
  ]);
}

const UNUSED_HAND_BACK =
  "No leader of Kafka has written to this node since it was handed back, so Quorate's controller gets its own files back.";
const FETCHED_FROM_QUORATE =
  "Kafka has fetched this metadata from Quorate's controllers, which already have a leader. This one fetches it anew.";

/** The directory to adopt. Throws if there is none, or more than one. */
function findSource(layout: NodeLayout): string {
  const { files, home, dir } = layout;
  const source = kafkaMetadataIn(layout);
  if (source === null) {
    const what = `${home} has no metadata of Kafka's own controller`;
    throw stateError(`${what}: there is nothing to adopt. A new node begins with \`quorate storage format\``);
  }
  const canKafkaStart = guardState(layout) === null && hasIdentity(files, home) && exists(files, kafkaLogOf(layout));
  if (home === dir && source !== home && canKafkaStart) {
    const what = `both ${home} and ${source} have a log of Kafka's controller`;
    throw stateError(`${what}. Move away the one that your cluster does not use`);
  }
  return source;
}
