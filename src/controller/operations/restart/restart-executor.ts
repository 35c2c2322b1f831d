/**
 * Carries out the rolling restart: it gives the groups of nodes their turns, and writes what becomes of each.
 *
 * Invariants:
 * 1. One group has its turn at a time, and the log says which one before any of its nodes is touched.
 * 2. After a turn that failed, there is no other.
 * 3. Between jobs, a broker that has stayed demoted is promoted when it passes the checks of a turn. No node stops.
 */
import { assertNever } from '../../../base/assert.ts';
import { demotionsInOrder, isUnproven } from '../../../metadata/demotions.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import {
  newestRestart,
  nodesAt,
  type RestartedNode,
  type RestartJob,
  type RestartStage,
  runningRestart,
} from '../../../metadata/restart-job.ts';
import { inBatches, type TickOutcome, unit } from '../../outcome.ts';
import type { Decision } from '../context.ts';
import { endTurn, promotion } from './restart-marks.ts';
import { inRestartOrder } from './restart-order.ts';
import { RestartTurn } from './restart-turn.ts';

const STEP_MS = { inJob: 100, betweenJobs: 1_000 };

interface Current {
  readonly job: RestartJob;
  readonly turn: RestartTurn;
  activity: string | null;
}

export class RestartExecutor {
  readonly #state: ReadonlyState;
  #current: Current | null = null;
  /** The checks of the brokers that have stayed demoted, by id. */
  readonly #lateChecks = new Map<number, RestartTurn>();
  #steppedMs = 0;

  constructor(state: ReadonlyState) {
    this.#state = state;
  }

  get dueMs(): number {
    if (runningRestart(this.#state) !== null) return this.#steppedMs + STEP_MS.inJob;
    return this.#unprovenIds().length > 0 ? this.#steppedMs + STEP_MS.betweenJobs : Number.POSITIVE_INFINITY;
  }

  /** The job's record changes only between turns. null: no turn has begun since then. */
  get current(): Current | null {
    return this.#current?.job === runningRestart(this.#state) ? this.#current : null;
  }

  tick(decision: Decision): TickOutcome | null {
    this.#steppedMs = decision.now.monotonicMs;
    const job = runningRestart(this.#state);
    const records = job === null ? this.#promoteProven(decision) : this.#advance(decision, job);
    return records.length === 0 ? null : unit('rolling restart', inBatches(decision.options, records), () => null);
  }

  #unprovenIds(): readonly number[] {
    if (this.#state.demotedBrokers.size === 0) return [];
    return demotionsInOrder(this.#state).flatMap(({ brokerId, demotion }) => (isUnproven(demotion) ? brokerId : []));
  }

  /** Invariant 3. No node has an empty run id, so the turn takes each for restarted. */
  #promoteProven(decision: Decision): readonly MetadataRecord[] {
    const job = newestRestart(this.#state);
    if (job === null) return [];
    return this.#unprovenIds().flatMap((nodeId) => {
      const turn = this.#lateChecks.get(nodeId) ?? new RestartTurn(job.terms);
      this.#lateChecks.set(nodeId, turn);
      const step = turn.step(decision, [{ nodeId, runId: '', group: 0, stage: 'CURRENT' }]);
      return step.kind === 'done' ? promotion(decision, nodeId) : [];
    });
  }

  #advance(decision: Decision, job: RestartJob): readonly MetadataRecord[] {
    this.#lateChecks.clear();
    const nodes = nodesAt(job, 'CURRENT');
    if (nodes.length === 0) return [{ kind: 'RestartJob', job: withNextTurn(decision, job) }];
    if (this.current === null) for (const { nodeId } of nodes) decision.runs.forgetCheck(nodeId);
    const current = this.current ?? { job, turn: new RestartTurn(job.terms), activity: null };
    this.#current = current;
    const step = current.turn.step(decision, nodes);
    switch (step.kind) {
      case 'wait':
        current.activity = step.activity ?? current.activity;
        return [];
      case 'demote':
        current.activity = 'moving leaderships away';
        return step.records;
      case 'fail':
        return endTurn(decision, job, { state: 'FAILED', problem: step.problem });
      case 'done':
        return endTurn(decision, job, { nodes: withStage(job, nodes[0]?.group, 'DONE') });
      default:
        return assertNever(step);
    }
  }
}

/** A node that is away, or has restarted by itself, comes first. So no other one stops until it has caught up. */
function withNextTurn(decision: Decision, job: RestartJob): RestartJob {
  const { runs, now } = decision;
  const pending = inRestartOrder(decision, nodesAt(job, 'PENDING'));
  const hasLeft = ({ nodeId, runId }: RestartedNode): boolean =>
    runs.overdueMs(nodeId, now.monotonicMs) > 0 || (runs.of(nodeId, now.monotonicMs)?.runId ?? runId) !== runId;
  const next = pending.find(hasLeft) ?? pending[0];
  if (next === undefined) return { ...job, state: 'COMPLETED' };
  return { ...job, nodes: withStage(job, next.group, 'CURRENT') };
}

function withStage({ nodes }: RestartJob, group: number | undefined, stage: RestartStage): readonly RestartedNode[] {
  return nodes.map((node) => (node.group === group ? { ...node, stage } : node));
}
