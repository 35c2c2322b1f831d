/** `quorate adopt --back`: moves a node back to Kafka's own controller. Its broker keeps its data. */
import { join } from 'node:path';
import { stateError, usageError } from '../../base/common-errors.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { brokerHolder } from '../../directories/broker-directories.ts';
import { checkNotHeld, checkWritable, inDirectory, whileLocked } from '../../directories/format-node.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import { holderOf, lockDirectory } from '../../engine/storage/directory-lock.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import {
  askOtherVoters,
  checkStopped,
  kafkaCommand,
  type Target,
  VOTERS_TIMEOUT_MS,
} from '../../migration/adoption/adopted-target.ts';
import {
  handBackNode,
  isHandedBack,
  isUnusedAdoption,
  planHandBack,
  quorateFilesIn,
  undoAdoption,
} from '../../migration/adoption/hand-back-node.ts';
import { adoptCommand, refuseInterruptedStep } from '../../migration/adoption/kafka-guard.ts';
import { signOfKafkaQuorum } from '../../migration/adoption/kafka-quorum.ts';
import { flushLayout, hasKeptKafkaLog, QUORATE_FOLDER } from '../../migration/adoption/node-layout.ts';
import { handBackStandIn, hasStandInGuard, wasStandIn } from '../../migration/adoption/stand-in-files.ts';
import { refuseRestoredPartitions } from '../../migration/kafka-files/restored-partitions.ts';
import type { Voter } from '../../raft/membership/voters.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, type YES } from '../confirm.ts';
import type { DRY_RUN } from '../options.ts';
import { nodeLines } from '../storage/state-text.ts';
import { unfinishedMoveWarnings } from '../unfinished-moves.ts';

const RESTORES_KAFKA_LOG =
  "No Quorate leader has written to this node since it was adopted, so Kafka's controller gets its own log back.";

const OTHERS_RUN =
  "Quorate's controller still runs on other nodes. After the take-over, the way back needs all controllers stopped.";

type HandBackOptions = OptionsOf<[typeof YES, typeof DRY_RUN]>;

export function handBack(context: CliContext, options: HandBackOptions, target: Target): Promise<void> {
  const { layout, broker } = target;
  if (hasStandInGuard(layout) || wasStandIn(layout)) return fromStandIn(context, options, target);
  return broker === null
    ? fromOnlyController(context, options, target)
    : fromController(context, options, target, broker);
}

interface OtherVoters {
  readonly notes: readonly string[];
  /** What to do after the hand-back. */
  readonly next: readonly string[];
}

async function askWhatIsNext(
  io: CliIo,
  { node, layout, file }: Target,
  voters: readonly Voter[] | null = null,
): Promise<OtherVoters> {
  const identity = loadKafkaIdentity(subReader(layout.files, layout.home));
  const responses =
    identity === null
      ? []
      : await askOtherVoters(io, node, { clusterId: identity.clusterId, voters }, VOTERS_TIMEOUT_MS);
  if (signOfKafkaQuorum(responses, node.nodeId) !== null) {
    const rolling = `To go on with the migration, make this node a stand-in: ${adoptCommand(file, '--rolling')}`;
    return { notes: [], next: [rolling, `Or start Kafka on it: ${kafkaCommand(file)}`] };
  }
  return {
    notes: responses.some(({ kind }) => kind === 'quorate') ? [OTHERS_RUN] : [],
    next: [`Do the same on the other nodes, then start each of them: ${kafkaCommand(file)}`],
  };
}

/** Without a broker, only Kafka's own log can be given back. */
async function fromOnlyController({ io, print }: CliContext, options: HandBackOptions, target: Target): Promise<void> {
  const { node, layout, file } = target;
  const { dir } = layout;
  refuseInterruptedStep(layout, file);
  const checkUnused = (): void => {
    if (hasKeptKafkaLog(layout)) checkStopped(target);
    if (isUnusedAdoption(layout)) return;
    const what = 'this file has no broker (process.roles=controller)';
    throw usageError(`${what}: use \`quorate snapshot export\` for it (docs/migrate.md)`);
  };
  checkUnused();
  checkWritable(dir, 'write to');
  const { notes, next } = await askWhatIsNext(io, target);
  const lines = [RESTORES_KAFKA_LOG, ...notes];
  const data = { nodeId: node.nodeId, dir, dryRun: options.dryRun === true };
  if (data.dryRun) {
    print(data, () => [...lines, `Kafka's own controller would continue with it in ${dir}.`]);
    return;
  }
  await confirm(io, options, `${lines.join(' ')} Kafka's own controller takes the place of node ${node.nodeId} again`);
  whileLocked(dir, () => {
    checkUnused();
    undoAdoption(layout);
  });
  print(data, () => [...lines, `Kafka's own controller continues with it in ${dir}.`, ...next]);
}

/** Kafka's files were never converted, so the other nodes need not stop. */
async function fromStandIn({ io, print }: CliContext, options: HandBackOptions, target: Target): Promise<void> {
  const { node, layout, file } = target;
  const { home, dir } = layout;
  const { nodeId } = node;
  const dryRun = options.dryRun === true;
  const data = { nodeId, dir: home, wasStandIn: true, dryRun };
  const next = [
    `Start this node: ${kafkaCommand(file)}`,
    `Before you stop another node, wait for: ${adoptCommand(file, '--status')} --wait`,
  ];
  if (wasStandIn(layout)) {
    flushLayout(layout);
    print({ ...data, alreadyHandedBack: true }, () => [`Node ${nodeId} is already handed back.`, ...next]);
    return;
  }
  checkStopped(target);
  checkWritable(home, 'write to');
  if (dryRun) {
    print(data, () => [`Node ${nodeId} is a stand-in. Kafka's own controller would continue with its log in ${home}.`]);
    return;
  }
  await confirm(io, options, `Node ${nodeId} is a stand-in. Kafka's own controller takes its place again`);
  whileLocked(dir, () => {
    checkStopped(target);
    if (!hasStandInGuard(layout)) throw stateError(`node ${nodeId} has taken over meanwhile. Nothing was changed`);
    handBackStandIn(layout);
  });
  print(data, () => [`Kafka's own controller continues with the stand-in's log in ${home}.`, ...next]);
}

async function fromController(
  { io, print }: CliContext,
  options: HandBackOptions,
  target: Target,
  broker: KafkaBroker,
): Promise<void> {
  const { node, layout, file } = target;
  refuseInterruptedStep(layout, file, 'handingBack');
  const { home, dir } = layout;
  const { nodeId } = node;
  const dryRun = options.dryRun === true;
  const kept = join(dir, QUORATE_FOLDER);
  if (isHandedBack(layout)) {
    flushLayout(layout);
    const data = { nodeId, dir: home, kept, alreadyHandedBack: true, dryRun };
    const { next } = await askWhatIsNext(io, target);
    print(data, () => [`Node ${nodeId} is already handed back.`, ...next]);
    return;
  }
  const source = quorateFilesIn(layout);
  if (source === null) throw stateError(`${dir} has no Quorate controller: there is nothing to hand back`);
  const checkUnused = (controller: number | null): void =>
    checkNotHeld(home, controller ?? brokerHolder(broker)?.pid ?? null, 'stop this node first');
  checkUnused(holderOf(dir));
  const { found, restoresKafkaLog } = inDirectory(source, () => planHandBack(layout, source));
  refuseRestoredPartitions(found.state);
  for (const warning of unfinishedMoveWarnings(found.state)) io.err(warning);
  checkWritable(home, 'write to');
  const { end } = found;
  const { clusterId } = found.metaProperties;
  const { notes, next } = await askWhatIsNext(io, target, found.voters);
  const lines = [...nodeLines(nodeId, clusterId, found), ...(restoresKafkaLog ? [RESTORES_KAFKA_LOG] : []), ...notes];
  const data = { nodeId, clusterId, endOffset: end.offset, epoch: end.epoch, dir: home, kept, dryRun };
  if (dryRun) {
    print(data, () => [
      ...lines,
      `Kafka's own controller would continue with this metadata in ${home}. Quorate's files would be kept in ${kept}.`,
    ]);
    return;
  }
  await confirm(io, options, `${lines.join(' ')} Kafka's own controller takes it over`);
  // A service manager may start the node at any moment.
  const lock = lockDirectory(source);
  try {
    checkUnused(null);
    const leftOut = handBackNode(layout, { ...node, hasVoters: broker.hasVoters });
    print({ ...data, leftOut }, () => [
      ...lines,
      `Kafka's own controller continues with this metadata in ${home}. Quorate's files are kept in ${kept}.`,
      ...leftOut.map((what) => `Left out: ${what}.`),
      ...next,
    ]);
  } finally {
    lock.release();
  }
}
