/** `quorate adopt --rolling`: makes a stopped node a stand-in for its Kafka controller, while the others go on. */
import { join } from 'node:path';
import { stateError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { checkIdentity, inDirectory, whileLocked } from '../../directories/format-node.ts';
import {
  askOtherVoters,
  checkStopped,
  findSource,
  kafkaPid,
  serverCommand,
  type Target,
  VOTERS_TIMEOUT_MS,
} from '../../migration/adoption/adopted-target.ts';
import { adoptCommand } from '../../migration/adoption/kafka-guard.ts';
import { flushLayout, KAFKA_FOLDER } from '../../migration/adoption/node-layout.ts';
import { isStandIn, makeStandIn } from '../../migration/adoption/stand-in-files.ts';
import { readForStandIn, refuseObstacles, whyNoStandIn } from '../../migration/adoption/stand-in-start.ts';
import { KafkaFiles } from '../../migration/follower/kafka-files.ts';
import { readBesideKafka } from '../../migration/follower/kafka-log.ts';
import type { KafkaMetadata } from '../../migration/kafka-files/kafka-metadata.ts';
import type { VoterResponse } from '../../migration/stand-in/ask-voters.ts';
import { knownVoters } from '../../migration/stand-in/configured-voters.ts';
import { requireStartable } from '../../node/checks/check-node.ts';
import type { ConfiguredNode } from '../../node/configured-node.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import type { OptionsOf } from '../command.ts';
import { confirm, type YES } from '../confirm.ts';
import type { DRY_RUN } from '../options.ts';
import { nodeLines } from '../storage/state-text.ts';
import { metricsLines } from './metrics-text.ts';

export async function adoptRolling(
  { io, print }: CliContext,
  options: OptionsOf<[typeof YES, typeof DRY_RUN]>,
  target: Target,
  configured: ConfiguredNode,
): Promise<void> {
  const { node, layout, file } = target;
  const { nodeId } = node;
  const dryRun = options.dryRun === true;
  const kept = join(layout.dir, KAFKA_FOLDER);
  const start = `Start this node: ${serverCommand(file)}`;
  if (isStandIn(layout)) {
    if (!dryRun) flushLayout(layout);
    const data = { nodeId, dir: layout.dir, kept, alreadyStandIn: true, dryRun };
    print(data, () => [`Node ${nodeId} is already a stand-in.`, start]);
    return;
  }
  const source = findSource(layout, true);
  const runningPid = dryRun ? kafkaPid(target) : null;
  if (runningPid === null) checkStopped(target);
  const { found, reason } = dryRun ? readBesideKafka(() => inspect(target, source)) : inspect(target, source);
  const { clusterId, end } = found;
  checkIdentity(found, { ...node, dir: source });
  refuseObstacles(found, node, 'Before the migration,');
  await requireStartable(io, { ...configured, clusterId }, 'adopt');
  const responses = reason === null ? await askOtherVoters(io, node, found, VOTERS_TIMEOUT_MS) : [];
  checkResponses(io, responses);
  const hasBegun = responses.some(({ kind }) => kind === 'quorate');
  const takesOverBecause = reason ?? (hasBegun ? 'the take-over has begun on other nodes' : null);
  if (takesOverBecause === null) refuseObserver(target, found);
  const lines = nodeLines(nodeId, clusterId, found);
  const outcome = outcomeLines(target, takesOverBecause, dryRun);
  const position = { endOffset: end.offset, epoch: end.epoch };
  const data = { nodeId, clusterId, ...position, dir: layout.dir, kept, takesOver: takesOverBecause !== null, dryRun };
  const next = `Before you stop another node, wait for: ${adoptCommand(file, '--status')} --wait`;
  if (dryRun) {
    const stop = `Kafka is running on this node (process ${runningPid}). See whether it may be stopped: ${adoptCommand(file, '--status')} --id ${nodeId}`;
    print({ ...data, kafkaRuns: runningPid !== null }, () => [
      ...lines,
      ...outcome,
      ...(runningPid === null ? [] : [stop]),
    ]);
    return;
  }
  await confirm(
    io,
    options,
    `${lines.join(' ')} Quorate ${takesOverBecause === null ? 'stands in for' : 'replaces'} Kafka's controller`,
  );
  whileLocked(layout.dir, () => makeStandIn(layout, () => checkStopped(target)));
  print(data, () => [...lines, ...outcome, start, next]);
}

/** `reason`: why the node takes over at its start, as a clause; null: its files show none. */
function inspect({ node, layout }: Target, source: string): { found: KafkaMetadata; reason: string | null } {
  return inDirectory(source, (disk) => {
    const found = readForStandIn(disk, layout);
    KafkaFiles.check(disk);
    return { found, reason: whyNoStandIn(disk, found, node) };
  });
}

/** The broker of a stand-in takes its own node for the leader, which must be one of the voters in its metadata. */
function refuseObserver({ node, broker }: Target, { voters }: KafkaMetadata): void {
  if (broker === null || knownVoters(node, voters).some(({ id }) => id === node.nodeId)) return;
  const what = `controller ${node.nodeId} is not a voter of Kafka's quorum, so its broker cannot run beside a stand-in`;
  throw stateError(`${what}. Start Kafka again, and move this node after all voters, or make it a voter first`);
}

/** Throws if a voter rejects this node. One that is down only gets a warning, because the migration may be the cure. */
function checkResponses(io: Pick<CliIo, 'err'>, responses: readonly VoterResponse[]): void {
  const rejections = responses.filter((response) => response.kind === 'rejected');
  const [first] = rejections;
  if (first !== undefined) throw new QuorateError(first.code, rejections.map(({ message }) => message).join('\n'));
  for (const response of responses)
    if (response.kind === 'unreachable') io.err(`warning: a voter does not respond: ${response.message}\n`);
}

function outcomeLines(
  { node, broker, layout, file }: Target,
  takesOverBecause: string | null,
  dryRun: boolean,
): string[] {
  const metrics = metricsLines(node, broker !== null);
  const files = `Kafka's files ${dryRun ? 'would be' : 'are'} in ${join(layout.dir, KAFKA_FOLDER)}.`;
  if (takesOverBecause !== null) {
    const takes = dryRun ? 'would take' : 'takes';
    return [
      `Quorate's controller ${takes} over when this node starts, because ${takesOverBecause}. ${files}`,
      ...metrics,
    ];
  }
  return [
    `This node ${dryRun ? 'would become' : 'is now'} a stand-in: it follows Kafka's leader and votes, but never leads. ${files}`,
    `Quorate takes over when the last Kafka controller stops. Until then, \`${adoptCommand(file, '--back')}\` undoes this step.`,
    ...metrics,
  ];
}
