/** `quorate adopt`: moves a node from Kafka's own controller to Quorate's. Its broker keeps its data. */
import { join } from 'node:path';
import { KafkaFiles } from '../../server/join/follower/kafka-files.ts';
import { readBesideKafka } from '../../server/join/follower/kafka-log.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { type OptionsOf, runs } from '../command.ts';
import { OVERRIDE, readConfiguredNode } from '../configured-node.ts';
import { confirm, YES } from '../confirm.ts';
import { requireStartable } from '../doctor/check-node.ts';
import { usageError } from '../errors.ts';
import { type AdoptedNode, isFetchedFromQuorate } from '../migration/kafka-adoption.ts';
import type { KafkaMetadata } from '../migration/kafka-metadata.ts';
import { checkStatusOptions, STATUS_OPTIONS, showMoveStatus } from '../migration/status-command.ts';
import { argument, option } from '../options.ts';
import { checkIdentity, inDirectory, whileLocked } from '../storage/format-node.ts';
import { nodeLines } from '../storage/state-text.ts';
import { adoptNode, bootstrapFor, hasQuorateController, isUnusedHandBack, readAdoptable } from './adopt-node.ts';
import { adoptRolling } from './adopt-rolling.ts';
import {
  askOtherVoters,
  checkStopped,
  findSource,
  HINT_TIMEOUT_MS,
  kafkaPid,
  serverCommand,
  type Target,
} from './adopted-target.ts';
import { exists } from './file-tree.ts';
import { handBack } from './hand-back.ts';
import { adoptCommand, guardState, refuseInterruptedMove } from './kafka-guard.ts';
import { movedMetricsLines } from './moved-metrics.ts';
import { KAFKA_FOLDER, localLayout, type NodeLayout } from './node-layout.ts';
import { hasStandInGuard, isStandIn, keptKafkaDisk } from './stand-in-files.ts';

const ADOPT = [
  YES,
  argument('[file]', "the node's server.properties; default: -c, or the variables of Kafka's images"),
  option(
    '--rolling',
    "move one node at a time: it stands in for Kafka's controller until the last one stops",
  ).conflicts('back'),
  option('--back', "hand the node back to Kafka's own controller"),
  option('--dry-run', 'read and check everything, write nothing; Kafka may be running'),
  ...STATUS_OPTIONS,
  OVERRIDE,
] as const;

export const ADOPT_COMMAND = runs(ADOPT, adopt);

async function adopt(context: CliContext, options: OptionsOf<typeof ADOPT>, named?: string): Promise<void> {
  const { io, print } = context;
  checkStatusOptions(options);
  const config = named ?? options.config;
  const configured = readConfiguredNode(io, config === undefined ? options : { ...options, config });
  if (options.status === true) return showMoveStatus(context, options, configured);
  const { file, controller: node, broker } = configured;
  if (node === null)
    throw usageError(`${file} has only a broker, which needs no move: it works with either controller`);
  const layout = localLayout(node, broker);
  const target = { node, broker, layout, file };
  if (options.back === true) return handBack(context, options, target);
  const isRolling = options.rolling === true;
  if (!isRolling || !hasStandInGuard(layout)) refuseInterruptedMove(layout, file, 'adopting');
  const { dir } = layout;
  const adoption = { node, random: io.random, wallMs: io.wallMs(), checkStopped: () => checkStopped(target) };
  const dryRun = options.dryRun === true;
  const kept = join(dir, KAFKA_FOLDER);
  const others = isRolling ? 'Start this node' : 'Do the same on the other nodes, then start each of them';
  const start = `${others}: ${serverCommand(file)}`;
  if (hasQuorateController(layout) && (guardState(layout) === 'adopting' || exists(layout.files, kept))) {
    if (!dryRun) adoptNode(layout, adoption);
    const data = { nodeId: node.nodeId, dir, kept, alreadyAdopted: true, dryRun };
    print(data, () => [`Node ${node.nodeId} is already adopted.`, start]);
    return;
  }
  if (isRolling) return adoptRolling(context, options, target, configured);
  const source = findSource(layout);
  const runningPid = dryRun ? kafkaPid(target) : null;
  if (runningPid === null) checkStopped(target);
  // After a power loss, a stand-in's log may end with a write that must be cut off first.
  if (!dryRun && isStandIn(layout)) whileLocked(dir, () => KafkaFiles.repair(keptKafkaDisk(layout)));
  const { found, notes } = dryRun
    ? readBesideKafka(() => inspect(layout, source, node))
    : inspect(layout, source, node);
  const { clusterId, end } = found;
  checkIdentity(found, { ...node, dir: source });
  await requireStartable(io, { ...configured, clusterId }, 'adopt');
  const metrics = movedMetricsLines(node, broker !== null);
  const lines = [...nodeLines(node.nodeId, clusterId, found), ...notes, ...(await leaderNotes(io, target, found))];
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
  // A service manager may start a stand-in at any moment, which would go on writing the log.
  if (isStandIn(layout)) whileLocked(dir, () => adoptNode(layout, adoption));
  else adoptNode(layout, adoption);
  print(data, () => [
    ...lines,
    `Quorate's controller continues with this metadata in ${dir}. Kafka's own files are kept in ${kept}.`,
    ...metrics,
    start,
  ]);
}

/** Points to the rolling move if another of Kafka's controllers still leads. */
async function leaderNotes(io: CliIo, { node, layout, file }: Target, found: KafkaMetadata): Promise<string[]> {
  const responses = await askOtherVoters(io, node, found, HINT_TIMEOUT_MS);
  const leaderIds = responses.flatMap((each) => (each.kind === 'accepted' ? (each.leaderId ?? []) : []));
  if (leaderIds.length === 0) return [];
  const what = `Kafka's quorum still has a leader (node ${leaderIds[0]}), and an adopted node takes no part in it.`;
  if (isStandIn(layout))
    return [what, 'As a stand-in, this node takes over by itself when the last Kafka controller stops.'];
  return [what, `To move one node at a time while the cluster runs, use \`${adoptCommand(file, '--rolling')}\`.`];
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
