/** `quorate adopt --back`: moves a node back to Kafka's own controller. Its broker keeps its data. */
import { join } from 'node:path';
import { holderOf, lockDirectory } from '../../engine/storage/directory-lock.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, type YES } from '../confirm.ts';
import { stateError, usageError } from '../errors.ts';
import type { DRY_RUN } from '../options.ts';
import { refuseRestoredPartitions } from '../restored-partitions.ts';
import { brokerHolder } from '../storage/broker-directories.ts';
import { checkNotHeld, checkWritable, inDirectory, whileLocked } from '../storage/format-node.ts';
import { nodeLines } from '../storage/state-text.ts';
import { unfinishedMoveWarnings } from '../unfinished-moves.ts';
import { askOtherVoters, checkStopped, HINT_TIMEOUT_MS, kafkaCommand, type Target } from './adopted-target.ts';
import { handBackNode, isHandedBack, planHandBack, quorateFilesIn } from './hand-back-node.ts';
import { adoptCommand, refuseInterruptedMove } from './kafka-guard.ts';
import { flushLayout, QUORATE_FOLDER } from './node-layout.ts';
import { handBackStandIn, hasStandInGuard, wasStandIn } from './stand-in-files.ts';

const RESTORES_KAFKA_LOG =
  "No Quorate leader has written to this node since it was adopted, so Kafka's controller gets its own log back.";

const OTHERS_RUN =
  "Quorate's controller still runs on other nodes. After the take-over, the way back needs all controllers stopped.";

type HandBackOptions = OptionsOf<[typeof YES, typeof DRY_RUN]>;

export function handBack(context: CliContext, options: HandBackOptions, target: Target): Promise<void> {
  const { layout } = target;
  return (hasStandInGuard(layout) || wasStandIn(layout) ? fromStandIn : fromController)(context, options, target);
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
  { node, broker, layout, file }: Target,
): Promise<void> {
  if (broker === null) {
    const what = 'this file has no broker (process.roles=controller)';
    throw usageError(`${what}: use \`quorate snapshot export\` for it (docs/migrate.md)`);
  }
  refuseInterruptedMove(layout, file, 'handingBack');
  const { home, dir } = layout;
  const { nodeId } = node;
  const dryRun = options.dryRun === true;
  const kept = join(dir, QUORATE_FOLDER);
  const start = `Do the same on the other nodes, then start each of them: ${kafkaCommand(file)}`;
  if (isHandedBack(layout)) {
    flushLayout(layout);
    const data = { nodeId, dir: home, kept, alreadyHandedBack: true, dryRun };
    print(data, () => [`Node ${nodeId} is already handed back.`, start]);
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
  const others = await askOtherVoters(io, node, { clusterId, voters: found.voters }, HINT_TIMEOUT_MS);
  const lines = [
    ...nodeLines(nodeId, clusterId, found),
    ...(restoresKafkaLog ? [RESTORES_KAFKA_LOG] : []),
    ...(others.some(({ kind }) => kind === 'quorate') ? [OTHERS_RUN] : []),
  ];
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
      start,
    ]);
  } finally {
    lock.release();
  }
}
