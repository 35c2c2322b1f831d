/**
 * Compares metadata that is about to be restored with the broker of the same node. That broker would give up every
 * partition that the restored metadata lacks.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stateError } from '../../../base/common-errors.ts';
import { caught, QuorateError } from '../../../base/error.ts';
import type { Host } from '../../../base/host.ts';
import { compareOffsetAndEpoch, type OffsetAndEpoch } from '../../../base/ids.ts';
import { parseUuid, type Uuid } from '../../../base/uuid.ts';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { inDirectory } from '../../../directories/format-node.ts';
import { isDirectory } from '../../../directories/new-file.ts';
import type { MetadataState } from '../../../metadata/metadata-state.ts';
import { readKafkaMetadata } from '../../../migration/kafka-files/kafka-metadata.ts';
import { listText } from './saved-file.ts';

export interface RestoredMetadata {
  /** Where it comes from, for messages. */
  readonly name: string;
  /** null: a file of an earlier release. */
  readonly clusterId: string | null;
  readonly end: OffsetAndEpoch;
  readonly state: MetadataState;
  /** It is meant to be the newest copy, so any newer one is an error. A backup is expected to be somewhat older. */
  readonly mustBeNewest: boolean;
}

/** Throws STORAGE_STATE if the broker has something that `restored` lacks. Warns if it is only newer. */
export function checkLocalBroker(
  io: Pick<Host, 'err'>,
  broker: KafkaBroker | null,
  restored: RestoredMetadata,
  { allowOlder }: { readonly allowOlder?: boolean | undefined },
): void {
  const finding = broker === null ? null : compare(broker, restored);
  if (finding === null) return;
  const better = 'Use the current copies of all brokers instead, with quorate snapshot restore --from-brokers';
  if (finding.isLoss && allowOlder !== true)
    throw stateError(`${finding.text}. ${better}. To continue anyway, add --allow-older`);
  io.err(`warning: ${finding.text}${finding.isLoss ? '' : `. ${better}`}\n`);
}

interface Finding {
  readonly text: string;
  readonly isLoss: boolean;
}

function compare(broker: KafkaBroker, restored: RestoredMetadata): Finding | null {
  const [dir] = broker.dirs;
  const { name, end, state } = restored;
  const copy = isDirectory(dir) ? caught(() => inDirectory(dir, readKafkaMetadata)) : null;
  if (copy === null || copy instanceof QuorateError) {
    const unknown = lacking(state, broker.nodeId, storedReplicas(broker));
    if (unknown.length === 0) return null;
    const why = copy === null ? '' : ` (its own copy cannot be read: ${copy.message})`;
    return { text: `${name} lacks ${listText(unknown)}, which this node's broker stores${why}`, isLoss: true };
  }
  if (restored.clusterId === null && sharesNoTopic(copy.state, state))
    return { text: `${name} has none of the topics in ${dir}, so it may belong to another cluster`, isLoss: true };
  if (compareOffsetAndEpoch(copy.end, end) <= 0) return null;
  const unknown = lacking(state, broker.nodeId, replicasIn(copy.state, broker.nodeId));
  const older = `${name} ends at ${positionText(end)}, but the broker's copy in ${dir} at ${positionText(copy.end)}`;
  if (unknown.length === 0) return { text: older, isLoss: restored.mustBeNewest };
  return { text: `${older}. Only that copy has ${listText(unknown)}`, isLoss: true };
}

function sharesNoTopic({ topics }: MetadataState, other: MetadataState): boolean {
  return topics.size > 0 && [...topics.all()].every(({ id }) => other.topics.byId(id) === undefined);
}

export function positionText({ offset, epoch }: OffsetAndEpoch): string {
  return `offset ${offset}, epoch ${epoch}`;
}

interface KnownPartition {
  readonly topicName: string;
  readonly topicId: Uuid;
  readonly partition: number;
  /** This node's broker has a replica of it. */
  readonly isLocal: boolean;
}

/** Names the topics, partitions and replicas that the state does not have. */
function lacking(state: MetadataState, brokerId: number, known: Iterable<KnownPartition>): string[] {
  const names = new Set<string>();
  for (const { topicName, topicId, partition, isLocal } of known) {
    const row = state.topics.byId(topicId)?.rowOf(partition);
    if (row === undefined) names.add(`topic ${topicName}`);
    else if (row < 0) names.add(`partition ${topicName}-${partition}`);
    else if (isLocal && !state.partitions.isReplica(row, brokerId))
      names.add(`the replica of ${topicName}-${partition} on broker ${brokerId}`);
  }
  return [...names].sort();
}

function* replicasIn(state: MetadataState, brokerId: number): Generator<KnownPartition> {
  for (const topic of state.topics.all()) {
    for (let partition = 0; partition < topic.partitionCount; partition++) {
      const isLocal = state.partitions.isReplica(topic.rowOf(partition), brokerId);
      yield { topicName: topic.name, topicId: topic.id, partition, isLocal };
    }
  }
}

/** The partitions that have a folder in the broker's directories. */
export function* storedReplicas({ dirs }: KafkaBroker): Generator<KnownPartition> {
  for (const dir of dirs.filter(isDirectory)) {
    for (const folder of readdirSync(dir)) {
      const [, topicName, partition] = /^(.+)-(\d{1,10})$/.exec(folder) ?? [];
      const file = join(dir, folder, 'partition.metadata');
      if (topicName === undefined || topicName === '__cluster_metadata' || !existsSync(file)) continue;
      const topicId = parseUuid(/^topic_id: (\S+)/m.exec(readFileSync(file, 'utf8'))?.[1] ?? '');
      if (topicId !== null) yield { topicName, topicId, partition: Number(partition), isLocal: true };
    }
  }
}
