/** Checks moves and cancellations with the controller's rules before anything is changed, and for dry runs. */

import { type Failure, QuorateError, succeeded } from '../../base/error.ts';
import { isTrue } from '../../base/settings/config-values.ts';
import { brokerKindOf } from '../../metadata/brokers.ts';
import { decommissionedText } from '../../metadata/moves/move-tables.ts';
import {
  belowMinIsrText,
  CANCEL_LOSES_RECORDS,
  cancelLosesRecords,
  cancelProblem,
  fencedTargetText,
  moveProblem,
} from '../../metadata/partitions/reassignment-checks.ts';
import type { Admin } from '../admin.ts';
import type { FindDefaults } from '../minimums/find-minimums.ts';
import { findMinIsr } from '../minimums/partition-minimums.ts';
import { type MarkedBroker, markedBrokers } from '../moves/marked-brokers.ts';
import {
  type Difference,
  describedPartitions,
  differenceOf,
  movingPartitions,
  type NamedPartition,
  nameOf,
  type PartitionReplicas,
  type TopicPartition,
} from './described-partitions.ts';
import type { Notices } from './notices.ts';
import type { Misplaced } from './reassign-directories.ts';
import { checkSpace, type SpaceSources } from './reassign-space.ts';

export interface CheckSources extends SpaceSources {
  readonly admin: Admin;
  readonly findDefaults: FindDefaults;
}

export interface ReassignOptions {
  /** The plan may start while other partitions are being moved. */
  readonly isAdditional: boolean;
  readonly allowsOtherFactor: boolean;
  /** The replicas that go into a chosen directory. */
  readonly misplaced?: readonly Misplaced[];
}

interface PlannedMove {
  readonly now: NamedPartition;
  readonly to: readonly number[];
}

/** Returns what the plan would change. Throws if it cannot be carried out. */
export async function checkReassignment(
  sources: CheckSources,
  wanted: readonly PartitionReplicas[],
  { isAdditional, allowsOtherFactor, misplaced }: ReassignOptions,
): Promise<readonly Difference[]> {
  const { admin } = sources;
  const [moving] = await movingPartitions(admin);
  if (moving !== undefined && !isAdditional) {
    const message = `partitions are already being moved, such as ${nameOf(moving)}: wait until 'partitions reassign list' is empty, or give --additional`;
    throw new QuorateError('INVALID_REQUEST', message);
  }
  const topics = wanted.map(({ topic }) => topic);
  const now = await describedPartitions(admin, topics);
  const changes = wanted.flatMap(({ topic, partition, replicas }) => {
    const its = now.get(nameOf({ topic, partition }));
    if (its === undefined) {
      throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `topic '${topic}' has no partition ${partition}`);
    }
    const difference = differenceOf(its, replicas);
    return difference === null ? [] : [{ now: its, to: replicas, difference }];
  });
  await checkMoves(sources, changes, allowsOtherFactor);
  const differences = changes.map(({ difference }) => difference);
  await checkSpace(sources, differences, misplaced);
  return differences;
}

/** Throws if the controller would reject one of the moves. Warns about those that it accepts. */
async function checkMoves(
  { admin, findDefaults, notices }: CheckSources,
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
  for (const id of [...added].filter((one) => brokers.get(one)?.fenced)) notices.warn(fencedTargetText(id));

  const shrinking = moves.filter(({ now, to }) => to.length < now.replicas.length);
  const names = [...new Set(shrinking.map(({ now }) => now.topic))].map((name) => ({ name }));
  const [broker] = brokers.values();
  if (names.length === 0 || broker === undefined) return;
  const topics = (await admin.execute({ kind: 'DescribeTopics', topics: names })).topics.map(succeeded);
  const { minIsr: minIsrOf, warnings } = await findMinIsr(findDefaults, topics);
  for (const warning of warnings) notices.warn(warning);
  const byName = new Map(topics.map((topic) => [topic.name, topic]));
  for (const { now, to } of shrinking) {
    const topic = byName.get(now.topic);
    const minIsr = topic === undefined ? 0 : minIsrOf(topic, to[0] ?? now.leader);
    if (to.length < minIsr)
      notices.warn(`partition ${nameOf(now)} gets ${belowMinIsrText(brokerKindOf(broker), to.length, minIsr)}`);
  }
}

/** Why the controller would reject a cancellation, by `topic-partition`. Warns about those that lose records. */
export async function checkCancellations(
  admin: Admin,
  notices: Notices,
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
    else if (losesRecords) notices.warn(`partition ${name}: ${CANCEL_LOSES_RECORDS}`);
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
  return isTrue(config?.value);
}
