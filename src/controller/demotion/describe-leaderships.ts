/**
 * DescribeLeaderships: counts what demoting or promoting some brokers has yet to move.
 *
 * Invariants:
 * 1. A partition is movable exactly if a HAND_OVER election gives it a new leader once these brokers are demoted.
 * 2. The totals are complete, also if the list of topics is cut.
 */
import { must } from '../../base/assert.ts';
import { compareText } from '../../base/text/text-order.ts';
import type { StateView } from '../../metadata/state-view.ts';
import { partitionOf } from '../../metadata/topics.ts';
import type { DescribeLeadershipsCommand, KeptCause } from '../../schema/commands/commands.ts';
import { AcceptableReplicas } from '../partitions/acceptable-replicas.ts';
import { type QuerySteps, type ReadContext, StepWork } from '../query-steps.ts';

const MAX_ENTRIES = 1_000;
const MAX_EXAMPLES = 10;
/** The work to check one row. */
const ROW_COST = 16;

interface Kept {
  readonly name: string;
  readonly cause: KeptCause;
  count: number;
  readonly examples: number[];
}

export function* describeLeaderships(context: ReadContext, command: DescribeLeadershipsCommand): QuerySteps {
  const { state, options, sickness } = context;
  const { partitions } = state;
  const named = new Set(command.brokerIds);
  const acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
  // A promotion ends the wait of a recovering broker, but cures no symptom.
  const promotable = new Set(command.brokerIds.filter((brokerId) => sickness.of(brokerId)?.stage !== 'SIDELINED'));
  const work = new StepWork(options);
  const totals = { movablePartitions: 0, keptPartitions: 0, returnablePartitions: 0, laggingPartitions: 0 };
  const listed = new Map<string, Kept>();
  for (let row = 0; row < partitions.rowEnd; row++) {
    if (work.spend(ROW_COST)) yield null;
    if (!partitions.isLive(row)) continue;
    const leader = partitions.leaderOf(row);
    const preferred = partitions.replicaAt(row, 0);
    if (leader !== preferred && named.has(preferred)) {
      const canReturn = leader >= 0 && promotable.has(preferred) && acceptable.canLead(row, 0);
      totals[canReturn ? 'returnablePartitions' : 'laggingPartitions']++;
    }
    if (!named.has(leader)) continue;
    if (acceptable.successorOf(row, (id) => named.has(id) || acceptable.isDemoted(id)) >= 0) totals.movablePartitions++;
    else {
      totals.keptPartitions++;
      addKept(listed, state, row, whyKept(state, acceptable, row));
    }
  }
  const topics = [...listed.values()].sort((a, b) => compareText(a.name, b.name) || compareText(a.cause, b.cause));
  for (const { examples } of topics) examples.sort((a, b) => a - b);
  yield { kind: 'DescribeLeaderships', ...totals, topics };
  return null;
}

function whyKept({ partitions }: StateView, acceptable: AcceptableReplicas, row: number): KeptCause {
  if (partitions.replicaCountOf(row) === 1) return 'ONLY_REPLICA';
  const leader = partitions.leaderOf(row);
  return acceptable.successorOf(row, (id) => id === leader) < 0 ? 'NO_OTHER_IN_SYNC' : 'OTHERS_DEMOTED';
}

function addKept(listed: Map<string, Kept>, { topics, partitions }: StateView, row: number, cause: KeptCause): void {
  const topic = must(topics.byNumber(partitions.topicNumberOf(row)), 'a live row has no topic');
  const key = `${topic.number} ${cause}`;
  if (!listed.has(key) && listed.size < MAX_ENTRIES)
    listed.set(key, { name: topic.name, cause, count: 0, examples: [] });
  const kept = listed.get(key);
  if (kept !== undefined && ++kept.count <= MAX_EXAMPLES) kept.examples.push(partitionOf(topic, row));
}
