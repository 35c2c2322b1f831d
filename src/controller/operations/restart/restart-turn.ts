/**
 * The turn of some nodes in a rolling restart. The next step follows from the log and the nodes' reports, so a new
 * active controller simply begins the turn again.
 *
 * Invariants:
 * 1. A broker is demoted only after its node has said in this turn that it could start again, and may stop.
 * 2. A node gets its order only after a yes to "may these nodes stop?" that was asked for after their leaderships had
 *    moved, and only while no node outside of the turn is stopping. The shell gets that answer from `check-stop.ts`.
 * 3. The turn is done only when each node reports a new run, has been ready for a while, is proven (`node-proof.ts`),
 *    and copies no log. The time for which it is ready runs while its listeners and configs are checked.
 */
import { counted } from '../../../base/text/sentences.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import { idsOf, nodesText, type RestartedNode, type StopTerms } from '../../../metadata/restart-job.ts';
import { CopyingBrokers } from '../../brokers/copying-brokers.ts';
import type { Decision } from '../context.ts';
import { NodeProof, whyUnready } from './node-proof.ts';
import { demotionRecords } from './restart-marks.ts';

/** A node is silent while it checks its files and loads the metadata. It reports while its broker stops or starts. */
export const MAX_SILENCE_MS = 300_000;
/** The time for clients to find the new leaders. */
const DRAIN_MS = 2_000;
const STAY_READY_MS = 5_000;
const ASK_INTERVAL_MS = 1_000;
/** Leaderships usually move at once. So after a demotion, checks are at first this many times their duration apart. */
const MOVING_GAP_FACTOR = 3;
/** A check that took longer describes the past. */
const MAX_CHECK_MS = 5_000;

export interface StopRequest {
  readonly nodeIds: readonly number[];
  /** Those of them that have yet to stop. The others have restarted, and may keep their leaderships. */
  readonly runningIds: readonly number[];
  readonly terms: StopTerms;
}

export type StopResult =
  | { readonly kind: 'yes'; readonly movablePartitions: number }
  | { readonly kind: 'no'; readonly why: string; readonly isLasting: boolean };

/** A check that the shell has made. */
export interface StopCheck {
  readonly result: StopResult;
  readonly sentMs: number;
  readonly endedMs: number;
}

export type TurnStep =
  /** `activity` null: it has not changed. */
  | { readonly kind: 'wait'; readonly activity: string | null }
  | { readonly kind: 'demote'; readonly records: readonly MetadataRecord[] }
  | { readonly kind: 'fail'; readonly problem: string }
  | { readonly kind: 'done' };

type StopQuery =
  | { readonly kind: 'idle'; readonly untilMs: number }
  | { readonly kind: 'wanted'; readonly request: StopRequest }
  | { readonly kind: 'sent'; readonly request: StopRequest }
  | ({ readonly kind: 'ended' } & StopCheck);

export class RestartTurn {
  readonly #terms: StopTerms;
  readonly #proofs = new Map<number, NodeProof>();
  #query: StopQuery = { kind: 'idle', untilMs: 0 };
  #demotedMs = Number.NEGATIVE_INFINITY;
  #drainedMs: number | null = null;
  #readyMs: number | null = null;
  #isProven = false;
  #copying = new CopyingBrokers();

  constructor(terms: StopTerms) {
    this.#terms = terms;
  }

  takeRequest(): StopRequest | null {
    if (this.#query.kind !== 'wanted') return null;
    this.#query = { kind: 'sent', request: this.#query.request };
    return this.#query.request;
  }

  noteCheck(request: StopRequest, check: StopCheck): void {
    if (this.#query.kind === 'sent' && this.#query.request === request) this.#query = { kind: 'ended', ...check };
  }

  step(decision: Decision, nodes: readonly RestartedNode[]): TurnStep {
    const { runs, now } = decision;
    const unready = nodes.flatMap((node) => awaitReturn(decision, node, this.#proofOf(node.nodeId)) ?? []);
    const [first] = unready;
    const hasLostProof = this.#isProven && first !== undefined;
    this.#isProven = first === undefined;
    if (hasLostProof || !nodes.every((node) => isBackAndReady(decision, node))) this.#readyMs = null;
    else this.#readyMs ??= now.monotonicMs;
    if (first === undefined) return this.#awaitCatchUp(decision, idsOf(nodes));
    this.#copying = new CopyingBrokers();
    const failure = unready.find(({ kind }) => kind === 'fail');
    if (failure !== undefined) return failure;
    const running = nodes.filter(({ nodeId, runId }) => {
      const run = runs.of(nodeId, now.monotonicMs);
      return run?.runId === runId && !run.isStopping;
    });
    return running.length === 0 ? first : this.#prepareStop(decision, idsOf(nodes), running);
  }

  #prepareStop(decision: Decision, nodeIds: readonly number[], running: readonly RestartedNode[]): TurnStep {
    const { runs, now } = decision;
    const nowMs = now.monotonicMs;
    const checks = running.map(({ nodeId }) => runs.requestCheck(nodeId, now));
    const [problem] = checks.flatMap((check) => check?.problem ?? []);
    if (problem !== undefined) return { kind: 'fail', problem };
    if (checks.includes(null)) return wait('checking the file and the installation');
    const other = runs.current(nowMs).find(({ nodeId, isStopping }) => isStopping && !nodeIds.includes(nodeId));
    if (other !== undefined) return wait(`waiting, because node ${other.nodeId} is stopping`);
    const query = this.#query;
    if (query.kind === 'idle' && query.untilMs <= nowMs)
      this.#query = { kind: 'wanted', request: { nodeIds, runningIds: idsOf(running), terms: this.#terms } };
    if (query.kind !== 'ended') return wait(null);
    this.#query = { kind: 'idle', untilMs: query.sentMs + ASK_INTERVAL_MS };
    const { result, sentMs, endedMs } = query;
    if (result.kind === 'no') {
      if (result.isLasting) return { kind: 'fail', problem: `${nodesText(nodeIds)} may not stop: ${result.why}` };
      return wait(`waiting until the stop is safe: ${result.why}`);
    }
    if (nowMs - sentMs > MAX_CHECK_MS) return wait('checking again whether the stop is safe, as that took too long');
    const records = demotionRecords(decision, idsOf(running));
    if (records.length > 0 || result.movablePartitions > 0) this.#drainedMs = null;
    if (records.length > 0) {
      this.#query = { kind: 'idle', untilMs: nowMs };
      this.#demotedMs = nowMs;
      return { kind: 'demote', records };
    }
    if (result.movablePartitions > 0) {
      const gapMs = Math.min(ASK_INTERVAL_MS, MOVING_GAP_FACTOR * (endedMs - sentMs));
      if (nowMs - this.#demotedMs < ASK_INTERVAL_MS) this.#query = { kind: 'idle', untilMs: sentMs + gapMs };
      return wait(`moving ${counted(result.movablePartitions, 'leadership')} away`);
    }
    this.#drainedMs ??= sentMs;
    const hasBroker = nodeIds.some((nodeId) => decision.state.brokers.get(nodeId) !== undefined);
    if (hasBroker && sentMs - this.#drainedMs < DRAIN_MS) {
      this.#query = { kind: 'idle', untilMs: this.#drainedMs + DRAIN_MS };
      return wait('letting clients find the new leaders');
    }
    for (const { nodeId, runId } of running) runs.order(nodeId, runId, endedMs);
    return wait('stopping');
  }

  #awaitCatchUp(decision: Decision, nodeIds: readonly number[]): TurnStep {
    const nowMs = decision.now.monotonicMs;
    const copying = this.#copying;
    if (this.#readyMs === null || nowMs - this.#readyMs < STAY_READY_MS) return wait('catching up');
    if (!copying.tryFinish(decision)) return wait(null);
    this.#copying = new CopyingBrokers();
    const steps = nodeIds
      .filter((id) => copying.has(id))
      .map((id) => this.#proofOf(id).awaitProgress(decision, 'catching up'));
    return steps.find(({ kind }) => kind === 'fail') ?? steps[0] ?? { kind: 'done' };
  }

  #proofOf(nodeId: number): NodeProof {
    const proof = this.#proofs.get(nodeId) ?? new NodeProof(nodeId);
    this.#proofs.set(nodeId, proof);
    return proof;
  }
}

function wait(activity: string | null): TurnStep {
  return { kind: 'wait', activity };
}

function isBackAndReady(decision: Decision, { nodeId, runId }: RestartedNode): boolean {
  const run = decision.runs.of(nodeId, decision.now.monotonicMs);
  return run !== null && run.runId !== runId && !run.isStopping && whyUnready(decision, nodeId, run) === null;
}

/** null: the node has started again, and is proven. */
function awaitReturn(decision: Decision, { nodeId, runId }: RestartedNode, proof: NodeProof): TurnStep | null {
  const { runs, now } = decision;
  const run = runs.of(nodeId, now.monotonicMs);
  if (run === null) {
    if (runs.overdueMs(nodeId, now.monotonicMs) < MAX_SILENCE_MS) return wait(`waiting for a report of node ${nodeId}`);
    const problem = `node ${nodeId} has not reported for ${MAX_SILENCE_MS / 60_000} minutes. See its log, and start it`;
    return { kind: 'fail', problem };
  }
  if (run.runId === runId || run.isStopping) return wait('stopping');
  const step = proof.step(decision, run);
  return step.kind === 'proven' ? null : step;
}
