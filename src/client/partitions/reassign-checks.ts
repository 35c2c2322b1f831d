/** Checks moves and cancellations with the controller's rules before anything is changed, and for dry runs. */

import { type Failure, QuorateError, succeeded } from '../../base/error.ts';
import { isTrue } from '../../base/settings/config-values.ts';
import { firstProblems } from '../../base/text/sentences.ts';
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
import { NO_LEADER } from '../../metadata/records.ts';
import type { Admin } from '../admin.ts';
import type { FindDefaults } from '../minimums/find-minimums.ts';
import { findMinIsr } from '../minimums/partition-minimums.ts';
import { type MarkedBroker, markedBrokers } from '../moves/marked-brokers.ts';
import { namedTopics } from './all-topics.ts';
import {
  type Difference,
  differenceOf,
  mapPartitions,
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

/** What is kept of the partitions that a plan changes. */
interface Findings {
  readonly problems: Failure[];
  /** The brokers that get replicas. */
  readonly added: Set<number>;
  /** The partitions that get fewer replicas. */
  readonly shrinking: Difference[];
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
  const brokers = await registeredBrokers(admin);
  const findings: Findings = { problems: [], added: new Set(), shrinking: [] };
  const changes = await mapPartitions(admin, wanted, ({ topic, partition, replicas: to }, now) => {
    if (now === undefined)
      throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `topic '${topic}' has no partition ${partition}`);
    const difference = differenceOf(now, to);
    if (difference === null) return null;
    const problem = moveProblem(nameOf(now), now, to, brokers, allowsOtherFactor);
    if (problem !== null) findings.problems.push(problem);
    for (const id of to) if (!now.replicas.includes(id)) findings.added.add(id);
    if (to.length < now.replicas.length) findings.shrinking.push(difference);
    return difference;
  });
  await checkMoves(sources, brokers, findings);
  const differences = changes.filter((difference) => difference !== null);
  await checkSpace(sources, differences, misplaced);
  return differences;
}

/** Throws if the controller would reject one of the moves. Warns about those that it accepts. */
async function checkMoves(
  { admin, findDefaults, notices }: CheckSources,
  brokers: ReadonlyMap<number, MarkedBroker>,
  { problems, added, shrinking }: Findings,
): Promise<void> {
  const [first] = problems;
  if (first !== undefined)
    throw new QuorateError(first.code, firstProblems(problems.map(({ message }) => message)).join('\n'));

  const marked = [...added].find((id) => brokers.get(id)?.decommissioned);
  if (marked !== undefined) throw new QuorateError('INVALID_REPLICA_ASSIGNMENT', decommissionedText(marked));
  for (const id of [...added].filter((one) => brokers.get(one)?.fenced)) notices.warn(fencedTargetText(id));

  const [broker] = brokers.values();
  if (shrinking.length === 0 || broker === undefined) return;
  const names = shrinking.map(({ topic }) => topic);
  const topics = await Array.fromAsync(namedTopics(admin, names), ({ partitions: _, ...topic }) => topic);
  const { minIsr: minIsrOf, warnings } = await findMinIsr(findDefaults, topics);
  for (const warning of warnings) notices.warn(warning);
  const byName = new Map(topics.map((topic) => [topic.name, topic]));
  for (const move of shrinking) {
    const { to } = move;
    const topic = byName.get(move.topic);
    const minIsr = topic === undefined ? 0 : minIsrOf(topic, to[0] ?? NO_LEADER);
    if (to.length < minIsr)
      notices.warn(`partition ${nameOf(move)} gets ${belowMinIsrText(brokerKindOf(broker), to.length, minIsr)}`);
  }
}

/** Why the controller would reject a cancellation, by `topic-partition`. Warns about those that lose records. */
export async function checkCancellations(
  admin: Admin,
  notices: Notices,
  moves: readonly TopicPartition[],
): Promise<ReadonlyMap<string, Failure>> {
  const brokers = await registeredBrokers(admin);
  const problems = new Map<string, Failure>();
  const isDoubtful = (now: NamedPartition): boolean =>
    cancelLosesRecords(now) || cancelProblem(nameOf(now), now, brokers, false) !== null;
  const doubtful = await mapPartitions(admin, moves, (_, now) => (now && isDoubtful(now) ? now : null));
  const uncleanByTopic = new Map<string, Promise<boolean>>();
  for (const partition of doubtful.filter((now) => now !== null)) {
    const name = nameOf(partition);
    const losesRecords = cancelLosesRecords(partition);
    const isAllowed =
      losesRecords &&
      (await uncleanByTopic.getOrInsertComputed(partition.topic, (topic) => electsUncleanly(admin, topic)));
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
