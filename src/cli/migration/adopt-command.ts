/** `quorate adopt`: moves a node from Kafka's own controller to Quorate's. Its broker keeps its data. */
import { join } from 'node:path';
import { stateError, usageError } from '../../base/common-errors.ts';
import { exists } from '../../directories/file-tree.ts';
import { checkIdentity, inDirectory, whileLocked } from '../../directories/format-node.ts';
import {
  adoptNode,
  bootstrapFor,
  hasQuorateController,
  isUnusedHandBack,
  readAdoptable,
} from '../../migration/adoption/adopt-node.ts';
import {
  askOtherVoters,
  checkStopped,
  findSource,
  kafkaPid,
  serverCommand,
  type Target,
  VOTERS_TIMEOUT_MS,
} from '../../migration/adoption/adopted-target.ts';
import { adoptCommand, guardState, refuseInterruptedStep } from '../../migration/adoption/kafka-guard.ts';
import { earlyAdoptionProblem, signOfKafkaQuorum } from '../../migration/adoption/kafka-quorum.ts';
import { KAFKA_FOLDER, localLayout, type NodeLayout } from '../../migration/adoption/node-layout.ts';
import { hasStandInGuard, isStandIn, keptKafkaDisk } from '../../migration/adoption/stand-in-files.ts';
import { KafkaFiles } from '../../migration/follower/kafka-files.ts';
import { readBesideKafka } from '../../migration/follower/kafka-log.ts';
import { type AdoptedNode, isFetchedFromQuorate } from '../../migration/kafka-files/kafka-adoption.ts';
import type { KafkaMetadata } from '../../migration/kafka-files/kafka-metadata.ts';
import { requireStartable } from '../../node/checks/check-node.ts';
import { readConfiguredNode } from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { type OptionsOf, runs } from '../command.ts';
import { OVERRIDE } from '../config-options.ts';
import { confirm, YES } from '../confirm.ts';
import { argument, option } from '../options.ts';
import { nodeLines } from '../storage/state-text.ts';
import { adoptRolling } from './adopt-rolling.ts';
import { handBack } from './hand-back.ts';
import { metricsLines } from './metrics-text.ts';
import { checkStatusOptions, STATUS_OPTIONS, showMigrationStatus } from './status-command.ts';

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
  if (options.status === true) return showMigrationStatus(context, options, configured);
  const { file, controller: node, broker } = configured;
  if (node === null)
    throw usageError(`${file} has only a broker, which needs no adoption: it works with either controller`);
  const layout = localLayout(node, broker);
  const target = { node, broker, layout, file };
  if (options.back === true) return handBack(context, options, target);
  const isRolling = options.rolling === true;
  if (!isRolling || !hasStandInGuard(layout)) refuseInterruptedStep(layout, file, 'adopting');
  const { dir } = layout;
  const adoption = { node, random: io.random, wallMs: io.wallMs(), checkStopped: () => checkStopped(target) };
  const dryRun = options.dryRun === true;
  const kept = join(dir, KAFKA_FOLDER);
  const others = isRolling ? 'Start this node' : 'Do the same on the other nodes, then start each of them';
  const start = `${others}: ${serverCommand(file)}`;
  if (hasQuorateController(layout) && (guardState(layout) === 'adopting' || exists(layout.files, kept))) {
    if (!dryRun) adoptNode(layout, adoption);
    await refuseEarlyAdoption(io, target);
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
  const metrics = metricsLines(node, broker !== null);
  // Only this command can finish an adoption that was interrupted.
  const isResumed = guardState(layout) === 'adopting';
  const ofOthers = isResumed ? [] : await checkOtherVoters(io, target, found, dryRun);
  const lines = [...nodeLines(node.nodeId, clusterId, found), ...notes, ...ofOthers];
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
  if (isResumed) await refuseEarlyAdoption(io, target);
  print(data, () => [
    ...lines,
    `Quorate's controller continues with this metadata in ${dir}. Kafka's own files are kept in ${kept}.`,
    ...metrics,
    start,
  ]);
}

/**
 * Throws STORAGE_STATE while Kafka's quorum goes on, or a rolling migration is under way. A dry run is meant for the
 * time before Kafka is stopped, so it only gets notes about Kafka's own controllers.
 */
async function checkOtherVoters(
  io: CliIo,
  { node, layout, file }: Target,
  found: KafkaMetadata,
  dryRun: boolean,
): Promise<readonly string[]> {
  const responses = await askOtherVoters(io, node, found, VOTERS_TIMEOUT_MS);
  for (const response of responses)
    if (response.kind === 'rejected')
      io.err(`warning: it is not known whether a voter runs Kafka: ${response.message}\n`);
  const hasStandIn = responses.some((each) => each.kind === 'accepted' && each.isStandIn === true);
  const sign = hasStandIn ? 'another node is a stand-in' : signOfKafkaQuorum(responses, node.nodeId);
  if (sign === null) return [];
  const rolling = isStandIn(layout)
    ? `This node is a stand-in, and takes over by itself when the last Kafka controller stops. Start it: \`${serverCommand(file)}\`.`
    : `To move one node at a time while the cluster runs, use \`${adoptCommand(file, '--rolling')}\`.`;
  if (dryRun && !hasStandIn) return [`For now ${sign}: stop Kafka on all nodes before you adopt one.`, rolling];
  const what = `${sign}. If this node were adopted now, it would have no vote, and its broker could not serve`;
  throw stateError(`${what}. Nothing was changed. ${rolling} To move all nodes at once, stop all of them first`);
}

/** Throws STORAGE_STATE if this adopted node would find no leader, because Kafka's quorum goes on. */
async function refuseEarlyAdoption(io: CliIo, { node, layout }: Target): Promise<void> {
  const problem = await earlyAdoptionProblem(io, node, layout);
  if (problem !== null) throw stateError(problem);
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
