/** `quorate adopt --back`: moves a node back to Kafka's own controller. Its broker keeps its data. */
import { join } from 'node:path';
import { shellWord } from '../../base/shell-word.ts';
import type { NodeConfig } from '../../config/config.ts';
import { ENVIRONMENT } from '../../config/environment/environment-source.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { holderOf, lockDirectory } from '../../engine/storage/directory-lock.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, type YES } from '../confirm.ts';
import { stateError, usageError } from '../errors.ts';
import type { DRY_RUN } from '../options.ts';
import { refuseRestoredPartitions } from '../restored-partitions.ts';
import { brokerHolder } from '../storage/broker-directories.ts';
import { checkNotHeld, checkWritable, inDirectory } from '../storage/format-node.ts';
import { nodeLines } from '../storage/state-text.ts';
import { unfinishedMoveWarnings } from '../unfinished-moves.ts';
import { handBackNode, isHandedBack, planHandBack, quorateFilesIn } from './hand-back-node.ts';
import { refuseInterruptedMove } from './kafka-guard.ts';
import { flushLayout, type NodeLayout, QUORATE_FOLDER } from './node-layout.ts';

interface Target {
  readonly node: NodeConfig;
  readonly broker: KafkaBroker | null;
  readonly layout: NodeLayout;
  readonly file: string;
}

const RESTORES_KAFKA_LOG =
  "No Quorate leader has written to this node since it was adopted, so Kafka's controller gets its own log back.";

export async function handBack(
  { io, print }: CliContext,
  options: OptionsOf<[typeof YES, typeof DRY_RUN]>,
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
  const start = `Do the same on the other nodes, then start each of them: ${file === ENVIRONMENT ? "Kafka's image" : `kafka-server-start.sh ${shellWord(file)}`}`;
  if (isHandedBack(layout)) {
    flushLayout(layout);
    const data = { nodeId, dir: home, kept, alreadyHandedBack: true, dryRun };
    print(data, () => [`Node ${nodeId} is already handed back.`, start]);
    return;
  }
  const source = quorateFilesIn(layout);
  if (source === null) throw stateError(`${dir} has no Quorate controller: there is nothing to hand back`);
  const checkStopped = (controller: number | null): void =>
    checkNotHeld(home, controller ?? brokerHolder(broker)?.pid ?? null, 'stop this node first');
  checkStopped(holderOf(dir));
  const { found, restoresKafkaLog } = inDirectory(source, () => planHandBack(layout, source));
  refuseRestoredPartitions(found.state);
  for (const warning of unfinishedMoveWarnings(found.state)) io.err(warning);
  checkWritable(home, 'write to');
  const { end } = found;
  const { clusterId } = found.metaProperties;
  const lines = [...nodeLines(nodeId, clusterId, found), ...(restoresKafkaLog ? [RESTORES_KAFKA_LOG] : [])];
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
    checkStopped(null);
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
