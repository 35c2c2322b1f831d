/** Passes over the replicas of a sidelined broker in steps, and counts the partitions that depend on it. */
import type { MetadataRecord } from '../../../metadata/records.ts';
import { BatchBuilder } from '../../batch-builder.ts';
import type { Steps } from '../../outcome.ts';
import { type RowSearch, visitRows } from '../../partitions/row-scan.ts';
import type { Decision } from '../context.ts';
import { addPartition, type Dependents, noDependents } from './dependents.ts';
import { BrokenLink } from './network/broken-link.ts';
import type { SickCase } from './sick-case.ts';
import { SickReplicas } from './sick-replicas.ts';

/** The cost of deciding a row, in units of rows scanned. */
const VISIT_COST = 100;
/** The order to read these logs must fit into one message. Further ones are not compared. */
const MAX_COMPARED_LOGS = 10_000;

/** It yields between its steps, so that commands can run. */
export type Survey = Generator<readonly MetadataRecord[], Dependents, void>;

export function* survey(decision: Decision, sick: SickCase): Survey {
  const { partitions, brokers } = decision.state;
  const replicas = new SickReplicas(decision, sick);
  const link = sick.finding.symptom === 'LINK_BROKEN' ? new BrokenLink(decision, sick.brokerId, replicas) : null;
  const found = noDependents(brokers.get(sick.brokerId)?.fenced === true, partitions.leadsOf(sick.brokerId));
  yield* visitReplicas(decision, sick.brokerId, new BatchBuilder(decision.options), (row) => {
    const name = replicas.nameAt(row);
    const isNeeded = !replicas.canSpareSick(row);
    const isEligible = (partitions.elrMaskOf(row) & partitions.replicaBitOf(row, sick.brokerId)) !== 0;
    if (isNeeded) addPartition(found.needing, name);
    if (isEligible || (isNeeded && partitions.isInIsr(row, sick.brokerId))) addPartition(found.complete, name);
    if (link !== null) {
      if (link.cureAt(row) !== null) addPartition(found.curable, name);
      return;
    }
    if (replicas.wouldLeaveOneReplica(row)) addPartition(found.lastButOne, name);
    const leadership = replicas.leadershipAt(row);
    if (leadership === null) {
      if (partitions.leaderOf(row) !== sick.brokerId) return;
      addPartition(replicas.successorsAt(row).length > 0 ? found.lossless : found.withoutSuccessor, name);
    } else if (found.leaderships.length < MAX_COMPARED_LOGS) {
      found.leaderships.push(leadership);
      const move = replicas.moveOf(leadership);
      const { topic, topicId, partition } = leadership;
      if (move.kind === 'risky' && move.tail !== null) found.tails.push({ topic, topicId, partition, ...move.tail });
    }
  });
  return found;
}

/** Each visit may add one change to the builder. */
export function visitReplicas(
  decision: Decision,
  brokerId: number,
  builder: BatchBuilder,
  visit: (row: number) => void,
): Steps {
  const { partitions } = decision.state;
  const search: RowSearch = {
    scan: (from, max, out) => partitions.scanReplicas(brokerId, from, max, out),
    rowCost: 1,
    visitCost: VISIT_COST,
    expected: partitions.liveRows,
  };
  return visitRows(decision, builder, search, (rows, count) => {
    for (const row of rows.subarray(0, count)) visit(row);
  });
}
