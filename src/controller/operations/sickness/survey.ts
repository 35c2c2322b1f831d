/** Passes over the replicas of a sidelined broker in steps, and counts the partitions that depend on it. */
import type { MetadataRecord } from '../../../metadata/records.ts';
import { BatchBuilder } from '../../batch-builder.ts';
import type { Steps } from '../../outcome.ts';
import { type RowSearch, visitRows } from '../../partitions/row-scan.ts';
import type { Decision } from '../context.ts';
import { addPartition, type Dependents, noDependents } from './dependents.ts';
import { PartitionGates, VISIT_COST } from './gate/partition-gates.ts';
import { BrokenLink } from './network/broken-link.ts';
import type { SickCase } from './sick-case.ts';
import { SickReplicas } from './sick-replicas.ts';

/** It yields between its steps, so that commands can run. */
export type Survey = Generator<readonly MetadataRecord[], Dependents, void>;

export function* survey(decision: Decision, sick: SickCase): Survey {
  const { partitions, brokers } = decision.state;
  const { brokerId } = sick;
  const replicas = new SickReplicas(decision, brokerId);
  const gates = new PartitionGates(decision, sick.readings);
  const link = sick.finding.symptom === 'LINK_BROKEN' ? new BrokenLink(decision, brokerId, replicas, gates) : null;
  const found = noDependents(brokers.get(brokerId)?.fenced === true, partitions.leadsOf(brokerId));
  yield* visitReplicas(decision, brokerId, new BatchBuilder(decision.options), (row) => {
    const name = replicas.nameAt(row);
    const isNeeded = !replicas.canSpareSick(row);
    const isEligible = (partitions.elrMaskOf(row) & partitions.replicaBitOf(row, brokerId)) !== 0;
    if (isNeeded) addPartition(found.needing, name);
    if (isEligible || (isNeeded && partitions.isInIsr(row, brokerId))) addPartition(found.complete, name);
    const closer = link === null ? gates.closerAt(row, brokerId) : link.closerAt(row);
    if (closer !== null) found.closed.add(closer, gates.topicAt(row));
    else if (link !== null) found.curable += Number(link.cureAt(row) !== null);
    else if (replicas.successorAt(row) !== null) found.movable++;
    else if (partitions.leaderOf(row) === brokerId) addPartition(found.withoutSuccessor, name);
  });
  return { ...found, toRead: gates.toRead };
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
