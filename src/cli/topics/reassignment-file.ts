/** The JSON files of Kafka's tools: topics to move, the new brokers of partitions, and partitions for an election. */

import { isAbsolute, resolve } from 'node:path/posix';
import { z } from 'zod';
import { firstDuplicate } from '../../base/collections/first-duplicate.ts';
import { usageError } from '../../base/common-errors.ts';
import { MAX_INT32 } from '../../base/ids.ts';
import { nameOf, type PartitionReplicas, type TopicPartition } from '../../client/partitions/described-partitions.ts';
import type { Placement } from '../../client/partitions/reassign-directories.ts';
import { writeNewFile } from '../../directories/new-file.ts';
import type { OptionsOf } from '../command.ts';
import { listOf, readJsonFile } from '../json-file.ts';
import { option } from '../options.ts';

export const PLAN_FILE = option(
  '--reassignment-json-file <file>',
  'the plan: a file with the new brokers of each partition',
).makeOptionMandatory();
export const IGNORE_LOG_DIRS = option('--ignore-log-dirs', 'use only the brokers of the plan, and not its log_dirs');

const ID = z.int().min(0).max(MAX_INT32);
const VERSION = z.literal(1, 'only version 1 is known').optional();

const TOPICS = z.object({ version: VERSION, topics: listOf(z.object({ topic: z.string().min(1) })) });
const TOPICS_EXAMPLE = '{"version":1,"topics":[{"topic":"t"}]}';

const PARTITIONS = z.object({ partitions: listOf(z.object({ topic: z.string(), partition: ID })) });
const PARTITIONS_EXAMPLE = '{"partitions": [{"topic": "t", "partition": 0}, …]}';

const MOVE = z.object({
  topic: z.string().min(1),
  partition: ID,
  replicas: listOf(ID),
  log_dirs: listOf(z.string(), 0).optional(),
});
const REASSIGNMENT_EXAMPLE = '{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2]}]}';

const PARTITIONS_PER_PIECE = 500;

/** The headings in the output of `generate` and `execute`, which are those of Kafka's tool. */
export const CURRENT_HEADING = 'Current partition replica assignment';
export const PROPOSED_HEADING = 'Proposed partition reassignment configuration';

export function readTopicsToMove(file: string): readonly string[] {
  const names = readJsonFile(file, TOPICS, TOPICS_EXAMPLE).topics.map(({ topic }) => topic);
  const twice = firstDuplicate(names);
  if (twice !== undefined) throw usageError(`${file} names topic '${twice}' twice`);
  return names;
}

export interface Reassignment {
  /** Sorted by topic and partition. */
  readonly partitions: readonly PartitionReplicas[];
  /** The entries of log_dirs other than `any`. */
  readonly placements: readonly Placement[];
}

export function readReassignment(file: string, options: OptionsOf<[typeof IGNORE_LOG_DIRS]>): Reassignment {
  // Each entry is made small at once, and those of a topic share its name, because there may be a million.
  const names = new Map<string, string>();
  const withDirectories: z.infer<typeof MOVE>[] = [];
  const entry = MOVE.transform((move): PartitionReplicas => {
    if (move.log_dirs?.some((path) => path !== 'any') === true) withDirectories.push(move);
    const { topic, partition, replicas } = move;
    return { topic: names.getOrInsert(topic, topic), partition, replicas: replicas.slice() };
  });
  const schema = z.object({ version: VERSION, partitions: listOf(entry) });
  const { partitions } = readJsonFile(file, schema, REASSIGNMENT_EXAMPLE, planIn);
  checkOnce(file, partitions);
  for (const one of partitions) {
    const twice = firstDuplicate(one.replicas);
    if (twice !== undefined) throw usageError(`${file}: partition ${nameOf(one)} has broker ${twice} twice`);
  }
  return {
    partitions: partitions.sort(byName),
    placements: options.ignoreLogDirs === true ? [] : withDirectories.flatMap((move) => placementsOf(file, move)),
  };
}

function placementsOf(file: string, { topic, partition, replicas, log_dirs = [] }: z.infer<typeof MOVE>): Placement[] {
  const where = `${file}: partition ${nameOf({ topic, partition })}`;
  if (log_dirs.length !== replicas.length)
    throw usageError(`${where} has ${replicas.length} replica(s) but ${log_dirs.length} log_dirs; give one for each`);
  return replicas.flatMap((brokerId, at) => {
    const path = log_dirs[at] ?? 'any';
    if (path === 'any') return [];
    if (!isAbsolute(path)) throw usageError(`${where} has '${path}' in log_dirs; give an absolute path, or "any"`);
    return { topic, partition, brokerId, path: resolve(path) };
  });
}

/** The plan in the saved output of `generate` is the proposal. Any other text must be a plan as a whole. */
function planIn(text: string): string {
  const lineOf = (heading: string): RegExpExecArray | null => new RegExp(`^[ \\t]*${heading}[ \\t]*$`, 'm').exec(text);
  const proposal = lineOf(PROPOSED_HEADING);
  if (proposal !== null) return text.slice(proposal.index + proposal[0].length).trimStart();
  if (lineOf(CURRENT_HEADING) === null) return text;
  throw new Error(
    'it is saved output without a proposal. To go back to the replicas in it, keep only its line of JSON',
  );
}

/** The partitions for an election. */
export function readPartitions(file: string): readonly TopicPartition[] {
  const { partitions } = readJsonFile(file, PARTITIONS, PARTITIONS_EXAMPLE);
  checkOnce(file, partitions);
  return partitions.map(({ topic, partition }) => ({ topic, partition }));
}

function checkOnce(file: string, partitions: readonly TopicPartition[]): void {
  const seen = new Map<string, Set<number>>();
  for (const one of partitions) {
    const numbers = seen.getOrInsertComputed(one.topic, () => new Set());
    if (numbers.has(one.partition)) throw usageError(`${file} names partition ${nameOf(one)} twice`);
    numbers.add(one.partition);
  }
}

/** Sorts by topic name, then by partition number. */
export function byName(a: TopicPartition, b: TopicPartition): number {
  return a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1;
}

/** One line, as Kafka's tool prints it. It comes in pieces, because a million partitions take 150 MB. */
export function* reassignmentJson(
  partitions: readonly PartitionReplicas[],
  placements: readonly Placement[] = [],
): Generator<string, void> {
  const entryOf = entriesWith(placements);
  yield '{"version":1,"partitions":[';
  for (let at = 0; at < partitions.length; at += PARTITIONS_PER_PIECE) {
    const entries = JSON.stringify(partitions.slice(at, at + PARTITIONS_PER_PIECE).map(entryOf));
    yield `${at === 0 ? '' : ','}${entries.slice(1, -1)}`;
  }
  yield ']}';
}

/** Throws if the file exists. */
export function saveReassignment(
  file: string,
  partitions: readonly PartitionReplicas[],
  placements: readonly Placement[] = [],
): void {
  writeNewFile(file, Iterator.concat(reassignmentJson(partitions, placements), ['\n']));
}

export function reassignmentData(partitions: readonly PartitionReplicas[]): unknown {
  return { version: 1, partitions: partitions.map(entriesWith([])) };
}

function entriesWith(placements: readonly Placement[]): (partition: PartitionReplicas) => object {
  const topics = new Set(placements.map(({ topic }) => topic));
  const paths = new Map(placements.map((one) => [`${nameOf(one)} ${one.brokerId}`, one.path]));
  return ({ topic, partition, replicas }) => {
    const pathOf = (brokerId: number): string | undefined =>
      topics.has(topic) ? paths.get(`${nameOf({ topic, partition })} ${brokerId}`) : undefined;
    return { topic, partition, replicas, log_dirs: replicas.map((id) => pathOf(id) ?? 'any') };
  };
}
