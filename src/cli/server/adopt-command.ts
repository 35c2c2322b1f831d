/** `quorate adopt`: moves a node from Kafka's own controller to Quorate's. Its broker keeps its data. */
import { join } from 'node:path';
import { shellWord } from '../../base/shell-word.ts';
import { ENVIRONMENT } from '../../config/environment/environment-source.ts';
import { holderOf, javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { readBesideKafka } from '../../server/join/follower/kafka-log.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { OVERRIDE, readConfiguredNode } from '../configured-node.ts';
import { confirm, YES } from '../confirm.ts';
import { requireStartable } from '../doctor/check-node.ts';
import { stateError, usageError } from '../errors.ts';
import { type AdoptedNode, isFetchedFromQuorate } from '../migration/kafka-adoption.ts';
import type { KafkaMetadata } from '../migration/kafka-metadata.ts';
import { argument, option } from '../options.ts';
import { brokerHolder } from '../storage/broker-directories.ts';
import { checkIdentity, checkNotHeld, inDirectory } from '../storage/format-node.ts';
import { nodeLines } from '../storage/state-text.ts';
import {
  adoptNode,
  bootstrapFor,
  hasQuorateController,
  isUnusedHandBack,
  kafkaMetadataIn,
  readAdoptable,
} from './adopt-node.ts';
import { exists, LocalFiles } from './file-tree.ts';
import { handBack } from './hand-back.ts';
import { guardState, refuseInterruptedMove } from './kafka-guard.ts';
import { movedMetricsLines } from './moved-metrics.ts';
import { hasIdentity, KAFKA_FOLDER, kafkaLogOf, type NodeLayout } from './node-layout.ts';

const ADOPT = [
  YES,
  argument('[file]', "the node's server.properties; default: -c, or the variables of Kafka's images"),
  option('--back', "hand the node back to Kafka's own controller"),
  option('--dry-run', 'read and check everything, write nothing; Kafka may be running'),
  OVERRIDE,
] as const;

export const ADOPT_COMMAND = runs(ADOPT, adopt);

async function adopt(context: CliContext, options: OptionsOf<typeof ADOPT>, named?: string): Promise<void> {
  const { io, print } = context;
  const config = named ?? options.config;
  const configured = readConfiguredNode(io, config === undefined ? options : { ...options, config });
  const { file, controller: node, broker } = configured;
  if (node === null)
    throw usageError(`${file} has only a broker, which needs no move: it works with either controller`);
  const layout = { files: new LocalFiles(), home: broker?.dirs[0] ?? node.dir, dir: node.dir };
  if (options.back === true) return handBack(context, options, { node, broker, layout, file });
  refuseInterruptedMove(layout, file, 'adopting');
  const { home, dir } = layout;
  const kafkaPid = (): number | null => (broker === null ? javaHolderOf(home) : (brokerHolder(broker)?.pid ?? null));
  const checkStopped = (): void => checkNotHeld(home, kafkaPid() ?? holderOf(dir), 'stop Kafka on this node first');
  const adoption = { node, random: io.random, wallMs: io.wallMs(), checkStopped };
  const dryRun = options.dryRun === true;
  const kept = join(dir, KAFKA_FOLDER);
  const start = `Do the same on the other nodes, then start each of them: quorate server${file === ENVIRONMENT ? '' : ` -c ${shellWord(file)}`}`;
  if (hasQuorateController(layout) && (guardState(layout) === 'adopting' || exists(layout.files, kept))) {
    if (!dryRun) adoptNode(layout, adoption);
    const data = { nodeId: node.nodeId, dir, kept, alreadyAdopted: true, dryRun };
    print(data, () => [`Node ${node.nodeId} is already adopted.`, start]);
    return;
  }
  const source = findSource(layout);
  const runningPid = dryRun ? kafkaPid() : null;
  if (runningPid === null) checkStopped();
  const { found, notes } = dryRun
    ? readBesideKafka(() => inspect(layout, source, node))
    : inspect(layout, source, node);
  const { clusterId, end } = found;
  checkIdentity(found, { ...node, dir: source });
  await requireStartable(io, { ...configured, clusterId }, 'adopt');
  const metrics = movedMetricsLines(node, broker !== null);
  const lines = [...nodeLines(node.nodeId, clusterId, found), ...notes];
  const data = { nodeId: node.nodeId, clusterId, endOffset: end.offset, epoch: end.epoch, dir, kept, dryRun };
  if (dryRun) {
    print({ ...data, kafkaRuns: runningPid !== null }, () => [
      ...lines,
      `Quorate's controller would continue with this metadata in ${dir}. Kafka's own files would be kept in ${kept}.`,
      ...metrics,
      ...(runningPid === null
        ? []
        : [`Kafka is running on this node (process ${runningPid}). Stop it before you adopt the node.`]),
    ]);
    return;
  }
  await confirm(io, options, `${lines.join(' ')} Quorate's controller takes it over`);
  adoptNode(layout, adoption);
  print(data, () => [
    ...lines,
    `Quorate's controller continues with this metadata in ${dir}. Kafka's own files are kept in ${kept}.`,
    ...metrics,
    start,
  ]);
}

const UNUSED_HAND_BACK =
  "No Kafka leader has written to this node since it was handed back, so Quorate's controller gets its own files back.";
const NO_METADATA =
  'No Kafka leader has written to this node. Unless other nodes have metadata, the cluster starts empty.';
const FETCHED_FROM_QUORATE =
  "Kafka has fetched this metadata from Quorate's controllers, which already have a leader. This controller will fetch it again.";

interface Inspection {
  readonly found: KafkaMetadata;
  /** Notes about this particular node, as sentences. */
  readonly notes: readonly string[];
}

/** Reads all that the adoption will read, and throws if Quorate cannot continue with it. */
function inspect(layout: NodeLayout, source: string, node: AdoptedNode): Inspection {
  return inDirectory(source, (disk) => {
    const found = readAdoptable(disk, node, layout.home === layout.dir);
    bootstrapFor(layout, found);
    if (isUnusedHandBack(layout, disk, found)) return { found, notes: [UNUSED_HAND_BACK] };
    if (found.end.offset === 0) return { found, notes: [NO_METADATA] };
    return { found, notes: isFetchedFromQuorate(disk, found) ? [FETCHED_FROM_QUORATE] : [] };
  });
}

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
