/** Checks moves and cancellations with the controller's rules before anything is changed, and for dry runs. */
import { type Failure, QuorateError, succeeded } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import type { BrokerQueryOptions } from '../../client/broker-requests.ts';
import { type MarkedBroker, markedBrokers } from '../../client/moves/marked-brokers.ts';
import { brokerKindOf } from '../../metadata/brokers.ts';
import { decommissionedText } from '../../metadata/moves/move-tables.ts';
import {
  belowMinIsrText,
  CANCEL_LOSES_RECORDS,
  cancelLosesRecords,
  cancelProblem,
  moveProblem,
} from '../../metadata/partitions/reassignment-checks.ts';
import type { CliIo } from '../cli-io.ts';
import { describedPartitions, type NamedPartition, nameOf, type TopicPartition } from './described-partitions.ts';
import { findMinIsr } from './min-isr.ts';

export interface PlannedMove {
  readonly now: NamedPartition;
  readonly to: readonly number[];
}

/** Throws if the controller would reject one of the moves. Prints warnings about those that it accepts. */
export async function checkMoves(
  io: CliIo,
  admin: Admin,
  options: BrokerQueryOptions,
  moves: readonly PlannedMove[],
  allowsOtherFactor: boolean,
): Promise<void> {
  const brokers = await registeredBrokers(admin);
  const problems = moves.flatMap(({ now, to }) => moveProblem(nameOf(now), now, to, brokers, allowsOtherFactor) ?? []);
  const [first] = problems;
  if (first !== undefined) throw new QuorateError(first.code, problems.map(({ message }) => message).join('\n'));

  const added = new Set(moves.flatMap(({ now, to }) => to.filter((id) => !now.replicas.includes(id))));
  const marked = [...added].find((id) => brokers.get(id)?.decommissioned);
  if (marked !== undefined) throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', decommissionedText(marked));
  for (const id of [...added].filter((one) => brokers.get(one)?.fenced))
    io.err(`warning: broker ${id} is fenced: moves to it do not finish until it is active again\n`);

  const shrinking = moves.filter(({ now, to }) => to.length < now.replicas.length);
  const names = [...new Set(shrinking.map(({ now }) => now.topic))].map((name) => ({ name }));
  const [broker] = brokers.values();
  if (names.length === 0 || broker === undefined) return;
  const topics = (await admin.execute({ kind: 'DescribeTopics', topics: names })).topics.map(succeeded);
  const minIsrOf = await findMinIsr(io, admin, options, topics);
  const byName = new Map(topics.map((topic) => [topic.name, topic]));
  for (const { now, to } of shrinking) {
    const topic = byName.get(now.topic);
    const minIsr = topic === undefined ? 0 : minIsrOf(topic, to[0] ?? now.leader);
    if (to.length < minIsr)
      io.err(`warning: partition ${nameOf(now)} gets ${belowMinIsrText(brokerKindOf(broker), to.length, minIsr)}\n`);
  }
}

/**
 * Why the controller would reject a cancellation, by `topic-partition`. Prints warnings about those that lose records.
 */
export async function checkCancellations(
  io: CliIo,
  admin: Admin,
  moves: readonly TopicPartition[],
): Promise<ReadonlyMap<string, Failure>> {
  const topics = moves.map(({ topic }) => topic);
  const [described, brokers] = [await describedPartitions(admin, topics), await registeredBrokers(admin)];
  const problems = new Map<string, Failure>();
  for (const partition of moves.flatMap((move) => described.get(nameOf(move)) ?? [])) {
    const name = nameOf(partition);
    const losesRecords = cancelLosesRecords(partition);
    const isAllowed = losesRecords && (await electsUncleanly(admin, partition.topic));
    const problem = cancelProblem(name, partition, brokers, isAllowed);
    if (problem !== null) problems.set(name, problem);
    else if (losesRecords) io.err(`warning: partition ${name}: ${CANCEL_LOSES_RECORDS}\n`);
  }
  return problems;
}

async function registeredBrokers(admin: Admin): Promise<ReadonlyMap<number, MarkedBroker>> {
  return new Map((await markedBrokers(admin, null)).map((broker) => [broker.brokerId, broker]));
}

async function electsUncleanly(admin: Admin, resourceName: string): Promise<boolean> {
  const resource = { resourceType: 'TOPIC', resourceName, names: ['unclean.leader.election.enable'] } as const;
  const { resources } = await admin.execute({ kind: 'DescribeConfigs', resources: [resource] });
  const [config] = resources.flatMap(({ result }) => succeeded(result).configs);
  return config?.value?.trim().toLowerCase() === 'true';
}
