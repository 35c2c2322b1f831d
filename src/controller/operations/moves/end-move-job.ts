/** Ends a job that has no active moves: drops its waiting moves, restores the rates, and stores the outcome. */

import type { MoveJob, MoveJobState, MoveProblem } from '../../../metadata/moves/move-records.ts';
import { jobReplacedBy, removalOf, withWaitingDiskMoves } from '../../../metadata/moves/move-tables.ts';
import { pausedRetentionNotes } from '../../../metadata/moves/paused-retention.ts';
import { throttleRemovals } from '../../../metadata/moves/throttles.ts';
import { noLeaderText } from '../../../metadata/partitions/lost-partitions.ts';
import { servingLeaderAt } from '../../../metadata/partitions/offline-partitions.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import { partitionOf } from '../../../metadata/topics.ts';
import { partitionAt } from '../../lookups.ts';
import { inBatches, type TickOutcome, unit } from '../../outcome.ts';
import type { Decision } from '../context.ts';
import { MAX_PROBLEMS } from './move-round.ts';
import { MOVED_BY_OTHERS } from './move-status.ts';

/** The most rows that one scan finds. */
const ROWS_PER_SCAN = 4096;

interface ReplicasLeft {
  readonly count: number;
  readonly examples: readonly MoveProblem[];
}

export function endMoveJob(decision: Decision, job: MoveJob): TickOutcome {
  return unit(`end of move job ${job.jobId}`, inBatches(decision.options, endRecords(decision, job)), () => null);
}

function* endRecords(decision: Decision, job: MoveJob): Generator<MetadataRecord | null, void, void> {
  const { state, now } = decision;
  const { count: replicasLeft, examples } = yield* findReplicasLeft(decision, job);
  for (const move of state.plannedMoves.values()) yield removalOf(move);
  yield* throttleRemovals(state, job);
  const replaced = jobReplacedBy(state, job.jobId);
  yield {
    kind: 'MoveJob',
    ...withWaitingDiskMoves(job, 0),
    state: outcomeOf(job, replicasLeft),
    endTimestampMs: Math.floor(now.wallMs),
    replicasLeft,
    problems: job.type === 'DECOMMISSION' && job.state === 'RUNNING' ? examples : job.problems,
    earlierRates: pausedRetentionNotes(state.brokers, replaced === null ? [job] : [replaced, job]),
  };
}

function outcomeOf({ state, type, problems }: MoveJob, replicasLeft: number): MoveJobState {
  if (state === 'CANCELLING') return 'CANCELLED';
  return (type === 'DECOMMISSION' ? replicasLeft : problems.length) === 0 ? 'COMPLETED' : 'INCOMPLETE';
}

/** Counts the replicas on the brokers of a decommission, in steps. */
function* findReplicasLeft(decision: Decision, job: MoveJob): Generator<null, ReplicasLeft, void> {
  const { partitions } = decision.state;
  const { maxScanRowsPerStep } = decision.options;
  const rows = new Int32Array(ROWS_PER_SCAN);
  const examples = new Map<number, MoveProblem>();
  let count = 0;
  let scanned = 0;
  for (const brokerId of job.brokerIds) {
    for (let row = 0; row < partitions.rowEnd;) {
      const { found, nextRow } = partitions.scanReplicas(brokerId, row, maxScanRowsPerStep - scanned, rows);
      count += found;
      for (const each of rows.subarray(0, found)) {
        const problem = examples.size < MAX_PROBLEMS ? problemAt(decision, job, each) : null;
        if (problem !== null) examples.set(each, problem);
      }
      scanned += nextRow - row;
      row = nextRow;
      if (scanned < maxScanRowsPerStep) continue;
      scanned = 0;
      yield null;
    }
  }
  // Those whose reason is known come first.
  const known = job.problems.filter((problem) => isStillThere(decision, job, problem));
  const others = [...examples.values()].filter(
    (a) => !known.some((b) => a.topic === b.topic && a.partition === b.partition),
  );
  return { count, examples: [...known, ...others].slice(0, MAX_PROBLEMS) };
}

function isStillThere({ state }: Decision, { brokerIds }: MoveJob, { topic, partition }: MoveProblem): boolean {
  const row = state.topics.byName(topic)?.rowOf(partition) ?? -1;
  return row >= 0 && brokerIds.some((brokerId) => state.partitions.isReplica(row, brokerId));
}

function problemAt({ state }: Decision, job: MoveJob, row: number): MoveProblem | null {
  const { brokers, topics, partitions } = state;
  const topic = topics.byNumber(partitions.topicNumberOf(row));
  if (topic === undefined) return null;
  if (servingLeaderAt(state, row) < 0) {
    const described = partitionAt(state, topic, row);
    return { topic: topic.name, partition: described.partition, reason: noLeaderText(brokers, topic.name, described) };
  }
  const isMoving = partitions.addingOf(row).length + partitions.removingOf(row).length > 0;
  const unplanned =
    job.problems.length < MAX_PROBLEMS ? 'the plan did not move it' : 'its move was skipped, or not planned';
  const reason = isMoving ? MOVED_BY_OTHERS : `${unplanned}; decommission the broker again`;
  return { topic: topic.name, partition: partitionOf(topic, row), reason };
}
