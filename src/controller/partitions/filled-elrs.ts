/**
 * Updates eligible leader replicas after changes of configs. If an ISR is large enough for a new min.insync.replicas,
 * its partition has no ELR. While the feature is off, no partition has one.
 */

import type { ConfigsView } from '../../metadata/configs.ts';
import type { PartitionRows, ScanStep } from '../../metadata/partitions/partition-rows.ts';
import { isRestored } from '../../metadata/partitions/restored-partitions.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { PartitionChangeRecord, PartitionRecord } from '../../metadata/records.ts';
import { partitionOf } from '../../metadata/topics.ts';
import type { BatchBuilder } from '../batch-builder.ts';
import { comparesLogs, electionFor, isDeferred, minIsrForElections } from '../configs/replication-rules.ts';
import type { Decision } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import type { Steps } from '../outcome.ts';
import { AcceptableReplicas } from './acceptable-replicas.ts';
import { buildPartitionChange, goalOf, lastLeaderInDoubt } from './partition-change.ts';
import { lastBatch, type Scan, visitRows } from './row-scan.ts';

/** The costs of reading and of deciding a row, compared to the table's own scans. */
const ROW_COST = 4;
const VISIT_COST = 400;

/** Decides all partitions with an ELR again, with the configs `after` the unit. */
export function clearFilledElrs(decision: Decision, after: Pick<ConfigsView, 'valueOf'>, builder: BatchBuilder): Steps {
  const configs = { options: decision.options, state: { configs: after, brokers: decision.state.brokers } };
  const {
    accepts: isAcceptable,
    isDemoted,
    isFenced,
  } = new AcceptableReplicas(decision.state, null, decision.sickness.sidelinedIds);
  return changeElrs(decision, builder, (partition, topicName) => {
    const rules = {
      elrEnabled: true,
      minIsr: minIsrForElections(configs, topicName),
      comparesLogs: comparesLogs(configs, topicName),
      isDeferred: isDeferred(decision, topicName),
      isAcceptable,
      isDemoted,
      isFenced,
    };
    return buildPartitionChange(partition, goalOf(partition, electionFor(configs, topicName, partition.leader)), rules);
  });
}

/**
 * Removes all ELRs before the feature is turned off. Without it an ISR is never empty, so an empty ISR gets the last
 * leader, or another replica that is known to have every committed record.
 */
export function* dropElrs(decision: Decision, builder: BatchBuilder): Steps {
  yield* changeElrs(decision, builder, (before, topicName) => {
    const { topicId, partition, isr, elr, lastKnownElr } = before;
    if ((elr.length === 0 && lastKnownElr.length === 0) || isRestored(before)) return null;
    const [last] = lastKnownElr;
    const member = last !== undefined && (elr.length === 0 || elr.includes(last)) ? last : elr[0];
    const rules = { elrEnabled: true, comparesLogs: comparesLogs(decision, topicName) };
    const isInDoubt = before.leaderRecoveryState === 'RECOVERED' && lastLeaderInDoubt(before, rules) !== null;
    return {
      kind: 'PartitionChange',
      topicId,
      partition,
      isr: isr.length > 0 || member === undefined ? null : [member],
      leader: null,
      replicas: null,
      removingReplicas: null,
      addingReplicas: null,
      leaderRecoveryState: isInDoubt ? 'RECOVERING' : null, // invariant 13 of `partition-change.ts`
      directories: null,
      elr: elr.length === 0 ? null : [],
      lastKnownElr: lastKnownElr.length === 0 ? null : [],
    };
  });
  yield* lastBatch(builder);
}

/** Adds the change, if any, for each partition that may have an ELR. */
function changeElrs(
  decision: Decision,
  builder: BatchBuilder,
  changeOf: (partition: PartitionRecord, topicName: string) => PartitionChangeRecord | null,
): Steps {
  const { state } = decision;
  const scan: Scan = (from, max, out) => scanElrs(state.partitions, from, max, out);
  const search = { scan, rowCost: ROW_COST, visitCost: VISIT_COST, expected: state.partitions.liveRows };
  return visitRows(decision, builder, search, (rows, count) => {
    for (const row of rows.subarray(0, count)) {
      const topic = state.topics.byNumber(state.partitions.topicNumberOf(row));
      const change = topic === undefined ? null : changeOf(partitionAt(state, topic, row), topic.name);
      if (change !== null) builder.addChange(change);
    }
  });
}

/**
 * A partition without any replica that is known to have every committed record, which an ISR alone cannot express.
 * null: none.
 */
export function partitionWithoutEligibleLeader({ partitions, topics }: ReadonlyState): string | null {
  if (partitions.leaderless === 0) return null;
  for (let row = 0; row < partitions.rowEnd; row++) {
    if (!partitions.isLive(row) || partitions.isrMaskOf(row) !== 0 || partitions.elrMaskOf(row) !== 0) continue;
    const topic = topics.byNumber(partitions.topicNumberOf(row));
    if (topic !== undefined && partitions.lastKnownElrOf(row).length === 0)
      return `${topic.name}-${partitionOf(topic, row)}`;
  }
  return null;
}

function scanElrs(partitions: PartitionRows, fromRow: number, maxRows: number, out: Int32Array): ScanStep {
  const end = Math.min(partitions.rowEnd, fromRow + maxRows);
  let found = 0;
  let row = fromRow;
  for (; row < end && found < out.length; row++) {
    if (!partitions.isLive(row)) continue;
    if (partitions.elrMaskOf(row) !== 0 || partitions.hasExtras(row)) out[found++] = row;
  }
  return { found, nextRow: row };
}
