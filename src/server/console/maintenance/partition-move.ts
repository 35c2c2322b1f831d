/** Moves one partition to other brokers, or cancels that, with the checks of `partitions reassign`. */

import { QuorateError, throwFailure } from '../../../base/error.ts';
import { sentence } from '../../../base/text/sentences.ts';
import { shellWord } from '../../../base/text/shell-word.ts';
import { checkSpace } from '../../../client/partitions/reassign-space.ts';
import { topicMinimum } from '../../../controller/configs/known-minimums.ts';
import { electsUncleanly } from '../../../controller/configs/replication-rules.ts';
import { partitionAt } from '../../../controller/lookups.ts';
import { minIsrOf } from '../../../metadata/min-isr.ts';
import {
  belowMinIsrText,
  CANCEL_LOSES_RECORDS,
  cancelLosesRecords,
  cancelProblem,
  decommissionedTargetProblem,
  fencedTargetText,
  moveProblem,
} from '../../../metadata/partitions/reassignment-checks.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { PartitionRecord } from '../../../metadata/records.ts';
import type { ChangeResult } from '../api.ts';
import type { Change, ChangeContext } from '../change-context.ts';
import { effectOnJob } from './job-changes.ts';

const PLAN = 'move.json';

export async function movePartition(
  change: Change<'move-partition'>,
  { client, execute, disksOf, line }: ChangeContext,
): Promise<ChangeResult> {
  const { topic, partition, replicas, dryRun } = change;
  const name = `${topic}-${partition}`;
  const { state } = client.node.driver.inspect();
  const settings = { state, options: client.node.config.defaults };
  const before = partitionNamed(state, topic, partition);
  throwFailure(
    replicas === null
      ? cancelProblem(name, before, state.brokers, electsUncleanly(settings, topic))
      : (moveProblem(name, before, replicas, state.brokers, true) ??
          decommissionedTargetProblem(state, name, before, replicas)),
  );
  const jobEffect = replicas === null ? effectOnJob(state, topic, partition) : '';
  const now = before.replicas;
  const added = (replicas ?? []).filter((id) => !now.includes(id));
  const warnings = added.filter((id) => state.brokers.get(id)?.fenced).map(fencedTargetText);
  const warn = (text: string): void => void warnings.push(text);
  await checkSpace({ admin: { execute }, disksOf, notices: { note: warn, warn } }, [
    { topic, partition, copiedTo: added },
  ]);
  if (!dryRun) {
    const topics = [{ name: topic, partitions: [{ partition, replicas }] }];
    const command = { kind: 'AlterPartitionReassignments', topics, allowReplicationFactorChange: true } as const;
    const reply = await execute(command);
    throwFailure(reply.topics[0]?.partitions[0]?.failure);
  }
  if (replicas === null) {
    const which = ['--topic', topic, '--partition', String(partition)];
    const loss = cancelLosesRecords(before) ? ` ${sentence(CANCEL_LOSES_RECORDS)}` : '';
    return {
      command: line('partitions', 'reassign', 'cancel', ...which),
      message: `Partition ${name} ${dryRun ? 'stays' : 'stayed'} on the brokers that it had before the move.${loss}${jobEffect}`,
    };
  }
  const minIsr = minIsrOf(topicMinimum(state, topic), client.node.metrics.survey.minimums(), replicas[0]);
  const isBelow = replicas.length < Math.min(minIsr, now.length);
  const warning = isBelow ? ` It gets ${belowMinIsrText(state.brokers.clusterKind(), replicas.length, minIsr)}.` : '';
  const copies = added.length === 0 ? 'No data is copied' : `The data is copied to ${listOf(added)} first`;
  const plan = JSON.stringify({ version: 1, partitions: [{ topic, partition, replicas }] });
  const words = ['partitions', 'reassign', 'execute', '--reassignment-json-file', PLAN];
  return {
    command: `echo ${shellWord(plan)} > ${PLAN} && ${line(...words)}`,
    message: `Partition ${name} ${dryRun ? 'moves' : 'is moving'} from ${listOf(now)} to ${listOf(replicas)}. ${copies}.${warning}${warnings.map((text) => ` Warning: ${text}.`).join('')}`,
  };
}

/** Throws UNKNOWN_TOPIC_OR_PARTITION. */
function partitionNamed(state: ReadonlyState, name: string, partition: number): PartitionRecord {
  const topic = state.topics.byName(name);
  if (topic === undefined || partition >= topic.partitionCount)
    throw new QuorateError('UNKNOWN_TOPIC_OR_PARTITION', `there is no partition ${name}-${partition}`);
  return partitionAt(state, topic, topic.rowOf(partition));
}

function listOf(brokers: readonly number[]): string {
  return `${brokers.length === 1 ? 'broker' : 'brokers'} ${brokers.join(', ')}`;
}
